// Command service is a web service that does guarded work, for the fault tests. WorkLog.java
// describes the lines. SIGHUP restarts the work.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"baton"
)

func main() {
	// Keeps SIGHUP from ending the process between two calls of NotifyContext.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	go func() {
		respond := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "ok") }
		address := os.Getenv("HOST") + ":" + os.Getenv("PORT")
		log.Fatal(http.ListenAndServe(address, http.HandlerFunc(respond)))
	}()
	go repeat(func() error { return baton.Lock(context.Background(), "ledger", brief("lock")) })
	go repeat(func() error {
		return baton.Once(context.Background(), "report", baton.Every(2*time.Second), brief("job"))
	})
	for {
		ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGHUP)
		err := baton.WhileActive(ctx, func(ctx context.Context, grant baton.Grant) error {
			return consume(ctx, grant.Epoch)
		})
		if ctx.Err() == nil {
			log.Fatal(err)
		}
		stop()
	}
}

func consume(ctx context.Context, _ int64) error {
	holder := rand.Int63()
	defer record(line("role", holder, "-"))
	var child *exec.Cmd
	for ctx.Err() == nil {
		record(line("role", holder, "-"))
		if _, err := os.Stat(os.Getenv("CHILD_FLAG")); child == nil && err == nil {
			child = exec.CommandContext(ctx, os.Getenv("CHILD"), line("role", holder, "child"))
			if err := child.Start(); err != nil {
				return err
			}
			defer child.Wait()
		}
		time.Sleep(100 * time.Millisecond)
	}
	return nil
}

func brief(kind string) baton.Work {
	return func(_ context.Context, grant baton.Grant) error {
		text := line(kind, rand.Int63(), grant.Due.UTC().Format(time.RFC3339))
		record(text)
		time.Sleep(50 * time.Millisecond)
		record(text)
		return nil
	}
}

func repeat(action func() error) {
	for {
		_ = action()
		time.Sleep(time.Second)
	}
}

func line(kind string, holder int64, detail string) string {
	return fmt.Sprintf("%s %x %s %d %s", kind, holder, os.Getenv("BATON_MEMBER"), os.Getpid(), detail)
}

func record(text string) {
	file, err := os.OpenFile(os.Getenv("WORK_LOG"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	fmt.Fprintln(file, text)
}
