// Opens the scenarios of this chapter in the stepper: npx tsx chapters/11-membership/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('11-membership');
