// A node that allocates or sends without end gets its verdict after little work, and the verdict names the limit.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const voting = assignmentNamed('03-voting');

const nodeText = (code: string) => `export default {
  init: (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, votedFor: null }),
  step(me) { console.log('step'); let list = []; ${code} },
};`;

test('a loop that allocates gets its step and a limit, and runs at most five times', async (t) => {
  for (const body of [
    'list.push({ term: me.currentTerm })',
    "list.push('x'.repeat(100_000) + list.length)",
  ]) {
    let steps = 0;
    const program = await bundleSubmission(
      buildSubmittedFromText(voting, nodeText(`for (;;) ${body}`)),
    );
    const node = await Sandbox.load(program, () => steps++);
    const { results } = assessNode(voting, node, 1).explained();
    const { verdict, details } = results.find(({ isMain }) => isMain);
    // On a slow machine, the time may be up before the memory is full.
    t.match(
      verdict,
      /^The grader stops a step because .* more than (32 MB|\d s of CPU time)/,
      body,
    );
    t.match(details, /In step \d+, . handles ElectionTimeout/);
    t.ok(steps <= 5, `${steps} steps`);
  }
});

test('a program that has run out of memory five times is not asked again', (t) => {
  const node = new ProcessNode(
    { command: 'read -r line; echo MemoryError >&2', folder: createFolderWith({}) },
    { secondsPerAnswer: 600, secondsInAll: 600 },
  );
  t.teardown(() => node.stop());
  const stepOf = (id) => () => node.step(voting.node.init(id, []), { type: 'ElectionTimeout' });
  for (const id of 'ABCDE') t.throws(stepOf(id), /MemoryError/);
  t.throws(stepOf('F'), /out of memory in 5 steps/);
  t.end();
});

test('a flood is stopped by the messages in flight, long before the limit on steps', (t) => {
  const step = (me, event) => {
    const { state, effects } = voting.node.step(me, event);
    const refusal = { type: 'RequestVoteReply', from: me.id, term: 0, voteGranted: false };
    const flood = me.peers.flatMap((to) =>
      Array.from({ length: 40 }, () => ({ type: 'send', message: { ...refusal, to } })),
    );
    return { state, effects: [...effects, ...flood] };
  };
  const plan = planRuns(voting, 1).find(({ goal }) => goal?.name === 'recovery');
  const node = { init: voting.node.init, step };
  const { acts, stopped } = playPlan(plan, node, voting.rubric, { checks: [], maxThrows: 1 });
  t.match(stopped.message, /more and more messages.* more than 3,000 messages in flight/);
  t.ok(acts.length < 1000, `${acts.length} steps`);
  t.end();
});

test('a node that keeps flooding plays ten such runs, and earns nothing by skipping the others', (t) => {
  const step = (state) => {
    const message = { type: 'RequestVoteReply', from: 'A', to: 'B', term: 0, voteGranted: false };
    return { state, effects: Array.from({ length: 3001 }, () => ({ type: 'send', message })) };
  };
  const script = { nodes: () => ['A', 'B'], play: (run) => run.timeout('A') };
  const judged = (goal) => {
    let runs = 0;
    const plans = Array.from({ length: 12 }, (_, seed) => ({ kind: 'fixed', script, seed, goal }));
    const options = { plans, waived: [goal?.name], beforeRun: () => runs++ };
    const results = assessNode(voting, { init: voting.node.init, step }, 1, options).unexplained();
    return [runs, ...results.slice(-2).map(({ status }) => status)];
  };
  t.deepEqual(judged(voting.rubric.idea[0]), [10, 'failed', 'failed']);
  t.deepEqual(
    judged(undefined),
    [12, 'failed', 'passed'],
    'it can still earn the points for safety',
  );
  t.end();
});

const onLinux = { skip: process.platform !== 'linux' };

test('under a limit on virtual memory, grade names it, and its advice works', onLinux, (t) => {
  const cwd = createFolderWith({ 'raft.js': nodeText('return { state: me, effects: [] }') });
  const script = 'ulimit -v 4000000; exec "$@" grade raft.js --chapter 1 --skip-types';
  const graded = (options: string) =>
    spawnSync(
      'sh',
      ['-c', script, 'sh', process.execPath, join(packageRoot, 'bin/raft-notebook.js')],
      {
        cwd,
        encoding: 'utf8',
        env: { ...process.env, NODE_OPTIONS: options },
      },
    );
  const { status, stdout, stderr } = graded('');
  const points = /0 of \d+ points/;
  // A newer Node.js may get by with less.
  if (status === 1) t.match(stdout, points);
  else {
    t.equal(status, 2);
    t.match(stderr, /^The sandbox .*ulimit -v.*\n$/);
    t.match(graded(/NODE_OPTIONS=([\w-]+)/.exec(stderr)[1]).stdout, points);
  }
  t.end();
});
