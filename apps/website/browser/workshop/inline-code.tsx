// Shows what stands between backticks as code.

/** A line to write gets a line of its own. */
export const renderInlineCode = (text: string, linesToWrite: readonly string[] = []) =>
  text.split('`').map((part, place) => {
    const isLine = linesToWrite.includes(part);
    return place % 2 ? <code class={isLine ? 'line' : ''}>{part}</code> : part;
  });
