// Opens the scenarios of this chapter in the stepper: npx tsx chapters/09-clients/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('09-clients');
