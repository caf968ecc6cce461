// Package disk keeps what Raft has saved in files that outlive the process.
//
// Two files take turns, and each has a version and a checksum. If the process is killed in the
// middle of a write, the other file is still whole. Renaming a new file over the old one would be
// simpler, but some file systems then write it out at once, and this happens for most messages.
package disk

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io/ioutil"
	"os"
	"path/filepath"
	"sync"
)

// A file has a header of four 32-bit numbers, then Raft's state, and then the snapshot. The first
// number is the checksum of everything after it.
const (
	versionOffset        = 4
	stateLengthOffset    = 8
	snapshotLengthOffset = 12
	headerSize           = 16
)

// Persister is the student's version of the course's in-memory store for Raft's state.
// apps/stress/lab/copy.ts adds this method to it. Some students change how their persister saves,
// so replacing it would break their Raft.
type Persister interface {
	AdapterAccess(use func(state, snapshot *[]byte))
}

var (
	mu        sync.Mutex
	persister Persister
	files     []*os.File
	byteOrder = binary.BigEndian

	// The contents of the newest intact file.
	version         uint32
	state, snapshot []byte
)

// Open fills the persister with what was last written to the folder, and returns the snapshot.
// Without a folder, nothing is kept.
func Open(folder string, p Persister) (savedSnapshot []byte, err error) {
	mu.Lock()
	defer mu.Unlock()
	persister = p
	if folder == "" {
		return nil, nil
	}

	if err := os.MkdirAll(folder, 0777); err != nil {
		return nil, err
	}
	for _, name := range []string{"persister-0", "persister-1"} {
		file, err := os.OpenFile(filepath.Join(folder, name), os.O_RDWR|os.O_CREATE, 0666)
		if err != nil {
			return nil, err
		}
		data, err := ioutil.ReadAll(file)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
		adoptIfNewer(data)
	}

	p.AdapterAccess(func(raftState, raftSnapshot *[]byte) {
		*raftState, *raftSnapshot = append([]byte(nil), state...), append([]byte(nil), snapshot...)
	})
	return snapshot, nil
}

// adoptIfNewer takes over a file's contents if they are intact, and the newest so far.
func adoptIfNewer(data []byte) {
	if len(data) < headerSize {
		return
	}
	fileVersion := byteOrder.Uint32(data[versionOffset:])
	if fileVersion <= version {
		return
	}

	// Files are overwritten but not truncated, so older bytes may follow the end.
	stateEnd := headerSize + int64(byteOrder.Uint32(data[stateLengthOffset:]))
	end := stateEnd + int64(byteOrder.Uint32(data[snapshotLengthOffset:]))
	isIntact := end <= int64(len(data)) &&
		crc32.ChecksumIEEE(data[versionOffset:end]) == byteOrder.Uint32(data)
	if isIntact {
		version, state, snapshot = fileVersion, data[headerSize:stateEnd], data[stateEnd:end]
	}
}

// HasSnapshot reports whether Raft has saved a snapshot.
func HasSnapshot() (has bool) {
	persister.AdapterAccess(func(_, raftSnapshot *[]byte) { has = len(*raftSnapshot) > 0 })
	return has
}

// Flush writes what Raft has saved, if it has changed. Doing so before each message is enough,
// because until then nobody can tell whether a crash came before or after the save. It doesn't
// call fsync, because a crash kills the process, and not the machine.
func Flush() error {
	mu.Lock()
	defer mu.Unlock()
	if files == nil {
		return nil
	}

	var data []byte // It stays nil if nothing has changed.
	persister.AdapterAccess(func(raftState, raftSnapshot *[]byte) {
		if !bytes.Equal(*raftState, state) || !bytes.Equal(*raftSnapshot, snapshot) {
			stateEnd := headerSize + len(*raftState)
			data = make([]byte, headerSize, stateEnd+len(*raftSnapshot))
			data = append(append(data, *raftState...), *raftSnapshot...)
			state, snapshot = data[headerSize:stateEnd], data[stateEnd:]
		}
	})
	if data == nil {
		return nil
	}

	version++
	byteOrder.PutUint32(data[versionOffset:], version)
	byteOrder.PutUint32(data[stateLengthOffset:], uint32(len(state)))
	byteOrder.PutUint32(data[snapshotLengthOffset:], uint32(len(snapshot)))
	byteOrder.PutUint32(data, crc32.ChecksumIEEE(data[versionOffset:]))
	// Even and odd versions have their own file, so this never overwrites the previous version.
	_, err := files[version%2].WriteAt(data, 0)
	return err
}
