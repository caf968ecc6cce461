// Runs a course's own tests on a submission. They are a tape suite: start a run of the submitted nodes, act, and assert.

import type { Test } from 'tape';
import { createHarness } from 'tape';
import { safetyOf } from '../scenario/rubric.ts';
import { Run } from '../cluster/run.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import type { Chapter } from '../scenario/scenario.ts';
import type { Unscored } from '../report/manifest.ts';
import { passed } from './results.ts';

/** Starts a cluster of the submitted nodes. Its run notes the first violation of a check about safety. */
export type Start = (...nodes: NodeId[]) => Run;

/** What `chapters/03-voting/course.ts` exports as its default. */
export type Suite = (test: (name: string, play: (t: Test) => void) => void, start: Start) => void;

/** What tape reports, one after the other: a test, and then its assertions. */
interface Row {
  readonly type: 'test' | 'assert' | 'end';
  readonly name?: string;
  readonly ok?: boolean;
}

/** The results. In points.json, the test 'Elects one of five' is called `elects-one-of-five`. */
export async function runSuite(
  chapter: Chapter,
  suite: Suite,
  node: RaftNode,
  seed: number,
): Promise<Unscored[]> {
  const harness = createHarness();
  const results: Unscored[] = [];
  const see = ({ type, name = '', ok }: Row) => {
    const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
    if (type === 'test') results.push(passed(chapter, { name: words.join('-'), title: name }));
    const last = results.at(-1);
    if (ok === false && last?.status === 'passed') {
      results.splice(-1, 1, { ...last, status: 'failed', verdict: name });
    }
  };
  const rows = harness.createStream({ objectMode: true });
  const properties = safetyOf(chapter.rubric);
  suite(
    (name, play) =>
      harness(name, (t) => {
        try {
          play(t);
        } catch (error) {
          t.fail(error instanceof Error ? error.message : String(error));
        }
        t.end();
      }),
    (...nodes) => new Run(node, { nodes, seed, properties }),
  );
  return new Promise((resolve) => {
    rows.on('data', see);
    rows.on('end', () => resolve(results));
  });
}
