// This file is added to Go's runtime for a build in virtual time. The few edits that call it are listed in
// engine/tools/check/course/go_toolchain.cpp. The installed Go is not changed: the build reads edited copies.

package runtime

import _ "unsafe" // for go:linkname

// The time at which a testing/synctest bubble starts, in seconds since 1970.
const simulationEpoch = 946684800

var simulationSeed, simulationDraws uint64

//go:linkname simulationSetSeed
func simulationSetSeed(seed uint64) { simulationSeed, simulationDraws = seed, 0 }

// simulationIsActive excludes the runtime's own goroutines and threads, which draw random numbers at moments that
// depend on real time. Goroutine 1 initializes the packages.
//
//go:nosplit
func simulationIsActive() bool { return getg().bubble != nil || getg().goid == 1 }

// simulationRand is SplitMix64.
//
//go:nosplit
func simulationRand() uint64 {
	simulationDraws++
	z := simulationSeed + simulationDraws*0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// simulationStartTime is what time.Now returns while packages are initialized. It differs between servers, because
// solutions seed their election timeouts from it.
func simulationStartTime() (sec int64, nsec int32, mono int64) {
	return simulationEpoch, int32(simulationSeed % 1e6), 0
}

// simulationNextTimer returns the nanoseconds until the next timer of the bubble is due, or 0 if there is none.
//
//go:linkname simulationNextTimer
func simulationNextTimer() int64 {
	bubble := getg().bubble
	if when := bubble.timers.wakeTime(); when != 0 {
		return max(when-bubble.now, 1)
	}
	return 0
}
