// Skips a test where Go is too old for virtual time.

import { spawnSync } from 'node:child_process';
import { minGoMinorVersion } from '../../../../apps/stress/virtual/toolchain.ts';

const installed = Number(/go1\.(\d+)/.exec(String(spawnSync('go', ['version']).stdout))?.[1] ?? 0);

export const skipUnlessNewGo = { skip: installed < minGoMinorVersion, timeout: 300_000 };
