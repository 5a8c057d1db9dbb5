package parley

import (
	"context"
	"errors"
	"runtime"
)

var errPanic = errors.New("panic")

// An ending is what a program knows about its end when it closes a binding. The zero value means nothing is known.
type ending struct {
	orderly bool
	failure error
}

func endingWith(err error) ending {
	if err == nil || errors.Is(err, context.Canceled) {
		return ending{orderly: true}
	}
	return ending{failure: err}
}

// unlessPanicking returns a failure if a panic is running the caller as a deferred function. It inspects the stack,
// because recover would change how the program ends.
func (e ending) unlessPanicking() *ending {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for {
		frame, more := frames.Next()
		if frame.Function == "runtime.gopanic" {
			return &ending{failure: errPanic}
		}
		if !more {
			return &e
		}
	}
}
