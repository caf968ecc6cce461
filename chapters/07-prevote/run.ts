// Opens the scenarios of this chapter in the stepper: npx tsx chapters/07-prevote/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('07-prevote');
