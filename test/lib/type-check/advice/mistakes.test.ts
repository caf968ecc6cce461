// The grader type-checks a student's exercise, and replaces the compiler's errors with messages for
// beginners, if possible with a corrected line: "… Write: `me.log = me.log.append([entry]);`".
// Most tests put single lines into a "place" from lines.ts: a rule for one event, with one
// chapter's types. There, `me` is the node's state, and `peer`, `index`, and `entry` are declared.

import test from 'tape';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { findTypeMistakes } from '../../../../lib/type-check/type-mistakes.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { chapterNamed } from '../../../support.ts';
import { fileWith, places } from './lines.ts';
import { longTest, sampleUnlessNightly } from '../../../tiers.ts';
import { noSuchMember, regex } from '../../../phrases.ts';

const roles = chapterNamed('01-roles');
const backoff = chapterNamed('05-conflict-backoff');
const lastChapter = chapterNamed('12-paxos');

// In these places, the event is `reply`, `request`, and `install`.
const inChapter4 = places.find(({ on: [event] }) => event === 'AppendEntriesReply');
const inChapter9 = places.find(({ protocol: [, name] }) => name === 'Clients');
const inChapter10 = places.find(({ protocol: [, name] }) => name === 'Snapshots');

/** Type-checks a text as the exercise of a chapter. */
const findMistakes = (chapter, text) => findTypeMistakes(buildSubmittedFromText(chapter, text));

const findMessages = (chapter, text) => findMistakes(chapter, text).map(({ message }) => message);

/** Type-checks each line in a rule of its own, and returns a list of messages for each line. */
function findMessagesPerLine(place, lines, imports = []) {
  const text = fileWith(place, lines, imports);
  const mistakes = findMistakes(lastChapter, text);

  // Each rule takes three lines, with ours in the middle. Line numbers start at 1.
  const firstRuleLine = text.split('\n').findIndex((line) => line.startsWith('rule(')) + 1;
  const mistakesPerLine = lines.map((_, index) =>
    mistakes.filter(({ line }) => line === firstRuleLine + 3 * index + 1),
  );
  if (mistakesPerLine.flat().length < mistakes.length) {
    throw new Error(`a mistake is outside the lines under test: ${JSON.stringify(mistakes)}`);
  }
  return mistakesPerLine.map((ofLine) => ofLine.map(({ message }) => message));
}

/** Extracts the code from "… Write: `me.role = 'leader';`". Undefined if none is suggested. */
const suggestionIn = (message) => /Write: `(.*?)`/.exec(message)?.[1];

/** Falls back on the whole message, so that a failing test shows it. */
const suggestionOrMessage = (message) => suggestionIn(message) ?? message;

/** What no message may show: codes such as TS2322, our inner types, generics, or type literals. */
const compilerJargon =
  /TS\d|Readonly|readonly|BodyOf|Actions|Record<|\w+State\b|Definition|\w<\w|: (string|number);/;

for (const place of places) {
  const [event] = place.on;
  const [file] = place.protocol;

  longTest(`on ${event} in ${file}, each wrong line gets one suggestion, which compiles`, (t) => {
    const writtenLines = place.lines.map(([written]) => written);
    const expectedPerLine = place.lines.map(([, instead]) => (instead ? [instead] : []));

    const messages = findMessagesPerLine(place, writtenLines);

    for (const [index, written] of writtenLines.entries()) {
      t.deepEqual(messages[index].map(suggestionOrMessage), expectedPerLine[index], written);
    }
    t.doesNotMatch(messages.join('\n'), compilerJargon);

    // The student takes the advice, and adds imports such as `import { sendEntries } from …;`.
    // A suggestion with a blank (…) can't compile as it is.
    const importsIn = (message) => message.match(/import \{.*?;/g) ?? [];
    const imports = [...new Set(messages.flat().flatMap(importsIn))];
    const completeSuggestions = expectedPerLine.flat().filter((line) => !line.includes('…'));

    const afterFixing = findMessagesPerLine(place, completeSuggestions, imports);

    t.deepEqual(afterFixing.flat(), [], 'the suggested lines get no message');

    // The student adds only the imports, and leaves the lines as they were.
    if (imports.length > 0) {
      const afterImporting = findMessagesPerLine(place, writtenLines, imports);

      const suggestions = afterImporting.map((ofLine) => ofLine.map(suggestionIn));
      t.deepEqual(suggestions, expectedPerLine, 'the suggestions are the same with the imports');
    }
    t.end();
  });
}

longTest("for a todo() without an argument, the suggestion adds its rule's name", (t) => {
  const exercise = readPackageFile(exerciseFile(roles));
  const text = exercise.replaceAll("todo('become-leader')", 'todo()');

  const suggestions = findMessages(roles, text).map(suggestionIn);

  t.deepEqual(suggestions, [
    "'is a candidate': (me) => todo('become-leader'),",
    "todo('become-leader');",
  ]);
  t.end();
});

longTest('a missing import is suggested from the latest chapter, in the style of the file', (t) => {
  const call = 'sendEntries(me, peer, act);';
  const withChapter4Types = fileWith(inChapter4, [call]);
  const withChapter9Types = fileWith(inChapter9, [call]);
  const withPackageImport = withChapter9Types.replace("'../../", "'raft-notebook/");
  const adviceToImportFrom = (path) =>
    `An import is missing. Add this at the top of the file: \`import { sendEntries } from '${path}';\``;

  const inSameChapter = findMessages(chapterNamed('04-replication'), withChapter4Types);
  const inLaterChapter = findMessages(chapterNamed('10-snapshots'), withChapter9Types);
  const inPackageStyle = findMessages(chapterNamed('09-clients'), withPackageImport);

  t.deepEqual(inSameChapter, [adviceToImportFrom('./state.ts')]);
  t.deepEqual(inLaterChapter, [adviceToImportFrom('../09-clients/state.ts')]);
  t.deepEqual(inPackageStyle, [adviceToImportFrom('raft-notebook/chapters/09-clients/state.ts')]);
  t.end();
});

longTest("no import is suggested for a name that only the chapter's solution has", (t) => {
  const text = `import './finished.ts';\n${fileWith(inChapter4, ['console.log(appendCommand);'])}`;

  const messages = findMessages(chapterNamed('04-replication'), text);

  t.deepEqual(messages, ['The name `appendCommand` is not defined here.']);
  t.end();
});

longTest('a mistake without an obvious fix gets one message, free of compiler jargon', (t) => {
  // A string is the whole message, and a pattern matches a part of it.
  const expectedByLine = {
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
    'me[peer] = 1;': /can't be used to index the state of a node/,
    'const { foo } = act;': regex`^This value ${noSuchMember} \`foo\``,
    'act.broadcast(me);': /must be a message/,
    'act.broadcast(reply.success);': /must be a message/,
    "act.broadcast({ type: 'Ping' });": /This is `'Ping'`, but it must be/,
    'act.persist({ log: me.log });': /^Persist only the changes to the log/,
    'me.id = peer;': '`me.id` is read-only.',
    'me.log.lastIndex++;': '`me.log.lastIndex` is read-only.',
    // "`AppendEntriesReply` has no field `entries`, and nothing … It has `type`, `from`, `to`, …"
    'console.log(reply.entries);': /has no field `entries`.* It has `type`, `from`/,
    'console.log(one, two);': 'The name `one` is not defined here.',
  };

  const messagesPerLine = findMessagesPerLine(inChapter4, Object.keys(expectedByLine));

  for (const [index, [line, expected]] of Object.entries(expectedByLine).entries()) {
    const messages = messagesPerLine[index];
    if (typeof expected === 'string') {
      t.deepEqual(messages, [expected], line);
    } else {
      const onlyMessage = messages.length === 1 ? messages[0] : `${messages.length} messages`;
      t.match(onlyMessage, expected, line);
    }
  }
  t.doesNotMatch(messagesPerLine.join('\n'), compilerJargon);
  t.end();
});

longTest('messages mark optional fields and parameters with a question mark', (t) => {
  const [[wrongArgument], [missingArguments], [unknownField]] = findMessagesPerLine(inChapter9, [
    'act.answer(request.command, true, me.id, me.sessions[peer].result);',
    'act.answer(request.command);',
    'console.log(request.number);',
  ]);

  // The wrong argument is optional, but the message must not advise the student to drop it.
  t.equal(
    wrongArgument,
    'This is a string or `null`, but it must be an object or `undefined`. The expected object has `client?`, `sequence?`, `result?`.',
  );
  t.match(missingArguments, /takes `\(command, applied, leaderId, result\?\)`/);
  // "… It has `type`, `command`, `client?`, `sequence?`, `read?`."
  t.match(unknownField, /It has .*`sequence\?`/);
  t.end();
});

longTest('each mistake has a kind, and marks the expression that is at fault', (t) => {
  // A misspelling is a wrong name for which we know the right one. A doubt is something that the
  // compiler can't prove, such as that a value is never undefined. A slip is a mistake that fits no
  // more specific kind.
  const declareTerm = 'const term = me.log.termAt(index);'; // It may be undefined, but never null.
  // The columns are the line, the kind of its mistake, and the marked expression.
  const cases = [
    ['me.votedForX = null;', 'misspelling', 'votedForX'],
    ['index = me.term;', 'misspelling', 'term'],
    ["if (me.role === 'Leader') return;", 'misspelling', "'Leader'"],
    [`${declareTerm} index = term + Math.flor(1);`, 'misspelling', 'flor'],
    ['console.log(me.log[index]);', 'slip', 'me.log[index]'],
    ['me.commitIndex = undefined;', 'slip', 'me.commitIndex'],
    ['const test: () => boolean = () => { if (index) return true; };', 'slip', 'test'],
    ['const all = [index]; all.sort();', 'slip', 'all.sort()'],
    [`${declareTerm} if (term === null) return;`, 'slip', 'null'],
    [`${declareTerm} if (term > 1) me.log.append([entry]);`, 'slip', 'me.log.append([entry])'],
    [`${declareTerm} if (term > 1) return;`, 'doubt', 'term'],
    [`${declareTerm} me.currentTerm = term;`, 'doubt', 'term'],
    [`${declareTerm} me.log.firstIndexOf(term);`, 'doubt', 'term'],
    [`${declareTerm} entry = { ...entry, term };`, 'doubt', 'term'],
    [`${declareTerm} const get = (): number => { return term; };`, 'doubt', 'term'],
    ['act.send(me.leaderId, reply);', 'doubt', 'me.leaderId'],
    ['index = me.log.entryAt(index).term;', 'doubt', 'me.log.entryAt(index).term'],
    ['const same = (value) => value;', 'doubt', 'value'],
    ['const counts = {}; counts[peer] = 1;', 'doubt', 'counts[peer]'],
  ];
  const lines = cases.map(([line]) => line);

  const mistakes = findMistakes(lastChapter, fileWith(inChapter4, lines));

  for (const [index, [line, kind, expression]] of cases.entries()) {
    const mistake = mistakes[index];
    t.deepEqual([mistake.kind, mistake.expression], [kind, expression], line);
  }
  t.end();
});

test('a call of log.append that discards the new log gets a message, although it compiles', (t) => {
  const text = fileWith(inChapter4, ['me.log.append([entry]);']);

  t.deepEqual(findMessages(lastChapter, text), [
    'This call returns a new value, and does not change `me.log`. Write: `me.log = me.log.append([entry]);`',
  ]);
  t.end();
});

test('lines that only look like a mistake get no message', (t) => {
  const lines = [
    // `for … in` and `in` are right when the student wants an index or a key.
    'for (const i in me.peers) console.log(me.peers[i]);',
    'if (peer in me.nextIndex) return;',
    // The test for null is useless, but the one for undefined does the job.
    'if (me.log.termAt(index) === null || me.log.termAt(index) === undefined) return;',
    // Despite its name, `i` is a node's ID.
    'for (const i of me.peers) me.nextIndex[i] = 1;',
    // The log counts from 1 and the array from 0, and the student has allowed for that.
    'entry = me.log.entriesFrom(1)[index - 1];',
    // Strings can be sorted without a comparison function.
    'console.log(Object.keys(me.matchIndex).sort());',
    // This `nextIndex` is the student's own array, and not the node's field.
    'const nextIndex = [1]; console.log(nextIndex[index], nextIndex.length);',
  ];

  t.deepEqual(findMessagesPerLine(inChapter4, lines).flat(), []);
  t.end();
});

longTest('our exercises and solutions get no message', (t) => {
  for (const chapter of sampleUnlessNightly(gradedChapters, 3)) {
    const exercise = readPackageFile(exerciseFile(chapter));
    t.deepEqual(findMistakes(chapter, exercise), [], `the exercise of ${chapter.name}`);
  }

  for (const chapter of sampleUnlessNightly(gradedChapters, 2)) {
    const solution = solutionText(chapter);
    t.deepEqual(findMistakes(chapter, solution), [], `the solution of ${chapter.name}`);
  }
  t.end();
});

longTest('the messages are the same in chapter 3, whose exercise declares its own state', (t) => {
  const voting = chapterNamed('03-voting');
  const { lines } = places.find(({ on: [event] }) => event === 'RequestVoteReply');
  const writtenLines = [...lines.map(([written]) => written), 'me.currentTerm = me;'];
  // These lines replace the one in the solution that adds `reply.from` to `me.votesGranted`.
  const countingLine = /me\.votesGranted = .*reply\.from.*/;
  const text = solutionText(voting).replace(countingLine, writtenLines.join('\n'));

  const messages = findMessages(voting, text);

  t.deepEqual(messages.map(suggestionOrMessage), [
    ...lines.flatMap(([, instead]) => instead ?? []),
    'This is the state of a node, but it must be a number.',
  ]);
  t.end();
});

/** Type-checks chapter 5's solution, with this line added at the top of the first `when`. */
function checkCondition(line) {
  const opening = '  when: {\n';
  return findMistakes(backoff, solutionText(backoff).replace(opening, `${opening}${line}\n`));
}

longTest('a condition that assigns, or returns nothing, gets a suggestion that compiles', (t) => {
  const cases = [
    {
      written: "'leads': (me) => me.role = 'leader',",
      instead: "'leads': (me) => me.role === 'leader',",
    },
    {
      written: "'leads': (me) => (me.role = 'leader'),",
      instead: "'leads': (me) => (me.role === 'leader'),",
    },
    {
      written: "'is on': (me) => { me.currentTerm > 1 },",
      instead: "'is on': (me) => { return me.currentTerm > 1; },",
    },
  ];

  for (const { written, instead } of cases) {
    const suggestions = checkCondition(written).map(({ message }) => suggestionIn(message));

    t.deepEqual(suggestions, [instead], written);
    t.deepEqual(checkCondition(instead), [], instead);
  }
  t.end();
});

longTest('a condition of several statements that returns nothing is told to add a return', (t) => {
  const [{ message }] = checkCondition(
    "'is on': (me) => { const term = me.currentTerm; term > 1; },",
  );

  t.match(message, /needs a `return` statement/);
  t.end();
});

test('a student who changes the list in a message is told to copy it, and that compiles', (t) => {
  const place = { ...inChapter4, on: ['AppendEntries', 'append'] };
  const lines = ['append.entries.shift();', 'console.log(append.entries.pop());'];

  const messagesPerLine = findMessagesPerLine(place, lines);

  // Each message quotes a statement `const copy = …`. The student adds it, and changes the copy.
  const fixedLines = messagesPerLine.map(([message], index) => {
    const [, declareCopy] = /`(const .*?)`/.exec(message);
    return declareCopy + lines[index].replace('append.entries', 'copy');
  });
  t.deepEqual(findMessagesPerLine(place, fixedLines), [[], []], 'neither line gets a message now');
  t.end();
});

test('a missing brace is reported where its block opens, with the place to close it', (t) => {
  // Delete the line that closes the solution's first `then`.
  const lines = solutionText(backoff).split('\n');
  const openingIndex = lines.findIndex((line) => line.startsWith('  then('));
  const closingIndex = lines.indexOf('  },', openingIndex);
  const text = lines.toSpliced(closingIndex, 1).join('\n');

  const [{ line, message }] = findMistakes(backoff, text);

  t.equal(line, openingIndex + 1);
  // "A `}` is missing. The `{` on line 30 should probably be closed before line 32."
  t.match(message, new RegExp(`^A \`}\` is missing.* before line ${closingIndex + 1}\\.$`));
  t.end();
});

/** Writes this line in place of the todo in a rule's action, and returns the messages. */
function findMessagesInExercise(chapter, rule, line) {
  const text = readPackageFile(exerciseFile(chapter)).replace(`todo('${rule}');`, line);
  return findMessages(chapter, text);
}

longTest('for a name that could mean two fields, the suggestion leaves a blank', (t) => {
  const written = "act.reply({ type: 'AppendEntriesReply', term, success: false });";
  const instead = "act.reply({ type: 'AppendEntriesReply', term: …, success: false });";

  const messages = findMessagesInExercise(chapterNamed('02-terms'), 'refuse-stale-leader', written);

  t.deepEqual(messages, [
    `\`term\` could mean \`me.currentTerm\` or \`heartbeat.term\`. Write: \`${instead}\``,
  ]);
  t.end();
});

longTest("for a broadcast of a string, chapter 1's only type of message is suggested", (t) => {
  const written = "act.broadcast('heartbeat');";
  const instead = "act.broadcast({ type: 'AppendEntries' });";

  const beforeFix = findMessagesInExercise(roles, 'send-heartbeats', written);
  const afterFix = findMessagesInExercise(roles, 'send-heartbeats', instead);

  t.deepEqual(beforeFix, [`A message must be an object. Write: \`${instead}\``]);
  t.deepEqual(afterFix, []);
  t.end();
});

longTest('if the compiler blames a field of an object, the message names that field', (t) => {
  // The mistake here is that `termAt` may return undefined.
  const snapshot =
    'const snapshot = { lastIncludedIndex: index, lastIncludedTerm: me.log.termAt(index), machine: me.machine, sessions: me.sessions };';

  const [[assigned], [nested], [inRecord], [inList]] = findMessagesPerLine(inChapter10, [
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

longTest('a syntax error asks for a comma only if a comma is what is missing', (t) => {
  const firstMessageFor = (condition) => checkCondition(condition)[0].message;

  const assigns = firstMessageFor("'leads': (me) => me.currentTerm > 0 && me.role = 'leader',");
  const unclosedCall = firstMessageFor("'votes': (me) => me.peers.includes(me.id,");
  const noCommaAtEnd = firstMessageFor("'votes': (me) => me.peers.includes(me.id)");
  const noCommaInCall = firstMessageFor("'is new': (me) => Math.max(me.currentTerm 1) > 1,");

  t.match(assigns, /To compare, write `===`/);
  // "A `)` is missing. The `(` after `me.peers.includes` on line 58 is never closed."
  t.match(
    unclosedCall,
    /^A `\)` is missing\. The `\(` after `me\.peers\.includes` on line \d+ is never closed\.$/,
  );
  t.match(noCommaAtEnd, /^A `,` is missing/);
  t.match(noCommaInCall, /^A `,` is missing/);
  t.end();
});

longTest('a rule that listens to an unknown event is told to name an event', (t) => {
  const text = fileWith({ ...inChapter4, on: ['timeout', 'event'] }, ['']);

  const messages = findMessages(lastChapter, text);

  t.deepEqual(messages, [
    "This is `'timeout'`, but it must be the name of an event, such as `'ElectionTimeout'`.",
  ]);
  t.end();
});
