package baton

// These tests run as the command of the only member of a group. LocalClientsIT starts them.

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"
)

var background = context.Background()

func nothing(context.Context, Grant) error { return nil }

func untilDone(ctx context.Context, _ Grant) error {
	<-ctx.Done()
	return ctx.Err()
}

func expect(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func TestTheRoleIsExclusiveUnlessItIsShared(t *testing.T) {
	second := func(ctx context.Context, _ Grant) error { return Active(ctx, nothing, Shared(), Wait(0)) }
	expect(t, Active(background, second), ErrRefused)
	expect(t, Active(background, second, Shared()), nil)
}

func TestABusyLockIsRefused(t *testing.T) {
	second := func(ctx context.Context, _ Grant) error { return Lock(ctx, "go/a+b", nothing, Wait(0)) }
	expect(t, Lock(background, "go/a+b", second), ErrRefused)
}

func TestADueTimeRunsOnce(t *testing.T) {
	due := time.Now().Truncate(time.Second)
	expect(t, Once(background, "go-succeeds", Due(due), func(_ context.Context, run Grant) error {
		if !run.Due.Equal(due) {
			t.Errorf("got %v, want %v", run.Due, due)
		}
		return nil
	}), nil)
	expect(t, Once(background, "go-succeeds", Due(due), nothing), ErrRefused)
}

func TestAPanicFailsTheRun(t *testing.T) {
	defer func() {
		if recover() != "out of paper" {
			t.Error("the panic did not reach the caller")
		}
	}()
	_ = Once(background, "go-fails", Due(time.Now()), func(context.Context, Grant) error {
		panic("out of paper")
	})
}

func TestTheCallerLearnsThatARunDidNotCount(t *testing.T) {
	expect(t, Once(background, "go-revoked", Due(time.Now()), func(ctx context.Context, _ Grant) error {
		fmt.Println("revoke go-revoked") // LocalClientsIT releases the lock as an operator.
		<-ctx.Done()
		return nil
	}), ErrLost)
}

func TestHeartbeatsKeepAGrant(t *testing.T) {
	ctx, cancel := context.WithTimeout(background, 3*time.Second)
	defer cancel()
	expect(t, Lock(ctx, "go-long", untilDone, Heartbeat(2*time.Second)), context.DeadlineExceeded)
}

func TestACancellationAtAnyMomentLeaksNothing(t *testing.T) {
	lock := func(ctx context.Context) error { return Lock(ctx, "go-cancelled", untilDone) }
	role := func(ctx context.Context) error { return Active(ctx, untilDone) }
	cancelled := func(call func(context.Context) error, after time.Duration) {
		ctx, cancel := context.WithTimeout(background, after)
		defer cancel()
		expect(t, call(ctx), context.DeadlineExceeded)
	}
	for after := time.Duration(0); after < 10*time.Millisecond; after += 200 * time.Microsecond {
		cancelled(lock, after)
		cancelled(role, after)
	}
	expect(t, Lock(background, "go-cancelled", func(ctx context.Context, _ Grant) error {
		cancelled(lock, 200*time.Millisecond)
		return Active(ctx, nothing, Wait(time.Minute))
	}, Wait(time.Minute)), nil)
}

func TestAWatchShowsTheReportedReadiness(t *testing.T) {
	for _, shown := range []string{"unhealthy", "ready"} {
		ctx, cancel := context.WithTimeout(background, time.Minute)
		expect(t, SetReady(ctx, shown == "ready", ""), nil)
		expect(t, Watch(ctx, func(status Status) {
			if len(status.Members) == 1 && status.Members[0].Readiness == shown {
				cancel()
			}
		}), context.Canceled)
		cancel()
	}
}

func TestOneCheckIsEnoughUnlessTheWorkMayWaitForItsEnd(t *testing.T) {
	end := make(chan struct{})
	defer close(end)
	receive := func(from <-chan struct{}) { <-from }
	ctx, cancel := context.WithCancel(background)
	defer cancel()
	for name, work := range map[string]func(context.Context){
		"hangs":         func(ctx context.Context) { _ = ctx.Err(); receive(end) },
		"waits":         func(ctx context.Context) { _ = ctx.Err(); <-ctx.Done() },
		"waits on Lost": func(ctx context.Context) { _ = ctx.Err(); <-end },
		"passes Done":   func(ctx context.Context) { _ = ctx.Err(); receive(ctx.Done()) },
	} {
		started := make(chan *signs, 1)
		go func() {
			s := newSigns(ctx, line{})
			started <- s
			work(&checkedContext{ctx, s})
		}()
		s := <-started
		for !receiving.MatchString(goroutinesOf(s.goroutine)[0].state) {
			runtime.Gosched()
		}
		s.take()
		silent := s.take() == "false"
		if _, found := s.findHung(goroutinesOf(s.goroutine)); (silent && found) != (name == "hangs") {
			t.Errorf("work that %s: silent %v, hung %v", name, silent, found)
		}
	}
}

func TestLocalModeIsExplicit(t *testing.T) {
	t.Setenv("BATON_SOCKET", "")
	if err := WhileActive(background, nothing); !strings.Contains(fmt.Sprint(err), "BATON_LOCAL=1") {
		t.Fatalf("got %v", err)
	}
	t.Setenv("BATON_LOCAL", "1")
	expect(t, Once(background, "a", Every(time.Minute), func(_ context.Context, run Grant) error {
		if run.Due.Second() != 0 || time.Since(run.Due) > 2*time.Minute {
			t.Errorf("got %v", run.Due)
		}
		return nil
	}), nil)
}
