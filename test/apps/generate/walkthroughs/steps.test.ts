// Each trace (a recorded run) in traces/ has a generated page that tells its steps, and each
// chapter has a protocol page that lists its rules. These tests read the committed pages, so after
// a change to the generator, run `npm run generate` first.

import { posix } from 'node:path';
import test from 'tape';
import {
  listMarkdownPages,
  listProjectFilesIn,
} from '../../../../apps/generate/walkthroughs/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';

function readRun(file: string) {
  const lines = readPackageFile(file).trim().split('\n');
  const [header, ...steps] = lines.map((line) => JSON.parse(line));
  const page = readPackageFile(file.replace('.trace.jsonl', '.md'));
  return { file, header, steps, page };
}

const runs = listProjectFilesIn('traces')
  .filter((file) => file.endsWith('.trace.jsonl'))
  .map(readRun);

/** A page shows a positive number, `true`, and a list or an object that isn't empty. */
const isShown = (value) =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value > 0;

/** The pieces of text that a page must have for one step of a trace. */
function listExpectedPhrases({ step, message, event, effects = [] }) {
  // The message that arrives, as in "· m15: term 1, voteGranted true". Only a message has `from`.
  // A page shows conflictTerm and conflictIndex only in a rejection, so they aren't demanded.
  const messageNumber = message ? [`· m${message}`] : [];
  const fields = Object.entries(event?.from ? event : {})
    .filter(([field, value]) => isShown(value) && !field.startsWith('conflict'))
    .map(([field, value]) => (typeof value === 'object' ? field : `${field} ${value}`));

  // The messages that leave, as in "sends RequestVoteReply (…) to C (m13)".
  const sent = effects
    .filter(({ type }) => type === 'send')
    .flatMap((send) => [send.message.type, `${send.message.to} (m${send.id})`]);

  return [`${step}.`, ...messageNumber, ...fields, ...sent];
}

test('every step of a trace is on its page, with the message that arrived and those that were sent', (t) => {
  const missing = runs.flatMap(({ file, steps, page }) => {
    // A step begins with "**4. B receives …" or "- **14.** A receives …". It ends at the next step,
    // or with its <details>.
    const passages = page.split(/^(?:- )?\*\*(?=\d)|^<\/details>/m);

    return steps.flatMap((step) => {
      const passage = passages.find((text) => text.startsWith(`${step.step}.`)) ?? '';
      return listExpectedPhrases(step)
        .filter((phrase) => !passage.includes(phrase))
        .map((phrase) => `${file}, step ${step.step}: ${phrase}`);
    });
  });

  t.ok(runs.length > 150, 'the traces were found');
  t.deepEqual(missing, []);
  t.end();
});

test('a message that is never delivered shows its fields, too', (t) => {
  const page = readPackageFile('traces/07-prevote/outvoted.md');

  // This line is under "Sent here, but not delivered in this run".
  t.match(page, /^- m1, m2: PreVote \(nextTerm 2, lastLogIndex 0/m);
  t.end();
});

/** True if the notation is unused, or first appears in an explanation that is not repeated. */
const isExplainedFirst = (page: string, notation: RegExp, explanation: string) =>
  !notation.test(page) || page.search(notation) === page.lastIndexOf(explanation);

test('a page explains m1 for a message and t2 for a term once, before it uses them', (t) => {
  // "Messages are numbered as they are sent, so m1 is the first. Before a command, t2 means that it
  // is from term 2."
  const explainsBoth = (page: string) =>
    isExplainedFirst(page, /\bm\d+\b/, 'm1 is the first') &&
    isExplainedFirst(page, /\bt\d+ /, 't2 means');

  const faultyFiles = runs.filter(({ page }) => !explainsBoth(page)).map(({ file }) => file);

  t.deepEqual(faultyFiles, []);
  t.end();
});

test("a page links its trace, and a chapter's page also links the script that defines its run", (t) => {
  // "This page is made from [a trace](split-vote.trace.jsonl), recorded by
  // [this script](../../chapters/03-voting/scenarios/index.ts)."
  const linksTrace = ({ file, page }) => page.includes(`](${posix.basename(file)})`);
  const linksScript = ({ header, page }) => {
    const script = /\[this script\]\(\.\.\/\.\.\/(.*?)\)/.exec(page)?.[1];
    return script && readPackageFile(script).includes(`'${header.scenario}'`);
  };
  const isOfChapter = ({ file }) => /^traces\/\d/.test(file);

  const faultyFiles = runs
    .filter((run) => !linksTrace(run) || (isOfChapter(run) && !linksScript(run)))
    .map(({ file }) => file);

  t.deepEqual(faultyFiles, []);
  t.end();
});

test('a page cites the paper where a step first names a rule', (t) => {
  // "- [`request-votes`](protocol.md#request-votes) (§5.2, Fig. 2 Candidates 1): sends …"
  // The groups are the rule, and the two characters after the link.
  const ruleMention = /^- \[`([a-z-]+)`\]\([^)]*protocol\.md#\1\)(.{2})/gm;
  const pages = listMarkdownPages().filter((file) => file.startsWith('traces/'));

  const uncited = [];
  for (const file of pages) {
    const mentioned = new Set<string>();
    for (const [, rule, afterLink] of readPackageFile(file).matchAll(ruleMention)) {
      const hasCitation = afterLink === ' (';
      if (!mentioned.has(rule) && !hasCitation) uncited.push(`${file}: ${rule}`);
      mentioned.add(rule);
    }
  }

  t.deepEqual(uncited, []);
  t.end();
});

test("chapter 11's protocol page names that chapter at exactly the rules that are new or changed", (t) => {
  const page = readPackageFile('traces/11-membership/protocol.md');

  // "Changed in this chapter: [`start-pre-vote`](#start-pre-vote), [`start-election`](…), …"
  const lists = page.match(/^(New|Changed) in this chapter: .*$/gm).join('\n');
  const listedRules = [...lists.matchAll(/`([a-z-]+)`/g)].map(([, rule]) => rule);
  // A section has its rule as the heading, and a line "Listens to `RequestVote` · Chapter [11](…)".
  const markedRules = page
    .split('\n### ')
    .filter((section) => /^Listens to .*\[11\]/m.test(section))
    .map((section) => section.split('\n')[0]);

  t.ok(listedRules.includes('start-election'), 'the lists were found');
  t.deepEqual(markedRules.sort(), listedRules.sort());
  t.end();
});

test('a step that changes a node says more than which messages it receives and sends', (t) => {
  // A step that ends after its time and message in italics, or only goes on to what is sent:
  // "- **13.** C receives RequestVoteReply from A. *163 ms · m14: term 1, voteGranted false*"
  // "- **9.** A's heartbeat timer runs out. *220 ms*. A sends AppendEntries (term 1) …."
  const bareStep = /^(?:- )?\*\*(\d+)\.\*\* .*? \*[^*]+\*(?:\. \w+ sends [^.]*\.)?$/gm;
  const changesNode = ({ event, changed }) => event && Object.keys(changed ?? {}).length > 0;

  const untoldChanges = runs.flatMap(({ file, steps, page }) =>
    [...page.matchAll(bareStep)]
      .filter(([, number]) => changesNode(steps[number - 1]))
      .map(([, number]) => `${file}, step ${number}`),
  );

  t.deepEqual(untoldChanges, []);
  t.end();
});

test('a step in which a candidate counts a vote says how many it has', (t) => {
  const page = readPackageFile('traces/03-voting/split-vote.md');

  // "- **14.** A receives RequestVoteReply from D. *164 ms · m15: …*. A now has 2 votes."
  t.match(page, /^- \*\*14\.\*\* .* A now has 2 votes\.$/m);
  t.end();
});

test('the title of a group of steps names the copies that a leader has counted in them', (t) => {
  const page = readPackageFile('traces/05-conflict-backoff/figure-8.md');

  t.match(page, /^\*\*2 to 5\.\*\* A knows that x=2 is on 2 of 5 nodes/m);
  t.end();
});
