// Package raft is a solution for the interface of MIT 6.5840, written from Figures 2 and 13 of the Raft paper.
// The variable MISTAKE of the environment plants a mistake. go_lab.py derives the layout before 2025 from this file.
package raft

import (
	"bytes"
	"math/rand"
	"os"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

var mistake = os.Getenv("MISTAKE")

const (
	heartbeat = 100 * time.Millisecond
	nobody    = -1
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type Entry struct {
	Term    int
	Command interface{}
}

type persistent struct {
	Term, VotedFor int
	Base           int     // the last index in the snapshot
	Log            []Entry // Log[0] stands for the entry at Base
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	committed *sync.Cond

	persistent
	snapshot    []byte
	role        role
	deadline    time.Time // of the election timer; for a leader, of the next heartbeat
	commit      int
	next, match []int
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, snapshot: persister.ReadSnapshot()}
	rf.committed = sync.NewCond(&rf.mu)
	if labgob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&rf.persistent) != nil {
		rf.persistent = persistent{VotedFor: nobody, Log: []Entry{{}}}
	}
	rf.commit = rf.Base
	rf.resetTimer()
	go rf.ticker()
	go rf.applier(applyCh, rf.Base)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.Term, rf.role == leader
}

func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return 0, rf.Term, false
	}
	rf.Log = append(rf.Log, Entry{rf.Term, command})
	rf.persist()
	rf.advanceCommit()
	rf.broadcast()
	return rf.last(), rf.Term, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.Base {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) last() int            { return rf.Base + len(rf.Log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.Log[index-rf.Base].Term }

func (rf *Raft) persist() {
	var state bytes.Buffer
	if err := labgob.NewEncoder(&state).Encode(rf.persistent); err != nil {
		panic(err)
	}
	if mistake == "snapshot_erased" && rf.Base < rf.last() {
		rf.persister.Save(state.Bytes(), nil)
		return
	}
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

// compact keeps the entries after the snapshot only if the log agrees with it (Figure 13, step 6).
func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index < rf.last() && rf.termAt(index) == term {
		log = append(log, rf.Log[index-rf.Base+1:]...)
	}
	rf.Base, rf.Log, rf.snapshot = index, log, snapshot
	rf.persist()
}

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

func (rf *Raft) seeTerm(term int) {
	if term <= rf.Term {
		return
	}
	if rf.role == leader {
		rf.resetTimer()
	}
	rf.Term, rf.VotedFor, rf.role = term, nobody, follower
	rf.persist()
}

// followLeader returns false if the sender's term is over.
func (rf *Raft) followLeader(term int) bool {
	rf.seeTerm(term)
	if term < rf.Term {
		return false
	}
	rf.role = follower
	rf.resetTimer()
	return true
}

func (rf *Raft) commitUpTo(index int) {
	if index > rf.commit {
		rf.commit = index
		rf.committed.Signal()
	}
}

func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
		if isDue := !time.Now().Before(rf.deadline); isDue && rf.role == leader {
			rf.broadcast()
		} else if isDue {
			rf.startElection()
		}
		wait := time.Until(rf.deadline)
		rf.mu.Unlock()
		if wait > heartbeat {
			wait = heartbeat
		}
		time.Sleep(wait)
	}
}

func (rf *Raft) applier(applyCh chan raftapi.ApplyMsg, applied int) {
	for {
		rf.mu.Lock()
		for applied >= rf.commit {
			rf.committed.Wait()
		}
		var m raftapi.ApplyMsg
		if applied < rf.Base {
			applied = rf.Base
			m = raftapi.ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: applied, SnapshotTerm: rf.termAt(applied)}
		} else {
			applied++
			m = raftapi.ApplyMsg{CommandValid: true, Command: rf.Log[applied-rf.Base].Command, CommandIndex: applied}
		}
		rf.mu.Unlock()
		applyCh <- m
	}
}

type Reply struct {
	Term      int
	Success   bool
	RetryFrom int
}

// call runs onReply under the lock, unless the term has ended meanwhile.
func (rf *Raft) call(peer int, method string, args interface{}, onReply func(Reply)) {
	term := rf.Term
	go func() {
		var reply Reply
		if !rf.peers[peer].Call(method, args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.seeTerm(reply.Term); rf.Term == term {
			onReply(reply)
		}
	}()
}

type RequestVoteArgs struct{ Term, Candidate, LastIndex, LastTerm int }

func (rf *Raft) startElection() {
	rf.Term, rf.VotedFor, rf.role = rf.Term+1, rf.me, candidate
	rf.persist()
	rf.resetTimer()
	votes := 0
	count := func(reply Reply) {
		if reply.Success {
			votes++
		}
		if rf.role == candidate && 2*votes > len(rf.peers) {
			rf.becomeLeader()
		}
	}
	count(Reply{Success: true})
	for peer := range rf.peers {
		if peer != rf.me {
			rf.call(peer, "Raft.RequestVote", &RequestVoteArgs{rf.Term, rf.me, rf.last(), rf.termAt(rf.last())}, count)
		}
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.seeTerm(args.Term)
	reply.Term = rf.Term
	lastTerm := rf.termAt(rf.last())
	isUpToDate := args.LastTerm > lastTerm || args.LastTerm == lastTerm && args.LastIndex >= rf.last()
	if mistake == "logs_not_compared" {
		isUpToDate = true
	}
	if args.Term == rf.Term && isUpToDate && (rf.VotedFor == nobody || rf.VotedFor == args.Candidate) {
		rf.VotedFor, reply.Success = args.Candidate, true
		rf.persist()
		rf.resetTimer()
	}
}

func (rf *Raft) becomeLeader() {
	rf.role, rf.next, rf.match = leader, make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.next[peer] = rf.last() + 1
	}
	rf.broadcast()
}

func (rf *Raft) broadcast() {
	rf.deadline = time.Now().Add(heartbeat)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

type AppendEntriesArgs struct {
	Term, PrevIndex, PrevTerm, Commit int
	Entries                           []Entry
}

type InstallSnapshotArgs struct {
	Term, LastIndex, LastTerm int
	Data                      []byte
}

func (rf *Raft) replicate(peer int) {
	prev, end := rf.next[peer]-1, rf.last()
	onReply := func(reply Reply) {
		if reply.Success && end > rf.match[peer] {
			rf.match[peer], rf.next[peer] = end, end+1
			rf.advanceCommit()
		} else if !reply.Success && rf.next[peer] == prev+1 && mistake != "next_never_lowered" {
			rf.next[peer] = reply.RetryFrom
			rf.replicate(peer)
		}
	}
	if prev < rf.Base {
		end = rf.Base
		rf.call(peer, "Raft.InstallSnapshot", &InstallSnapshotArgs{rf.Term, end, rf.termAt(end), rf.snapshot}, onReply)
		return
	}
	entries := append([]Entry(nil), rf.Log[prev-rf.Base+1:]...)
	rf.call(peer, "Raft.AppendEntries", &AppendEntriesArgs{rf.Term, prev, rf.termAt(prev), rf.commit, entries}, onReply)
}

// Only an entry of the current term commits by counting (§5.4.2).
func (rf *Raft) advanceCommit() {
	rf.match[rf.me] = rf.last()
	for index := rf.last(); index > rf.commit && rf.termAt(index) == rf.Term; index-- {
		copies := 0
		for _, match := range rf.match {
			if match >= index {
				copies++
			}
		}
		if 2*copies > len(rf.peers) {
			rf.commitUpTo(index)
		}
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.followLeader(args.Term)
	reply.Term = rf.Term
	if !isCurrent {
		return
	}
	// Entries in the snapshot are committed, so they match.
	if args.PrevIndex > rf.last() || args.PrevIndex > rf.Base && rf.termAt(args.PrevIndex) != args.PrevTerm {
		reply.RetryFrom = rf.commit + 1
		return
	}
	index, isChanged := args.PrevIndex, false
	for _, entry := range args.Entries {
		if index++; index <= rf.Base || index <= rf.last() && rf.termAt(index) == entry.Term {
			continue
		}
		if mistake == "conflict_kept" && index <= rf.last() {
			continue
		}
		rf.Log, isChanged = append(rf.Log[:index-rf.Base], entry), true
	}
	if isChanged && mistake != "entries_not_saved" {
		rf.persist()
	}
	if args.Commit < index {
		index = args.Commit
	}
	rf.commitUpTo(index)
	reply.Success = true
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.followLeader(args.Term)
	reply.Term = rf.Term
	if reply.Success && args.LastIndex > rf.commit {
		rf.compact(args.LastIndex, args.LastTerm, args.Data)
		rf.commitUpTo(args.LastIndex)
	}
}
