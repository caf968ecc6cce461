// Opens the scenarios of this chapter in the stepper: npx tsx chapters/02-terms/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('02-terms');
