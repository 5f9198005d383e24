package cluster

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"wavetank/lab/protocol"
)

// A fieldRule recognises one of the paper's fields.
type fieldRule struct {
	name     string
	isBool   bool
	synonyms []string // normalised
}

var requestRules = []fieldRule{
	{"term", false, []string{"currentterm", "curterm", "candidateterm", "leaderterm"}},
	{"lastLogIndex", false, []string{"candidatelastlogindex", "lastindex"}},
	{"lastLogTerm", false, []string{"candidatelastlogterm", "lastterm"}},
	{"prevLogIndex", false, []string{"prelogindex", "previouslogindex", "previndex"}},
	{"prevLogTerm", false, []string{"prelogterm", "previouslogterm", "prevterm"}},
	{"leaderCommit", false, []string{"leadercommitindex", "leadercommitted", "leadercommited"}},
	{"lastIncludedIndex", false, []string{"lastincludeindex"}},
	{"lastIncludedTerm", false, []string{"lastincludeterm"}},
}

// In a reply, the other names are hints whose meaning differs between solutions.
var replyRules = []fieldRule{
	{"term", false, []string{"currentterm", "curterm"}},
	{"voteGranted", true, []string{"granted", "votegrant", "isvotegranted", "votedgranted"}},
	{"success", true, []string{"succeed", "succeeded", "issuccess", "successful"}},
}

var (
	preVoteName  = regexp.MustCompile(`(?i)pre_?(vote|elect|request|cand)`)
	variantField = regexp.MustCompile(`type|kind|phase|stage|mode|round|state|role|prevote`)
)

// fields returns the paper's fields that the payload certainly has.
func (c *cluster) fields(payload reflect.Value, isReply bool) map[string]any {
	rules := requestRules
	if isReply {
		rules = replyRules
	}
	fields := map[string]any{}
	for _, rule := range rules {
		value := findField(payload, strings.ToLower(rule.name), rule.synonyms...)
		if rule.isBool && value.Kind() == reflect.Bool || !rule.isBool && isInteger(value) {
			fields[rule.name] = plain(value)
		}
	}
	if entries, ok := c.entries(payload); ok && !isReply {
		fields["entries"] = entries
	}
	return fields
}

// entries returns false unless the term and command of every entry can be found.
func (c *cluster) entries(payload reflect.Value) ([]protocol.Entry, bool) {
	list := onlyField(payload, func(f field) bool { return f.kind == reflect.Slice && isLogType(f.typ) })
	if list.IsValid() {
		return c.readEntries(list, 0)
	}
	// Some requests have room for just one entry.
	term := findField(payload, "commandterm", "entryterm")
	command := onlyField(payload, func(f field) bool { return f.kind == reflect.Interface })
	if !isInteger(term) || !command.IsValid() {
		return nil, false
	}
	if command.IsNil() {
		return []protocol.Entry{}, true
	}
	return []protocol.Entry{{Term: readNumber(term), Command: c.commandIn(command)}}, true
}

// couldBePreVote looks for any sign that a request is not the paper's plain one.
func couldBePreVote(method string, request reflect.Value) bool {
	if preVoteName.MatchString(method) || preVoteName.MatchString(request.Type().String()) {
		return true
	}
	return slices.ContainsFunc(exportedFields(request), func(f field) bool {
		if value := f.in(request); value.Kind() == reflect.Bool {
			return value.Bool()
		}
		return f.isVariant
	})
}

// A field is an exported field of a struct.
type field struct {
	name      string // normalised
	kind      reflect.Kind
	typ       reflect.Type
	index     []int
	isVariant bool // its name suggests that it tells kinds of request apart
}

var (
	fieldsByType = map[reflect.Type][]field{}
	normaliser   = strings.NewReplacer("_", "", "idx", "index")
)

func normalise(name string) string { return normaliser.Replace(strings.ToLower(name)) }

func exportedFields(value reflect.Value) []field {
	value = reflect.Indirect(value)
	if value.Kind() != reflect.Struct {
		return nil
	}
	fields, known := fieldsByType[value.Type()]
	if !known {
		for _, f := range reflect.VisibleFields(value.Type()) {
			// gob leaves out an embedded struct whose type is not exported.
			if f.IsExported() && value.Type().Field(f.Index[0]).IsExported() {
				name := normalise(f.Name)
				fields = append(fields, field{name, f.Type.Kind(), f.Type, f.Index, variantField.MatchString(name)})
			}
		}
		fieldsByType[value.Type()] = fields
	}
	return fields
}

// in returns an invalid value if the field is behind a nil pointer.
func (f field) in(parent reflect.Value) reflect.Value {
	value, err := reflect.Indirect(parent).FieldByIndexErr(f.index)
	if err != nil || !value.CanInterface() {
		return reflect.Value{}
	}
	return value
}

// findField prefers the paper's name to its synonyms.
func findField(parent reflect.Value, name string, synonyms ...string) reflect.Value {
	if value := onlyField(parent, func(f field) bool { return f.name == name }); value.IsValid() {
		return value
	}
	return onlyField(parent, func(f field) bool { return slices.Contains(synonyms, f.name) })
}

// onlyField returns an invalid value unless exactly one field matches.
func onlyField(parent reflect.Value, matches func(field) bool) reflect.Value {
	fields := exportedFields(parent)
	first := slices.IndexFunc(fields, matches)
	if first < 0 || slices.ContainsFunc(fields[first+1:], matches) {
		return reflect.Value{}
	}
	return fields[first].in(parent)
}

func isInteger(value reflect.Value) bool { return value.CanInt() || value.CanUint() }

// plain drops the student's named type, which may have its own JSON encoding.
func plain(value reflect.Value) any {
	switch {
	case value.CanInt():
		return value.Int()
	case value.CanUint():
		return value.Uint()
	default:
		return value.Bool()
	}
}
