// Copies the checkout, so that a script can write in it without disturbing other tests.

import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../lib/files/root.ts';

/** What is large, or what scripts have left behind. Other tests may be writing there. */
const leftOut = /^(\.git|node_modules|site(\.part)?|graded|found|data|raft-stress)$/;

export function copyCheckout(copy: string): void {
  for (const name of readdirSync(packageRoot).filter((each) => !leftOut.test(each)))
    cpSync(join(packageRoot, name), join(copy, name), { recursive: true });
  symlinkSync(join(packageRoot, 'node_modules'), join(copy, 'node_modules'), 'junction');
}
