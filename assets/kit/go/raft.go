// A skeleton for `go build raft.go && raftarium check -- ./raft`. It has nothing of Raft: write that in start and
// receive. One loop handles one thing at a time. Print only to standard error, and start no goroutines.
package main

import ("bufio"; "encoding/json"; "log"; "math/rand"; "os"; "sort")

type Body = map[string]any // numbers arrive as float64
type Message struct { Src string; Body Body; Now int `json:"now_ms"` }
type timer struct { name string; due int; then func() }

var (
	id string; peers []string; now, lastID int; random *rand.Rand
	timers []timer; saves = map[int]func(){}; out = bufio.NewWriter(os.Stdout)
)

// init has election_timeout_ms, heartbeat_ms and saved. If it has snapshot_entries, take snapshots.
func start(init Body) { log.Println("started with", init["saved"]) }

// Gets read, write and cas from clients, and your own messages from peers.
func receive(m Message) {
	if t := m.Body["type"]; t == "read" || t == "write" || t == "cas" {
		reply(m, Body{"type": "error", "code": 11, "text": "not the leader"})
	}
}

func send(dest string, body Body) { json.NewEncoder(out).Encode(Body{"src": id, "dest": dest, "body": body}) }
func reply(to Message, body Body) { body["in_reply_to"] = to.Body["msg_id"]; send(to.Src, body) }
func tell(event string, fields Body) { fields["type"] = event; send("lab", fields) }

// The event is snapshot_taken or snapshot_restored. Equal states give equal texts, because Marshal sorts a map's keys.
func tellSnapshot(event string, index, logTerm int, state any) {
	text, _ := json.Marshal(state)
	tell(event, Body{"index": index, "log_term": logTerm, "state": string(text)})
}

// Calls then when the value is durable. After a restart it is in init["saved"].
func save(key string, value any, then func()) {
	lastID++
	saves[lastID] = then
	send("disk", Body{"type": "save", "msg_id": lastID, "key": key, "value": value})
}

// Replaces the timer of this name.
func setTimer(name string, afterMs int, then func()) {
	kept := []timer{{name, now + afterMs, then}}
	for _, t := range timers { if t.name != name { kept = append(kept, t) } }
	sort.SliceStable(kept, func(a, b int) bool { return kept[a].due < kept[b].due })
	timers = kept
}

func main() {
	log.SetFlags(0)
	for in := json.NewDecoder(os.Stdin); ; {
		var m Message
		if in.Decode(&m) != nil { return }
		now = m.Now
		switch m.Body["type"] {
		case "init":
			id, now = m.Body["node_id"].(string), int(m.Body["now_ms"].(float64))
			random = rand.New(rand.NewSource(int64(m.Body["seed"].(float64))))
			for _, other := range m.Body["node_ids"].([]any) { if other != id { peers = append(peers, other.(string)) } }
			reply(m, Body{"type": "init_ok", "tick": true})
			out.Flush()
			start(m.Body)
		case "tick":
			for len(timers) > 0 && timers[0].due <= now { t := timers[0]; timers = timers[1:]; t.then() }
			next := now + 1000
			if len(timers) > 0 { next = timers[0].due }
			reply(m, Body{"type": "tick_ok", "next_ms": next})
			out.Flush()
		case "save_ok":
			saved := int(m.Body["in_reply_to"].(float64))
			saves[saved]()
			delete(saves, saved)
		default:
			receive(m)
		}
	}
}
