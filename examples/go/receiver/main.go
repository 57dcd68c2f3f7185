// An endpoint for push delivery. See docs/guides/push.md.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strconv"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// throttledError is what handle returns to pause the task's limitKey, such as one customer.
type throttledError struct{ seconds int }

func (e throttledError) Error() string {
	return fmt.Sprintf("The customer must wait for %d s.", e.seconds)
}

// handle is your work. What it returns is the task's result. A task can arrive twice: recognise a repeat by an id
// from the payload, or else by the field idempotencyKey.
func handle(body []byte) (any, error) {
	var task struct {
		Payload struct {
			Order           string
			ThrottleSeconds int
		}
	}
	if err := json.Unmarshal(body, &task); err != nil {
		return nil, err
	}
	if seconds := task.Payload.ThrottleSeconds; seconds > 0 { // Stands for a partner's 429.
		return nil, throttledError{seconds}
	}
	return map[string]string{"shipped": task.Payload.Order}, nil
}

func main() {
	webhook, err := standardwebhooks.NewWebhook(os.Getenv("SPOOL_PUSH_SECRET"))
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("POST /", func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
		if err != nil || webhook.Verify(body, r.Header) != nil {
			http.Error(w, "The signature is wrong.", http.StatusUnauthorized)
			return
		}
		result, err := handle(body)
		if throttled, ok := errors.AsType[throttledError](err); ok {
			w.Header().Set("Spool-Pause", "limit-key")
			w.Header().Set("Retry-After", strconv.Itoa(throttled.seconds))
			http.Error(w, err.Error(), http.StatusTooManyRequests)
			return
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(result)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+cmp.Or(os.Getenv("PORT"), "8080"), nil))
}
