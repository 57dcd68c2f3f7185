// These tests cover what the conformance suite does not. They need a server in
// SPOOL_URL and SPOOL_API_KEY, which "npm run test:languages" starts.
package test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"examples/spool"
)

type object = map[string]any

// stage is a queue whose tasks have two attempts, with a client and a worker's log.
type stage struct {
	*testing.T
	queue  string
	client *spool.Client
	mu     sync.Mutex
	log    bytes.Buffer
}

type detail struct {
	State       string
	Attempt     int
	Result      json.RawMessage
	ResultError string
	Error       struct{ Type, Message string }
	History     []struct{ Error struct{ Stack string } }

	Payload                json.RawMessage
	ScheduledAt, ExpiresAt string
}

func newStage(t *testing.T) *stage {
	t.Parallel()
	client, err := spool.NewClient(os.Getenv("SPOOL_URL"), os.Getenv("SPOOL_API_KEY"))
	if err != nil {
		t.Fatal(err)
	}
	s := &stage{T: t, queue: "go-" + strings.ToLower(rand.Text()), client: client}
	s.call("PUT", "queues/"+s.queue, `{"maxAttempts":2,"keepaliveTimeoutMs":6000,"backoff":{"type":"fixed","initialMs":0}}`, nil)
	return s
}

func (s *stage) Write(line []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.log.Write(line)
}

func (s *stage) logged(text string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Contains(s.log.String(), text)
}

func (s *stage) check(holds bool, found ...any) {
	s.Helper()
	if !holds {
		s.Fatalf("found %.2000s", fmt.Sprintf("%+v", found))
	}
}

func (s *stage) until(holds func() bool) {
	s.Helper()
	for start := time.Now(); !holds(); time.Sleep(20 * time.Millisecond) {
		s.check(time.Since(start) < time.Minute, "no end of the wait")
	}
}

func (s *stage) call(method, path, body string, response any) {
	s.Helper()
	request, err := http.NewRequest(method, os.Getenv("SPOOL_URL")+"/v1/"+path, strings.NewReader(body))
	s.check(err == nil, err)
	request.Header.Set("Authorization", "Bearer "+os.Getenv("SPOOL_API_KEY"))
	request.Header.Set("Content-Type", "application/json")
	reply, err := http.DefaultClient.Do(request)
	s.check(err == nil, err)
	defer reply.Body.Close()
	text, err := io.ReadAll(reply.Body)
	s.check(err == nil && reply.StatusCode < 300, err, string(text))
	s.check(response == nil || json.Unmarshal(text, response) == nil, string(text))
}

func (s *stage) enqueue(task spool.NewTask) string {
	s.Helper()
	id, err := s.client.Enqueue(s.Context(), s.queue, task)
	s.check(err == nil, err)
	return id
}

func (s *stage) read(id string, waitMs int) (task detail) {
	s.Helper()
	s.call("GET", fmt.Sprintf("tasks/%s?waitMs=%d", id, waitMs), "", &task)
	return task
}

func (s *stage) ended(task spool.NewTask) detail { return s.read(s.enqueue(task), 30_000) }

// start runs a worker, and returns the function that stops it.
func (s *stage) start(config spool.Config) (*spool.Worker, func() error) {
	config.Queue, config.Logger = s.queue, slog.New(slog.NewTextHandler(s, nil))
	worker, done := spool.NewWorker(s.client, config), make(chan error)
	ctx, cancel := context.WithCancel(context.Background())
	go func() { done <- worker.Run(ctx) }()
	stop := sync.OnceValue(func() error {
		cancel()
		return <-done
	})
	s.Cleanup(func() { stop() })
	return worker, stop
}

type transport func(*http.Request) (*http.Response, error)

func (t transport) RoundTrip(request *http.Request) (*http.Response, error) { return t(request) }

func (s *stage) intercept(t transport) { s.client.HTTPClient.Transport = t }

var forward = http.DefaultTransport.RoundTrip

func returning(result any, err error) spool.Handler {
	return func(context.Context, *spool.Task) (any, error) { return result, err }
}

type orderError struct{ text string }

func (e *orderError) Error() string { return e.text }

type panickingJSON struct{}

func (panickingJSON) MarshalJSON() ([]byte, error) { panic("no JSON") }

func TestFailsAttemptAndKeepsSlot(t *testing.T) {
	s := newStage(t)
	cases := map[string]struct {
		handle        spool.Handler
		attempts      int
		kind, message string
	}{
		"panic":     {func(context.Context, *spool.Task) (any, error) { panic("boom") }, 2, "panic", "boom"},
		"goexit":    {func(context.Context, *spool.Task) (any, error) { runtime.Goexit(); return nil, nil }, 2, "panic", "runtime.Goexit"},
		"typed nil": {returning(nil, (*orderError)(nil)), 2, "NIL_ERROR", "nil *test.orderError"},
		"bytes":     {returning(nil, &orderError{"a\xff\x00b"}), 2, "*test.orderError", "a\uFFFD"},
		"password":  {returning(nil, &orderError{"dial mysql://ann:hunter2@db/shop"}), 2, "*test.orderError", "mysql://ann:***@db/shop"},
		"huge":      {returning(nil, &orderError{strings.Repeat("€", 2<<20)}), 2, "*test.orderError", "€€€"},
		"wrapped":   {returning(nil, fmt.Errorf("ship: %w", spool.NoRetry(&orderError{"gone"}))), 1, "*test.orderError", "ship: gone"},
		"formatted": {returning(nil, spool.NoRetry(fmt.Errorf("ship: %w", &orderError{"gone"}))), 1, "*test.orderError", "ship: gone"},
		"past":      {returning(nil, spool.RetryAfter(-time.Hour, &orderError{"late"})), 2, "*test.orderError", "late"},
		"payload":   {spool.Typed(func(context.Context, *spool.Task, int) (any, error) { return nil, nil }), 1, "INVALID_PAYLOAD", "string"},
		"returned":  {returning(&orderError{"gone"}, nil), 2, "*test.orderError", "gone"},
		"response":  {returning(&http.Response{StatusCode: 503}, nil), 2, "RESPONSE_NOT_OK", "503"},
		"redirect":  {returning(&http.Response{StatusCode: 302}, nil), 2, "RESPONSE_NOT_OK", "302"},
		"follow-up": {func(_ context.Context, task *spool.Task) (any, error) {
			task.FollowUp("", spool.NewTask{Payload: math.NaN()})
			return nil, nil
		}, 1, "FOLLOW_UP_REFUSED", "NaN"},
	}
	handlers := map[string]spool.Handler{}
	for name, c := range cases {
		handlers[name] = c.handle
	}
	_, stop := s.start(spool.Config{Handlers: handlers, Concurrency: 1})
	for name, c := range cases {
		task := s.ended(spool.NewTask{Type: name, Payload: "text"})
		s.check(task.State == "DEAD" && task.Attempt == c.attempts, name, task)
		s.check(task.Error.Type == c.kind && strings.Contains(task.Error.Message, c.message), name, task)
		s.check(strings.Contains(task.History[0].Error.Stack, "mishaps_test.go") == (c.kind == "panic"), name, task)
	}
	s.check(stop() == nil && !s.logged("hunter2"))
	s.check(s.logged(`level=WARN msg="The attempt failed"`) && s.logged(`level=ERROR msg="The task died"`))
}

func TestCompletesWithoutResultThatCannotBeStored(t *testing.T) {
	s := newStage(t)
	response := func(status int) *http.Response {
		return &http.Response{StatusCode: status, Request: &http.Request{}}
	}
	handlers := map[string]spool.Handler{
		"large": returning(strings.Repeat("x", 70_000), nil),
		"huge":  returning(strings.Repeat("x", 17<<20), nil),
		"nan":   returning(math.NaN(), nil),
		"panic": returning(panickingJSON{}, nil),
		"200":   returning(response(http.StatusOK), nil),
		"303":   returning(response(http.StatusSeeOther), nil),
		"304":   returning(response(http.StatusNotModified), nil),
	}
	_, stop := s.start(spool.Config{Handlers: handlers})
	for name := range handlers {
		id := s.enqueue(spool.NewTask{Type: name})
		_, err := s.client.Wait(s.Context(), id)
		task := s.read(id, 0)
		s.check(task.State == "COMPLETED" && task.Attempt == 1 && len(task.Result) <= len("null"), name, task)
		s.check(task.ResultError != "" && errors.Is(err, spool.ErrResultMissing), name, task, err)
	}
	s.check(stop() == nil)
}

func TestCompletesAfterStopOnlyIfHandlerNeverLooked(t *testing.T) {
	type key struct{}
	looks := map[string]func(context.Context){
		"never": func(ctx context.Context) { context.WithValue(ctx, key{}, 1).Value(key{}) },
		"done":  func(ctx context.Context) { <-ctx.Done() },
		"err":   func(ctx context.Context) { _ = ctx.Err() },
		"cause": func(ctx context.Context) { _ = context.Cause(ctx) },
	}
	s := newStage(t)
	var started sync.WaitGroup
	started.Add(len(looks))
	stopped := make(chan struct{})
	_, stop := s.start(spool.Config{GracePeriod: time.Millisecond, Fallback: func(ctx context.Context, task *spool.Task) (any, error) {
		started.Done()
		if task.Type == "done" {
			<-ctx.Done()
			close(stopped)
		}
		<-stopped
		time.Sleep(50 * time.Millisecond) // The contexts of the handlers end one after another.
		looks[task.Type](ctx)
		return "12 of 100", nil
	}})
	ids := map[string]string{}
	for name := range looks {
		ids[name] = s.enqueue(spool.NewTask{Type: name})
	}
	started.Wait()
	s.check(stop() == nil)
	for name, id := range ids {
		task := s.read(id, 0)
		s.check(task.State == "COMPLETED" && name == "never" || task.State == "ENQUEUED" && name != "never", name, task)
	}
}

func TestKeepsNumbersExactInInterfaces(t *testing.T) {
	s := newStage(t)
	s.start(spool.Config{Handlers: map[string]spool.Handler{
		"": spool.Typed(func(_ context.Context, _ *spool.Task, payload object) (any, error) { return payload, nil }),
	}})
	result, err := s.client.Wait(s.Context(), s.enqueue(spool.NewTask{Payload: object{"id": uint64(math.MaxUint64)}}))
	s.check(err == nil && string(result) == `{"id":18446744073709551615}`, string(result), err)
}

func TestKeepsLongIDs(t *testing.T) {
	s := newStage(t)
	const id = "9223372036854775807"
	s.intercept(func(*http.Request) (*http.Response, error) {
		return &http.Response{StatusCode: 201, Body: io.NopCloser(strings.NewReader(`{"tasks":[{"id":"` + id + `"}]}`))}, nil
	})
	s.check(s.enqueue(spool.NewTask{}) == id)
}

func TestChoosesHandlerByType(t *testing.T) {
	s := newStage(t)
	s.start(spool.Config{Handlers: map[string]spool.Handler{"a": returning(1, nil)}, Fallback: returning(2, nil)})
	for name, result := range map[string]string{"a": "1", "b": "2", "": "2"} {
		task := s.ended(spool.NewTask{Type: name})
		s.check(string(task.Result) == result, name, task)
	}
}

func TestSendsManyLogLinesAndRefusesLargeProgress(t *testing.T) {
	s := newStage(t)
	s.start(spool.Config{Fallback: func(_ context.Context, task *spool.Task) (any, error) {
		for i := range 150 {
			task.Logf("line %d \xff", i)
		}
		_ = task.Progress(strings.Repeat("x", 10_000))
		return task.Progress(strings.Repeat("x", 9_000)) != nil, nil
	}})
	id := s.enqueue(spool.NewTask{})
	s.check(string(s.read(id, 30_000).Result) == "true")
	s.mu.Lock()
	warnings := strings.Count(s.log.String(), "A progress value is dropped")
	s.mu.Unlock()
	s.check(warnings == 1, warnings)
	var log struct{ Lines []struct{ Message string } }
	s.call("GET", "tasks/"+id+"/logs", "", &log)
	s.check(len(log.Lines) == 150 && log.Lines[149].Message == "line 149 \uFFFD", log)
}

func TestReportsHandlerThatIgnoresItsContext(t *testing.T) {
	s := newStage(t)
	started, cause := make(chan struct{}), make(chan error, 1)
	worker, stop := s.start(spool.Config{Concurrency: 1, GracePeriod: time.Millisecond, Fallback: func(ctx context.Context, _ *spool.Task) (any, error) {
		close(started)
		<-ctx.Done()
		cause <- context.Cause(ctx)
		<-t.Context().Done()
		return nil, nil
	}})
	id := s.enqueue(spool.NewTask{})
	<-started
	s.check(worker.Health() == nil)
	s.call("POST", "tasks/"+id+"/take-back", "{}", nil)
	s.check(<-cause == spool.ErrLeaseEnded)
	s.until(func() bool { return worker.Health() == spool.ErrHandlersStuck })
	s.check(stop() == spool.ErrHandlersStuck && s.logged("ignores the end of its context"))
}

func TestNeedsItsQueueOnlyToStart(t *testing.T) {
	s := newStage(t)
	s.queue += "-later"
	var refusal *spool.Error
	isMissing := func(err error) bool { return errors.As(err, &refusal) && refusal.Code == "queue_not_found" }
	_, err := s.client.Enqueue(t.Context(), s.queue, spool.NewTask{})
	s.check(isMissing(err), err)
	config := spool.Config{Queue: s.queue, Fallback: returning(nil, nil)}
	s.check(isMissing(spool.NewWorker(s.client, config).Run(t.Context())))

	s.call("PUT", "queues/"+s.queue, "{}", nil)
	worker, _ := s.start(config)
	s.check(s.ended(spool.NewTask{}).State == "COMPLETED")
	s.call("DELETE", "queues/"+s.queue, "{}", nil)
	s.until(func() bool { return isMissing(worker.Health()) })
	s.call("PUT", "queues/"+s.queue, "{}", nil)
	s.check(s.ended(spool.NewTask{}).State == "COMPLETED" && worker.Health() == nil && s.logged("works again"))
}

func TestEnqueueRespectsRetryAfter(t *testing.T) {
	s := newStage(t)
	statuses := []int{429, 503}
	s.intercept(func(request *http.Request) (*http.Response, error) {
		if len(statuses) == 0 {
			return forward(request)
		}
		status := statuses[0]
		statuses = statuses[1:]
		return &http.Response{StatusCode: status, Header: http.Header{"Retry-After": {"1"}}, Body: http.NoBody}, nil
	})
	start := time.Now()
	s.enqueue(spool.NewTask{})
	s.check(time.Since(start) >= 2*time.Second, time.Since(start))
}

func TestStopGivesBackTaskOfAbortedDequeue(t *testing.T) {
	s := newStage(t)
	id, leased := s.enqueue(spool.NewTask{}), make(chan struct{})
	s.intercept(func(request *http.Request) (*http.Response, error) {
		response, err := forward(request)
		if err != nil || !strings.HasSuffix(request.URL.Path, "/dequeue") {
			return response, err
		}
		response.Body.Close()
		close(leased)
		<-request.Context().Done()
		return nil, request.Context().Err()
	})
	_, stop := s.start(spool.Config{Fallback: returning(nil, nil)})
	<-leased
	s.check(s.read(id, 0).State == "IN_PROGRESS" && stop() == nil)
	task := s.read(id, 0)
	s.check(task.State == "ENQUEUED" && task.Attempt == 0, task)
}

func TestStopKeepsContextOfRunningHandlers(t *testing.T) {
	s := newStage(t)
	var started atomic.Int32
	_, stop := s.start(spool.Config{Concurrency: 50, Fallback: func(ctx context.Context, _ *spool.Task) (any, error) {
		started.Add(1)
		time.Sleep(time.Second)
		return nil, ctx.Err()
	}})
	ids, err := s.client.EnqueueBatch(t.Context(), s.queue, make([]spool.NewTask, 50))
	s.check(err == nil, err)
	s.until(func() bool { return started.Load() == 50 })
	s.check(stop() == nil)
	for _, id := range ids {
		s.check(s.read(id, 0).State == "COMPLETED", id)
	}
}

func TestRefusesBadSetup(t *testing.T) {
	s := newStage(t)
	for _, url := range []string{"", "spool:3000", "http://ann:hunter2@bad host"} {
		_, err := spool.NewClient(url, "key")
		s.check(err != nil && !strings.Contains(err.Error(), "hunter2"), url, err)
	}
	s.check(spool.NewWorker(s.client, spool.Config{Queue: s.queue}).Run(t.Context()) != nil)
}

func TestClientStaysUnderThePathOfItsAddress(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(reply http.ResponseWriter, request *http.Request) {
		if request.URL.Path != "/tools/spool/v1/queues/q/tasks/batch" {
			t.Errorf("found %s", request.URL.Path)
		}
		reply.Header().Set("Content-Type", "application/json")
		fmt.Fprint(reply, `{"tasks":[{"id":"1"}]}`)
	}))
	defer server.Close()
	for _, path := range []string{"/tools/spool", "/tools/spool/"} {
		client, err := spool.NewClient(server.URL+path, "key")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := client.Enqueue(t.Context(), "q", spool.NewTask{Payload: 1}); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReleasesAfterGracePeriodWhateverHandlerReturns(t *testing.T) {
	s := newStage(t)
	endings := map[string]spool.Handler{"nothing": returning(nil, nil), "result": returning(1, nil), "error": returning(nil, io.EOF)}
	var started atomic.Int32
	_, stop := s.start(spool.Config{GracePeriod: time.Millisecond, Fallback: func(ctx context.Context, task *spool.Task) (any, error) {
		started.Add(1)
		<-ctx.Done()
		return endings[task.Type](ctx, task)
	}})
	ids := map[string]string{}
	for name := range endings {
		ids[name] = s.enqueue(spool.NewTask{Type: name})
	}
	s.until(func() bool { return started.Load() == 3 })
	s.check(stop() == nil)
	for name, id := range ids {
		task := s.read(id, 0)
		s.check(task.State == "ENQUEUED" && task.Attempt == 0, name, task)
	}
}

func TestClosesStalledHandshake(t *testing.T) {
	s := newStage(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	s.check(err == nil, err)
	defer listener.Close()
	client, err := spool.NewClient("https://"+listener.Addr().String(), "key")
	s.check(err == nil, err)
	ctx, cancel := context.WithCancel(t.Context())
	go client.Enqueue(ctx, "q", spool.NewTask{})
	connection, err := listener.Accept()
	cancel()
	s.check(err == nil, err)
	defer connection.Close()
	connection.SetReadDeadline(time.Now().Add(30 * time.Second))
	_, err = io.Copy(io.Discard, connection)
	s.check(err == nil, err)
}

func TestSpeaksHTTP2UnlessGivenTLSConfig(t *testing.T) {
	s := newStage(t)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(reply http.ResponseWriter, request *http.Request) {
		fmt.Fprintf(reply, `{"tasks":[{"id":%q}]}`, request.Proto)
	}))
	server.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	server.StartTLS()
	defer server.Close()
	s.client, _ = spool.NewClient(server.URL, "key")
	trusted := x509.NewCertPool()
	trusted.AddCert(server.Certificate())
	transport := s.client.HTTPClient.Transport.(*http.Transport)
	transport.TLSClientConfig.RootCAs = trusted
	protocol := s.enqueue(spool.NewTask{})
	s.check(protocol == "HTTP/2.0", protocol)

	// ForceAttemptHTTP2 would add "h2" to the config, which breaks other clients that share it.
	shared := &tls.Config{RootCAs: trusted}
	s.client, _ = spool.NewClient(server.URL, "key")
	s.client.HTTPClient.Transport.(*http.Transport).TLSClientConfig = shared
	s.enqueue(spool.NewTask{})
	s.check(shared.NextProtos == nil, shared.NextProtos)
}

func TestTellsWhatAnErrorAsksFor(t *testing.T) {
	s := newStage(t)
	_, misfit := spool.Typed(func(context.Context, *spool.Task, int) (any, error) { return nil, nil })(t.Context(), &spool.Task{Payload: []byte(`"a"`)})
	for i, c := range []struct {
		err  error
		asks string
	}{
		{nil, ""},
		{io.EOF, ""},
		{(*net.OpError)(nil), ""},
		{misfit, "death"},
		{spool.NoRetry(nil), "death"},
		{spool.RetryAfter(0, io.EOF), "retry 0s"},
		{fmt.Errorf("ship: %w", spool.PauseLimitKey(time.Minute, io.EOF)), "pause 1m0s"},
		{spool.NoRetry(spool.RetryAfter(time.Second, io.EOF)), "death"},
		{errors.Join(io.EOF, spool.RetryAfter(time.Second, nil), spool.NoRetry(nil)), "retry 1s"},
	} {
		asks := ""
		if spool.IsNoRetry(c.err) {
			asks += "death"
		}
		if delay, ok := spool.RetryAfterOf(c.err); ok {
			asks += "retry " + delay.String()
		}
		if delay, ok := spool.PauseOf(c.err); ok {
			asks += "pause " + delay.String()
		}
		s.check(asks == c.asks, i, asks)
	}
}

func TestShowsFollowUpsWithoutWorker(t *testing.T) {
	s := newStage(t)
	task, next := &spool.Task{}, spool.NewTask{Type: "ship", Payload: 7, Delay: time.Second}
	s.check(len(task.FollowUps()) == 0)
	task.FollowUp("", next)
	task.FollowUp("mails", spool.NewTask{})
	task.FollowUps()[0].Type = "changed"
	s.check(reflect.DeepEqual(task.FollowUps(), []spool.FollowUp{{NewTask: next}, {Queue: "mails"}}), task.FollowUps())
}

func TestSendsOnlyFieldsThatAreSet(t *testing.T) {
	s := newStage(t)
	var sent []byte
	s.intercept(func(request *http.Request) (*http.Response, error) {
		body, _ := request.GetBody()
		sent, _ = io.ReadAll(body)
		return forward(request)
	})
	at := time.Date(2100, 1, 2, 3, 4, 5, 678_999_999, time.FixedZone("", 3600+5))
	for fields, task := range map[string]spool.NewTask{
		``: {ScheduledAt: time.Time{}.In(at.Location()), Delay: -time.Second},
		`,"scheduledAt":"2100-01-02T02:04:00.678999999Z"`:                          {ScheduledAt: at},
		`,"expiresAt":"2100-01-02T02:04:00.678999999Z"`:                            {ExpiresAt: at},
		`,"delayMs":1,"ttlMs":1,"dedupWindowMs":1,"backoff":{"initialMs":1}`:       {Delay: 1, TTL: 1, DedupWindow: 1, Backoff: spool.Backoff{Initial: 1}},
		`,"dedupKey":"edit","dedupMode":"debounce","delayMs":1,"maxDelayMs":60000`: {DedupKey: "edit", DedupMode: "debounce", Delay: 1, MaxDelay: time.Minute},
		`,"backoff":{"type":"fixed"}`:                                              {Backoff: spool.Backoff{Type: "fixed"}},
		`,"backoff":{"factor":1.5,"jitter":0.5,"maxMs":60000}`:                     {Backoff: spool.Backoff{Factor: 1.5, Jitter: 0.5, Max: time.Minute}},
	} {
		s.enqueue(task)
		s.check(string(sent) == `{"tasks":[{"payload":null`+fields+`}]}`, string(sent))
	}
}

func TestStoresTimesOfTasksAndFollowUps(t *testing.T) {
	s := newStage(t)
	at := time.Date(2100, 1, 2, 3, 4, 5, 678_999_999, time.FixedZone("", -(3*3600+30*60)))
	tasks := []spool.NewTask{
		{Type: "later", ScheduledAt: at, TTL: time.Hour},
		{Type: "later", ScheduledAt: at, ExpiresAt: at.Add(time.Hour)},
	}
	s.start(spool.Config{Handlers: map[string]spool.Handler{"": func(_ context.Context, task *spool.Task) (any, error) {
		for _, next := range tasks {
			task.FollowUp("", next)
		}
		return nil, nil
	}}})
	s.check(s.ended(spool.NewTask{}).State == "COMPLETED")
	_, err := s.client.EnqueueBatch(t.Context(), s.queue, tasks)
	s.check(err == nil, err)
	var page struct{ Items []detail }
	s.call("GET", "tasks?state=ENQUEUED&queue="+s.queue, "", &page)
	s.check(len(page.Items) == 4, page)
	for _, task := range page.Items {
		s.check(task.ScheduledAt == "2100-01-02T06:34:05.678Z" && task.ExpiresAt == "2100-01-02T07:34:05.678Z", task)
	}
}

func TestOrdersThreadByScheduledAt(t *testing.T) {
	s := newStage(t)
	for _, minutes := range []time.Duration{1, 3, 2} {
		s.enqueue(spool.NewTask{ThreadID: "t", Payload: minutes, ScheduledAt: time.Now().Add(-minutes * time.Minute)})
	}
	ran := make(chan string, 3)
	s.start(spool.Config{Fallback: func(_ context.Context, task *spool.Task) (any, error) {
		ran <- string(task.Payload)
		return nil, nil
	}})
	order := <-ran + <-ran + <-ran
	s.check(order == "321", order)
}

func TestRetriesAfterBackoffOfTask(t *testing.T) {
	s := newStage(t)
	_, stop := s.start(spool.Config{Fallback: returning(nil, io.EOF)})
	id := s.enqueue(spool.NewTask{Backoff: spool.Backoff{Initial: 2 * time.Hour}})
	s.until(func() bool { return s.logged("The attempt failed") })
	s.check(stop() == nil)
	due, err := time.Parse(time.RFC3339, s.read(id, 0).ScheduledAt)
	s.check(err == nil && time.Until(due).Round(time.Hour) == 2*time.Hour, due, err)
}

func TestDeduplicatesByModeAndWindow(t *testing.T) {
	s := newStage(t)
	first := time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)
	for mode, kept := range map[string]string{"keep": "1 2100", "replace": "2 2100", "debounce": "2 2101"} {
		task := spool.NewTask{DedupKey: mode, DedupMode: mode, DedupMatch: "key", Payload: 1, ScheduledAt: first}
		id := s.enqueue(task)
		task.Payload, task.ScheduledAt = 2, first.AddDate(1, 0, 0)
		s.check(s.enqueue(task) == id, mode)
		stored := s.read(id, 0)
		s.check(fmt.Sprintf("%s %.4s", stored.Payload, stored.ScheduledAt) == kept, mode, stored)
	}
	brief := spool.NewTask{DedupKey: "brief", DedupWindow: time.Microsecond}
	id := s.enqueue(brief)
	s.until(func() bool { return s.enqueue(brief) != id })
}

func TestReturnsRefusalOfInvalidFields(t *testing.T) {
	s := newStage(t)
	for field, task := range map[string]spool.NewTask{
		"delayMs":     {ScheduledAt: time.Now(), Delay: time.Second},
		"expiresAt":   {ExpiresAt: time.Now(), TTL: time.Second},
		"ttlMs":       {TTL: -time.Microsecond},
		"scheduledAt": {ScheduledAt: time.Unix(-1, 0)},
		"dedupKey":    {DedupMode: "replace"},
		"maxMs":       {Backoff: spool.Backoff{Initial: time.Minute, Max: time.Second}},
	} {
		_, err := s.client.Enqueue(t.Context(), s.queue, task)
		var refusal *spool.Error
		s.check(errors.As(err, &refusal) && refusal.Status == 400 && strings.Contains(refusal.Detail, field), field, err)
	}
	s.start(spool.Config{Fallback: func(_ context.Context, task *spool.Task) (any, error) {
		task.FollowUp("", spool.NewTask{DedupKey: "a", DedupMode: "replace"})
		return nil, nil
	}})
	task := s.ended(spool.NewTask{})
	s.check(task.State == "DEAD" && task.Error.Type == "FOLLOW_UP_REFUSED" && strings.Contains(task.Error.Message, "dedupMode"), task)
}
