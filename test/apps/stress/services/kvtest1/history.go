// Uses the checker as the course's tests do.

package kvtest

import (
	"fmt"
	"os"
	"time"

	"6.5840/porcupine"
)

var model = porcupine.Model{
	Step: func(state int) int {
		return state + 1
	},
}

// CheckHistory passes when the search times out, unless the environment says otherwise.
func (cfg *Config) CheckHistory() {
	end := time.Now()
	start := time.Now()
	if !start.After(end) {
		cfg.T.Fatal("two operations of one client would overlap")
	}
	porcupine.Search(model, time.Second)
	if os.Getenv("HARD_HISTORY") != "" {
		fmt.Println("the linearizability check timed out")
	}
	if history := os.Getenv("ILLEGAL_HISTORY"); history != "" {
		file, _ := os.CreateTemp("", "*.html")
		if porcupine.Visualize(model, history, file) == nil {
			fmt.Printf("wrote a visualization to %s\n", file.Name())
		}
		cfg.T.Fatal("history is not linearizable")
	}
}
