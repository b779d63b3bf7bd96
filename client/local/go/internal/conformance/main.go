// Command conformance is the Go program of ClientConformanceIT, which describes the scenarios.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"baton"
)

var background = context.Background()

func main() {
	go locks()
	go unrelated()
	log.Fatal(baton.WhileActive(background, work))
}

func work(ctx context.Context, _ baton.Grant) error {
	who := holder("role")
	record(who, "began")
	switch scenario := order(ctx, "role"); scenario {
	case "sleep":
		record(who, "working")
		<-ctx.Done()
	case "hang":
		record(who, "working")
		hang(ctx)
	case "thread":
		batch(ctx, who)
	case "output":
		_, err := exec.CommandContext(ctx, os.Getenv("BATCH"), "grandchild", who).CombinedOutput()
		return err
	case "timeout":
		_ = run(ctx, scenario, who)
		<-ctx.Done()
	default:
		return run(ctx, scenario, who)
	}
	return nil
}

func hang(ctx context.Context) {
	for full := make(chan int); ctx.Err() == nil; {
		full <- 0
	}
}

func locks() {
	for {
		mode := order(background, "lock")
		ctx, cancel := context.WithCancel(background)
		go func() {
			order(ctx, "cancel")
			cancel()
		}()
		_ = baton.Lock(ctx, "ledger", func(ctx context.Context, _ baton.Grant) error {
			return run(ctx, mode, holder("lock"))
		})
		cancel()
		_ = baton.Lock(background, "ledger", func(context.Context, baton.Grant) error {
			record(holder("lock"), "began")
			return nil
		})
	}
}

func unrelated() {
	order(background, "unrelated")
	go run(background, "grandchild", holder("child"))
	go run(background, "orphan", holder("orphan"))
	batch(background, holder("thread"))
}

func run(ctx context.Context, mode, who string) error {
	if mode == "timeout" {
		limited, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		ignored := make(chan error)
		go func() { ignored <- run(limited, "grandchild", who) }() // As in an errgroup.
		<-ignored
		return nil
	}
	command := exec.CommandContext(ctx, os.Getenv("BATCH"), mode, who)
	if mode == "child" {
		command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	}
	return command.Run()
}

func batch(ctx context.Context, who string) {
	for left := 10; left > 0; time.Sleep(100 * time.Millisecond) {
		record(who, "working")
		if ctx.Err() != nil {
			left--
		}
	}
	record(who, "done")
}

func order(ctx context.Context, name string) string {
	file := filepath.Join(os.Getenv("ORDERS"), name)
	for ; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		if text, err := os.ReadFile(file); err == nil && os.Remove(file) == nil {
			return string(text)
		}
	}
	return ""
}

func holder(kind string) string {
	return fmt.Sprintf("%s %x %s %d", kind, rand.Int63(), os.Getenv("BATON_MEMBER"), os.Getpid())
}

func record(who, detail string) {
	file, err := os.OpenFile(os.Getenv("WORK_LOG"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	fmt.Fprintln(file, who, detail)
}
