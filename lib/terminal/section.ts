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
  /** Makes the line a link with this caption. By default, the line's text is the link's URL. */
  readonly linkText?: string;
  /** The link's URL, if the line's text is not a URL but a command for the terminal. */
  readonly address?: string;
}
