// Reports as JUnit XML, checked with a strict XML parser and against Jenkins' schema.
// `listMisreadReports` passes each sample in reports.ts to a reader, and lists those for which the
// reader throws or gets the wrong totals. The typical sample has two passes and a failure in
// chapter 3, and a test that never ran in chapter 4.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { formatJUnitReport } from '../../../../lib/grader/report/junit.ts';
import { brokenSubmissionReport, typicalReport } from './reports.ts';
import { listMisreadReports } from './same-verdict.ts';

interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Element[];
  text: string;
}

/** Returns the root. Throws if the XML is malformed, or has anything but elements and text. */
function readXml(document: string): Element {
  const outside: Element = { name: '', attributes: {}, children: [], text: '' };
  const open = [outside];

  const parser = new SaxesParser();
  parser.on('error', (error) => {
    throw error;
  });
  parser.on('opentag', ({ name, attributes }) => {
    const element = { name, attributes, children: [], text: '' };
    open.at(-1)?.children.push(element);
    open.push(element);
  });
  parser.on('closetag', () => open.pop());
  parser.on('text', (text) => {
    const here = open.at(-1);
    if (here) here.text += text;
  });
  for (const unwanted of ['cdata', 'comment', 'processinginstruction', 'doctype'] as const) {
    parser.on(unwanted, (text: unknown) => {
      throw new Error(`${unwanted}: ${String(text)}`);
    });
  }
  parser.write(document).close();

  const [root] = outside.children;
  if (!root) throw new Error('there is no element');
  return root;
}

/** The attributes that an element must and may have, and its allowed children, in order. */
interface Shape {
  readonly required: readonly string[];
  readonly optional: readonly string[];
  readonly children: readonly string[];
}

const message: Shape = { required: [], optional: ['type', 'message'], children: [] };
const text: Shape = { required: [], optional: [], children: [] };

/** The part of junit-10.xsd (Jenkins' xunit-plugin) that these results use. */
const shapes: Readonly<Record<string, Shape>> = {
  testsuites: {
    required: [],
    optional: ['name', 'time', 'tests', 'failures', 'errors'],
    children: ['testsuite'],
  },
  testsuite: {
    required: ['name', 'tests', 'failures', 'errors'],
    optional: ['time', 'skipped', 'timestamp', 'hostname', 'id', 'package', 'file'],
    children: ['properties', 'testcase', 'system-out', 'system-err'],
  },
  properties: { required: [], optional: [], children: ['property'] },
  property: { required: ['name', 'value'], optional: [], children: [] },
  testcase: {
    required: ['name'],
    optional: ['time', 'classname', 'group'],
    children: ['skipped', 'error', 'failure', 'system-out', 'system-err'],
  },
  failure: message,
  error: message,
  'system-out': text,
  'system-err': text,
};

/** Throws unless the element and its descendants fit `shapes`. */
function checkShape({ name, attributes, children, text: innerText }: Element): void {
  const shape = shapes[name];
  if (!shape) throw new Error(`unknown element ${name}`);

  const keys = Object.keys(attributes);
  const lacking = shape.required.filter((key) => !keys.includes(key));
  const unknown = keys.filter((key) => ![...shape.required, ...shape.optional].includes(key));
  if (lacking.length > 0) throw new Error(`${name} lacks the attributes ${lacking.join()}`);
  if (unknown.length > 0) throw new Error(`${name} has the unknown attributes ${unknown.join()}`);

  // A time has three decimals: "0.036".
  const { time } = attributes;
  if (time && !/^\d+\.\d{3}$/.test(time)) throw new Error(`${name} has the invalid time ${time}`);

  const ranks = children.map((child) => shape.children.indexOf(child.name));
  const isOutOfOrder = ranks.some((rank, index) => rank < (ranks[index - 1] ?? 0));
  if (ranks.includes(-1)) throw new Error(`${name} has a child that is not allowed`);
  if (isOutOfOrder) throw new Error(`the children of ${name} are out of order`);
  if (shape.children.length > 0 && innerText.trim() !== '') throw new Error(`${name} holds text`);

  children.forEach(checkShape);
}

const childrenNamed = ({ children }: Element, name: string): Element[] =>
  children.filter((child) => child.name === name);

/** Adds up the values of the suites' properties with this name. */
const sumProperty = (suites: Element[], name: string): number =>
  suites
    .flatMap((suite) => childrenNamed(suite, 'properties'))
    .flatMap(({ children }) => children)
    .filter(({ attributes }) => attributes.name === name)
    .reduce((total, { attributes }) => total + Number(attributes.value), 0);

test('the JUnit XML of every sample fits the schema, and has the right passes and points', (t) => {
  const misread = listMisreadReports((report) => {
    const root = readXml(formatJUnitReport(report));
    checkShape(root);

    const suites = childrenNamed(root, 'testsuite');
    const cases = suites.flatMap((suite) => childrenNamed(suite, 'testcase'));
    const countCasesWith = (name) =>
      cases.filter((each) => childrenNamed(each, name).length > 0).length;
    const failures = countCasesWith('failure');
    const errors = countCasesWith('error');

    const declared = ['tests', 'failures', 'errors'].map((key) => Number(root.attributes[key]));
    const counted = [cases.length, failures, errors];
    if (declared.join() !== counted.join()) {
      throw new Error(
        `tests, failures, errors: ${declared.join()} declared, ${counted.join()} found`,
      );
    }

    return {
      passed: cases.length - failures - errors,
      failed: failures + errors,
      points: sumProperty(suites, 'points'),
      maxPoints: sumProperty(suites, 'maxPoints'),
    };
  });

  t.deepEqual(misread, []);
  t.end();
});

test('JUnit XML has a suite for each chapter, with its file and its time', (t) => {
  const suites = readXml(formatJUnitReport(typicalReport)).children;

  const names = suites.map(({ attributes }) => attributes.name);
  const [voting, replication] = suites;
  t.deepEqual(names, ['03-voting', '04-replication']);
  t.equal(voting.attributes.file, 'chapters/03-voting/exercise.ts');
  t.notOk('file' in replication.attributes, 'no file was handed in for chapter 4');
  t.equal(voting.attributes.time, '0.036', 'three tests of 12 ms each, in seconds');
  t.end();
});

test('a failure in JUnit XML has the rule to blame, what is wrong, and the details', (t) => {
  const [voting] = readXml(formatJUnitReport(typicalReport)).children;

  const failedCase = childrenNamed(voting, 'testcase').at(-1);
  const [failure] = failedCase.children;
  t.deepEqual(
    { ...failure.attributes },
    { type: 'grant-vote', message: 'it votes for two candidates in one term' },
  );
  t.ok(failure.text.includes('votedFor  is       "C"'), 'the details keep their spaces');
  t.end();
});

test('a test that never ran is an error in JUnit XML', (t) => {
  const [, replication] = readXml(formatJUnitReport(typicalReport)).children;

  const missingCase = childrenNamed(replication, 'testcase').at(-1);
  const [outcome] = missingCase.children;
  t.equal(outcome.name, 'error');
  t.equal(outcome.attributes.message, 'never ran');
  t.end();
});

test("JUnit XML has the compiler's error for a submission that could not run", (t) => {
  const [suite] = readXml(formatJUnitReport(brokenSubmissionReport)).children;

  const lastChild = suite.children.at(-1);
  t.equal(lastChild.name, 'system-err');
  t.ok(lastChild.text.includes('error TS1005: expected "}"'));
  t.end();
});
