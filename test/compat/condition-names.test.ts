// A condition's sentence is its name in exercises, traces, links, and flags, so a released one stays.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { additions } from '../../compat/revisions.ts';
import { readPackageFile } from '../../lib/root.ts';
import { partName, partsOf } from '../../lib/rules/node.ts';
import { refusalReasons } from '../../lib/presentation/narrator/refusals.ts';
import { variantMyths } from '../../myths/myths.ts';

const withEarlier = (rule) => (rule ? [rule, ...withEarlier(rule.refines ?? rule.earlier)] : []);
const rules = chapters
  .flatMap(({ node, variants = {} }) => [node, ...Object.values(variants)])
  .concat(variantMyths.map(({ node }) => node))
  .flatMap((node) => node.rules.flatMap(withEarlier));
const parts = partsOf({ rules });
const partNames = new Set(parts.map(partName));
const findMissing = (names) => names.filter((name) => !partNames.has(name));

test('each released sentence still names a condition of its rule', (t) => {
  const released = readPackageFile('test/released/conditions.txt').trim().split('\n');
  t.deepEqual(findMissing(released), [], 'a released sentence is a public name');
  t.end();
});

test('the tables name only rules and conditions that exist', (t) => {
  const known = new Set(parts.map(({ rule, condition }) => condition ?? rule));
  const findUnknown = (names) => names.filter((name) => !known.has(name));
  t.deepEqual(findUnknown(Object.keys(refusalReasons)), [], "the narrator's reasons");
  t.deepEqual(findMissing(Object.keys(additions)), [], 'the revisions');
  const toParts = (rule, conditions) => conditions.map((condition) => ({ rule, condition }));
  for (const { name, node, tasks = {}, challenges = [] } of chapters) {
    const named = [
      ...Object.entries(tasks).flatMap(([rule, { when = {} }]) =>
        toParts(rule, Object.values(when).flat()),
      ),
      ...challenges.flatMap(({ without }) => without ?? []),
    ].filter(({ condition }) => condition);
    const own = partsOf(node).map(partName);
    t.deepEqual(
      named.map(partName).filter((each) => !own.includes(each)),
      [],
      `the tasks and challenges of ${name}`,
    );
  }
  t.end();
});
