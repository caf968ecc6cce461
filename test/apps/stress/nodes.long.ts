// `stress` ends a run whose nodes flood the network. It checks their message counts once a second.
// The test itself decides when a second is over, so the speed of the machine doesn't matter.

import test from 'tape';
import { StressNodes } from '../../../apps/stress/nodes.ts';
import { scratchFolder } from './command.ts';

test('three seconds in a row with more than 10,000 messages from a node are a flood', async (t) => {
  // The third second is within the limit, so only the last three are a flood.
  const messagesBySecond = [10_001, 10_001, 10_000, 10_001, 10_001, 10_001];
  const endlessPings = `yes '{"dest":"n2","body":{"type":"ping"}}'`;
  const failures = [];
  const fakeRecorder = {
    judge: { header: { nodes: ['n1', 'n2'] } },
    record: () => 0,
    until: async () => true,
    fail: (says) => failures.push(says),
  };

  // The constructor passes its check to setInterval. The check also resets the message counts.
  let endSecond;
  const { restore } = t.capture(globalThis, 'setInterval', (checkRates) => {
    endSecond = checkRates;
  });
  const nodes = new StressNodes({ command: endlessPings }, scratchFolder(t), fakeRecorder);
  restore();

  // Run n1, and end each second as soon as n1 has sent that second's messages.
  const node = nodes.all.get('n1');
  const failuresBySecond = [];
  await new Promise((resolve) => {
    nodes.onMessage = () => {
      const second = failuresBySecond.length;
      if (node.messages !== messagesBySecond[second]) return;

      endSecond();
      failuresBySecond.push(failures.length);
      if (failuresBySecond.length === messagesBySecond.length) resolve();
    };
    void nodes.start(node);
  });
  await nodes.stop();

  t.deepEqual(failuresBySecond, [0, 0, 0, 0, 0, 1]);
  // "… they sent 10001 messages (0 MB) in one second, including 10001 from n1."
  t.match(failures[0], /^The nodes are flooding the network: they sent 10001 messages .* from n1/);
});
