"""A skeleton for `raftarium check -- python3 raft.py`. It has nothing of Raft: write that in Server."""
import json
import random
import sys


class Node:
    """One loop that handles one thing at a time. Print only to standard error, with log()."""

    def __init__(self):
        self.id, self.peers, self.now, self.random = None, [], 0, None
        self.timers, self.saves, self.last_id = {}, {}, 0

    def send(self, dest, body):
        sys.stdout.write(json.dumps({"src": self.id, "dest": dest, "body": body}) + "\n")

    def reply(self, request, body):
        self.send(request["src"], {**body, "in_reply_to": request["body"].get("msg_id")})

    def tell(self, event, **fields):
        self.send("lab", {"type": event, **fields})

    def tell_snapshot(self, event, index, log_term, state):
        """`event` is snapshot_taken or snapshot_restored. Equal states give equal texts, also after a save."""
        text = json.dumps(json.loads(json.dumps(state)), sort_keys=True)
        self.tell(event, index=index, log_term=log_term, state=text)

    def log(self, *words):
        print(*words, file=sys.stderr, flush=True)

    def save(self, key, value, then):
        """Calls `then` when the value is durable. After a restart it is in init["saved"][key]."""
        self.last_id += 1
        self.saves[self.last_id] = then
        self.send("disk", {"type": "save", "msg_id": self.last_id, "key": key, "value": value})

    def set_timer(self, name, after_ms, then):
        """Replaces the timer of this name."""
        self.timers[name] = (self.now + max(after_ms, 1), then)

    def tick(self, request):
        for name in sorted(self.timers):
            if name in self.timers and self.timers[name][0] <= self.now:
                self.timers.pop(name)[1]()
        next_ms = min((due for due, _ in self.timers.values()), default=self.now + 1000)
        self.reply(request, {"type": "tick_ok", "next_ms": next_ms})
        sys.stdout.flush()

    def run(self):
        for line in sys.stdin:
            message = json.loads(line)
            body, self.now = message["body"], message.get("now_ms", self.now)
            if body["type"] == "init":
                self.id, self.now, self.random = body["node_id"], body["now_ms"], random.Random(body["seed"])
                self.peers = [other for other in body["node_ids"] if other != self.id]
                self.reply(message, {"type": "init_ok", "tick": True})
                sys.stdout.flush()
                self.start(body)
            elif body["type"] == "tick":
                self.tick(message)
            elif body["type"] == "save_ok":
                self.saves.pop(body["in_reply_to"])()
            else:
                self.receive(message)


class Server(Node):
    def start(self, init):
        """`init` has election_timeout_ms, heartbeat_ms and saved. If it has snapshot_entries, take snapshots."""
        self.log("started with", init["saved"])

    def receive(self, message):
        """Gets read, write and cas from clients, and your own messages from peers."""
        if message["body"]["type"] in ("read", "write", "cas"):
            self.reply(message, {"type": "error", "code": 11, "text": "not the leader"})


if __name__ == "__main__":
    Server().run()
