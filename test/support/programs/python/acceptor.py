"""The Python starter's acceptor, finished from the handout."""

import json
import sys


class Acceptor:
    def __init__(self, init):
        self.state = init["stored"] or {"promised": 0, "accepted": None}

    def on_prepare(self, message):
        if message["n"] < self.state["promised"]:
            return self.reject(message)
        self.state["promised"] = message["n"]
        return {"store": self.state, "send": [reply(message, "promise", accepted=self.state["accepted"])]}

    def on_accept(self, message):
        n, value = message["n"], message["value"]
        if n < self.state["promised"]:
            return self.reject(message)
        self.state = {"promised": n, "accepted": {"n": n, "value": value}}
        return {"store": self.state, "send": [reply(message, "accepted", value=value)]}

    def reject(self, message):
        return {"send": [reply(message, "reject", promised=self.state["promised"])]}


def reply(message, kind, **fields):
    return {"to": message["from"], "type": kind, "n": message["n"], **fields}


def main():
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        stream.reconfigure(encoding="utf-8")
    acceptor = None
    for line in sys.stdin:
        message = json.loads(line)
        if message["type"] == "init":
            # A new game or a crash. Replacing the object forgets all that it held.
            acceptor = Acceptor(message)
            answer = {}
        else:
            answer = getattr(acceptor, "on_" + message["type"])(message)
        # Exactly one line for each input line. Without the flush, it would stay in a buffer.
        print(json.dumps(answer or {}), flush=True)


if __name__ == "__main__":
    main()
