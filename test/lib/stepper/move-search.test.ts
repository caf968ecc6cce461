// What a reader finds by typing ordinary words into the list of moves, and what those moves do.

import test from 'tape';
import { buildAllPowers, makeMove, listPossibleMoves } from '../../../lib/cluster/moves.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { islandsOf, worldOf } from '../../../lib/cluster/world.ts';
import { listMoveChoices, listMatchingMoves } from '../../../lib/stepper/menu.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

/** Five nodes. B leads, and its heartbeats are in flight. */
function readerOf(chapter = '09-clients', limits = undefined) {
  const { node, properties } = chapterNamed(chapter);
  const run = new Run(node, { nodes: [...'ABCDE'], properties });
  for (const name of ['expire B', 'talk A B C D E', 'heartbeat B'])
    makeMove(run, { expire: true }, name);
  const powers = limits ?? buildAllPowers(node.rules, 10);
  const world = () => worldOf(run.cluster);
  const turn = () => ({ world: world(), powers, step: run.steps, make: undefined });
  const find = (typed) => listMatchingMoves({ turn: turn(), input: typed }).map(({ name }) => name);
  const type = (...moves) => moves.every((typed) => makeMove(run, powers, find(typed)[0]));
  return { run, powers, world, turn, find, type };
}

test('ordinary words find the move that they mean first', (t) => {
  const { find } = readerOf();
  for (const [typed, name] of Object.entries({
    partition: 'cut A',
    'isolate c': 'cut C',
    'cut off c': 'cut C',
    'partition a b': 'split A B | C D E',
    'split a,b / c,d,e': 'split A B | C D E',
    'split a and b from c d e': 'split A B | C D E',
    'split ab cd': 'split A B | C D | E',
    'cut a b': 'cut A B',
    'cut the link from b to a': 'cut B A',
    client: 'ask A x=10',
    wri: 'ask A x=10',
    'write to the leader': 'ask B x=10',
    'ask c x': 'ask C x=10',
    'x=1': 'ask B x=1',
    'a x = 5': 'ask A x=5',
    'write Name=Ann to d': 'ask D Name=Ann',
    'x=2 if x=1 c': 'ask C x=2 if x=1',
    'ask c blue': 'ask C blue',
    read: 'ask B x? by index',
    'read y from c': 'ask C y? by index',
    'read by lease': 'ask B x? by lease',
    'kill the leader': 'crash B',
    'lose b d': 'drop AppendEntries B D',
    'time out c': 'expire C',
  }))
    t.equal(find(typed)[0], name, typed);
  t.end();
});

test('to and from give the direction of a move, in either order', (t) => {
  const { find, type } = readerOf('11-membership');
  type('deliver b a');
  t.deepEqual(find('drop message to b'), ['drop AppendEntriesReply A B']);
  t.deepEqual(find('drop from a'), find('lose the message to the leader'));
  t.deepEqual(find('copy to a'), []);
  t.deepEqual(find('deliver to c from b'), ['deliver AppendEntries B C']);
  t.deepEqual(find('cut to a from b'), ['cut B A', 'cut B A both']);
  t.equal(find('cut to c')[0], 'cut A C');
  t.deepEqual(['transfer to b', 'transfer to c'].map(find), [[], ['transfer B C']]);
  t.deepEqual(['heartbeat to b', 'heartbeat from b'].map(find), [[], ['heartbeat B']]);
  t.end();
});

test('before a noun, a is no node', (t) => {
  const { find } = readerOf();
  t.deepEqual(find('kill a follower'), ['crash A', 'crash C', 'crash D', 'crash E']);
  t.deepEqual(find('kill a leader'), ['crash B']);
  t.deepEqual(find('drop a message'), find('drop'));
  t.equal(find('x=1 to a leader')[0], 'ask B x=1');
  t.deepEqual(find('kill a'), ['crash A']);
  t.equal(find('cut b a link')[0], 'cut B A');
  t.end();
});

longTest('the name of a listed move finds that move first', (t) => {
  const { find, turn } = readerOf('11-membership');
  const names = listMoveChoices(turn()).map(({ name }) => name);
  t.deepEqual(
    names.map((name) => find(name)[0]),
    names,
  );
  t.end();
});

test('any split can be made, and any link cut', (t) => {
  const { find, type, world } = readerOf();
  const sidesAfter = (typed) => type(typed) && islandsOf(world()).map((side) => side.join(''));
  t.equal(find('split').filter((name) => name.startsWith('split')).length, 15);
  t.deepEqual(sidesAfter('split a d'), ['AD', 'BCE']);
  t.deepEqual(sidesAfter('isolate c'), ['AD', 'BE', 'C']);
  t.deepEqual(sidesAfter('split a|b c'), ['A', 'BC', 'DE']);
  type('repair', 'cut a b', 'cut c d both');
  t.deepEqual([...world().cut], ['A>B', 'C>D', 'D>C']);
  t.end();
});

test('a typed command is applied, and a read returns its value without a new entry', (t) => {
  for (const read of ['read y', 'y? lease']) {
    const { run, type } = readerOf();
    type('y=Five', 'talk');
    const answers = [];
    run.listen(({ effects = [] }) =>
      answers.push(...effects.filter((each) => each.type === 'answer')),
    );
    type(read, 'heartbeat', 'talk');
    t.deepEqual(
      [answers.map(({ result }) => result), run.stateOf('B').commitIndex, run.violation],
      [['Five'], 2, undefined],
    );
  }
  t.end();
});

test('what is not possible is not found', (t) => {
  const { find, type } = readerOf();
  type('kill e', 'cut a b');
  for (const typed of [
    'split a z',
    'split a | a',
    'split abcde',
    'cut a a',
    'cut a b',
    'x=5 e',
    '(',
    'constructor',
  ])
    t.deepEqual(find(typed), [], typed);
  t.deepEqual(readerOf('03-voting').find('x=5'), [], 'nodes that take no commands');
  t.deepEqual(readerOf('04-replication').find('read b'), ['ask B x?'], 'only through the log');
  t.deepEqual(readerOf('12-paxos').find('read'), [], 'nodes without a state machine');
  t.end();
});

test('the words work in a challenge, but add nothing to its powers', (t) => {
  const { find, run, powers } = readerOf('06-partitions', {
    cut: true,
    requests: [{ command: 'x=1' }],
  });
  t.deepEqual(['partition a', 'x=1 to b'].map(find), [['cut A'], ['ask B x=1']]);
  for (const name of ['split A B | C D E', 'cut A B', 'ask B x=5', 'crash A'])
    t.deepEqual([find(name), makeMove(run, powers, name)], [[], false], name);
  t.end();
});

test('the moves that have to be typed are not in the menus of the browser', (t) => {
  const { world, powers } = readerOf();
  t.deepEqual(
    listPossibleMoves(world(), powers),
    listPossibleMoves(world(), { ...powers, free: [] }),
  );
  t.end();
});
