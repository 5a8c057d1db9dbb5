// Command example runs the first code block of docs/guides/go.md, which the script install inserts below.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"

	"dev.parley/parley"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := follow(ctx); err != nil {
		log.Fatal(err)
	}
	<-ctx.Done()
}

func follow(ctx context.Context) error {
	// BEGIN GUIDE
	return fmt.Errorf("%w: the guide's example has not been inserted", parley.ErrClosed)
	// END GUIDE
}
