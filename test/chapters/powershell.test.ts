// A student on Windows can type the commands of the README, the student guide, and the lessons
// into Windows PowerShell 5.1, or else the page says what to type. No test runs PowerShell: the
// differences below are from Microsoft's documentation, and from npm's own scripts.

import test from 'tape';
import { listMarkdownPages } from '../../apps/generate/walkthroughs/files.ts';
import { createMarkdownParser } from '../../apps/website/html/markdown.ts';
import { readPackageFile } from '../../lib/files/root.ts';

/** Each has a command that shows the difference, and perhaps what a page may offer in its place. */
const differences = [
  { example: 'cd my-raft && npm install', pattern: /&|\|\|/ },
  { example: 'SEED=3 npm test', pattern: /^\w+=/ },
  { example: 'npx raft-notebook run 3 < keys.txt', pattern: / < |\$\(|\/dev\/|\\$/ },
  { example: 'kill -9 1234', pattern: /^(kill|export|sudo|chmod|rm|cp|grep|apt-get) / },
  // PowerShell 5.1 doesn't escape the inner quotes when it starts a program.
  { example: `npx raft-notebook cluster set x '{"a":1}'`, pattern: /'[^']*"[^']*'|\\"/ },
  // A script, such as npx.ps1, gets an unquoted list as an array.
  { example: 'npx raft-notebook watch capstone --features a,b', pattern: /--[\w-]+ \w[\w-]*,/ },
  { example: 'npm run watch -- --once', pattern: /^npm .* -- /, remedy: 'npm.cmd' },
  { example: 'curl localhost:8001', pattern: /^curl /, remedy: 'curl.exe' },
  { example: 'python3 raft.py', pattern: /\bpython3 /, remedy: 'py' },
];

const markdown = createMarkdownParser();

/** Lists the commands on a page that PowerShell would get wrong, and that have no remedy there. */
function listBrokenCommands(text: string): string[] {
  const tokens = markdown.parse(text, {}).flatMap((token) => token.children ?? [token]);
  const codeSpans = tokens
    .filter(({ type }) => type === 'code_inline')
    .map(({ content }) => content);
  const linesIn = (language) =>
    tokens.filter(({ info }) => info === language).flatMap(({ content }) => content.split('\n'));

  const commands = [
    ...linesIn('sh'),
    // Beside its commands, a `console` block has their output.
    ...linesIn('console').flatMap((line) => (line.startsWith('$ ') ? line.slice(2) : [])),
    ...codeSpans.filter((code) => /(^| )(npx|npm|node|curl|python3) /.test(code)),
  ].map((command) => command.replace(/ +# .*/, ''));

  const unremedied = differences.filter(({ remedy }) => !codeSpans.includes(remedy));
  return commands.filter((command) => unremedied.some(({ pattern }) => pattern.test(command)));
}

test('a command that PowerShell gets wrong is found, unless its page says what to type', (t) => {
  for (const { example, remedy } of differences) {
    const page = `\`\`\`sh\n${example}\n\`\`\`\n`;

    t.deepEqual(listBrokenCommands(page), [example]);
    if (remedy) t.deepEqual(listBrokenCommands(`${page}\nOn Windows, type \`${remedy}\`.`), []);
  }

  const command = 'npm ci && npm test';
  t.deepEqual(listBrokenCommands(`Run \`${command}\`.`), [command], 'in a sentence');
  t.deepEqual(listBrokenCommands(`\`\`\`console\n$ ${command}\nA && B\n\`\`\``), [command]);
  t.end();
});

test('the commands of the README, the student guide, and the lessons suit PowerShell', (t) => {
  // etcd's adapter is built from Debian's packages, so its page sends the reader to WSL.
  const needsWsl = 'starters/etcd/README.md';
  const lessons = listMarkdownPages().filter((file) => /^(chapters|starters)\//.test(file));

  t.match(readPackageFile(needsWsl), /On Windows, .* WSL/);
  for (const file of ['README.md', 'docs/student-guide.md', ...lessons]) {
    if (file !== needsWsl) t.deepEqual(listBrokenCommands(readPackageFile(file)), [], file);
  }
  t.end();
});

test('each page at which a student may start links to the advice on the execution policy', (t) => {
  const firstPages = [
    'README.md',
    'docs/student-guide.md',
    'chapters/01-roles/README.md',
    'chapters/capstone/README.md',
    'starters/go/README.md',
    'starters/python/README.md',
  ];

  for (const file of firstPages) t.ok(readPackageFile(file).includes('install.md#windows)'), file);
  t.end();
});
