//go:build virtualtime

package host

import (
	cryptorand "crypto/rand"
	"math/rand"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/synctest"
	"time"
	_ "unsafe" // for go:linkname
)

const (
	// A solution that polls every millisecond would otherwise get a thousand ticks a second. Its timers still fire on
	// time; only what they send can leave this much later.
	minTickMs = 5
	// The garbage collector reorders goroutines, so it runs only while all of them are blocked.
	stepsPerCollection = 500
	emergencyHeapBytes = 512 << 20
)

//go:linkname setRuntimeSeed runtime.simulationSetSeed
func setRuntimeSeed(seed uint64)

//go:linkname untilNextTimer runtime.simulationNextTimer
func untilNextTimer() time.Duration

func seed(number int64) {
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(emergencyHeapBytes)
	setRuntimeSeed(uint64(number))
	cryptorand.Reader = rand.New(rand.NewSource(number))
}

// Run starts the server in a testing/synctest bubble, whose clock moves only as far as the ticks say. It never returns.
func Run(start func() Server) {
	bubble := func(t *testing.T) { synctest.Test(t, func(*testing.T) { serve(start) }) }
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{{Name: "raft", F: bubble}}, nil, nil)
}

func serve(start func() Server) {
	acknowledgeInit(true)
	nowMs := Init.Number("now_ms")
	// Solutions seed their timeouts from time.Now().UnixNano(), so no two servers may see the same nanosecond.
	time.Sleep(time.Duration(nowMs)*time.Millisecond + time.Duration(Init.Number("seed")%1e6))
	server := start()
	for step := 1; ; step++ {
		synctest.Wait()
		if step%stepsPerCollection == 0 {
			runtime.GC()
		}
		m := receive()
		// Go's timers use a monotonic clock, so they do not notice a jump backwards.
		if m.NowMs > nowMs {
			time.Sleep(time.Duration(m.NowMs-nowMs) * time.Millisecond)
			synctest.Wait()
		}
		nowMs = m.NowMs
		if m.Src != "lab" {
			dispatch(server, m)
			continue
		}
		server.Observe()
		synctest.Wait()
		flush()
		waitMs := int64((untilNextTimer() + time.Millisecond - 1) / time.Millisecond)
		if waitMs < minTickMs {
			waitMs = minTickMs
		}
		write("lab", Body{"type": "tick_ok", "next_ms": nowMs + waitMs})
		Must(output.Flush())
	}
}
