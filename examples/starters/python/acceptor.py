"""A Paxos acceptor. LAB.md describes the task and the protocol.

Test it with: three-armies check acceptor -- python3 acceptor.py
"""

import json
import sys


def log(*things):
    """Use this instead of print(), because stdout is only for answers."""
    print(*things, file=sys.stderr, flush=True)


class Acceptor:
    """Each handler returns its answer: {} to do nothing, or any of these fields.

    "store": {"promised": NUMBER, "accepted": None or {"n": NUMBER, "value": VALUE}}
    "send":  [{"to": SENDER, "type": "promise", "accepted" or "reject", ...}]
    """

    def __init__(self, init):
        self.id = init["id"]
        # TODO: Set up your state from init["stored"], which is your last "store", or None.

    def on_prepare(self, message):
        """The message has from and n."""
        # TODO: Decide whether to promise. What must you store, and what must you report?
        return {}

    def on_accept(self, message):
        """The message has from, n and value."""
        # TODO: Decide whether to accept. What must you store?
        return {}


def main():
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        stream.reconfigure(encoding="utf-8")
    acceptor = None
    for line in sys.stdin:
        message = json.loads(line)
        if message["type"] == "init":
            # A new game or a crash, perhaps in a new process. Only "stored" survives, so keep no globals.
            acceptor = Acceptor(message)
            answer = {}
        else:
            answer = getattr(acceptor, "on_" + message["type"])(message)
        # Exactly one line for each input line. Without the flush, it would stay in a buffer.
        print(json.dumps(answer or {}), flush=True)


if __name__ == "__main__":
    main()
