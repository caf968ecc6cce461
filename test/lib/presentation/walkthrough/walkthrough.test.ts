// The walkthrough of a run: the book's own, and that of anybody's trace.

import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../../../bin/refresh.js';
import { properties, record, solution, writeWalkthrough } from '../../../../apps/api/index.ts';
import { listProjectFilesIn } from '../../../../apps/website/markdown/files.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { listTraceMoments, markViolation } from '../../../../lib/presentation/moment/moment.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { readTrace } from '../../../../lib/trace/files.ts';
import { escapeMarkdown } from '../../../../lib/presentation/walkthrough/markdown.ts';
import { createEmptyFolder } from '../../../apps/database/folders.ts';
import { longTest } from '../../../tiers.ts';
import { runCli } from '../../../released/files.ts';

/** What GitHub shows before any fold is opened. */
function unfolded(text: string): string {
  let depth = 0;
  const isShown = (line: string) => {
    if (line === '<details>') depth++;
    const isOutside = depth === 0;
    if (line === '</details>') depth--;
    return isOutside;
  };
  return text.split('\n').filter(isShown).join('\n');
}

const unlinked = (text: string) => text.replace(/(?<![!\\])\[([^\]]+)\]\(.*?\)/g, '$1');

const headingsIn = (text: string) =>
  [...unfolded(text).matchAll(/^## (.*)/gm)].map(([, heading]) => heading);

/** A passage begins with `3.`, `3 and 4.`, or `3 to 7.` */
const stepsToldIn = (text: string) =>
  [...text.matchAll(/^\*\*(\d+)(?: (?:and|to) (\d+))?\./gm)].flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, place) => Number(first) + place),
  );

longTest(
  'every page accounts for each step once in a fold, has its anchor outside, and folds no picture',
  (t) => {
    const traces = listProjectFilesIn('traces').filter((file) => file.endsWith('.trace.jsonl'));
    const faulty = traces.filter((file) => {
      const text = readPackageFile(file.replace('.trace.jsonl', '.md'));
      const { steps } = JSON.parse(readPackageFile(file).split('\n', 1)[0]);
      const all = Array.from({ length: steps }, (_, place) => place + 1).join();
      const numbers = (some, pattern) => [...some.matchAll(pattern)].map(([, step]) => step).join();
      const shown = unfolded(text);
      return (
        stepsToldIn(text).join() !== all ||
        numbers(shown, /<a id="step-(\d+)">/g) !== all ||
        stepsToldIn(shown).length > 0 ||
        !/^## The messages\n\n!\[Space-time/m.test(shown) ||
        numbers(shown, /\.step-(\d+)\.svg/g) !== numbers(text, /\.step-(\d+)\.svg/g) ||
        !/\.step-\d+\.svg/.test(shown)
      );
    });
    t.ok(traces.length > 150);
    t.deepEqual(faulty, []);
    t.end();
  },
);

test('each question is in plain view with its answer in a fold, and no scene or picture follows it', (t) => {
  const traces = listProjectFilesIn('traces').filter((file) => file.endsWith('.trace.jsonl'));
  const asked = traces.flatMap((file) => {
    const page = unlinked(readPackageFile(file.replace('.trace.jsonl', '.md')));
    const [, rest = ''] = page.split('\n## Check yourself\n');
    return readPackageFile(file)
      .split('\n')
      .filter((line) => line.includes('"question":'))
      .map((line) => JSON.parse(line))
      .map(({ step, question }) => {
        const isRight =
          unfolded(rest).includes(escapeMarkdown(question.asks)) &&
          rest.includes(`<summary>Answer</summary>\n\n${escapeMarkdown(question.answer)}`) &&
          /^Step through it(,Where to go next)?$/.test(headingsIn(rest).join()) &&
          !rest.includes('![');
        return isRight ? '' : `${file}: ${step}`;
      });
  });
  t.ok(asked.length > 100);
  t.deepEqual(asked.filter(Boolean), []);
  t.end();
});

test('the diagram comes right after the last scene on every page', (t) => {
  const traces = listProjectFilesIn('traces').filter((file) => file.endsWith('.trace.jsonl'));
  const faulty = traces.filter((file) => {
    const sections = readPackageFile(file.replace('.trace.jsonl', '.md')).split('\n## ');
    const lastScene = sections.findLastIndex((each) => /\.step-\d+\.svg/.test(each));
    return !sections[lastScene + 1].startsWith('The messages\n');
  });
  t.ok(traces.length > 150);
  t.deepEqual(faulty, []);
  t.end();
});

test('every page of a run that violates a property opens with what is at stake', (t) => {
  const harmful = listProjectFilesIn('traces')
    .filter((file) => file.endsWith('.trace.jsonl'))
    .map((file) => ({ file, ...JSON.parse(readPackageFile(file).split('\n', 1)[0]) }))
    .filter(({ outcome, violation }) => outcome.violates ?? violation);
  const faulty = harmful.filter(({ file, story }) => {
    // A comment, the title, and a line of links come before it.
    const opening = unlinked(readPackageFile(file.replace('.trace.jsonl', '.md'))).split('\n\n')[3];
    return (
      !opening.startsWith('**What is at stake:** ') &&
      !(story && opening === escapeMarkdown(story.stake))
    );
  });
  t.ok(harmful.length > 60);
  t.deepEqual(
    faulty.map(({ file }) => file),
    [],
  );
  t.end();
});

test('every run that shows what breaks without a rule opens with what is at stake', (t) => {
  const runs = listProjectFilesIn('traces')
    .filter((file) => file.endsWith('/what-breaks.md'))
    .flatMap((file) => readPackageFile(file).split('<details>'))
    .filter((fold) => fold.includes('\nThe steps:\n'));
  t.ok(runs.length > 100);
  t.deepEqual(
    runs.filter((fold) => !fold.includes('</summary>\n\n**What is at stake:** ')),
    [],
  );
  t.end();
});

test('the index of a chapter lists every run, then the closing one, and those that repeat another one last', (t) => {
  for (const { name, scenarios } of chapters) {
    const text = readPackageFile(`traces/${name}/README.md`);
    const listed = [...text.matchAll(/^(?:\d+\.|-) \*\*\[.*?\]\((.*?)\.md\)/gm)].map(
      ([, run]) => run,
    );
    const rankOf = (each) => ('repeats' in each ? 2 : Number('closesChapter' in each));
    const expected = scenarios.toSorted((a, b) => rankOf(a) - rankOf(b));
    t.deepEqual(
      listed,
      expected.map((each) => each.name),
      name,
    );
  }
  t.end();
});

test('the recorded runs and their pages take less than 25 MB', (t) => {
  const bytes = listProjectFilesIn('traces').reduce(
    (sum, file) => sum + statSync(join(packageRoot, file)).size,
    0,
  );
  t.ok(bytes < 25_000_000, `${bytes} bytes`);
  t.end();
});

const votesTwice = () =>
  record(
    solution(3).without('grant-vote', 'has not voted for another candidate this term'),
    { nodes: ['A', 'B', 'C'], title: 'Two <b>leaders</b>', properties: properties(3), chapter: 3 },
    (run) => {
      run.timeout('A');
      run.timeout('C');
      run.roundTrip('RequestVote', 'A', 'B');
      run.crash('A');
      run.roundTrip('RequestVote', 'C', 'B');
    },
  );

test('a run without an author gets its turning points from what happens in it', (t) => {
  const file = join(createEmptyFolder(t), 'my report', 'run (1).md');
  const files = writeWalkthrough(votesTwice(), file);
  const text = readFileSync(file, 'utf8');
  t.deepEqual(headingsIn(text), [
    'How things stand',
    'A leads term 1',
    'A crashes',
    'This breaks “A vote counts for one candidate”',
    'Two leaders in term 1',
    'The messages',
    'What went wrong',
    'Glossary',
  ]);
  t.match(text, /\[term\]\(#term\)[^]*^### Term\n\nA numbered period/m);
  t.match(text, /^# .*\n\n\*\*What is at stake:\*\* Two nodes can lead the same /);
  t.match(text, /^# Two \\<b\\>leaders/);
  const pictures = [...text.matchAll(/^!\[.*\]\((.*)\)$/gm)].map(([, name]) =>
    join(file, '..', decodeURIComponent(name)),
  );
  t.deepEqual(pictures.sort(), files.slice(1).sort());
  t.ok(pictures.every(existsSync));
  t.end();
});

/** The paragraphs between each heading and its picture. */
const sectionsIn = (text: string) =>
  [...unlinked(text).matchAll(/^## (.*)\n\n(?:(?!!\[)(.*)\n\n)?!\[(?!Space)/gm)].map(
    ([, title, says = '']) => ({ title, says }),
  );

const pageOf = (t, trace) =>
  readFileSync(writeWalkthrough(trace, join(createEmptyFolder(t), 'run.md'))[0], 'utf8');

test("the page of anybody's run asks its questions last, and links each to the scene before it", (t) => {
  const text = pageOf(t, readTrace(join(packageRoot, 'traces/03-voting/even-cluster.trace.jsonl')));
  t.deepEqual(headingsIn(text).slice(-4), [
    'The messages',
    'How it ends',
    'Check yourself',
    'Glossary',
  ]);
  t.deepEqual(text.match(/(?<=^> \*\*).*?(?=:\*\*)/gm), [
    'Early in the run',
    'After [this scene](#step-9)',
  ]);
  t.end();
});

test('a heading is only its words, and the anchors of its scene come right before it', (t) => {
  const text = pageOf(t, readTrace(join(packageRoot, 'traces/03-voting/even-cluster.trace.jsonl')));
  t.deepEqual(text.match(/^#.*<.*/gm), null);
  const scenes = [...text.matchAll(/^(<a id=.*)\n\n## .*\n\n.*\n\n!.*\.(step-\d+)\.svg/gm)];
  t.equal(scenes.length, text.match(/^<a id=/gm).length);
  for (const [, anchors, step] of scenes) t.ok(anchors.endsWith(`<a id="${step}"></a>`), step);
  t.end();
});

test('a setup without events says what the nodes have done, and not which messages they got', (t) => {
  const trace = record(solution(4), { nodes: ['A', 'B', 'C'], chapter: 4 }, (run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.prologue(() => {
      run.deliver('AppendEntries', 'A', 'B');
      run.deliver('AppendEntries', 'A', 'C');
    });
    run.crash('A');
  });
  t.match(pageOf(t, trace), /^\*\*\d+ and \d+\.\*\* B and C append x=1\.$/m);
  t.end();
});

test('the setup has a summary, and a round that is repeated names its rules once', (t) => {
  const trace = record(solution(3), { nodes: ['A', 'B', 'C'], chapter: 3 }, (run) => {
    run.prologue(() => {
      run.timeout('A');
      run.settle();
    });
    for (let round = 0; round < 3; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });
  const text = pageOf(t, trace);
  t.deepEqual(
    stepsToldIn(text),
    trace.steps.map(({ step }) => step),
  );
  t.match(text, /^\*\*1 to \d+\.\*\* A leads term 1\.$/m);
  t.equal(text.match(/A's heartbeat timer runs out/g).length, 3);
  t.equal(text.match(/`send-heartbeats`/g).length, 1);
  t.match(text, /C receives AppendEntries .* The same rules fire as in step \d+\.$/m);
  t.match(text, /^\*\*\d+ to \d+\. More steps like \d+ to \d+\.\*\*$/m);
  t.end();
});

test('a rule that does not fire is named only if the step is a point of the run', (t) => {
  const lateVote = (isNoted: boolean) =>
    record(solution(3), { nodes: ['A', 'B', 'C'], chapter: 3 }, (run) => {
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'B');
      run.deliver('RequestVote', 'A', 'C');
      if (isNoted) run.note('The last vote comes too late to matter.');
      run.deliver('RequestVoteReply', 'C', 'A');
      run.crash('A');
    });
  const reason = /`count-vote`.* does not fire/;
  t.match(pageOf(t, lateVote(true)), reason);
  t.doesNotMatch(pageOf(t, lateVote(false)), reason);
  t.end();
});

test('a run of harm names its mistake once, has words under each heading, and says no sentence twice', (t) => {
  const pages = listProjectFilesIn('traces/harm').filter((file) => /\/[a-z][^/]*\.md$/.test(file));
  t.ok(pages.length > 40);
  const faulty = pages.filter((file) => {
    const sections = sectionsIn(readPackageFile(file));
    const sentences = sections.flatMap(({ says }) => says.split(/(?<=\.) /).filter(Boolean));
    return (
      sections.filter(({ title }) => /the mistake/i.test(title)).length !== 1 ||
      sections.slice(1).some(({ says }) => says === '') ||
      new Set(sentences).size < sentences.length ||
      sentences.some((each) => /\((Ann|Ben|somebody) #\d\)|[{}]/.test(each))
    );
  });
  t.deepEqual(faulty, []);
  t.end();
});

test('a run of harm opens with how things stand, and ends with the repair, also in the stepper', (t) => {
  const traces = listProjectFilesIn('traces/harm').filter((file) => file.endsWith('.trace.jsonl'));
  t.ok(traces.length > 40);
  const faulty = traces.filter((file) => {
    const text = readPackageFile(file.replace('.trace.jsonl', '.md'));
    const opening = text.split('\n## ').find((section) => section.includes('.step-'));
    return !(
      /^!\[A, (crashed|\S+ in term \d)/m.test(opening) &&
      !/mistake/.test(sectionsIn(text)[0].says + sectionsIn(text)[0].title) &&
      /,The repair,(Check yourself,)?Step through it$/.test(headingsIn(text).join()) &&
      readTrace(join(packageRoot, file)).header.outcome.says.includes('The repair: ')
    );
  });
  t.deepEqual(faulty, []);
  t.end();
});

test('a picture shows no entry as deleted that a node has kept, and no snapshot that it lacks', (t) => {
  const shown = (name: string) => readPackageFile(`traces/harm/${name}.svg`);
  t.match(
    shown('a-snapshot-replaces-a-log-that-conflicts-with-it.step-35'),
    /Log of A: a snapshot up to index 4, x=4 of term 1\./,
  );
  t.match(shown('the-snapshot-covers-what-the-log-lacks.step-16'), /Log of B: neither a snapshot/);
  t.end();
});

test('an alarm points at the entries that are wrong, even if no two nodes have applied different ones', (t) => {
  for (const [run, title, marked] of [
    ['a-committed-entry-is-in-the-log', 'A missing entry was applied', 'A4,C4'],
    ['only-a-leader-creates-entries', 'Same index and term, different commands', 'A1,B1'],
    ['the-log-on-disk-is-in-order', 'An old entry follows a newer one', 'A4'],
  ]) {
    const trace = readTrace(join(packageRoot, `traces/harm/${run}.trace.jsonl`));
    const { contradiction } = markViolation(listTraceMoments(trace), trace.header.violation).at(-1);
    t.equal(contradiction.title, title);
    t.equal(contradiction.marks.map(({ node, index }) => node + index).join(), marked);
  }
  t.end();
});

test('after a command is executed twice, the wrong answers are marked, and a right one is not', (t) => {
  for (const [run, marked] of [
    ['a-snapshot-is-the-state-after-its-last-entry', 'x+=a: aa, x?: aa'],
    ['state-machines-agree', 'x?: aa'],
  ]) {
    const trace = readTrace(join(packageRoot, `traces/harm/${run}.trace.jsonl`));
    const end = markViolation(listTraceMoments(trace), trace.header.violation).at(-1);
    const wrong = end.exchanges.filter(({ askedAt }) =>
      end.contradiction.answers?.includes(askedAt),
    );
    t.equal(wrong.map(({ command, result }) => `${command}: ${result}`).join(', '), marked);
  }
  t.end();
});

longTest('a run of thousands of steps gets a short page', (t) => {
  const trace = record(solution(4), { nodes: ['A', 'B', 'C'], seed: 1, chapter: 4 }, (run) => {
    for (let round = 0; round < 12; round++) {
      run.partition(['ABC'[round % 3]], ['A', 'B', 'C'].toSpliced(round % 3, 1));
      run.runFor(2500, { requestEveryMs: 500 });
    }
  });
  const text = pageOf(t, trace);
  t.ok(trace.steps.length > 2000, `${trace.steps.length} steps`);
  t.ok(text.length < 100_000, `${text.length} characters`);
  t.ok(sectionsIn(text).length <= 7);
  t.match(sectionsIn(text)[1].says, /^\d+ steps lead up to this, with \d+ new leaders/);
  t.end();
});

longTest('the order of the nodes in the header does not change the story', (t) => {
  const { header, steps } = votesTwice();
  const initial = Object.fromEntries(Object.entries(header.initial).reverse());
  const story = (trace) => sectionsIn(pageOf(t, trace));
  t.ok(story({ header, steps }).length > 3);
  t.deepEqual(story({ header: { ...header, initial }, steps }), story({ header, steps }));
  t.end();
});

test('the API explains the steps of a myth by the rules of that myth', (t) => {
  const trace = readTrace(join(packageRoot, 'traces/myths/longest-log-leads.trace.jsonl'));
  t.match(pageOf(t, trace), /`grant-vote` \(not in the paper: a myth\)/);
  t.end();
});

longTest('the page of a challenge tells the moves, and whether they win', (t) => {
  const page = join(createEmptyFolder(t), 'run.md');
  const after = (moves: string) => {
    runCli('run', '3', '--challenge', '--moves', moves, '--out', page);
    return readFileSync(page, 'utf8');
  };
  t.match(
    after('timeout A'),
    /The moves are: timeout A\.[^]*The run ends\n\nA's .*runs out[^]*not won yet/,
  );
  t.match(after('timeout A, timeout B, talk A C, talk B D, timeout A, talk A B C'), /is won/);
  t.end();
});

longTest('the traces of all releases get a page, with the same bytes each time', (t) => {
  const traces = listProjectFilesIn('test/released').filter((file) =>
    file.endsWith('.trace.jsonl'),
  );
  t.ok(traces.length >= 4);
  for (const file of traces) {
    const [first, second] = [1, 2].map(() =>
      writeWalkthrough(
        readTrace(join(packageRoot, file)),
        join(createEmptyFolder(t), 'run.md'),
      ).map((each) => readFileSync(each, 'utf8')),
    );
    t.ok(first.length > 2 && first.join() === second.join(), file);
  }
  t.end();
});

longTest('run --out writes a page, or says why it cannot, and then writes nothing', (t) => {
  const folder = createEmptyFolder(t);
  const page = join(folder, 'run.md');
  writeFileSync(join(folder, 'file'), '');
  for (const [flags, says] of [
    [['--out', join(folder, 'run.txt')], /must end in \.md/],
    [['--out', page, '--print'], /cannot use `--print` with `--out`/],
    [['--out', join(folder, 'file', 'run.md')], /Cannot write/],
  ]) {
    const { status, stderr } = runCli('run', '3', ...flags);
    t.equal(status, 2);
    t.match(stderr, says);
  }
  t.deepEqual(readdirSync(folder), ['file']);
  t.equal(runCli('run', 'a-vote-stays-on-disk', '--out', page).status, 0);
  t.ok(headingsIn(readFileSync(page, 'utf8')).some((each) => each.includes('Election Safety')));
  t.end();
});

test('a picture draws no state machine for nodes that keep it outside of their state', (t) => {
  const emptyMachine = />empty</;
  t.match(readPackageFile('traces/04-replication/counting-copies.step-7.svg'), emptyMachine);
  t.doesNotMatch(readPackageFile('traces/etcd/uncapped-heartbeat.step-14.svg'), emptyMachine);
  t.end();
});

test('a step is not said to have stored, replaced, or become what it has not', (t) => {
  const toldIn = (run: string) =>
    listTraceMoments(readTrace(join(packageRoot, `traces/${run}.trace.jsonl`))).map(
      (each) => narrateStep(each).outcome,
    );
  const stepIn = (run: string, step: number) => toldIn(run)[step];
  const stores = /C stores a chunk/;
  t.match(toldIn('10-snapshots/receiver-restarts').join(), stores);
  t.doesNotMatch(stepIn('10-snapshots/receiver-restarts', 23), stores);
  t.match(stepIn('harm/the-log-on-disk-is-in-order', 26), /replaces entries 2 and 3\b/);
  t.match(
    stepIn('harm/a-snapshot-replaces-a-log-that-conflicts-with-it', 35),
    /term 2, installs a snapshot up to entry 4, and marks entries 2 to 4 as committed/,
  );
  t.match(toldIn('08-persistence/own-vote').join(), /A becomes a pre-candidate/);
  t.doesNotMatch(stepIn('08-persistence/own-vote', 6), /A becomes/);
  t.end();
});

test('an entry that only a follower has applied is not called committed', (t) => {
  const page = readPackageFile(
    'traces/harm/a-follower-commits-only-what-its-leader-has-committed.md',
  );
  t.ok(headingsIn(page).includes('The leader lacks an applied entry'));
  t.end();
});
