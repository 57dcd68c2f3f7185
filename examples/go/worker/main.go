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
	"math"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

const poll = 5 * time.Second

// After an outage, Spool still takes calls for an expired lease.
const outage = 5 * time.Minute

var (
	queue = "/v1/queues/" + os.Getenv("SPOOL_QUEUE")
	lease time.Duration
	// The process id is the same in every container.
	workerID = "go-" + rand.Text()
)

type object = map[string]any

type task struct {
	ID, LeaseToken string
	Payload        json.RawMessage
	// Unlike ID, the key stays the same when a dead task is restarted. Spool 0.6.0 and earlier send none.
	IdempotencyKey string
	// The lease lasts at least until leaseEnd. At the dequeue, the queue's maxRunMs allowed it until maxEnd.
	leaseEnd, maxEnd time.Time
}

// handle is your work. It must end soon after ctx. A task can run twice, so send other systems an id from the
// payload, or else t.IdempotencyKey.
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
	request.Header.Set("Spool-Numbers", "exact")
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

// repeat tries a call until Spool accepts or refuses it, or until the deadline.
func repeat(deadline time.Time, try func(timeout time.Duration) error) error {
	for time.Now().Before(deadline) {
		if err := try(min(time.Until(deadline), lease/3)); err == nil || errors.As(err, &refusal{}) {
			return err
		}
		time.Sleep(min(time.Until(deadline), lease/30))
	}
	return errors.New("the time is up")
}

func send(path string, body object) error {
	return repeat(time.Now().Add(lease+outage), func(timeout time.Duration) error {
		_, err := call(path, body, timeout, "")
		return err
	})
}

func wanted(wait time.Duration) object {
	return object{
		"workerId":           workerID,
		"waitMs":             wait.Milliseconds(),
		"keepaliveTimeoutMs": lease.Milliseconds(),
	}
}

// claim sends a dequeue or an exchange, and returns its task, if any. It cancels a call whose response is lost.
func claim(action string, body object, timeout time.Duration) (*task, error) {
	id, sent := rand.Text(), time.Now()
	var response struct {
		Tasks               []task
		LeaseMs, MaxLeaseMs int64
	}
	text, err := call(queue+"/"+action, body, timeout, id)
	if err == nil {
		err = json.Unmarshal(text, &response)
	}
	if err != nil && !errors.As(err, &refusal{}) {
		send(queue+"/cancel-dequeues", object{"dequeueIds": []string{id}})
	}
	if err != nil || len(response.Tasks) == 0 {
		return nil, err
	}
	t := &response.Tasks[0]
	t.leaseEnd = sent.Add(time.Duration(response.LeaseMs) * time.Millisecond)
	t.maxEnd = sent.Add(cmp.Or(time.Duration(response.MaxLeaseMs)*time.Millisecond, math.MaxInt64/2))
	return t, nil
}

func (t *task) keepalive(deadline time.Time) error {
	return repeat(deadline, func(timeout time.Duration) error {
		sent := time.Now()
		text, err := call("/v1/tasks/"+t.ID+"/keepalive", object{"leaseToken": t.LeaseToken}, timeout, "")
		// An older service sends no leaseMs.
		response := struct{ LeaseMs int64 }{min(lease, t.maxEnd.Sub(sent)).Milliseconds()}
		if err = cmp.Or(err, json.Unmarshal(text, &response)); err != nil {
			return err
		}
		t.leaseEnd = sent.Add(time.Duration(response.LeaseMs) * time.Millisecond)
		return nil
	})
}

// report completes or fails the task, and returns the next one from the same call.
func (t *task) report(stopping context.Context, outcome string, item object) (next *task, err error) {
	item["id"], item["leaseToken"] = t.ID, t.LeaseToken
	err = repeat(time.Now().Add(lease+outage), func(timeout time.Duration) (err error) {
		body := object{outcome: []object{item}}
		if stopping.Err() == nil {
			body["dequeue"] = wanted(0)
		}
		next, err = claim("exchange", body, timeout)
		return err
	})
	return next, err
}

func failure(err error, retryable bool) object {
	return object{"error": object{"message": err.Error()}, "retryable": retryable}
}

// run runs a task, and returns the next one, if any.
func run(stopping context.Context, t *task) (*task, error) {
	// The response was slow, or came from a replica that sends no leaseMs.
	if time.Until(t.leaseEnd) < lease*2/3 && t.leaseEnd.Before(t.maxEnd) {
		if err := t.keepalive(time.Now().Add(lease)); err != nil {
			return nil, err
		}
	}
	left := time.Until(t.leaseEnd)
	if stopping.Err() != nil || left <= 0 {
		return nil, send("/v1/tasks/"+t.ID+"/release", object{"leaseToken": t.LeaseToken})
	}
	ctx, stopWork := context.WithCancel(context.Background())
	defer stopWork()
	var result any
	done := make(chan error)
	go func(t task) {
		var err error
		result, err = handle(ctx, t)
		done <- err
	}(*t)
	for {
		// The end of the lease is the handler's time to stop. Keepalives come more often before it, in case maxRunMs is raised.
		stopAt := t.leaseEnd.Add(-min(left/5, 3*time.Second))
		toStop := time.Until(stopAt)
		select {
		case <-time.After(min(lease/3, toStop, max(toStop/2, 200*time.Millisecond))):
			if err := t.keepalive(stopAt); err != nil {
				stopWork()
				<-done
				return nil, err
			}
		case err := <-done:
			if err != nil {
				return t.report(stopping, "fail", failure(err, true))
			}
			next, err := t.report(stopping, "complete", object{"result": result})
			if errors.As(err, &refusal{}) {
				return t.report(stopping, "fail", failure(err, false))
			}
			return next, err
		}
	}
}

func main() {
	var err error
	if lease, err = time.ParseDuration(cmp.Or(os.Getenv("LEASE_MS"), "30000") + "ms"); err != nil {
		log.Fatal(err)
	}
	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	for stopping.Err() == nil {
		t, err := claim("dequeue", wanted(poll), poll+10*time.Second)
		if errors.As(err, &refusal{}) {
			log.Fatal(err)
		}
		if t == nil {
			time.Sleep(100 * time.Millisecond)
		}
		for t != nil {
			id := t.ID
			if t, err = run(stopping, t); err != nil {
				log.Println("gave up", id, err)
			}
		}
	}
}
