package grove

import "grove/client/go/grovev1"

// turnWatch holds a member's notifications about a new contender in a lock queue, which save the client from reading
// the queue. It is valid for one stream.
type turnWatch struct {
	acquired  chan struct{} // Closed when the contender acquires the lock.
	taken     chan struct{} // Closed when a try-lock finds the lock taken.
	unwatched chan struct{} // Closed when the member will not report the acquisition: list the children instead.
	gone      chan struct{} // Closed when the contender's znode is deleted.
	lost      chan struct{} // Closed when the member will no longer report the deletion of the contender's znode.
}

// newTurnWatch adds a TurnWatch, which reports when the lock is acquired, to a request that creates a lock contender.
func (s *session) newTurnWatch(request *grovev1.Request, claim claim) (*pending, *turnWatch) {
	t := &turnWatch{
		acquired: make(chan struct{}), taken: make(chan struct{}), unwatched: make(chan struct{}),
		gone: make(chan struct{}), lost: make(chan struct{}),
	}
	s.mu.Lock()
	s.watches.lastID++
	id := s.watches.lastID
	s.watches.turns[id] = t
	s.mu.Unlock()
	request.GetCreate().Turn = &grovev1.TurnWatch{WatchId: id, Places: int32(claim.permits)}
	p := newPending(request)
	p.then = func(response *grovev1.Response) {
		switch reported := response.GetCreate().GetTurn(); {
		case s.watches.turns[id] == nil: // Ignored: the stream broke, and the name may belong to another znode by now.
		case reported != grovev1.Turn_TURN_COME && reported != grovev1.Turn_TURN_OF_OTHERS: // No watch was registered.
			delete(s.watches.turns, id)
			t.lose()
		case reported == grovev1.Turn_TURN_COME:
			signal(t.acquired)
		case claim.isShared: // A reader checks the queue itself: the member does not know that readers share the lock.
			signal(t.unwatched)
		case claim.isTry:
			signal(t.taken)
		}
	}
	return p, t
}

func (t *turnWatch) lose() {
	if !isSignaled(t.acquired) {
		signal(t.unwatched)
	}
	signal(t.lost)
}

// takeTurn passes an event to the contender's watch with this id.
func (ws *watches) takeTurn(id int64, kind grovev1.EventType) {
	t := ws.turns[id]
	if t == nil {
		return
	}
	switch kind {
	case grovev1.EventType_EVENT_TYPE_NODE_TURN:
		if !isSignaled(t.unwatched) {
			signal(t.acquired)
		}
	case grovev1.EventType_EVENT_TYPE_NODE_DELETED:
		delete(ws.turns, id)
		signal(t.gone)
	default:
		delete(ws.turns, id)
		t.lose()
	}
}

// loseTurns ends all lock queue watches, because their stream has ended.
func (ws *watches) loseTurns() {
	for _, t := range ws.turns {
		t.lose()
	}
	clear(ws.turns)
}

// signal closes a channel, under the lock of the session, unless that was done before.
func signal(event chan struct{}) {
	if !isSignaled(event) {
		close(event)
	}
}

func isSignaled(event <-chan struct{}) bool {
	select {
	case <-event:
		return true
	default:
		return false
	}
}
