// Package tester is a tiny tester of our own that starts a process for each server, with the lines that the hooks for 2026 look for.
// It has no package sockrpc, because stress brings its own.
package tester

import (
	"fmt"
	"math/rand"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

const Servers = 3

type Config struct {
	IsCutOff    [Servers]bool
	Sockets     [Servers]*sockrpc.RPCClnt
	program     string
	servernames []string
	commands    [Servers]*exec.Cmd
	saved       [Servers]Saved
}

func MakeConfig(program string) *Config {
	cfg := &Config{program: program, servernames: []string{"server-7-0", "server-7-1", "server-7-2"}}
	sockrpc.NewRPCSrv("tester").AddService(&TesterRPC{cfg})
	for i := range cfg.servernames {
		cfg.Start(i)
	}
	return cfg
}

func (sg *Config) Start(i int) {
	socket := fmt.Sprint(rand.Int63())
	command := runDaemon(sg.program, fmt.Sprint(i), socket)
	sg.commands[i], sg.Sockets[i] = command, sockrpc.NewRPCClnt("tester", socket)
}

func runDaemon(program string, args ...string) *exec.Cmd {
	cwd, err := os.Getwd()
	command := exec.Command(filepath.Join(cwd, "../main", program), args...)
	if err != nil || command.Start() != nil {
		panic("no process")
	}
	return command
}

func (cfg *Config) Kill(i int) {
	cfg.saved[i] = Saved{}
	cfg.Sockets[i].RPCMarshall("DaemonSrv.Fetch", i, &cfg.saved[i])
	cfg.commands[i].Process.Kill()
}

// Deliver is the last leg of a call, and all of a client's.
func (cfg *Config) Deliver(to int, method string, args []byte) ([]byte, bool) {
	time.Sleep(time.Duration(1+rand.Intn(10)) * time.Millisecond)
	if cfg.IsCutOff[to] || cfg.Sockets[to] == nil {
		return nil, false
	}
	return cfg.Sockets[to].RPC(method, args)
}

type TesterRPC struct{ cfg *Config }

// Parcel is a call between two servers, or its reply.
type Parcel struct {
	From, To int
	Method   string
	Bytes    []byte
	OK       bool
}

func (t *TesterRPC) Load(server int, reply *Saved) { *reply = t.cfg.saved[server] }

func (t *TesterRPC) Forward(call *Parcel, reply *Parcel) {
	reply.Bytes, reply.OK = labrpc.Carry(call.Bytes, func() ([]byte, bool) {
		if t.cfg.IsCutOff[call.From] {
			return nil, false
		}
		return t.cfg.Deliver(call.To, call.Method, call.Bytes)
	})
}
