// Opens the scenarios of this chapter in the stepper: npx tsx chapters/06-partitions/run.ts --help

import { stepper } from '../../lib/stepper/open.ts';
import { main } from '../../lib/terminal/flags.ts';
import { chapter } from './teaching/chapter.ts';
import type { LogsFlags } from './teaching/logs-flag.ts';
import { openWithLogs, withLogsFlag } from './teaching/logs-flag.ts';

void main(
  withLogsFlag(stepper(chapter)).action((flags: LogsFlags) => openWithLogs(chapter, flags)),
);
