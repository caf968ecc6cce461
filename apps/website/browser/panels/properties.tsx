// Shows whether each property (an invariant of Raft, such as Election Safety) still holds at a step
// of a run. A violation consists of two facts that contradict each other, `earlier` and `later`,
// and it happens at the step of the later fact.

import type { Violation } from '../../../../lib/checks/property.ts';
import type { PlayedRun } from '../run/live-run.ts';
import { renderInlineCode } from './inline-code.tsx';

interface Props {
  /** The chapter's properties. Any other property is listed once it is violated. */
  readonly names: readonly string[];
  readonly played: PlayedRun;
  readonly step: number;
  readonly go: (step: number) => void;
}

export function PropertiesPanel({ names, played, step, go }: Props) {
  const violations = [...played.violations.values()].filter(({ later }) => later.step <= step);
  const unlistedNames = violations
    .map(({ property }) => property)
    .filter((name) => !names.includes(name));
  const shownNames = [...names, ...unlistedNames];
  if (shownNames.length === 0) return null;

  return (
    <section class="properties" aria-label="Properties">
      <details open={violations.length > 0}>
        <summary>
          {violations.length === 0 ? '✓ Every property holds so far' : '✗ A property is violated'}
        </summary>
        <ul>
          {shownNames.map((name) => {
            const isBroken = violations.some(({ property }) => property === name);
            return (
              <li key={name} class={isBroken ? 'broken' : ''}>
                {isBroken ? '✗' : '✓'} {name}
              </li>
            );
          })}
        </ul>
      </details>
      <div aria-live="polite">
        {violations
          // A violation in the current step is reported by the step's narration instead.
          .filter(({ later }) => later.step < step)
          .map((violation) => (
            <ViolationNote key={violation.property} violation={violation} go={go} />
          ))}
      </div>
    </section>
  );
}

export function ViolationNote({
  violation,
  go,
}: {
  readonly violation: Violation;
  readonly go: (step: number) => void;
}) {
  const { property, paper, earlier, later } = violation;
  return (
    <p class="note wrong">
      <b>{property}</b> ({paper}) is violated:
      {[earlier, later].map(({ step, says }, index) => (
        <span key={index}>
          <button type="button" class="link" onClick={() => go(step)}>
            step {step}
          </button>{' '}
          {renderInlineCode(says)}
        </span>
      ))}
    </p>
  );
}
