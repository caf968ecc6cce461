// Opens the scenarios of this chapter in the stepper: npx tsx chapters/13-database/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('13-database');
