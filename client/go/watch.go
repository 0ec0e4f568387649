package grove

import (
	"context"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

const (
	unreadMax      = 10_000
	unreadBytesMax = 16 << 20
)

// ChangeType describes what happened to a znode.
type ChangeType int32

// The types of changes. More may follow.
const (
	// NodeCreated means that the znode was created.
	NodeCreated = ChangeType(grovev1.EventType_EVENT_TYPE_NODE_CREATED)
	// NodeDeleted means that the znode was deleted.
	NodeDeleted = ChangeType(grovev1.EventType_EVENT_TYPE_NODE_DELETED)
	// DataChanged means that the znode's data was set.
	DataChanged = ChangeType(grovev1.EventType_EVENT_TYPE_NODE_DATA_CHANGED)
	// ChildrenChanged means that a child of the znode was created or deleted.
	ChildrenChanged = ChangeType(grovev1.EventType_EVENT_TYPE_NODE_CHILDREN_CHANGED)
	// Resync means that changes may be missing: read the state again. The watch continues.
	Resync = ChangeType(grovev1.EventType_EVENT_TYPE_RESYNC)
)

// String returns the name of the type.
func (t ChangeType) String() string {
	switch t {
	case NodeCreated:
		return "created"
	case NodeDeleted:
		return "deleted"
	case DataChanged:
		return "data changed"
	case ChildrenChanged:
		return "children changed"
	case Resync:
		return "resync"
	}
	return fmt.Sprintf("type %d", int32(t))
}

// Change is a change of a znode.
type Change struct {
	// Type is the kind of change.
	Type ChangeType
	// Path of the znode.
	Path string
	// Zxid of the write that caused the change; for a Resync, the zxid after which no change is missing.
	Zxid int64
	// Node as the write has left it, if the watch has the option [WithData] and the znode still exists; otherwise nil.
	// Also nil for a change that is delivered so late that the member no longer keeps that state: read the znode then.
	Node *Node
}

func (c Change) size() int {
	if c.Node == nil {
		return len(c.Path)
	}
	return len(c.Path) + len(c.Node.Data)
}

// A WatchOption of [Client.Watch].
type WatchOption func(*grovev1.AddWatchRequest)

// Recursive watches all descendants, too. A child's creation or deletion is then reported with the child's path, not as
// [ChildrenChanged].
func Recursive() WatchOption {
	return func(request *grovev1.AddWatchRequest) {
		request.Mode = grovev1.WatchMode_WATCH_MODE_PERSISTENT_RECURSIVE
	}
}

// WithData adds the znode, with its data, to each change.
func WithData() WatchOption {
	return func(request *grovev1.AddWatchRequest) { request.Filter.WithData = true }
}

// Depth limits a [Recursive] watch to the znodes at most this number of levels below the watched znode.
func Depth(levels int) WatchOption {
	return func(request *grovev1.AddWatchRequest) { request.Filter.Depth = new(clamped(levels)) }
}

// FromZxid first delivers the changes after this zxid, or a [Resync] if the member no longer has them.
func FromZxid(zxid int64) WatchOption {
	return func(request *grovev1.AddWatchRequest) { request.FromZxid = new(zxid) }
}

// Only selects types of changes. [Resync] is always delivered.
func Only(types ...ChangeType) WatchOption {
	types = slices.Clone(types)
	return func(request *grovev1.AddWatchRequest) {
		for _, kind := range types {
			request.Filter.Types = append(request.Filter.Types, grovev1.EventType(kind))
		}
	}
}

// Watch delivers the changes of a znode, or of a whole subtree; create it with [Client.Watch].
//
// It survives reconnects, and then delivers what was missed. An application that leaves 10,000 changes or 16 MiB unread
// receives one [Resync] instead of them. Safe for concurrent use; each change goes to one goroutine.
type Watch struct {
	request    *grovev1.AddWatchRequest
	changes    chan Change
	registered chan struct{}
	ended      chan struct{}
	hasChanges chan struct{}

	// The session's mutex protects the fields below.
	unread       []Change
	unreadBytes  int
	isRegistered bool
	isInSession  bool // It was registered in the current session.
	err          error
	// The fields that resume the watch after a reconnect. Changes up to the field zxid were received, and atZxid counts
	// those with exactly that zxid.
	isResuming bool
	fromZxid   int64
	zxid       int64
	atZxid     int
	toSkip     int
}

// Changes returns the channel of the changes. It is closed when the watch has ended and its changes were read; then Err
// returns the reason. Cancelling the context of the watch, or closing the client, discards unread changes.
func (w *Watch) Changes() <-chan Change {
	return w.changes
}

// Err returns why the watch has ended. Call it when the channel is closed.
func (w *Watch) Err() error {
	<-w.ended
	return w.err
}

// checkWatchOptions rejects options that would be ignored.
func checkWatchOptions(options []WatchOption) error {
	all := &grovev1.AddWatchRequest{Filter: &grovev1.WatchFilter{}}
	for i, option := range options {
		if option == nil {
			return nilOption(i)
		}
		depth, zxid := all.GetFilter().Depth, all.FromZxid
		option(all)
		if (depth != nil && *depth != all.Filter.GetDepth()) || (zxid != nil && *zxid != all.GetFromZxid()) {
			return failure(ErrBadArguments, "option %d contradicts an earlier one; pass only one Depth and FromZxid", i)
		}
	}
	return nil
}

func newWatch(path string, options []WatchOption) *Watch {
	request := &grovev1.AddWatchRequest{
		Path: path, Mode: grovev1.WatchMode_WATCH_MODE_PERSISTENT, Filter: &grovev1.WatchFilter{},
	}
	for _, option := range options {
		option(request)
	}
	w := &Watch{
		request:    proto.CloneOf(request), // Cloned: a custom option may have stored the application's values in it.
		changes:    make(chan Change),
		registered: make(chan struct{}),
		ended:      make(chan struct{}),
		hasChanges: make(chan struct{}, 1),
	}
	if request.FromZxid != nil {
		w.resumeAfter(*request.FromZxid)
	}
	return w
}

// resumeAfter makes the next registration request the changes after this zxid.
func (w *Watch) resumeAfter(zxid int64) {
	w.isResuming, w.fromZxid = true, zxid
	w.zxid, w.atZxid, w.toSkip = zxid+1, 0, 0
}

// deliver forwards the changes until the watch ends, so that an application that does not read them blocks nothing
// else.
func (w *Watch) deliver(ctx context.Context, s *session) {
	defer close(w.changes)
	defer func() { s.removeWatch(w, context.Cause(ctx)) }()
	for {
		isEnded := isSignaled(w.ended)
		change, isThere := s.nextChange(w)
		if isThere {
			select {
			case w.changes <- change:
				continue
			case <-s.closed:
			case <-ctx.Done():
			}
		}
		if isThere || isEnded {
			return
		}
		select {
		case <-w.hasChanges:
		case <-w.ended:
		case <-ctx.Done():
			return
		}
	}
}

func (w *Watch) put(change Change) {
	if len(w.unread) >= unreadMax || w.unreadBytes >= unreadBytesMax {
		w.unread, w.unreadBytes = nil, 0
		change = Change{Type: Resync, Path: w.request.Path, Zxid: change.Zxid}
	}
	w.unread = append(w.unread, change)
	w.unreadBytes += change.size()
	select {
	case w.hasChanges <- struct{}{}:
	default:
	}
}

func (w *Watch) next() Change {
	change := w.unread[0]
	w.unread[0] = Change{} // Otherwise the backing array would keep the change's data alive.
	w.unread = w.unread[1:]
	w.unreadBytes -= change.size()
	return change
}

func (w *Watch) end(why error) {
	if w.err == nil {
		w.err = why
		close(w.ended)
	}
}

func (w *Watch) wasDelivered(zxid int64) bool {
	if zxid < w.zxid {
		return true
	}
	if zxid > w.zxid {
		w.zxid, w.atZxid, w.toSkip = zxid, 0, 0
	}
	if w.toSkip > 0 {
		w.toSkip--
		return true
	}
	w.atZxid++
	return false
}
