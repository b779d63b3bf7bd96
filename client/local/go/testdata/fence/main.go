// Command fence runs fenced transactions with one driver. FenceProgram.java describes the commands.
// It is in testdata because the client's module must not depend on the drivers.
package main

import (
	"bufio"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"baton"

	_ "github.com/jackc/pgx/v4/stdlib"
	_ "github.com/lib/pq"
)

var (
	ctx    = context.Background()
	driver = os.Args[1]
	input  = bufio.NewScanner(os.Stdin)
	codes  = map[error]string{
		baton.ErrFenced: "fenced", baton.ErrBlocked: "blocked", baton.ErrRolledBack: "rolled-back",
	}
)

type session interface {
	ExecContext(context.Context, string, ...any) (sql.Result, error)
	QueryRowContext(context.Context, string, ...any) *sql.Row
}

func main() {
	var err error
	if len(os.Args) == 2 {
		serve()
	} else if os.Getenv("BATON_SOCKET") != "" {
		err = errors.Join(
			baton.Active(ctx, pay, baton.Slot(1)),
			baton.Lock(ctx, "ledger", pay),
			baton.Once(ctx, driver, baton.Every(time.Hour), pay))
	} else {
		err = pay(ctx, baton.FromEnvironment())
	}
	if err != nil {
		log.Fatal(err)
	}
}

func pay(ctx context.Context, grant baton.Grant) error {
	db := connect(os.Args[2])
	defer db.Close()
	err := baton.Fence(ctx, db, grant, func(tx *baton.Tx) error {
		_, err := tx.ExecContext(ctx, "INSERT INTO ledger VALUES ($1)", grant.Epoch)
		return err
	})
	return err
}

func connect(url string) *sql.DB {
	name := "postgres"
	if driver == "pgx" {
		if name = "pgx"; strings.Contains(url, "pooled") {
			url += "&prefer_simple_protocol=true"
		}
	}
	db, err := sql.Open(name, url)
	if err != nil {
		log.Fatal(err)
	}
	db.SetMaxOpenConns(1)
	return db
}

func serve() {
	var db *sql.DB
	for connected := ""; input.Scan(); {
		fields := strings.Split(input.Text(), "\t")
		for i, name := range []string{"BATON_RESOURCE", "BATON_EPOCH", "BATON_MEMBER"} {
			os.Setenv(name, fields[2+i])
		}
		if url := fields[1]; url != connected {
			if db != nil {
				db.Close()
			}
			db, connected = connect(url), url
		}
		if value, err := run(db, fields[0], fields[5:]); err == nil {
			fmt.Println("ok", value)
		} else {
			fmt.Println(code(err), strings.ReplaceAll(err.Error(), "\n", " "))
		}
	}
}

func code(err error) string {
	for known, code := range codes {
		if errors.Is(err, known) {
			return code
		}
	}
	return "error"
}

func run(db *sql.DB, mode string, steps []string) (value string, err error) {
	if mode == "plain" {
		return perform(db, steps[0])
	}
	err = baton.Fence(ctx, db, baton.FromEnvironment(), func(tx *baton.Tx) (err error) {
		for _, step := range steps {
			if value, err = perform(tx, step); err != nil {
				break
			}
		}
		return err
	})
	return value, err
}

func perform(on session, step string) (value string, err error) {
	switch {
	case step == "pause":
		fmt.Println("paused")
		input.Scan()
	case step == "throw":
		err = errors.New("thrown")
	case strings.HasPrefix(step, "try "):
		_, _ = perform(on, step[4:])
	case strings.HasPrefix(step, "SELECT"):
		err = on.QueryRowContext(ctx, step).Scan(&value)
	default:
		_, err = on.ExecContext(ctx, strings.TrimSuffix(step, "()"))
	}
	return value, err
}
