// In the stepper, a reader chooses a move, such as `crash B`, by typing ordinary words. These tests
// check which moves the words find, and what those moves do. Powers are the kinds of move that are
// allowed. `cut A` isolates a node, `cut A B` cuts the link from A to B, `ask` is a client's
// request, and `talk` delivers messages until the nodes are done.

import test from 'tape';
import { buildAllPowers, makeMove, listPossibleMoves } from '../../../lib/cluster/moves.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { islandsOf, worldOf } from '../../../lib/cluster/world.ts';
import { listMoveChoices, listMatchingMoves } from '../../../lib/stepper/menu.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

/**
 * Starts five nodes with a chapter's rules. B leads, and its heartbeats are in flight. By default,
 * the reader has all powers, and the command that the menu suggests to a client is x=10.
 */
function startCluster(chapter = '09-clients', limitedPowers = undefined) {
  const { node, properties } = chapterNamed(chapter);
  const run = new Run(node, { nodes: [...'ABCDE'], properties });
  for (const name of ['expire B', 'talk A B C D E', 'heartbeat B']) {
    makeMove(run, { expire: true }, name);
  }

  const powers = limitedPowers ?? buildAllPowers(node.rules, 10);
  const world = () => worldOf(run.cluster);
  const turn = () => ({ world: world(), powers, step: run.steps, make: undefined });

  /** Returns the names of the moves that the typed words find, best first. */
  const find = (typed) => listMatchingMoves({ turn: turn(), input: typed }).map(({ name }) => name);

  /** For each input in turn, makes the best move that it finds. */
  function play(...inputs) {
    for (const typed of inputs) {
      const isMade = makeMove(run, powers, find(typed)[0]);
      if (!isMade) throw new Error(`the move "${typed}" is not possible`);
    }
  }

  return { run, powers, world, turn, find, play };
}

test('ordinary words find the move that they mean first', (t) => {
  const { find } = startCluster();
  const bestMoveByInput = {
    // Faults of the network. Nodes that a split doesn't name form a side of their own.
    partition: 'cut A',
    'isolate c': 'cut C',
    'cut off c': 'cut C',
    'partition a b': 'split A B | C D E',
    'split a,b / c,d,e': 'split A B | C D E',
    'split a and b from c d e': 'split A B | C D E',
    'split ab cd': 'split A B | C D | E',
    'cut a b': 'cut A B',
    'cut the link from b to a': 'cut B A',

    // Writes. The beginning of a word is enough.
    client: 'ask A x=10',
    wri: 'ask A x=10',
    'write to the leader': 'ask B x=10',
    'ask c x': 'ask C x=10',

    // A command of the reader's own goes to the leader, unless a node is named.
    'x=1': 'ask B x=1',
    'a x = 5': 'ask A x=5',
    'write Name=Ann to d': 'ask D Name=Ann',
    'x=2 if x=1 c': 'ask C x=2 if x=1',
    'ask c blue': 'ask C blue',

    // Reads.
    read: 'ask B x? by index',
    'read y from c': 'ask C y? by index',
    'read by lease': 'ask B x? by lease',

    // Synonyms of other moves.
    'kill the leader': 'crash B',
    'lose b d': 'drop AppendEntries B D',
    'time out c': 'expire C',
  };

  for (const [typed, move] of Object.entries(bestMoveByInput)) {
    t.equal(find(typed)[0], move, typed);
  }
  t.end();
});

test('"to" and "from" give the direction of a move, in either order', (t) => {
  const { find, play } = startCluster('11-membership');

  // Afterward, A's reply is the only message to B, and no message is on its way to A.
  play('deliver b a');

  t.deepEqual(find('drop message to b'), ['drop AppendEntriesReply A B']);
  t.deepEqual(find('drop from a'), find('lose the message to the leader'));
  t.deepEqual(find('copy to a'), []);
  t.deepEqual(find('deliver to c from b'), ['deliver AppendEntries B C']);
  t.deepEqual(find('cut to a from b'), ['cut B A', 'cut B A both']);
  t.equal(find('cut to c')[0], 'cut A C');

  // B leads, so transfers of leadership and heartbeats can only come from B, and not go to it.
  t.deepEqual(['transfer to b', 'transfer to c'].map(find), [[], ['transfer B C']]);
  t.deepEqual(['heartbeat to b', 'heartbeat from b'].map(find), [[], ['heartbeat B']]);
  t.end();
});

test('the word "a" is an article before a noun, and otherwise the node A', (t) => {
  const { find } = startCluster();

  t.deepEqual(find('kill a follower'), ['crash A', 'crash C', 'crash D', 'crash E']);
  t.deepEqual(find('kill a leader'), ['crash B']);
  t.deepEqual(find('drop a message'), find('drop'));
  t.equal(find('x=1 to a leader')[0], 'ask B x=1');

  t.deepEqual(find('kill a'), ['crash A']);
  t.equal(find('cut b a link')[0], 'cut B A', 'here "a" is the other end of the link');
  t.end();
});

longTest('the name of a listed move finds that move first', (t) => {
  const { find, turn } = startCluster('11-membership');
  const names = listMoveChoices(turn()).map(({ name }) => name);

  const bestMatches = names.map((name) => find(name)[0]);

  t.deepEqual(bestMatches, names);
  t.end();
});

test('any split can be made, and any link cut', (t) => {
  const { find, play, world } = startCluster();
  const listSides = () => islandsOf(world()).map((side) => side.join(''));

  // Each node but A is on A's side or not, and they can't all be.
  const splits = find('split').filter((name) => name.startsWith('split'));
  t.equal(splits.length, 2 ** 4 - 1);

  play('split a d');
  t.deepEqual(listSides(), ['AD', 'BCE']);

  play('isolate c');
  t.deepEqual(listSides(), ['AD', 'BE', 'C'], 'isolating a node adds to the split');

  play('split a|b c');
  t.deepEqual(listSides(), ['A', 'BC', 'DE'], 'a new split replaces the old one');

  play('repair', 'cut a b', 'cut c d both');
  t.deepEqual([...world().cut], ['A>B', 'C>D', 'D>C']);
  t.end();
});

test('a typed command is applied, and a read returns its value without a new entry', (t) => {
  for (const read of ['read y', 'y? lease']) {
    const { run, play } = startCluster();
    play('y=Five', 'talk');
    const answers = [];
    run.listen(({ effects = [] }) =>
      answers.push(...effects.filter(({ type }) => type === 'answer')),
    );

    play(read, 'heartbeat', 'talk');

    const results = answers.map(({ result }) => result);
    t.deepEqual(
      [results, run.stateOf('B').commitIndex, run.violation],
      [['Five'], 2, undefined],
      `${read}: it returns Five, only the no-op and the write are committed, and nothing breaks`,
    );
  }
  t.end();
});

test('words for an impossible move find nothing', (t) => {
  const { find, play } = startCluster();
  play('kill e', 'cut a b');
  const reasonByInput = {
    'split a z': 'there is no node Z',
    'split a | a': 'A is on both sides',
    'split abcde': 'there is no other side',
    'cut a a': 'a node has no link to itself',
    'cut a b': 'that link is already cut',
    'x=5 e': 'E is down',
    '(': 'it would be an invalid regular expression',
    constructor: 'it is only a property of every object',
  };

  for (const [typed, reason] of Object.entries(reasonByInput)) {
    t.deepEqual(find(typed), [], `${typed}: ${reason}`);
  }
  t.end();
});

test("words find only the requests that the chapter's nodes can handle", (t) => {
  t.deepEqual(startCluster('03-voting').find('x=5'), [], 'these nodes take no commands');
  t.deepEqual(
    startCluster('04-replication').find('read b'),
    ['ask B x?'],
    'these nodes read only through the log',
  );
  t.deepEqual(startCluster('12-paxos').find('read'), [], 'these nodes have no state machine');
  t.end();
});

test('with limited powers, as in a challenge, words find only the allowed moves', (t) => {
  const powers = { cut: true, requests: [{ command: 'x=1' }] };
  const { find, run } = startCluster('06-partitions', powers);

  t.deepEqual(['partition a', 'x=1 to b'].map(find), [['cut A'], ['ask B x=1']]);

  for (const move of ['split A B | C D E', 'cut A B', 'ask B x=5', 'crash A']) {
    const found = find(move);
    const isMade = makeMove(run, powers, move);

    t.deepEqual([found, isMade], [[], false], `${move} is neither found nor made`);
  }
  t.end();
});

test('the moves that have to be typed are not in the menus of the browser', (t) => {
  const { world, powers } = startCluster();

  // The browser shows `listPossibleMoves`. `free` has the verbs whose operands may be typed freely.
  const withFreeVerbs = listPossibleMoves(world(), powers);
  const withoutFreeVerbs = listPossibleMoves(world(), { ...powers, free: [] });

  t.deepEqual(withFreeVerbs, withoutFreeVerbs);
  t.end();
});
