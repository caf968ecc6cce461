// Opens the scenarios of this chapter in the stepper: npx tsx chapters/06-partitions/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('06-partitions');
