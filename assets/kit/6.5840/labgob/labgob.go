// Package labgob stands in for the lab's package of that name. It is encoding/gob, with a warning about the fields
// that gob silently leaves out.
package labgob

import (
	"encoding/gob"
	"fmt"
	"io"
	"os"
	"reflect"
	"sync"
)

type LabEncoder struct{ encoder *gob.Encoder }
type LabDecoder struct{ decoder *gob.Decoder }

func NewEncoder(w io.Writer) *LabEncoder { return &LabEncoder{gob.NewEncoder(w)} }
func NewDecoder(r io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(r)} }

func Register(value interface{})                  { gob.Register(value) }
func RegisterName(name string, value interface{}) { gob.RegisterName(name, value) }

func (e *LabEncoder) Encode(value interface{}) error { return e.EncodeValue(reflect.ValueOf(value)) }
func (d *LabDecoder) Decode(into interface{}) error  { return d.decoder.Decode(into) }

func (e *LabEncoder) EncodeValue(value reflect.Value) error {
	if value.IsValid() {
		warnOfUnexportedFields(value.Type())
	}
	return e.encoder.EncodeValue(value)
}

var seenTypes sync.Map

func warnOfUnexportedFields(t reflect.Type) {
	_, seen := seenTypes.LoadOrStore(t, true)
	if seen || t.Implements(reflect.TypeOf((*gob.GobEncoder)(nil)).Elem()) {
		return
	}
	switch t.Kind() {
	case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map:
		warnOfUnexportedFields(t.Elem())
	case reflect.Struct:
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.IsExported() {
				warnOfUnexportedFields(field.Type)
			} else {
				fmt.Fprintf(os.Stderr, "labgob: %s.%s is in lower case, so it is neither sent nor persisted\n",
					t.Name(), field.Name)
			}
		}
	}
}
