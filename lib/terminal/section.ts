// The commands `check-log` and `stress` end with a summary, which they print in the terminal and
// also put into HTML pages. These types describe a section of that summary for both uses.

/** Lines under a heading, each with a label before it. */
export interface SummarySection {
  readonly heading: string;
  /** Set if the section reports a problem. */
  readonly isBad?: true;
  readonly lines: readonly LabeledLine[];
}

export type LabeledLine = readonly [label: string, text: string, onPage?: LinePageOptions];

/** How a page treats a line differently from the terminal. */
export interface LinePageOptions {
  /** Set if the page has a diagram that says the same as the line. */
  readonly isDrawn?: true;
  /** If set, the page shows a link with this caption instead of the line's text. */
  readonly linkText?: string;
  /** The link's URL. It defaults to the line's text, so set it if that text is a shell command. */
  readonly address?: string;
}
