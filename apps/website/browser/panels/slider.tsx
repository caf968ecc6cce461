// A slider over the steps of a run, with a clickable mark at each step that matters.

export interface SliderMark {
  readonly step: number;
  /** The mark's name for a screen reader, and its tooltip. */
  readonly label: string;
  /** The text inside the mark: a number, or a symbol. */
  readonly sign: string;
  readonly isAlarming?: boolean;
}

interface Props {
  readonly step: number;
  readonly first: number;
  readonly last: number;
  readonly marks: readonly SliderMark[];
  readonly go: (step: number) => void;
  /** Called when the reader presses the pointer on the slider. */
  readonly onGrab?: () => void;
}

/** The marks are smaller than the slider's text (0.8em), so its 1em handle is 1.25 of their ems. */
const handleWidthEm = 1.25;
const markSpacingEm = 1.75;
/** A few marks make room for each other. More than this would drift away from their steps. */
const maxSpacedMarks = 9;

export function StepSlider({ step, first, last, marks, go, onGrab }: Props) {
  const fractionAt = (atStep: number) => ((atStep - first) / Math.max(1, last - first)).toFixed(4);

  /** Returns a mark's `left` as a CSS expression, because only the browser knows the width. */
  const computeLeft = (position: number) => {
    const spacingEm = marks.length > maxSpacedMarks ? 0 : markSpacingEm;
    // The center of the handle stops half a handle short of each end of the track.
    const insetEm = handleWidthEm / 2;

    // A mark is at its own step, unless an earlier mark pushes it to the right: it must be at
    // least n spacings to the right of the step of the nth mark before it.
    const lowerBounds = marks.slice(0, position + 1).map((mark, markPosition) => {
      const atItsStep = `${insetEm}em + ${fractionAt(mark.step)} * (100% - ${handleWidthEm}em)`;
      return `${atItsStep} + ${(position - markPosition) * spacingEm}em`;
    });

    // It must also leave room for the later marks.
    const laterMarkCount = marks.length - 1 - position;
    const upperBound = `100% - ${insetEm}em - ${laterMarkCount * spacingEm}em`;

    // With more than `maxSpacedMarks` marks, the spacing is 0 and earlier marks push nothing.
    // Dropping their bounds keeps the expression short.
    const nearestLowerBounds = lowerBounds.slice(-maxSpacedMarks);
    return `min(max(${nearestLowerBounds.join()}), ${upperBound})`;
  };

  return (
    <div class="slider" style={{ '--done': fractionAt(step) }}>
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
      {marks.map(({ step: markStep, label, sign, isAlarming }, position) => (
        <button
          type="button"
          key={markStep}
          class={`${markStep <= step ? 'passed' : ''} ${isAlarming ? 'alarming' : ''}`}
          style={{ left: computeLeft(position) }}
          aria-label={label}
          title={label}
          aria-current={markStep === step ? 'step' : undefined}
          onClick={() => go(markStep)}
        >
          {sign}
        </button>
      ))}
    </div>
  );
}
