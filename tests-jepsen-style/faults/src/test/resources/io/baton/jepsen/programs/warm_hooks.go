// Serves plain role hooks, or handles role signals after a delay in milliseconds.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

func record(words ...any) {
	file, err := os.OpenFile(os.Args[1]+".hooks", os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	defer file.Close()
	fmt.Fprintln(file, words...)
}

func main() {
	if os.Args[1] == "go" {
		http.HandleFunc("POST /{role}", func(_ http.ResponseWriter, request *http.Request) {
			record(request.PathValue("role"), request.Header.Get("Authorization"))
		})
		log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Args[2], nil))
	}
	record("started", os.Getpid())
	// A handler for another signal must not be taken for the role's.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGWINCH)
	delay, _ := strconv.Atoi(os.Args[2])
	time.Sleep(time.Duration(delay) * time.Millisecond)
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, syscall.SIGUSR1, syscall.SIGUSR2)
	for received := range signals {
		record(map[os.Signal]string{syscall.SIGUSR1: "SIGUSR1", syscall.SIGUSR2: "SIGUSR2"}[received])
	}
}
