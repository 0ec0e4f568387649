package grove

import (
	"slices"
	"testing"

	"grove/client/go/grovev1"
)

func windowWithTen(request *grovev1.Request) *window {
	w := newWindow()
	w.writesMax = 100
	for range 10 {
		w.add(newPending(request))
	}
	return &w
}

func expectSent(t *testing.T, w *window, expected int) {
	t.Helper()
	sent := 0
	for frame := w.nextFrame(); frame != nil; frame = w.nextFrame() {
		sent += len(frame.Requests)
	}
	if sent != expected {
		t.Fatalf("%d requests were sent, not %d", sent, expected)
	}
}

func TestLargeRequestsWaitForTheResponsesToEarlierOnes(t *testing.T) {
	set := &grovev1.SetRequest{Data: make([]byte, 1<<20)}
	w := windowWithTen(&grovev1.Request{Operation: &grovev1.Request_Set{Set: set}})
	expectSent(t, w, 4)

	w.recordResponse(w.inFlight[1])
	expectSent(t, w, 1)

	w.broken()
	expectSent(t, w, 4)
}

func TestManyOperationsMakeARequestLarge(t *testing.T) {
	commit := &grovev1.CommitRequest{Operations: slices.Repeat([]*grovev1.CommitOperation{{}}, 10_000)}
	expectSent(t, windowWithTen(&grovev1.Request{Operation: &grovev1.Request_Commit{Commit: commit}}), 5)
}
