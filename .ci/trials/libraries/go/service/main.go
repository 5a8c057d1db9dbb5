// Command service serves the size of its database pool, and turns unhealthy two seconds after that exceeds 1000.
//
//	service <application> <profile> <port> <cache-file>
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"dev.parley/parley"
)

type config struct {
	DB struct{ Pool int }
}

func main() {
	if len(os.Args) != 5 {
		log.Fatal("usage: service <application> <profile> <port> <cache-file>")
	}
	if err := serve(os.Args[1], os.Args[2], os.Args[3], os.Args[4]); err != nil {
		log.Fatal(err)
	}
}

func serve(application, profile, port, cacheFile string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	client, err := parley.New(parley.SettingsFromEnv())
	if err != nil {
		return err
	}
	defer client.Close()

	var resized atomic.Pointer[time.Time]
	binding, err := parley.Bind(ctx, client, parley.App[config]{
		Name:      application,
		Profiles:  []string{profile},
		CacheFile: cacheFile,
		Apply: func(config) error {
			now := time.Now()
			resized.Store(&now)
			return nil
		},
		HealthCheck: func(_ context.Context, c config) error {
			if c.DB.Pool > 1000 && time.Since(*resized.Load()) >= 2*time.Second {
				return errors.New("the database has too many connections")
			}
			return nil
		},
	})
	if err != nil {
		return err
	}

	http.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]int{"pool": binding.Get().DB.Pool})
	})
	server := &http.Server{Addr: "127.0.0.1:" + port, ReadHeaderTimeout: 10 * time.Second}
	context.AfterFunc(ctx, func() { server.Close() })
	if err := server.ListenAndServe(); err != http.ErrServerClosed {
		return err
	}
	return nil
}
