// Command mortal ends as its input says. ../../README.md describes it.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"

	"dev.parley/parley"
)

type config struct{ DB struct{ Pool int } }

func main() { os.Exit(run(os.Args[1], os.Args[2] == "careful")) }

func run(application string, careful bool) int {
	client, err := parley.New(parley.SettingsFromEnv())
	if err != nil {
		log.Fatal(err)
	}
	signals := make(chan os.Signal, 1)
	if careful {
		signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
		defer client.Close()
	}
	_, err = parley.Bind(context.Background(), client, parley.App[config]{
		Name: application, Profiles: []string{"prod"},
		Apply: func(c config) error { fmt.Println("pool", c.DB.Pool); return nil },
	})
	if err != nil {
		log.Fatal(err)
	}
	input := make(chan string)
	go func() {
		var line string
		fmt.Scanln(&line)
		input <- line
	}()
	select {
	case <-signals:
		return 0
	case line := <-input:
		code, err := strconv.Atoi(line)
		if err != nil {
			panic(err)
		}
		return code
	}
}
