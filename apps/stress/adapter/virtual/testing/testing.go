//go:build faketime && go1.22

// Package testing replaces Go's package in the course's tests, so that a test becomes an ordinary
// program in virtual time. That program ends at its first failure, even one from Errorf.
package testing

import (
	"fmt"

	"lab/adapter/virtual/course"
)

// T has the methods of testing.T that the tests of a lab use.
type T struct{ cleanups []func() }

// TB is for helpers that students have written.
type TB = *T

// Run runs a test or a subtest, and returns only if that passes.
func (*T) Run(_ string, test func(*T)) bool {
	var t T
	test(&t)
	for at := len(t.cleanups) - 1; at >= 0; at-- {
		t.cleanups[at]()
	}
	return true
}

func (t *T) Cleanup(f func()) { t.cleanups = append(t.cleanups, f) }

// Short is false, as without -short.
func Short() bool { return false }

// Verbose is false, as without -v.
func Verbose() bool { return false }

func (*T) Fatalf(format string, args ...interface{}) { course.Fatalf(format, args...) }
func (*T) Errorf(format string, args ...interface{}) { course.Fatalf(format, args...) }
func (*T) Fatal(args ...interface{})                 { course.Fatalf("%s", fmt.Sprintln(args...)) }
func (*T) Error(args ...interface{})                 { course.Fatalf("%s", fmt.Sprintln(args...)) }
func (*T) Fail()                                     { course.Fatalf("the test called Fail") }
func (*T) FailNow()                                  { course.Fatalf("the test called FailNow") }
func (*T) Skipf(format string, args ...interface{})  { course.Skip(fmt.Sprintf(format, args...)) }
func (*T) Skip(args ...interface{})                  { course.Skip(fmt.Sprint(args...)) }
func (*T) SkipNow()                                  { course.Skip("") }
func (*T) Logf(format string, args ...interface{})   { fmt.Println(fmt.Sprintf(format, args...)) }
func (*T) Log(args ...interface{})                   { fmt.Println(args...) }
func (*T) Name() string                              { return course.TestName() }
func (*T) Failed() bool                              { return false }
func (*T) Helper()                                   {}
func (*T) Parallel()                                 {}
