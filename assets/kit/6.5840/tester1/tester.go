// Package tester stands in for the parts of the lab's tester that a solution has used since 2025.
package tester

import (
	"fmt"
	"os"
	"time"

	"6.5840/host"
)

type Persister = host.Persister

// Annotate prints to standard error, so the annotation appears in the story of the run.
func Annotate(tag, description, details string) {
	fmt.Fprintf(os.Stderr, "%s: %s (%s)\n", tag, description, details)
}

// The lab's other annotations differ only in how its own viewer draws them.

func AnnotateInfo(description, details string)                  { Annotate("info", description, details) }
func AnnotateInfoInterval(_ int64, description, details string) { AnnotateInfo(description, details) }
func AnnotatePointColor(tag, description, details, _ string)    { Annotate(tag, description, details) }
func AnnotateContinuous(tag, description, details string)       { Annotate(tag, description, details) }
func AnnotateContinuousColor(tag, description, details, _ string) {
	Annotate(tag, description, details)
}
func AnnotateContinuousEnd(string) {}
func AnnotateInterval(tag string, _ int64, description, details string) {
	Annotate(tag, description, details)
}
func AnnotateIntervalColor(tag string, _ int64, description, details, _ string) {
	Annotate(tag, description, details)
}

func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }

// Later versions of the lab also have these names.

func AnnotatePoint(tag, description, details string) { Annotate(tag, description, details) }
func GetAnnotatorTimestamp() int64                   { return GetAnnotateTimestamp() }
func PostAnnotatorInfoInterval(start int64, description, details string) {
	AnnotateInfoInterval(start, description, details)
}
