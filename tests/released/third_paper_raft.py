"""third_paper_raft.py [MISTAKE]: the program that made the third release's `check` recordings.

A recording replays only with the same messages, so this copy does not follow tests/check/paper_raft.py.
"""
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../assets/kit/python"))
from raft import Node  # noqa: E402

MISTAKES = ("vote_not_saved", "old_entries_counted", "timer_reset_by_any_message", "next_never_lowered",
            "answer_before_commit")
MISTAKE = sys.argv[1] if len(sys.argv) > 1 else None
assert MISTAKE is None or MISTAKE in MISTAKES


def words_of(entry):
    return " ".join(str(entry["op"][name]) for name in ("type", "key", "value", "from", "to") if name in entry["op"])


class Raft(Node):
    def start(self, init):
        self.timeout_ms, self.heartbeat_ms = init["election_timeout_ms"], init["heartbeat_ms"]
        saved = init["saved"].get("state", {"term": 0, "vote": None, "entries": []})
        self.term, self.vote, self.entries = saved["term"], saved["vote"], saved["entries"]
        self.role, self.commit, self.store = "follower", 0, {}
        self.votes, self.next, self.match, self.clients = set(), {}, {}, {}
        self.changed, self.waiting = False, []
        self.log("found term", self.term, "and vote", self.vote)
        self.tell_entries("started", 0)
        self.reset_timer()

    def tell_entries(self, event, after):
        self.tell(event, term=self.term, index=len(self.entries),
                  entries=[{"term": entry["term"], "entry": words_of(entry)} for entry in self.entries[after:]])

    def when_saved(self, then):
        """Calls `then` once the state as it is now is durable."""
        if self.changed:
            self.changed = False
            self.waiting.append([])
            vote = None if MISTAKE == "vote_not_saved" else self.vote
            self.save("state", {"term": self.term, "vote": vote, "entries": self.entries},
                      lambda: [one() for one in self.waiting.pop(0)])
        if self.waiting:
            self.waiting[-1].append(then)
        else:
            then()

    def send_saved(self, dest, body):
        body["term"] = self.term
        self.when_saved(lambda: self.send(dest, body))

    def term_at(self, index):
        return self.entries[index - 1]["term"] if index else 0

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    def reset_timer(self):
        self.set_timer("election", self.random.randrange(self.timeout_ms, 2 * self.timeout_ms), self.stand)

    def follow(self, term):
        if term > self.term:
            self.term, self.vote, self.changed = term, None, True
        if self.role == "leader":
            self.reset_timer()
        self.role, self.clients = "follower", {}
        self.tell("follower", term=self.term)

    def stand(self):
        if self.role == "leader":
            return
        self.role, self.term, self.vote, self.votes, self.changed = "candidate", self.term + 1, self.id, set(), True
        self.tell("candidate", term=self.term)
        self.reset_timer()
        last = len(self.entries)
        for peer in self.peers:
            self.send_saved(peer, {"type": "request_vote", "last_index": last, "last_term": self.term_at(last)})
        term = self.term
        self.when_saved(lambda: self.on_vote_reply(self.id, {"term": term, "granted": True}))

    def on_request_vote(self, src, body):
        last = len(self.entries)
        granted = (body["term"] == self.term and self.vote in (None, src)
                   and (body["last_term"], body["last_index"]) >= (self.term_at(last), last))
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
            self.next = dict.fromkeys(self.peers, len(self.entries) + 1)
            self.match = {**dict.fromkeys(self.peers, 0), self.id: len(self.entries)}
            self.tell("leader", term=self.term)
            self.broadcast()

    def broadcast(self):
        if self.role == "leader":
            for peer in self.peers:
                self.replicate(peer)
            self.set_timer("heartbeat", self.heartbeat_ms, self.broadcast)

    def replicate(self, peer):
        before = self.next[peer] - 1
        self.send(peer, {"type": "append_entries", "term": self.term, "prev_index": before,
                         "prev_term": self.term_at(before), "commit": self.commit, "entries": self.entries[before:]})

    def on_append_entries(self, src, body):
        index = body["prev_index"]
        if body["term"] == self.term:
            if self.role != "follower":
                self.follow(self.term)
            self.reset_timer()
        if body["term"] < self.term or index > len(self.entries) or self.term_at(index) != body["prev_term"]:
            self.send_saved(src, {"type": "append_reply", "success": False, "index": index})
            return
        end = index + len(body["entries"])
        for at, entry in enumerate(body["entries"], index):
            if at == len(self.entries) or self.entries[at]["term"] != entry["term"]:
                self.entries[at:], self.changed = body["entries"][at - index:], True
                self.tell_entries("appended", at)
                break
        self.commit_to(min(body["commit"], end))
        self.send_saved(src, {"type": "append_reply", "success": True, "index": end})

    def on_append_reply(self, src, body):
        if self.role != "leader" or body["term"] != self.term:
            return
        if body["success"]:
            self.match[src] = max(self.match[src], body["index"])
            self.next[src] = max(self.next[src], self.match[src] + 1)
            self.count_copies()
        elif body["index"] == self.next[src] - 1 > self.match[src] and MISTAKE != "next_never_lowered":
            self.next[src] -= 1
            self.replicate(src)

    def count_copies(self):
        for index in range(len(self.entries), self.commit, -1):
            counts = self.term_at(index) == self.term or MISTAKE == "old_entries_counted"
            if counts and self.is_majority(sum(match >= index for match in self.match.values())):
                self.log("commit", index, "by", self.match)
                self.commit_to(index)
                return

    def commit_to(self, index):
        if index <= self.commit:
            return
        self.tell("committed", term=self.term, index=index)
        for at in range(self.commit + 1, index + 1):
            answer = self.apply(self.entries[at - 1]["op"])
            if at in self.clients:
                self.reply(self.clients.pop(at), answer)
        self.commit = index

    def apply(self, op):
        key = op["key"]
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
        self.entries.append({"term": self.term, "op": message["body"]})
        self.changed, index, term = True, len(self.entries), self.term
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
