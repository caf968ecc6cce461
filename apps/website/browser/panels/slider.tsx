// A slider over the steps of a run, with marks at the moments that matter.

export interface SliderMark {
  readonly step: number;
  /** Its name for a screen reader, and under the pointer. */
  readonly label: string;
  /** What it shows: a number, or a sign. */
  readonly sign: string;
  readonly isAlarming?: boolean;
}

interface Props {
  readonly step: number;
  readonly first: number;
  readonly last: number;
  readonly marks: readonly SliderMark[];
  readonly go: (step: number) => void;
  /** The reader has taken hold of it. */
  readonly onGrab?: () => void;
}

export function StepSlider({ step, first, last, marks, go, onGrab }: Props) {
  const shareOf = (at: number) => (at - first) / Math.max(1, last - first);
  /** A few marks make room for each other. Many would only drift away from their steps. */
  const leftOf = (place: number) => {
    const at = (each: SliderMark) => `0.625em + ${shareOf(each.step).toFixed(4)} * (100% - 1.25em)`;
    const apartEm = marks.length > 9 ? 0 : 1.75;
    const pushed = marks
      .slice(0, place + 1)
      .map((each, other) => `${at(each)} + ${(place - other) * apartEm}em`);
    return `min(max(${pushed.slice(-9).join()}), 100% - 0.625em - ${(marks.length - 1 - place) * apartEm}em)`;
  };
  return (
    <div class="slider" style={{ '--done': shareOf(step).toFixed(4) }}>
      <input
        type="range"
        aria-label="Step"
        aria-valuetext={`Step ${step} of ${last}`}
        min={first}
        max={last}
        value={step}
        onPointerDown={onGrab}
        onInput={({ currentTarget }) => go(currentTarget.valueAsNumber)}
      />
      {marks.map(({ step: at, label, sign, isAlarming }, place) => (
        <button
          type="button"
          key={at}
          class={`${at <= step ? 'passed' : ''} ${isAlarming ? 'alarming' : ''}`}
          style={{ left: leftOf(place) }}
          aria-label={label}
          title={label}
          aria-current={at === step ? 'step' : undefined}
          onClick={() => go(at)}
        >
          {sign}
        </button>
      ))}
    </div>
  );
}
