// Grades a class in which hostile submissions are mixed with honest ones. The hostile ones try to
// hang the grader, leave its sandbox, or get points that they did not earn; ../cli/hostile.ts has
// their code. They must get no points, except for three correct programs that only attack the
// compiler. Everybody else must get what they would get alone. Every file and server that they
// reach for is a stand-in that the test has made.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import test from 'tape';
import { buildSubmittedFromText } from '../../../apps/grader/intake/imports.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { loadSubmittedNode } from '../../../apps/grader/submission/load.ts';
import { LimitError } from '../../../lib/student-code/errors.ts';
import { fakeClock } from '../../lib/grader/sandbox/fake-clock.ts';
import { chapterNamed } from '../../support.ts';
import { isNightly } from '../../tiers.ts';
import { hostileNode, hostileFileCode, hostileStepCode } from '../cli/hostile.ts';
import { shortGradingEnv } from '../cli/short-gradings.ts';
import { gradeWithArguments, solutionText } from '../cli/solutions.ts';
import { setVariables } from './environment.ts';
import { createFolderWith } from './handed-in.ts';

const voting = chapterNamed('03-voting');
const solution = solutionText(voting);
/** The solution votes for one candidate in a term. This honest mistake votes for all of them. */
const faulty = solution.replace('me.votedFor === null || me.votedFor === request.from', 'true');

/** A class is graded in the order of its names, and those of the hostile ones begin with x. */
const honestFiles = {
  'correct/exercise.ts': solution,
  'faulty.ts': faulty,
  'z-correct.ts': solution,
  'z-faulty.ts': faulty,
};

/** These would hold up the class for many seconds, so only the nightly one has them. */
const slowTricks = ['endless regular expression', 'endless sorting', 'slow built-in functions'];

/** These are hostile only to the compiler. They are correct, and keep their points. */
const compilerTricks = ['endless types', 'types for everybody', 'deep operators'];

/** Turns `endless loop` into `x-endless-loop`. */
const toHostileName = (label: string) => `x-${label.replaceAll(' ', '-')}`;

function createDownload(serverUrl: string): string {
  const outside = createFolderWith({ passwd: '', 'passwd.json': '{}', 'exercise.ts': solution });
  const files = {
    ...honestFiles,
    // One name is nearly as long as a disk allows, and one tries to add a formula and a row to a CSV.
    [`x-${'long'.repeat(60)}.ts`]: '',
    'x-=HYPERLINK("x")\n"x",38,38.ts': '',
    'x-link/notes.txt': '',
    'x-pipe/exercise.ts': `import './pipe.ts';\n${solution}`,
  };
  for (const [label, code] of Object.entries(hostileStepCode)) {
    if (slowTricks.includes(label) && !isNightly) continue;
    files[`${toHostileName(label)}.js`] = hostileNode(code.replace('http://localhost', serverUrl));
  }
  for (const [label, code] of Object.entries(hostileFileCode)) {
    files[`${toHostileName(label)}.ts`] = `${code.replace('/etc', outside)}\n${solution}`;
  }
  const download = createFolderWith(files);

  // These links lead out of the download, and to the work of honest students.
  symlinkSync(outside, join(download, 'x-folder'));
  symlinkSync(join(download, 'faulty.ts'), join(download, 'x-copy.ts'));
  symlinkSync(join(download, 'correct'), join(download, 'x-link/03-voting'));

  // Reading a pipe that nobody writes to would block the grader.
  execFileSync('mkfifo', [join(download, 'x-pipe/pipe.ts')]);
  return download;
}

test('hostile submissions get no points, and change nothing for honest ones', async (t) => {
  const server = createServer((_, response) => {
    t.fail('a submission has reached the server');
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close());
  const download = createDownload(`http://127.0.0.1:${server.address().port}`);
  const out = createFolderWith({});
  if (!isNightly) setVariables(t, shortGradingEnv);
  const workers = new Workers(2);
  t.teardown(() => workers.stop());

  const flags = ['--all', '--chapter', '3', '--seed', '7', '--out', out];
  await gradeWithArguments([download, ...flags], workers);

  // The first two are graded by new threads, and the last two by those that have met the others.
  const rows = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8'));
  const pointsOf = (name: string) => rows.find((row) => row.name === name).points;
  const [{ maxPoints }] = rows;
  t.equal(pointsOf('correct'), maxPoints);
  t.ok(pointsOf('faulty') < maxPoints / 2, 'the mistake costs over half of the points');
  t.deepEqual([pointsOf('z-correct'), pointsOf('z-faulty')], [maxPoints, pointsOf('faulty')]);

  // The lower bound only shows that they did reach the gradebook.
  const hostileRows = rows.filter(({ name }) => name.startsWith('x-'));
  t.ok(hostileRows.length >= 51, `${hostileRows.length} hostile submissions`);
  t.deepEqual(
    hostileRows.filter(({ points }) => points > 0).map(({ name, points }) => [name, points]),
    compilerTricks.toSorted().map((label) => [toHostileName(label), maxPoints]),
  );
  t.notOk(existsSync('escaped'), 'no submission managed to write the file `escaped`');

  const summary = readFileSync(join(out, 'summary.csv'), 'utf8');
  t.equal(summary.trimEnd().split('\r\n').length, rows.length + 1, 'a header, and a line per row');
  t.doesNotMatch(summary, /^"?[=+@-]/m, 'no line begins with a spreadsheet formula');
});

// The sandbox can't interrupt the third slow trick. jobs/workers.long.ts shows what stops that.
test('the clock stops a regular expression and a sorting that never end', async (t) => {
  const clock = fakeClock(t);

  for (const label of ['endless regular expression', 'endless sorting']) {
    clock.msPerLook = 0;
    const text = hostileNode(hostileStepCode[label]);
    const node = await loadSubmittedNode(buildSubmittedFromText(voting, text));
    const state = node.init('A', []);
    clock.msPerLook = 1000;

    t.throws(() => node.step(state, { type: 'ElectionTimeout' }), LimitError, label);
    t.ok(node.wasTooSlow, label);
  }
});
