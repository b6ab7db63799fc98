"""paper_raft.py [MISTAKE]: Raft as in Figures 2 and 13 of the paper, on the skeleton of the course kit."""
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../assets/kit/python"))
from raft import Node  # noqa: E402

MISTAKES = ("vote_not_saved", "old_entries_counted", "timer_reset_by_any_message", "next_never_lowered",
            "answer_before_commit", "always_truncates", "match_from_next", "error_after_append", "stale_reply_counts",
            "vote_reset_in_term", "logs_compared_by_length", "commit_past_new_entries", "read_before_commit",
            "indexes_from_zero", "never_compacts", "snapshot_of_whole_log", "snapshot_never_sent",
            "snapshot_not_applied", "snapshot_state_not_saved", "old_snapshot_installed", "snapshot_term_forgotten",
            "snapshot_shares_state")
MISTAKE = sys.argv[1] if len(sys.argv) > 1 else None
assert MISTAKE is None or MISTAKE in MISTAKES
BATCH = 16  # the most entries in one append_entries
NO_SNAPSHOT = {"index": 0, "term": 0, "store": {}}


def words_of(entry):
    return " ".join(str(entry["op"][name]) for name in ("type", "key", "value", "from", "to") if name in entry["op"])


class Raft(Node):
    def start(self, init):
        self.timeout_ms, self.heartbeat_ms = init["election_timeout_ms"], init["heartbeat_ms"]
        saved = init["saved"].get("state", {"term": 0, "vote": None, "entries": [], "snapshot": NO_SNAPSHOT})
        self.term, self.vote, self.entries = saved["term"], saved["vote"], saved["entries"]
        self.snapshot, self.snapshot_entries = saved["snapshot"], init.get("snapshot_entries")
        self.role, self.commit, self.store = "follower", self.base(), dict(self.snapshot["store"])
        self.votes, self.next, self.match, self.clients = set(), {}, {}, {}
        self.changed, self.waiting = False, []
        self.round, self.confirmed, self.reads = 0, {}, []
        self.log("found term", self.term, "and vote", self.vote)
        self.tell_entries("started", self.base())
        if self.base():
            self.tell_snapshot("snapshot_restored", self.base(), self.snapshot["term"], self.store)
        self.reset_timer()

    def base(self):
        """The log begins after this index."""
        return self.snapshot["index"]

    def last(self):
        return self.base() + len(self.entries)

    def after(self, index):
        return self.entries[index - self.base():]

    def tell_entries(self, event, after):
        self.tell(event, term=self.term, index=self.last() - (MISTAKE == "indexes_from_zero"),
                  entries=[{"term": entry["term"], "entry": words_of(entry)} for entry in self.after(after)])

    def when_saved(self, then):
        """Calls `then` once the state as it is now is durable."""
        if self.changed:
            self.changed = False
            self.waiting.append([])
            vote = None if MISTAKE == "vote_not_saved" else self.vote
            snapshot = {**self.snapshot, "store": {}} if MISTAKE == "snapshot_state_not_saved" else self.snapshot
            self.save("state", {"term": self.term, "vote": vote, "entries": self.entries, "snapshot": snapshot},
                      lambda: [one() for one in self.waiting.pop(0)])
        if self.waiting:
            self.waiting[-1].append(then)
        else:
            then()

    def send_saved(self, dest, body):
        body["term"] = self.term
        self.when_saved(lambda: self.send(dest, body))

    def term_at(self, index):
        return self.entries[index - self.base() - 1]["term"] if index > self.base() else self.snapshot["term"]

    def last_term(self):
        return 0 if MISTAKE == "snapshot_term_forgotten" and not self.entries else self.term_at(self.last())

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    def reset_timer(self):
        self.set_timer("election", self.random.randrange(self.timeout_ms, 2 * self.timeout_ms), self.stand)

    def follow(self, term):
        if term > self.term or MISTAKE == "vote_reset_in_term":
            self.term, self.vote, self.changed = term, None, True
        if self.role == "leader":
            self.reset_timer()
        for request in self.clients.values() if MISTAKE == "error_after_append" else ():
            self.reply(request, {"type": "error", "code": 11})
        self.role, self.clients, self.reads = "follower", {}, []
        self.tell("follower", term=self.term)

    def stand(self):
        if self.role == "leader":
            return
        self.role, self.term, self.vote, self.votes, self.changed = "candidate", self.term + 1, self.id, set(), True
        self.tell("candidate", term=self.term)
        self.reset_timer()
        for peer in self.peers:
            self.send_saved(peer, {"type": "request_vote", "last_index": self.last(), "last_term": self.last_term()})
        term = self.term
        self.when_saved(lambda: self.on_vote_reply(self.id, {"term": term, "granted": True}))

    def on_request_vote(self, src, body):
        theirs, ours = (body["last_term"], body["last_index"]), (self.last_term(), self.last())
        is_up_to_date = theirs[1] >= ours[1] if MISTAKE == "logs_compared_by_length" else theirs >= ours
        granted = body["term"] == self.term and self.vote in (None, src) and is_up_to_date
        if granted:
            self.vote, self.changed = src, True
            self.tell("cast_vote", term=self.term, peer=src)
            self.reset_timer()
        self.send_saved(src, {"type": "vote_reply", "granted": granted})

    def on_vote_reply(self, src, body):
        if self.role != "candidate" or body["term"] != self.term or not body["granted"]:
            return
        self.votes.add(src)
        self.tell("got_vote", term=self.term, peer=src)
        if self.is_majority(len(self.votes)):
            self.role = "leader"
            self.next = dict.fromkeys(self.peers, self.last() + 1)
            self.match = {**dict.fromkeys(self.peers, 0), self.id: self.last()}
            self.tell("leader", term=self.term)
            self.broadcast()

    def broadcast(self):
        if self.role == "leader":
            for peer in self.peers:
                self.replicate(peer)
            self.set_timer("heartbeat", self.heartbeat_ms, self.broadcast)

    def replicate(self, peer):
        before, body = self.next[peer] - 1, {"term": self.term, "round": self.round}
        if before < self.base() and MISTAKE != "snapshot_never_sent":
            self.tell("snapshot_sent", peer=peer, index=self.base())
            self.send(peer, {"type": "install_snapshot", **body, "snapshot": self.snapshot})
            return
        before = max(before, self.base())
        self.send(peer, {"type": "append_entries", **body, "prev_index": before, "prev_term": self.term_at(before),
                         "commit": self.commit, "entries": self.after(before)[:BATCH]})

    def accepts_leader(self, src, body):
        if body["term"] < self.term:
            self.send_saved(src, {"type": "append_reply", "success": False, "index": -1, "round": 0})
            return False
        if self.role != "follower":
            self.follow(self.term)
        self.reset_timer()
        return True

    def answer_leader(self, src, body, success, index, **more):
        self.send_saved(src, {"type": "append_reply", "success": success, "index": index, **more,
                              "round": body["round"]})

    def retry_index(self, index):
        """The leader's nextIndex after a mismatch at `index`. It skips a whole term (§5.3)."""
        if index > self.last():
            return self.last() + 1
        while index > self.base() + 1 and self.term_at(index - 1) == self.term_at(index):
            index -= 1
        return index

    def on_append_entries(self, src, body):
        if not self.accepts_leader(src, body):
            return
        index, entries = body["prev_index"], body["entries"]
        if index < self.base():  # the snapshot has only committed entries, so they match
            index, entries = self.base(), entries[self.base() - index:]
        elif index > self.last() or self.term_at(index) != body["prev_term"]:
            self.answer_leader(src, body, False, index, retry=self.retry_index(index))
            return
        end, same = index + len(entries), index
        while same < min(end, self.last()) and self.term_at(same + 1) == entries[same - index]["term"]:
            same += 1
        if same < end or (MISTAKE == "always_truncates" and end < self.last()):
            self.entries[same - self.base():], self.changed = entries[same - index:], True
            self.tell_entries("appended", same)
        self.commit_to(min(body["commit"], self.last() if MISTAKE == "commit_past_new_entries" else end))
        self.answer_leader(src, body, True, end)

    def on_install_snapshot(self, src, body):
        if not self.accepts_leader(src, body):
            return
        snapshot, index = body["snapshot"], body["snapshot"]["index"]
        if index > self.commit or MISTAKE == "old_snapshot_installed":
            matches = self.base() <= index <= self.last() and self.term_at(index) == snapshot["term"]
            self.entries = self.after(index) if matches else []
            self.snapshot, self.commit, self.changed = snapshot, index, True
            if MISTAKE != "snapshot_not_applied":
                self.store = dict(snapshot["store"])
            self.tell_snapshot("snapshot_restored", index, snapshot["term"], self.store)
        self.answer_leader(src, body, True, index)

    def on_append_reply(self, src, body):
        if self.role != "leader" or (body["term"] != self.term and MISTAKE != "stale_reply_counts"):
            return
        self.confirm_reads(src, body["round"])
        if body["success"]:
            if MISTAKE == "match_from_next":
                self.next[src] = self.last() + 1
            index = self.next[src] - 1 if MISTAKE == "match_from_next" else body["index"]
            if index <= self.match[src]:
                return
            self.match[src], self.next[src] = index, max(self.next[src], index + 1)
            self.count_copies()
            if self.last() - index > BATCH:
                self.replicate(src)
        elif body["index"] == self.next[src] - 1 > self.match[src] and MISTAKE != "next_never_lowered":
            self.next[src] = max(body["retry"], self.match[src] + 1)
            self.replicate(src)

    def confirm_reads(self, src, number):
        """A read is served once a majority has replied to a round that began after it (§8)."""
        self.confirmed[src] = max(self.confirmed.get(src, 0), number)
        while self.reads and self.is_majority(1 + sum(one >= self.reads[0][0] for one in self.confirmed.values())):
            request = self.reads.pop(0)[1]
            self.reply(request, self.apply(request["body"]))

    def count_copies(self):
        for index in range(self.last(), self.commit, -1):
            counts = self.term_at(index) == self.term or MISTAKE == "old_entries_counted"
            if counts and self.is_majority(sum(match >= index for match in self.match.values())):
                self.log("commit", index, "by", self.match)
                self.commit_to(index)
                return

    def commit_to(self, index):
        if index <= self.commit:
            return
        self.tell("committed", term=self.term, index=index - (MISTAKE == "indexes_from_zero"))
        for at in range(self.commit + 1, index + 1):
            answer = self.apply(self.entries[at - self.base() - 1]["op"])
            if at in self.clients:
                self.reply(self.clients.pop(at), answer)
        self.commit = index
        if self.snapshot_entries and index - self.base() >= self.snapshot_entries and MISTAKE != "never_compacts":
            self.take_snapshot()

    def take_snapshot(self):
        index = self.last() if MISTAKE == "snapshot_of_whole_log" else self.commit
        store = self.store if MISTAKE == "snapshot_shares_state" else dict(self.store)
        self.entries, self.snapshot = self.after(index), {"index": index, "term": self.term_at(index), "store": store}
        self.tell_snapshot("snapshot_taken", index, self.snapshot["term"], store)
        self.changed = True
        self.when_saved(lambda: None)

    def apply(self, op):
        key = str(op["key"])
        if op["type"] != "write" and key not in self.store:
            return {"type": "error", "code": 20}
        if op["type"] == "read":
            return {"type": "read_ok", "value": self.store[key]}
        if op["type"] == "cas" and self.store[key] != op["from"]:
            return {"type": "error", "code": 22}
        self.store[key] = op["value" if op["type"] == "write" else "to"]
        return {"type": op["type"] + "_ok"}

    def on_request(self, message):
        if self.role != "leader":
            self.reply(message, {"type": "error", "code": 11})
            return
        # Until a leader has committed an entry of its term, its state may be old. Then a read goes through the log.
        knows_commit = self.term_at(self.commit) == self.term or MISTAKE == "read_before_commit"
        if message["body"]["type"] == "read" and knows_commit:
            self.round += 1
            self.reads.append((self.round, message))
            self.broadcast()
            return
        self.entries.append({"term": self.term, "op": message["body"]})
        self.changed, index, term = True, self.last(), self.term
        self.tell_entries("appended", index - 1)
        if MISTAKE == "answer_before_commit" and message["body"]["type"] == "write":
            self.reply(message, {"type": "write_ok"})
        else:
            self.clients[index] = message

        def count_own_copy():
            if self.role == "leader" and self.term == term:
                self.match[self.id] = index
                self.count_copies()

        self.when_saved(count_own_copy)
        self.broadcast()

    def receive(self, message):
        body = message["body"]
        if body["type"] in ("read", "write", "cas"):
            self.on_request(message)
            return
        if MISTAKE == "timer_reset_by_any_message":
            self.reset_timer()
        if body["term"] > self.term:
            self.follow(body["term"])
        getattr(self, "on_" + body["type"])(message["src"], body)


if __name__ == "__main__":
    Raft().run()
