// Gives each Raft group of a run a judge of its own, and chooses the group that a result shows.

import type { Source } from '../../../lib/lines.ts';
import { checks } from './checks.ts';
import { isCrash } from './crashes.ts';
import { Judge } from './judge.ts';
import type { Names } from './names.ts';
import type { Header, Recorded } from './recording.ts';
import { readRecording } from './recording.ts';

const highest = (judges: readonly Judge[], score: (judge: Judge) => number) =>
  judges.toSorted((a, b) => score(b) - score(a))[0];

export class Groups {
  /** For the nodes in the header. It is the only one, unless the run is a test of a later lab. */
  readonly main: Judge;
  /** How many have been sent in a group after its circle was proven. */
  messagesInCircles = 0;
  private readonly byName = new Map<string, Judge>();
  private readonly names: Names | undefined;

  constructor(header: Header, names?: Names) {
    this.main = new Judge(header, names);
    this.names = names;
  }

  see(event: Recorded, line: number): void {
    const { main, byName } = this;
    if (event.type === 'group') {
      const { group, nodes } = event;
      byName.set(group, new Judge({ ...main.header, nodes, group }, this.names));
    } else if (event.type === 'end') {
      for (const judge of [main, ...byName.values()]) judge.see(event, line);
    } else {
      const judge = event.group === undefined ? main : byName.get(event.group);
      if (event.type === 'send' && judge?.finding?.rule === checks.catchesUp)
        this.messagesInCircles++;
      judge?.see(event, line);
    }
  }

  /** The first group to break a rule, or else the one that crashed, one that was slow, or the busiest. */
  get shown(): Judge {
    const all = [...this.byName.values()];
    const accused = all.filter(({ finding }) => finding && !isCrash(finding.rule));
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
  private get crashed(): Judge | undefined {
    const { finding, ending } = this.main;
    return finding && this.byName.get(ending?.stacks?.[0]?.group ?? '');
  }
}

/** Judges a recording again. Throws UnusableLog. */
export async function judgeRecording(
  source: Source,
  header: Header,
  names?: Names,
): Promise<Judge> {
  const groups = new Groups(header, names);
  await readRecording(source, (event, line) => {
    groups.see(event, line);
    return !groups.main.finding;
  });
  return groups.shown;
}
