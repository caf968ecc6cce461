"""Runs a student's node again after each crash or restart, without starting Python again.

Usage: python3 start-over.py raft.py

Each run is a fork of a parent that never runs the node's code, so nothing carries over. The parent
imports slow standard modules ahead of time. When a run ends, the parent prints MARK, and waits for
the grader to send MARK back before it forks again (see start-over.ts). To restart a node, the
grader ends the run with a byte on the pipe INTERRUPTS.
"""

import _ast  # Unlike ast, it is built in, and imports nothing.
import _thread
import _warnings
import atexit
import gc
import io
import os
import sys
from resource import RUSAGE_CHILDREN, getrusage

# The student may have a module of that name.
del sys.modules["resource"]

MARK = b"\x1e"

# The descriptor that named-pipes.ts passes to a loop.
INTERRUPTS = 4

# The folders that a new process would find empty, as a sandbox's /tmp.
PRIVATE_FOLDERS = os.environ.pop("RAFT_PRIVATE_FOLDERS", "").split()

# A run exits with this code if it has started a process, which may be left behind. The parent then
# ends, too, and the grader kills the whole process group.
HAS_CHILDREN = 113

# Standard modules that are slow to load, and act in a fork as they do after a plain start.
PRELOADED = {"copy", "dataclasses", "datetime", "logging", "pathlib", "random", "traceback", "typing"}


def parse_statements(path):
    """Returns a file's top-level statements, or none if it is missing (a package) or invalid.

    Errors and warnings are suppressed, because the run itself reports them.
    """
    _warnings.filters.insert(0, ("ignore", None, Warning, None, 0))
    try:
        with open(path, "rb") as file:
            return compile(file.read(), path, "exec", _ast.PyCF_ONLY_AST).body
    except (OSError, SyntaxError, ValueError, RecursionError):
        return []
    finally:
        del _warnings.filters[0]


def leading_imports(path):
    """Yields the modules that a file imports before it does anything else.

    Later imports can't be predicted: the file may add a folder with its own token.py to sys.path.
    """
    for statement in parse_statements(path):
        if isinstance(statement, _ast.Import):
            yield from (each.name for each in statement.names)
        elif isinstance(statement, _ast.ImportFrom) and statement.level == 0:
            yield statement.module
        elif not (isinstance(statement, _ast.Expr) and isinstance(statement.value, _ast.Constant)):
            return


def preload(module):
    """Imports a standard module, and returns whether it stays loaded.

    The import is undone if it loads any module that the student's files would have shadowed.
    """
    before = set(sys.modules)
    __import__(module)
    loaded = sys.modules.keys() - before
    if loaded.isdisjoint(student_modules):
        return True
    for name in loaded:
        del sys.modules[name]
    return False


def preload_imports(path, visited=()):
    """Follows the imports of a plain start, up to where the node's own code would run."""
    for module in leading_imports(path):
        name = module.split(".")[0]
        if name in student_modules:
            if name not in visited:
                preload_imports(os.path.join(student_folder, name + ".py"), (*visited, name))
            return
        if name in PRELOADED and not preload(name):
            return


def count_free_files():
    """Returns numbers that change if a run leaves a file anywhere in a private folder."""
    return [os.statvfs(folder).f_ffree for folder in PRIVATE_FOLDERS]


def discard_interrupts():
    """A run may end by itself before it reads its interrupt, which must not end the next run."""
    os.set_blocking(INTERRUPTS, False)
    try:
        os.read(INTERRUPTS, 1)
    except BlockingIOError:
        pass
    os.set_blocking(INTERRUPTS, True)


def fork_for_each_run():
    """Forks a child for each run, and waits for it. Returns only in a child."""
    free_files = count_free_files()
    for child in iter(os.fork, 0):
        _, status = os.waitpid(child, 0)
        if os.WIFSIGNALED(status):
            # The shell names the signal, as it does after a plain start.
            os.kill(os.getpid(), os.WTERMSIG(status))
        if os.WEXITSTATUS(status) == HAS_CHILDREN or count_free_files() != free_files:
            # The next run would find what this one has left, so the grader must start over.
            sys.exit()

        # Forks share the blocking flag of a descriptor, and asyncio changes it.
        for descriptor in range(3):
            os.set_blocking(descriptor, True)

        # Report the end of the run, and skip the input up to the grader's mark.
        os.write(1, MARK)
        if MARK not in iter(lambda: os.read(0, 1), b""):
            sys.exit()
        os.read(0, 1)  # The end of the mark's line.
        discard_interrupts()


def exit_at_once():
    """Ends this run, and tells the parent whether it has ever had a child process."""
    # waitpid throws if there is none now.
    try:
        os.waitpid(-1, os.WNOHANG)
    except ChildProcessError:
        # A child that has ended, as in os.system("helper &"), may have left a child of its own.
        # Every process has page faults, and those of ended children are added up here.
        if getrusage(RUSAGE_CHILDREN).ru_minflt == 0:
            os._exit(0)
    os._exit(HAS_CHILDREN)


def exit_on_interrupt():
    """Has this run end at the grader's interrupt. As after a kill, no exit handler runs.

    A thread does the waiting, because the node's code could replace the handler of a signal.
    """

    def wait():
        os.read(INTERRUPTS, 1)
        exit_at_once()

    # A stack of the default size would take 8 MB of the node's limit on memory.
    default_size = _thread.stack_size(256 * 1024)
    _thread.start_new_thread(wait, ())
    _thread.stack_size(default_size)


def end_run():
    """The last exit handler: flushes all files, and exits at once.

    That skips Python's teardown of all modules, which costs more than the rest of a crash.
    """
    buffered = (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)
    for each in [*gc.get_objects(), sys.__stdout__, sys.__stderr__]:
        # isinstance would ask the object for its class, and a proxy may throw.
        if issubclass(type(each), buffered):
            try:
                each.flush()
            except (OSError, ValueError):
                pass  # It is closed, or full.
    exit_at_once()


sys.argv.pop(0)
program = os.path.abspath(sys.argv[0])
with open(program, "rb") as file:
    code = compile(file.read(), program, "exec")
student_folder = os.path.dirname(os.path.realpath(program))
student_modules = {name.split(".")[0] for name in os.listdir(student_folder)}

# Exit handlers run in reverse order. Register ours first, so that logging flushes before it.
atexit.register(end_run)
# Every node needs json. With PYTHONPATH, we don't know which modules are the node's own.
if preload("json") and not os.environ.get("PYTHONPATH"):
    preload_imports(program)
if not getattr(sys.flags, "safe_path", False):
    sys.path[0] = student_folder

# Without the freeze, a child's garbage collector would touch, and so copy, the parent's memory.
gc.freeze()
fork_for_each_run()

# From here on, this is a child. It runs the program as if Python had started it.
exit_on_interrupt()
main = sys.modules["__main__"] = type(sys)("__main__")
main.__file__ = program
main.__builtins__ = __builtins__
try:
    exec(code, vars(main))
except SystemExit:
    raise
except BaseException as error:
    # Leave this file's frame out of the traceback.
    student_frames = error.__traceback__.tb_next
    sys.excepthook(type(error), error.with_traceback(student_frames), student_frames)
    sys.exit(1)
