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

// A file starts with four numbers: the checksum of the rest, the version, and the two lengths.
const headerSize = 16

// Persister is the student's own, to which copy.ts adds this method. Some students change how it
// saves, so one of ours would break their Raft.
type Persister interface {
	AdapterAccess(use func(state, snapshot *[]byte))
}

var (
	mu        sync.Mutex
	persister Persister
	files     []*os.File
	order     = binary.BigEndian

	// What is on disk.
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
	p.AdapterAccess(func(itsState, itsSnapshot *[]byte) {
		*itsState, *itsSnapshot = append([]byte(nil), state...), append([]byte(nil), snapshot...)
	})
	return snapshot, nil
}

func adoptIfNewer(data []byte) {
	if len(data) < headerSize || order.Uint32(data[4:]) <= version {
		return
	}
	middle := headerSize + int64(order.Uint32(data[8:]))
	end := middle + int64(order.Uint32(data[12:]))
	if end <= int64(len(data)) && crc32.ChecksumIEEE(data[4:end]) == order.Uint32(data) {
		version, state, snapshot = order.Uint32(data[4:]), data[headerSize:middle], data[middle:end]
	}
}

// HasSnapshot reports whether Raft has saved a snapshot.
func HasSnapshot() (has bool) {
	persister.AdapterAccess(func(_, itsSnapshot *[]byte) { has = len(*itsSnapshot) > 0 })
	return has
}

// Flush writes what Raft has saved, if it has changed. Doing so before each message is enough,
// because until then nobody can tell whether a crash came before or after the save. It doesn't
// sync: only the process ever dies.
func Flush() error {
	mu.Lock()
	defer mu.Unlock()
	if files == nil {
		return nil
	}
	var data []byte
	persister.AdapterAccess(func(itsState, itsSnapshot *[]byte) {
		if !bytes.Equal(*itsState, state) || !bytes.Equal(*itsSnapshot, snapshot) {
			middle := headerSize + len(*itsState)
			data = make([]byte, headerSize, middle+len(*itsSnapshot))
			data = append(append(data, *itsState...), *itsSnapshot...)
			state, snapshot = data[headerSize:middle], data[middle:]
		}
	})
	if data == nil {
		return nil
	}
	version++
	order.PutUint32(data[4:], version)
	order.PutUint32(data[8:], uint32(len(state)))
	order.PutUint32(data[12:], uint32(len(snapshot)))
	order.PutUint32(data, crc32.ChecksumIEEE(data[4:]))
	_, err := files[version%2].WriteAt(data, 0)
	return err
}
