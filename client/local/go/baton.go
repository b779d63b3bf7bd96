// Package baton is a client of the local API of "baton run --api".
//
//	err := baton.Lock(ctx, "schema", func(ctx context.Context, grant baton.Grant) error {
//		return migrate(ctx, grant.Epoch)
//	})
//
// Import baton.example/baton, or copy this file. With BATON_LOCAL=1 and no BATON_SOCKET, every
// request is granted immediately, which is for development only.
package baton

import (
	"bufio"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

var (
	// ErrRefused means that the member is not active, the lock is busy, or the due time was run.
	ErrRefused = errors.New("baton: refused")
	// ErrLost means that the grant ended before the work did. The result of a run did not count.
	ErrLost = errors.New("baton: the grant has ended")
	// ErrUnavailable means that the request may succeed later.
	ErrUnavailable = errors.New("baton: unavailable")
	// ErrFenced means that the database knows a later grant. Nothing was written, and the work must
	// stop.
	ErrFenced = errors.New("baton: fenced")
	// ErrBlocked means that a session which the fence cannot terminate has blocked it for 10 s.
	ErrBlocked = errors.New("baton: timed out at the fence")
	// ErrRolledBack means that fenced work returned, but that its transaction could not commit.
	ErrRolledBack = errors.New("baton: the fenced transaction was rolled back, because its work " +
		"ignored a failed statement or ended the transaction; use a savepoint to continue after an error")
)

// A Grant is the active role, a lock or a job run. Baton kills a holder that stops too late.
type Grant struct {
	Epoch    int64 // The fencing token.
	Slot     int
	Due      time.Time
	Attempt  int
	Ending   <-chan struct{} // Closed to ask the work to finish.
	Lost     <-chan struct{} // Closed to ask the work to stop immediately.
	Resource string          // The name under which a fence stores the epoch.
}

// Work holds a grant until it returns, so it must wait for its goroutines and subprocesses. Its
// context is done with the caller's, with Lost, and for the role with Ending.
//
// Each call of that context's Err or Done is a sign of progress, which the group's max-silence
// demands of work that calls Err itself, or Done in a loop. Other work is watched only if it calls
// Progress.
//
// exec.CommandContext kills only the process that it has started. After a cancellation, the grant
// is therefore kept until the children of that process, which get SIGTERM, have exited too.
type Work func(ctx context.Context, grant Grant) error

// Status is the member's role, "active" or "passive", and the group's members.
type Status struct {
	Group, Member, Role string
	Connected           bool // Whether Members is current.
	Slots               []struct{ Slot, Epoch int64 }
	Members             []struct{ ID, Role, Address, Readiness string }
}

// An Option is a parameter of a request.
type Option struct{ name, value string }

// Wait limits the wait for a grant, after which the error is ErrRefused.
func Wait(d time.Duration) Option { return Option{"wait", millis(d)} }

// Heartbeat sets how long the process may be frozen before Baton kills it. The default is 10 s.
func Heartbeat(d time.Duration) Option { return Option{"heartbeat", millis(d)} }

// Slot selects one of the member's slots.
func Slot(slot int) Option { return Option{"slot", strconv.Itoa(slot)} }

// Shared lets several callers in the member hold the role together.
func Shared() Option { return Option{"shared", "true"} }

// Every selects the start of the current period as the due time.
func Every(period time.Duration) Option { return Option{"every", millis(period)} }

// Due selects a due time.
func Due(t time.Time) Option { return Option{"due", strconv.FormatInt(t.UnixMilli(), 10)} }

// Active holds the active role, or one slot. Only one caller in the member gets it.
func Active(ctx context.Context, work Work, options ...Option) error {
	return hold(ctx, "/v1/active", work, options, false)
}

// Lock holds a lock of the group. It is not reentrant.
func Lock(ctx context.Context, name string, work Work, options ...Option) error {
	return hold(ctx, "/v1/locks/"+url.PathEscape(name), work, options, false)
}

// Once claims the due time that Every or Due selects, and returns ErrRefused if another caller
// has. The run succeeds only if the work returns nil before Lost is closed.
func Once(ctx context.Context, name string, due Option, work Work, options ...Option) error {
	return hold(ctx, "/v1/jobs/"+url.PathEscape(name), work, append([]Option{due}, options...), false)
}

// hasFailed is whether WhileActive has returned an error. That usually ends the program, and the exit
// counts as the failure. A program that goes on must report its further failures, or the role would
// never move.
var hasFailed atomic.Bool

// WhileActive calls the work whenever this process gets the active role. It returns when the
// context is done, or if the work fails before it is asked to end.
func WhileActive(ctx context.Context, work Work, options ...Option) error {
	for ctx.Err() == nil {
		err := hold(ctx, "/v1/active", func(ctx context.Context, grant Grant) error {
			if err := work(ctx, grant); ctx.Err() == nil {
				return err
			}
			return nil
		}, options, hasFailed.Load())
		if err != nil && !errors.Is(err, ErrLost) && !errors.Is(err, ErrUnavailable) {
			hasFailed.Store(true)
			return err
		}
		select {
		case <-ctx.Done():
		case <-time.After(time.Second):
		}
	}
	return ctx.Err()
}

// Watch reports the status now and after each change, until the context is done or a read fails.
func Watch(ctx context.Context, report func(Status)) error {
	if isLocal() {
		slots := []struct{ Slot, Epoch int64 }{{0, 1}}
		report(Status{Group: "local", Member: "local", Role: "active", Connected: true, Slots: slots})
		<-ctx.Done()
		return ctx.Err()
	}
	stream, err := request(ctx, "GET", "/v1/watch", nil)
	if err != nil {
		return err
	}
	defer stream.Close()
	defer context.AfterFunc(ctx, func() { stream.Close() })()
	for {
		var status Status
		if err := stream.Decode(&status); err != nil {
			return errors.Join(ctx.Err(), err)
		}
		report(status)
	}
}

// SetReady reports whether this member can be active.
func SetReady(ctx context.Context, ready bool, reason string) error {
	if isLocal() {
		return nil
	}
	query := url.Values{"ready": {strconv.FormatBool(ready)}}
	if reason != "" {
		query.Set("reason", reason)
	}
	return call(ctx, "PUT", "/v1/readiness", query)
}

// Progress gives a sign of progress for the work to which the context, or its parent, was passed.
// After the first call, that work must keep giving signs even while it waits for the context.
func Progress(ctx context.Context) {
	for s, _ := ctx.Value(signsKey{}).(*signs); s != nil; s = s.enclosing {
		s.mutex.Lock()
		s.fresh, s.explicit, s.idle = true, true, false
		s.mutex.Unlock()
	}
}

// FromEnvironment returns the grant under which "baton run", "baton lock" or "baton once" started
// a command. It has only an Epoch and a Resource. If there is none, Fence reports that.
func FromEnvironment() Grant {
	if epoch, err := strconv.ParseInt(os.Getenv("BATON_EPOCH"), 10, 64); err == nil {
		return Grant{Epoch: epoch, Resource: os.Getenv("BATON_RESOURCE")}
	} else if isLocal() {
		return Grant{Epoch: 1, Resource: "local"}
	}
	return Grant{}
}

// Fence runs the work in a PostgreSQL transaction that commits only before any later grant's.
//
//	err := baton.Fence(ctx, db, grant, func(tx *baton.Tx) error {
//		_, err := tx.ExecContext(ctx, "UPDATE ...")
//		return err
//	})
//
// The driver is pgx's stdlib or lib/pq. Only the statements on the Tx are fenced. If the work
// returns an error or panics, they roll back.
//
// The error is ErrFenced if the grant is superseded, and ErrRolledBack if the work has ignored a
// failed statement or has ended the transaction. A transaction of an earlier grant gets 250 ms to
// finish. Its session is then terminated, which its holder sees as the driver's error.
func Fence(ctx context.Context, db *sql.DB, grant Grant, work func(tx *Tx) error) error {
	if grant.Resource == "" {
		return errors.New("baton: the fence needs a grant of the local API, or BATON_RESOURCE and " +
			"BATON_EPOCH; start the program with a Baton release after 0.6.0")
	}
	tx, err := enterFence(ctx, db, grant)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	guarded := &Tx{tx: tx}
	if err = work(guarded); err == nil {
		_, err = tx.ExecContext(ctx, "CLOSE baton_fence")
		if state := sqlState(err); state == "25P02" || state == "34000" {
			return fmt.Errorf("%w: %w", ErrRolledBack, err)
		}
	}
	if guarded.ended.Load() {
		return errors.Join(ErrRolledBack, err)
	} else if err != nil {
		return err
	}
	return tx.Commit()
}

// A Tx is a fenced transaction. Its methods are those of sql.Tx that sqlc and GORM need. A
// statement that would end the transaction rolls it back, so that no later one commits by itself.
type Tx struct {
	tx    *sql.Tx
	ended atomic.Bool
}

// ExecContext runs a statement that returns no rows.
func (t *Tx) ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error) {
	return t.admit(query).ExecContext(ctx, query, args...)
}

// QueryContext runs a query.
func (t *Tx) QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error) {
	return t.admit(query).QueryContext(ctx, query, args...)
}

// QueryRowContext runs a query that returns at most one row.
func (t *Tx) QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row {
	return t.admit(query).QueryRowContext(ctx, query, args...)
}

// PrepareContext prepares a statement for use within the transaction.
func (t *Tx) PrepareContext(ctx context.Context, query string) (*sql.Stmt, error) {
	return t.admit(query).PrepareContext(ctx, query)
}

func (t *Tx) admit(query string) *sql.Tx {
	if endsTransaction.MatchString(query) {
		t.ended.Store(true)
		_ = t.tx.Rollback()
	}
	return t.tx
}

// enterFence returns a transaction that is fenced.
func enterFence(ctx context.Context, db *sql.DB, grant Grant) (_ *sql.Tx, err error) {
	steps, deadline := fenceSteps(grant), time.Now().Add(fenceTimeout)
	subject := fmt.Sprintf("epoch %d of %s", grant.Epoch, grant.Resource)
	obstacle := "is blocked by a lock on the table baton_fence"
	var tx *sql.Tx
	rollBack := func() {
		if tx != nil {
			_ = tx.Rollback()
		}
	}
	defer func() {
		if err != nil {
			rollBack()
		}
	}()
	for step := "lock"; step != "work"; {
		switch {
		case step == "fenced":
			return nil, fmt.Errorf("%w: %s %s", ErrFenced, subject, obstacle)
		case steps[step] == "":
			return nil, fmt.Errorf("baton: %s %s", subject, obstacle)
		case (step == "claim" || step == "wait" || step == "create") && time.Now().After(deadline):
			return nil, fmt.Errorf("%w: %s %s", ErrBlocked, subject, obstacle)
		case step != "check" && step != "guard":
			rollBack()
			if tx, err = db.BeginTx(ctx, nil); err != nil {
				return nil, err
			}
		}
		result := nextStep[step]
		if result == "" {
			err = tx.QueryRowContext(ctx, steps[step]).Scan(&result)
		} else {
			_, err = tx.ExecContext(ctx, steps[step])
		}
		if err != nil {
			if result = afterError[step+" "+sqlState(err)] + afterError[sqlState(err)]; result == "" {
				if step != "trigger" {
					return nil, err
				}
				result = "lock"
			}
		}
		var details string
		if step, details, _ = strings.Cut(result, " "); details != "" {
			obstacle = details
		}
	}
	return tx, nil
}

// fenceSteps writes values in hexadecimal, because several statements cannot share parameters.
func fenceSteps(grant Grant) map[string]string {
	member := os.Getenv("BATON_MEMBER")
	if member == "" {
		member = "local"
	}
	const text = "convert_from(decode('%x', 'hex'), 'UTF8')"
	token := fmt.Sprintf(text+", %d::bigint, "+text, grant.Resource, grant.Epoch, member)
	steps := map[string]string{}
	for _, step := range strings.Split(fenceSQL, "\n\n") {
		statements := strings.ReplaceAll(sqlComment.ReplaceAllString(step, ""), ":keys", steps["keys"])
		steps[strings.Fields(step)[1]] = strings.ReplaceAll(statements, ":token", token)
	}
	return steps
}

func sqlState(err error) string {
	var coded interface{ SQLState() string }
	if errors.As(err, &coded) {
		return coded.SQLState()
	}
	return ""
}

// A line is one event in the response to a request for a grant.
type line struct {
	Event, ID     string
	Resource      string
	Epoch, Due    int64
	Slot, Attempt int
	MaxSilence    *int64 // Nil if the supervisor is older than 0.6.0.
}

func hold(ctx context.Context, path string, work Work, options []Option, reportsFailure bool) (err error) {
	query := url.Values{"heartbeat": {"10000ms"}}
	for _, option := range options {
		query.Set(option.name, option.value)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	lost, lose := context.WithCancel(context.Background())
	defer lose()
	ending, end := context.WithCancel(lost)
	defer end()
	granted := localGrant(query)
	if !isLocal() {
		var stream *body
		if stream, err = request(ctx, "POST", path, query); err != nil {
			return err
		}
		defer stream.Close() // Baton kills a holder that closes before it releases.
		granted = line{}
		if err = stream.Decode(&granted); err != nil {
			return fmt.Errorf("%w: %w", ErrUnavailable, err)
		}
		signs := newSigns(ctx, granted)
		go func() {
			for next := (line{}); stream.Decode(&next) == nil && next.Event != "stop"; {
				if next.Event == "finish" {
					if end(); path == "/v1/active" {
						cancel(ErrLost)
					}
				} else if next.Event == "inspect" {
					go signs.answer()
				}
			}
			lose()
			cancel(ErrLost)
		}()
		heartbeat, _ := time.ParseDuration(query.Get("heartbeat"))
		interval := heartbeat / 4
		if granted.MaxSilence != nil && *granted.MaxSilence > 0 {
			interval = min(interval, 2*time.Second)
		}
		defer beat(signs, interval)()
		err = errors.New("panic") // Stays if the work does not return.
		defer func() { err = release(granted, err, reportsFailure && ctx.Err() == nil) }()
		work = withDrain(granted.ID, signs.observe(work))
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	grant := Grant{Epoch: granted.Epoch, Resource: granted.Resource, Slot: granted.Slot, Attempt: granted.Attempt}
	grant.Ending, grant.Lost = ending.Done(), lost.Done()
	if granted.Attempt > 0 {
		grant.Due = time.UnixMilli(granted.Due)
	}
	if err := work(ctx, grant); err != nil || lost.Err() == nil {
		return err
	}
	return ErrLost // Work that was told to stop may be incomplete.
}

// withDrain extends the work until the children of its killed subprocesses are gone. Even work that
// succeeds may have ignored a timeout, which only the supervisor can notice.
func withDrain(id string, work Work) Work {
	// This fails if the grant has ended.
	drain := func(query url.Values) {
		_ = call(context.Background(), "POST", "/v1/grants/"+id+"/drain", query)
	}
	began := time.Now()
	cancellation := sync.OnceValue(func() url.Values {
		return url.Values{"after": {millis(time.Since(began))}}
	})
	return func(ctx context.Context, grant Grant) (err error) {
		returned := make(chan struct{})
		// Cmd.Output does not return while an orphan keeps the command's pipe open.
		stop := context.AfterFunc(ctx, func() {
			for query := cancellation(); ; {
				select {
				case <-returned:
					return
				case <-time.After(200 * time.Millisecond):
					drain(query)
				}
			}
		})
		defer func() {
			if !stop() {
				returned <- struct{}{}
			}
			if ctx.Err() != nil || isCancellation(err) {
				drain(cancellation())
			} else {
				drain(nil)
			}
		}()
		return work(ctx, grant)
	}
}

// isCancellation recognizes the end of a context that the work has derived from its own.
func isCancellation(err error) bool {
	var exit *exec.ExitError
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) ||
		errors.As(err, &exit) && !exit.Exited()
}

// beat sends heartbeats until stop is called.
func beat(signs *signs, interval time.Duration) (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(interval):
				signs.heartbeat(ctx, signs.take())
			}
		}
	}()
	return stop
}

// signs records how one call of a Work checks its context. A wait for a saved channel or a derived
// context is invisible, so silence counts only for a loop that is seen to make checks.
type signs struct {
	granted   line
	goroutine string
	enclosing *signs

	mutex                 sync.Mutex
	sites                 map[site]int // How often each has checked.
	latest                site
	fresh, explicit, idle bool
	looping               bool
}

// A site is a place in the program that calls Done or Err.
type site struct {
	pc   uintptr
	done bool
}

func (s site) function() string {
	frame, _ := runtime.CallersFrames([]uintptr{s.pc}).Next()
	return frame.Function
}

const regularChecks = 3

// polls returns whether a site belongs to a loop. One call of Err by the program's own code shows
// that, unless the context has been passed on since. One call of Done may begin an endless wait.
func (s *signs) polls(at site) bool {
	return s.sites[at] >= regularChecks || at == s.latest && !at.done && isOwn(at.function())
}

// isOwn returns whether a function belongs to the program, and not to a library.
func isOwn(function string) bool {
	return strings.HasPrefix(function, "main.") || strings.HasPrefix(function, mainModule())
}

var mainModule = sync.OnceValue(func() string {
	if build, ok := debug.ReadBuildInfo(); ok && build.Main.Path != "" {
		return build.Main.Path
	}
	return "main"
})

type signsKey struct{}

type checkedContext struct {
	context.Context
	signs *signs
}

func (c *checkedContext) Done() <-chan struct{} {
	c.signs.noteCheck(true)
	return c.Context.Done()
}

func (c *checkedContext) Err() error {
	c.signs.noteCheck(false)
	return c.Context.Err()
}

// newSigns must be called on the work's goroutine.
func newSigns(ctx context.Context, granted line) *signs {
	header := make([]byte, 64)
	header = header[:runtime.Stack(header, false)]
	s := &signs{granted: granted, goroutine: strings.Fields(string(header))[1], sites: map[site]int{}}
	s.enclosing, _ = ctx.Value(signsKey{}).(*signs)
	return s
}

func (s *signs) observe(work Work) Work {
	return func(ctx context.Context, grant Grant) error {
		return work(&checkedContext{context.WithValue(ctx, signsKey{}, s), s}, grant)
	}
}

func (s *signs) noteCheck(done bool) {
	var caller [1]uintptr
	runtime.Callers(3, caller[:])
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.fresh, s.idle, s.latest = true, false, site{caller[0], done}
	s.sites[s.latest]++
	s.looping = s.looping || s.sites[s.latest] >= regularChecks
}

// take returns the progress of a heartbeat.
func (s *signs) take() string {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	fresh := s.fresh
	s.fresh = false
	if s.idle || !s.explicit && !s.looping && !s.polls(s.latest) {
		return "unknown"
	}
	return strconv.FormatBool(fresh)
}

func (s *signs) heartbeat(ctx context.Context, progress string) {
	var query url.Values
	if s.granted.MaxSilence != nil {
		query = url.Values{"progress": {progress}}
	}
	_ = call(ctx, "POST", "/v1/grants/"+s.granted.ID+"/heartbeat", query)
}

// answer tells Baton that the work is not silent after all, or else where it is.
func (s *signs) answer() {
	progress := s.take()
	if progress == "false" {
		if hung, found := s.findHung(goroutinesOf(s.goroutine)); found {
			query := url.Values{"frames": {fmt.Sprintf("%.800s", hung)}}
			_ = call(context.Background(), "POST", "/v1/grants/"+s.granted.ID+"/stack", query)
			return
		}
		progress = "unknown"
	}
	s.heartbeat(context.Background(), progress)
}

// findHung returns the goroutine whose loop has stopped checking. If there is none, or if the work
// may be waiting for its context, the work counts as idle until its next check.
func (s *signs) findHung(goroutines []goroutine) (hung goroutine, found bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	waits := strings.HasPrefix(s.latest.function(), "context.") // It has derived a context.
	for site, checks := range s.sites {
		function := site.function()
		for _, g := range goroutines {
			depth := slices.IndexFunc(g.frames, func(f frame) bool { return f.function == function })
			if depth == 0 && (site.done || checks < regularChecks) && receiving.MatchString(g.state) {
				waits = true
			} else if depth >= 0 && s.polls(site) && (!found || site == s.latest) {
				hung, found = g, true
			}
		}
	}
	if !found && s.explicit && len(goroutines) > 0 {
		hung = goroutines[0]
	}
	found = s.explicit || found && (!waits || uncancellable.MatchString(hung.state))
	s.idle = !found
	return hung, found
}

var (
	receiving     = regexp.MustCompile(`^(select|chan receive)`)
	uncancellable = regexp.MustCompile(`^(chan send|sync\.(RW)?Mutex)`)
	stackHeader   = regexp.MustCompile(`^goroutine (\d+) .*?\[([^,\]]*)`)
	stackFrame    = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(.*:\d+)`)
)

type goroutine struct {
	state  string
	frames []frame
}

type frame struct{ function, place string }

// String returns the innermost frame and then the program's own, without their arguments.
func (g goroutine) String() string {
	var shown []string
	for i, f := range g.frames {
		place := filepath.Base(f.place)
		if i == 0 || isOwn(f.function) && !strings.HasPrefix(place, "baton.go:") {
			shown = append(shown, filepath.Base(f.function)+" ("+place+")")
		}
	}
	return strings.Join(shown, ", ") + " [" + g.state + "]"
}

// goroutinesOf returns a goroutine, and then those that it has started. It briefly stops them all.
func goroutinesOf(id string) (goroutines []goroutine) {
	var dump []byte
	for size := 1 << 18; len(dump) == cap(dump) && size <= 1<<26; size *= 4 {
		dump = make([]byte, size)
		dump = dump[:runtime.Stack(dump, true)]
	}
	for _, stack := range strings.Split(string(dump), "\n\n") {
		header := stackHeader.FindStringSubmatch(stack)
		if header == nil || header[1] != id && !strings.Contains(stack, " in goroutine "+id+"\n") {
			continue
		}
		g := goroutine{state: header[2]}
		for _, match := range stackFrame.FindAllStringSubmatch(stack, -1) {
			if !strings.HasPrefix(match[1], "runtime.") {
				g.frames = append(g.frames, frame{match[1], match[2]})
			}
		}
		if header[1] == id {
			goroutines = slices.Insert(goroutines, 0, g)
		} else {
			goroutines = append(goroutines, g)
		}
	}
	return goroutines
}

// release ends a grant, and returns the work's error, or ErrLost if the grant had ended.
func release(granted line, failure error, reportsFailure bool) error {
	var query url.Values
	if granted.Attempt > 0 && failure == nil {
		query = url.Values{"result": {"succeeded"}}
	} else if failure != nil && (granted.Attempt > 0 || reportsFailure) {
		// The cluster stores at most the type, and the member's log has the text.
		message := fmt.Sprintf("%T: %.200s", failure, failure)
		query = url.Values{"result": {"failed"}, "message": {message}}
	}
	if err := call(context.Background(), "POST", "/v1/grants/"+granted.ID+"/release", query); err != nil {
		return errors.Join(failure, fmt.Errorf("%w: %v", ErrLost, err))
	}
	return failure
}

func isLocal() bool { return os.Getenv("BATON_SOCKET") == "" && os.Getenv("BATON_LOCAL") == "1" }

func localGrant(query url.Values) line {
	granted := line{Epoch: 1, Resource: "local"}
	granted.Slot, _ = strconv.Atoi(query.Get("slot"))
	if period, _ := time.ParseDuration(query.Get("every")); period > 0 {
		granted.Due = time.Now().UnixMilli() / period.Milliseconds() * period.Milliseconds()
		granted.Attempt = 1
	} else if due, err := strconv.ParseInt(query.Get("due"), 10, 64); err == nil {
		granted.Due, granted.Attempt = due, 1
	}
	return granted
}

func millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) + "ms" }

// A body is the JSON values of a response, and its connection.
type body struct {
	*json.Decoder
	io.Closer
}

func call(ctx context.Context, method, path string, query url.Values) error {
	response, err := request(ctx, method, path, query)
	if err == nil {
		response.Close()
	}
	return err
}

// request is withdrawn when the context is done. The response is then a refusal, or a grant that
// was on its way.
func request(ctx context.Context, method, path string, query url.Values) (*body, error) {
	socket := os.Getenv("BATON_SOCKET")
	if socket == "" {
		return nil, errors.New(`baton: BATON_SOCKET is not set; start the program with ` +
			`"baton run --api", or set BATON_LOCAL=1 for development`)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if len(query) > 0 {
		path += "?" + strings.ReplaceAll(query.Encode(), "+", "%20")
	}
	conn, err := net.DialUnix("unix", nil, &net.UnixAddr{Net: "unix", Name: socket})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	// If this write fails, so does the read.
	fmt.Fprintf(conn, "%s %s HTTP/1.1\r\nHost: baton\r\n\r\n", method, path)
	defer context.AfterFunc(ctx, func() { _ = conn.CloseWrite() })()
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err == nil && response.StatusCode < 300 {
		return &body{json.NewDecoder(response.Body), conn}, nil
	}
	defer conn.Close()
	var reason struct{ Error, Message string }
	if err == nil {
		err = json.NewDecoder(response.Body).Decode(&reason)
	}
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil:
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	case response.StatusCode == http.StatusServiceUnavailable:
		return nil, fmt.Errorf("%w: %s", ErrUnavailable, reason.Message)
	case response.StatusCode == http.StatusConflict:
		return nil, fmt.Errorf("%w: %s", ErrRefused, reason.Message)
	}
	return nil, fmt.Errorf("baton: %s: %s", reason.Error, reason.Message)
}

const fenceTimeout = 10 * time.Second

var (
	sqlComment      = regexp.MustCompile(`--.*`)
	endsTransaction = regexp.MustCompile(`(?i)(^|;)(\s|--.*\n|/\*[\s\S]*?\*/)*` +
		`(commit|rollback|abort)(\s+(work|transaction))?(\s+and(\s+no)?\s+chain)?\s*(;|$|--|/\*)` +
		`|^\s*end\b`)
)

// nextStep has the successors of the steps that are not queries.
var nextStep = map[string]string{
	"guard": "work", "claim": "lock", "wait": "lock", "create": "trigger", "trigger": "lock",
}

// afterError has the next step after an error, by step and SQLSTATE, or by SQLSTATE alone.
var afterError = map[string]string{
	"40001":        "lock", // A claim is newer than the snapshot.
	"lock 42P01":   "create",
	"claim 55P03":  "evict", // The lock timeout has passed.
	"claim 40P01":  "evict", // A deadlock.
	"wait 55P03":   "evict",
	"wait 40P01":   "evict",
	"create 23505": "lock", // Another session creates the table too.
	"create 42710": "lock",
	"create 42P07": "lock",
	"create 55P03": "lock",
	"create 42501": "no-table needs the table baton_fence, which this user may not create; " +
		"have an administrator create it",
	"evict 42501": "lock is blocked by a session that this user may not terminate; " +
		"let all members use the same database user, or GRANT pg_signal_backend to each",
}

// The steps that begin a fenced transaction. This text is the same in the Python, Node and Go
// clients. A query returns the name of the next step or of an error, and then any details.
const fenceSQL = `
-- keys
-- The caller's token, and the keys of the advisory locks that the Java library defines.
(SELECT *, hashtextextended('baton_fence:' || resource, 0) AS legacy,
   hashtextextended('baton_fence:' || resource, 'baton_fence'::regclass::oid::bigint) AS fence
 FROM (VALUES (:token)) token (resource, epoch, holder)) k

-- lock
-- Never waits. The first two locks publish the epoch in pg_locks.
SELECT CASE
  WHEN f.epoch > k.epoch THEN 'fenced was superseded by epoch ' || f.epoch
  WHEN f.epoch = k.epoch AND f.holder <> k.holder THEN 'fenced belongs to member ' || f.holder
  WHEN 'on' IN (current_setting('transaction_read_only'),
    current_setting('default_transaction_read_only')) THEN 'read-only needs a writable connection'
  WHEN f.epoch IS DISTINCT FROM k.epoch THEN 'claim'
  WHEN NOT pg_try_advisory_xact_lock_shared((fence >> 32)::int, (k.epoch >> 32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence::bit(32)::int, k.epoch::bit(32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(legacy) THEN 'wait'
  ELSE 'check' END
FROM :keys LEFT JOIN baton_fence f USING (resource)

-- check
-- Reads the row again, now under the locks. The row itself is locked only if the snapshot may be
-- older than the locks, or if no trigger makes a claim in plain SQL wait for them.
SELECT CASE
  WHEN CASE WHEN current_setting('transaction_isolation') LIKE 'read %' AND EXISTS (
      SELECT FROM pg_trigger WHERE tgrelid = 'baton_fence'::regclass AND tgenabled IN ('O', 'A')
        AND tgname = 'baton_fence_claim' AND pg_relation_filenode(tgrelid) IS NOT NULL)
    THEN EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token))
    ELSE EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token)
      FOR SHARE SKIP LOCKED) END
  THEN 'guard' ELSE 'wait' END

-- guard
-- A COMMIT evaluates this cursor, and so fails, unless the fence has closed the cursor. Closing it
-- fails in turn if the transaction has been aborted or replaced.
DECLARE baton_fence CURSOR WITH HOLD FOR
  SELECT current_setting('Baton: the work must not commit a fenced transaction')

-- claim
-- The lock timeout is the grace period of earlier epochs. The statements commit in the same
-- message, so that a client cannot freeze while it holds the exclusive lock.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock(fence) FROM :keys;
INSERT INTO baton_fence AS f (resource, epoch, holder) VALUES (:token) ON CONFLICT (resource)
  DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder WHERE f.epoch < excluded.epoch;
COMMIT;
BEGIN

-- wait
-- Waits for another session's claim.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock_shared(fence), pg_advisory_xact_lock_shared(legacy) FROM :keys;
SELECT FROM baton_fence f JOIN :keys USING (resource) FOR SHARE OF f;
ROLLBACK;
BEGIN

-- evict
-- Terminates the transactions that provably work under an earlier epoch. They have published it,
-- or have locked the row as plain SQL does. The row's xmax is a transaction id or a multixact id,
-- and proves nothing if both readings match a session.
WITH k AS (SELECT * FROM :keys),
fence_row AS (
  SELECT f.epoch, f.xmax AS locker,
    CASE WHEN mxid_age(f.xmax) BETWEEN 1 AND mxid_age(c.relminmxid)
      THEN ARRAY(SELECT m.xid FROM pg_get_multixact_members(f.xmax) m) END AS lockers
  FROM baton_fence f JOIN k USING (resource) JOIN pg_class c ON c.oid = f.tableoid),
locks AS (
  SELECT *, granted AND mode = 'ExclusiveLock' AS owned,
    CASE WHEN locktype = 'advisory' AND objsubid = 1
      THEN (classid::bigint << 32) | objid::bigint END AS key,
    CASE WHEN locktype = 'advisory' AND objsubid = 2 THEN classid::bigint END AS half_key
  FROM pg_locks
  WHERE pid <> pg_backend_pid() AND (database IS NULL
    OR database = (SELECT oid FROM pg_database WHERE datname = current_database()))),
sessions AS (
  SELECT pid, virtualtransaction, max(r.epoch) AS row_epoch,
    bool_or(key = fence) AS fence_key, bool_or(key = legacy AND owned) AS plain_claim,
    max(objid::bigint) FILTER (WHERE half_key = (fence >> 32) & 4294967295) << 32
      | max(objid::bigint) FILTER (WHERE half_key = fence & 4294967295) AS published,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowShareLock') AS locks_rows,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowExclusiveLock') AS writes_rows,
    bool_or(owned AND transactionid = r.locker) AS is_locker,
    bool_or(owned AND transactionid = ANY (r.lockers)) AS among_lockers
  FROM locks CROSS JOIN k LEFT JOIN fence_row r ON true
  GROUP BY pid, virtualtransaction),
blockers AS (
  SELECT pid, virtualtransaction, CASE
    WHEN fence_key AND published IS NOT NULL THEN published
    WHEN bool_or(is_locker AND NOT among_lockers) OVER () AND bool_or(among_lockers) OVER ()
      THEN NULL
    WHEN (is_locker OR among_lockers) AND CASE WHEN writes_rows THEN plain_claim ELSE locks_rows END
      THEN row_epoch END AS epoch
  FROM sessions
  WHERE fence_key OR plain_claim OR (locks_rows OR writes_rows) AND (is_locker OR among_lockers))
SELECT coalesce(
  (SELECT 'fenced was superseded by epoch ' || max(b.epoch) FROM blockers b, k
    WHERE b.epoch > k.epoch),
  (SELECT 'lock is blocked by ' || string_agg('session ' || b.pid || CASE
      WHEN b.epoch IS NULL OR b.epoch = k.epoch THEN ', which is not of an earlier epoch'
      WHEN (SELECT pg_terminate_backend(l.pid) FROM pg_locks l WHERE l.pid = b.pid
        AND l.virtualxid = b.virtualtransaction AND l.mode = 'ExclusiveLock' AND l.granted)
      THEN ', which was terminated' ELSE '' END, '; ')
    FROM blockers b, k),
  'lock')

-- create
SET LOCAL lock_timeout = '250ms';
CREATE TABLE IF NOT EXISTS baton_fence (
  resource VARCHAR(255) PRIMARY KEY,
  epoch BIGINT NOT NULL,
  holder VARCHAR(255) NOT NULL
);
COMMIT;
BEGIN

-- trigger
-- The fence is safe without the trigger, so this step may fail.
SET LOCAL lock_timeout = '250ms';
CREATE OR REPLACE FUNCTION baton_fence_claim() RETURNS trigger LANGUAGE plpgsql AS '
BEGIN
  PERFORM pg_advisory_xact_lock(
    hashtextextended(''baton_fence:'' || OLD.resource, TG_RELID::bigint));
  RETURN NEW;
END';
CREATE TRIGGER baton_fence_claim BEFORE UPDATE ON baton_fence
  FOR EACH ROW WHEN (NEW.epoch > OLD.epoch) EXECUTE FUNCTION baton_fence_claim();
COMMIT;
BEGIN
`
