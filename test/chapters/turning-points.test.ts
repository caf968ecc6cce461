// A turning point is a step with a caption. Its picture shows the cluster after that step, and the
// rules panel explains that step, so the caption must tell it, too.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { runNamed, shownRuns } from '../support.ts';

const cases = [
  ['03-voting', 'split-vote', 'C tries again first, and wins term 2', 34, 'become-leader'],
  ['03-voting', 'split-vote', 'The others follow C', 40, 'follow-leader'],
  ['03-voting', 'one-vote-a-term', 'B gives up and follows A', 9, 'follow-leader'],
  ['03-voting', 'late-vote', 'C wins term 2', 10, 'become-leader'],
  [
    '09-clients',
    'twice-in-the-log',
    'B commits both copies and executes one',
    34,
    'apply-committed',
  ],
  ['09-clients', 'slow-clock', 'Ben sets x to 2', 23, 'apply-committed'],
] as const;

test('a turning point stands on the step in which the rule behind its title fires', (t) => {
  for (const [chapter, scenario, title, step, rule] of cases) {
    const { header, steps } = runNamed(chapter, scenario).trace;

    const point = header.turningPoints.find((each) => each.title === title);

    const fired = steps[point.step - 1].fired.filter(({ refused }) => refused === undefined);
    t.equal(point.step, step, title);
    t.ok(fired.map((each) => each.rule).includes(rule), `${title}: ${rule} fires`);
  }
  t.end();
});

/** The changes that a caption can tell although the picture draws other messages. */
const visibleFields = ['role', 'currentTerm', 'commitIndex', 'log'];

/** Whether a point draws certain arrivals, but stands on another one that has no visible effect. */
function standsOnOtherArrival({ arrived = [] }, { act, changed = {}, question }) {
  if (act.type !== 'deliver' || arrived.length === 0) return false;
  if (question || visibleFields.some((field) => field in changed)) return false;

  const { type, from, to } = act.message;
  return !arrived.includes(`${from}>${to}`) && !arrived.includes(`${type} ${from}>${to}`);
}

test('a turning point that stands on an idle arrival draws that message, or else names it', (t) => {
  const undrawn = chapters
    .flatMap(shownRuns)
    .flatMap(({ scenario, trace }) =>
      (trace.header.turningPoints ?? [])
        .filter(
          (point) => point.step > 0 && standsOnOtherArrival(point, trace.steps[point.step - 1]),
        )
        .map(({ step }) => `${scenario.name}, step ${step}`),
    );

  // This caption tells the message in words: "Now B gets E's no."
  t.deepEqual(undrawn, ['split-vote, step 27']);
  t.end();
});
