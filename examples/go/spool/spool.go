// Package spool enqueues and runs the tasks of a Spool server.
//
// Copy this file into your module. It needs Go 1.27 and only the standard
// library. It is an example, with no version and no promise of compatibility.
// In Spool's repository, docs/guides/go.md shows how to use it, and
// docs/reference/worker-protocol.md has the rules that it follows.
package spool

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	mathrand "math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"reflect"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	callTimeout    = 10 * time.Second
	pollWait       = 10 * time.Second
	enqueueTimeout = 30 * time.Second
	outagePatience = 5 * time.Minute // After an outage, Spool still takes calls for an expired lease.
	startPatience  = 5 * time.Second // How long a task waits for an earlier handler of its thread.
	stopPatience   = 3 * time.Second // How long a cancelled handler, or the last call of a stop, may take.
)

type object = map[string]any

// Client calls a Spool server. It is safe for concurrent use.
type Client struct {
	// HTTPClient sends the requests. You may replace it before the first call,
	// with a client that repeats no request and has no Timeout.
	HTTPClient *http.Client

	url, apiKey string
}

// NewClient returns a client for a server such as "https://spool.example"
// or "https://tools.example/spool".
func NewClient(serverURL, apiKey string) (*Client, error) {
	parsed, err := url.Parse(serverURL)
	if err != nil || parsed.Host == "" || parsed.Scheme != "http" && parsed.Scheme != "https" {
		return nil, errors.New("spool: the server's URL must have the form http://host:port or https://host")
	}
	if apiKey = strings.TrimSpace(apiKey); apiKey == "" {
		return nil, errors.New("spool: the API key is empty")
	}
	transport := &http.Transport{
		Proxy:               http.ProxyFromEnvironment,
		MaxIdleConnsPerHost: 100,
		IdleConnTimeout:     30 * time.Second,
		// Go continues a dial and a handshake after the context of its request has ended.
		TLSHandshakeTimeout: callTimeout,
		// Without pings, HTTP/2 keeps sending requests into a dead connection.
		HTTP2: &http.HTTP2Config{SendPingTimeout: callTimeout, PingTimeout: callTimeout / 2},
	}
	// This makes Go choose its protocols before it sees the dialer, which would turn HTTP/2
	// off. ForceAttemptHTTP2 would change a TLS config that other clients may share.
	transport.CloseIdleConnections()
	transport.DialContext = (&net.Dialer{Timeout: callTimeout}).DialContext
	return &Client{url: strings.TrimRight(serverURL, "/") + "/v1/", apiKey: apiKey, HTTPClient: &http.Client{
		// A redirect would turn a POST into a GET.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     transport,
	}}, nil
}

// Error is a refusal by Spool, or by a proxy in front of it.
type Error struct {
	Status int    `json:"-"` // The HTTP status.
	Code   string // Spool's code, such as "queue_not_found". It is empty if a proxy answered.
	Detail string

	retryAfter time.Duration
}

func (e *Error) Error() string {
	return fmt.Sprintf("spool: %d %s", e.Status, strings.Trim(e.Code+": "+e.Detail, ": "))
}

// errorOf returns the Error in err, or an empty one.
func errorOf(err error) *Error {
	found := &Error{}
	errors.As(err, &found)
	return found
}

// isUnknown reports whether a failed call may have taken effect, and is worth repeating.
func isUnknown(err error) bool {
	status := errorOf(err).Status
	return err != nil && (status == 0 || status == 408 || status == 429 || status >= 500)
}

func isLeaseGone(err error) bool {
	code := errorOf(err).Code
	return code == "lease_lost" || code == "task_not_found" || code == "already_settled"
}

var errForeignResponse = errors.New("spool: the response does not come from Spool")

// call makes one try of a POST, or of a GET if body is nil.
func (c *Client) call(ctx context.Context, path string, header http.Header, body, response any) error {
	method, text := http.MethodGet, json.RawMessage(nil)
	if body != nil {
		var err error
		if text, err = encode(body); err != nil {
			return &Error{Status: http.StatusBadRequest, Code: "invalid_json", Detail: err.Error()}
		}
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, c.url+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	maps.Copy(request.Header, header)
	request.Header.Set("Authorization", "Bearer "+c.apiKey)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Spool-Numbers", "exact")
	reply, err := c.HTTPClient.Do(request)
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	if text, err = io.ReadAll(io.LimitReader(reply.Body, 64<<20)); err != nil {
		return err
	}
	if reply.StatusCode < 300 {
		if response != nil && json.Unmarshal(text, response) != nil {
			return errForeignResponse
		}
		return nil
	}
	refusal := &Error{Status: reply.StatusCode, Detail: http.StatusText(reply.StatusCode)}
	if strings.HasPrefix(reply.Header.Get("Content-Type"), "application/problem+json") {
		_ = json.Unmarshal(text, refusal) // The status is enough if the body is broken.
	}
	if seconds, err := strconv.ParseUint(reply.Header.Get("Retry-After"), 10, 32); err == nil {
		refusal.retryAfter = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(reply.Header.Get("Retry-After")); err == nil {
		refusal.retryAfter = time.Until(at)
	}
	return refusal
}

// backoff returns the pause after a number of failures in a row. It is at most
// 20 seconds, so that one try falls into Spool's grace after an outage.
func backoff(failures int, err error) time.Duration {
	pause := 100 * time.Millisecond << min(failures-1, 5)
	return min(max(pause+mathrand.N(pause/2), errorOf(err).retryAfter), 20*time.Second)
}

// repeat tries a call until its effect is known, or the time is up.
func repeat(ctx context.Context, within time.Duration, try func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	for failures := 1; ; failures++ {
		tryCtx, cancelTry := context.WithTimeout(ctx, callTimeout)
		err := try(tryCtx)
		cancelTry()
		if !isUnknown(err) {
			return err
		}
		if !sleep(ctx, backoff(failures, err)) {
			return fmt.Errorf("%w (last try: %w)", ctx.Err(), err)
		}
	}
}

// NewTask is a task to enqueue. Every field is optional, and Spool counts in
// whole milliseconds.
type NewTask struct {
	Type        string        `json:"type,omitempty"`
	Payload     any           `json:"payload"`            // Pass encoded JSON as json.RawMessage, because a []byte becomes base64.
	ThreadID    string        `json:"threadId,omitempty"` // The tasks of a thread run one at a time.
	LimitKey    string        `json:"limitKey,omitempty"`
	DedupKey    string        `json:"dedupKey,omitempty"`   // A repeat gives the first task, or an error if its content differs.
	DedupMatch  string        `json:"dedupMatch,omitempty"` // "key" gives the first task whatever its content.
	Tags        []string      `json:"tags,omitempty"`
	Priority    *int          `json:"priority,omitempty"` // From 0, the most urgent, to 9.
	MaxAttempts int           `json:"maxAttempts,omitempty"`
	Traceparent string        `json:"traceparent,omitempty"`
	Awaited     bool          `json:"awaited,omitempty"` // Keeps the outcome for Wait, whatever the queue retains.
	Delay       time.Duration `json:"-"`
	// ScheduledAt is when the task is due, which also orders its thread. Set it or Delay.
	ScheduledAt time.Time `json:"scheduledAt,omitzero"`
	// No attempt starts from ExpiresAt on, or TTL after the task is first due. Set one of them.
	ExpiresAt time.Time     `json:"expiresAt,omitzero"`
	TTL       time.Duration `json:"-"`
	// Backoff replaces the whole backoff of the queue, if any of its fields is set.
	Backoff Backoff `json:"-"`
	// With the DedupMode "replace", a repeat gives its payload to a task that has not
	// started. With "debounce", it also gives its time. A follow-up can do neither.
	DedupMode string `json:"dedupMode,omitempty"`
	// A debounced task is due at the latest MaxDelay after its first enqueue.
	MaxDelay time.Duration `json:"-"`
	// DedupWindow is how long Spool remembers DedupKey. The default is the queue's.
	DedupWindow time.Duration `json:"-"`
}

// Backoff sets the delays between the attempts of a task.
type Backoff struct {
	Type    string        `json:"type,omitempty"`   // "exponential", the default, or "fixed".
	Initial time.Duration `json:"-"`                // The default is a second.
	Max     time.Duration `json:"-"`                // The default is an hour, or Initial if that is longer.
	Factor  float64       `json:"factor,omitempty"` // From 1 to 10. The default is 2.
	Jitter  float64       `json:"jitter,omitempty"` // The random share of each delay, from 0 to 1.
}

func (t NewTask) encode(queue string) (json.RawMessage, error) {
	// JSON would drop the seconds of a zone's offset.
	t.ScheduledAt, t.ExpiresAt = t.ScheduledAt.UTC(), t.ExpiresAt.UTC()
	// Less than a millisecond must not become 0, which means unset.
	ms := func(d time.Duration) int64 { return cmp.Or(d.Milliseconds(), int64(cmp.Compare(d, 0))) }
	type backoffMs struct {
		Backoff
		InitialMs int64 `json:"initialMs,omitempty"`
		MaxMs     int64 `json:"maxMs,omitempty"`
	}
	return encode(struct {
		NewTask
		Queue         string    `json:"queue,omitempty"`
		DelayMs       int64     `json:"delayMs,omitempty"`
		MaxDelayMs    int64     `json:"maxDelayMs,omitempty"`
		TTLMs         int64     `json:"ttlMs,omitempty"`
		DedupWindowMs int64     `json:"dedupWindowMs,omitempty"`
		BackoffMs     backoffMs `json:"backoff,omitzero"`
	}{t, queue, max(ms(t.Delay), 0), ms(t.MaxDelay), ms(t.TTL), ms(t.DedupWindow), backoffMs{t.Backoff, ms(t.Backoff.Initial), ms(t.Backoff.Max)}})
}

// Enqueue stores a task, and returns its id. It repeats a failed call for up to
// 30 seconds, and never stores the task twice. After an error, the task may
// still be stored, so set DedupKey if you call Enqueue again yourself.
func (c *Client) Enqueue(ctx context.Context, queue string, task NewTask) (string, error) {
	ids, err := c.EnqueueBatch(ctx, queue, []NewTask{task})
	if err != nil {
		return "", err
	}
	return ids[0], nil
}

// EnqueueBatch is like Enqueue for up to 1,000 tasks. It stores all or none.
func (c *Client) EnqueueBatch(ctx context.Context, queue string, tasks []NewTask) (ids []string, err error) {
	if len(tasks) == 0 {
		return nil, nil
	}
	items := make([]json.RawMessage, len(tasks))
	for i, task := range tasks {
		if items[i], err = task.encode(""); err != nil {
			return nil, fmt.Errorf("spool: task %d: %w", i, err)
		}
	}
	header := http.Header{"Idempotency-Key": {rand.Text()}}
	err = repeat(ctx, enqueueTimeout, func(ctx context.Context) error {
		var response struct{ Tasks []struct{ ID string } }
		err := c.call(ctx, queuePath(queue, "tasks/batch"), header, object{"tasks": items}, &response)
		if err != nil || len(response.Tasks) != len(tasks) {
			return cmp.Or(err, errForeignResponse)
		}
		for _, task := range response.Tasks {
			ids = append(ids, task.ID)
		}
		return nil
	})
	return ids, err
}

// ErrResultMissing says that the work of a task is done, but its result is lost.
var ErrResultMissing = errors.New("spool: the task completed, but its result is missing")

// Wait returns the result of a task once it is completed. It returns an error
// if the task ends in another way, or if ctx ends first. The error is
// ErrResultMissing if the task is completed, but its result could not be stored.
func (c *Client) Wait(ctx context.Context, id string) (json.RawMessage, error) {
	for {
		var task struct {
			State, ResultError string
			Result             json.RawMessage
			Error              struct{ Message string }
		}
		err := repeat(ctx, outagePatience, func(ctx context.Context) error {
			return c.call(ctx, "tasks/"+url.PathEscape(id)+"?waitMs=5000", nil, nil, &task)
		})
		switch {
		case err == nil && task.ResultError != "":
			return nil, fmt.Errorf("%w: task %s: %s", ErrResultMissing, id, task.ResultError)
		case err != nil || task.State == "COMPLETED":
			return task.Result, err
		case task.State != "" && task.State != "ENQUEUED" && task.State != "IN_PROGRESS":
			return nil, fmt.Errorf("spool: task %s is %s: %s", id, task.State, task.Error.Message)
		case !sleep(ctx, 100*time.Millisecond):
			return nil, ctx.Err()
		}
	}
}

// Task is one attempt of a task. Its methods are safe for concurrent use.
type Task struct {
	ID, Queue, Type, ThreadID, LimitKey string
	Payload                             json.RawMessage
	Attempt, MaxAttempts                int
	Tags                                []string
	// IdempotencyKey stays the same through retries and restarts. A task can
	// run twice, so send this key to other systems.
	IdempotencyKey string
	// LeaseToken differs for each attempt, and serves for fencing.
	LeaseToken  string
	Traceparent string
	JoinID      string
	Join        json.RawMessage // The counts of a join, in its final task.

	log         *slog.Logger // Nil in a test's own Task.
	dropWarning sync.Once
	mu          sync.Mutex
	progress    json.RawMessage
	lines       []object
	followUps   []json.RawMessage
	added       []FollowUp // The follow-ups before their encoding.
	followUpErr error
}

// Progress sets the value that the next keepalive reports. It returns an error
// if the value is not JSON of at most 8 KiB, and logs the first such error.
func (t *Task) Progress(value any) error {
	text, err := encode(value)
	if err != nil || len(text) > 8<<10 {
		err = cmp.Or(err, errors.New("spool: the progress is larger than 8 KiB"))
		if t.log != nil {
			t.dropWarning.Do(func() { t.log.Warn("A progress value is dropped", "error", textOf(err)) })
		}
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.progress = text
	return nil
}

// Logf adds a line to the task's log in Spool. Lines can get lost in an outage.
func (t *Task) Logf(format string, args ...any) {
	line := object{"message": clean(fmt.Sprintf(format, args...), 2<<10)}
	t.mu.Lock()
	defer t.mu.Unlock()
	// Spool keeps only the last 1,000 lines.
	t.lines = append(t.lines[max(len(t.lines)-999, 0):], line)
}

// FollowUp adds a task that Spool enqueues in the transaction that completes t.
// An empty queue means t's own. If the follow-up is invalid, t dies.
func (t *Task) FollowUp(queue string, task NewTask) {
	text, err := task.encode(queue)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.followUps, t.followUpErr = append(t.followUps, text), cmp.Or(t.followUpErr, err)
	t.added = append(t.added, FollowUp{queue, task})
}

// FollowUp holds the arguments of a call of Task.FollowUp.
type FollowUp struct {
	Queue string
	NewTask
}

// FollowUps returns the follow-ups so far, for a test or a wrapper of a handler.
// A payload is the handler's own value, not a copy.
func (t *Task) FollowUps() []FollowUp {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.added)
}

// Handler runs a task, and returns its result, which may be nil. An error or a
// panic fails the attempt, and so does a result that is an error or an
// *http.Response whose status is not 2xx, 303 or 304. The handler must return
// soon after ctx ends, and context.Cause then gives ErrLeaseEnded or ErrShutdown.
type Handler func(ctx context.Context, task *Task) (any, error)

var (
	// ErrLeaseEnded says that the lease is lost or about to expire. The worker
	// discards whatever the handler returns.
	ErrLeaseEnded = errors.New("spool: the lease has ended")
	// ErrShutdown says that the grace period is over. If the handler has used its
	// context or fails, the task goes back to its queue without using up an attempt.
	ErrShutdown = errors.New("spool: the worker is shutting down")
	// ErrHandlersStuck says that handlers keep running after their context has ended.
	ErrHandlersStuck = errors.New("spool: handlers ignore the end of their context")
)

// Typed returns a Handler that decodes the payload for handle. A number in an
// interface becomes a json.Number, which stays exact. A task whose payload does
// not fit dies with the error type INVALID_PAYLOAD.
func Typed[P any](handle func(ctx context.Context, task *Task, payload P) (any, error)) Handler {
	return func(ctx context.Context, task *Task) (any, error) {
		var payload P
		decoder := json.NewDecoder(bytes.NewReader(task.Payload))
		decoder.UseNumber()
		if err := decoder.Decode(&payload); err != nil {
			return nil, &failure{err: err, kind: "INVALID_PAYLOAD", isFinal: true}
		}
		return handle(ctx, task, payload)
	}
}

// NoRetry wraps an error so that the task dies at once. Like RetryAfter and
// PauseLimitKey, it returns an error even if err is nil. All three also work
// inside other errors. In errors.Join, the first of them decides.
func NoRetry(err error) error { return &failure{err: err, isFinal: true} }

// RetryAfter wraps an error so that the next attempt comes after delay.
func RetryAfter(delay time.Duration, err error) error { return &failure{err: err, delay: &delay} }

// PauseLimitKey wraps an error so that all tasks with this task's limit key wait
// for a second to an hour. The task keeps its attempt. For a task without a
// limit key, it acts like RetryAfter.
func PauseLimitKey(delay time.Duration, err error) error {
	return &failure{err: err, delay: &delay, isPause: true}
}

// IsNoRetry reports whether err asks for the death of the task, through NoRetry
// or a payload that does not fit. Like RetryAfterOf and PauseOf, it reads err as
// the worker does, so at most one of the three reports true.
func IsNoRetry(err error) bool { return err != nil && failureOf(err).isFinal }

// RetryAfterOf returns the delay that err has from RetryAfter.
func RetryAfterOf(err error) (delay time.Duration, ok bool) { return delayOf(err, false) }

// PauseOf returns the delay that err has from PauseLimitKey.
func PauseOf(err error) (delay time.Duration, ok bool) { return delayOf(err, true) }

func delayOf(err error, isPause bool) (time.Duration, bool) {
	if err != nil {
		if f := failureOf(err); f.delay != nil && f.isPause == isPause {
			return *f.delay, true
		}
	}
	return 0, false
}

// failure is an error, and what Spool should do about it.
type failure struct {
	err              error
	kind, stack      string
	isFinal, isPause bool
	delay            *time.Duration
}

func (f *failure) Error() string { return fmt.Sprint(f.err) }
func (f *failure) Unwrap() error { return f.err }

// failureOf keeps only the text of a handler's error, so that the methods of
// that error run only where a panic is recovered.
func failureOf(err error) *failure {
	if value := reflect.ValueOf(err); value.Kind() == reflect.Pointer && value.IsNil() {
		return &failure{kind: "NIL_ERROR", err: fmt.Errorf("the handler returned a nil %T as its error", err)}
	}
	found := &failure{err: err}
	errors.As(err, &found)
	described := *found
	// The type of fmt.Errorf's wrapper would split one cause into several error groups.
	cause := found.err
	for slices.Contains([]string{"*fmt.wrapError", fmt.Sprintf("%T", found)}, fmt.Sprintf("%T", cause)) {
		cause = errors.Unwrap(cause)
	}
	described.kind = cmp.Or(found.kind, fmt.Sprintf("%T", cause))
	described.err = errors.New(err.Error())
	return &described
}

// Config configures a Worker. It needs a Queue and at least one handler.
type Config struct {
	Queue string
	// Handlers has a handler for each type. The key "" means tasks without a type.
	Handlers map[string]Handler
	// Fallback runs the tasks of all other types. Without it, they stay in the queue.
	Fallback Handler
	// Concurrency is how many handlers run at once. The default is 10.
	Concurrency int
	// GracePeriod is how long handlers may go on after a stop. The default is 25 seconds.
	GracePeriod time.Duration
	// KeepaliveTimeout replaces the queue's setting of that name.
	KeepaliveTimeout time.Duration
	// Logger gets failed attempts, deaths and outages. The default is slog.Default().
	Logger *slog.Logger
}

// Worker runs the tasks of one queue.
type Worker struct {
	client *Client
	config Config
	log    *slog.Logger
	id     string
	tasks  sync.WaitGroup

	mu         sync.Mutex
	changed    chan struct{}     // Closed and replaced by update.
	busy       int               // The slots of tasks that are starting, running or being reported.
	running    map[string]*lease // By the key of the lease.
	pauses     map[string]pause  // By limit key.
	outages    map[string]outage // By the kind of call.
	quietUntil time.Time         // No dequeue starts before this time.
	refusal    error             // Why Spool refused the last dequeue.
}

type pause struct {
	pending     int // The calls that have no response yet.
	from, until time.Time
}

type outage struct {
	loggedAt time.Time
	isOpen   bool
}

var (
	// Spool keeps tasks that may have crashed a process apart by this id.
	processID    = "go-" + rand.Text()[:12]
	workerCounts sync.Map // By queue, because a second worker on a queue needs its own id.
)

// NewWorker returns a worker, which does nothing until you call Run.
func NewWorker(client *Client, config Config) *Worker {
	config.Handlers = maps.Clone(config.Handlers)
	config.Concurrency = cmp.Or(config.Concurrency, 10)
	config.GracePeriod = cmp.Or(config.GracePeriod, 25*time.Second)
	host, _ := os.Hostname()
	count, _ := workerCounts.LoadOrStore(config.Queue, new(atomic.Int64))
	return &Worker{
		client:  client,
		config:  config,
		log:     cmp.Or(config.Logger, slog.Default()).With("queue", config.Queue),
		id:      fmt.Sprintf("%.64s-%s-%d", host, processID, count.(*atomic.Int64).Add(1)),
		changed: make(chan struct{}),
		running: map[string]*lease{},
		pauses:  map[string]pause{},
		outages: map[string]outage{},
	}
}

// Run runs tasks until ctx ends, and keeps trying through outages and refusals.
// Only a refusal before the first accepted dequeue ends it, with an *Error, so
// that a wrong API key or a missing queue fails a deployment.
// Handlers get the values of ctx, but their context lasts for the grace period.
// After that, Run waits three more seconds, and returns an error if it leaves
// a task behind. The lease of such a task expires.
func (w *Worker) Run(ctx context.Context) error {
	if c := w.config; c.Queue == "" || c.Concurrency < 0 || len(c.Handlers) == 0 && c.Fallback == nil {
		return errors.New("spool: a worker needs a queue, a handler and a positive concurrency")
	}
	calls, abandon := context.WithCancel(context.WithoutCancel(ctx))
	defer abandon()
	handlers, interrupt := context.WithCancelCause(context.WithoutCancel(ctx))
	defer interrupt(ErrShutdown)
	done, finish := context.WithCancel(context.Background())
	refused := make(chan error, 1)
	go func() {
		defer finish()
		if err := w.poll(ctx, func(l *lease) { w.process(ctx, calls, handlers, l) }); err != nil {
			refused <- err
		}
		w.tasks.Wait()
	}()
	select {
	case err := <-refused:
		return err
	case <-ctx.Done():
	}
	if sleep(done, w.config.GracePeriod) {
		interrupt(ErrShutdown)
		sleep(done, stopPatience)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.running) > 0 {
		return ErrHandlersStuck
	}
	if w.busy > 0 {
		return fmt.Errorf("spool: the worker stopped before it could report %d tasks", w.busy)
	}
	return nil
}

// Health returns ErrHandlersStuck if such handlers fill all slots, which only a
// restart mends. It returns an *Error while dequeues are refused, as for a wrong
// API key or a missing queue. Otherwise it returns nil, also in an outage.
func (w *Worker) Health() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	stuck := 0
	for _, l := range w.running {
		if l.isStuck.Load() {
			stuck++
		}
	}
	if stuck >= w.config.Concurrency {
		return ErrHandlersStuck
	}
	return w.refusal
}

// update changes the worker's state, and wakes all who await a change.
func (w *Worker) update(change func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change()
	close(w.changed)
	w.changed = make(chan struct{})
}

// await reports whether holds, which runs under the lock, came true before ctx ended.
func (w *Worker) await(ctx context.Context, holds func() bool) bool {
	for ctx.Err() == nil {
		w.mu.Lock()
		isTrue, changed := holds(), w.changed
		w.mu.Unlock()
		if isTrue {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
	return false
}

// observe logs when calls of a kind begin to fail, once a minute while they do,
// and when they work again.
func (w *Worker) observe(call string, err error) {
	if errors.Is(err, context.Canceled) {
		return
	}
	w.mu.Lock()
	last := w.outages[call]
	since := time.Since(last.loggedAt)
	isDue := err != nil && (since >= time.Minute || !last.isOpen && since >= time.Minute/2)
	if isDue {
		w.outages[call] = outage{time.Now(), true}
	} else if err == nil {
		w.outages[call] = outage{last.loggedAt, false}
	}
	w.mu.Unlock()
	switch {
	case isDue && isUnknown(err):
		w.log.Warn("Spool is unavailable", "call", call, "error", textOf(err))
	case isDue:
		w.log.Error("Spool refuses a call", "call", call, "error", textOf(err))
	case err == nil && last.isOpen:
		w.log.Warn("Spool works again", "call", call)
	}
}

// poll keeps one dequeue open for the free slots, until ctx ends.
func (w *Worker) poll(ctx context.Context, process func(*lease)) error {
	var hasWorked bool
	var free, failures int
	var quietUntil time.Time
	var wait time.Duration // A dequeue that does not wait shows at once whether Spool works.
	for w.await(ctx, func() bool {
		free, quietUntil = w.config.Concurrency-w.busy, w.quietUntil
		return free > 0
	}) {
		if time.Now().Before(quietUntil) {
			sleep(ctx, time.Until(quietUntil))
			continue
		}
		id, sentAt := rand.Text(), time.Now()
		leases, err := w.dequeue(ctx, id, min(free, 500), wait)
		// Only Spool's own refusals have a code. A gateway may still be starting.
		if hasWorked = hasWorked || err == nil; !hasWorked && !isUnknown(err) && errorOf(err).Code != "" {
			return err
		}
		w.observe("dequeue", err)
		w.update(func() {
			w.busy += len(leases)
			w.refusal = nil
			if !isUnknown(err) {
				w.refusal = err
			}
		})
		for _, l := range leases {
			w.tasks.Go(func() { process(l) })
		}
		if err != nil {
			failures, wait = failures+1, 0
			w.cancelDequeue(ctx, id, err)
			sleep(ctx, max(backoff(failures, err), min(errorOf(err).retryAfter, outagePatience)))
			continue
		}
		if len(leases) == 0 {
			// A replica that shuts down answers at once.
			sleep(ctx, 100*time.Millisecond-time.Since(sentAt))
		}
		failures, wait = 0, pollWait
	}
	return nil
}

func (w *Worker) dequeue(ctx context.Context, id string, most int, wait time.Duration) ([]*lease, error) {
	ctx, cancel := context.WithTimeout(ctx, wait+callTimeout)
	defer cancel()
	body := object{"workerId": w.id, "max": most, "waitMs": wait.Milliseconds()}
	if w.config.KeepaliveTimeout != 0 {
		body["keepaliveTimeoutMs"] = w.config.KeepaliveTimeout.Milliseconds()
	}
	if w.config.Fallback == nil {
		var types []any
		for name := range w.config.Handlers {
			if name == "" {
				types = append(types, nil)
			} else {
				types = append(types, name)
			}
		}
		body["types"] = types
	}
	header := http.Header{"Spool-Dequeue-Id": {id}}
	var response struct {
		LeaseMs, MaxLeaseMs, KeepaliveTimeoutMs int64
		Tasks                                   []*Task
	}
	sentAt := time.Now()
	if err := w.client.call(ctx, queuePath(w.config.Queue, "dequeue"), header, body, &response); err != nil {
		return nil, err
	}
	if response.Tasks == nil {
		return nil, errForeignResponse
	}
	var leases []*lease
	for _, t := range response.Tasks {
		if t == nil || t.LeaseToken == "" || response.KeepaliveTimeoutMs == 0 {
			return nil, errForeignResponse
		}
		l := &lease{
			worker: w, task: t, id: t.ID, token: t.LeaseToken, limitKey: t.LimitKey, sentAt: sentAt,
			key:     "thread " + t.ThreadID,
			log:     w.log.With("task", t.ID, "type", t.Type, "attempt", t.Attempt),
			timeout: millis(response.KeepaliveTimeoutMs),
			end:     sentAt.Add(millis(response.LeaseMs)),
			maxEnd:  sentAt.Add(cmp.Or(millis(response.MaxLeaseMs), 1<<62)),
			nudge:   make(chan struct{}, 1),
		}
		t.log = l.log
		if t.ThreadID == "" {
			l.key = t.ID
		}
		leases = append(leases, l)
	}
	return leases, nil
}

// cancelDequeue gives back the tasks that a failed dequeue may have leased, so
// that they lose no attempt. It goes on for only a moment after ctx has ended.
func (w *Worker) cancelDequeue(ctx context.Context, id string, cause error) {
	var netErr *net.OpError
	if !isUnknown(cause) || errors.As(cause, &netErr) && netErr.Op == "dial" {
		return // The dequeue was refused, or never left this process.
	}
	lasting, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(stopPatience, cancel) })()
	err := repeat(lasting, outagePatience, func(ctx context.Context) error {
		err := w.client.call(ctx, queuePath(w.config.Queue, "cancel-dequeues"), nil, object{"dequeueIds": []string{id}}, &object{})
		if isUnknown(err) {
			w.observe("dequeue", err)
		}
		return err
	})
	if isUnknown(err) {
		w.log.Warn("Spool did not confirm the cancel of a dequeue", "error", textOf(err))
	}
}

// lease is the worker's claim on a task. It has its own copies of the task's
// fields, because a handler can change those.
type lease struct {
	worker              *Worker
	task                *Task
	log                 *slog.Logger
	id, token, limitKey string
	key                 string // Tasks with the same key must not overlap.
	timeout             time.Duration
	sentAt              time.Time     // When the dequeue was sent.
	end, maxEnd         time.Time     // Once keep runs, only keep uses them.
	nudge               chan struct{} // Asks for a keepalive now.
	isStuck             atomic.Bool
}

// process takes a task from its dequeue to its report. The context polling ends
// with the stop, handlers with the grace period, and calls when Run returns.
func (w *Worker) process(polling, calls, handlers context.Context, l *lease) {
	defer w.update(func() { w.busy-- })
	calls, endCalls := context.WithCancel(calls)
	defer endCalls()
	ctx, stop := context.WithCancelCause(handlers)
	defer stop(nil)

	// A slow response has used up a part of the lease.
	isShort := time.Until(l.end) < l.timeout*2/3 && l.end.Before(l.maxEnd)
	if isShort && l.renew(calls, nil) != nil || time.Until(l.end) <= 0 {
		l.release(calls)
		return
	}
	go l.keep(calls, func() { stop(ErrLeaseEnded) })
	if !w.admit(polling, ctx, l) {
		l.release(calls)
		return
	}
	o := l.run(ctx, calls)
	switch {
	case o.cause == ErrLeaseEnded:
		l.log.Warn("The lease ended before the handler, so its outcome is discarded")
	case o.cause != nil && (o.failure != nil || o.isHeeded):
		l.release(calls)
	case o.failure == nil:
		l.complete(calls, o)
	case o.failure.isPause && l.limitKey != "":
		l.pause(calls, o.failure)
	default:
		l.fail(calls, o.failure)
	}
}

// admit waits until a task may start, and reports false if it should go back.
func (w *Worker) admit(polling, ctx context.Context, l *lease) (isAdmitted bool) {
	waiting, cancel := context.WithTimeout(polling, startPatience)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	decide := func() bool {
		// A dequeue that was sent before a pause can still bring a task of that key.
		p := w.pauses[l.limitKey]
		if waiting.Err() != nil || l.sentAt.Before(p.from) && time.Now().Before(p.until) {
			return true
		}
		isAdmitted = w.running[l.key] == nil && p.pending == 0 && len(w.running) < w.config.Concurrency
		if isAdmitted {
			w.running[l.key] = l
		}
		return isAdmitted
	}
	w.mu.Lock()
	isDecided, earlier, isQuiet := decide(), w.running[l.key], time.Now().Before(w.quietUntil)
	w.mu.Unlock()
	if isDecided {
		return isAdmitted
	}
	if earlier != nil {
		select {
		case earlier.nudge <- struct{}{}: // Spool has probably taken that lease away.
		default:
		}
	}
	if !isQuiet {
		w.update(func() { w.busy-- }) // A waiting task occupies no slot.
		isDecided = w.await(waiting, decide)
		w.update(func() { w.busy++ })
	}
	if !isDecided {
		// Without a break, this process would get the task again before any other.
		w.update(func() { w.quietUntil = time.Now().Add(time.Second) })
	}
	return isAdmitted
}

// outcome is how a handler has ended.
type outcome struct {
	result    json.RawMessage
	resultErr error // Why the result is not JSON.
	failure   *failure
	cause     error // Why the handler was told to stop, if it was.
	isHeeded  bool  // Whether the handler can know that, and so may have left its work.
}

// watchedContext notes whether a handler can learn of the end of its context.
// Passing the context on, as context.WithValue does, does not count.
type watchedContext struct {
	context.Context
	isRead atomic.Bool
}

func (c *watchedContext) Done() <-chan struct{} {
	c.isRead.Store(true)
	return c.Context.Done()
}

func (c *watchedContext) Err() error {
	err := c.Context.Err()
	if err != nil {
		c.isRead.Store(true)
	}
	return err
}

// Value sees the calls of context.Cause, which asks for the inner context itself.
func (c *watchedContext) Value(key any) any {
	value := c.Context.Value(key)
	if value == c.Context {
		c.isRead.Store(true)
	}
	return value
}

// isSuccess accepts a 303, which answers a POST that has succeeded, and a 304,
// which answers a request that needed no change.
func isSuccess(status int) bool {
	return status/100 == 2 || status == http.StatusSeeOther || status == http.StatusNotModified
}

// failureIn returns the failure that a result stands for, or nil. It names only
// the status of a response, because the URL and the body can hold secrets.
func failureIn(result any) error {
	if value := reflect.ValueOf(result); value.Kind() == reflect.Pointer && value.IsNil() {
		return nil
	}
	if response, ok := result.(*http.Response); ok && !isSuccess(response.StatusCode) {
		if response.Body != nil {
			response.Body.Close()
		}
		err := fmt.Errorf("the handler returned an HTTP response with the status %d", response.StatusCode)
		return &failure{kind: "RESPONSE_NOT_OK", err: err}
	}
	err, _ := result.(error)
	return err
}

// run calls the handler, and sends its log lines until it has returned.
func (l *lease) run(ctx, calls context.Context) outcome {
	w, done := l.worker, make(chan outcome, 1)
	handle := w.config.Handlers[l.task.Type]
	if handle == nil {
		handle = w.config.Fallback
	}
	// The handler has its own goroutine, because runtime.Goexit cannot be recovered.
	go func() {
		var o outcome
		hasReturned, watched := false, &watchedContext{Context: ctx}
		defer func() {
			if !hasReturned {
				text := fmt.Sprint(cmp.Or[any](recover(), "the handler called runtime.Goexit"))
				stack := "panic: " + text + "\n\n" + string(debug.Stack())
				o.failure = &failure{kind: "panic", err: errors.New(text), stack: stack}
			}
			o.cause = context.Cause(ctx)
			w.update(func() { delete(w.running, l.key) })
			done <- o
		}()
		result, err := handle(watched, l.task)
		o.isHeeded = ctx.Err() != nil && watched.isRead.Load()
		if err == nil {
			err = failureIn(result)
		}
		if err != nil {
			o.failure = failureOf(err)
		} else if o.result, o.resultErr = encode(result); string(o.result) == "null" {
			o.result = nil
		}
		hasReturned = true
	}()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	stopped, stuck := ctx.Done(), (<-chan time.Time)(nil)
	for {
		select {
		case o := <-done:
			l.sendLog(calls)
			return o
		case <-ticker.C:
			l.sendLog(calls)
		case <-stopped:
			stopped, stuck = nil, time.After(stopPatience)
		case <-stuck:
			l.isStuck.Store(true)
			l.log.Warn("The handler ignores the end of its context, and keeps its slot")
		}
	}
}

// sendLog tries only once and briefly, so that it never holds up a report.
func (l *lease) sendLog(ctx context.Context) {
	l.task.mu.Lock()
	lines := l.task.lines
	l.task.lines = nil
	l.task.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	for chunk := range slices.Chunk(lines, 100) {
		err := l.worker.client.call(ctx, "tasks/"+l.id+"/logs", nil, object{"leaseToken": l.token, "lines": chunk}, nil)
		if !isLeaseGone(err) {
			l.worker.observe("logs", err)
		}
	}
}

// keep sends keepalives until ctx ends or the lease is gone. It calls stop
// shortly before the lease can expire, also while a keepalive hangs.
func (l *lease) keep(ctx context.Context, stop func()) {
	margin := min(time.Until(l.end)/5, stopPatience)
	watchdog := time.AfterFunc(time.Until(l.end)-margin, stop)
	defer watchdog.Stop()
	for failures, wait := 0, l.timeout/3; ; {
		// Keepalives come more often before the stop, because maxRunMs may be raised.
		if left := time.Until(l.end) - margin; left > 0 {
			wait = min(wait, max(left/2, 200*time.Millisecond))
		}
		select {
		case <-ctx.Done():
			return
		case <-l.nudge:
		case <-time.After(wait):
		}
		var progress json.RawMessage
		if failures == 0 { // A firewall may have refused the last keepalive for its progress.
			l.task.mu.Lock()
			progress = l.task.progress
			l.task.mu.Unlock()
		}
		switch err := l.renew(ctx, progress); {
		case err == nil:
			failures, wait = 0, l.timeout/3
			watchdog.Reset(time.Until(l.end) - margin)
		case isLeaseGone(err):
			stop()
			return
		default:
			failures++
			wait = min(backoff(failures, err), l.timeout/3)
		}
	}
}

// renew sends one keepalive. A lease counts from the request, since the response may be late.
func (l *lease) renew(ctx context.Context, progress json.RawMessage) error {
	ctx, cancel := context.WithTimeout(ctx, min(l.timeout/3, callTimeout))
	defer cancel()
	item, sentAt := object{}, time.Now()
	if progress != nil {
		item["progress"] = progress
	}
	result, err := l.send(ctx, "keepalive", item)
	if err == nil {
		l.end = sentAt.Add(millis(result.LeaseMs))
	}
	return err
}

type itemResult struct {
	Status, Code, Detail, Outcome string
	LeaseMs                       int64
}

// send makes one try to keep alive, release, complete or fail the task. If Spool
// takes the call but refuses the item, the error has the status 409.
func (l *lease) send(ctx context.Context, action string, item object) (itemResult, error) {
	w, path, list := l.worker, "tasks/"+action, "items"
	if action == "complete" || action == "fail" {
		path, list = queuePath(w.config.Queue, "exchange"), action
	}
	item["id"], item["leaseToken"] = l.id, l.token
	var response struct{ Results, Complete, Fail []itemResult }
	err := w.client.call(ctx, path, nil, object{list: []object{item}}, &response)
	results := slices.Concat(response.Results, response.Complete, response.Fail)
	if err == nil && len(results) != 1 {
		err = errForeignResponse
	}
	if err == nil || isUnknown(err) || action == "keepalive" {
		w.observe(action, err)
	}
	switch {
	case err != nil:
		return itemResult{}, err
	case results[0].Status == "ok":
		return results[0], nil
	case results[0].Code == "unavailable":
		return results[0], &Error{Status: http.StatusServiceUnavailable, Code: results[0].Code}
	}
	return results[0], &Error{Status: http.StatusConflict, Code: results[0].Code, Detail: results[0].Detail}
}

// settle repeats send until Spool accepts or refuses the item.
func (l *lease) settle(ctx context.Context, action string, item object) (result itemResult, err error) {
	for refusals := 1; ; refusals++ {
		err = repeat(ctx, l.timeout+outagePatience, func(ctx context.Context) (err error) {
			result, err = l.send(ctx, action, item)
			return err
		})
		if errorOf(err).Code == "already_settled" {
			return result, nil // An earlier try has taken effect.
		}
		// A gateway may refuse everything for a moment.
		if !isContentRefused(err) || errorOf(err).Code != "" || refusals == 5 || !sleep(ctx, backoff(refusals, err)) {
			return result, err
		}
	}
}

// isContentRefused reports whether an item with less content might get through.
func isContentRefused(err error) bool {
	e := errorOf(err)
	return err != nil && !isUnknown(err) && (e.Code == "" || e.Status == 400 || e.Status == 413)
}

func (l *lease) release(ctx context.Context) {
	if _, err := l.settle(ctx, "release", object{}); err != nil && !isLeaseGone(err) {
		l.log.Warn("The task could not be released", "error", textOf(err))
	}
}

func (l *lease) complete(ctx context.Context, o outcome) {
	l.task.mu.Lock()
	followUps, followUpErr := slices.Clone(l.task.followUps), l.task.followUpErr
	l.task.mu.Unlock()
	if followUpErr != nil {
		l.fail(ctx, &failure{kind: "FOLLOW_UP_REFUSED", err: followUpErr, isFinal: true})
		return
	}
	item := object{}
	if len(followUps) > 0 {
		item["followUps"] = followUps
	}
	var err error
	if o.result != nil {
		item["result"] = o.result
		if _, err = l.settle(ctx, "complete", item); isContentRefused(err) {
			o.resultErr = err
		}
		delete(item, "result")
	}
	if o.resultErr != nil {
		item["resultError"] = clean("the result cannot be stored: "+o.resultErr.Error(), 1000)
		_, err = l.settle(ctx, "complete", item)
		delete(item, "resultError")
	}
	if o.result == nil && o.resultErr == nil || isContentRefused(err) {
		_, err = l.settle(ctx, "complete", item)
	}
	isItemRefused := errorOf(err).Status == http.StatusConflict && !isLeaseGone(err)
	switch {
	case len(followUps) > 0 && (isItemRefused || isContentRefused(err)):
		l.fail(ctx, &failure{kind: "FOLLOW_UP_REFUSED", err: err, isFinal: true})
	case err != nil:
		l.log.Warn("Spool did not confirm the completion, so the task may run again", "error", textOf(err))
	}
}

func (l *lease) fail(ctx context.Context, f *failure) {
	described := object{"type": clean(f.kind, 200), "message": textOf(f)}
	item := object{"error": described, "retryable": !f.isFinal}
	log := l.log.With("errorType", f.kind, "error", textOf(f))
	if f.delay != nil {
		item["retryAfterMs"] = min(max(*f.delay, 0), 400*24*time.Hour).Milliseconds()
	}
	if f.stack != "" {
		described["stack"] = clean(f.stack, 256<<10) // Spool knows better which lines to cut.
		log = log.With("stack", clean(f.stack, 32<<10))
	}
	result, err := l.settle(ctx, "fail", item)
	if isContentRefused(err) && f.stack != "" {
		delete(described, "stack")
		result, err = l.settle(ctx, "fail", item)
	}
	if isContentRefused(err) {
		item["error"] = object{"type": "ERROR_REFUSED", "message": "The error was refused. See the worker's log."}
		result, err = l.settle(ctx, "fail", item)
	}
	switch {
	case err != nil:
		log.Warn("The attempt failed, and Spool did not confirm the report", "reportError", textOf(err))
	case result.Outcome == "dead":
		log.Error("The task died")
	default:
		log.Warn("The attempt failed")
	}
}

// pause pauses the limit key before it releases the task, which a worker would
// otherwise take again at once.
func (l *lease) pause(ctx context.Context, f *failure) {
	w, length := l.worker, min(max(*f.delay, time.Second), time.Hour)
	w.update(func() {
		// No dequeue from before an old pause is still open.
		maps.DeleteFunc(w.pauses, func(_ string, p pause) bool { return p.pending == 0 && time.Since(p.from) > time.Minute })
		p := w.pauses[l.limitKey]
		p.pending++
		w.pauses[l.limitKey] = p
	})
	body := object{"leaseToken": l.token, "forMs": length.Milliseconds(), "reason": cmp.Or(clean(f.Error(), 200), "paused")}
	err := repeat(ctx, l.timeout+outagePatience, func(ctx context.Context) error {
		var response struct{ Changed *bool }
		err := w.client.call(ctx, "tasks/"+l.id+"/pause-limit-key", nil, body, &response)
		if err == nil && response.Changed == nil {
			err = errForeignResponse
		}
		if err == nil || isUnknown(err) {
			w.observe("pause", err)
		}
		return err
	})
	w.update(func() {
		p := w.pauses[l.limitKey]
		if p.pending--; err == nil {
			p.from, p.until = time.Now(), time.Now().Add(length)
		}
		w.pauses[l.limitKey] = p
	})
	if err == nil || isLeaseGone(err) {
		l.release(ctx)
		return
	}
	l.log.Warn("The limit key could not be paused", "error", textOf(err))
	l.fail(ctx, f)
}

// encode returns compact JSON. It survives a MarshalJSON that panics, and does
// not escape HTML, which would count towards Spool's size limits.
func encode(value any) (text json.RawMessage, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic while encoding JSON: %v", r)
		}
	}()
	var buffer bytes.Buffer
	encoder := json.NewEncoder(&buffer)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return nil, err
	}
	return bytes.TrimSpace(buffer.Bytes()), nil
}

var urlPassword = regexp.MustCompile(`(://[^\s/:"'?\[]*:)[^\s/]+@`)

// clean returns at most limit bytes of valid UTF-8, without the passwords of URLs.
func clean(text string, limit int) string {
	text = urlPassword.ReplaceAllString(strings.ToValidUTF8(text, "\uFFFD"), "$1***@")
	return strings.ToValidUTF8(text[:min(len(text), limit)], "")
}

func textOf(err error) string { return clean(err.Error(), 8<<10) }

func queuePath(queue, action string) string { return "queues/" + url.PathEscape(queue) + "/" + action }

func millis(count int64) time.Duration { return time.Duration(count) * time.Millisecond }

// sleep reports whether the time passed before ctx ended.
func sleep(ctx context.Context, length time.Duration) bool {
	select {
	case <-time.After(length):
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}
