// The tests of MIT 6.5840's later labs run several Raft clusters, or *groups*, at once. This file
// gives each group a judge of its own, and chooses the group whose result is shown. A judge's
// *finding* is the first bug that it has proven. In a *livelock*, a leader and a follower repeat
// the same messages without progress, which fails the check `catchesUp`.

import type { LineSource } from '../../../lib/files/lines.ts';
import { stressChecks } from './checks.ts';
import { isCrashCheck } from './crashes.ts';
import { StressJudge } from './judge.ts';
import type { NameMapping } from './names.ts';
import type { RecordingHeader, TimedEvent } from './recording.ts';
import { readRecording } from './recording.ts';

const findHighest = (judges: readonly StressJudge[], score: (judge: StressJudge) => number) =>
  judges.toSorted((a, b) => score(b) - score(a))[0];

export class GroupJudges {
  /** The judge of the nodes in the header. It gets the events that name no group. */
  readonly main: StressJudge;
  /** The number of messages that groups have sent after a livelock was proven in them. */
  messagesInLivelocks = 0;
  private readonly byName = new Map<string, StressJudge>();
  private readonly names: NameMapping | undefined;

  constructor(header: RecordingHeader, names?: NameMapping) {
    this.main = new StressJudge(header, names);
    this.names = names;
  }

  see(event: TimedEvent, line: number): void {
    const { main, byName } = this;
    if (event.type === 'group') {
      const { group, nodes } = event;
      byName.set(group, new StressJudge({ ...main.header, nodes, group }, this.names));
    } else if (event.type === 'end') {
      for (const judge of [main, ...byName.values()]) judge.see(event, line);
    } else {
      const judge = event.group === undefined ? main : byName.get(event.group);
      if (event.type === 'send' && judge?.finding?.rule === stressChecks.catchesUp) {
        this.messagesInLivelocks++;
      }
      judge?.see(event, line);
    }
  }

  /** The judge to report on. Reading this also gives that judge the list of all groups. */
  get shown(): StressJudge {
    const all = [...this.byName.values()];
    const shown = this.chooseGroup(all) ?? this.main;
    shown.groups = all;
    return shown;
  }

  private chooseGroup(all: readonly StressJudge[]): StressJudge | undefined {
    const violators = all.filter(({ finding }) => finding && !isCrashCheck(finding.rule));
    // Negating the line makes the earliest finding score highest.
    const firstViolator = findHighest(violators, ({ finding }) => -(finding?.line ?? 0));
    if (firstViolator) return firstViolator;

    const crashed = this.findCrashedGroup();
    if (crashed) return crashed;

    // Otherwise show the busiest group, and prefer one with advice about its slowness.
    const isClusterDown = false;
    const slow = all.filter(({ slowness }) => slowness.advice(isClusterDown).length > 0);
    return findHighest(slow.length > 0 ? slow : all, ({ messages }) => messages);
  }

  /** A crash ends the run for every judge, so the first goroutine stack decides whose it is. */
  private findCrashedGroup(): StressJudge | undefined {
    const { finding, ending } = this.main;
    if (!finding) return undefined;

    const firstStack = ending?.stacks?.[0];
    return this.byName.get(firstStack?.group ?? '');
  }
}

/** Judges a recording again. Throws UnusableLog. */
export async function judgeRecording(
  source: LineSource,
  header: RecordingHeader,
  names?: NameMapping,
): Promise<StressJudge> {
  const groups = new GroupJudges(header, names);
  await readRecording(source, (event, line) => {
    groups.see(event, line);
    return !groups.main.finding;
  });
  return groups.shown;
}
