package grove

import (
	"bytes"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

// watches holds one client's watches; the lock of the session protects them.
//
// No change is missed: all events up to the zxid in the field complete were received, since a response follows all
// events up to its zxid. An event gives no such guarantee, because several events may have the same zxid and the stream
// may break between them. So a watch resumes from that zxid, and skips the events of the next zxid that it has already
// delivered.
type watches struct {
	root     root
	all      map[int64]*Watch
	turns    map[int64]*turnWatch
	lastID   int64
	complete int64
}

func (ws *watches) add(w *Watch) *pending {
	ws.lastID++
	w.request.WatchId = ws.lastID
	ws.all[ws.lastID] = w
	return ws.registration(w, w.request)
}

func (ws *watches) registration(w *Watch, request *grovev1.AddWatchRequest) *pending {
	p := newPending(&grovev1.Request{Operation: &grovev1.Request_AddWatch{AddWatch: request}})
	ws.root.add(p)
	p.isStreamScoped = true
	p.then = func(response *grovev1.Response) {
		if rejection := response.GetError(); rejection != nil {
			delete(ws.all, w.request.WatchId)
			w.end(ofResponse(rejection))
			return
		}
		w.isResuming, w.isInSession = false, true
		if !w.isRegistered {
			w.isRegistered = true
			close(w.registered)
		}
	}
	return p
}

// isCarriedOver reports whether a request registers a watch that the session already had, and must not lose.
func (ws *watches) isCarriedOver(p *pending) bool {
	w := ws.all[p.request.GetAddWatch().GetWatchId()]
	return w != nil && w.isInSession
}

func (ws *watches) completeUpTo(zxid int64) {
	ws.complete = max(ws.complete, zxid)
}

// take passes an event to its watches.
func (ws *watches) take(event *grovev1.WatchEvent) {
	kind := ChangeType(event.Type)
	if kind != Resync {
		ws.completeUpTo(event.Zxid - 1)
	}
	for _, id := range event.WatchIds {
		w := ws.all[id]
		if w == nil {
			ws.takeTurn(id, event.Type)
			continue
		}
		if kind == Resync {
			w.zxid, w.atZxid, w.toSkip = event.Zxid+1, 0, 0
		} else if w.wasDelivered(event.Zxid) {
			continue
		}
		change := Change{Type: kind, Path: event.Path, Zxid: event.Zxid}
		if filter := w.request.Filter; event.Node != nil && (filter.GetWithData() || filter.GetWithStat()) {
			// Each watch gets its own data, which the application may change.
			change.Node = &Node{Path: event.Path, Data: bytes.Clone(event.Node.Data), Stat: statOf(event.Node.Stat)}
		}
		w.put(change)
	}
}

// carryOver returns the requests that re-register the watches on a new stream. The oldest come first, so they take
// precedence at the member's watch limit.
func (ws *watches) carryOver() []*pending {
	requests := make([]*pending, 0, len(ws.all))
	for _, id := range slices.Sorted(maps.Keys(ws.all)) {
		w := ws.all[id]
		request := proto.CloneOf(w.request)
		if w.isRegistered || w.isResuming {
			from := ws.complete
			if w.isResuming {
				from = max(w.fromZxid, w.zxid-1)
			}
			w.fromZxid, w.isResuming, w.toSkip = from, true, 0
			if w.zxid > from {
				w.toSkip = w.atZxid
			}
			request.FromZxid = new(from)
		}
		requests = append(requests, ws.registration(w, request))
	}
	return requests
}

// restartAt sends each watch a Resync and resumes it after this zxid. It is used when the ensemble's history has
// changed, as after a restore.
func (ws *watches) restartAt(zxid int64) {
	ws.complete = zxid
	for _, w := range ws.all {
		if w.isRegistered || w.isResuming {
			w.resumeAfter(zxid)
			w.put(Change{Type: Resync, Path: w.request.Path, Zxid: zxid})
		}
	}
}

func (ws *watches) end(why error) {
	for _, w := range ws.all {
		w.end(why)
	}
	clear(ws.all)
	ws.loseTurns()
}

func (s *session) addWatch(w *Watch) {
	s.mu.Lock()
	if s.end != nil {
		w.end(s.end)
	} else if registration := s.watches.add(w); registration.malformed != nil {
		delete(s.watches.all, w.request.WatchId)
		w.end(registration.malformed)
	} else if s.isConnected {
		s.window.add(registration)
	}
	s.mu.Unlock()
	s.notify()
}

// removeWatch forgets a watch without waiting for the response of the member.
func (s *session) removeWatch(w *Watch, why error) {
	s.mu.Lock()
	if s.watches.all[w.request.WatchId] == w {
		delete(s.watches.all, w.request.WatchId)
		w.end(why)
		if s.isConnected {
			which := &grovev1.RemoveWatchRequest_WatchId{WatchId: w.request.WatchId}
			request := &grovev1.Request_RemoveWatch{RemoveWatch: &grovev1.RemoveWatchRequest{Which: which}}
			removal := newPending(&grovev1.Request{Operation: request})
			removal.isStreamScoped = true
			s.window.add(removal)
		}
	}
	s.mu.Unlock()
	s.notify()
}

func (s *session) nextChange(w *Watch) (change Change, isThere bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(w.unread) == 0 {
		return change, false
	}
	return w.next(), true
}

// takeChanges returns all unread changes of a watch, which are then not delivered.
func (s *session) takeChanges(w *Watch) []Change {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-w.hasChanges:
	default:
	}
	changes := w.unread
	w.unread, w.unreadBytes = nil, 0
	return changes
}
