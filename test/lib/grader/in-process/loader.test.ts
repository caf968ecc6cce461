// The loader compiles a user's file without a source map, so the compiled code itself has to be on
// the lines of the source, and must still mean the same.

import { resolve } from 'node:path';
import test from 'tape';
import { compileModule, runModules } from '../../../../lib/grader/in-process/loader.ts';
import { parseJavaScriptFrames } from '../../../../lib/student-code/stack-locations.ts';

const file = resolve('a user.ts');

/** Runs the text, whose every import has `here`. That returns the line from which it is called. */
async function run(text: string) {
  const compiled = await compileModule({ file, text });
  const calls: number[] = [];
  const here = () => {
    const { line } = parseJavaScriptFrames(new Error().stack).find((each) => each.file === file);
    calls.push(line);
    return line;
  };

  const exports = runModules(file, {
    compile: () => compiled,
    resolve: () => ({ exports: { here } }),
  });
  return { calls, exports };
}

const header = "import { here } from 'lines';\n";

/** In each text, every `here()` is called once. */
const layouts = {
  'after types and blank lines': `${header}interface A {\n  a: 1;\n}\n\n\nhere();`,
  'after a block on one line': `${header}if (here) { here; here; here; }\nhere();`,
  'above an import, which the compiler moves to the top': `here();\n\n${header}here();`,
  'in a long condition': `${header}if (\n  here() &&\n  here()\n) here();`,
  'in a chain of calls': `${header}[1]\n  .map(() => here())\n  .map(\n    String\n  ).map(() => here());`,
  'in the parentheses after return': `${header}(() => {\n  return (\n    here() +\n    here()\n  );\n})();`,
  'in and after an enum': `${header}enum E {\n  A = 1,\n  B = here(),\n}\nhere();`,
  'in a namespace': `${header}namespace N {\n  export const a = here();\n\n  here();\n}\nhere();`,
  'in a class with parameter properties': `${header}class C {\n  constructor(\n    readonly a = here(),\n  ) {\n    here();\n  }\n  b = here();\n}\nnew C();`,
  'in and after a template with line breaks': `${header}\`a\\n\\n\n\${here()}\n\`;\nhere();`,
  'after comments that the compiler keeps': `${header}/*! a */ here && // why\n  here();\nString(\n  /* a\n  b */ here());`,
  'in a file with Windows line endings': `${header}\r\nString(\r\n  /* a\r\n  b */\r\n  here());\r\nhere();`,
  'in a file that names a source map of its own': `${header}\nhere();\n\nhere();\n//# sourceMappingURL=data:application/json;base64,${btoa(
    '{"version":3,"sources":["other.ts"],"mappings":"AAmBA;AACA;AACA;AACA;AACA"}',
  )}`,
};

for (const [where, text] of Object.entries(layouts)) {
  test(`a stack trace has the source's line of a call ${where}`, async (t) => {
    const { calls } = await run(text);

    const lines = text.split('\n');
    const expected = lines.flatMap((line, index) => (line.includes('here()') ? [index + 1] : []));
    t.deepEqual(
      calls.toSorted((a, b) => a - b),
      expected,
    );
  });
}

test('where a line break or a comment could change what the code means, it does not', async (t) => {
  const { exports } = await run(`
    const returned = () => { return (
      1
    ); };
    const thrown = () => { try { throw (
      2
    ); } catch (error) { return error; } };
    function* yielded() { yield (
      3
    ); }
    const keywords = { return: 4, import(path) { return path; } };
    const member = [keywords
      .return
    ];
    const texts = ['// a', \`b
  // c\`, /[//]d/.source, String.raw\`\\n
\`, keywords.import('import(e)')];
    export default [returned(), thrown(), ...yielded(), ...member, ...texts];`);

  t.deepEqual(exports.default, [1, 2, 3, 4, '// a', 'b\n  // c', '[//]d', '\\n\n', 'import(e)']);
});
