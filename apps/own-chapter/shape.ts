// Checks that the definition in a chapter.ts has the right fields. The types say the same, but we
// run the file without checking them, and a misspelled field would silently do nothing.

import { isRecord } from '../../lib/node/canonical.ts';
import { findNearestName } from '../../lib/terminal/flags.ts';
import type { FieldPath } from './mistakes.ts';
import { DefinitionMistake, formatFieldPath } from './mistakes.ts';

/** Throws DefinitionMistake if the value at this path doesn't fit. */
type Shape = (value: unknown, path: FieldPath) => void;

const expecting =
  (expected: string, fits: (value: unknown) => boolean): Shape =>
  (value, path) => {
    if (fits(value)) return;
    throw new DefinitionMistake(path, `${formatFieldPath(path)} must be ${expected}.`);
  };

const isText = (value: unknown) => typeof value === 'string' && value.trim() !== '';
const isObject = (value: unknown) => isRecord(value) && !Array.isArray(value);

const anything: Shape = () => {};
const text = expecting('a string that is not empty', isText);
const object = expecting('an object', isObject);
const array = expecting('an array', Array.isArray);
const callable = expecting('a function', (value) => typeof value === 'function');
const count = expecting(
  'a whole number above 0',
  (value) => Number.isInteger(value) && Number(value) > 0,
);

const fileName = expecting(
  "lowercase letters and digits with hyphens between them, such as 'late-vote', because it names files",
  (value) => typeof value === 'string' && /^[a-z0-9]+(-[a-z0-9]+)*$/.test(value),
);

const nodeIds = expecting(
  "an array of different node names, such as ['A', 'B', 'C']",
  (value) =>
    Array.isArray(value) &&
    value.length > 0 &&
    value.every(isText) &&
    new Set(value).size === value.length,
);

const hint = expecting(
  'an array of three strings: a question, the rule in words, and help with the code',
  (value) => Array.isArray(value) && value.length === 3 && value.every(isText),
);

const arrayOf =
  (item: Shape): Shape =>
  (value, path) => {
    array(value, path);
    for (const [index, each] of (value as unknown[]).entries()) item(each, [...path, index]);
  };

const recordOf =
  (item: Shape): Shape =>
  (value, path) => {
    object(value, path);
    for (const [key, each] of Object.entries(value as object)) item(each, [...path, key]);
  };

const fields =
  (required: Record<string, Shape>, optional: Record<string, Shape> = {}): Shape =>
  (value, path) => {
    object(value, path);
    const written = new Map<string, unknown>(Object.entries(value as object));
    const shapes = new Map(Object.entries({ ...required, ...optional }));

    const unknown = [...written.keys()].find((key) => !shapes.has(key));
    if (unknown !== undefined) {
      const nearest = findNearestName(unknown, [...shapes.keys()]);
      const problem = `${formatFieldPath(path)} has an unknown field \`${unknown}\`. Did you mean \`${nearest}\`?`;
      throw new DefinitionMistake([...path, unknown], problem);
    }

    for (const [key, shape] of shapes) {
      if (written.get(key) !== undefined) {
        shape(written.get(key), [...path, key]);
      } else if (key in required) {
        throw new DefinitionMistake(path, `${formatFieldPath(path)} needs the field \`${key}\`.`);
      }
    }
  };

const clusterOptions = { start: object, clockRates: object };

const scenario = fields(
  {
    name: fileName,
    title: text,
    about: text,
    nodes: nodeIds,
    script: callable,
    outcome: fields({ says: text, nodes: recordOf(object) }, { violates: text }),
  },
  {
    ...clusterOptions,
    seed: expecting('a whole number', Number.isInteger),
    story: object,
    sites: arrayOf(nodeIds),
    shows: object,
    whyNot: anything,
  },
);

const goal = fields(
  {
    name: fileName,
    title: text,
    paper: text,
    says: text,
    runs: count,
    nodes: expecting(
      "a function, such as () => ['A', 'B', 'C']",
      (value) => typeof value === 'function',
    ),
    play: callable,
  },
  { timing: callable, ignoresAbilities: anything },
);

const attack = fields(
  {
    name: expecting(
      "a phrase on one line, without slashes, such as 'a vote that arrives twice'",
      (value) =>
        typeof value === 'string' && /[a-z0-9]/i.test(value) && !/[\p{Cc}/\\]/u.test(value),
    ),
    rule: text,
    nodes: nodeIds,
    targets: nodeIds,
    play: callable,
  },
  { ...clusterOptions, shows: object, blamesActionOn: text, hints: hint, jobHints: hint },
);

const check: Shape = (value, path) => {
  expecting(
    "a property with its stake, such as unsafe(everyStep({ … }), 'What can go wrong.')",
    (each) => isRecord(each) && isText(each.stake) && isObject(each.property),
  )(value, path);

  const property = fields(
    { name: text, paper: text, says: text },
    { watch: callable, needsHistory: anything, isAboutDisks: anything, remembers: anything },
  );
  fields({ property, stake: text, harm: text }, { appliesTo: callable })(value, path);

  // `everyStep` turns `breaks` into `watch`.
  expecting(
    'a check whose property has a function `breaks`',
    (each) => isRecord(each) && isRecord(each.property) && each.property.watch !== undefined,
  )(value, path);
};

const task = fields(
  { purpose: text },
  {
    when: recordOf(arrayOf(text)),
    writes: arrayOf(text),
    given: arrayOf(text),
    note: text,
  },
);

const ruleNode = expecting(
  'a node that is made of rules, such as the result of `replacing`',
  (value) => isRecord(value) && Array.isArray(value.rules) && typeof value.edited === 'function',
);

const definition = fields(
  { title: text, node: ruleNode, hints: recordOf(hint), scenarios: arrayOf(scenario) },
  {
    tasks: recordOf(task),
    page: text,
    given: arrayOf(text),
    goals: arrayOf(goal),
    attacks: arrayOf(attack),
    checks: arrayOf(check),
    without: arrayOf(text),
  },
);

export const assertShape = (written: unknown): void => definition(written, []);
