"""A Raft node for chapter 7, as a student might write it: Figure 2 of the paper, and PreVote."""

import json
import sys


def init(id, peers, saved=None):
    return {
        "id": id,
        "peers": peers,
        "role": "follower",
        "currentTerm": 0,
        "votedFor": None,
        "log": [],
        "commitIndex": 0,
        "lastApplied": 0,
        "nextIndex": {},
        "matchIndex": {},
        "leaderId": None,
        "votes": [],
        "preVotes": [],
        "hearsLeader": False,
        "heardFrom": [],
    }


class Step:
    def __init__(self, me):
        self.me = me
        self.effects = []

    # What a node can do

    def send(self, to, type, **fields):
        message = {"type": type, "from": self.me["id"], "to": to, **fields}
        self.effects.append({"type": "send", "message": message})

    def restart(self, timer):
        self.effects.append({"type": "restartTimer", "timer": timer})

    def answer(self, command, applied):
        leader = self.me["leaderId"]
        self.effects.append(
            {"type": "answer", "command": command, "applied": applied, "leaderId": leader}
        )

    # The log. The first entry has index 1.

    def last_index(self):
        return len(self.me["log"])

    def term_at(self, index):
        if index < 1 or index > self.last_index():
            return 0
        return self.me["log"][index - 1]["term"]

    def up_to_date(self, message):
        mine = (self.term_at(self.last_index()), self.last_index())
        return (message["lastLogTerm"], message["lastLogIndex"]) >= mine

    def is_majority(self, nodes):
        return len(nodes) > (len(self.me["peers"]) + 1) // 2

    # Elections

    def become_follower(self, term):
        me = self.me
        if term > me["currentTerm"]:
            me["currentTerm"] = term
            me["votedFor"] = None
            me["leaderId"] = None
        me["role"] = "follower"
        me["votes"] = []
        me["preVotes"] = []

    def on_ElectionTimeout(self, event):
        me = self.me
        self.restart("election")
        if me["role"] == "leader":
            if not self.is_majority([me["id"]] + me["heardFrom"]):
                self.become_follower(me["currentTerm"])
                me["leaderId"] = None
            me["heardFrom"] = []
            return
        me["role"] = "pre-candidate"
        me["leaderId"] = None
        me["hearsLeader"] = False
        me["votes"] = []
        me["preVotes"] = [me["id"]]
        for peer in me["peers"]:
            self.send(
                peer,
                "PreVote",
                nextTerm=me["currentTerm"] + 1,
                lastLogIndex=self.last_index(),
                lastLogTerm=self.term_at(self.last_index()),
            )
        self.count_pre_votes()

    def on_PreVote(self, message):
        me = self.me
        granted = (
            message["nextTerm"] > me["currentTerm"]
            and me["role"] != "leader"
            and not me["hearsLeader"]
            and self.up_to_date(message)
        )
        self.send(
            message["from"],
            "PreVoteReply",
            term=me["currentTerm"],
            nextTerm=message["nextTerm"],
            voteGranted=granted,
        )

    def on_PreVoteReply(self, message):
        me = self.me
        if me["role"] != "pre-candidate" or message["nextTerm"] != me["currentTerm"] + 1:
            return
        if message["voteGranted"] and message["from"] not in me["preVotes"]:
            me["preVotes"].append(message["from"])
            self.count_pre_votes()

    def count_pre_votes(self):
        if self.is_majority(self.me["preVotes"]):
            self.start_election()

    def start_election(self):
        me = self.me
        me["role"] = "candidate"
        me["currentTerm"] += 1
        me["votedFor"] = me["id"]
        me["votes"] = [me["id"]]
        me["preVotes"] = []
        self.restart("election")
        for peer in me["peers"]:
            self.send(
                peer,
                "RequestVote",
                term=me["currentTerm"],
                lastLogIndex=self.last_index(),
                lastLogTerm=self.term_at(self.last_index()),
            )
        self.count_votes()

    def on_RequestVote(self, message):
        me = self.me
        granted = (
            message["term"] == me["currentTerm"]
            and me["votedFor"] in (None, message["from"])
            and self.up_to_date(message)
        )
        if granted:
            me["votedFor"] = message["from"]
            self.restart("election")
        self.send(message["from"], "RequestVoteReply", term=me["currentTerm"], voteGranted=granted)

    def on_RequestVoteReply(self, message):
        me = self.me
        if me["role"] != "candidate" or message["term"] != me["currentTerm"]:
            return
        if message["voteGranted"] and message["from"] not in me["votes"]:
            me["votes"].append(message["from"])
            self.count_votes()

    def count_votes(self):
        if self.is_majority(self.me["votes"]):
            self.become_leader()

    def become_leader(self):
        me = self.me
        me["role"] = "leader"
        me["leaderId"] = me["id"]
        me["heardFrom"] = []
        me["nextIndex"] = {peer: self.last_index() + 1 for peer in me["peers"]}
        me["matchIndex"] = {peer: 0 for peer in me["peers"]}
        me["log"].append({"term": me["currentTerm"], "command": "no-op"})
        self.restart("election")
        self.send_heartbeats()
        self.commit()

    # Replication

    def send_heartbeats(self):
        self.restart("heartbeat")
        for peer in self.me["peers"]:
            self.send_entries(peer)

    def send_entries(self, peer):
        me = self.me
        previous = me["nextIndex"][peer] - 1
        self.send(
            peer,
            "AppendEntries",
            term=me["currentTerm"],
            prevLogIndex=previous,
            prevLogTerm=self.term_at(previous),
            entries=me["log"][previous:],
            leaderCommit=me["commitIndex"],
        )

    def on_HeartbeatTimeout(self, event):
        if self.me["role"] == "leader":
            self.send_heartbeats()

    def on_ContactTimeout(self, event):
        self.me["hearsLeader"] = False

    def on_ClientRequest(self, event):
        me = self.me
        if me["role"] != "leader":
            self.answer(event["command"], False)
            return
        me["log"].append({"term": me["currentTerm"], "command": event["command"]})
        for peer in me["peers"]:
            self.send_entries(peer)
        self.commit()

    def on_AppendEntries(self, message):
        me = self.me
        if message["term"] < me["currentTerm"]:
            self.reply_to_entries(message, False, 0)
            return
        self.become_follower(message["term"])
        me["leaderId"] = message["from"]
        me["hearsLeader"] = True
        self.restart("election")
        self.restart("contact")
        previous = message["prevLogIndex"]
        if previous > self.last_index() or self.term_at(previous) != message["prevLogTerm"]:
            self.reply_to_entries(message, False, 0)
            return
        index = previous
        for entry in message["entries"]:
            index += 1
            if index <= self.last_index() and self.term_at(index) != entry["term"]:
                del me["log"][index - 1 :]
            if index > self.last_index():
                me["log"].append(entry)
        if message["leaderCommit"] > me["commitIndex"]:
            me["commitIndex"] = max(me["commitIndex"], min(message["leaderCommit"], index))
        self.apply()
        self.reply_to_entries(message, True, index)

    def reply_to_entries(self, message, success, match):
        self.send(
            message["from"],
            "AppendEntriesReply",
            term=self.me["currentTerm"],
            success=success,
            prevLogIndex=message["prevLogIndex"],
            matchIndex=match,
        )

    def on_AppendEntriesReply(self, message):
        me = self.me
        peer = message["from"]
        if me["role"] != "leader" or message["term"] != me["currentTerm"]:
            return
        if peer not in me["heardFrom"]:
            me["heardFrom"].append(peer)
        if message["success"]:
            me["matchIndex"][peer] = max(me["matchIndex"][peer], message["matchIndex"])
            me["nextIndex"][peer] = me["matchIndex"][peer] + 1
            self.commit()
        elif message["prevLogIndex"] == me["nextIndex"][peer] - 1:
            me["nextIndex"][peer] = max(1, me["nextIndex"][peer] - 1)
            self.send_entries(peer)

    def commit(self):
        me = self.me
        for index in range(self.last_index(), me["commitIndex"], -1):
            stored = [peer for peer in me["peers"] if me["matchIndex"][peer] >= index]
            if self.is_majority([me["id"]] + stored) and self.term_at(index) == me["currentTerm"]:
                me["commitIndex"] = index
                break
        self.apply()

    def apply(self):
        me = self.me
        while me["lastApplied"] < me["commitIndex"]:
            me["lastApplied"] += 1
            entry = me["log"][me["lastApplied"] - 1]
            self.effects.append(
                {"type": "apply", "index": me["lastApplied"], "command": entry["command"]}
            )
            is_mine = me["role"] == "leader" and entry["term"] == me["currentTerm"]
            if is_mine and entry["command"] != "no-op":
                self.answer(entry["command"], True)


def step(state, event):
    now = Step(state)
    if event.get("term", 0) > state["currentTerm"]:
        now.become_follower(event["term"])
    getattr(now, "on_" + event["type"])(event)
    return {"state": state, "effects": now.effects}


for line in sys.stdin:
    request = json.loads(line)
    if "init" in request:
        answer = {"state": init(**request["init"])}
    else:
        answer = step(**request["step"])
    print(json.dumps(answer), flush=True)
