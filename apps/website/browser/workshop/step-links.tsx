// Makes links of the steps that a text names.

/** Without `toStep`, there is no run to go to. A console has its steps only at the start of a line. */
export const renderStepLinks = (
  text: string,
  toStep: ((step: number) => void) | undefined,
  places = /\bstep (\d+)/,
) =>
  toStep
    ? text.split(places).map((part, place) =>
        place % 2 === 0 ? (
          part
        ) : (
          <button type="button" class="link" onClick={() => toStep(Number(part))}>
            step {part}
          </button>
        ),
      )
    : text;
