// Skips a test, and says why, where Go is too old for virtual time.

import { spawnSync } from 'node:child_process';
import { oldestGo } from '../../../../apps/stress/virtual/toolchain.ts';

const installed = Number(/go1\.(\d+)/.exec(String(spawnSync('go', ['version']).stdout))?.[1] ?? 0);
const skip = installed < oldestGo;
if (skip) console.log(`# Skipping tests of virtual time, which need Go 1.${oldestGo} or later.`);

export const withNewGo = { skip, timeout: 300_000 };
