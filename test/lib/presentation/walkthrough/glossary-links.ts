// A walkthrough links words to its glossary, even in the middle of a sentence that a test looks for.

/** Turns "the same [term](#term)" into "the same term". */
export const removeGlossaryLinks = (page: string): string =>
  page.replaceAll(/\[([^\]]*)\]\(#[^)]*\)/g, '$1');
