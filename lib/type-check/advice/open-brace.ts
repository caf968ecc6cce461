// Finds the `{` that lacks its `}`. A parser notices the missing brace much later, often at the end
// of the file. But the indentation shows where the student meant the block to end.

interface OpenBracket {
  /** `{` or `(`. */
  readonly character: string;
  readonly offset: number;
  /** Counted from 1. */
  readonly line: number;
  /** The indentation of the line on which the bracket's statement begins. */
  readonly indent: number;
}

/** Matches a block comment, a line comment, a quoted string, or a template, even if unfinished. */
const commentOrString = /\/\*[^]*?(?:\*\/|$)|\/\/.*|(['"])(?:\\.|(?!\1)[^\\\n])*\1?|`[^`]*`?/g;

/** Returns undefined unless a missing `}` explains the syntax error in `errorLine`. */
export function findUnclosedBrace(text: string, errorLine: number) {
  const code = maskCommentsAndStrings(text);
  const lacksClosingBrace = code.split('{').length > code.split('}').length;
  if (!lacksClosingBrace) return undefined;

  const openBrackets: OpenBracket[] = [];
  let lineOffset = 0;
  for (const [position, lineText] of code.split('\n').slice(0, errorLine).entries()) {
    const line = position + 1;
    const innermost = openBrackets.at(-1);
    if (innermost?.character === '{' && isIndentedOutside(lineText, innermost)) {
      return describeUnclosed(innermost, `before line ${line}`);
    }

    let statementIndent = lineText.search(/\S/);
    for (const { 0: character, index } of lineText.matchAll(/[(){}]/g)) {
      if (character === '(' || character === '{') {
        openBrackets.push({ character, offset: lineOffset + index, line, indent: statementIndent });
        continue;
      }

      const closed = openBrackets.pop();
      if (closed?.character === '{' && character === ')') {
        return describeUnclosed(closed, `before the \`)\` on line ${line}`);
      }

      // If the `(…)` of an `if` or a function spans several lines, its statement began on the line
      // of the `(`. A `{` later in this line has to get that line's indentation.
      if (closed) statementIndent = Math.min(statementIndent, closed.indent);
    }
    lineOffset += lineText.length + 1;
  }
  return undefined;
}

/** Turns comments into spaces and strings into `___`, to hide their brackets but keep offsets. */
function maskCommentsAndStrings(text: string): string {
  return text.replace(commentOrString, (match) =>
    match.replace(/./g, match.startsWith('/') ? ' ' : '_'),
  );
}

/** A block's lines are indented further than its start. Only its `}` may line up with the start. */
function isIndentedOutside(lineText: string, brace: OpenBracket): boolean {
  const indent = lineText.search(/\S/);
  const isBlank = indent === -1;
  if (isBlank) return false;
  return lineText[indent] === '}' ? indent < brace.indent : indent <= brace.indent;
}

function describeUnclosed({ offset, line }: OpenBracket, whereToClose: string) {
  const message = `A \`}\` is missing. The \`{\` on line ${line} should probably be closed ${whereToClose}.`;
  return { at: offset, line, message };
}
