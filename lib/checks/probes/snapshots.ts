// What a node makes of a snapshot that arrives again. That is rare, so the node is asked what it would do.

import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { everyStep, ifCompleted } from '../property.ts';

export const oldSnapshotsChangeNothing = everyStep({
  name: 'An old snapshot changes nothing',
  paper: '§7, Fig. 13 InstallSnapshot 6',
  says: 'A node that has applied more than a snapshot holds keeps the state of its state machine if the snapshot arrives again.',
  watch() {
    /** What the nodes call the state of their state machine. */
    let names: readonly string[] = [];
    /** For each node, the message with which it got its latest snapshot. */
    const installed = new Map<NodeId, Message>();
    return ifCompleted(({ node, event, state, ask }, before) => {
      const { snapshot, lastApplied } = state;
      if (!snapshot) return undefined;
      const { machine, lastIncludedIndex: end } = snapshot;
      if (before.snapshot !== snapshot) installed.delete(node);
      if (before.snapshot !== snapshot && lastApplied === end && Object.keys(machine).length > 0) {
        const fields = Object.entries(state).filter(([, value]) => sameContent(value, machine));
        names = fields.map(([name]) => name);
        if (event?.type === 'InstallSnapshot' && isMessage(event)) installed.set(node, event);
      }
      const again = installed.get(node);
      if (!again || !ask) return undefined;
      if (names.every((name) => sameContent(Reflect.get(state, name), machine))) return undefined;
      // Such a message hardly ever arrives again, so the node is asked what would happen.
      installed.delete(node);
      const then = ask(state, again)?.state ?? state;
      const changed = names.find(
        (name) => !sameContent(Reflect.get(state, name), Reflect.get(then, name)),
      );
      if (changed === undefined) return undefined;
      return [
        `${node} has applied ${lastApplied}, and has a snapshot up to ${end}`,
        `${node} would go back to the state of the snapshot if it arrived again`,
        { event: again, when: 'next' },
      ];
    });
  },
});
