// Package porcupine checks nothing. It has only what troubles a run in the real one: a search that
// ends by a timer, and a page that is written to a file.
package porcupine

import (
	"io"
	"sync/atomic"
	"time"
)

type Model struct{ Step func(state int) int }

// Search never yields, and never finds an order.
func Search(model Model, timeout time.Duration) {
	var isOver int32
	time.AfterFunc(timeout, func() { atomic.StoreInt32(&isOver, 1) })
	for state := 0; atomic.LoadInt32(&isOver) == 0; {
		state = model.Step(state)
	}
}

func Visualize(_ Model, history string, page io.Writer) error {
	_, err := io.WriteString(page, "<p>"+history)
	return err
}
