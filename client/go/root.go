package grove

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"grove/client/go/grovev1"
)

const aboveRoot = "(above the root) "

var validRoot = regexp.MustCompile(`^(/[ -.0-~\x{a0}-\x{d7ff}\x{f900}-\x{ffef}]+)+$`)

// root is a client's root (chroot), or empty. Only its methods see absolute paths: they rewrite requests, responses and
// events.
type root string

// with merges a root from an address or from the configuration into this root. Two different roots are an error.
func (r root) with(named string) (root, error) {
	named = strings.TrimSuffix(named, "/")
	switch {
	case named == "":
		return r, nil
	case !validRoot.MatchString(named) || strings.Contains(named+"/", "/./") || strings.Contains(named+"/", "/../"):
		return "", failure(ErrBadArguments, "the root %q is not a valid path: it must start with '/', "+
			"and have no empty name, '.', '..' or illegal character", named)
	case r != "" && string(r) != named:
		return "", failure(ErrBadArguments, "two different roots are given: %q and %q", r, named)
	}
	return root(named), nil
}

// add checks the paths of an unsent request, and makes them absolute. An invalid path stays invalid, so that the member
// rejects it.
func (r root) add(p *pending) {
	if p.malformed == nil {
		p.malformed = checkPaths(p.request)
	}
	if r == "" || p.malformed != nil {
		return
	}
	p.request = proto.CloneOf(p.request) // Cloned, because an Op may be reused, also by another client.
	index := 0
	eachWithPaths(p.request.ProtoReflect(), func(message protoreflect.Message) {
		changePath(message, func(path string) string { return r.absolute(message.Interface(), path) })
		if isDeletion(message.Interface(), string(r)) && p.malformed == nil {
			p.malformed = failure(ErrBadArguments, "the root '/' can't be deleted")
			p.malformed.Metadata = map[string]string{"path": "/"}
			if p.request.GetCommit() != nil {
				p.malformed.Metadata["failed_operation"] = strconv.Itoa(index)
			}
		}
		index++
	})
	p.size = proto.Size(p.request)
}

func isDeletion(request proto.Message, path string) bool {
	switch request := request.(type) {
	case *grovev1.DeleteRequest:
		return request.Path == path
	case *grovev1.DeleteTreeRequest:
		return request.Path == path
	}
	return false
}

func (r root) absolute(request proto.Message, path string) string {
	switch request := request.(type) {
	case *grovev1.ListEphemeralsRequest, *grovev1.ListQuotasRequest:
		path = cmp.Or(path, "/")
	case *grovev1.CreateRequest:
		if path == "/" && strings.HasSuffix(request.Mode.String(), "_SEQUENTIAL") {
			return string(r) + path // Keeps the slash, so that the sequence number names a child of the root.
		}
	}
	if path == "/" {
		return string(r)
	}
	if strings.HasPrefix(path, "/") {
		return string(r) + path
	}
	return path
}

// remove makes the paths of responses and events relative.
func (r root) remove(items *grovev1.Items) {
	if r == "" || items == nil {
		return
	}
	eachWithPaths(items.ProtoReflect(), func(message protoreflect.Message) {
		switch response := message.Interface().(type) {
		case *grovev1.Error:
			r.removeFromError(response)
		case *grovev1.ListEphemeralsResponse:
			for i, path := range response.Paths {
				response.Paths[i] = r.relative(path)
			}
		default:
			changePath(message, r.relative)
		}
	})
}

func (r root) removeFromError(rejection *grovev1.Error) {
	var paths []string
	for name, value := range rejection.Metadata {
		if strings.HasPrefix(value, "/") {
			paths = append(paths, value)
			rejection.Metadata[name] = r.relative(value)
		}
	}
	rejection.Message = r.removeFromText(rejection.Message, append(paths, string(r)))
}

// removeFromText makes the paths in a sentence relative. A name may have spaces, so the known paths are matched first.
func (r root) removeFromText(text string, known []string) string {
	slices.SortFunc(known, func(a, b string) int { return len(b) - len(a) })
	var result strings.Builder
	for start, end := 0, 0; start < len(text); start = end {
		end = start + 1
		isCharacter := start > 0 && strings.HasPrefix(text[start-1:], "'/'")
		if text[start] != '/' || isCharacter || (start > 0 && !strings.ContainsRune(" '(", rune(text[start-1]))) {
			result.WriteByte(text[start])
			continue
		}
		if i := slices.IndexFunc(known, func(path string) bool { return strings.HasPrefix(text[start:], path) }); i >= 0 {
			end = start + len(known[i])
		}
		for end < len(text) && !strings.ContainsRune(" ',:;)", rune(text[end])) {
			end++
		}
		result.WriteString(r.relative(text[start:end]))
	}
	return result.String()
}

func (r root) relative(path string) string {
	if rest, has := strings.CutPrefix(path, string(r)); has && (rest == "" || rest[0] == '/') {
		return cmp.Or(rest, "/")
	}
	if strings.HasPrefix(path, "/") {
		return aboveRoot + path
	}
	return path
}

func changePath(message protoreflect.Message, change func(string) string) {
	field := message.Descriptor().Fields().ByName("path")
	message.Set(field, protoreflect.ValueOfString(change(message.Get(field).String())))
}

// eachWithPaths visits the nested messages that have paths; the elements of a list are visited in order.
func eachWithPaths(message protoreflect.Message, visit func(protoreflect.Message)) {
	fields := message.Descriptor().Fields()
	_, isError := message.Interface().(*grovev1.Error)
	if isError || fields.ByName("path") != nil || fields.ByName("paths") != nil {
		visit(message)
		return
	}
	message.Range(func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		switch {
		case field.Message() == nil || field.IsMap() || field.Name() == "stat":
		case field.IsList():
			for i := range value.List().Len() {
				eachWithPaths(value.List().Get(i).Message(), visit)
			}
		default:
			eachWithPaths(value.Message(), visit)
		}
		return true
	})
}
