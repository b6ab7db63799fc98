"""odd_node.py HOW: a program for `raftarium check` that is odd in one way.

n1 is the store, and the others pass requests on to it.
It runs in virtual time, except for those that begin with "real", which are plain Maelstrom nodes with a thread.
"""
import json
import os
import sys
import threading
import time

HOW = sys.argv[1]
FILE = os.path.join(os.environ["RAFTARIUM_DIR"], "store.json")
me, store, lock = None, {}, threading.Lock()


def send(dest, body, src=None):
    with lock:
        print(json.dumps({"src": src or me, "dest": dest, "body": body}), flush=True)


def answer_to(body):
    key = str(body["key"])
    if body["type"] != "write" and key not in store:
        return {"type": "error", "code": 20}
    if body["type"] == "read":
        return {"type": "read_ok", "value": store[key]}
    if body["type"] == "cas" and store[key] != body["from"]:
        return {"type": "error", "code": 22}
    store[key] = body.get("value", body.get("to"))
    if HOW == "folder":
        with open(FILE, "w", encoding="utf-8") as file:
            json.dump(store, file)
    if HOW in ("definite", "indefinite") and store[key] == 7:
        return {"type": "error", "code": 14 if HOW == "definite" else 13}
    if HOW == "no_code" and store[key] == 7:
        return {"type": "error", "text": "timeout"}
    return {"type": "done" if HOW == "wrong_answer" else body["type"] + "_ok"}


def misbehave():
    print("about to", HOW, file=sys.stderr, flush=True)
    if HOW == "prints":
        print("became leader \x1b[31m", flush=True)
    elif HOW == "hangs":
        time.sleep(1000)
    elif HOW == "dies":
        raise KeyError("no such peer")
    elif HOW == "eats":
        bytearray(1 << 30)
    elif HOW == "nobody":
        send("n9", {"type": "hello"})
    elif HOW == "chance":
        send("n1", {"type": "hello", "number": os.urandom(8).hex()})
    while HOW == "floods":
        send("n1", {"type": "hello"})
    while HOW == "long_line":
        sys.stdout.write("x" * 100000)


for line in sys.stdin:
    message = json.loads(line)
    src, asked = message["src"], message["body"]
    if asked["type"] == "init":
        me = asked["node_id"]
        peers, next_chat_ms = [name for name in asked["node_ids"] if name != me], 0
        if os.path.exists(FILE):
            with open(FILE, encoding="utf-8") as kept:
                store = json.load(kept)
        send(src, {"type": "init_ok", "in_reply_to": asked["msg_id"], "tick": not HOW.startswith("real")})
    elif asked["type"] == "tick" and HOW == "chatter":
        if asked["now_ms"] >= next_chat_ms:
            next_chat_ms = asked["now_ms"] + 10
            send("disk", {"type": "save", "key": "time", "value": asked["now_ms"]})
            for peer in peers:
                send(peer, {"type": "hello"})
        send(src, {"type": "tick_ok", "next_ms": next_chat_ms})
    elif asked["type"] == "tick":
        if me == "n2" and asked["now_ms"] == 100:
            misbehave()
        send(src, {"type": "tick_ok", "next_ms": 100 if asked["now_ms"] < 100 else asked["now_ms"] + 10000})
    elif asked["type"] in ("hello", "save_ok"):
        pass
    elif HOW == "real_raises":
        threading.Timer(1000, print).start()  # keeps the process alive
        raise KeyError("no such request")
    elif HOW == "service" and src == "lin-kv":
        client, number = store.pop(asked["in_reply_to"])
        send(client, {**asked, "in_reply_to": number})
    elif HOW == "service":
        store[asked["msg_id"]] = (src, asked["msg_id"])
        send("lin-kv", asked)
    elif me != "n1" and HOW != "real_stale":
        send("n1", asked, src)
    elif HOW == "real":
        threading.Timer(0.001, send, (src, {**answer_to(asked), "in_reply_to": asked["msg_id"]})).start()
    else:
        send(src, {**answer_to(asked), "in_reply_to": asked["msg_id"]})
