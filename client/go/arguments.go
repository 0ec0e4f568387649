package grove

import (
	"context"
	"reflect"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"grove/client/go/grovev1"
)

func checkContext(ctx context.Context) error {
	if ctx == nil {
		return failure(ErrBadArguments, "the context is nil; pass context.Background() if the call needs no other")
	}
	return nil
}

// checkPath rejects an empty or relative path. The members check the other rules for paths.
func checkPath(path string) *Error {
	if !strings.HasPrefix(path, "/") {
		return rejectedPath(path, "path '%s' does not start with '/'", path)
	}
	return nil
}

// checkPaths checks all paths of a request.
func checkPaths(request *grovev1.Request) (err *Error) {
	if request.GetListEphemerals() != nil || request.GetListQuotas() != nil {
		return nil // In the protocol, their path is optional.
	}
	eachWithPaths(request.ProtoReflect(), func(message protoreflect.Message) {
		if operation, has := message.Interface().(interface{ GetPath() string }); has && err == nil {
			err = checkPath(operation.GetPath())
		}
	})
	return err
}

// checkCall checks the arguments of a call that does more than pass them to one request.
func checkCall(ctx context.Context, path string) error {
	if err := checkPath(path); err != nil {
		return err
	}
	return checkContext(ctx)
}

// checkOptions rejects a nil option, and two different options of one type, because only one of them could apply.
func checkOptions[T any](options []T) error {
	for i, option := range options {
		if any(option) == nil {
			return nilOption(i)
		}
		for j, earlier := range options[:i] {
			if kind := reflect.TypeOf(option); kind == reflect.TypeOf(earlier) && !reflect.DeepEqual(option, earlier) {
				return failure(ErrBadArguments, "options %d and %d contradict each other; pass only one %v", j, i, kind)
			}
		}
	}
	return nil
}

func nilOption(index int) error {
	return failure(ErrBadArguments, "option %d is nil; omit it to use the default", index)
}

// withoutTrailingSlash normalizes the path of a recipe. An invalid path stays invalid.
func withoutTrailingSlash(path string) string {
	for len(path) > 1 && strings.HasSuffix(path, "/") {
		path = path[:len(path)-1]
	}
	return path
}
