// A stand-in for the lab's simulated disk.

package tester

import "sync"

// Persister holds the bytes that survive a crash. It shares no memory with its callers.
type Persister struct {
	lock          sync.Mutex
	savedState    []byte
	savedSnapshot []byte
}

func MakePersister() *Persister { return new(Persister) }

// Save replaces the state and the snapshot in one atomic step.
func (p *Persister) Save(state []byte, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.savedState, p.savedSnapshot = duplicate(state), duplicate(snapshot)
}

// Copy returns an independent Persister with the same contents.
func (p *Persister) Copy() *Persister {
	state, snapshot := p.contents()
	return &Persister{savedState: state, savedSnapshot: snapshot}
}

func (p *Persister) ReadRaftState() []byte {
	state, _ := p.contents()
	return state
}

func (p *Persister) ReadSnapshot() []byte {
	_, snapshot := p.contents()
	return snapshot
}

func (p *Persister) RaftStateSize() int { return len(p.ReadRaftState()) }
func (p *Persister) SnapshotSize() int  { return len(p.ReadSnapshot()) }

func (p *Persister) contents() (state []byte, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	return duplicate(p.savedState), duplicate(p.savedSnapshot)
}

func duplicate(data []byte) []byte { return append([]byte{}, data...) }
