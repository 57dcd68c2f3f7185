// A worker that runs one task at a time. See docs/reference/worker-protocol.md.
package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

const poll = 5 * time.Second

var (
	queue = "/v1/queues/" + os.Getenv("SPOOL_QUEUE")
	lease time.Duration
)

type object = map[string]any

type task struct {
	ID, LeaseToken string
	Payload        json.RawMessage
}

// handle is your work. It must end soon after ctx.
func handle(ctx context.Context, t task) (any, error) {
	fmt.Println("started", t.ID)
	var payload struct{ Seconds float64 }
	if err := json.Unmarshal(t.Payload, &payload); err != nil {
		return nil, err
	}
	select {
	case <-time.After(time.Duration(payload.Seconds * float64(time.Second))):
		return t.Payload, nil
	case <-ctx.Done():
		fmt.Println("stopped", t.ID)
		return nil, ctx.Err()
	}
}

// A refusal is final. After any other error the call may have taken effect, and is worth repeating.
type refusal struct {
	status int
	detail string
}

func (r refusal) Error() string { return r.detail }

func call(path string, body object, timeout time.Duration, dequeueID string) ([]byte, error) {
	text, err := json.Marshal(body)
	if err != nil {
		return nil, refusal{400, err.Error()}
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, "POST", os.Getenv("SPOOL_URL")+path, bytes.NewReader(text))
	if err != nil {
		return nil, refusal{400, err.Error()}
	}
	request.Header.Set("Authorization", "Bearer "+os.Getenv("SPOOL_API_KEY"))
	request.Header.Set("Content-Type", "application/json")
	if dequeueID != "" {
		request.Header.Set("Spool-Dequeue-Id", dequeueID)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err = io.ReadAll(response.Body)
	switch status := response.StatusCode; {
	case status >= 500 || status == 408 || status == 429:
		return nil, errors.New(response.Status)
	case status != 200:
		return nil, refusal{status, string(text)}
	}
	return text, err
}

// repeat repeats a call until the deadline. It returns when the last one was sent.
func repeat(path string, body object, deadline time.Time) (time.Time, error) {
	for sent := time.Now(); sent.Before(deadline); sent = time.Now() {
		_, err := call(path, body, min(deadline.Sub(sent), lease/3), "")
		if err == nil || errors.As(err, &refusal{}) {
			return sent, err
		}
		time.Sleep(min(time.Until(deadline), lease/30))
	}
	return deadline, errors.New("Spool cannot be reached")
}

func (t task) send(action string, body object, deadline time.Time) (time.Time, error) {
	body["leaseToken"] = t.LeaseToken
	return repeat("/v1/tasks/"+t.ID+"/"+action, body, deadline)
}

func (t task) settle(action string, body object) error {
	_, err := t.send(action, body, time.Now().Add(lease))
	return err
}

func (t task) fail(err error, retryable bool) error {
	return t.settle("fail", object{"error": object{"message": err.Error()}, "retryable": retryable})
}

func run(stopping context.Context, t task) error {
	if stopping.Err() != nil {
		return t.settle("release", object{})
	}
	// Nothing says how old the lease of a long poll is, so the first keepalive comes before the work.
	confirmed, err := t.send("keepalive", object{}, time.Now().Add(lease))
	if err != nil {
		return err
	}
	ctx, stopWork := context.WithCancel(context.Background())
	defer stopWork()
	var result any
	done := make(chan error)
	go func() {
		var err error
		result, err = handle(ctx, t)
		done <- err
	}()
	for {
		select {
		case <-time.After(time.Until(confirmed.Add(lease / 3))):
			// The last fifth of the lease is the handler's time to stop.
			if confirmed, err = t.send("keepalive", object{}, confirmed.Add(lease*4/5)); err != nil {
				stopWork()
				<-done
				return err
			}
		case err := <-done:
			if err != nil {
				return t.fail(err, true)
			}
			err = t.settle("complete", object{"result": result})
			if r := (refusal{}); errors.As(err, &r) && (r.status == 400 || r.status == 413) {
				return t.fail(err, false)
			}
			return err
		}
	}
}

func dequeue() []task {
	id := rand.Text()
	text, err := call(queue+"/dequeue", object{
		"workerId":           fmt.Sprint("go-", os.Getpid()),
		"waitMs":             poll.Milliseconds(),
		"keepaliveTimeoutMs": lease.Milliseconds(),
	}, poll+10*time.Second, id)
	if errors.As(err, &refusal{}) {
		log.Fatal(err)
	}
	var response struct{ Tasks []task }
	if err != nil || json.Unmarshal(text, &response) != nil {
		time.Sleep(lease / 30)
		repeat(queue+"/cancel-dequeues", object{"dequeueIds": []string{id}}, time.Now().Add(lease))
		return nil
	}
	return response.Tasks
}

func main() {
	var err error
	if lease, err = time.ParseDuration(cmp.Or(os.Getenv("LEASE_MS"), "30000") + "ms"); err != nil {
		log.Fatal(err)
	}
	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	for stopping.Err() == nil {
		for _, t := range dequeue() {
			if err := run(stopping, t); err != nil && !strings.Contains(err.Error(), "already_settled") {
				log.Println("gave up", t.ID, err)
			}
		}
	}
}
