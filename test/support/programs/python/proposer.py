"""The Python starter's proposer, finished from the handout."""

import json
import sys


class Proposer:
    def __init__(self, init):
        self.acceptors = init["acceptors"]
        self.value = init["value"]
        self.first = init["first"]
        self.step = init["step"]
        self.majority = len(self.acceptors) // 2 + 1
        self.highest = init["stored"] or 0
        self.n = None
        self.promises = {}
        self.votes = set()
        self.proposed = None

    def to_all(self, kind, **fields):
        return [{"to": to, "type": kind, "n": self.n, **fields} for to in self.acceptors]

    def on_timeout(self, message):
        self.n = self.highest = self.first + ((self.highest - self.first) // self.step + 1) * self.step
        self.promises, self.votes, self.proposed = {}, set(), None
        return {"store": self.n, "send": self.to_all("prepare")}

    def on_promise(self, message):
        if message["n"] != self.n or self.proposed is not None:
            return {}
        self.promises[message["from"]] = message["accepted"]
        if len(self.promises) < self.majority:
            return {}
        reports = [report for report in self.promises.values() if report]
        self.proposed = max(reports, key=lambda report: report["n"])["value"] if reports else self.value
        return {"send": self.to_all("accept", value=self.proposed)}

    def on_accepted(self, message):
        if message["n"] != self.n:
            return {}
        self.votes.add(message["from"])
        if len(self.votes) < self.majority:
            return {}
        return {"decide": {"n": self.n, "value": self.proposed}}

    def on_reject(self, message):
        self.highest = max(self.highest, message["promised"])
        return {}


def main():
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        stream.reconfigure(encoding="utf-8")
    proposer = None
    for line in sys.stdin:
        message = json.loads(line)
        if message["type"] == "init":
            # A new game or a crash. Replacing the object forgets all that it held.
            proposer = Proposer(message)
            answer = {}
        else:
            answer = getattr(proposer, "on_" + message["type"])(message)
        # Exactly one line for each input line. Without the flush, it would stay in a buffer.
        print(json.dumps(answer or {}), flush=True)


if __name__ == "__main__":
    main()
