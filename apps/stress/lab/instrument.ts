// A proof of a bug is more useful if it names the student's line. This file inserts "marks" into a
// copy of a Go file: calls of our package adapter/lines, which notes where a handler returned,
// where a slice was cut, and where the log or the vote was assigned. No line moves, and the code
// does the same as before. test/apps/stress/marks.test.ts has examples.

const linesPackage = 'adapter_lines';
const exitVariable = 'adapter_exit';
const assignmentVariable = 'adapter_assignment';

type Insertion = readonly [offset: number, text: string];

/** Cuts and assignments are marked only for a run in virtual time. */
export function instrumentGoSource(text: string, isVirtual: boolean): string {
  const code = blankCommentsAndLiterals(text);
  const marks = [
    ...listExitMarks(code),
    ...(isVirtual ? [...listCutMarks(code), ...listAssignmentMarks(code)] : []),
  ];
  const clause = /^package \w+/m.exec(code);
  if (marks.length === 0 || !clause) return text;
  marks.push([clause.index + clause[0].length, `; import ${linesPackage} "lab/adapter/lines"`]);
  marks.sort(([a], [b]) => a - b);

  let result = '';
  let copiedUpTo = 0;
  for (const [offset, mark] of marks) {
    result += text.slice(copiedUpTo, offset) + mark;
    copiedUpTo = offset;
  }
  return result + text.slice(copiedUpTo);
}

/**
 * Overwrites comments with spaces and literals with quotes, so that no pattern matches in them. All
 * offsets stay the same.
 */
const blankCommentsAndLiterals = (text: string) =>
  text.replace(/\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/g, (found) =>
    found.replace(/[^\n]/g, found.startsWith('/') ? ' ' : '"'),
  );

/** Where the bracket at `open` closes, or the end of the code. */
function findClosingBracket(code: string, open: number): number {
  let depth = 0;
  for (let at = open; at < code.length; at++) {
    if ('([{'.includes(code.charAt(at))) depth++;
    else if (')]}'.includes(code.charAt(at))) {
      depth--;
      if (depth === 0) return at;
    }
  }
  return code.length;
}

/**
 * The functions whose exits are marked. Each pattern captures the variable by which the adapter
 * later asks where the function returned: the reply, or the receiver.
 */
const watchedFunctions = [
  // An RPC handler: `func (rf *Raft) RequestVote(args *Args, reply *Reply) {`
  /^func\s*\([^()]*\)\s*[A-Z]\w*\(\s*\w+\s+\*?[\w.]+,\s*([A-Za-z]\w*)\s+\*[\w.]+,?\s*\)\s*\{/gm,
  // `func (rf *Raft) Snapshot(index int, snapshot []byte) {`
  /^func\s*\(([A-Za-z]\w*) \*\w+\)\s*Snapshot\(\w+ int, \w+ \[\]byte\)\s*\{/gm,
];

/** Inserts `Enter` at the start of each watched function, and `Note` before each way out. */
function listExitMarks(code: string): Insertion[] {
  return watchedFunctions
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .flatMap(({ 0: head, 1: key, index }): Insertion[] => {
      const start = index + head.length;
      const end = findClosingBracket(code, start - 1);
      // Leave an unclosed function alone, so that the compiler complains about the student's text.
      if (end === code.length) return [];
      return [
        [start, ` ${exitVariable} := ${linesPackage}.Enter(${key});`],
        ...listReturnOffsets(code, start, end).map((at): Insertion => [
          at,
          `${exitVariable}.Note("return"); `,
        ]),
        [end, `; ${exitVariable}.Note("end") `],
      ];
    });
}

/**
 * Finds the `return` statements of a function's body. It skips function literals, because a return
 * there leaves only the literal, which may run in another goroutine.
 */
function listReturnOffsets(code: string, start: number, end: number): number[] {
  const found: number[] = [];
  const word = /(?<![\p{L}\d_])(?:return(?![\p{L}\d_])|func\s*\()/gu;
  word.lastIndex = start;
  for (let match = word.exec(code); match && match.index < end; match = word.exec(code)) {
    if (match[0] === 'return') {
      found.push(match.index);
      continue;
    }

    // The literal's body opens at the first `{` after its parameters, apart from `interface{}` or
    // `struct{}` among its results. A function type has no body.
    const results = findClosingBracket(code, word.lastIndex - 1) + 1;
    const body = /^(?:(?:interface|struct)\s*\{\}|[^{\n;])*\{/.exec(code.slice(results, end));
    // Moving `lastIndex` makes the search continue after the literal.
    if (body) word.lastIndex = findClosingBracket(code, results + body[0].length - 1);
  }
  return found;
}

/** Wraps slice expressions: `rf.log[next:]` becomes `Cut(rf.log[next:])`. */
function listCutMarks(code: string): Insertion[] {
  // Matches a whole name such as `rf.log[`, but neither `f().log[` nor a keyword, as in `map[`.
  const operand = /(?<![\p{L}\d_]|\.\s*)(?!(?:map|return|range|case)\[)[A-Za-z_]\w*(?:\.\w+)*\[/gu;
  return [...code.matchAll(operand)].flatMap(({ 0: head, index }): Insertion[] => {
    const open = index + head.length - 1;
    const end = findClosingBracket(code, open);
    if (end === code.length || !hasTopLevelColon(code, open + 1, end)) return [];
    return [
      [index, `${linesPackage}.Cut(`],
      [end + 1, ')'],
    ];
  });
}

/** Tells the slice `a[i:]` from an index whose colon is nested, such as `m[T{k: 1}]`. */
function hasTopLevelColon(code: string, start: number, end: number): boolean {
  for (let at = start; at < end; at++) {
    if (code[at] === ':') return true;
    if ('([{'.includes(code.charAt(at))) at = findClosingBracket(code, at);
  }
  return false;
}

/**
 * Wraps the one-line statements that assign to the log or the vote of a method's receiver, such as
 * `rf.log = rf.log[:index]`.
 */
function listAssignmentMarks(code: string): Insertion[] {
  // Matches `a, b = …` alone on its line, and captures `a, b`. The line before must not end in a
  // comma, and this one must not end in an operator, because then the statement is longer.
  const statement =
    /\b(?<=[^,\s]\s*\n[ \t]*)(\w[\w.]*(?:, *[\w.]+)*) *= [^;\n]*[\w)\]}"](?=[ \t]*$)/gm;
  // Matches a whole method, and captures its receiver, such as `rf`.
  const methods = code.matchAll(/^func\s*\((\w+) \*\w+\).*\{\s*$[^]*?^\}/gm);

  return [...methods].flatMap((method) => {
    // For example, rf.log, rf.log.entries, or rf.votedFor.
    const logOrVote = new RegExp(`^${method[1]}(\\.\\w+)*\\.(logs?|\\w*entries|voted?_?for)$`, 'i');
    return [...method[0].matchAll(statement)].flatMap((found): Insertion[] => {
      const field = found[1]?.split(/, */).find((each) => logOrVote.test(each));
      const start = method.index + found.index;
      // A statement with an unclosed bracket continues on the next line. If we put it in
      // parentheses, ours match each other only if its own brackets are balanced.
      const hasBalancedBrackets = findClosingBracket(`(${found[0]})`, 0) === found[0].length + 1;
      if (field === undefined || !hasBalancedBrackets) return [];
      return [
        [start, `{ ${assignmentVariable} := ${linesPackage}.Assigns("${field}", &${field}); `],
        [start + found[0].length, `; ${assignmentVariable}.Done() }`],
      ];
    });
  });
}
