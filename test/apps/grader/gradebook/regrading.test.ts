// `grade --all --continue` gives what a fresh grading of everybody's latest submission would give.

import fs, {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { crc32 } from 'node:zlib';
import test from 'tape';
import { isJunkFile } from '../../../../apps/grader/intake/items.ts';
import {
  listGradeChanges,
  describeGradeChanges,
} from '../../../../apps/grader/gradebook/grade-changes.ts';
import { openClassDownload } from '../../../../apps/grader/intake/class-download.ts';
import { findLatestWork } from '../../../../apps/grader/gradebook/latest-work.ts';
import { ResultsFolder } from '../../../../apps/grader/gradebook/results-folder.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { longTest } from '../../../tiers.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { copyReleasedFolder } from '../../database/folders.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';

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
  return (
    await gradeWithArguments(
      [download, '--all', '--out', out, ...chapter, ...flags].flat(),
      workers,
    )
  ).text;
}

const code = (version) => `export const version = ${version};`;
const classOf = (...names) =>
  createFolderWith(Object.fromEntries(names.map((name) => [name, code(0)])));

const zipOf = async (files) =>
  join(createFolderWith({ 'class.zip': await zipFiles(files) }), 'class.zip');

const isPrevious = (name) => name.startsWith('summary-previous-');
const previousIn = (out) =>
  readdirSync(out)
    .filter(isPrevious)
    .map((name) => readFileSync(join(out, name), 'utf8'));

/** The texts of the current pages and gradebooks, by name. */
const filesIn = (out) =>
  Object.fromEntries(
    readdirSync(out)
      .filter((name) => /^[^.].*\.(txt|html|xml|csv)$/.test(name) && !isPrevious(name))
      .map((name) => [name, readFileSync(join(out, name), 'utf8')]),
  );

const pagesIn = (out) =>
  readdirSync(out).filter((name) => name.endsWith('.html') && !isJunkFile({ name }));

/** Each student's points and the maximum, as Canvas gets them. */
function gradesIn(files) {
  const [, most, ...rows] = files['canvas.csv']
    .trim()
    .split('\r\n')
    .map((row) => row.split(','));
  return new Map(rows.map(([name, , , points]) => [JSON.parse(name), `${points} / ${most[3]}`]));
}

function copyOf(...folders) {
  const copy = createFolderWith({});
  for (const folder of folders) cpSync(folder, copy, { recursive: true });
  return copy;
}

const pointsWith = (safety) =>
  JSON.stringify({ '01-roles': { 'leader-crashes': 1, recovery: 1, paper: 1, safety, own: 1 } });

const newCourse = () =>
  createFolderWith({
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

longTest(
  'after any edits, late arrivals, notes, old downloads, changes of the course, and interruptions, continuing equals grading afresh, and says what changed',
  async (t) => {
    const outcomes = new Set();
    for (let seed = 1; seed <= 8; seed++) {
      const random = randomFrom(seed);
      const [course, everybody, out] = [newCourse(), createFolderWith({}), createFolderWith({})];
      const flags = { '--course': course, '--chapter': '1', '--seed': '1', '--format': 'text' };
      const gradeNow = (download, into, ...more) =>
        grade(download, into, ...Object.entries(flags).flat(), ...more);
      const fileNames = new Map();
      let version = 0;
      /** Canvas renames a resubmission, but an assistant repairs a file in place. Returns a download with only this file. */
      const handIn = (student) => {
        const old = fileNames.get(student);
        const name =
          old && random.chance(0.5) ? old : `${student}_${90_000 + ++version}_exercise.ts`;
        if (old) rmSync(join(everybody, old));
        fileNames.set(student, name);
        // Under a new name, it may be what the student had before.
        const text = code(name === old ? ++version + 2 : random.between(0, 2));
        writeFileSync(join(everybody, name), text);
        return createFolderWith({ [name]: text });
      };
      const students = ['ada_4001', 'bob_4002', 'cy_4003', 'di_4004'];
      for (const student of students.slice(1, 3)) handIn(student);
      const downloads = [copyOf(everybody)];
      await gradeNow(downloads[0], out);
      /** Returns a download that must change nothing. */
      const again = (kind) => {
        const index = random.between(0, downloads.length - 1);
        if (kind === 'repeated') return downloads[index];
        if (kind === 'copied') return copyOf(downloads[index]);
        if (kind === 'merged') return copyOf(...downloads);
        if (kind === 'note') {
          const student = random
            .pick([...fileNames.keys()])
            .replace('_', random.pick(['_', '_LATE_']));
          return createFolderWith({ [`${student}_${90_000 + ++version}_note.txt`]: 'Sorry.' });
        }
        const renamed = join(createFolderWith({}), 'renamed');
        renameSync(downloads[index], renamed);
        return (downloads[index] = renamed);
      };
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
        const whole = copyOf(everybody);
        downloads.push(late);
        const fresh = createFolderWith({});
        await gradeNow(whole, fresh);
        const [before, expected] = [filesIn(out), filesIn(fresh)];
        const keptBefore = previousIn(out);
        let download = random.pick([late, late, whole]);
        let text = '';
        const finish = async () => {
          text = await gradeNow(download, out, '--continue').catch((error) => {
            if (!/out of date/.test(error.message)) throw error;
            outcomes.add('refused');
            t.deepEqual(filesIn(out), before, `${label}: a refusal changes nothing`);
            download = downloads;
            return gradeNow(download, out, '--continue');
          });
        };
        const isKilled = await isKilledAfter(random.between(0, 30), finish);
        outcomes.add(isKilled ? 'killed' : 'finished');
        const after = filesIn(out);
        const gradebooks = Object.keys(after).filter((name) => name.endsWith('.csv'));
        const hasPage = (files, student) =>
          Object.keys(files).some((name) => name.startsWith(student));
        if (isKilled)
          t.ok(
            [before, expected].some((one) =>
              gradebooks.every((name) => after[name] === one[name]),
            ) && students.every((student) => hasPage(after, student) || !hasPage(before, student)),
            `${label}: the gradebooks are of one grading, and no result is lost`,
          );
        if (isKilled) await finish();
        t.deepEqual(filesIn(out), expected, label);
        const [old, now] = [gradesIn(before), gradesIn(expected)];
        const changed = [...now.keys()].filter((name) => old.get(name) !== now.get(name));
        const listed = [...text.matchAll(/^ {2}(\w+): .* → /gm)].map(([, name]) => name);
        t.deepEqual(listed.sort(), changed.sort(), `${label}: the changes are listed`);
        const kept = previousIn(out);
        t.ok(
          changed.length > 0
            ? kept.includes(before['summary.csv'])
            : kept.length === keptBefore.length,
          `${label}: the previous summary is kept if a grade changed`,
        );
        const kinds = ['repeated', 'copied', 'renamed', 'merged', 'note'];
        const kind = kinds[(seed + round) % kinds.length];
        t.match(await gradeNow(again(kind), out, '--continue'), /0 graded.*\nNo grade changed/);
        t.deepEqual([filesIn(out), previousIn(out)], [expected, kept], `${label}: ${kind}`);
      }
    }
    t.deepEqual([...outcomes].sort(), ['finished', 'killed', 'refused']);
  },
);

longTest(
  'whatever was graded before, the last download with work counts, as in an empty folder',
  async (t) => {
    const namings = [
      (name, id, number, file) => `${name}_${id}_${90_000 + 10 * number + (id % 10)}_${file}`,
      (name, id, _, file) => `${name}_${id}_assignsubmission_file/${file}`,
      (name, _, number, file) => `HW_x_${name}_attempt_2026-10-0${number}-12-00-00_${file}`,
      (name, _id, _number, file) => `${name}/${file}`,
    ];
    const countedIn = (out) =>
      new ResultsFolder(out, 'text').earlierRows
        .filter(({ points }) => points !== null)
        .map(({ originals, points, problem }) => JSON.stringify([originals, points, problem]));
    for (let seed = 0; seed < 12; seed++) {
      const [random, out, downloads] = [randomFrom(seed), createFolderWith({}), []];
      for (let number = 1; number <= 4; number++) {
        const [files, work] = [{}, {}];
        for (const [index, name] of ['ada', 'bob', 'cy'].entries()) {
          if (index !== number % 3 && random.chance(0.4)) continue;
          const isNote = index !== number % 3 && random.chance(0.4);
          const file = namings[seed % 4](
            name,
            4001 + index,
            number,
            isNote ? 'note.txt' : 'exercise.ts',
          );
          files[file] = code(random.between(0, 2));
          if (!isNote) work[name] = [file, files[file]];
        }
        downloads.push({ path: number === 2 ? await zipOf(files) : createFolderWith(files), work });
      }
      await grade(
        downloads.map(({ path }) => path),
        out,
        '--seed',
        '1',
      );
      for (let round = 1; round <= 4; round++) {
        await grade(random.pick(downloads).path, out, '--continue');
        const named = Array.from({ length: random.between(2, 4) }, () => random.pick(downloads));
        const paths = named.map(({ path }) => path);
        const latest = Object.values(Object.assign({}, ...named.map(({ work }) => work)));
        const [alone, fresh, label] = [
          createFolderWith({}),
          createFolderWith({}),
          `seed ${seed}, round ${round}`,
        ];
        await grade(createFolderWith(Object.fromEntries(latest)), alone, '--seed', '1');
        await grade(paths, fresh, '--seed', '1');
        t.deepEqual(countedIn(fresh), countedIn(alone), label);
        await isKilledAfter(random.between(0, 15), () => grade(paths, out, '--continue'));
        await grade(paths, out, '--continue');
        const lacking = countedIn(fresh).filter((row) => !countedIn(out).includes(row));
        t.deepEqual([lacking, countedIn(out).length], [[], 3], `${label}: continued`);
        t.match(await grade(paths, out, '--continue'), /3 kept, 0 graded.*\nNo grade changed/);
      }
    }
  },
);

test('downloads in a doubtful order get a warning, and one inside another is refused', async (t) => {
  const [old, late] = [
    classOf('bob_4002_90002_exercise.ts'),
    classOf('bob_4002_90004_exercise.ts'),
  ];
  t.match(
    await grade([late, old], createFolderWith({})),
    /is based on .*90002.*, but .*90004.* listed the downloads oldest first/,
  );
  t.doesNotMatch(
    await grade([old, late], createFolderWith({})),
    /listed the downloads oldest first/,
  );
  const outer = classOf('ada.ts', 'late/bob.ts');
  t.match(
    await grade([outer, join(outer, 'late')], createFolderWith({})).catch(String),
    /late is inside/,
  );
});

test("a teacher's edits are kept under another name, and their own files stay", async (t) => {
  const ada = 'ada_4001_90001_exercise';
  const own = { [`runs/${ada}/notes.md`]: 'Mine', [`${ada}.txt`]: 'Mine' };
  const [download, out] = [classOf(`${ada}.ts`), createFolderWith(own)];
  const again = (into = out) => grade(download, into, '--format', 'gradescope', '--seed', '1');
  await again();
  const [written, copy] = [filesIn(out), createFolderWith({})];
  cpSync(out, copy, { recursive: true, filter: (file) => !basename(file).startsWith('.') });
  t.match(await again(copy), /Files to upload/, 'a copy without the hidden files');
  const edited = ['summary.csv', 'canvas.csv', `${ada}.html`];
  for (const name of edited) appendFileSync(join(out, name), 'Mine');
  t.ok(await isKilledAfter(6, again));
  t.ok(existsSync(join(out, `${ada}-previous-1.html`)), 'it is moved before the interruption');
  const text = await again();
  for (const name of edited) {
    const kept = name.replace('.', '-previous-1.');
    t.ok(text.includes(`${name} is now ${join(out, kept)}`));
    t.equal(filesIn(out)[name], written[name]);
    own[kept] = `${written[name]}Mine`;
  }
  t.doesNotMatch(await again(), / is now | was renamed to /);
  appendFileSync(join(out, `${ada}.html`), 'Mine');
  t.match(await grade(classOf('bob.ts'), out, '--format', 'tap'), /exercise-previous-2\.html/);
  for (const name in own) t.equal(readFileSync(join(out, name), 'utf8'), own[name], name);
});

longTest(
  'the results of 0.9.0 open: a doubtful gradebook is kept once, and the column keeps its name for that chapter',
  async (t) => {
    const out = copyReleasedFolder(t, 'c46c0178/class');
    const before = filesIn(out);
    const downloads = [
      classOf('ada_4001_90001_exercise.ts'),
      classOf('bob_4002_90009_exercise.ts'),
    ];
    t.match(await grade(downloads, out, '--continue'), /might contain your edits/);
    t.equal(filesIn(out)['canvas-previous-1.csv'], before['canvas.csv']);
    t.ok(previousIn(out).includes(before['summary.csv']));
    t.deepEqual([pagesIn(out).length, readdirSync(join(out, 'runs'))], [2, []]);
    t.doesNotMatch(await grade(downloads, out, '--continue'), / is now | was renamed to /);
    t.match(filesIn(out)['canvas.csv'], /"Raft notebook"/);
    await grade(downloads, out, '--chapter', '2');
    t.match(filesIn(out)['canvas.csv'], /"Raft notebook: 02-terms"/);
  },
);

longTest('only what has changed is graded again, with the seed that the class has', async (t) => {
  const [download, out, course] = [
    classOf('ada.ts', 'bob/exercise.ts', 'eve.pdf'),
    createFolderWith({}),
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
    const out = createFolderWith({});
    await grade(classOf(...first), out);
    await grade(classOf(late), out, '--continue');
    t.deepEqual(
      pagesIn(out),
      pages.map((name) => `${name}.html`),
    );
    t.notOk(existsSync(join(out, 'canvas.csv')));
  }
});

longTest(
  'replaced work does not come back, zipped or not, until it has a new file name',
  async (t) => {
    const [download, out] = [classOf('ada.ts', 'bob/exercise.ts'), createFolderWith({})];
    mkdirSync(join(download, 'bob/empty'));
    await grade(download, out);
    const late = createFolderWith({ 'bob/exercise.ts': code(1) });
    await grade(late, out, '--continue');
    const repaired = filesIn(out);
    const zip = await zipOf({ 'ada.ts': code(0), 'bob/exercise.ts': code(0) });
    for (const each of [download, zip]) {
      t.match(
        await grade(each, out, '--continue'),
        /Left out:\n {2}bob: this work was graded earlier/,
      );
      t.deepEqual(filesIn(out), repaired);
    }
    t.match(
      await grade([late, download], copyOf(out), '--continue'),
      /Now graded: bob\n/,
      'named last',
    );
    t.match(await grade(classOf('bob/exercise-1.ts'), out, '--continue'), /Now graded: bob\n/);
  },
);

longTest(
  'old and new work in one folder are told apart, also if Canvas would take them for one submission',
  async (t) => {
    for (const name of ['bob_4002_90004_exercise-1.ts', 'bob_LATE_4002_90004_exercise-1.ts']) {
      const download = classOf('ada_4001_90001_exercise.ts', 'bob_4002_90002_exercise.ts');
      const [late, out, fresh] = [
        createFolderWith({ [name]: code(1) }),
        createFolderWith({}),
        createFolderWith({}),
      ];
      await grade(download, out, '--seed', '1');
      await grade(late, out, '--continue');
      await grade(copyOf(download, late), out, '--continue', '--seed', '2');
      await grade(copyOf(classOf('ada_4001_90001_exercise.ts'), late), fresh, '--seed', '2');
      t.deepEqual(filesIn(out), filesIn(fresh), name);
    }
  },
);

test('a note replaces no work, in either order or in one folder, and also with --exec', async (t) => {
  const work = classOf('ada_4001_90001_exercise.ts', 'bob_4002_90002_exercise.ts');
  const note = createFolderWith({ 'ada_LATE_4001_90009_note.txt': 'Sorry.' });
  const said =
    /Please check:\n {2}No exercise was found in ada_LATE.* That submission was skipped, and does not replace the work in ada_4001_90001_exercise\.ts\./;
  const [first, second, together] = [
    createFolderWith({}),
    createFolderWith({}),
    createFolderWith({}),
  ];
  await grade(work, first, '--seed', '1');
  t.match(await grade(note, first, '--continue'), said);
  await grade(note, second, '--seed', '1');
  await grade(work, second, '--continue');
  t.match(await grade(copyOf(work, note), together, '--seed', '1'), said);
  t.deepEqual([filesIn(second), filesIn(together)], [filesIn(first), filesIn(first)]);
  const settings = { commands: { command: 'true' } };
  const rows = new ResultsFolder(first, 'text').earlierRows;
  const { latest, reviewNotes: doubts } = await findLatestWork(
    [await openClassDownload(note, first)],
    rows,
    settings,
  );
  t.deepEqual([latest.length, doubts.length], [0, 1]);
});

test('removals and falls come first, each with its cause', (t) => {
  const row = (name, points, more = {}) => ({
    ...{ name, points, maxPoints: 30, originals: [`${name}.ts`], owner: name },
    ...{ contentHash: 'a', gradingHash: 'a', ...more },
  });
  const before = ['ada', 'bob', 'cy', 'di', 'eve', 'flo', 'gus'].map((name) => row(name, 10));
  const after = [
    row('abe', 5),
    row('ada', 30, { contentHash: 'b', gradingHash: 'b' }),
    row('bob', 10, { contentHash: 'b' }),
    row('cy', 10, { maxPoints: 40, gradingHash: 'b' }),
    row('di', null, { maxPoints: null }),
    row('flo', 10, { gradingHash: 'b' }),
    row('gus', 0, { contentHash: 'b' }),
  ];
  t.deepEqual(describeGradeChanges(listGradeChanges(before, after)).split('\n'), [
    'Grades that changed:',
    '  eve: 10 → removed, because none of the downloads has work from this student',
    '  di: 10 → no grade, although the work and the settings are the same',
    '  cy: 10 / 30 → 10 / 40, because the settings changed',
    '  gus: 10 → 0, because the work changed. Now graded: gus.ts',
    '  ada: 10 → 30, because the work and the settings changed. Now graded: ada.ts',
    '  abe: no grade → 5. Now graded: abe.ts',
    'Grades that stayed the same:',
    '  bob: 10. Now graded: bob.ts',
    '',
  ]);
  t.end();
});

test('a refusal names every file that it needs', async (t) => {
  const [names, out] = [[...'abcdefg'].map((name) => `${name}.ts`), createFolderWith({})];
  await grade(classOf(...names), out, '--seed', '1');
  const refusal = await grade(classOf('z.ts'), out, '--continue', '--seed', '2').catch(String);
  t.deepEqual(refusal.match(/(?<=^ {2}).*/gm), names);
});

test('without --continue, those who are removed are named, and can be brought back', async (t) => {
  const [download, out] = [classOf('ada.ts', 'rows.ts'), createFolderWith({})];
  await grade(download, out);
  t.match(
    await grade(classOf('cy.ts'), out),
    /1 graded, 2 removed\.\n.*\n {2}ada: \S+ → removed.*\n {2}rows: \S+ → removed/,
  );
  t.deepEqual(pagesIn(out), ['cy.html']);
  t.match(await grade([download, classOf('cy.ts')], out, '--continue'), /1 kept, 2 graded/);
});

test('the results of 0.7.0 open, and count as out of date', async (t) => {
  const out = createFolderWith({});
  cpSync(join(packageRoot, 'test/released/710965f8/class'), out, { recursive: true });
  const before = filesIn(out);
  const [ada, bob] = ['ada_4001_90001_exercise.ts', 'bob_4002_90002_exercise.ts'];
  t.match(
    await grade(classOf(bob), out, '--continue').catch(String),
    /out of date.*\n {2}ada_4001_90001_exercise\.ts\n/,
  );
  t.deepEqual(filesIn(out), before);
  t.match(await grade(classOf(ada, bob), out, '--continue'), /0 kept, 2 graded, 0 removed/);
});

test('the results of 0.8.0 open, with their seed and their students', async (t) => {
  const out = createFolderWith({});
  cpSync(join(packageRoot, 'test/released/37762a6f/class'), out, { recursive: true });
  const resubmitted = classOf('ada_4001_90003_exercise.ts', 'bob_4002_90004_exercise.ts');
  t.match(await grade(resubmitted, out, '--continue'), /0 kept, 2 graded, 0 removed/);
  t.deepEqual(pagesIn(out), ['ada_4001_90003_exercise.html', 'bob_4002_90004_exercise.html']);
  t.match(filesIn(out)['summary.csv'], /,392387,/);
});

test('work that was replaced under 0.8.0 stays replaced', async (t) => {
  const [download, out] = [classOf('bob.ts'), createFolderWith({})];
  const read = () => JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8'));
  await grade(download, out);
  const seenIn = { '../old': read()[0].contentHash };
  await grade(createFolderWith({ 'bob.ts': code(1) }), out, '--continue');
  writeFileSync(
    join(out, '.rows.json'),
    JSON.stringify([{ ...read()[0], replaced: undefined, seenIn }]),
  );
  t.match(await grade(download, out, '--continue'), /bob\.ts: this work was graded earlier/);
});

test('damaged rows are refused', async (t) => {
  for (const rows of ['{}', '[null]', '[{"name":".."}]', '[{"name":"a","replaced":[1]}]'])
    t.match(
      await grade(classOf('ada.ts'), createFolderWith({ '.rows.json': rows })).catch(String),
      /is corrupted/,
    );
});
