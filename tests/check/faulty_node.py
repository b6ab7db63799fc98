"""faulty_node.py HOW: a store on n1 without Raft, on the skeleton of the course kit, with one fault for verdicts.py."""
import os
import sys
import threading

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../assets/kit/python"))
from raft import Node  # noqa: E402

HOW = sys.argv[1]
ASKED = (
    ("lin-kv", r'"type":"write","key":{"a":1,"b":"é"},"value":{"x":[1500,0.5,null],"y":"/"}'),
    ("lin-kv", r'"type":"cas","key":{"b":"\u00e9", "a":1},"from":{"y":"\/", "\u0078":[1.5e3, 5E-1, null]},"to":[1,2]'),
    ("lin-kv", r'"type":"cas","key":{"a":1,"b":"é"},"from":[2,1],"to":0'),
    ("lin-kv", r'"type":"read","key":{"a":"1","b":"é"}'),
    ("lin-kv", r'"type":"cas","key":1,"from":0,"to":9007199254740993,"create_if_not_exists":true'),
    ("lin-kv", r'"type":"cas","key":1,"from":9007199254740992,"to":0'),
    ("lin-tso", r'"type":"ts"'),
    ("lin-tso", r'"type":"ts"'),
    ("lin-tso", r'"type":"read","key":1'),
)


class Store(Node):
    def start(self, init):
        self.store = {}
        if HOW == "random_and_forgetful":
            self.send("n1", {"type": "hello", "number": os.urandom(8).hex()})
        if HOW == "services" and self.id == "n1":
            for number, (service, body) in enumerate(ASKED, 1):
                print(f'{{"src":"n1","dest":"{service}","body":{{"msg_id":{number},{body}}}}}')

    def on_write(self, message):
        if HOW == "two_replies" and message["body"]["value"] == 7:
            self.reply(message, {"type": "error", "code": 11})
        if HOW == "repeats_replies":
            self.reply(message, {"type": "write_ok"})
        if HOW != "random_and_forgetful":
            self.store[message["body"]["key"]] = message["body"]["value"]
        self.reply(message, {"type": "write_ok"})

    def on_read(self, message):
        key = message["body"]["key"]
        self.reply(message, {"type": "read_ok", "value": self.store[key]} if key in self.store
                   else {"type": "error", "code": 20})

    def work(self, message):
        """The loop for requests ends at the first one. The process goes on, and so does its other output."""
        if self.store:
            self.log("still alive")
        elif HOW == "worker_ends":
            self.log("giving up on", message["body"]["type"])
        else:
            worker = threading.Thread(target=lambda: message["no such field"])
            worker.start()
            worker.join()
        self.store["ended"] = True

    def receive(self, message):
        if HOW == "dies_in_depth":
            self.log("panic: index out of range")
            for number in range(100):
                self.log("frame", number)
            sys.exit(2)
        if HOW in ("worker_raises", "worker_ends"):
            self.work(message)
            return
        kind = message["body"]["type"]
        if message["src"].startswith("c") and (self.id != "n1" or kind == "cas"):
            self.reply(message, {"type": "error", "code": 11})
        elif message["src"].startswith("lin-"):
            self.log("reply", message["body"].pop("in_reply_to"), *message["body"].values())
        elif kind != "hello":
            getattr(self, "on_" + kind)(message)


Store().run()
