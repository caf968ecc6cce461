// For the capstone, in which students write a whole Raft, a project has a blank starter file for
// each language. The grader must not take an untouched starter for the student's work. This file
// has the starters of earlier releases, so that the grader recognizes those, too.

/** raft.py up to 0.9.0. */
const python = `"""Your own Raft. docs/figure-2.md has the names to use, and the capstone's lesson has the milestones.

Standard output is for answers. To see something while it runs, print to sys.stderr.
"""

import json
import sys


def init(id, peers, saved=None):
    """Returns the state of a node that starts: all that it remembers, as JSON data.

    Its election timer is running. After a crash, \`saved\` is what it has on its disk.
    """
    return {"id": id, "peers": peers, "role": "follower"}


def step(me, event):
    """Handles a timeout, a client's request, or a message.

    Changes the state \`me\`, and returns what else the node does, in order.
    """
    effects = []

    return effects


for line in sys.stdin:
    request = json.loads(line)
    if "init" in request:
        answer = {"state": init(**request["init"])}
    else:
        me = request["step"]["state"]
        answer = {"effects": step(me, request["step"]["event"]), "state": me}
    print(json.dumps(answer), flush=True)
`;

export const formerStarters: readonly string[] = [python];
