"""The laziest Raft that Figure 2 allows: entries travel only with heartbeats, at most 4 at a time, and the backoff
is one by one. No no-op. One write to disk per step, worked out from what changed, and put before all else.
It never stops a timer, and fails on any event that Figure 2 lacks."""

import json
import sys

BATCH = 4


def init(id, peers, saved=None):
    saved = saved or {}
    return {
        "id": id, "peers": peers, "role": "follower", "leaderId": None,
        "currentTerm": saved.get("currentTerm", 0), "votedFor": saved.get("votedFor"), "log": saved.get("log", []),
        "commitIndex": 0, "lastApplied": 0, "voters": [], "nextIndex": {}, "matchIndex": {},
    }


def timer(name):
    return {"type": "restartTimer", "timer": name}


def message(me, kind, to, **fields):
    return {"type": "send", "message": dict(type=kind, to=to, term=me["currentTerm"], **{"from": me["id"]}, **fields)}


def term_at(me, index):
    return me["log"][index - 1]["term"] if index > 0 else 0


def is_majority(me, count):
    return 2 * count > len(me["peers"]) + 1


def heartbeat(me, peer):
    prev = me["nextIndex"][peer] - 1
    return message(me, "AppendEntries", peer, prevLogIndex=prev, prevLogTerm=term_at(me, prev),
                   entries=me["log"][prev:prev + BATCH], leaderCommit=me["commitIndex"])


def on_election_timeout(me, _):
    yield timer("election")  # This timer always runs, even on a leader, which ignores it.
    if me["role"] == "leader":
        return
    me.update(role="candidate", currentTerm=me["currentTerm"] + 1, votedFor=me["id"], voters=[me["id"]], leaderId=None)
    last = len(me["log"])
    for peer in me["peers"]:
        yield message(me, "RequestVote", peer, lastLogIndex=last, lastLogTerm=term_at(me, last))
    yield from maybe_lead(me)


def maybe_lead(me):
    if is_majority(me, len(me["voters"])):
        me.update(role="leader", leaderId=me["id"])
        me["nextIndex"] = {peer: len(me["log"]) + 1 for peer in me["peers"]}
        me["matchIndex"] = {peer: 0 for peer in me["peers"]}
        yield from on_heartbeat_timeout(me, None)


def on_heartbeat_timeout(me, _):
    if me["role"] == "leader":
        for peer in me["peers"]:
            yield heartbeat(me, peer)
        yield timer("heartbeat")


def on_request_vote(me, m):
    last = len(me["log"])
    up_to_date = (m["lastLogTerm"], m["lastLogIndex"]) >= (term_at(me, last), last)
    granted = m["term"] == me["currentTerm"] and me["votedFor"] in (None, m["from"]) and up_to_date
    if granted:
        me["votedFor"] = m["from"]
        yield timer("election")
    yield message(me, "RequestVoteReply", m["from"], voteGranted=granted)


def on_vote(me, m):
    if me["role"] == "candidate" and m["term"] == me["currentTerm"] and m["voteGranted"]:
        me["voters"] = sorted({*me["voters"], m["from"]})
        yield from maybe_lead(me)


def on_append_entries(me, m):
    prev = m["prevLogIndex"]
    if m["term"] < me["currentTerm"]:
        yield message(me, "AppendEntriesReply", m["from"], success=False, index=None)
        return
    me.update(role="follower", leaderId=m["from"])
    yield timer("election")
    if prev > len(me["log"]) or term_at(me, prev) != m["prevLogTerm"]:
        yield message(me, "AppendEntriesReply", m["from"], success=False, index=prev)
        return
    for index, entry in enumerate(m["entries"], prev + 1):
        if index <= len(me["log"]) and term_at(me, index) != entry["term"]:
            del me["log"][index - 1:]
        if index > len(me["log"]):
            me["log"].append(entry)
    last_new = prev + len(m["entries"])
    me["commitIndex"] = max(me["commitIndex"], min(m["leaderCommit"], last_new))
    yield message(me, "AppendEntriesReply", m["from"], success=True, index=last_new)


def on_append_reply(me, m):
    if me["role"] != "leader" or m["term"] != me["currentTerm"]:
        return
    peer = m["from"]
    if m["success"]:
        me["matchIndex"][peer] = max(me["matchIndex"][peer], m["index"])
        me["nextIndex"][peer] = max(me["nextIndex"][peer], m["index"] + 1)
    elif m["index"] == me["nextIndex"][peer] - 1 and m["index"] > me["matchIndex"][peer]:
        me["nextIndex"][peer] -= 1
        yield heartbeat(me, peer)


def on_client_request(me, m):
    if me["role"] == "leader":
        me["log"].append({"term": me["currentTerm"], "command": m["command"]})
    else:
        yield {"type": "answer", "command": m["command"], "applied": False, "leaderId": me["leaderId"]}


def commit_and_apply(me):
    if me["role"] == "leader":
        for n in range(me["commitIndex"] + 1, len(me["log"]) + 1):
            copies = 1 + sum(match >= n for match in me["matchIndex"].values())
            if is_majority(me, copies) and term_at(me, n) == me["currentTerm"]:
                me["commitIndex"] = n
    while me["lastApplied"] < me["commitIndex"]:
        entry = me["log"][me["lastApplied"]]
        me["lastApplied"] += 1
        yield {"type": "apply", "index": me["lastApplied"], "command": entry["command"]}
        if me["role"] == "leader" and entry["term"] == me["currentTerm"]:
            yield {"type": "answer", "command": entry["command"], "applied": True, "leaderId": me["id"]}


HANDLERS = {
    "ElectionTimeout": on_election_timeout, "HeartbeatTimeout": on_heartbeat_timeout, "ClientRequest": on_client_request,
    "RequestVote": on_request_vote, "RequestVoteReply": on_vote,
    "AppendEntries": on_append_entries, "AppendEntriesReply": on_append_reply,
}


def changes(me, term, vote, log):
    fields = {}
    if (term, vote) != (me["currentTerm"], me["votedFor"]):
        fields.update(currentTerm=me["currentTerm"], votedFor=me["votedFor"])
    if log != me["log"]:
        same = 0
        while same < min(len(log), len(me["log"])) and log[same] == me["log"][same]:
            same += 1
        fields["log"] = {"upTo": same, "from": same + 1, "entries": me["log"][same:]}
    return [{"type": "persist", "fields": fields}] if fields else []


def step(me, event):
    before = me["currentTerm"], me["votedFor"], list(me["log"])
    if event.get("term", 0) > me["currentTerm"]:
        me.update(role="follower", currentTerm=event["term"], votedFor=None, leaderId=None)
    effects = list(HANDLERS[event["type"]](me, event))
    effects += commit_and_apply(me)
    return changes(me, *before) + effects


for line in sys.stdin:
    request = json.loads(line)
    if "init" in request:
        answer = {"state": init(**request["init"])}
    else:
        me = request["step"]["state"]
        answer = {"effects": step(me, request["step"]["event"]), "state": me}
    print(json.dumps(answer), flush=True)
