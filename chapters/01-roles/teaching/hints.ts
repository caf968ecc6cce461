// Help with the exercise of chapter 1: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'start-election': [
    'Which role never waits for a leader? And if this attempt fails, what makes the node try again? See §5.2 and Fig. 4.',
    'The condition looks at me.role. The action changes me.role, and uses act to restart the timer that just ran out.',
    "The condition holds for every role but 'leader'. The role becomes 'candidate', and the election timer restarts.",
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
