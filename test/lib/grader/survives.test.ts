// An attack is a tape test, to which a course can give points.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { underTest } from '../../../apps/api/suite.ts';
import { runSuite } from '../../../lib/grader/suite.ts';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
import { compileSuiteFile } from '../../../apps/grader/course/suite-file.ts';
import { envOutsideNpm, runCliIn } from '../../apps/cli/command.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';
import { writeExercise } from '../../chapters/attacks/student.ts';
import { student } from '../../chapters/attacks/students/03-voting.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';
import { tapOf } from './tape/tap-of.ts';

const voting = chapterNamed('03-voting');
const twice = 'a vote that arrives twice';
const guard = 'the voter has not been counted yet';
const countsTwice = voting.node.without('count-vote', guard);
const withoutRules = (node) => ({ init: node.init.bind(node), step: node.step.bind(node) });

async function resultOf(node, attack = twice, options = {}) {
  const suite = (add) => add('Attack', (t) => underTest(3).survives(t, attack));
  return (await runSuite(voting, suite, node, 1, options))[0];
}

const attackTest = `test('Attack', (t) => survives(t, '${twice}'));`;
const countsTwiceText = `ours.without('count-vote', '${guard}')`;

longTest('a lost attack has its story in the YAML', async (t) => {
  t.match(tapOf('ours', attackTest), /^ok 1 survives the attack "a vote that arrives twice"$/m);
  t.match(tapOf(countsTwiceText, attackTest), /^not ok 1 [^]*stack: \|[^]*delivers B's yes twice/m);
});

test('the run of a lost attack is stored, unless its test is hidden', async (t) => {
  const titles = [];
  const write = ({ header }) => void titles.push(header.title);
  await resultOf(countsTwice, twice, { write });
  await resultOf(countsTwice, twice, { write, hidden: ['03-voting/attack'] });
  t.deepEqual(titles, [`Attack 4: ${twice}`]);
});

longTest('a node without rules skips an attack, but has to earn its points', async (t) => {
  const tap = tapOf(`(${withoutRules})(${countsTwiceText})`, attackTest);
  t.match(tap, /^ok 1 .* # SKIP [^]*^1\.\.1$/m);
  t.match((await resultOf(withoutRules(countsTwice))).verdict, /yes twice/);
  t.equal((await resultOf(withoutRules(voting.node))).status, 'passed');
});

longTest('a rule that leaves its guard to another survives only in a safe node', async (t) => {
  const moved = countsTwice.edited('become-leader', (rule) => ({
    ...rule,
    conditions: rule.conditions.map((each) => ({
      ...each,
      holds: (me, event) =>
        each.holds({ ...me, votesGranted: [...new Set(me.votesGranted)] }, event),
    })),
  }));
  t.equal((await resultOf(moved)).status, 'passed');
  const unsafe = moved.without('count-vote', 'the vote was granted');
  t.match((await resultOf(unsafe)).verdict, /fails until the node passes the safety test/);
});

test('a mistake in the name, the rule, or the targets of an attack is reported', async (t) => {
  for (const [attack, says] of [
    ['a vote that arives twice', /Did you mean a vote that arrives twice/],
    [{ ...voting.attacks[0], rule: 'grantVote' }, /Did you mean grant-vote/],
    [{ ...voting.attacks[0], targets: ['Z'] }, /one or more of the attack's `nodes`/],
  ])
    t.match((await resultOf(voting.node, attack)).verdict, says);
});

const [, documented] = /### Give an attack points.*?```ts\n(.*?)```/s.exec(
  readPackageFile('docs/course-reference.md'),
);
const countsRefusals = writeExercise(
  voting,
  student((attack) => attack !== 'a voter that says no'),
);

longTest('a course gives points to our attack and its own, as its reference shows', async (t) => {
  const { 'count-vote': _, ...unfinished } = student(() => true);
  const cwd = createFolderWith({
    '03-voting/course.ts': documented,
    'points.json': '{ "03-voting": { "duplicate-vote": 2, "refusal": 3 } }',
    'ada.ts': countsRefusals,
    'bob.ts': writeExercise(voting, unfinished),
  });
  const pointsOf = (file) => {
    const { stdout } = runCliIn(
      cwd,
      `grade ${file} --chapter 3 --course . --format tap`.split(' '),
    );
    return stdout.match(/[\d.]+ of [23] points/g);
  };
  t.deepEqual(pointsOf('ada.ts'), ['2 of 2 points', '0 of 3 points']);
  t.deepEqual(pointsOf('bob.ts'), ['0 of 2 points', '0 of 3 points']);
});

longTest(
  'a loss that is only slower is a TODO with exit code 0, and earns no points',
  async (t) => {
    const slower = documented.replace('beaten({', 'beaten({ isOnlySlower: true,');
    const cwd = createFolderWith({
      'course.ts': slower,
      // A temporary folder has no packages.
      'course.cjs': slower.replace(
        /import (.*) from '(.*)'/g,
        (_, names, from) =>
          `const ${names} = require(${JSON.stringify(from === 'tape' ? require.resolve(from) : packageRoot)})`,
      ),
      'ada.ts': countsRefusals,
    });
    for (const args of [
      [join(packageRoot, 'bin/raft-notebook.js'), 'test', 'course.ts', 'ada.ts'],
      [join(packageRoot, 'node_modules/tape/bin/tape'), 'course.cjs'],
      [require.resolve('tsx/cli'), 'course.cjs'],
    ]) {
      const env = { ...envOutsideNpm, SUBMISSION: 'ada.ts' };
      const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
      t.match(stdout, /^not ok 2 .* # TODO only slower\n[^]*B refuses A/m);
      t.equal(status, 0);
    }
    const node = voting.node.without('count-vote', 'the vote was granted');
    const [, refusal] = await runSuite(
      voting,
      await compileSuiteFile(join(cwd, 'course.ts')),
      node,
      1,
    );
    t.equal(refusal.status, 'failed');
  },
);

test('a todo that no run reaches fails no attack, just as it costs no points', async (t) => {
  const source = { file: 'ada.ts', text: "const unused = () => todo('count-vote');" };
  t.equal((await resultOf(voting.node, twice, { source })).status, 'passed');
});
