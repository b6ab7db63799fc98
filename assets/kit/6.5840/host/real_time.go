//go:build !virtualtime

package host

import (
	"math/rand"
	"time"
)

const pollInterval = 2 * time.Millisecond

// Before Go 1.20, every process would draw the same numbers. In the lab, all servers share one process.
func seed(number int64) { rand.Seed(number) }

// Run starts the server with the real clock. It never returns.
func Run(start func() Server) {
	acknowledgeInit(false)
	server := start()
	messages := make(chan Message)
	go func() {
		for {
			messages <- receive()
		}
	}()
	for poll := time.NewTicker(pollInterval); ; {
		select {
		case m := <-messages:
			dispatch(server, m)
		case <-poll.C:
			server.Observe()
		}
		flush()
		Must(output.Flush())
	}
}
