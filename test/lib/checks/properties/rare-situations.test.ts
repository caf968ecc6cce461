// Mistakes that show only in rare situations cost points because a short run really brings those about.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { runActs } from '../../../../lib/search/shorten.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import { longTest } from '../../../tiers.ts';

interface Subject {
  readonly chapter: string;
  readonly node: RaftNode;
}

const zoo = (name: string): Subject => bugs.find((bug) => bug.name === name)!;

const edited = (...edits: Parameters<typeof figure2With>): Subject => ({
  chapter: 'figure-2',
  node: figure2With(...edits),
});

/** What a check says in the runs of a trial, when their acts are played again. */
function said({ chapter, node }: Subject, trial: string, name: string): string {
  const assignment = assignmentNamed(chapter)!;
  const checks = assignment.rubric.checks.filter(({ property }) => property.name === name);
  const properties = checks.map(({ property }) => property);
  for (const plan of planRuns(assignment, 1).filter((each) => each.script.name === trial)) {
    const { acts, broken } = playPlan(plan, node, assignment.rubric, { checks, maxThrows: 1 });
    if (broken.size === 0) continue;
    const { violation } = runActs({ node, nodes: plan.script.nodes(plan.seed), properties }, acts);
    return violation?.later.says ?? 'not again';
  }
  return 'nothing';
}

test('a second vote is one that the node has sent', (t) => {
  const check = 'A vote counts for one candidate';
  t.match(said(zoo('vote-not-stored'), 'rivals', check), /votes for B in term 1/);
  t.match(said(zoo('votes-again-in-a-transfer'), 'rival-of-successor', check), /votes for B/);
  t.end();
});

longTest('an old snapshot really arrives again', (t) => {
  const says = said(zoo('installed-again'), 'snapshot-again', 'An old snapshot changes nothing');
  t.match(says, /C goes back to the state of a snapshot/);
  t.end();
});

test('a candidate that is behind really asks a voter whose log is all in its snapshot', (t) => {
  const check = 'Only an up-to-date candidate gets a vote';
  t.match(said(zoo('empty-log-is-old'), 'vote-after-snapshot', check), /B votes for C/);
  t.end();
});

test('a follower really commits an entry that its leader lacks', (t) => {
  const check = 'Only entries that match the leader count';
  t.match(said(zoo('leader-commit-up-to-own-log'), 'sent-too-far-back', check), /C commits/);
  t.end();
});

test('a follower really accepts a heartbeat that does not match', (t) => {
  const node = edited([
    'termAt(node, prevLogIndex) === prevLogTerm;',
    '(entries.length === 0 || termAt(node, prevLogIndex) === prevLogTerm);',
  ]);
  t.match(said(node, 'late-rejections', 'A heartbeat is checked like entries'), /C accepts/);
  t.end();
});

test('a leader really steps down when a heartbeat of its earlier term is rejected', (t) => {
  const check = 'A leader survives a late rejection';
  t.match(said(zoo('deposed-by-any-rejection'), 'late-heartbeats', check), /A steps down/);
  t.end();
});

const acknowledged = 'node.nextIndex = { ...node.nextIndex, [from]: match + 1 };';

longTest('forever is a round trip that changes nothing, or many that achieve nothing', (t) => {
  const forever = (subject: Subject) =>
    said(subject, 'late-rejections', 'A leader does not repeat itself forever');
  const after = (code: string) => edited([acknowledged, `${acknowledged} ${code}`]);
  const [send, count] = ['sendEntries(node, out, from);', 'node.sent = (node.sent ?? 0) + 1;'];
  const { chapter, node } = zoo('next-index-below-one');
  const looping = { chapter, node: node.without('skip-old-acknowledgment') };
  t.match(forever(looping), /neither node has changed/);
  t.match(forever(after(send)), /neither node has changed/);
  t.match(forever(after(`${count} ${send}`)), /^30 round trips later/);
  t.equal(forever(after(`${count} if (node.sent % 8 > 0) ${send}`)), 'nothing', 'this one stops');
  t.end();
});

test('two replies to the same heartbeat are not a round trip', (t) => {
  const variant = variants.find(({ name }) => name === 'empty-heartbeats')!;
  t.equal(said(variant, 'rounds-of-three', 'A leader does not repeat itself forever'), 'nothing');
  t.end();
});

test('a nextIndex of 0 costs points only if the leader does not find its way back', (t) => {
  const check = 'nextIndex is an index to send from';
  const always = [
    'node.nextIndex[from] === prevLogIndex + 1 && prevLogIndex > known',
    'true',
  ] as const;
  const lowered = (by: string) =>
    [`[from]: prevLogIndex };\n    sendEntries(node, out, from);`, `[from]: ${by} };`] as const;
  const toZero = lowered('Math.min(0, node.nextIndex[from] - 1)');
  const clamped = [
    '(node.nextIndex[peer] ?? 1) - 1',
    'Math.max(0, node.nextIndex[peer] - 1)',
  ] as const;
  const strict = ['const success = ', 'const success = prevLogIndex >= 0 && '] as const;
  t.match(said(edited(always, toZero, strict), 'late-rejections', check), /for 10 round trips/);
  t.equal(said(edited(always, toZero, strict, clamped), 'late-rejections', check), 'nothing');
  t.end();
});
