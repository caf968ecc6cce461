// Every sentence that names a condition leads to it, even after the condition has been reworded.

import test from 'tape';
import { command as search } from '../../apps/cli/search.ts';
import { linkedIn, placeIn } from '../../apps/website/browser/run/address.ts';
import { brokenRun, resolveLink, runNameOf } from '../../apps/website/browser/run/broken-run.ts';
import { open } from '../../apps/website/browser/playground/address.ts';
import { knownFindings } from '../../apps/website/markdown/known-findings.ts';
import { chapters } from '../../chapters/chapters.ts';
import { additions, latestRevision, partsAddedTo } from '../../compat/revisions.ts';
import { conditionAliases, resolveCondition } from '../../compat/reworded-conditions.ts';
import { findDeclarationLine } from '../../lib/exercise/gaps.ts';
import { isolatedModule, ruleNamed } from '../../lib/exercise/rule-source.ts';
import { textOf } from '../../lib/root.ts';
import { hasPart, partName, partsOf } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { reasons } from '../../lib/story/narrator/refusals.ts';
import { parseTrace, traceText } from '../../lib/trace/format.ts';
import { variantMyths } from '../../myths/myths.ts';
import { chapterNamed } from '../support.ts';

const withEarlier = (rule) => (rule ? [rule, ...withEarlier(rule.refines ?? rule.earlier)] : []);
const rules = chapters
  .flatMap(({ node, variants = {} }) => [node, ...Object.values(variants)])
  .concat(variantMyths.map(({ node }) => node))
  .flatMap((node) => node.rules.flatMap(withEarlier));
const parts = partsOf({ rules });
const partNames = new Set(parts.map(partName));
const resolveName = (name) => name.replace(/(?<= \/ ).*/, resolveCondition);
const findUnresolved = (names) => names.filter((name) => !partNames.has(resolveName(name)));

test('each released sentence leads to a condition of its rule', (t) => {
  const released = textOf('test/released/conditions.txt').trim().split('\n');
  t.deepEqual(findUnresolved(released), [], 'none lacks an alias in compat/reworded-conditions.ts');
  t.end();
});

test('the tables name only rules and conditions that exist', (t) => {
  const known = new Set(parts.map(({ rule, condition }) => condition ?? rule));
  const findUnknown = (names) => names.filter((name) => !known.has(name));
  t.deepEqual(findUnknown(Object.keys(reasons)), [], "the narrator's reasons");
  t.deepEqual(findUnknown([...conditionAliases.values()]), [], 'the aliases');
  t.deepEqual(findUnresolved(Object.keys(additions)), [], 'the revisions');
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

const chapter = chapterNamed('03-voting');
const { node } = chapter;
const rule = 'grant-vote';
const current = node.rules.find(({ name }) => name === rule).conditions[0].name;
const former = 'still holds its ballot';

function addAlias(t, from = former, to = current) {
  const before = conditionAliases.get(from);
  conditionAliases.set(from, to);
  t.teardown(() => (before ? conditionAliases.set(from, before) : conditionAliases.delete(from)));
}

test('a refinement with a former sentence replaces the condition', (t) => {
  addAlias(t);
  const edited = node.edited(rule, (each) =>
    rulesFor().refine(each, { when: { [former]: () => true } }),
  );
  t.deepEqual(partsOf(edited), partsOf(node));
  const voter = { ...node.init('A', ['B', 'C']), currentTerm: 1, votedFor: 'B' };
  const request = { type: 'RequestVote', from: 'C', to: 'A', term: 1 };
  t.equal(edited.step(voter, request).state.votedFor, 'C');
  t.end();
});

test('a former sentence leaves a condition out, even one that was made by hand', (t) => {
  addAlias(t);
  const conditions = [{ name: former, holds: () => true }];
  for (const each of [node, node.edited(rule, (old) => ({ ...old, conditions }))]) {
    t.ok(hasPart(each, { rule, condition: former }));
    t.deepEqual(partsOf(each.without(rule, former)), partsOf(node.without(rule, current)));
  }
  t.end();
});

test("a condition's line is found in an exercise with its former sentence", (t) => {
  addAlias(t);
  const text = `export const grantVote = rule({\n name: '${rule}',\n when: { '${former}': () => true },\n});`;
  t.equal(findDeclarationLine(rule, text, current), 3);
  t.equal(
    ruleNamed(rule, isolatedModule({ file: 'exercise.ts', text })).conditions.get(current)?.line,
    3,
  );
  t.end();
});

test('a trace with a former sentence is read with the current one', (t) => {
  addAlias(t);
  for (const file of ['search.trace.jsonl', 'share-link.trace.jsonl']) {
    const trace = parseTrace(textOf(`test/released/${file}`), file);
    const old = traceText(trace).replaceAll(current, former);
    t.ok(old.includes(former));
    t.equal(traceText(parseTrace(old, file)), traceText(trace));
  }
  t.end();
});

test('links with a former sentence switch the condition off', (t) => {
  addAlias(t);
  const end = `without=${JSON.stringify([{ rule, condition: former }])}&step=0&rules=${latestRevision}`;
  const off = [{ rule, condition: current }];
  t.deepEqual(placeIn(`run=clean-election&${end}`, chapter).live.without, off);
  t.deepEqual(open(`chapter=03-voting&nodes=3&time=130&${end}`).shared?.options.without, off);
  t.end();
});

test('a link to what breaks without a reworded condition opens its run', (t) => {
  addAlias(t);
  const finding = knownFindings(chapter).find(({ condition }) => condition === current);
  const link = resolveLink(finding, 'run=without-grant-vote-still-holds-its-ballot&step=2');
  const { shared } = linkedIn(link, brokenRun(chapter, finding).chapter);
  t.deepEqual([shared?.live.scenario.name, shared?.step], [runNameOf(finding), 2]);
  t.equal(resolveLink(finding, 'run=without-grant-vote&step=2'), undefined);
  t.end();
});

test('--without takes the start of a former sentence', async (t) => {
  addAlias(t);
  const printed = t.capture(console, 'log');
  const { exitCode } = process;
  await search
    .parseAsync(['3', '--without', 'grant-vote/still holds'], { from: 'user' })
    .finally(printed.restore);
  process.exitCode = exitCode;
  t.match(printed()[0].args[0], /One vote per term/);
});

test('a reworded condition keeps the revision that added it', (t) => {
  const [name, sentence] = Object.keys(additions)
    .find((each) => each.includes(' / '))
    .split(' / ');
  addAlias(t, sentence, 'new words');
  const reworded = { rules: [{ name, conditions: [{ name: 'new words' }] }] };
  t.deepEqual(partsAddedTo(reworded, 1), [{ rule: name, condition: 'new words' }]);
  t.end();
});
