// Package tester replaces the course's package tester1, whose persister is copied next to this
// file. Annotations decorate a timeline that only the course's tests draw, so here they do nothing.
package tester

import "time"

func Annotate(_, _, _ string)                                 {}
func AnnotatePoint(_, _, _ string)                            {}
func AnnotatePointColor(_, _, _, _ string)                    {}
func AnnotateInterval(_ string, _ int64, _, _ string)         {}
func AnnotateIntervalColor(_ string, _ int64, _, _, _ string) {}
func AnnotateContinuous(_, _, _ string)                       {}
func AnnotateContinuousColor(_, _, _, _ string)               {}
func AnnotateContinuousEnd(_ string)                          {}
func AnnotateInfo(_, _ string)                                {}
func AnnotateInfoInterval(_ int64, _, _ string)               {}
func AnnotateCheckerBegin(_ string)                           {}
func AnnotateCheckerEnd(_, _, _ string)                       {}
func AnnotateCheckerSuccess(_, _ string)                      {}
func AnnotateCheckerFailure(_, _ string)                      {}
func AnnotateCheckerNeutral(_, _ string)                      {}
func AnnotateCheckerFailureBeforeExit(_, _ string)            {}
func PostAnnotatorInfoInterval(_ int64, _, _ string)          {}

func GetAnnotateTimestamp() int64  { return time.Now().UnixNano() }
func GetAnnotatorTimestamp() int64 { return time.Now().UnixNano() }

// Only the course's tests use the rest.

func AnnotateTest(_ string, _ int)     {}
func AnnotateConnection(_ []bool)      {}
func AnnotateTwoPartitions(_, _ []int) {}
func AnnotateClearFailure()            {}
func AnnotateShutdown(_ []int)         {}
func AnnotateShutdownAll()             {}
func AnnotateRestart(_ []int)          {}
func AnnotateRestartAll()              {}

type timeline struct{}

func (timeline) cleanup(_ bool, _ string) {}

var annotation timeline
