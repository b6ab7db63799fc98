package host

import "sync"

// In the lab, Save is durable when it returns. Raftarium's disk takes time, and a solution must not see that. So Save
// returns at once, and all output waits until the disk has confirmed the saves before it. A crash in between loses
// both the save and the output, just as if the server had crashed a moment earlier.

type line struct {
	dest     string
	body     interface{}
	needSave int64 // the number of the save that must be durable first
}

var outbox struct {
	sync.Mutex
	isOpen        bool
	roles, step   []line // since the last flush
	waiting       []line
	unsaved       *diskState
	sent, durable int64 // numbers of saves
}

// Send queues a message for a server or a client.
func Send(dest string, body interface{}) {
	outbox.Lock()
	defer outbox.Unlock()
	outbox.step = append(outbox.step, line{dest: dest, body: body})
}

// Report queues an event for the judge.
func Report(event Body) { Send("lab", event) }

// ReportRole queues an event ahead of the other output of this step: a new role is noticed only after the solution has
// acted on it. Nothing is printed before the first role, so that `started` is always the first event.
func ReportRole(event Body) {
	outbox.Lock()
	defer outbox.Unlock()
	outbox.isOpen = true
	outbox.roles = append(outbox.roles, line{dest: "lab", body: event})
}

func save(state diskState) {
	outbox.Lock()
	defer outbox.Unlock()
	outbox.unsaved = &state
}

func saved(number int64) {
	outbox.Lock()
	defer outbox.Unlock()
	outbox.durable = number
}

// flush ends a step. Of several saves in one step, only the last goes to the disk.
func flush() {
	outbox.Lock()
	defer outbox.Unlock()
	if !outbox.isOpen {
		return
	}
	if outbox.unsaved != nil {
		outbox.sent++
		write("disk", Body{"type": "save", "msg_id": outbox.sent, "key": "persister", "value": outbox.unsaved})
	}
	for _, l := range append(outbox.roles, outbox.step...) {
		l.needSave = outbox.sent
		outbox.waiting = append(outbox.waiting, l)
	}
	outbox.unsaved, outbox.roles, outbox.step = nil, nil, nil
	for len(outbox.waiting) > 0 && outbox.waiting[0].needSave <= outbox.durable {
		write(outbox.waiting[0].dest, outbox.waiting[0].body)
		outbox.waiting = outbox.waiting[1:]
	}
}
