"""Lets a node answer one request in pdb: python3 debug.py raft.py 7.json"""

import os
import pdb
import re
import sys
import tokenize
import types


class Debugger(pdb.Pdb):
    """Both pdb and the node read standard input, so it is the keyboard only during a stop."""

    def interaction(self, *args):
        request, sys.stdin = sys.stdin, sys.__stdin__
        try:
            super().interaction(*args)
        finally:
            sys.stdin = request


program, request = map(os.path.abspath, sys.argv[1:])
if not os.path.exists(request):
    print(f"The file {sys.argv[2]} does not exist. A step has a request file only if a node runs in that step.", file=sys.stderr)
    sys.exit(2)
with open(request, encoding="utf-8") as file:
    function = "init" if file.read().startswith('{"init"') else "step"
with tokenize.open(program) as file:
    source = file.read()

debugger = Debugger()
# Stop in init or step. If the program has no such function, stop where it parses the request,
# or else in its first line.
if re.search(rf"^def {function}\(", source, re.MULTILINE):
    debugger.rcLines += [f"break {function}", "continue"]
elif "json.loads(" in source:
    print(f"The program has no function named `{function}`. To stop in your own function, enter `b LINE` with its line number, and then `c`.")
    line = source.count("\n", 0, source.rindex("json.loads(")) + 1
    debugger.rcLines += [f"break {line}", "continue"]

# Run the program as if Python had started it, with the request as its input.
sys.argv = [program]
sys.path[0] = os.path.dirname(program)
sys.stdin = open(request, encoding="utf-8")
# dataclasses, typing, and pickle look for a class's module in sys.modules, where they would
# otherwise find this file.
main = sys.modules["__main__"] = types.ModuleType("__main__")
main.__file__ = program
debugger.run(compile(source, program, "exec"), vars(main))
