package labrpc

// Only the course's tester uses the rest of the package. These declarations do
// nothing: they let a solution that mentions the tester's types compile.

type (
	Network struct{}
	Server  struct{}
	Service struct{}
)

func MakeNetwork() *Network    { return &Network{} }
func MakeServer() *Server      { return &Server{} }
func MakeService(any) *Service { return &Service{} }

func (*Network) AddServer(any, *Server) {}
func (*Network) Cleanup()               {}
func (*Network) Connect(any, any)       {}
func (*Network) DeleteEnd(any)          {}
func (*Network) DeleteServer(any)       {}
func (*Network) Enable(any, bool)       {}
func (*Network) GetCount(any) int       { return 0 }
func (*Network) GetTotalBytes() int64   { return 0 }
func (*Network) GetTotalCount() int     { return 0 }
func (*Network) IsLongDelays() bool     { return false }
func (*Network) IsReliable() bool       { return false }
func (*Network) LongDelays(bool)        {}
func (*Network) LongReordering(bool)    {}
func (*Network) MakeEnd(any) *ClientEnd { return &ClientEnd{} }
func (*Network) Reliable(bool)          {}
func (*Server) AddService(*Service)     {}
func (*Server) GetCount() int           { return 0 }
