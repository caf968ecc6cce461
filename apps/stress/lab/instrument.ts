// Adds calls of our package `lines` to a student's file, so that a proof can name its lines. No line moves, and the code does the same.

const ours = 'adapter_lines';
const exit = 'adapter_exit';
const assignment = 'adapter_assignment';

type Insertion = readonly [at: number, text: string];

/** Only virtual time notes cuts and assignments. */
export function instrumentGoSource(text: string, isVirtual: boolean): string {
  const code = blanked(text);
  const marks = [
    ...exitMarks(code),
    ...(isVirtual ? [...cutMarks(code), ...assignmentMarks(code)] : []),
  ];
  const clause = /^package \w+/m.exec(code);
  if (marks.length === 0 || !clause) return text;
  marks.push([clause.index + clause[0].length, `; import ${ours} "lab/adapter/lines"`]);
  marks.sort(([a], [b]) => a - b);
  const parts = marks.map(([at, mark], place) => text.slice(marks[place - 1]?.[0] ?? 0, at) + mark);
  return parts.join('') + text.slice(marks.at(-1)?.[0]);
}

/** The same text with spaces for its comments, and only quotes in its literals. */
const blanked = (text: string) =>
  text.replace(/\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/g, (found) =>
    found.replace(/[^\n]/g, found.startsWith('/') ? ' ' : '"'),
  );

/** Where the bracket at `open` closes, or the end of the code. */
function closing(code: string, open: number): number {
  let depth = 0;
  for (let at = open; at < code.length; at++) {
    if ('([{'.includes(code.charAt(at))) depth++;
    else if (')]}'.includes(code.charAt(at)) && --depth === 0) return at;
  }
  return code.length;
}

/** The first group is the key by which the adapter asks for the function's exit. */
const watched = [
  // A handler, as labrpc knows it.
  /^func\s*\([^()]*\)\s*[A-Z]\w*\(\s*\w+\s+\*?[\w.]+,\s*([A-Za-z]\w*)\s+\*[\w.]+,?\s*\)\s*\{/gm,
  /^func\s*\(([A-Za-z]\w*) \*\w+\)\s*Snapshot\(\w+ int, \w+ \[\]byte\)\s*\{/gm,
];

function exitMarks(code: string): Insertion[] {
  return watched
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .flatMap(({ 0: head, 1: key, index }): Insertion[] => {
      const start = index + head.length;
      const end = closing(code, start - 1);
      // The compiler should complain about the student's own text.
      if (end === code.length) return [];
      return [
        [start, ` ${exit} := ${ours}.Enter(${key});`],
        ...returnsIn(code, start, end).map((at): Insertion => [at, `${exit}.Note("return"); `]),
        [end, `; ${exit}.Note("end") `],
      ];
    });
}

/** Those of a function literal leave only that. It may run in another goroutine. */
function returnsIn(code: string, start: number, end: number): number[] {
  const found: number[] = [];
  const word = /(?<![\p{L}\d_])(?:return(?![\p{L}\d_])|func\s*\()/gu;
  word.lastIndex = start;
  for (let match; (match = word.exec(code)) && match.index < end;) {
    if (match[0] === 'return') {
      found.push(match.index);
      continue;
    }
    const results = closing(code, word.lastIndex - 1) + 1;
    const body = /^(?:(?:interface|struct)\s*\{\}|[^{\n;])*\{/.exec(code.slice(results, end));
    if (body) word.lastIndex = closing(code, results + body[0].length - 1);
  }
  return found;
}

/** Slice expressions such as `rf.log[next:]`. */
function cutMarks(code: string): Insertion[] {
  const operand = /(?<![\p{L}\d_]|\.\s*)(?!(?:map|return|range|case)\[)[A-Za-z_]\w*(?:\.\w+)*\[/gu;
  return [...code.matchAll(operand)].flatMap(({ 0: head, index }): Insertion[] => {
    const open = index + head.length - 1;
    const end = closing(code, open);
    let isSlice = false;
    for (let at = open + 1; at < end && !isSlice; at++) {
      if ('([{'.includes(code.charAt(at))) at = closing(code, at);
      else isSlice = code[at] === ':';
    }
    if (!isSlice || end === code.length) return [];
    return [
      [index, `${ours}.Cut(`],
      [end + 1, ')'],
    ];
  });
}

/** Statements of one line that assign to the log or the vote of a method's receiver, such as `rf.log = rf.log[:index]`. */
function assignmentMarks(code: string): Insertion[] {
  const statement =
    /\b(?<=[^,\s]\s*\n[ \t]*)(\w[\w.]*(?:, *[\w.]+)*) *= [^;\n]*[\w)\]}"](?=[ \t]*$)/gm;
  return [...code.matchAll(/^func\s*\((\w+) \*\w+\).*\{\s*$[^]*?^\}/gm)].flatMap((method) => {
    const name = new RegExp(`^${method[1]}(\\.\\w+)*\\.(logs?|\\w*entries|voted?_?for)$`, 'i');
    return [...method[0].matchAll(statement)].flatMap((found): Insertion[] => {
      const field = found[1]?.split(/, */).find((each) => name.test(each));
      const start = method.index + found.index;
      const isWhole = closing(`(${found[0]})`, 0) === found[0].length + 1;
      if (field === undefined || !isWhole) return [];
      return [
        [start, `{ ${assignment} := ${ours}.Assigns("${field}", &${field}); `],
        [start + found[0].length, `; ${assignment}.Done() }`],
      ];
    });
  });
}
