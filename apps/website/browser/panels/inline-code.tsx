// Hints and error messages put code between backticks. This file renders those parts as `<code>`.

/** Splits "use `me` here" into ['use ', 'me', ' here']. A backtick without a partner stays. */
export const splitAtInlineCode = (text: string) => text.split(/`([^`]+)`/);

/** Code that is one of `linesToWrite`, which a student is told to add, gets a line of its own. */
export const renderInlineCode = (text: string, linesToWrite: readonly string[] = []) =>
  splitAtInlineCode(text).map((part, position) => {
    const isCode = position % 2 === 1;
    const isLine = linesToWrite.includes(part);
    return isCode ? <code class={isLine ? 'line' : ''}>{part}</code> : part;
  });
