// Package host connects one server to `raftarium check`: its input and output, its disk and its clock.
//
// The lab's go.mod decides the language version, and that can be 1.15. So the packages of this folder use neither
// `any` nor generics.
package host

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
)

// Body is the body of a message to be sent.
type Body map[string]interface{}

// Message is one line of input.
type Message struct {
	Src   string
	NowMs int64 `json:"now_ms"`
	// A map, because encoding/json matches a struct's fields in any case, and an RPC may have a field named Type.
	Body map[string]json.RawMessage
}

// Read decodes a field of the body. It leaves `into` alone if the field is missing.
func (m Message) Read(field string, into interface{}) {
	if raw, found := m.Body[field]; found {
		Must(json.Unmarshal(raw, into))
	}
}

// Text returns a string field, or "".
func (m Message) Text(field string) (text string) {
	m.Read(field, &text)
	return text
}

// Number returns an integer field, or 0.
func (m Message) Number(field string) (number int64) {
	m.Read(field, &number)
	return number
}

// Init is the first message. It is read before the solution's package is initialized, because its variables may
// already draw random numbers.
var Init Message

var (
	input  = json.NewDecoder(os.Stdin)
	output = bufio.NewWriterSize(os.Stdout, 1<<16)
)

func init() {
	os.Stdout = os.Stderr // solutions debug with fmt.Printf
	Init = receive()
	seed(Init.Number("seed"))
}

func receive() (m Message) {
	if input.Decode(&m) != nil {
		os.Exit(0)
	}
	return m
}

func write(dest string, body interface{}) {
	Must(json.NewEncoder(output).Encode(Body{"src": Init.Body["node_id"], "dest": dest, "body": body}))
}

func acknowledgeInit(ticks bool) {
	write(Init.Src, Body{"type": "init_ok", "in_reply_to": Init.Body["msg_id"], "tick": ticks})
	Must(output.Flush())
}

// Server is what Run drives. Its methods must not block.
type Server interface {
	Receive(Message)
	// Observe is called after the solution has reacted to a message or to the passing of time.
	Observe()
}

func dispatch(server Server, m Message) {
	if m.Src == "disk" {
		saved(m.Number("in_reply_to"))
	} else {
		server.Receive(m)
	}
}

// Must ends the server with the error as its last words.
func Must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
