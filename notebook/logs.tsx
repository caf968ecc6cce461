// Shows the logs of all nodes below the numbers of their entries. Filled entries are known to be committed.

import type { LogEntry } from '../lib/trace/trace.ts';
import { logRows } from '../lib/trace/trace.ts';
import type { PlayedMoment } from './moment.ts';
import { termClass } from './stage/words.ts';

/** Of longer logs, only the latest entries are shown. Only the logs of a real database are that long. */
const mostEntries = 12;
/** With more entries side by side, there is no room for their commands. */
const mostCommands = 7;
/** Does not end a line, so that a no-op is one word. */
const hyphen = '\u2011';

export function Logs({ moment }: { readonly moment: PlayedMoment }) {
  const rows = logRows(moment.states, moment.before, moment.down);
  if (rows.length === 0) return null;
  const last = Math.max(
    ...rows.flatMap(({ entries, deleted, lastIncludedIndex }) => [
      lastIncludedIndex,
      ...[...entries, ...deleted].map(({ index }) => index),
    ]),
  );
  const first = Math.max(1, last - mostEntries + 1);
  const column = (index: number) => index - first + 2;
  const entry = (each: LogEntry, looks: string) => {
    const { index, term, command, committed } = each;
    if (index < first) return null;
    const state = [committed && 'committed', looks].filter(Boolean).join(', ');
    return (
      <li
        key={`${index} ${looks}`}
        class={`${termClass(term)} ${committed ? 'committed' : ''} ${looks}`}
        style={{ gridColumn: column(index) }}
        title={`Entry ${index}, term ${term}: ${command}${state && ` (${state})`}`}
      >
        <b>{term}</b> {last - first < mostCommands && command.replaceAll('-', hyphen)}
      </li>
    );
  };
  return (
    <section aria-label="Logs">
      <p class="title">
        Logs <small>number: term · filled: known to be committed</small>
      </p>
      <div class="logs">
        {Array.from({ length: last - first + 1 }, (_, place) => (
          <small key={place} style={{ gridColumn: place + 2 }}>
            {first + place}
          </small>
        ))}
        {rows.map(({ node, entries, deleted, lastIncludedIndex }) => (
          <ol key={node} aria-label={node}>
            <li class="name">{node}</li>
            {lastIncludedIndex >= first && (
              <li
                class="term-0 committed"
                style={{ gridColumn: `2 / ${column(lastIncludedIndex + 1)}` }}
                title={`A snapshot has replaced the entries up to ${lastIncludedIndex}`}
              >
                snapshot
              </li>
            )}
            {entries.map((each) => entry(each, each.appended ? 'appended' : ''))}
            {deleted.map((each) => entry(each, 'deleted'))}
            {entries.length + deleted.length + lastIncludedIndex === 0 && (
              <li class="empty" style={{ gridColumn: `2 / ${column(last + 1)}` }}>
                empty
              </li>
            )}
          </ol>
        ))}
      </div>
    </section>
  );
}
