// A worker that only pretends to work. See docs/guides/go.md.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"examples/spool"
)

// wait must end soon after ctx, like every handler.
func wait(ctx context.Context, task *spool.Task, payload struct{ Seconds float64 }) (any, error) {
	fmt.Println("started", task.ID)
	select {
	case <-time.After(time.Duration(payload.Seconds * float64(time.Second))):
		return task.Payload, nil
	case <-ctx.Done():
		fmt.Println("stopped", task.ID)
		return nil, ctx.Err()
	}
}

func main() {
	client, err := spool.NewClient(os.Getenv("SPOOL_URL"), os.Getenv("SPOOL_API_KEY"))
	if err != nil {
		log.Fatal(err)
	}
	leaseMs, err := strconv.Atoi(cmp.Or(os.Getenv("LEASE_MS"), "0")) // With 0, the queue's timeout applies.
	if err != nil {
		log.Fatal("LEASE_MS: ", err)
	}
	worker := spool.NewWorker(client, spool.Config{
		Queue:            os.Getenv("SPOOL_QUEUE"),
		Fallback:         spool.Typed(wait),
		KeepaliveTimeout: time.Duration(leaseMs) * time.Millisecond,
	})
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	if err := worker.Run(ctx); err != nil {
		log.Fatal(err)
	}
}
