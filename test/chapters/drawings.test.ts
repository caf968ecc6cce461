// The diagrams of roles are static files, so this compares their arrows with what the rules really do.

import { SaxesParser } from 'saxes';
import test from 'tape';
import { listMarkdownPages } from '../../apps/website/markdown/files.ts';
import { chapters } from '../../chapters/chapters.ts';
import { Run } from '../../lib/cluster/run.ts';
import { readPackageFile } from '../../lib/root.ts';
import { chapterNamed } from '../support.ts';
import { longTest } from '../tiers.ts';

function readDrawing(name) {
  const drawing = { description: '', arrows: [] };
  const open = [];
  const parser = new SaxesParser();
  parser.on('opentag', (tag) => open.push({ ...tag, lines: [] }));
  parser.on('text', (text) => text.trim() && open.forEach(({ lines }) => lines.push(text)));
  parser.on('closetag', () => {
    const { name: tag, attributes, lines } = open.pop();
    const { 'data-from': from, 'data-to': to, 'data-rules': rules } = attributes;
    const label = lines.join(' ');
    if (tag === 'desc') drawing.description = label;
    if (from) drawing.arrows.push({ from, to, rules, label, isNew: attributes.class === 'new' });
  });
  parser.write(readPackageFile(`chapters/drawings/${name}.svg`)).close();
  return drawing;
}

/** Each `from to rule` in a seeded random walk. The stored runs miss some. */
function changesOfRole({ node }) {
  const changes = new Set();
  const nodes = ['A', 'B', 'C'];
  const run = new Run(node, { nodes, seed: 1 });
  run.listen(({ before, event }) => {
    let from = before.role;
    // One step can pass through several roles.
    for (const { rule, fired, changed } of node.explain(before, event)) {
      const to = changed.role ?? from;
      const mayTryAgain = fired && rule.name.startsWith('start-');
      if (to !== from || mayTryAgain) changes.add(`${from} ${to} ${rule.name}`);
      from = to;
    }
  });
  const { cluster, random } = run;
  while (run.steps < 3000) {
    const timer = random.pick(['election', 'heartbeat', 'contact']);
    run.attempt(
      random.pick([
        ...nodes.map((id) => ({ type: 'timeout', node: id, timer })),
        ...cluster.inFlight.map((each) => ({ type: 'deliver', message: cluster.addressOf(each) })),
      ]),
    );
  }
  return [...changes].sort();
}

function isWrittenIn(chapter, name) {
  const rule = chapterNamed(chapter).node.rules.find((each) => each.name === name);
  return chapters.find(({ node }) => node.rules.includes(rule)).name === chapter;
}

for (const [name, chapter, earlier] of [
  ['roles-1', '01-roles'],
  ['roles-3', '03-voting', 'roles-1'],
  ['roles', '05-conflict-backoff'],
  ['roles-7', '07-prevote', 'roles-3'],
]) {
  const { arrows, description } = readDrawing(name);

  longTest(`${name}.svg has exactly the changes of role that the rules of ${chapter} make`, (t) => {
    const drawn = arrows.flatMap(({ from, to, rules }) =>
      rules.split(' ').map((rule) => `${from} ${to} ${rule}`),
    );
    t.deepEqual(drawn.sort(), changesOfRole(chapterNamed(chapter)));
    t.end();
  });

  test(`${name}.svg marks what is new, and describes each arrow`, (t) => {
    const known = readDrawing(earlier ?? name).arrows;
    for (const { from, to, rules, label, isNew } of arrows) {
      const wasDrawn = known.some((old) => old.from === from && old.to === to);
      t.ok(isNew ? rules.split(' ').some((rule) => isWrittenIn(chapter, rule)) : wasDrawn, label);
      t.ok(description.includes(`From ${from} to ${to}${isNew ? ' (new)' : ''}: ${label}.`), label);
    }
    t.end();
  });
}

test("a drawing's alternative text is its description", (t) => {
  const images = listMarkdownPages()
    .filter((file) => file.startsWith('chapters/'))
    .flatMap((file) => [
      ...readPackageFile(file).matchAll(/!\[(.*)\]\(\.\.\/drawings\/(.+)\.svg\)/g),
    ]);
  t.ok(images.length > 0);
  for (const [, text, name] of images) t.equal(text, readDrawing(name).description, name);
  t.end();
});
