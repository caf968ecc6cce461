// What a student is told about a line that follows Figure 2, but not our API.

import test from 'tape';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { findTypeMistakes } from '../../../../lib/grader/sandbox/type-mistakes.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { chapterNamed } from '../../../support.ts';
import { fileWith, places } from './lines.ts';
import { longTest } from '../../../tiers.ts';

const lastChapter = chapterNamed('12-paxos');
const inChapter4 = places.find(({ on }) => on[0] === 'AppendEntriesReply');

/** The messages about each of these lines. */
function messagesFor(place, lines, imports = []) {
  const text = fileWith(place, lines, imports);
  const found = findTypeMistakes(buildSubmittedFromText(lastChapter, text));
  const first = text.split('\n').findIndex((line) => line.startsWith('rule(')) + 2;
  const about = lines.map((_, at) => found.filter(({ line }) => line === first + 3 * at));
  if (about.flat().length < found.length) throw new Error(JSON.stringify(found));
  return about.map((those) => those.map(({ message }) => message));
}

const innerTypes =
  /TS\d|Readonly|readonly|BodyOf|Actions|Record<|\w+State\b|Definition|\w<\w|: (string|number);/;

for (const place of places) {
  longTest(
    `on ${place.on[0]} in ${place.protocol[0]}, a line works, or gets one message with a line that does`,
    (t) => {
      const messages = messagesFor(
        place,
        place.lines.map(([written]) => written),
      );
      const imports = new Set(
        messages.flat().flatMap((each) => each.match(/import \{.*?;/g) ?? []),
      );
      for (const [at, [written, instead]] of place.lines.entries()) {
        const offered = messages[at].map((each) => /Write: `(.*?)`/.exec(each)?.[1] ?? each);
        t.deepEqual(offered, instead ? [instead] : [], written);
      }
      t.doesNotMatch(messages.join('\n'), innerTypes);
      const fixed = place.lines.flatMap(([, instead]) =>
        instead?.includes('…') ? [] : (instead ?? []),
      );
      t.deepEqual(messagesFor(place, fixed, [...imports]).flat(), [], 'the new lines are right');
      if (imports.size > 0) {
        const again = messagesFor(
          place,
          place.lines.map(([written]) => written),
          [...imports],
        );
        t.deepEqual(
          again.map((those) => those.map((each) => /Write: `(.*?)`/.exec(each)?.[1])),
          place.lines.map(([, instead]) => (instead ? [instead] : [])),
          'it is the same once the functions are imported',
        );
      }
      t.end();
    },
  );
}

longTest('a todo without a name is given that of its rule', (t) => {
  const roles = chapterNamed('01-roles');
  const text = readPackageFile(exerciseFile(roles)).replaceAll("todo('become-leader')", 'todo()');
  t.deepEqual(
    findTypeMistakes(buildSubmittedFromText(roles, text)).map(
      ({ message }) => /Write: `(.*?)`/.exec(message)?.[1],
    ),
    ["'is a candidate': (me) => todo('become-leader'),", "todo('become-leader');"],
  );
  t.end();
});

longTest('a missing import comes from the latest chapter, in the style of the file', (t) => {
  const line = 'sendEntries(me, peer, act);';
  const said = (chapter, text) =>
    findTypeMistakes(buildSubmittedFromText(chapterNamed(chapter), text)).map(
      ({ message }) => message,
    );
  const adding = (from) => [
    `An import is missing. Add this at the top of the file: \`import { sendEntries } from '${from}';\``,
  ];
  const clients = fileWith(
    places.find(({ protocol }) => protocol[1] === 'Clients'),
    [line],
  );
  t.deepEqual(said('04-replication', fileWith(inChapter4, [line])), adding('./state.ts'));
  t.deepEqual(
    said(
      '04-replication',
      `import './finished.ts';\n${fileWith(inChapter4, ['console.log(appendCommand);'])}`,
    ),
    ['The name `appendCommand` is not defined here.'],
    'it never comes from the solution',
  );
  t.deepEqual(said('10-snapshots', clients), adding('../09-clients/state.ts'));
  t.deepEqual(
    said('09-clients', clients.replace("'../../", "'raft-notebook/")),
    adding('raft-notebook/chapters/09-clients/state.ts'),
  );
  t.end();
});

longTest('a mistake without an obvious fix gets one message without our types', (t) => {
  const lines = {
    'me.commitIndex = me;': 'This is the state of a node, but it must be a number.',
    'me.commitIndex = act;': 'This is `act`, but it must be a number.',
    'me.commitIndex = me.log;': 'This is a log, but it must be a number.',
    "me.currentTerm = 'one';": 'This is a string, but it must be a number.',
    'me.commitIndex = me.log.entryAt(1);':
      'This is an entry or `undefined`, but it must be a number.',
    'me.log = reply.success ? [] : [entry];':
      'This must be a log, such as `Log.empty` or `Log.of(entries)`.',
    'if (reply > me) return;': /^Operator `>` cannot be applied/,
    'for (const each of me) console.log(each);': /^The state of a node must have/,
    'me[peer] = 1;': /the state of a node/,
    'const { foo } = act;': /has no|does not exist/,
    'act.broadcast(me);': /must be a message/,
    'act.broadcast(reply.success);': /must be a message/,
    "act.broadcast({ type: 'Ping' });": /'Ping'/,
    'act.persist({ log: me.log });': /^Persist only the changes to the log/,
    'me.id = peer;': '`me.id` is read-only.',
    'me.log.lastIndex++;': '`me.log.lastIndex` is read-only.',
    'console.log(reply.entries);': /has no field `entries`.* It has `type`, `from`/,
    'console.log(one, two);': 'The name `one` is not defined here.',
  };
  const messages = messagesFor(inChapter4, Object.keys(lines));
  for (const [at, [line, words]] of Object.entries(lines).entries()) {
    if (typeof words === 'string') t.deepEqual(messages[at], [words], line);
    else t.match(messages[at].length === 1 ? messages[at][0] : '', words, line);
  }
  t.doesNotMatch(messages.join('\n'), innerTypes);
  t.end();
});

longTest('what is optional is named, and a wrong optional argument is not dropped', (t) => {
  const place = places.find(({ protocol }) => protocol[1] === 'Clients');
  const [[wrong], [short], [unknown]] = messagesFor(place, [
    'act.answer(request.command, true, me.id, me.sessions[peer].result);',
    'act.answer(request.command);',
    'console.log(request.number);',
  ]);
  t.equal(
    wrong,
    'This is a string or `null`, but it must be an object or `undefined`. The expected object has `client?`, `sequence?`, `result?`.',
  );
  t.match(short, /takes `\(command, applied, leaderId, result\?\)`/);
  t.match(unknown, /It has .*`sequence\?`/);
  t.end();
});

longTest('each error is a misspelling, a slip, or a doubt, and marks its expression', (t) => {
  const term = 'const term = me.log.termAt(index);';
  const cases = [
    ['me.votedForX = null;', 'misspelling', 'votedForX'],
    ['index = me.term;', 'misspelling', 'term'],
    ["if (me.role === 'Leader') return;", 'misspelling', "'Leader'"],
    [`${term} index = term + Math.flor(1);`, 'misspelling', 'flor'],
    ['console.log(me.log[index]);', 'slip', 'me.log[index]'],
    ['me.commitIndex = undefined;', 'slip', 'me.commitIndex'],
    ['const test: () => boolean = () => { if (index) return true; };', 'slip', 'test'],
    ['const all = [index]; all.sort();', 'slip', 'all.sort()'],
    [`${term} if (term === null) return;`, 'slip', 'null'],
    [`${term} if (term > 1) me.log.append([entry]);`, 'slip', 'me.log.append([entry])'],
    [`${term} if (term > 1) return;`, 'doubt', 'term'],
    [`${term} me.currentTerm = term;`, 'doubt', 'term'],
    [`${term} me.log.firstIndexOf(term);`, 'doubt', 'term'],
    [`${term} entry = { ...entry, term };`, 'doubt', 'term'],
    [`${term} const get = (): number => { return term; };`, 'doubt', 'term'],
    ['act.send(me.leaderId, reply);', 'doubt', 'me.leaderId'],
    ['index = me.log.entryAt(index).term;', 'doubt', 'me.log.entryAt(index).term'],
    ['const same = (value) => value;', 'doubt', 'value'],
    ['const counts = {}; counts[peer] = 1;', 'doubt', 'counts[peer]'],
  ];
  const text = fileWith(
    inChapter4,
    cases.map(([line]) => line),
  );
  const found = findTypeMistakes(buildSubmittedFromText(lastChapter, text));
  for (const [at, [line, kind, expression]] of cases.entries())
    t.deepEqual([found[at].kind, found[at].expression], [kind, expression], line);
  t.end();
});

test('a line that compiles and does nothing is found', (t) => {
  const text = fileWith(inChapter4, ['me.log.append([entry]);']);
  t.deepEqual(
    findTypeMistakes(buildSubmittedFromText(lastChapter, text)).map(({ message }) => message),
    [
      'This call returns a new value, and does not change `me.log`. Write: `me.log = me.log.append([entry]);`',
    ],
  );
  t.end();
});

test('lines that only look like a mistake get no message', (t) => {
  const lines = [
    'for (const i in me.peers) console.log(me.peers[i]);',
    'if (peer in me.nextIndex) return;',
    'if (me.log.termAt(index) === null || me.log.termAt(index) === undefined) return;',
    'for (const i of me.peers) me.nextIndex[i] = 1;',
    'entry = me.log.entriesFrom(1)[index - 1];',
    'console.log(Object.keys(me.matchIndex).sort());',
    'const nextIndex = [1]; console.log(nextIndex[index], nextIndex.length);',
  ];
  t.deepEqual(messagesFor(inChapter4, lines).flat(), []);
  t.end();
});

longTest('our exercises and solutions get no message', (t) => {
  for (const chapter of gradedChapters)
    for (const text of [readPackageFile(exerciseFile(chapter)), solutionText(chapter)])
      t.deepEqual(findTypeMistakes(buildSubmittedFromText(chapter, text)), [], chapter.name);
  t.end();
});

longTest(
  'the messages are the same if the exercise declares the state itself, as in chapter 3',
  (t) => {
    const voting = chapterNamed('03-voting');
    const { lines } = places.find(({ on }) => on[0] === 'RequestVoteReply');
    const text = solutionText(voting).replace(
      /me\.votesGranted = .*reply\.from.*/,
      [...lines.map(([written]) => written), 'me.currentTerm = me;'].join('\n'),
    );
    t.deepEqual(
      findTypeMistakes(buildSubmittedFromText(voting, text)).map(
        ({ message }) => /Write: `(.*?)`/.exec(message)?.[1] ?? message,
      ),
      [
        ...lines.flatMap(([, instead]) => instead ?? []),
        'This is the state of a node, but it must be a number.',
      ],
    );
    t.end();
  },
);

const backoff = chapterNamed('05-conflict-backoff');
const inBackoff = (text) => findTypeMistakes(buildSubmittedFromText(backoff, text));

longTest('a condition that assigns, or returns nothing, gets a line that works', (t) => {
  const withLine = (line) => solutionText(backoff).replace('  when: {\n', `$&${line}\n`);
  for (const [written, instead] of [
    ["'leads': (me) => me.role = 'leader',", "'leads': (me) => me.role === 'leader',"],
    ["'leads': (me) => (me.role = 'leader'),", "'leads': (me) => (me.role === 'leader'),"],
    [
      "'is on': (me) => { me.currentTerm > 1 },",
      "'is on': (me) => { return me.currentTerm > 1; },",
    ],
  ]) {
    t.deepEqual(
      inBackoff(withLine(written)).map(({ message }) => /Write: `(.*)`/.exec(message)?.[1]),
      [instead],
    );
    t.deepEqual(inBackoff(withLine(instead)), []);
  }
  const longer = "'is on': (me) => { const term = me.currentTerm; term > 1; },";
  t.match(inBackoff(withLine(longer))[0].message, /needs a `return` statement/);
  t.end();
});

test('whoever changes the list in a message is told to copy it, and that works', (t) => {
  const place = { ...inChapter4, on: ['AppendEntries', 'append'] };
  const lines = ['append.entries.shift();', 'console.log(append.entries.pop());'];
  const followed = messagesFor(place, lines).map(
    ([message], at) =>
      /`(const .*?)`/.exec(message)[1] + lines[at].replace('append.entries', 'copy'),
  );
  t.deepEqual(messagesFor(place, followed), [[], []]);
  t.end();
});

test('a missing brace is reported where its block opens, with the place to close it', (t) => {
  const lines = solutionText(backoff).split('\n');
  const opens = lines.findIndex((line) => line.startsWith('  then('));
  const closes = lines.indexOf('  },', opens);
  const [{ line, message }] = inBackoff(lines.toSpliced(closes, 1).join('\n'));
  t.equal(line, opens + 1);
  t.match(message, new RegExp(`^A \`}\` is missing.* before line ${closes + 1}\\.$`));
  t.end();
});

function messagesInExercise(name: string, rule: string, line: string) {
  const chapter = chapterNamed(name);
  const text = readPackageFile(exerciseFile(chapter)).replace(`todo('${rule}');`, line);
  return findTypeMistakes(buildSubmittedFromText(chapter, text)).map(({ message }) => message);
}

longTest('a name that could mean two fields is left to the student', (t) => {
  const reply = (term) => `act.reply({ type: 'AppendEntriesReply', ${term}, success: false });`;
  t.deepEqual(messagesInExercise('02-terms', 'refuse-stale-leader', reply('term')), [
    `\`term\` could mean \`me.currentTerm\` or \`heartbeat.term\`. Write: \`${reply('term: …')}\``,
  ]);
  t.end();
});

longTest('a string in place of the only message gets a line that works', (t) => {
  const said = (line) => messagesInExercise('01-roles', 'send-heartbeats', line);
  const fixed = "act.broadcast({ type: 'AppendEntries' });";
  t.deepEqual(said("act.broadcast('heartbeat');"), [
    `A message must be an object. Write: \`${fixed}\``,
  ]);
  t.deepEqual(said(fixed), []);
  t.end();
});

longTest('if the compiler blames a field of an object, the message names that field', (t) => {
  const place = places.find(({ protocol }) => protocol[1] === 'Snapshots');
  const snapshot =
    'const snapshot = { lastIncludedIndex: index, lastIncludedTerm: me.log.termAt(index), machine: me.machine, sessions: me.sessions };';

  const [[assigned], [nested], [inRecord], [inList]] = messagesFor(place, [
    `${snapshot} me.snapshot = snapshot;`,
    `${snapshot} const fields = { snapshot }; act.persist(fields);`,
    'me.sessions = { ...me.sessions, [peer]: { sequence: me.log.termAt(index), result: null } };',
    "const entries = [{ term: 'one', command: '' }]; me.log = me.log.append(entries);",
  ]);

  t.match(assigned, /The field `lastIncludedTerm` is a number or `undefined`, but it must be a/);
  t.match(nested, /The field `snapshot\.lastIncludedTerm` is a number or `undefined`/);
  t.match(inRecord, /The field `sequence` is a number or `undefined`, but it must be a number\./);
  t.match(inList, /The field `term` is a string, but it must be a number\./);
  t.end();
});

longTest('a comma is asked for only if it is a comma that is missing', (t) => {
  const messageFor = (condition) =>
    inBackoff(solutionText(backoff).replace('  when: {\n', `$&${condition}\n`))[0].message;

  t.match(messageFor("'leads': (me) => me.currentTerm > 0 && me.role = 'leader',"), /write `===`/);
  t.match(
    messageFor("'votes': (me) => me.peers.includes(me.id,"),
    /^A `\)` is missing\. The `\(` after `me\.peers\.includes` on line \d+ is never closed\.$/,
  );
  t.match(messageFor("'votes': (me) => me.peers.includes(me.id)"), /^A `,` is missing/);
  t.match(messageFor("'is new': (me) => Math.max(me.currentTerm 1) > 1,"), /^A `,` is missing/);
  t.end();
});
