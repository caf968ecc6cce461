// A solution may keep its helpers in an object or a class. The blank has the members that the given
// code needs. In each case here, `init` needs `start`, and an assigned rule needs `answer`.

import test from 'tape';
import { buildOwnBlank } from '../../../../apps/generate/exercises/own-blank.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { findTypeMistakes } from '../../../../lib/type-check/type-mistakes.ts';
import { longTest } from '../../../tiers.ts';
import { definition, solution, writeMarkedChapter } from './marked-chapter.ts';

const start = 'start: (): string[] => []';
const answer = "answer: () => 'SECRET answer' > ''";
const methods = "empty(): string[] { return []; } answer() { return 'SECRET answer' > ''; }";

/** Each case has its declarations, the code in `init`, and the code in the assigned rule. */
const separable = {
  'an object': [`const h = { ${start}, ${answer} };`],
  'an object whose first member is the answer': [`const h = { ${answer}, ${start} };`],
  'a frozen object': [`const h = Object.freeze({ ${start}, ${answer} } as const);`],
  'an object with a declared type': [
    `const h: { start(): string[]; answer(): boolean } = { ${start}, ${answer} };`,
  ],
  'an object that satisfies a type': [
    `const h = { ${start}, ${answer} } satisfies Record<'start' | 'answer', unknown>;`,
  ],
  'an object with another name': [`const all = { ${start}, ${answer} };\nconst h = all;`],
  'an object that is indexed': [`const h = { ${start}, ${answer} };`, "h['start']()"],
  'a nested object': [
    `const h = { inner: { ${start}, ${answer} } };`,
    'h.inner.start()',
    'h.inner.answer()',
  ],
  'an object that is destructured at the top level': [
    `const h = { ${start}, ${answer} };\nconst { answer: SECRET_name, start } = h;`,
    'start()',
    'SECRET_name()',
  ],
  'an object that is destructured in a function': [
    `const h = { ${start}, ${answer} };\nfunction begin() { const { start } = h; return start(); }`,
    'begin()',
  ],
  'an object of shorthands': [
    "const answer = () => 'SECRET answer' > '';\nconst start = (): string[] => [];\nconst h = { start, answer };",
  ],
  'an object whose methods use `this`': [
    `const h = { start() { return this.empty(); }, empty: (): string[] => [], ${answer} };`,
  ],
  'an object whose methods use its name': [
    `const h = { start: (): string[] => h.empty(), empty: (): string[] => [], ${answer} };`,
  ],
  'an instance of a class': [
    `class H { start() { return this.empty(); } ${methods} }\nconst h = new H();`,
  ],
  'a class with static methods': [
    "class h { static start(): string[] { return []; } static answer() { return 'SECRET' > ''; } }",
  ],
};

function buildWith(t, [declarations, inInit = 'h.start()', inRule = 'h.answer()'], files = {}) {
  const text = solution
    .replace('const limit =', `${declarations}\nconst limit =`)
    .replace('pingedBy: []', `pingedBy: ${inInit}`)
    .replace("if (from !== 'SECRET action'", `if (${inRule}`);
  const chapter = loadOwnChapter(writeMarkedChapter(t, { 'pings.ts': text, ...files }));
  return { chapter, ...buildOwnBlank(chapter) };
}

for (const [shape, code] of Object.entries(separable)) {
  longTest(`of ${shape}, the blank omits the member that only an assigned rule uses`, (t) => {
    const { chapter, text, sharedHelpers } = buildWith(t, code);

    t.deepEqual(text.match(/.*SECRET.*/g), null);
    // Every case has `isFollower`, which a given rule and an assigned rule use.
    t.deepEqual(sharedHelpers, ['isFollower']);
    t.deepEqual(findTypeMistakes(buildSubmittedFromText(chapter, text)), []);
    t.end();
  });
}

const inseparable = {
  'is passed on whole': [`const h = { ${start}, ${answer} };`, 'Object.keys(h).slice(9)'],
  'is spread': [`const h = { ${start}, ${answer} };`, '({ ...h }).start()'],
  'has a computed access': [`const h = { ${start}, ${answer} };`, "h[`${'start'}`]()"],
  'passes `this` on': [`const h = { start() { return Object.keys(this).slice(9); }, ${answer} };`],
  'calls its answer for `init`': [
    `const h = { start() { return this.answer() ? [] : ['A']; }, ${answer} };`,
  ],
};

for (const [shape, code] of Object.entries(inseparable)) {
  test(`if an object ${shape}, the blank has the member of an assigned rule, and names it`, (t) => {
    const { text, sharedHelpers } = buildWith(t, code);

    t.match(text, /SECRET answer/);
    t.deepEqual(sharedHelpers, ['h.answer', 'isFollower']);
    t.end();
  });
}

test('an object that chapter.ts imports stays whole, and its shared member is named', (t) => {
  const files = { 'chapter.ts': definition.replace('{ pings }', '{ pings, h }') };

  const { text, sharedHelpers } = buildWith(
    t,
    [`export const h = { ${start}, ${answer} };`],
    files,
  );

  t.match(text, /SECRET answer/);
  t.deepEqual(sharedHelpers, ['h.answer', 'isFollower']);
  t.end();
});
