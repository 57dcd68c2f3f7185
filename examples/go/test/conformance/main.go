// The program that the conformance suite runs. See sdks/conformance/README.md.
package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"examples/spool"
)

type values struct {
	Text   string      `json:"text"`
	Serial int64       `json:"serial"`
	Amount json.Number `json:"amount"`
}

type order struct {
	values
	Log, Progress, WaitFor, OnStop, IgnoreStopUntil, BlockUntil string
	FollowUpQueue, Fail, FailUntil                              string
	SleepMs, PauseMs, RetryAfterMs                              int
	Crash, ReturnFunction, ReturnError                          bool
	Retryable                                                   *bool
}

func millis(count int) time.Duration { return time.Duration(count) * time.Millisecond }

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

func sleep(ctx context.Context, length time.Duration) error {
	select {
	case <-time.After(length):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func waitFor(ctx context.Context, file string) (err error) {
	for err == nil && file != "" && !exists(file) {
		err = sleep(ctx, millis(20))
	}
	return err
}

func (o order) failure() error {
	err := errors.New(o.Fail)
	switch {
	case o.PauseMs > 0:
		return spool.PauseLimitKey(millis(o.PauseMs), err)
	case o.Retryable != nil && !*o.Retryable:
		return spool.NoRetry(err)
	case o.RetryAfterMs > 0:
		return spool.RetryAfter(millis(o.RetryAfterMs), err)
	}
	return err
}

func handle(ctx context.Context, task *spool.Task, o order) (any, error) {
	say := func(word string) { fmt.Println(word, task.ID, task.LeaseToken) }
	say("start")
	defer say("end")
	unwatch := context.AfterFunc(ctx, func() { say("stop") })
	defer func() {
		// A context closes its channel before it starts its callbacks, so the handler can be faster.
		if unwatch() && ctx.Err() != nil {
			say("stop")
		}
	}()
	if o.Log != "" {
		task.Logf("%s", o.Log)
	}
	if o.Progress != "" {
		if err := task.Progress(o.Progress); err != nil {
			return nil, err
		}
	}
	if err := sleep(ctx, millis(o.SleepMs)); err != nil {
		return nil, err
	}
	if err := waitFor(ctx, o.WaitFor); err != nil && o.OnStop == "return" {
		return nil, nil
	} else if err != nil && o.OnStop != "finish" {
		return nil, err
	}
	waitFor(context.Background(), o.IgnoreStopUntil)
	for o.BlockUntil != "" && !exists(o.BlockUntil) {
		time.Sleep(millis(20))
	}
	if o.Crash {
		os.Exit(1)
	}
	if o.FollowUpQueue != "" {
		task.FollowUp(o.FollowUpQueue, spool.NewTask{Type: "next", Payload: task.Payload})
	}
	if o.ReturnError {
		return errors.New("returned"), nil
	}
	if o.Fail != "" && !exists(o.FailUntil) {
		return nil, o.failure()
	}
	if o.ReturnFunction {
		return func() { say("called") }, nil
	}
	return o.values, nil
}

func produce(client *spool.Client, queue, line string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	command, argument, _ := strings.Cut(line, " ")
	if command == "wait" {
		result, err := client.Wait(ctx, argument)
		return "result " + string(result), err
	}
	var payload values
	if err := json.Unmarshal([]byte(argument), &payload); err != nil {
		return "", err
	}
	task := spool.NewTask{Type: "order", Payload: payload}
	if command == "batch" {
		ids, err := client.EnqueueBatch(ctx, queue, []spool.NewTask{task, task, task})
		return "enqueued " + strings.Join(ids, " "), err
	}
	id, err := client.Enqueue(ctx, queue, task)
	return "enqueued " + id, err
}

func main() {
	client, err := spool.NewClient(os.Getenv("SPOOL_URL"), os.Getenv("SPOOL_API_KEY"))
	if err != nil {
		log.Fatal(err)
	}
	queue := os.Getenv("SPOOL_QUEUE")
	if os.Getenv("CONFORMANCE_MODE") == "produce" {
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			answer, err := produce(client, queue, lines.Text())
			if refusal := new(spool.Error); err != nil {
				errors.As(err, &refusal)
				answer = "error " + cmp.Or(refusal.Code, "unknown")
			}
			fmt.Println(answer)
		}
		return
	}
	slots, _ := strconv.Atoi(os.Getenv("CONFORMANCE_SLOTS"))
	graceMs, _ := strconv.Atoi(os.Getenv("CONFORMANCE_GRACE_MS"))
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	worker := spool.NewWorker(client, spool.Config{
		Queue:       queue,
		Handlers:    map[string]spool.Handler{"order": spool.Typed(handle)},
		Concurrency: slots,
		GracePeriod: millis(graceMs),
	})
	if err := worker.Run(ctx); err != nil {
		log.Fatal(err)
	}
}
