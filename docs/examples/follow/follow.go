// Prints the pool size of the application "orders" at the start and after each change. Needs Go 1.22 or newer.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"strings"
	"time"
)

var client = http.Client{Timeout: 15 * time.Second}

// poll returns the next configuration, or nil if nothing has changed for 10 seconds.
func poll(url string, headers http.Header) (config map[string]any, err error) {
	request, err := http.NewRequest("GET", url, nil)
	if err != nil {
		return nil, err
	}
	request.Header = headers.Clone()
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusNotModified {
		return nil, nil
	} else if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	if err = json.NewDecoder(response.Body).Decode(&config); err == nil {
		headers.Set("If-None-Match", response.Header.Get("ETag"))
	}
	return config, err
}

func main() {
	nodes := strings.Split(cmp.Or(os.Getenv("PARLEY_ENDPOINT"), "http://127.0.0.1:7070"), ",")
	headers := http.Header{"Prefer": {"wait=10"}}
	if path := os.Getenv("PARLEY_ACCESS_FILE"); path != "" {
		line, err := os.ReadFile(path)
		if err != nil {
			log.Fatal(err)
		}
		headers.Set("Authorization", strings.TrimSpace(strings.TrimPrefix(string(line), "Authorization:")))
	}
	for turn := 0; ; {
		config, err := poll(nodes[turn%len(nodes)]+"/v1/config-apps/orders?profiles=prod&secrets=open", headers)
		if err != nil {
			log.Print(err)
			turn++
			time.Sleep(time.Second)
		} else if config != nil {
			fmt.Println("pool", config["db.pool"])
		}
	}
}
