// Opens the scenarios of this chapter in the stepper: npx tsx chapters/03-voting/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('03-voting');
