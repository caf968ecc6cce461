// A check costs the points for safety only if a run shows that the mistake does real harm.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import { describeViolation } from '../../../lib/checks/property.ts';
import { harmPagePathOf } from '../../../lib/checks/stakes.ts';
import { Run } from '../../../lib/cluster/run.ts';
import type { Step } from '../../../lib/cluster/step.ts';
import { sameContent } from '../../../lib/node/canonical.ts';
import { findMismatchStep } from '../../../lib/chapter/replay.ts';
import { resolveChapterNode } from '../../../lib/chapter/scenario.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { harmTraceOf } from '../../../tools/harm.ts';
import { guaranteesOf, violationsIn } from './harm.ts';
import { harms } from './harms.ts';
import { longTest } from '../../tiers.ts';

const played = harms.map((harm) => {
  const { property, chapter, node, script } = harm;
  const run = new Run(node, harm);
  const violations = violationsIn(run, [property, ...guaranteesOf(chapter)]);
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  script(run);
  return { ...harm, name: property.name, run, steps, violations };
});

test('every unsafe check of every rubric has exactly one run, and no other check has one', (t) => {
  const unsafe = chapters
    .flatMap(({ rubric }) => rubric.checks)
    .filter((c) => c.stake === 'unsafe');
  const properties = [...new Set(unsafe.map(({ property }) => property))];
  const pages = harms.map(({ property }) => harmPagePathOf(property));
  t.deepEqual(pages.toSorted(), properties.map(harmPagePathOf).sort());
  t.equal(new Set(pages).size, pages.length, 'no two checks share a page');
  t.end();
});

test("the rubric of a run's chapter calls its mistake unsafe", (t) => {
  for (const { name, property, chapter, node } of played) {
    const check = chapter.rubric.checks.find(
      (each) => each.property === property && each.stake === 'unsafe',
    );
    t.ok(check && (check.appliesTo?.(node) ?? true), name);
  }
  t.end();
});

test('each run breaks its check, and then a guarantee', (t) => {
  for (const { name, property, run, violations } of played) {
    // Within a step, the check is judged first.
    const [first, then] = violations;
    t.ok(first?.[0] === property && first[1].later.step > 0, `${name}: the check comes first`);
    t.ok(then, `${name}: ${then?.[0].name ?? 'no guarantee'} is broken`);
    t.equal(run.violation, undefined, `${name}: no node throws`);
    t.deepEqual(run.untold, [], `${name}: every note is told`);
  }
  t.end();
});

test('with the same acts, our own node breaks neither the check nor a guarantee', (t) => {
  for (const harm of played) {
    const { name, property, chapter } = harm;
    const properties = [property, ...guaranteesOf(chapter)];
    const ours = new Run(chapter.node, { ...harm, properties });
    for (const act of harm.run.acts) ours.attempt(act);
    t.equal(ours.violation && describeViolation(ours.violation), undefined, name);
  }
  t.end();
});

test('no stale read by lease comes from a leader whose clock is slow', (t) => {
  const withLeases = played.filter(({ run }) =>
    run.acts.some((act) => act.type === 'request' && act.read === 'lease'),
  );
  t.ok(withLeases.length > 0);
  for (const harm of withLeases) {
    const run = new Run(harm.node, harm);
    const isOnTime = harm.run.acts.every((act) => {
      const due = harm.nodes
        .filter((id) => run.stateOf(id).role === 'leader')
        .map((id) => run.cluster.timerDue(id, 'heartbeat') ?? Infinity);
      return run.act(act).time <= Math.min(...due);
    });
    t.ok(isOnTime, harm.name);
  }
  t.end();
});

longTest('the stepper explains a step by rules only if those rules do the same', (t) => {
  for (const { name, property, chapter, node, steps } of played) {
    const trace = readTrace(harmTraceOf(property));
    const rules = resolveChapterNode(chapter, trace.header);
    t.equal(findMismatchStep(trace, node), undefined, `${name}: the trace shows the mistaken node`);
    const isTrue = steps.every(({ before, event, effects = [], lost }, place) => {
      if (!before || !event) return true;
      const [did, explained] = [node.step(before, event), rules.step(before, event)];
      if (trace.steps[place]?.fired) return sameContent(did, explained);
      // The stepper still asks the rules what a crash has prevented.
      const prevented = did.effects.slice(effects.length);
      const claimed = lost ? explained.effects.slice(effects.length) : [];
      return claimed.every((effect) => prevented.some((each) => sameContent(each, effect)));
    });
    t.ok(isTrue, `${name}: no explanation is false`);
  }
  t.end();
});
