// The commands of the key-value store that Raft replicates: read (`x?`), set (`x=1`), append
// (`x+=a`), and compare and set (`x=2 if x=1`). A command's result is what its client is told.

import test from 'tape';
import {
  applyCommand,
  execute,
  expectedBy,
  isRead,
  keyOf,
  noOp,
} from '../../../lib/node/key-value.ts';

const store = { x: '1', y: 'a' };

/** Executes a command on `store`, which is immutable, and returns `[result, new store]`. */
function resultAndStore(command) {
  const executed = execute(store, command);
  return [executed.result, executed.store];
}

test('a read returns the value, or null if there is none, and changes nothing', (t) => {
  t.deepEqual(resultAndStore('x?'), ['1', store]);
  t.equal(execute(store, 'z?').result, null);
  t.end();
});

test('a set or an append stores the new value, and returns it', (t) => {
  t.deepEqual(resultAndStore('x=2'), ['2', { x: '2', y: 'a' }]);
  t.deepEqual(resultAndStore('y+=b'), ['ab', { x: '1', y: 'ab' }]);
  t.equal(execute(store, 'z+=b').result, 'b', 'a key without a value counts as empty');
  t.end();
});

test('a compare and set stores its value only if its own key has the expected one', (t) => {
  t.deepEqual(resultAndStore('x=2 if x=1'), ['yes', { x: '2', y: 'a' }]);
  t.deepEqual(resultAndStore('x=2 if x=3'), ['no', store], 'the key has another value');
  t.deepEqual(resultAndStore('z=2 if z=3'), ['no', store], 'the key has no value');
  t.deepEqual(resultAndStore('x=2 if y=a'), ['no', store], 'the condition is about another key');
  t.end();
});

test('a no-op returns null, and changes nothing', (t) => {
  t.deepEqual(resultAndStore(noOp), [null, store]);
  t.end();
});

test('applyCommand returns just the new store', (t) => {
  t.deepEqual(applyCommand(store, 'x=5'), { x: '5', y: 'a' });
  t.end();
});

test('the text of a command tells its key, whether it is a read, and what value it expects', (t) => {
  const commands = ['x?', 'x=1', 'x+=a', 'x=2 if x=1', noOp];

  t.deepEqual(commands.map(keyOf), ['x', 'x', 'x', 'x', undefined]);
  t.deepEqual(commands.map(isRead), [true, false, false, false, false]);
  t.deepEqual(commands.map(expectedBy), [undefined, undefined, undefined, '1', undefined]);
  t.end();
});
