//go:build virtualtime

// testing/synctest needs the timers of Go 1.23, whatever version the lab's go.mod names.
//go:debug asynctimerchan=0

package main
