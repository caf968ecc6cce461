// A verdict may name a condition of the solution that an answer lacks. Students read verdicts, so
// it must not do that if a task in an instructor's chapter hides the condition.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../lib/files/root.ts';
import { gradeInProcess } from '../cli/in-process.ts';
import { playOnly } from './few-runs.ts';
import { createFolderWith } from './handed-in.ts';

// A step of a trace records a failed condition only if its rule has an `otherwise`.
const solution = readPackageFile('starters/own-chapter/commit-notice.ts').replace(
  '  then(me, event, act) {',
  '  otherwise() {},\n$&',
);
const definition = readPackageFile('starters/own-chapter/chapter.ts');

const gullible = solution.replace(/'the log has that entry':.*\n/, '');

/** In this attack, A and B run the solution. */
const attackFile = 'survives-a-notice-about-an-older-entry-than-the-node-has.trace.jsonl';

const formatTask = (rule: string) =>
  `'${rule}': { purpose: 'Notices work.', when: { 'may act': [] } }`;

/** Returns the report on one line, and the trace of a lost attack. */
async function gradeAnswer(answer: string, rulesWithTask: string[]) {
  const tasks = `tasks: { ${rulesWithTask.map(formatTask).join()} },`;
  const folder = createFolderWith({
    '20-commit-notice/commit-notice.ts': solution,
    '20-commit-notice/chapter.ts': definition.replace('  hints: {', `${tasks}\n$&`),
    'ada.ts': answer,
  });
  const chapter = join(folder, '20-commit-notice');
  const runs = join(folder, 'runs');
  const flags = ['--chapter', chapter, '--seed', '1', '--skip-types', '--runs', runs];

  const { text } = await gradeInProcess(join(folder, 'ada.ts'), ...flags);

  const trace = readFileSync(join(runs, '20-commit-notice', attackFile), 'utf8');
  return { report: text.replace(/[\s│]+/g, ' '), trace };
}

test("a verdict and an attack's trace name a condition, unless its rule's task hides it", async (t) => {
  playOnly(t, '06-partitions', 'recovery');

  const hidingSender = await gradeAnswer(gullible, ['announce-commit']);
  const hidingReceiver = await gradeAnswer(gullible, ['learn-from-notice']);

  t.match(hidingSender.report, /checks 'the log has that entry'/);
  t.match(hidingReceiver.report, /It fires when it must not\./);
  t.doesNotMatch(hidingReceiver.report, /the log has that entry/);

  t.match(hidingReceiver.trace, /"refused":"is the leader"/);
  t.doesNotMatch(hidingSender.trace, /"refused":"is the leader"/);
});

test('a verdict with two suspect rules keeps the name hidden, too', async (t) => {
  const withTwoMistakes = gullible.replace(/'is the leader':.*\n/, '');

  const { report } = await gradeAnswer(withTwoMistakes, ['learn-from-notice']);

  t.match(report, /The cause is in learn-from-notice .* might instead be in announce-commit/);
  t.doesNotMatch(report, /the log has that entry/);
});
