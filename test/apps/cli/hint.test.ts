// What `npm run hint` prints.

import test from 'tape';
import { hintOf, listOf } from '../../../apps/cli/hint.ts';
import { todosIn } from '../../../lib/exercise/gaps.ts';
import { textOf } from '../../../lib/root.ts';
import { chapterNamed } from '../../support.ts';

const voting = chapterNamed('03-voting');
const plain = (text: string) => text.replace(/\s+/g, ' ');

test('a chapter alone lists its gaps with what each rule says', (t) => {
  for (const gap of Object.keys(voting.hints)) {
    const rule = voting.node.rules.find(({ name }) => name === gap);
    t.ok(plain(listOf(voting)).includes(`${gap} ${rule?.says}`), gap);
  }
  t.end();
});

test('each level gives its hint and says how to get the next', (t) => {
  const hint = voting.hints['grant-vote'] ?? [];
  const texts = ['1', '2', '3'].map((level) => hintOf(voting, 'grant-vote', level));
  for (const [index, text] of texts.entries()) {
    t.ok(plain(text).includes(`Hint ${index + 1} of 3. ${hint[index]}`), `level ${index + 1}`);
    t.ok(
      text.split('\n').every((line) => line.length <= 80),
      'fits 80 columns',
    );
  }
  t.deepEqual(
    texts.map((text) => /npm run hint -- 3 grant-vote (\d)/.exec(text)?.[1]),
    ['2', '3', undefined],
  );
  t.end();
});

test('a refined rule says what it says in this chapter', (t) => {
  const text = hintOf(chapterNamed('04-replication'), 'grant-vote', '1');
  t.ok(plain(text).includes('whose log is at least as up to date as mine'));
  t.end();
});

test('the list has every gap of an exercise from an earlier release', (t) => {
  const file = 'test/released/6ed37a5d/blank-10.ts.txt';
  const list = listOf(chapterNamed('10-snapshots'), file);
  for (const rule of todosIn(textOf(file)).keys()) t.ok(list.includes(`\n  ${rule} `), rule);
  t.end();
});
