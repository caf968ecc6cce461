// A check is a graded property, and a rubric lists a chapter's checks. The most important ones,
// such as Election Safety, are guarantees. Another check may be called `unsafe`, and cost the
// points for safety, only if it has a harm run: a script in which a mistaken node breaks that
// check, and then a guarantee. These tests play the harm runs of harms.ts.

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

/** Plays a harm run. `violations` maps each broken property to its first violation, in order. */
function play(harm) {
  const { property, chapter, node, script } = harm;
  const run = new Run(node, harm);
  const violations = violationsIn(run, [property, ...guaranteesOf(chapter)]);
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));

  script(run);
  return { ...harm, name: property.name, run, steps, violations };
}

const playedHarms = harms.map(play);

test('every unsafe check of every rubric has exactly one harm run, and no other check has one', (t) => {
  const unsafeChecks = chapters
    .flatMap(({ rubric }) => rubric.checks)
    .filter(({ stake }) => stake === 'unsafe');
  const unsafeProperties = [...new Set(unsafeChecks.map(({ property }) => property))];

  // A property is identified by the path of the page that shows its harm run.
  const pages = harms.map(({ property }) => harmPagePathOf(property));

  t.deepEqual(pages.toSorted(), unsafeProperties.map(harmPagePathOf).sort());
  t.equal(new Set(pages).size, pages.length, 'no two checks share a page');
  t.end();
});

test("the rubric of a harm run's chapter has its check as unsafe, and applies it to its node", (t) => {
  for (const { name, property, chapter, node } of playedHarms) {
    const check = chapter.rubric.checks.find(
      (each) => each.property === property && each.stake === 'unsafe',
    );

    t.ok(check && (check.appliesTo?.(node) ?? true), name);
  }
  t.end();
});

test('each harm run breaks its check, and then a guarantee', (t) => {
  for (const { name, property, run, violations } of playedHarms) {
    // If one step breaks both, the check is judged first.
    const [firstBroken, guarantee] = violations.keys();
    // Step 0 is the state in which the nodes start.
    const isBrokenByStep = violations.get(property)?.later.step > 0;

    t.ok(firstBroken === property && isBrokenByStep, `${name}: the check comes first`);
    t.ok(guarantee, `${name}: ${guarantee?.name ?? 'no guarantee'} is broken`);
    t.equal(run.violation, undefined, `${name}: no node throws`);
    t.deepEqual(run.untold, [], `${name}: every note of the script comes true`);
  }
  t.end();
});

test('with the same acts, our own node breaks neither the check nor a guarantee', (t) => {
  for (const harm of playedHarms) {
    const { name, property, chapter } = harm;
    const properties = [property, ...guaranteesOf(chapter)];
    const ourRun = new Run(chapter.node, { ...harm, properties });

    // Some acts are impossible with our node, such as delivering a message that it never sends.
    for (const act of harm.run.acts) ourRun.attempt(act);

    t.equal(ourRun.violation && describeViolation(ourRun.violation), undefined, name);
  }
  t.end();
});

/** Replays a harm run, and tells whether no step comes after a leader's heartbeat was due. */
function areHeartbeatsOnTime(harm) {
  const run = new Run(harm.node, harm);
  for (const act of harm.run.acts) {
    const dueTimes = harm.nodes
      .filter((id) => run.stateOf(id).role === 'leader')
      .map((id) => run.cluster.timerDue(id, 'heartbeat') ?? Infinity);
    const { time } = run.act(act);
    const isOnTime = time <= Math.min(...dueTimes);
    if (!isOnTime) return false;
  }
  return true;
}

// A slow clock breaks even a correct lease, so such a run would prove nothing about the mistake.
test("in a harm run with a read by lease, no leader's heartbeat timer is late", (t) => {
  const harmsWithLeases = playedHarms.filter(({ run }) =>
    run.acts.some((act) => act.type === 'request' && act.read === 'lease'),
  );

  t.ok(harmsWithLeases.length > 0);
  for (const harm of harmsWithLeases) t.ok(areHeartbeatsOnTime(harm), harm.name);
  t.end();
});

/**
 * The stepper, which shows a trace step by step, explains it with `explainingNode`'s rules. These
 * may lack the mistake. Tells whether what they say about this step is true of `mistakenNode`.
 */
function isExplanationTrue(step: Step, storedStep, mistakenNode, explainingNode) {
  const { before, event, effects = [], lost } = step;
  if (!before || !event) return true;

  const actual = mistakenNode.step(before, event);
  const explained = explainingNode.step(before, event);
  // If the trace names the rules that fired, they must do exactly what the node did.
  if (storedStep?.fired) return sameContent(actual, explained);

  // Otherwise, the stepper asks the rules only which effects a crash has prevented.
  const prevented = actual.effects.slice(effects.length);
  const claimed = lost ? explained.effects.slice(effects.length) : [];
  return claimed.every((effect) => prevented.some((each) => sameContent(each, effect)));
}

longTest(
  "a harm run's trace explains a step by rules only if they act like the mistaken node",
  (t) => {
    for (const { name, property, chapter, node, steps } of playedHarms) {
      const trace = readTrace(harmTraceOf(property));
      const explainingNode = resolveChapterNode(chapter, trace.header);

      const areAllTrue = steps.every((step, index) =>
        isExplanationTrue(step, trace.steps[index], node, explainingNode),
      );

      t.equal(
        findMismatchStep(trace, node),
        undefined,
        `${name}: the trace shows the mistaken node`,
      );
      t.ok(areAllTrue, `${name}: no explanation is false`);
    }
    t.end();
  },
);
