// Opens the scenarios of this chapter in the stepper: npx tsx chapters/04-replication/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('04-replication');
