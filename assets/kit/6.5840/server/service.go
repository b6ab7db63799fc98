package main

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"strings"
	"sync"

	"6.5840/host"
	"6.5840/raftapi"
)

// Error codes of the protocol.
const (
	notLeader          = 11
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// The fields of each request, in the order in which they appear in its command.
var operands = map[string][]string{"read": {"key"}, "write": {"key", "value"}, "cas": {"key", "from", "to"}}

// store is the replicated state. Its JSON is the snapshot.
type store struct {
	Index  int               // of the last applied entry
	Values map[string]string // keys and values are JSON
}

// service is the state machine. Reads go through the log too, because the lab's interface has no other way.
type service struct {
	store store // only the goroutine that receives from applyCh uses it

	mu       sync.Mutex
	requests map[string]host.Message // by command, for those that this server has started
	offered  map[string]host.Body    // by snapshot, the event to report if Raft persists it
}

func newService() *service {
	return &service{
		store:    store{Values: map[string]string{}},
		requests: map[string]host.Message{},
		offered:  map[string]host.Body{},
	}
}

// submit starts a command such as `write 1 7 (c3 #5)`. The client and its msg_id make every command unique.
func (s *service) submit(raft solution, request host.Message) {
	command := request.Text("type")
	for _, field := range operands[command] {
		command += " " + string(request.Body[field])
	}
	command += fmt.Sprintf(" (%s #%d)", request.Src, request.Number("msg_id"))
	s.mu.Lock()
	s.requests[command] = request
	s.mu.Unlock()
	leads := false
	if raft != nil {
		_, _, leads = raft.Start(command)
	}
	if !leads {
		s.reply(command, failure(notLeader))
	}
}

func failure(code int) host.Body { return host.Body{"type": "error", "code": code} }

func (s *service) reply(command string, body host.Body) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if request, found := s.requests[command]; found {
		delete(s.requests, command)
		body["in_reply_to"] = request.Body["msg_id"]
		host.Send(request.Src, body)
	}
}

func (s *service) apply(raft solution, m raftapi.ApplyMsg) {
	if m.SnapshotValid {
		if mayInstall(raft, m) {
			s.restore(m.Snapshot)
		}
		return
	}
	if !m.CommandValid {
		return
	}
	command, isOurs := m.Command.(string)
	if !isOurs { // a no-op entry of the solution
		text, _ := json.Marshal(m.Command)
		command = string(text)
	}
	host.Report(host.Body{"type": "committed", "index": m.CommandIndex, "entry": command})
	s.store.Index = m.CommandIndex
	s.reply(command, s.store.execute(command))
	if *snapshotEntries > 0 && m.CommandIndex%*snapshotEntries == 0 {
		snapshot, err := json.Marshal(s.store)
		host.Must(err)
		s.mu.Lock()
		s.offered[string(snapshot)] = snapshotEvent("snapshot_taken", m.CommandIndex, snapshot)
		s.mu.Unlock()
		raft.Snapshot(m.CommandIndex, snapshot)
	}
}

// noteSaved reports a snapshot only now, because Raft may ignore a call of Snapshot.
func (s *service) noteSaved(snapshot []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if event, found := s.offered[string(snapshot)]; found {
		delete(s.offered, string(snapshot))
		host.Report(event)
	}
}

func (s *service) restore(snapshot []byte) {
	var restored store
	if json.Unmarshal(snapshot, &restored) != nil || restored.Values == nil {
		host.Must(fmt.Errorf("expected a snapshot that the service has passed to Snapshot, got %d bytes: %.60q",
			len(snapshot), snapshot))
	}
	s.store = restored
	host.Report(snapshotEvent("snapshot_restored", restored.Index, snapshot))
}

func snapshotEvent(kind string, index int, snapshot []byte) host.Body {
	hash := fnv.New32a()
	hash.Write(snapshot)
	return host.Body{"type": kind, "index": index, "state": fmt.Sprintf("%08x", hash.Sum32())}
}

// execute returns the reply to a command, or nil if no client has sent it.
func (s *store) execute(command string) host.Body {
	kind, rest, _ := strings.Cut(command, " ")
	fields, isKnown := operands[kind]
	if !isKnown {
		return nil
	}
	given := map[string]string{}
	decoder := json.NewDecoder(strings.NewReader(rest))
	for _, field := range fields {
		var value json.RawMessage
		host.Must(decoder.Decode(&value))
		given[field] = string(value)
	}
	old, exists := s.Values[given["key"]]
	switch {
	case kind == "write":
		s.Values[given["key"]] = given["value"]
	case !exists:
		return failure(keyDoesNotExist)
	case kind == "read":
		return host.Body{"type": "read_ok", "value": json.RawMessage(old)}
	case old != given["from"]:
		return failure(preconditionFailed)
	default:
		s.Values[given["key"]] = given["to"]
	}
	return host.Body{"type": kind + "_ok"}
}
