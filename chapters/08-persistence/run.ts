// Opens the scenarios of this chapter in the stepper: npx tsx chapters/08-persistence/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('08-persistence');
