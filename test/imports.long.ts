// Imports point one way: a folder imports only from those before it, and no files import each other in a circle.

import { posix } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import { within } from '../apps/website/markdown/files.ts';
import { textOf } from '../lib/root.ts';

/** The folders in the order in which docs/architecture.md lists them. */
const order = [
  ...textOf('docs/architecture.md')
    .split('## The folders')[1]
    .split('\n## ')[0]
    .matchAll(/^\| `([\w/.*-]+?)\/?` \|/gm),
].map(([, folder]) => folder);

/** The row of the file, or else that of the nearest folder around it. */
function placeOf(file: string): number {
  const place = order.indexOf(file.replace(/^chapters\/[^/]+/, 'chapters/*'));
  return place >= 0 || file === '.' ? place : placeOf(posix.dirname(file));
}

const imports = new Map(
  [...new Set(order.map((folder) => folder.split('/')[0]))]
    .flatMap(within)
    .filter((file) => /\.tsx?$/.test(file) && !file.startsWith('test/'))
    .map((file) => [
      file,
      ts
        .preProcessFile(textOf(file))
        .importedFiles.filter(({ fileName }) => /^\..*\.tsx?$/.test(fileName))
        .map(({ fileName }) => posix.join(posix.dirname(file), fileName)),
    ]),
);

test('a folder imports only from those that the architecture lists before it', (t) => {
  t.ok(imports.size > 300, `${imports.size} files`);
  // The zoo and the runs that show harm are test data, which scripts for developers read.
  const isAllowed = (file: string, other: string) =>
    placeOf(other) <= placeOf(file) ||
    (file.startsWith('tools/') && other.startsWith('test/bugs/'));
  const wrong = [...imports].flatMap(([file, others]) =>
    others
      .filter((other) => placeOf(file) < 0 || !isAllowed(file, other))
      .map((other) => `${file} → ${other}`),
  );
  t.deepEqual(wrong, []);
  t.end();
});

test('no files import each other in a circle', (t) => {
  const done = new Set<string>();
  const circles: string[] = [];
  const visit = (file: string, way: string[]) => {
    if (way.includes(file)) circles.push([...way.slice(way.indexOf(file)), file].join(' → '));
    if (way.includes(file) || done.has(file)) return;
    for (const other of imports.get(file) ?? []) visit(other, [...way, file]);
    done.add(file);
  };
  for (const file of imports.keys()) visit(file, []);
  t.deepEqual(circles, []);
  t.end();
});
