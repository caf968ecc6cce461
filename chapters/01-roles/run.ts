// Opens the scenarios of this chapter in the stepper: npx tsx chapters/01-roles/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('01-roles');
