// Package adapter has no code. Its folders turn a lab, which is a student's Raft in Go for MIT
// 6.5840, into a program that the command `stress` can run. apps/stress/lab/copy.ts copies them
// next to the lab. The program's messages end up in a recording, in which the judge
// (apps/stress/judge) looks for violations of Raft's rules.
//
// In real time, each server is a process. These packages must also build with an old version
// of Go (see go.mod). Read them in this order:
//   - node is the entry point of a server.
//   - service is the key-value store on top of Raft.
//   - labrpc, rpc, and wire turn Raft's calls into JSON messages.
//   - disk saves Raft's persistent state in files.
//   - lines finds the lines of the student's code that are behind a message.
//   - tester has stubs for the course's annotation functions.
//
// In virtual time, all servers share one process, and a seed decides the schedule. These packages
// are in virtual/, and need Go 1.22:
//   - sim has the clock, the servers' goroutines, and the recording.
//   - runtime has the scheduler that is added to Go's runtime, and check tests that it is
//     deterministic.
//   - scenario runs our own faults and clients.
//   - course runs and records one of the course's tests.
//   - sync, testing, exec, and sockrpc replace packages that the lab or the course's tests import.
package adapter
