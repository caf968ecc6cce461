// How the commands read `WHAT [NODE]`. The tables of released spellings have what the manual of
// 0.15.0 shows, which must keep its meaning.

import { basename } from 'node:path';
import test from 'tape';
import { parseTarget } from '../../../../apps/cli/common/target.ts';
import { parseGradeChoice } from '../../../../apps/cli/grade/grade-choice.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { enterProject } from '../enter-project.ts';

const project = createFolderWith({
  'chapters/03-voting/exercise.ts': '',
  'chapters/21-give-up/chapter.ts': "throw new Error('The parser must not load a chapter.');",
  'capstone/raft.py': '',
  'my-node/node.py': '',
  'submissions/ada/exercise.ts': '',
  '4/ada/exercise.ts': '',
  'my-run.trace.jsonl': '',
});

/** Sums up the meaning of a command line, as in `chapter 03-voting, ada.ts`. */
function describeTarget(line: string): string {
  const [command, ...args] = line.split(' ');
  const { kind, name, milestone, folder, file, node } = parseTarget(command, args);
  const subject = [kind, name ?? milestone ?? folder ?? (file && basename(file))];
  return [subject.filter(Boolean).join(' '), node].filter(Boolean).join(', ');
}

/** Sums up what `grade` would grade, as in `03-voting: submissions late`. */
function describeGrading(args: string, flags = {}): string {
  const { asked, path, laterPaths } = parseGradeChoice(args.split(' ').filter(Boolean), flags);
  const names = asked.chapters.map(({ name }) => name);
  const subject = names.length === 5 && asked.isCapstone ? 'capstone' : names.join(' ');
  return `${subject || 'any'}: ${[path ?? 'default', ...laterPaths].join(' ')}`;
}

const releasedTargets = {
  'run 3': 'chapter 03-voting',
  'run voting': 'chapter 03-voting',
  'run 03-voting': 'chapter 03-voting',
  'run 21': 'own-chapter chapters/21-give-up',
  'run ./21-give-up': 'own-chapter ./21-give-up',
  'run my-run.trace.jsonl': 'trace my-run.trace.jsonl',
  'run state-machines-agree': 'trace state-machines-agree.trace.jsonl',
  'watch 3': 'chapter 03-voting',
  'watch 21': 'own-chapter chapters/21-give-up',
  'watch 2 starters/go': 'chapter 02-terms, starters/go',
  'watch capstone': 'capstone',
  'watch capstone repair': 'capstone repair',
  'watch capstone attempt.ts': 'capstone, attempt.ts',
  'hint 3': 'chapter 03-voting',
  'hint 21': 'own-chapter chapters/21-give-up',
  'test 3 ada.ts': 'chapter 03-voting, ada.ts',
  'test 4 ada.zip': 'chapter 04-replication, ada.zip',
  'test 03-voting/course.ts': 'suite course.ts',
  'test 04-replication/course.ts ada.zip': 'suite course.ts, ada.zip',
  'test my-run.trace.jsonl': 'trace my-run.trace.jsonl',
  'test my-run.trace.jsonl raft.ts': 'trace my-run.trace.jsonl, raft.ts',
};

const newerTargets = {
  'watch capstone-elect': 'capstone elect',
  'watch Elect raft.py': 'capstone elect, raft.py',
  'watch capstone 3 raft.go': 'capstone repair, raft.go',
  'watch capstone my-node': 'capstone, my-node',
  'run Capstone': 'capstone',
  'run my-run.trace.jsonl capstone': 'trace my-run.trace.jsonl, capstone',
  'test restart raft.py': 'capstone restart, raft.py',
};

test('each spelling of `run`, `watch`, `hint`, and `test` names its subject and node', (t) => {
  using _ = enterProject(project);

  for (const [line, meaning] of Object.entries({ ...releasedTargets, ...newerTargets })) {
    t.equal(describeTarget(line), meaning, line);
  }
  t.end();
});

const releasedGradings = [
  ['', {}, 'any: default'],
  ['3', {}, '03-voting: default'],
  ['chapters/03-voting/exercise.ts', {}, 'any: chapters/03-voting/exercise.ts'],
  ['ada.ts', { chapter: ['3'] }, '03-voting: ada.ts'],
  ['submissions/ada', {}, 'any: submissions/ada'],
  ['raft.ts', { features: withFeatures([]) }, 'figure-2: raft.ts'],
  ['raft.ts', { chapter: ['capstone'] }, 'capstone: raft.ts'],
  ['raft.ts', { chapter: ['repair'] }, 'capstone-repair: raft.ts'],
  ['my-node', { chapter: ['3'], exec: 'python3 node.py' }, '03-voting: my-node'],
  ['capstone', {}, 'capstone: default'],
  ['capstone repair', {}, 'capstone-repair: default'],
  ['capstone other/raft.ts', {}, 'capstone: other/raft.ts'],
  ['capstone attempt.ts', { chapter: ['commit-safely'] }, 'capstone-commit-safely: attempt.ts'],
  ['repos/ada repos/ben', { all: true }, 'any: repos/ada repos/ben'],
  ['submissions late', { all: true, chapter: ['3'] }, '03-voting: submissions late'],
  ['submissions.zip', { all: true, chapter: ['capstone'] }, 'capstone: submissions.zip'],
  // The project has a folder `4`.
  ['4 late', { all: true }, 'any: 4 late'],
  ['10', { solution: true }, '10-snapshots: default'],
];

const newerGradings = [
  ['1 ada.ts', {}, '01-roles: ada.ts'],
  ['4 ada.ts', { chapter: ['4'] }, '04-replication: ada.ts'],
  ['voting my-node', {}, '03-voting: my-node/node.py'],
  ['voting my-node', { exec: 'python3 node.py' }, '03-voting: my-node'],
  ['3 submissions/ada', {}, '03-voting: submissions/ada'],
  ['3 submissions late', { all: true }, '03-voting: submissions late'],
  ['elect raft.py', {}, 'capstone-elect: raft.py'],
  ['capstone elect raft.py', {}, 'capstone-elect: raft.py'],
];

test('each spelling of `grade` names what to grade, and against what', (t) => {
  using _ = enterProject(project);

  for (const [args, flags, meaning] of [...releasedGradings, ...newerGradings]) {
    t.equal(describeGrading(args, flags), meaning, `${args} with [${Object.keys(flags)}]`);
  }
  t.end();
});

test('a wrong first argument is refused, and `grade` and `test` load no own chapter', (t) => {
  using _ = enterProject(project);
  const ownChapterAdvice = /grade ada\.ts --chapter chapters\/21-give-up$/;

  for (const [parse, line, message] of [
    [describeTarget, 'test 21', /There is no chapter '21'/],
    [describeGrading, '21 ada.ts', ownChapterAdvice],
    [describeGrading, 'chapters/21-give-up ada.ts', ownChapterAdvice],
    [describeGrading, 'votng ada.ts', /Did you mean 03-voting\?/],
    [describeGrading, 'my-run.trace.jsonl ada.ts', /run my-run\.trace\.jsonl$/],
    [describeTarget, 'watch my-run.trace.jsonl', /run my-run\.trace\.jsonl$/],
    [describeTarget, 'run capstone/raft.py', /run capstone capstone\/raft\.py$/],
    [describeTarget, 'watch capston', /Did you mean capstone\?/],
    [describeTarget, 'watch repiar', /The milestones are elect/],
    [describeTarget, 'watch 3 ada.ts ben.ts', /Too many arguments/],
  ]) {
    const isRefusal = (error) => error instanceof UsageError && message.test(error.message);
    t.throws(() => parse(line), isRefusal, line);
  }
  t.end();
});
