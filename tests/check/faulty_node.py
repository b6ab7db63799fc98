"""faulty_node.py HOW: a store on n1 without Raft, on the skeleton of the course kit, with one fault for verdicts.py."""
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../assets/kit/python"))
from raft import Node  # noqa: E402

HOW = sys.argv[1]


class Store(Node):
    def start(self, init):
        self.store = {}
        if HOW == "random_and_forgetful":
            self.send("n1", {"type": "hello", "number": os.urandom(8).hex()})

    def on_write(self, message):
        if HOW != "random_and_forgetful":
            self.store[message["body"]["key"]] = message["body"]["value"]
        self.reply(message, {"type": "write_ok"})

    def on_read(self, message):
        key = message["body"]["key"]
        self.reply(message, {"type": "read_ok", "value": self.store[key]} if key in self.store
                   else {"type": "error", "code": 20})

    def receive(self, message):
        kind = message["body"]["type"]
        if message["src"].startswith("c") and (self.id != "n1" or kind == "cas"):
            self.reply(message, {"type": "error", "code": 11})
        elif kind != "hello":
            getattr(self, "on_" + kind)(message)


Store().run()
