package parley

import (
	"log/slog"
	"sync"
	"time"
)

// stopCallbacks are what a program has registered with [Lock.OnStop].
type stopCallbacks struct {
	log  *slog.Logger
	done chan struct{} // closed when all callbacks have returned

	mu      sync.Mutex
	pending []func()
	began   time.Time
	running bool
}

func (s *stopCallbacks) add(callback func()) {
	if callback == nil {
		panic("parley: OnStop needs a function, but got nil")
	}
	s.mu.Lock()
	late := !s.began.IsZero()
	if !late {
		s.pending = append(s.pending, callback)
	}
	s.mu.Unlock()
	if late {
		s.call(callback)
	}
}

// begin starts the callbacks unless they have begun already, and returns the time when they did.
func (s *stopCallbacks) begin() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.began.IsZero() {
		go s.run(s.pending)
		s.began, s.running, s.pending = time.Now(), len(s.pending) > 0, nil
	}
	return s.began
}

func (s *stopCallbacks) run(callbacks []func()) {
	defer close(s.done)
	for i := len(callbacks) - 1; i >= 0; i-- {
		s.call(callbacks[i])
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running = false
}

func (s *stopCallbacks) call(callback func()) {
	if err := recovering(func() error { callback(); return nil }); err != nil {
		s.log.Warn("parley: a stop callback has failed", "error", err)
	}
}

func (s *stopCallbacks) areRunning() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.running
}

// await begins the callbacks, and waits until they have returned or have used up the grace period.
func (s *stopCallbacks) await(grace time.Duration) {
	if awaitClosed(s.done, grace-time.Since(s.begin())) != nil && s.areRunning() {
		s.log.Warn("parley: a stop callback has not returned within the TTL")
	}
}
