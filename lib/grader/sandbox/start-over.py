"""Runs a node, and after a crash runs it again without starting Python again: python3 start-over.py raft.py

start-over.ts explains the mark. Each run gets new streams and new copies of the node's own modules.
"""

import gc
import io
import os
import sys

MARK = b"\x1e"

sys.argv.pop(0)
program = os.path.abspath(sys.argv[0])
with open(program, "rb") as file:
    code = compile(file.read(), program, "exec")
search_path = [os.path.dirname(os.path.realpath(program)), *sys.path[1:]]
folder = os.getcwd()
first_modules = dict(sys.modules)
standard_library = os.path.dirname(os.__file__)
streams = {"stdin": sys.stdin, "stdout": sys.stdout, "stderr": sys.stderr}
descriptors = [os.dup(number) for number in range(3)]


def run():
    sys.path[:] = search_path
    for number, (name, first) in enumerate(streams.items()):
        is_unbuffered = isinstance(first.buffer, io.RawIOBase)
        binary = open(number, first.buffer.mode, 0 if is_unbuffered else -1, closefd=False)
        stream = io.TextIOWrapper(binary, first.encoding, first.errors, "\n", first.line_buffering, first.write_through)
        setattr(sys, name, stream)
    main = sys.modules["__main__"] = type(sys)("__main__")
    main.__file__ = program
    try:
        exec(code, vars(main))
        sys.exit()
    except MemoryError:
        raise
    except SystemExit as end:
        if not end.code:
            raise
        if not isinstance(end.code, int):
            print(end.code, file=sys.stderr)
    except Exception as error:
        own_frames = error.__traceback__.tb_next
        sys.excepthook(type(error), error.with_traceback(own_frames), own_frames)


def forget_run():
    for name in sys.modules.keys() - first_modules.keys():
        path = getattr(sys.modules[name], "__file__", None) or standard_library
        is_library = path.startswith(standard_library) or "-packages" in path
        # logging would keep the handlers of every run.
        if not is_library or name.split(".")[0] == "logging":
            del sys.modules[name]
    del sys.modules["__main__"]
    vars(sys).update(streams)
    os.chdir(folder)
    # This flushes and closes the run's files, which may include its standard streams.
    gc.collect()
    gc.freeze()
    for number, descriptor in enumerate(descriptors):
        os.dup2(descriptor, number)


while True:
    run()
    forget_run()
    os.write(1, MARK)
    if MARK not in iter(lambda: os.read(0, 1), b""):
        break
    os.read(0, 1)  # The end of the mark's line.
