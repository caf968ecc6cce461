// Nodes that flood the network are stopped. The test says when a second is over, so the speed of the machine doesn't matter.

import test from 'tape';
import { StressNodes } from '../../../apps/stress/nodes.ts';
import { scratchFolder } from './command.ts';

test('three seconds in a row with more than 10,000 messages from a node are a flood', async (t) => {
  let endSecond;
  const { restore } = t.capture(globalThis, 'setInterval', (measure) => void (endSecond = measure));
  const failures = [];
  const recorder = {
    judge: { header: { nodes: ['n1', 'n2'] } },
    record: () => 0,
    until: async () => true,
    fail: (says) => failures.push(says),
  };
  const command = `yes '{"dest":"n2","body":{"type":"ping"}}'`;
  const nodes = new StressNodes({ command }, scratchFolder(t), recorder);
  restore();
  const node = nodes.all.get('n1');
  const messagesBySecond = [10_001, 10_001, 10_000, 10_001, 10_001, 10_001];
  const failuresBySecond = [];
  await new Promise((resolve) => {
    nodes.onMessage = () => {
      if (node.messages !== messagesBySecond[failuresBySecond.length]) return;
      endSecond();
      if (failuresBySecond.push(failures.length) === messagesBySecond.length) resolve();
    };
    void nodes.start(node);
  });
  await nodes.stop();
  t.deepEqual(failuresBySecond, [0, 0, 0, 0, 0, 1]);
  t.match(failures[0], /^The nodes are flooding the network: they sent 10001 messages .* from n1/);
});
