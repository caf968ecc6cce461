"""Your own Raft. docs/figure-2.md has the names to use, and the capstone's lesson has the milestones.

Standard output is for answers. Print to sys.stderr: a verdict shows what the failing step printed.
"""

import json
import sys


def init(id, peers, saved=None):
    """Returns the state of a node that starts: all that it remembers, as JSON data.

    Its election timer is running. After a crash, `saved` is what it has on its disk.
    """
    return {"id": id, "peers": peers, "role": "follower"}


def step(me, event):
    """Handles a timeout, a client's request, or a message.

    Changes the state `me`, and returns what else the node does, in order.
    """
    effects = []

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
        me = request["step"]["state"]
        answer = {"effects": step(me, request["step"]["event"]), "state": me}
    check_json(answer, "")
    print(json.dumps(answer), flush=True)
