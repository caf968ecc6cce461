// Opens the scenarios of this chapter in the stepper: npx tsx chapters/10-snapshots/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('10-snapshots');
