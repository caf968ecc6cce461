// Students may add fields to the state (`me`), a message, or the disk, although our types lack
// them. But a field that their code only writes or only reads must be a mistake, so its compiler
// error "blocks": the exercise isn't solved, even if every run passes. If the field is both written
// and read, its errors are only notes, unless its name is a typo of one of ours.
// In most cases here, the unknown field is called `mine`.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { triageTypeErrors } from '../../../../lib/grader/exercise-status.ts';
import { findTypeMistakes } from '../../../../lib/type-check/type-mistakes.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { fieldNeverRead, regex } from '../../../phrases.ts';

const persistence = chapterNamed('08-persistence');

/**
 * An exercise in which this code is the action of a rule for RequestVote. Besides the action's
 * parameters, it can use `saved` (the disk), `reply`, `anyMessage`, and `yes` (a valid reply).
 */
const exerciseWith = (code: string) => `
import type { NodeState, Saved } from '../../lib/node/contract.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { PreVote } from '../07-prevote/prevote.ts';
declare const saved: Saved<PreVote['state']> | undefined;
declare const reply: MessageOf<PreVote, 'RequestVoteReply'>;
declare const anyMessage: MessageOf<PreVote>;
const yes = { type: 'RequestVoteReply', term: 1, voteGranted: true } as const;
rulesFor<PreVote>().rule({ name: '', paper: '', says: '', on: 'RequestVote', then(me, request, act) {
${code}
} });`;

const errorsIn = (code: string) =>
  findTypeMistakes(buildSubmittedFromText(persistence, exerciseWith(code)));

/** The underlined code of each error that blocks although every run passes. */
const blockedIn = (errors) => triageTypeErrors(errors).blocking.map(({ expression }) => expression);

const errorKindsIn = (code: string) => errorsIn(code).map(({ kind }) => kind);

const writesToState = [
  'me.mine = 1;',
  'me.mine += 1;',
  'me.mine++;',
  'me.mine ??= 1;',
  "me['mine'] = 1;",
  '(me as any).mine = 1;',
  '[me.mine] = [1];',
  '({ value: me.mine } = { value: 1 });',
  'Object.assign(me, { mine: 1 });',
  "const next: PreVote['state'] = { ...me, mine: 1 };",
];

const readsOfState = [
  'if (me.mine) return;',
  "if (me['mine']) return;",
  "if ('mine' in me) return;",
  'me.mine?.toString();',
  'const { mine } = me;',
  'const { mine: renamed = 0 } = me;',
  'let value; ({ mine: value } = me);',
  'const alias = me; console.log(alias.mine);',
];

const writesToDisk = [
  'act.persist({ currentTerm: 1, mine: 1 });',
  'const mine = 1; act.persistLazily({ mine });',
  'const fields = { currentTerm: 1, mine: 1 }; act.persist(fields);',
  'const fields = { mine: 1 }; act.persist({ currentTerm: 1, ...fields });',
  'act.persist({ ...(me.currentTerm > 1 && { mine: 1 }) });',
];

const writesToReply = [
  'act.reply({ ...yes, mine: 1 });',
  "const mine = 1; act.send('B', { ...yes, mine });",
  'const make = () => ({ ...yes, mine: 1 }); act.broadcast(make());',
];

const readsOfReply = [
  'if (reply.mine) return;',
  'if (anyMessage.mine) return;',
  'const get = ({ mine }: typeof reply) => mine;',
];

const readOfDisk = 'console.log(saved?.mine);';

longTest('a field that is only written blocks, however it is written', (t) => {
  const nestedWrite = 'act.persist({ log: { mine: 1 } });';

  for (const line of [...writesToState, ...writesToDisk, ...writesToReply, nestedWrite]) {
    const { blocking } = triageTypeErrors(errorsIn(line));

    t.equal(blocking.length, 1, line);
    t.match(blocking[0]?.message ?? '', regex`no field \`mine\`, and ${fieldNeverRead}`);
  }
  t.end();
});

longTest('a field that is only read blocks, however it is read', (t) => {
  for (const line of [...readsOfState, ...readsOfReply, readOfDisk]) {
    const { blocking } = triageTypeErrors(errorsIn(line));

    t.equal(blocking.length, 1, line);
    t.match(blocking[0]?.message ?? '', /no field `mine`, and nothing ever writes that field/);
  }
  t.end();
});

longTest('a field that is both written and read does not block', (t) => {
  const programs = [
    ...writesToState.map((write) => `${write} if (me.mine) return;`),
    ...readsOfState.map((read) => `me.mine = 1; ${read}`),
    ...writesToDisk.map((write) => `${write} ${readOfDisk}`),
    ...writesToReply.map((write) => `${write} if (reply.mine) return;`),
    ...readsOfReply.map((read) => `act.reply({ ...yes, mine: 1 }); ${read}`),
    // The increment writes the field, and the comparison reads it.
    'if (++me.mine > 3) return;',
    'me.mine = 1; act.persist({ mine: me.mine });',
    // A restart can copy a field from the disk into the state.
    'act.persist({ mine: 1 }); if (me.mine) return;',
    'const fields = { currentTerm: 1, mine: 1 }; act.persist(fields); console.log(fields.mine);',
  ];

  for (const code of programs) t.deepEqual(blockedIn(errorsIn(code)), [], code);
  t.end();
});

longTest('a field does not block if loosely typed code may do the missing read or write', (t) => {
  const programs = [
    // These may read the field.
    'me.mine = 1; const get = (state) => state.mine;',
    'me.mine = 1; const get = ({ mine }) => mine;',
    'me.mine = 1; const get = (state: { mine?: number }) => state.mine;',
    "me.mine = 1; Reflect.get(me, 'mine');",
    'me.mine = 1; for (const key in me) console.log(me[key as string]);',
    // These may write it.
    'const set = (state) => { state.mine = 1; }; if (me.mine) return;',
    'const mark = (body) => ({ ...body, mine: 1 }); act.reply(mark(yes)); if (reply.mine) return;',
    'const send = <T>(body: T) => act.reply(body as any); send({ mine: 1 }); if (reply.mine) return;',
    // These may copy it from one object to another.
    `me.mine = 1; act.persist({ ...me }); ${readOfDisk}`,
    `me.mine = 1; act.persist(me); ${readOfDisk}`,
    'act.reply({ ...yes, mine: 1 }); const { type, ...rest } = reply; if (request.mine) return;',
  ];

  for (const code of programs) t.deepEqual(blockedIn(errorsIn(code)), [], code);
  t.end();
});

longTest('a field still blocks if only another object has the missing read or write', (t) => {
  // The columns are the code, and the field's name once for each error that blocks.
  const cases = [
    ['act.persist({ term: 1 });\nif (request.term) return;', ['term']],
    ['me.mine = 1;\nif (reply.mine) return;', ['mine', 'mine']],
    [`me.mine = 1;\n${readOfDisk}`, ['mine', 'mine']],
    ['act.reply({ ...yes, mine: 1 });\nif (request.mine) return;', ['mine', 'mine']],
    ['me.mine = 1;\nconst tally = { mine: 1 }; console.log(tally.mine);', ['mine']],
    ['if (me.mine) return;\nconst tally = { mine: 1 }; tally.mine = 2;', ['mine']],
    ['if (me.name) return;', ['name']], // The rule has a `name`.
    ['act.persist({ mine: me.mine });', ['mine']], // It is only copied, and never given a value.
  ];

  for (const [code, blocked] of cases) t.deepEqual(blockedIn(errorsIn(code)), blocked, code);
  t.end();
});

longTest("a known field, or a field of the student's own object, does not block", (t) => {
  const lines = [
    // These objects are the student's own.
    'const tally = {}; tally.mine = 1;',
    'const copy = { ...me }; copy.mine = 1;',
    'const { role, ...rest } = me; console.log(rest.mine);',
    "const letter = { type: 'RequestVote', from: 'A', to: 'B' } as const; console.log(letter.mine);",
    // These fields are known, although the type at hand may lack them.
    'const count = (state: NodeState) => state.votesGranted.length;',
    "if (anyMessage.voteGranted || 'entries' in anyMessage) return;",
    "const isMine = (event: typeof reply | { type: 'Mine'; mine: 1 }) => 'mine' in event;",
    'act.reply({ ...yes, from: me.id });',
    'act.reply({ ...request, ...yes });',
    "me.hasOwnProperty('role');",
  ];

  for (const line of lines) t.deepEqual(blockedIn(errorsIn(line)), [], line);
  t.end();
});

// Of the kinds of error below, a `misspelling` always blocks. A `slip` is an ordinary type error,
// which is only a note as long as every run passes.

longTest('a name that resembles one of ours is a slip if it is both written and read', (t) => {
  // These resemble `votedFor` and `votesGranted`. The write and the read get one error each.
  const likeVotedFor = 'me.votedForTerm = 1;\nif (me.votedForTerm) return;';
  const likeVotesGranted = 'me.votes = 1;\nif (me.votes) return;';

  t.deepEqual(errorKindsIn(likeVotedFor), ['slip', 'slip']);
  t.deepEqual(errorKindsIn(likeVotesGranted), ['slip', 'slip']);
  t.end();
});

longTest('a name that resembles one of ours is a misspelling if only written or copied', (t) => {
  t.deepEqual(errorKindsIn('me.votes = 1;'), ['misspelling']);
  t.deepEqual(errorKindsIn('act.persist({ votedfor: me.votedfor });'), ['misspelling']);
  t.end();
});

longTest('a typo stays a misspelling, even if it is both written and read', (t) => {
  t.deepEqual(errorKindsIn('me.votedfor = null; if (me.votedfor) return;'), ['misspelling']);
  t.deepEqual(errorKindsIn('me.comitIndex = Math.max(me.comitIndex, 1);'), ['misspelling']);
  t.end();
});

test('the error for an unknown field says what is wrong and what to do', (t) => {
  const errors = errorsIn(`
    act.persist({ vote: me.votedFor });
    if (reply.accepted) return;
    act.reply({ type: 'RequestVoteReply', term: 1, voteGranted: true, voter: me.id });`);

  t.deepEqual(
    errors.map(({ message }) => message),
    [
      'The persisted state has no field `vote`, and nothing ever reads that field, so writing it has no effect. Use the same field name as in `me`.',
      '`RequestVoteReply` has no field `accepted`, and nothing ever writes that field, so it is always `undefined`. Remove `accepted`, or use a field that the object does have. It has `type`, `from`, `to`, `term`, `voteGranted`.',
      "`RequestVoteReply` has no field `voter`, and nothing ever reads that field, so writing it has no effect. The fields of `RequestVoteReply` are `type`, `term`, `voteGranted`. Write: `act.reply({ type: 'RequestVoteReply', term: 1, voteGranted: true });`",
    ],
  );
  t.end();
});

longTest('a read does not block if a helper file or an earlier exercise writes the field', (t) => {
  const reader = exerciseWith('if (me.mine) return;');
  const writer = `import type { NodeState } from '../../lib/node/contract.ts';
export function mark(me: NodeState) { me.mine = 1; }`;
  const alone = buildSubmittedFromText(persistence, reader);
  const withHelper = buildSubmittedFromText(persistence, `import './helper.ts';${reader}`);
  withHelper.files.set('chapters/08-persistence/helper', { name: 'helper.ts', text: writer });
  const earlierExercise = {
    chapter: '03-voting',
    name: 'exercise.ts',
    text: writer,
    written: writer,
    files: new Map(),
  };

  const errorsAlone = findTypeMistakes(alone);
  const errorsWithHelper = findTypeMistakes(withHelper);
  const errorsWithEarlier = findTypeMistakes({ ...alone, carried: [earlierExercise] });

  t.deepEqual(blockedIn(errorsAlone), ['mine']);
  t.deepEqual(blockedIn(errorsWithHelper), []);
  t.deepEqual(blockedIn(errorsWithEarlier), []);
  t.equal(errorsWithEarlier.length, 1, 'only the open exercise gets a note');
  t.end();
});
