// The program of a server in the tests of Raft.

package main

import (
	"os"

	"6.5840/raft"
	"6.5840/tester1"
)

func main() { tester.InitDaemon(os.Args[1:], raft.NewServer) }
