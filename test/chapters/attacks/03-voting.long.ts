// The attacks of chapter 3.

import { chapter } from '../../../chapters/03-voting/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/03-voting.ts';

checkAttacks(chapter, student, [
  [{ 'count-vote': ['reply.term > me.currentTerm'] }, 'a voter that says no', /too strict/],
  [{ 'count-vote': ['reply.voteGranted'] }, 'a vote that arrives twice', /twice.*has two leaders/],
  [{ 'become-leader': ['peers.length + 1'] }, 'a cluster that splits in half', /too strict/],
]);
