package main

import (
	"reflect"

	"6.5840/host"
	"6.5840/labrpc"
	raft "6.5840/raft"
	"6.5840/raftapi"
)

// solution is the part of Raft's interface that all years of the lab share.
type solution interface {
	GetState() (term int, isLeader bool)
	Start(command interface{}) (index int, term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// makeSolution calls Make, and returns a function that receives from applyCh. It uses reflection because ApplyMsg was
// the solution's own type until 2024, to which students add fields.
func makeSolution(peers []*labrpc.ClientEnd, me int, persister *host.Persister) (solution, func() (raftapi.ApplyMsg, bool)) {
	makeRaft := reflect.ValueOf(raft.Make)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	made := makeRaft.Call([]reflect.Value{
		reflect.ValueOf(peers), reflect.ValueOf(me), reflect.ValueOf(persister), applyCh})
	return made[0].Interface().(solution), func() (m raftapi.ApplyMsg, isOpen bool) {
		theirs, isOpen := applyCh.Recv()
		ours := reflect.ValueOf(&m).Elem()
		for i := 0; i < ours.NumField(); i++ {
			if field := theirs.FieldByName(ours.Type().Field(i).Name); field.IsValid() {
				ours.Field(i).Set(field.Convert(ours.Field(i).Type()))
			}
		}
		return m, isOpen
	}
}

// mayInstall tells whether the service switches to a snapshot from applyCh.
func mayInstall(raft solution, m raftapi.ApplyMsg) bool {
	old, isOld := raft.(interface {
		CondInstallSnapshot(term int, index int, snapshot []byte) bool
	})
	return !*asksToInstall || !isOld || old.CondInstallSnapshot(m.SnapshotTerm, m.SnapshotIndex, m.Snapshot)
}
