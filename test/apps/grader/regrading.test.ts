// `grade --all --continue` gives what a fresh grading of everybody's latest submission would give.

import fs, { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import test from 'tape';
import { Workers } from '../../../apps/grader/workers.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { root } from '../../../lib/root.ts';
import { isLong } from '../../tiers.ts';
import { outcomeOf } from '../cli/solutions.ts';
import { holding } from './handed-in.ts';

/** Stands in for the judge, which is not the subject here. Its verdict changes with each of its inputs, so a stale one shows. */
const workers = Object.assign(new Workers(0), {
  async run({ kind, chapter, seed, submitted, suite }) {
    if (kind === 'types') return { mistakes: [] };
    const helper = suite && readFileSync(join(suite, '../../helper.ts'), 'utf8');
    const inputs = crc32(JSON.stringify([seed, helper, [...submitted.files.values()]]));
    const result = { chapter, details: '', milliseconds: 0, verdict: `inputs ${inputs}` };
    return {
      results: [
        { ...result, id: `${chapter}/paper`, name: 'paper', status: 'failed', isMain: true },
        {
          ...result,
          id: `${chapter}/safety`,
          name: 'safety',
          status: inputs % 2 ? 'passed' : 'failed',
        },
      ],
    };
  },
});

async function grade(download, out, ...flags) {
  const chapter = flags.includes('--chapter') ? [] : ['--chapter', '1'];
  return (await outcomeOf([download, '--all', '--out', out, ...chapter, ...flags], workers)).text;
}

const code = (version) => `export const version = ${version};`;
const classOf = (...names) => holding(Object.fromEntries(names.map((name) => [name, code(0)])));

/** The texts of the pages and gradebooks, by name. */
const filesIn = (out) =>
  Object.fromEntries(
    readdirSync(out)
      .filter((name) => /^[^.].*\.(txt|html|xml|csv)$/.test(name))
      .map((name) => [name, readFileSync(join(out, name), 'utf8')]),
  );

const pagesIn = (out) => readdirSync(out).filter((name) => name.endsWith('.html'));

const pointsWith = (safety) =>
  JSON.stringify({ '01-roles': { 'leader-crashes': 1, recovery: 1, paper: 1, safety, own: 1 } });

const newCourse = () =>
  holding({
    'points.json': pointsWith(1),
    'helper.ts': code(0),
    'node_modules/shared/index.js': "require('./inner.js');",
    'node_modules/shared/inner.js': '',
    '01-roles/course.ts': `import test from 'tape'; import '../helper.ts'; import 'shared'; test('own', async (t) => t.pass());`,
  });

/** As if the process were killed after so many changes to files. Returns whether it got that far. */
async function isKilledAfter(changes, grading) {
  const real = { renameSync: fs.renameSync, rmSync: fs.rmSync };
  for (const [name, change] of Object.entries(real))
    fs[name] = (path, more) => {
      if (changes < 0 || (existsSync(path) && --changes < 0)) throw new Error('killed');
      change(path, more);
    };
  try {
    await grading();
  } catch (error) {
    if (changes >= 0) throw error;
  } finally {
    Object.assign(fs, real);
  }
  return changes < 0;
}

test('after any edits, late arrivals, changes of the course, and interruptions, continuing equals grading afresh', async (t) => {
  const outcomes = new Set();
  for (let seed = 1; seed <= (isLong ? 8 : 1); seed++) {
    const random = randomFrom(seed);
    const [course, everybody, out] = [newCourse(), holding({}), holding({})];
    const flags = { '--course': course, '--chapter': '1', '--seed': '1', '--format': 'text' };
    const gradeNow = (download, into, ...more) =>
      grade(download, into, ...Object.entries(flags).flat(), ...more);
    const fileNames = new Map();
    let version = 0;
    /** Canvas renames a resubmission, but an assistant repairs a file in place. Returns a download with only this file. */
    const handIn = (student) => {
      const old = fileNames.get(student);
      const name = old && random.chance(0.5) ? old : `${student}_${90_000 + ++version}_exercise.ts`;
      if (old) rmSync(join(everybody, old));
      fileNames.set(student, name);
      const text = code(random.between(0, 2));
      writeFileSync(join(everybody, name), text);
      return holding({ [name]: text });
    };
    const students = ['ada_4001', 'bob_4002', 'cy_4003', 'di_4004'];
    for (const student of students.slice(1, 3)) handIn(student);
    await gradeNow(everybody, out);
    for (let round = 1; round <= 10; round++) {
      const label = `seed ${seed}, round ${round}`;
      if (random.chance(0.5))
        random.pick([
          () => writeFileSync(join(course, 'helper.ts'), code(random.between(0, 1))),
          () => writeFileSync(join(course, 'points.json'), pointsWith(random.between(1, 2))),
          () => (flags['--seed'] = random.pick(['1', '2'])),
          () => (flags['--chapter'] = random.pick(['1', '2'])),
          () => (flags['--format'] = random.pick(['text', 'junit'])),
        ])();
      const late = handIn(random.pick(students));
      const whole = holding({});
      cpSync(everybody, whole, { recursive: true });
      const fresh = holding({});
      await gradeNow(whole, fresh);
      const [before, expected] = [filesIn(out), filesIn(fresh)];
      // The first change to a file records the arrival.
      const isKilled = await isKilledAfter(random.between(1, 24), () =>
        gradeNow(random.pick([late, whole]), out, '--continue').catch((error) => {
          if (!/out of date/.test(error.message)) throw error;
          outcomes.add('refused');
          t.deepEqual(filesIn(out), before, `${label}: a refusal changes nothing`);
          return gradeNow(whole, out, '--continue');
        }),
      );
      outcomes.add(isKilled ? 'killed' : 'finished');
      const after = filesIn(out);
      const gradebooks = Object.keys(after).filter((name) => name.endsWith('.csv'));
      const hasPage = (files, student) =>
        Object.keys(files).some((name) => name.startsWith(student));
      if (isKilled)
        t.ok(
          [before, expected].some((one) => gradebooks.every((name) => after[name] === one[name])) &&
            students.every((student) => hasPage(after, student) || !hasPage(before, student)),
          `${label}: the gradebooks are of one grading, and no result is lost`,
        );
      else t.deepEqual(after, expected, label);
    }
  }
  t.deepEqual([...outcomes].sort(), ['finished', 'killed', 'refused']);
});

test('only what has changed is graded again, with the seed that the class has', async (t) => {
  const [download, out, course] = [
    classOf('ada.ts', 'bob/exercise.ts', 'eve.pdf'),
    holding({}),
    newCourse(),
  ];
  const again = (...flags) => grade(download, out, '--continue', '--course', course, ...flags);
  t.match(await again(), /Results: 0 kept, 3 graded, 0 removed/);
  t.match(await again(), /3 kept, 0 graded/);
  writeFileSync(join(download, 'bob/util.ts'), '');
  t.match(await again(), /2 kept, 1 graded/);
  rmSync(join(out, 'ada.html'));
  t.match(await again(), /2 kept, 1 graded/, 'a page is missing');
  cpSync(join(course, '01-roles'), join(course, '02-terms'), { recursive: true });
  t.match(await again(), /3 kept/, "next week's tests don't count");
  writeFileSync(join(course, 'node_modules/shared/inner.js'), '// Changed');
  t.match(await again(), /0 kept/, 'a package that the course imports');
  t.match(await again('--skip-types'), /0 kept/);
});

test('a late submission replaces that of its own student, and nobody else', async (t) => {
  const attempt = (user, day) => `HW 3_${user}_attempt_2026-10-0${day}-12-00-00_exercise`;
  for (const [first, late, pages] of [
    [['ada.ts', 'eve.rar'], 'eve/exercise.ts', ['ada', 'eve']],
    [['a+b.ts', 'eve.ts'], 'a=b.ts', ['a_b-2', 'a_b', 'eve']],
    [
      ['cs_425_3_ann.ts', 'cs_425_3_bob.ts'],
      'cs_425_3_cy.ts',
      ['cs_425_3_ann', 'cs_425_3_bob', 'cs_425_3_cy'],
    ],
    [
      [`${attempt('doe', 1)}.ts`, `${attempt('j_doe', 1)}.ts`],
      `${attempt('j_doe', 2)}.ts`,
      [attempt('doe', 1), attempt('j_doe', 2)],
    ],
  ]) {
    const out = holding({});
    await grade(classOf(...first), out);
    await grade(classOf(late), out, '--continue');
    t.deepEqual(
      pagesIn(out),
      pages.map((name) => `${name}.html`),
    );
    t.notOk(existsSync(join(out, 'canvas.csv')));
  }
});

test('the original download does not undo a repair, but a copy of the old file does', async (t) => {
  const [download, out] = [classOf('ada.ts', 'bob.ts'), holding({})];
  await grade(download, out);
  const original = filesIn(out);
  await grade(holding({ 'bob.ts': code(1) }), out, '--continue');
  const repaired = filesIn(out);
  t.notDeepEqual(repaired, original);
  t.match(await grade(download, out, '--continue'), /bob: a later submission has replaced it/);
  t.deepEqual(filesIn(out), repaired);
  await grade(classOf('bob.ts'), out, '--continue');
  t.deepEqual(filesIn(out), original);
});

test('without --continue, those who are removed are named, and can be brought back', async (t) => {
  const [download, out] = [classOf('ada.ts', 'rows.ts'), holding({})];
  await grade(download, out);
  t.match(await grade(classOf('cy.ts'), out), /1 graded, 2 removed\.\nRemoved.*: ada, rows\./);
  t.deepEqual(pagesIn(out), ['cy.html']);
  t.match(await grade(download, out, '--continue'), /1 kept, 2 graded/);
});

test('the results of 0.7.0 open, and count as out of date', async (t) => {
  const out = holding({});
  cpSync(join(root, 'test/released/710965f8/class'), out, { recursive: true });
  const before = filesIn(out);
  const [ada, bob] = ['ada_4001_90001_exercise.ts', 'bob_4002_90002_exercise.ts'];
  t.match(
    await grade(classOf(bob), out, '--continue').catch(String),
    /out of date.*: ada_4001_90001_exercise\./,
  );
  t.deepEqual(filesIn(out), before);
  t.match(await grade(classOf(ada, bob), out, '--continue'), /0 kept, 2 graded, 0 removed/);
});

test('the results of 0.8.0 open, with their seed and their students', async (t) => {
  const out = holding({});
  cpSync(join(root, 'test/released/37762a6f/class'), out, { recursive: true });
  const resubmitted = classOf('ada_4001_90003_exercise.ts', 'bob_4002_90004_exercise.ts');
  t.match(await grade(resubmitted, out, '--continue'), /0 kept, 2 graded, 0 removed/);
  t.deepEqual(pagesIn(out), ['ada_4001_90003_exercise.html', 'bob_4002_90004_exercise.html']);
  t.match(filesIn(out)['summary.csv'], /,392387,/);
});

test('damaged rows are refused', async (t) => {
  for (const rows of ['{}', '[null]', '[{"name":".."}]'])
    t.match(
      await grade(classOf('ada.ts'), holding({ '.rows.json': rows })).catch(String),
      /is damaged/,
    );
});
