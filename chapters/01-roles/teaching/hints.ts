// The hints for the exercise of chapter 1, by the name of the rule. Each rule has three, which go
// from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'start-election': [
    'A node has waited for a leader in vain. Which role does it take next? See §5.2 and Fig. 4.',
    'A condition only reads me.role. The action assigns it a new value, the one that become-leader waits for.',
    "Write `me.role = 'candidate';`. The rest of the rule skips a node that is already 'leader', and restarts the election timer.",
  ],
  'become-leader': [
    'In this chapter, a candidate needs no permission. How do the others find out that it leads? See §5.2.',
    'The condition looks at me.role. A new leader sends an AppendEntries to everyone, and starts the timer that reminds it to send the next one.',
    "A 'candidate' becomes 'leader', broadcasts { type: 'AppendEntries' }, and restarts the heartbeat timer.",
  ],
  'send-heartbeats': [
    'A heartbeat timer may still run out after its node has stopped leading. What should the node do then? And what makes a leader send the next heartbeat? See Fig. 2 Leaders 1.',
    'The condition looks at me.role. The action needs two things from act: a message to everyone, and a timer.',
    "Only a 'leader' broadcasts { type: 'AppendEntries' } and restarts its heartbeat timer.",
  ],
  'follow-leader': [
    'A candidate hears that another node leads. What is its role from now on? And when should it begin to suspect that the leader is gone? See Fig. 2 Candidates 3.',
    'There is no condition, because the earlier role does not matter. Change me.role, and restart one timer.',
    "The role becomes 'follower', and the election timer restarts.",
  ],
};
