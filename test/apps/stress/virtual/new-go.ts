// Skips a test if Go is missing, or too old to run a program in virtual time (with a simulated
// clock).

import { spawnSync } from 'node:child_process';
import tape from 'tape';
import { minGoMinorVersion } from '../../../../apps/stress/virtual/toolchain.ts';

// `go version` prints a line that begins like "go version go1.26". Without Go, the version is 0.
const versionLine = String(spawnSync('go', ['version']).stdout);
const minorVersion = Number(/go1\.(\d+)/.exec(versionLine)?.[1] ?? 0);

/** Options for tape's `test`. The timeout leaves room for compiling Go. */
export const skipUnlessNewGo = { skip: minorVersion < minGoMinorVersion, timeout: 300_000 };

/** Tape's `test` with those options, for a file whose tests all need such a Go. */
export const test = (title: string, body: tape.TestCase) => tape(title, skipUnlessNewGo, body);
