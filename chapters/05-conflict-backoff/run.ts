// Opens the scenarios of this chapter in the stepper: npx tsx chapters/05-conflict-backoff/run.ts --help

import { runChapter } from '../../apps/cli/run-chapter.ts';

void runChapter('05-conflict-backoff');
