// This program calls WhileActive again after each error. Its work creates the file that the argument
// names, and fails if that name ends with "broken". FailingWorkIT starts it.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"strings"
	"time"

	"baton"
)

func work(ctx context.Context, _ baton.Grant) error {
	if err := os.WriteFile(os.Args[1], nil, 0o600); err != nil {
		return err
	}
	if strings.HasSuffix(os.Args[1], "broken") {
		return errors.New("no database")
	}
	<-ctx.Done()
	return nil
}

func main() {
	for {
		log.Print(baton.WhileActive(context.Background(), work))
		time.Sleep(500 * time.Millisecond)
	}
}
