package grove

import "sync"

// tasks are goroutines that can be waited for. sync.WaitGroup has no method Go before Go 1.25.
type tasks struct {
	running sync.WaitGroup
}

func (t *tasks) Go(work func()) {
	t.running.Add(1)
	go func() {
		defer t.running.Done()
		work()
	}()
}

func (t *tasks) Wait() {
	t.running.Wait()
}
