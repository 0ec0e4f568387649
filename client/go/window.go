package grove

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

const (
	frameBytesMax    = 256 << 10
	largeBytes       = 64 << 10 // A request above this size counts as an upload, which may take seconds on a slow link.
	readsInFlightMax = 1_000
	inFlightMax      = 100_000
	traceBytesMax    = 4 << 10

	// Further requests wait while those in flight take this much of a member's memory. A member would end the stream of
	// a client that exceeds its share.
	weightInFlightMax = 4 << 20
	operationWeight   = 100
)

// pending is a request that has no response yet. The lock of the session protects all fields but done; response and err
// may be read once done is closed.
type pending struct {
	request        *grovev1.Request
	size           int
	isWrite        bool
	isStreamScoped bool            // The request concerns the current stream only, and is not resent.
	isAbandoned    bool            // The caller does not wait any more.
	malformed      *Error          // Why the request cannot be encoded; nil if it can.
	caller         context.Context // The caller's context, or nil. Once it has ended, an unsent request is dropped.
	slots          <-chan struct{}
	then           func(*grovev1.Response) // Called with the response, under the session's mutex.
	settled        func()                  // Called when the request completes or fails, under the session's mutex.
	isKept         bool                    // The request creates a znode for [Client.Keep].
	incarnation    *incarnation            // The only session in which the request may be sent.
	done           chan struct{}
	response       *grovev1.Response
	err            *Error
}

// newPending wraps a request for sending. The xid and the write number go into a copy, since an [Op] may be reused.
func newPending(request *grovev1.Request) *pending {
	own := &grovev1.Request{Operation: request.Operation, Traceparent: request.Traceparent, Tracestate: request.Tracestate}
	encoded, err := proto.Marshal(own)
	p := &pending{request: own, size: len(encoded), done: make(chan struct{})}
	if err != nil { // For example, a path is not UTF-8. Such a request would end every stream on which it is sent.
		p.malformed = failure(ErrBadArguments, "%v", err)
	}
	switch request.Operation.(type) {
	case *grovev1.Request_Create, *grovev1.Request_Delete, *grovev1.Request_DeleteTree, *grovev1.Request_Set,
		*grovev1.Request_Add, *grovev1.Request_SetAcl, *grovev1.Request_SetQuota, *grovev1.Request_Commit:
		p.isWrite = true
	}
	return p
}

// joinTrace gives a request the trace context of its caller, unless it has one. A value that could not be sent is
// ignored, as members ignore one that is not valid.
func (p *pending) joinTrace(parent, state string) {
	isSendable := len(parent)+len(state) <= traceBytesMax && utf8.ValidString(parent) && utf8.ValidString(state)
	if parent != "" && isSendable && p.request.Traceparent == "" {
		p.request.Traceparent, p.request.Tracestate = parent, state
		p.size = proto.Size(p.request)
	}
}

// weight returns about how many bytes of a member's memory the request takes.
func (p *pending) weight() int {
	operations := len(p.request.GetCommit().GetOperations()) + len(p.request.GetBatchRead().GetOperations())
	return p.size + operationWeight*operations
}

func (p *pending) complete(response *grovev1.Response, why *Error) {
	if p.isUseless() {
		return // The request was already completed when its caller stopped waiting.
	}
	if why != nil && p.isWrite && p.request.WriteNumber != 0 {
		applied := *why
		applied.MayBeApplied = true
		why = &applied
	}
	p.response, p.err = response, why
	p.releaseSlot()
	close(p.done)
	if p.then != nil && response != nil {
		p.then(response)
	}
	if p.settled != nil {
		p.settled()
	}
}

func (p *pending) releaseSlot() {
	if p.slots != nil {
		<-p.slots
		p.slots = nil
	}
}

// isUseless reports whether the request can be dropped. A write that already has a write number is always sent, since
// later writes cannot take effect before it.
func (p *pending) isUseless() bool {
	return p.isAbandoned && p.request.WriteNumber == 0
}

// window has the requests that wait to be sent and those that wait for a response. It numbers the writes when they are
// first sent, and returns them to the front of the send queue when a stream breaks.
type window struct {
	outgoing        []*pending
	useless         int
	inFlight        map[int64]*pending
	lastXid         int64
	lastWrite       int64
	acknowledged    int64          // All responses up to this write number have arrived.
	responded       map[int64]bool // The write numbers above acknowledged whose responses have arrived.
	writesInFlight  int
	weightInFlight  int
	inFlightMax     int
	writesMax       int
	requestBytesMax int
	oldest          *pending // The oldest pending request when the last stream attached.
	breaks          int      // How many streams have broken while the same request was the oldest pending one.
}

func newWindow() window {
	return window{
		inFlight: map[int64]*pending{}, responded: map[int64]bool{}, inFlightMax: inFlightMax, writesMax: 1,
	}
}

func (w *window) add(p *pending) {
	w.outgoing = append(w.outgoing, p)
}

// giveUp notes that the caller does not wait any more. A write that was sent may still take effect; any other request
// is forgotten and ends with this error.
func (w *window) giveUp(p *pending, why *Error) {
	if p.request.WriteNumber == 0 && !p.isAbandoned {
		p.complete(nil, why)
		w.useless++
	}
	p.isAbandoned = true
	if w.useless > 100 && w.useless > len(w.outgoing)/2 {
		w.outgoing = slices.DeleteFunc(w.outgoing, (*pending).isUseless)
		w.useless = 0
	}
}

// nextFrame takes the requests that may be sent now.
func (w *window) nextFrame() *grovev1.Requests {
	var requests []*grovev1.Request
	size := 0
	for len(w.outgoing) > 0 {
		p := w.outgoing[0]
		if !p.isUseless() {
			if (size > 0 && (size+p.size > frameBytesMax || p.size > largeBytes)) || !w.hasCapacity(p) {
				break
			}
			if why := w.rejection(p); why != nil {
				p.complete(nil, why)
			} else {
				w.number(p)
				w.inFlight[p.request.Xid] = p
				w.weightInFlight += p.weight()
				if p.isWrite {
					w.writesInFlight++
				}
				requests = append(requests, p.request)
				size += p.size
			}
		}
		w.outgoing[0] = nil
		w.outgoing = w.outgoing[1:]
	}
	if requests == nil {
		return nil
	}
	return &grovev1.Requests{Requests: requests, AcknowledgedWriteNumber: w.acknowledged}
}

// rejection returns why a request is not sent; nil for one that was sent before.
func (w *window) rejection(p *pending) *Error {
	switch {
	case p.request.Xid != 0:
		return nil
	case p.caller != nil && p.caller.Err() != nil:
		return errAbandoned
	case p.size > w.requestBytesMax && w.requestBytesMax > 0:
		why := failure(ErrTooLarge, "the request has %d bytes, the limit is %d", p.size, w.requestBytesMax)
		why.Metadata = map[string]string{"limit": strconv.Itoa(w.requestBytesMax), "actual": strconv.Itoa(p.size)}
		return why
	}
	return nil
}

func (w *window) hasCapacity(p *pending) bool {
	isFull := len(w.inFlight) >= w.inFlightMax || w.weightInFlight >= weightInFlightMax
	if isFull || (w.stalledStreams() >= stallsToIsolate && p != w.oldest && !p.isStreamScoped) {
		return false
	}
	if p.isWrite {
		return w.writesInFlight < w.writesMax
	}
	return len(w.inFlight)-w.writesInFlight < min(readsInFlightMax, w.writesMax)
}

func (w *window) number(p *pending) {
	if p.request.Xid != 0 {
		return
	}
	w.lastXid++
	p.request.Xid = w.lastXid
	if p.isWrite {
		w.lastWrite++
		p.request.WriteNumber = w.lastWrite
	}
}

// recordResponse records the response to a request in flight.
func (w *window) recordResponse(p *pending) {
	delete(w.inFlight, p.request.Xid)
	w.weightInFlight -= p.weight()
	w.inFlightMax = min(inFlightMax, w.inFlightMax+1)
	if p.isWrite {
		w.writesInFlight--
		w.responded[p.request.WriteNumber] = true
		for w.responded[w.acknowledged+1] {
			w.acknowledged++
			delete(w.responded, w.acknowledged)
		}
	}
}

// overloaded records that a member ended the stream because too many requests were in flight. The next stream begins
// with half as many.
func (w *window) overloaded() {
	if len(w.inFlight) > 0 {
		w.inFlightMax = max(1, min(w.inFlightMax, len(w.inFlight))/2)
	}
}

// broken records that the stream has ended: the requests in flight are resent, with the same numbers.
func (w *window) broken() {
	again := slices.Collect(maps.Values(w.inFlight))
	slices.SortFunc(again, func(a, b *pending) int { return cmp.Compare(a.request.Xid, b.request.Xid) })
	again = append(again, w.outgoing...)
	w.outgoing = slices.DeleteFunc(again, func(p *pending) bool { return p.isStreamScoped || p.isUseless() })
	w.useless = 0
	clear(w.inFlight)
	w.weightInFlight = 0
	w.writesInFlight = 0
}

// hasInFlight reports whether a request in flight meets the condition.
func (w *window) hasInFlight(meets func(*pending) bool) bool {
	for _, p := range w.inFlight {
		if meets(p) {
			return true
		}
	}
	return false
}

// isWaitedFor reports whether a caller waits for a response.
func (w *window) isWaitedFor() bool {
	isWaited := func(p *pending) bool { return !p.isAbandoned && !p.isStreamScoped }
	return w.hasInFlight(isWaited) || slices.ContainsFunc(w.outgoing, isWaited)
}

// end fails all requests, because the session has ended.
func (w *window) end(why *Error) {
	for _, p := range w.inFlight {
		p.complete(nil, why)
	}
	for _, p := range w.outgoing {
		p.complete(nil, why)
	}
	clear(w.inFlight)
	w.weightInFlight = 0
	w.outgoing = nil
}
