// Writes a report as JUnit XML, with a test suite for each chapter. The order of the elements, and
// their attributes, follow Jenkins' schema (xunit-plugin, junit-10.xsd).

import { escapeXml } from '../../presentation/diagram/markup.ts';
import type { Report, TestResult } from './report.ts';
import { groupTestsByChapter, computeScore } from './report.ts';
import {
  explainTest,
  formatNameWithPoints,
  formatNameWithWaiting,
  formatTestNotes,
  markOf,
  sanitizeLine,
  sanitizeLines,
} from './sanitize.ts';
import { splitIntoSections } from './sections.ts';

/** A failed test becomes a `<failure>`, and a test that never ran becomes an `<error>`. */
export function formatJUnitReport(report: Report): string {
  const suites = [...groupTestsByChapter(report)].map(([chapter, tests]) =>
    renderSuite(chapter, tests, report),
  );
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    ...element(
      'testsuites',
      { name: sanitizeLine(report.submission), ...countTests(report.tests) },
      suites.flat(),
    ),
    '',
  ].join('\n');
}

function renderSuite(
  chapter: string,
  tests: readonly TestResult[],
  { error, files }: Report,
): string[] {
  const file = files?.get(chapter);
  const properties = Object.entries(computeScore(tests)).flatMap(([name, value]) =>
    element('property', { name, value: String(value) }),
  );
  const attributes = {
    name: sanitizeLine(chapter),
    // GitHub shows the failures beside this file.
    ...(file !== undefined && { file: sanitizeLine(file) }),
    ...countTests(tests),
  };
  return element('testsuite', attributes, [
    ...element('properties', {}, properties),
    ...tests.flatMap(renderTestCase),
    textElement('system-out', {}, formatPointsList(tests)),
    ...(error === undefined ? [] : [textElement('system-err', {}, sanitizeLines(error))]),
  ]);
}

/** A test case has no place for its points or its section, so the suite's output lists them. */
function formatPointsList(chapterTests: readonly TestResult[]): string {
  const paragraphs = splitIntoSections(chapterTests).map(({ heading, groups }) => {
    const lines = groups.flatMap(({ caption, tests }) => [caption, ...tests.map(formatListEntry)]);
    return [heading, ...lines].filter((line) => line !== undefined).join('\n');
  });
  return paragraphs.join('\n\n');
}

const formatListEntry = (test: TestResult): string =>
  `${markOf(test)} ${formatNameWithPoints(test)}`;

const countTests = (tests: readonly TestResult[]) => ({
  tests: String(tests.length),
  failures: String(tests.filter(({ status }) => status === 'failed').length),
  errors: String(tests.filter(({ status }) => status === 'missing').length),
  time: formatSeconds(tests.reduce((total, { milliseconds }) => total + milliseconds, 0)),
});

const formatSeconds = (milliseconds: number): string => (milliseconds / 1000).toFixed(3);

function renderTestCase(test: TestResult): string[] {
  const attributes = {
    name: formatNameWithWaiting(test),
    time: formatSeconds(test.milliseconds),
    classname: sanitizeLine(test.chapter),
  };
  return element('testcase', attributes, renderOutcome(test));
}

function renderOutcome(test: TestResult): string[] {
  // A failure's type is the Raft rule that the grader blames for it, or else just its status.
  const typeAttribute = { type: test.finding ? sanitizeLine(test.finding.rule) : test.status };
  const message = sanitizeLine(test.verdict);
  switch (test.status) {
    case 'passed':
      return test.notes ? [textElement('system-out', {}, formatTestNotes(test).join('\n'))] : [];
    case 'failed':
      return [textElement('failure', { ...typeAttribute, message }, explainTest(test))];
    case 'missing':
      return [textElement('error', { ...typeAttribute, message }, explainTest(test))];
  }
}

type Attributes = Readonly<Record<string, string>>;

/** Returns the lines of an element whose children are lines of XML already. */
function element(name: string, attributes: Attributes, children: readonly string[] = []): string[] {
  const open = `<${name}${formatAttributes(attributes)}`;
  if (children.length === 0) return [`${open}/>`];
  return [`${open}>`, ...children, `</${name}>`];
}

const textElement = (name: string, attributes: Attributes, text: string): string =>
  `<${name}${formatAttributes(attributes)}>${escapeXml(text)}</${name}>`;

const formatAttributes = (attributes: Attributes): string =>
  Object.entries(attributes)
    .map(([key, value]) => ` ${key}="${escapeXml(value)}"`)
    .join('');
