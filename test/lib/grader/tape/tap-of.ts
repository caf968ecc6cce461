// Runs a few tape tests without points, and returns their TAP. The command `test` hands its whole
// process to tape. This gives the same helpers a harness of their own, so it needs no process.

import { once } from 'node:events';
import test from 'tape';
import { Causes } from '../../../../lib/grader/tape/causes.ts';
import { createSuiteHelpers } from '../../../../lib/grader/tape/under-test.ts';
import { chapterNamed } from '../../../support.ts';

/**
 * `tests` maps each title to a function, which gets tape's `t` and the helpers of `underTest` for
 * this node of chapter 3. The comments that list the causes come last.
 */
export async function tapOf(node, tests, source?): Promise<string> {
  const causes = new Causes();
  const subject = { node, seed: 1, explains: true, causes, source };
  const helpers = createSuiteHelpers(chapterNamed('03-voting'), () => subject);

  const harness = test.createHarness({ exit: false });
  let tap = '';
  const stream = harness.createStream().on('data', (text) => (tap += text));
  for (const [title, body] of Object.entries(tests)) harness(title, async (t) => body(t, helpers));
  await once(stream, 'end');

  return tap + causes.formatComments();
}
