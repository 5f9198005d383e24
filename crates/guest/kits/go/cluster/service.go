package cluster

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"time"

	"wavetank/lab/process"
	"wavetank/lab/protocol"
	"wavetank/lab/sim"
)

const snapshotPrefix = "wavetank"

// A service reads applyCh, as the course's tester does.
type service struct {
	*server
	applied []*int // the commands from index 1, up to the first gap
}

func startService(s *server, applyChannel reflect.Value) {
	v := &service{server: s}
	if reader, ok := s.persister.Interface().(snapshotReader); ok && s.solution.Snapshots {
		if snapshot := reader.ReadSnapshot(); len(snapshot) > 0 {
			commands := decodeSnapshot(snapshot)
			v.restore(protocol.Restore{Commands: commands, Index: len(commands)})
		}
	}
	sim.Go(func() { v.read(applyChannel) })
}

func (v *service) read(applyChannel reflect.Value) {
	for {
		if process.Run.SlowReader && v.scheduler.OneIn(4) {
			longest := 60 * time.Millisecond
			// Long enough for a snapshot to arrive meanwhile.
			if v.scheduler.OneIn(4) {
				longest = 2 * time.Second
			}
			sim.Sleep(v.scheduler.Between(time.Millisecond, longest))
		}
		value, at, ok := sim.ReceiveValue(applyChannel)
		if !ok {
			return
		}
		if message := readApplyMessage(value); message.SnapshotValid {
			v.install(message, at)
		} else if message.CommandValid {
			v.apply(message.CommandIndex, v.knownCommand(message.Command), at)
		}
	}
}

func (v *service) apply(index int, command *int, at string) {
	v.answer.Applied = append(v.answer.Applied, protocol.Command{Index: index, Command: command, At: at})
	if index < 1 || index > len(v.applied)+1 {
		return
	}
	if index > len(v.applied) {
		v.applied = append(v.applied, nil)
	}
	v.applied[index-1] = command
	if every := process.Run.SnapshotEvery; v.solution.Snapshots && every > 0 && index%every == 0 {
		v.made.Wait()
		sim.Enter("Snapshot", func() { v.raft.(snapshotter).Snapshot(index, encodeSnapshot(v.applied[:index])) })
	}
}

func (v *service) install(message applyMessage, at string) {
	v.made.Wait()
	accepted := true
	if installer, ok := v.raft.(conditionalInstaller); ok {
		sim.Enter("CondInstallSnapshot", func() {
			accepted = installer.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot)
		})
	}
	if accepted {
		v.restore(protocol.Restore{Commands: decodeSnapshot(message.Snapshot), Index: message.SnapshotIndex, At: at})
	}
}

func (v *service) restore(restore protocol.Restore) {
	v.answer.Applied = append(v.answer.Applied, restore)
	if restore.Commands != nil {
		v.applied = slices.Clone(restore.Commands)
	}
}

func encodeSnapshot(commands []*int) []byte {
	// A list of numbers always has an encoding.
	list, _ := json.Marshal(commands)
	return append([]byte(snapshotPrefix), list...)
}

// decodeSnapshot returns nil if encodeSnapshot did not make the bytes.
func decodeSnapshot(snapshot []byte) (commands []*int) {
	list, ok := bytes.CutPrefix(snapshot, []byte(snapshotPrefix))
	if !ok || json.Unmarshal(list, &commands) != nil {
		return nil
	}
	return commands
}
