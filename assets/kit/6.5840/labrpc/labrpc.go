// Package labrpc stands in for the lab's package of that name. A call and its reply are two messages on Raftarium's
// network, which may lose, delay and reorder them.
package labrpc

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"

	"6.5840/host"
	"6.5840/labgob"
)

// Call returns false if no reply has come after this time.
const callTimeout = 2 * time.Second

// ClientEnd is the way to one server.
type ClientEnd struct {
	server string
	onSend func(kind string)
}

// Endpoint is one server's side of the network.
type Endpoint struct {
	// OnSend is called with the type of each outgoing message, such as "RequestVote" or "RequestVoteReply".
	OnSend func(kind string)
}

// Dial returns the end for a server, such as "n2".
func (e Endpoint) Dial(server string) *ClientEnd { return &ClientEnd{server, e.OnSend} }

var calls = struct {
	sync.Mutex
	lastID  int64
	replies map[int64]chan []byte
}{
	// A reply to a call from before a crash must not match a call of this life.
	lastID:  host.Init.Number("seed") * 1e6,
	replies: map[int64]chan []byte{},
}

// Call runs a handler such as "Raft.AppendEntries" on the server, and returns whether its reply has arrived.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	replied := make(chan []byte, 1)
	calls.Lock()
	calls.lastID++
	id := calls.lastID
	calls.replies[id] = replied
	calls.Unlock()

	e.send(method[strings.LastIndex(method, ".")+1:], "msg_id", id, args)
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case payload := <-replied:
		decode(payload, reply)
		return true
	case <-timeout.C:
		takeCall(id)
		return false
	}
}

// takeCall returns nil if the call has ended.
func takeCall(id int64) chan []byte {
	calls.Lock()
	defer calls.Unlock()
	replied := calls.replies[id]
	delete(calls.replies, id)
	return replied
}

// Deliver passes a reply to its call, or runs the service's handler for a request. A nil service drops requests.
func (e Endpoint) Deliver(service interface{}, m host.Message) {
	var payload []byte
	m.Read("gob", &payload)
	if id := m.Number("in_reply_to"); id != 0 {
		if replied := takeCall(id); replied != nil {
			replied <- payload
		}
	} else if service != nil {
		go e.handle(service, m, payload)
	}
}

func (e Endpoint) handle(service interface{}, m host.Message, payload []byte) {
	name := m.Text("type")
	handler := reflect.ValueOf(service).MethodByName(name)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Ptr {
		host.Must(fmt.Errorf("labrpc: expected an exported method %s(args, *reply) of %T", name, service))
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(payload, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), reply})
	e.Dial(m.Src).send(name+"Reply", "in_reply_to", m.Number("msg_id"), reply.Interface())
}

// The receiver decodes only the field "gob", so that a value arrives exactly as it would in the lab. The struct's own
// fields are repeated as JSON for the people who read the run.
func (e *ClientEnd) send(kind, idField string, id int64, value interface{}) {
	var payload, body bytes.Buffer
	host.Must(labgob.NewEncoder(&payload).Encode(value))
	fmt.Fprintf(&body, `{"type":%q,%q:%d`, kind, idField, id)
	add := func(name string, value interface{}) {
		if text, err := json.Marshal(value); err == nil {
			fmt.Fprintf(&body, `,%q:%s`, name, text)
		}
	}
	if fields := reflect.Indirect(reflect.ValueOf(value)); fields.Kind() == reflect.Struct {
		for i := 0; i < fields.NumField(); i++ {
			if field := fields.Type().Field(i); field.IsExported() {
				add(field.Name, fields.Field(i).Interface())
			}
		}
	}
	add("gob", payload.Bytes())
	body.WriteByte('}')
	e.onSend(kind)
	host.Send(e.server, json.RawMessage(body.Bytes()))
}

func decode(payload []byte, into interface{}) {
	host.Must(labgob.NewDecoder(bytes.NewReader(payload)).Decode(into))
}
