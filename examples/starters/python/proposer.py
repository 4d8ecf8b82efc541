"""A Paxos proposer. LAB.md describes the task and the protocol.

Test it with: three-armies check proposer -- python3 proposer.py
"""

import json
import sys


def log(*things):
    """Use this instead of print(), because stdout is only for answers."""
    print(*things, file=sys.stderr, flush=True)


class Proposer:
    """Each handler returns its answer: {} to do nothing, or any of these fields.

    "store":  any JSON that must survive a crash. Leave it out to keep the last one, because None erases it
    "send":   [{"to": ACCEPTOR, "type": "prepare" or "accept", ...}, ...]
    "decide": {"n": NUMBER, "value": VALUE}
    """

    def __init__(self, init):
        self.id = init["id"]
        self.acceptors = init["acceptors"]
        self.value = init["value"]
        self.first = init["first"]
        self.step = init["step"]
        # TODO: Set up your state from init["stored"], which is your last "store", or None.

    def on_timeout(self, message):
        # TODO: Start a new round. Your numbers are first, first + step, first + 2 * step, ...
        return {}

    def on_promise(self, message):
        """The message has from, n and accepted, which is None or {"n": NUMBER, "value": VALUE}."""
        # TODO: When may you send accept, and with which value?
        # The number of acceptors may be even, and any minority of them may be down.
        return {}

    def on_accepted(self, message):
        """The message has from, n and value."""
        # TODO: When do you know that a value is chosen?
        return {}

    def on_reject(self, message):
        """The message has from, n and promised."""
        # TODO: What does this tell you about your next number?
        return {}


def main():
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        stream.reconfigure(encoding="utf-8")
    proposer = None
    for line in sys.stdin:
        message = json.loads(line)
        if message["type"] == "init":
            # A new game or a crash, perhaps in a new process. Only "stored" survives, so keep no globals.
            proposer = Proposer(message)
            answer = {}
        else:
            answer = getattr(proposer, "on_" + message["type"])(message)
        # Exactly one line for each input line. Without the flush, it would stay in a buffer.
        print(json.dumps(answer or {}), flush=True)


if __name__ == "__main__":
    main()
