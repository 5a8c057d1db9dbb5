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
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

// serve crashes at the first line of input.
func serve(ctx context.Context, _ *parley.Binding[Config]) error {
	input := make(chan string)
	go func() {
		var line string
		fmt.Scanln(&line)
		input <- line
	}()
	select {
	case <-ctx.Done():
		return nil
	case line := <-input:
		panic(line)
	}
}

// BEGIN GUIDE
type Config struct{}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return serve(ctx, nil)
}

// END GUIDE
