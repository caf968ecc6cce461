// Opens the scenarios of this chapter in the stepper: npx tsx chapters/14-operations/run.ts --help

import { openChapter } from '../../lib/stepper/open.ts';
import { chapter } from './teaching/chapter.ts';

void openChapter(chapter, process.argv.slice(2));
