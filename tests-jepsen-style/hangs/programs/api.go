// Go programs for "baton run --api". The argument selects one.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"sync"
	"time"

	"baton"
)

func main() {
	work := map[string]baton.Work{
		"rwmutex": repeat(listObjects),
		"channel": repeat(sendLine),
		"http":    repeat(fetchFromPeer),
		"ticker":  tick,
	}[os.Args[1]]
	go writeLines()
	log.Fatal(baton.WhileActive(context.Background(), work))
}

func record(grant baton.Grant) {
	file, err := os.OpenFile(os.Getenv("WORK_LOG"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	fmt.Fprintln(file, time.Now().UnixMilli(), os.Getenv("MEMBER"), grant.Epoch, 0, os.Getpid())
}

// triggered returns true once for each trigger.
func triggered() bool { return os.Remove("trigger") == nil }

// repeat returns a loop around a step, which ends with the grant.
func repeat(step func() error) baton.Work {
	return func(ctx context.Context, grant baton.Grant) error {
		for ctx.Err() == nil {
			if err := step(); err != nil {
				return err
			}
			record(grant)
			time.Sleep(500 * time.Millisecond)
		}
		return nil
	}
}

var (
	store   sync.RWMutex
	objects []string
)

// listObjects takes the read lock twice, and hangs if a writer arrives in between.
func listObjects() error {
	store.RLock()
	defer store.RUnlock()
	if triggered() {
		go func() {
			store.Lock()
			defer store.Unlock()
			objects = nil
		}()
		time.Sleep(time.Second)
	}
	countObjects()
	return nil
}

func countObjects() int {
	store.RLock()
	defer store.RUnlock()
	return len(objects)
}

var lines = make(chan string)

// sendLine hangs once writeLines has returned after an error.
func sendLine() error {
	lines <- "ping"
	return nil
}

func writeLines() {
	for range lines {
		if triggered() {
			return
		}
	}
}

// fetchFromPeer uses the default client, which has no timeout.
func fetchFromPeer() error {
	response, err := http.Get(os.Getenv("PEER"))
	if err != nil {
		return err
	}
	return response.Body.Close()
}

// tick is healthy, and works every 10 s.
func tick(ctx context.Context, grant baton.Grant) error {
	ticker := time.NewTicker(10 * time.Second)
	defer ticker.Stop()
	for {
		record(grant)
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
	}
}
