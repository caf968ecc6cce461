// Gives each Raft group of a run a judge of its own, and chooses the group that a result shows.

import type { LineSource } from '../../../lib/lines.ts';
import { stressChecks } from './checks.ts';
import { isCrashCheck } from './crashes.ts';
import { StressJudge } from './judge.ts';
import type { NameMapping } from './names.ts';
import type { RecordingHeader, TimedEvent } from './recording.ts';
import { readRecording } from './recording.ts';

const highest = (judges: readonly StressJudge[], score: (judge: StressJudge) => number) =>
  judges.toSorted((a, b) => score(b) - score(a))[0];

export class GroupJudges {
  /** For the nodes in the header. It is the only one, unless the run is a test of a later lab. */
  readonly main: StressJudge;
  /** How many have been sent in a group after its circle was proven. */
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

  /** The first group to break a rule, or else the one that crashed, one that was slow, or the busiest. */
  get shown(): StressJudge {
    const all = [...this.byName.values()];
    const accused = all.filter(({ finding }) => finding && !isCrashCheck(finding.rule));
    const slow = all.filter(({ slowness }) => slowness.advice(false).length > 0);
    const shown =
      highest(accused, ({ finding }) => -(finding?.line ?? 0)) ??
      this.crashed ??
      highest(slow.length > 0 ? slow : all, ({ messages }) => messages) ??
      this.main;
    shown.groups = all;
    return shown;
  }

  /** Every judge takes a crash for its own. The stacks say whose it is. */
  private get crashed(): StressJudge | undefined {
    const { finding, ending } = this.main;
    return finding && this.byName.get(ending?.stacks?.[0]?.group ?? '');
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
