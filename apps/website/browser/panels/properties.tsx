// Shows for each property of the chapter whether it still holds, and the two facts that contradict each other if not.

import type { Violation } from '../../../../lib/checks/property.ts';
import type { PlayedRun } from '../run/live-run.ts';

interface Props {
  readonly names: readonly string[];
  readonly played: PlayedRun;
  readonly step: number;
  readonly go: (step: number) => void;
}

export function PropertiesPanel({ names, played, step, go }: Props) {
  const broken = [...played.violations.values()].filter(({ later }) => later.step <= step);
  const others = broken.map(({ property }) => property).filter((name) => !names.includes(name));
  const all = [...names, ...others];
  if (all.length === 0) return null;
  return (
    <section class="properties" aria-label="Properties">
      <details open={broken.length > 0}>
        <summary>
          {broken.length === 0 ? '✓ Every property holds so far' : '✗ A property is violated'}
        </summary>
        <ul>
          {all.map((name) => {
            const isBroken = broken.some(({ property }) => property === name);
            return (
              <li key={name} class={isBroken ? 'broken' : ''}>
                {isBroken ? '✗' : '✓'} {name}
              </li>
            );
          })}
        </ul>
      </details>
      <div aria-live="polite">
        {broken
          // The story says it in the step where it happens.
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
          {says}
        </span>
      ))}
    </p>
  );
}
