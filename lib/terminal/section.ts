// A part of a summary, as `check-log` and `stress` print it and put it into pages.

/** Lines under a heading, each with a label before it. */
export interface SummarySection {
  readonly heading: string;
  readonly isBad?: true;
  readonly lines: readonly LabeledLine[];
}

export type LabeledLine = readonly [label: string, text: string, onPage?: LinePageOptions];

/** How a page treats a line differently from the terminal. */
export interface LinePageOptions {
  /** The page has a diagram that says the same. */
  readonly isDrawn?: true;
  /** The text is an address, and this is what its link says. */
  readonly linkText?: string;
  /** Where the link leads, if the text is a command for the terminal instead. */
  readonly address?: string;
}
