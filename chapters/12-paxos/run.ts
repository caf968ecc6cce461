// Opens the scenarios of this chapter in the stepper: npx tsx chapters/12-paxos/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('12-paxos');
