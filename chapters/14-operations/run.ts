// Opens the scenarios of this chapter in the stepper: npx tsx chapters/14-operations/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('14-operations');
