"""A Raft node in Python. Chapter 1 is solved, and chapter 2 is yours to write.

The notebook starts this program for each node of a cluster. It writes a request to each line of
the input, and reads the answer from a line of the output. docs/protocol.md describes them all.

Look for "Chapter 2" below. Print to stderr if you want to see something while it runs.
"""

import json
import sys


def init(id, peers, saved=None):
    """Returns the state of a node that starts. Its election timer is already running."""
    # Chapter 2: a node also has a currentTerm, the latest term that it has seen. It starts at 0.
    return {"id": id, "peers": peers, "role": "follower"}


def step(me, event):
    """Handles one event: changes the state `me`, and returns what the node does besides."""
    effects = []

    def send(to, type, **fields):
        message = {"type": type, "from": me["id"], "to": to, **fields}
        effects.append({"type": "send", "message": message})

    def restart(timer):
        effects.append({"type": "restartTimer", "timer": timer})

    # Chapter 2, adopt-newer-term (§5.1, Fig. 2 All Servers 2):
    # A node that sees a newer term adopts it and becomes a follower.
    # A leader does not use its election timer, so it may have run out. A follower needs it.

    # Chapter 2, refuse-stale-leader (§5.1, Fig. 2 AppendEntries 1):
    # Reject a heartbeat from an older term. The reply carries the newer term.
    # It is a message of type AppendEntriesReply with the fields term and success. The rules
    # below do not see such a heartbeat.

    # start-election (§5.2, Fig. 2 Followers 2, Candidates 1):
    # A node whose election timer runs out becomes a candidate.
    # Chapter 2: A node whose election timer runs out starts a new term as a candidate.
    if event["type"] == "ElectionTimeout" and me["role"] != "leader":
        me["role"] = "candidate"
        restart("election")

    # become-leader (§5.2, Fig. 2 Leaders 1):
    # A candidate becomes leader and tells everyone at once.
    # Chapter 2: From now on, every message has a field term, the currentTerm of its sender.
    if me["role"] == "candidate":
        me["role"] = "leader"
        for peer in me["peers"]:
            send(peer, "AppendEntries")
        restart("heartbeat")

    # send-heartbeats (§5.2, Fig. 2 Leaders 1):
    # The leader keeps sending heartbeats, so that no follower times out.
    if event["type"] == "HeartbeatTimeout" and me["role"] == "leader":
        for peer in me["peers"]:
            send(peer, "AppendEntries")
        restart("heartbeat")

    # follow-leader (§5.2, Fig. 2 Followers 2, Candidates 3):
    # A node that hears from a leader follows it and resets its election timer.
    if event["type"] == "AppendEntries":
        me["role"] = "follower"
        restart("election")

    return effects


def check_json(value, path):
    """Stops at what would not come back from JSON as it was. The state goes through JSON after every step."""
    if isinstance(value, (set, frozenset)):
        sys.exit(f"{path} is a set, which JSON can't hold. Store a list, such as sorted(...)")
    if isinstance(value, dict):
        for key, part in value.items():
            if not isinstance(key, str):
                sys.exit(f"{path} has the key {key!r}, but JSON has only strings as keys. Use str(key) to store it and to look it up")
            if not isinstance(part, (str, int)):
                check_json(part, f"{path}.{key}" if path else key)
    elif isinstance(value, (list, tuple)):
        for index, part in enumerate(value):
            check_json(part, f"{path}[{index}]")


for line in sys.stdin:
    request = json.loads(line)
    if "init" in request:
        answer = {"state": init(**request["init"])}
    else:
        state, event = request["step"]["state"], request["step"]["event"]
        effects = step(state, event)
        answer = {"state": state, "effects": effects}
    check_json(answer, "")
    print(json.dumps(answer), flush=True)
