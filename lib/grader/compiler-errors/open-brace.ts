// Finds the `{` that lacks its `}`. A parser notices that only much later, but the indentation shows where it is.

interface Bracket {
  readonly mark: string;
  readonly at: number;
  readonly line: number;
  readonly indent: number;
}

const commentOrString = /\/\*[^]*?(?:\*\/|$)|\/\/.*|(['"])(?:\\.|(?!\1)[^\\\n])*\1?|`[^`]*`?/g;

/** Finds the unclosed `{` behind a syntax error in `errorLine`. Undefined unless a missing `}` explains the error. */
export function findUnclosedBrace(text: string, errorLine: number) {
  const code = text.replace(commentOrString, (each) =>
    each.replace(/./g, each.startsWith('/') ? ' ' : '_'),
  );
  if (code.split('{').length <= code.split('}').length) return undefined;
  const found = ({ at, line }: Bracket, where: string) => ({
    at,
    line,
    message: `A \`}\` is missing. The \`{\` in line ${line} should probably be closed ${where}.`,
  });
  const open: Bracket[] = [];
  let start = 0;
  for (const [place, written] of code.split('\n').slice(0, errorLine).entries()) {
    const line = place + 1;
    let indent = written.search(/\S/);
    const around = open.at(-1);
    if (around?.mark === '{' && indent >= 0) {
      const isOutside = written[indent] === '}' ? indent < around.indent : indent <= around.indent;
      if (isOutside) return found(around, `before line ${line}`);
    }
    for (const { 0: mark, index } of written.matchAll(/[(){}]/g)) {
      if ('({'.includes(mark)) {
        open.push({ mark, at: start + index, line, indent });
        continue;
      }
      const closed = open.pop();
      if (closed?.mark === '{' && mark === ')') {
        return found(closed, `before the \`)\` in line ${line}`);
      }
      // A block is indented like the first line of its `if` or its parameters.
      indent = Math.min(indent, closed?.indent ?? indent);
    }
    start += written.length + 1;
  }
  return undefined;
}
