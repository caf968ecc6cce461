// Tests how the grader finds Python and other programs on Windows. The tests run on other systems:
// they pass 'win32' as the platform, and put shell scripts on the PATH in place of the programs.

import test from 'tape';
import {
  isCommandInstalled,
  findPythonCommand,
  pythonCommandNames,
} from '../../../../apps/grader/submission/toolchains.ts';
import { needsPosixShell } from '../../../capabilities.ts';
import { createTools, setVariables } from '../environment.ts';

/** Makes these shell scripts, by name, the only programs on the PATH until the test ends. */
const installOnly = (t, scripts) => setVariables(t, { PATH: createTools(scripts) });

test(
  '`py` is used if `python` and `python3` only point to the Windows store',
  needsPosixShell,
  (t) => {
    // Windows comes with such placeholders. A real Python answers our probe with its own path.
    const placeholder = 'echo Python was not found >&2; exit 49';
    const realPython = `printf '/Program Files/python.exe\\r\\n'`;
    installOnly(t, { python: placeholder, python3: placeholder, py: realPython });

    const command = findPythonCommand(pythonCommandNames('win32'));

    t.equal(command, "'/Program Files/python.exe'", 'the path is quoted for a shell');
    t.false(isCommandInstalled('python3', 'win32'));
    t.true(isCommandInstalled('py', 'win32'));
    t.end();
  },
);

test(
  'on Windows, a command is installed if the PATH has it with an ending like .exe',
  needsPosixShell,
  (t) => {
    installOnly(t, { 'go.exe': '', 'npx.cmd': '', cargo: '' });
    const commands = [
      'go',
      'npx',
      'cargo', // Its file has no ending, so Windows can't run it.
      'cc', // It has no file.
      'cd', // It needs no file, because it is built into the shell.
      'raft.exe', // It may be a file of the submission, so we assume that it exists.
    ];

    const installed = commands.filter((name) => isCommandInstalled(name, 'win32'));

    t.deepEqual(installed, ['go', 'npx', 'cd', 'raft.exe']);
    t.end();
  },
);
