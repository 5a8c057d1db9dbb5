// Command calls runs the examples of docs/guides/go.md for coordination, locks, transactions and unit tests, which the
// script install inserts below.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"dev.parley/parley"
)

type Config struct{ DB struct{ Pool int } }

func main() {
	client, err := parley.New(parley.SettingsFromEnv())
	if err == nil {
		err = run(context.Background(), client, log.Default())
	}
	log.Fatal(err)
}

// run takes a logger for the examples' *testing.T, of which they use only Fatal.
func run(ctx context.Context, client *parley.Client, t *log.Logger) error {
	// GUIDE
	fmt.Println("the unit test has passed")
	time.Sleep(time.Hour)
	return nil
}
