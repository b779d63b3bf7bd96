package main

import (
	"context"
	"fmt"
	"log"

	"baton.example/baton"
)

func main() {
	log.Fatal(baton.WhileActive(context.Background(), func(ctx context.Context, grant baton.Grant) error {
		fmt.Println("active under epoch", grant.Epoch)
		<-ctx.Done()
		return nil
	}))
}
