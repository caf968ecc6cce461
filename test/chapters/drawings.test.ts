// The diagrams of roles in chapters/drawings/ are static SVG files, with an arrow for each change
// of role. These tests compare the arrows with what the chapter's rules really do, and with the
// text that describes the drawing.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { listMarkdownPages } from '../../apps/generate/walkthroughs/files.ts';
import { chapters } from '../../chapters/chapters.ts';
import { Run } from '../../lib/cluster/run.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

/**
 * Reads a drawing's `<desc>` and its arrows. An arrow is a group around the lines of its label:
 * `<g data-from="follower" data-to="candidate" data-rules="start-election" class="new">`.
 */
function readDrawing(name) {
  const drawing = { description: '', arrows: [] };
  const openTags = [];
  const parser = new SaxesParser();
  parser.on('opentag', (tag) => openTags.push({ ...tag, lines: [] }));
  parser.on('text', (text) => {
    if (text.trim() === '') return;
    for (const { lines } of openTags) lines.push(text);
  });
  parser.on('closetag', () => {
    const { name: tag, attributes, lines } = openTags.pop();
    const { 'data-from': from, 'data-to': to, 'data-rules': rules } = attributes;
    const label = lines.join(' ');
    if (tag === 'desc') drawing.description = label;
    if (from) {
      const isNew = attributes.class === 'new';
      drawing.arrows.push({ from, to, rules: rules.split(' '), label, isNew });
    }
  });

  parser.write(readPackageFile(`chapters/drawings/${name}.svg`)).close();
  return drawing;
}

/**
 * Lists the changes of role, such as `follower candidate start-election`, that occur if timeouts
 * and deliveries come in a seeded random order. The chapter's stored runs would miss some.
 */
function findChangesOfRole({ node }) {
  const changes = new Set();
  const nodes = ['A', 'B', 'C'];
  const run = new Run(node, { nodes, seed: 1 });
  run.listen(({ before, event }) => {
    let from = before.role;
    // One step can pass through several roles.
    for (const { rule, fired, changed } of node.explain(before, event)) {
      const to = changed.role ?? from;
      // A node that starts another election keeps its role, which is drawn as a loop.
      const mayTryAgain = fired && rule.name.startsWith('start-');
      if (to !== from || mayTryAgain) changes.add(`${from} ${to} ${rule.name}`);
      from = to;
    }
  });

  const { cluster, random } = run;
  while (run.steps < 3000) {
    const timer = random.pick(['election', 'heartbeat', 'contact']);
    const timeouts = nodes.map((id) => ({ type: 'timeout', node: id, timer }));
    const deliveries = cluster.inFlight.map((message) => ({
      type: 'deliver',
      message: cluster.addressOf(message),
    }));
    run.attempt(random.pick([...timeouts, ...deliveries]));
  }
  return [...changes].sort();
}

/** True if the chapter has its own version of the rule, rather than that of an earlier chapter. */
function isWrittenIn(chapterName, ruleName) {
  const rule = chapterNamed(chapterName).node.rules.find(({ name }) => name === ruleName);
  const firstChapterWithRule = chapters.find(({ node }) => node.rules.includes(rule));
  return firstChapterWithRule.name === chapterName;
}

/** A drawing marks the arrows that are new since its `earlier` drawing, if it has one. */
const drawings = [
  { name: 'roles-1', chapter: '01-roles' },
  { name: 'roles-3', chapter: '03-voting', earlier: 'roles-1' },
  { name: 'roles', chapter: '05-conflict-backoff' },
  { name: 'roles-7', chapter: '07-prevote', earlier: 'roles-3' },
];

for (const { name, chapter, earlier } of drawings) {
  const { arrows, description } = readDrawing(name);

  longTest(`${name}.svg has exactly the changes of role that the rules of ${chapter} make`, (t) => {
    const drawn = arrows.flatMap(({ from, to, rules }) =>
      rules.map((rule) => `${from} ${to} ${rule}`),
    );

    t.deepEqual(drawn.sort(), findChangesOfRole(chapterNamed(chapter)));
    t.end();
  });

  test(`${name}.svg marks an arrow as new only if its chapter adds or changes it`, (t) => {
    for (const { from, to, rules, label, isNew } of arrows) {
      if (!earlier) {
        t.ok(!isNew, `"${label}" is not marked, because there is no earlier drawing`);
      } else if (isNew) {
        const hasOwnRule = rules.some((rule) => isWrittenIn(chapter, rule));
        t.ok(hasOwnRule, `"${label}" is marked, and has a rule that ${chapter} writes`);
      } else {
        const earlierArrows = readDrawing(earlier).arrows;
        const wasDrawn = earlierArrows.some((old) => old.from === from && old.to === to);
        t.ok(wasDrawn, `"${label}" is not marked, and ${earlier}.svg has that arrow`);
      }
    }
    t.end();
  });

  test(`the description of ${name}.svg has a sentence for each arrow`, (t) => {
    for (const { from, to, label, isNew } of arrows) {
      const sentence = `From ${from} to ${to}${isNew ? ' (new)' : ''}: ${label}.`;

      t.ok(description.includes(sentence), sentence);
    }
    t.end();
  });
}

test("in a lesson, a drawing's alternative text is the description in its SVG file", (t) => {
  // ![Every node starts as a follower. …](../drawings/roles-1.svg)
  const imagePattern = /!\[(.*)\]\(\.\.\/drawings\/(.+)\.svg\)/g;
  const lessons = listMarkdownPages().filter((file) => file.startsWith('chapters/'));

  const images = lessons.flatMap((file) => [...readPackageFile(file).matchAll(imagePattern)]);

  t.ok(images.length > 0, 'the lessons have drawings');
  for (const [, alternativeText, name] of images) {
    t.equal(alternativeText, readDrawing(name).description, name);
  }
  t.end();
});
