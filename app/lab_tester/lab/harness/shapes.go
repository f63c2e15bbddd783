//go:build go1.25

// Guesses the meaning of the solution's types from their shapes and names. The guesses serve the
// trace and the search for a cause. What is ambiguous stays unknown.

package harness

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// A shape locates the fields of an RPC's arguments or reply. A field that is not found is -1.
type shape struct {
	structType                             reflect.Type
	term, ok, preVote, prevIndex, prevTerm int
	entries, data                          int
}

func containsAny(name string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
}

func isInteger(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64 }

func integer(v reflect.Value) int {
	if v.CanInt() {
		return int(v.Int())
	}
	return int(v.Uint())
}

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// onlyField returns the one field that matches, given its name in lower case, or else -1.
func onlyField(t reflect.Type, matches func(name string, t reflect.Type) bool) int {
	found := -1
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if matches(strings.ToLower(t.Field(i).Name), t.Field(i).Type) {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}

func shapeOf(t reflect.Type) *shape {
	t = pointee(t)
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if !t.Field(i).IsExported() {
			warn(sentence{Say: "unexported", Text: t.Name() + "." + t.Field(i).Name}, nil)
		}
	}
	number := func(matches func(name string) bool) int {
		return onlyField(t, func(name string, t reflect.Type) bool { return isInteger(t) && matches(name) })
	}
	flag := func(parts ...string) int {
		return onlyField(t, func(name string, t reflect.Type) bool {
			return t.Kind() == reflect.Bool && containsAny(name, parts...) && !containsAny(name, "not", "reject", "fail")
		})
	}
	return &shape{
		structType: t,
		term: number(func(name string) bool {
			return slices.Contains([]string{"term", "currentterm", "curterm", "leaderterm", "candidateterm"}, name)
		}),
		ok:        flag("grant", "succ", "accept", "agree"),
		preVote:   flag("pre"),
		prevIndex: number(func(name string) bool { return containsAny(name, "pre") && containsAny(name, "index", "idx") }),
		prevTerm:  number(func(name string) bool { return containsAny(name, "pre") && containsAny(name, "term") }),
		entries:   onlyField(t, func(_ string, t reflect.Type) bool { return isLog(t) }),
		data:      onlyField(t, func(_ string, t reflect.Type) bool { return t == reflect.TypeFor[[]byte]() }),
	}
}

func kindOf(m *method) string {
	name := strings.ToLower(m.name)
	switch {
	case m.args.entries >= 0 && m.args.data < 0:
		return "AppendEntries"
	case m.args.entries < 0 && containsAny(name, "snapshot"):
		return "InstallSnapshot"
	case containsAny(name, "pre") && containsAny(name, "vote"):
		return "PreVote"
	case containsAny(name, "vote"):
		return "RequestVote"
	}
	return ""
}

// mayBePreVote returns whether a RequestVote might sometimes be a pre-vote (dissertation §9.6) that
// the harness cannot recognize: it has a field that the paper lacks, or a sibling method.
func mayBePreVote(m *method, raftType reflect.Type) bool {
	args := m.args.structType
	for i := 0; args.Kind() == reflect.Struct && i < args.NumField(); i++ {
		name := strings.ToLower(args.Field(i).Name)
		if i != m.args.preVote && (args.Field(i).Type.Kind() == reflect.Bool ||
			!containsAny(name, "term", "index", "id", "len", "candidate", "from")) {
			return true
		}
	}
	for i := range raftType.NumMethod() {
		other := raftType.Method(i)
		name := strings.ToLower(other.Name)
		if other.Name != m.name && isHandler(other) && containsAny(name, "vote") && !containsAny(name, "pre") {
			return true
		}
	}
	return false
}

// fieldNames lists the fields from which the harness reads a method's term and outcome.
func (m *method) fieldNames() (names []string) {
	add := func(s *shape, fields ...int) {
		for _, field := range fields {
			if field >= 0 {
				names = append(names, s.structType.Name()+"."+s.structType.Field(field).Name)
			}
		}
	}
	add(m.args, m.args.term, m.args.prevIndex, m.args.prevTerm, m.args.entries)
	add(m.reply, m.reply.ok)
	return names
}

func (m *message) shape() *shape {
	if m.request != nil {
		return m.method.reply
	}
	return m.method.args
}

func (m *message) kind() string {
	if m.request != nil {
		return m.request.kind()
	}
	if m.method.uncertain {
		return ""
	}
	if m.method.kind == "RequestVote" && m.flag(m.shape().preVote) {
		return "PreVote"
	}
	return m.method.kind
}

// number returns -1 for a field that was not found.
func (m *message) number(field int) int {
	if field < 0 {
		return -1
	}
	return integer(m.body.Elem().Field(field))
}

func (m *message) flag(field int) bool { return field >= 0 && m.body.Elem().Field(field).Bool() }
func (m *message) term() int           { return m.number(m.shape().term) }
func (m *message) succeeds() bool      { return m.request != nil && m.flag(m.shape().ok) }
func (m *message) grantsVote() bool    { return m.succeeds() && m.kind() == "RequestVote" }

// entries returns those of an AppendEntries request, without their indices.
func (m *message) entries() []entry { return readEntries(m.body.Elem().Field(m.shape().entries)) }

// describe returns the message as the JSON trace has it.
func (m *message) describe() object {
	// An unknown RPC is probably a separate heartbeat. Its real name is shown as well.
	kind := cmp.Or(m.kind(), m.method.kind, "AppendEntries")
	line := object{"id": m.id, "to": m.to, "type": kind, "fields": format(m.body)}
	if kind != m.method.name {
		line["fields"] = m.method.name + " " + format(m.body)
	}
	if m.term() >= 0 {
		line["term"] = m.term()
	}
	if m.request != nil {
		line["type"], line["ok"] = kind+"Reply", m.shape().ok < 0 || m.succeeds()
	} else if m.kind() == "AppendEntries" {
		line["entries"] = len(m.entries())
		if len(m.entries()) == 1 { // Only a single entry is labeled with its command.
			line["entries"] = [][2]int{{m.entries()[0].term, m.entries()[0].command}}
		}
	}
	return line
}

// format is like %+v, but follows pointers and shortens lists.
func format(v reflect.Value) string {
	const shownMax = 3
	var parts []string
	switch v.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.Pointer, reflect.Interface:
		return format(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			parts = append(parts, v.Type().Field(i).Name+":"+format(v.Field(i)))
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return fmt.Sprintf("[%d B]", v.Len())
		}
		for i := range v.Len() {
			if v.Len() <= shownMax || i == 0 || i == v.Len()-1 {
				parts = append(parts, format(v.Index(i)))
			} else if i == 1 {
				parts = append(parts, "...")
			}
		}
		return "[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(v)
}
