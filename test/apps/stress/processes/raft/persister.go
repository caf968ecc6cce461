// Takes the place of the test lab's own Persister.

package raft

import "6.5840/tester1"

type Persister = tester.Persister
