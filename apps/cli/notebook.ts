// `raft-notebook notebook` serves the website with the lessons on this computer, using esbuild's
// web server. Given the recording of a `stress` run, it also serves an excerpt of that run, which
// the user can step through at recording.html.

import { existsSync, mkdtempDisposableSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { context, stop } from 'esbuild';
import { buildLessonSitePath } from '../stress/report/lessons.ts';
import { judgeRecording } from '../stress/judge/groups.ts';
import type { RecordingExcerpt } from '../stress/report/excerpt.ts';
import { readRecordingExcerpt } from '../stress/report/excerpt.ts';
import { parseNameMapping } from '../stress/judge/names.ts';
import { readRecordingHeader } from '../stress/judge/recording.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { createSubcommand, UsageError, positiveIntegerUpTo } from '../../lib/terminal/flags.ts';
import { readLenientJson } from '../../lib/terminal/json-file.ts';
import { findChapterName } from './common/chapter-names.ts';
import { openLogSource } from './common/log-files.ts';
import {
  defaultPort,
  findPortForRecording,
  formatAddress,
  host,
  isAlreadyServed,
  writeIdentity,
} from './notebook-port.ts';
import { writeSite } from './notebook-site.ts';

interface Flags {
  readonly port?: number;
  readonly names?: string;
}

export const command = createSubcommand(
  'notebook',
  'Serves the notebook for a browser: the lessons, with runs that you can play, change, and break.',
)
  .argument(
    '[what]',
    'what to open: a chapter, such as 3; `capstone`; a documentation page, such as `figure-2` or `changelog`; or a recording made by `stress`',
  )
  .option(
    '--names <file>',
    'for a recording: a JSON file with the names that the program uses for the messages and fields of Figure 2',
  )
  .option(
    '--port <number>',
    `the port to listen on (default: ${defaultPort}); the browser keeps your work separately for each port`,
    positiveIntegerUpTo(65_535),
  )
  .action(async (target: string | undefined, flags: Flags) => {
    const { page, recording } = parseTarget(target);
    if (recording === undefined && flags.names !== undefined) {
      throw new UsageError(
        '`--names` can only be used when you open a recording made by `stress`.',
      );
    }

    if (recording === undefined) {
      await serveNotebook(page ?? '', flags.port ?? defaultPort);
    } else {
      await serveRecording(await readExcerpt(recording, flags.names), flags.port);
    }
  });

async function serveNotebook(page: string, port: number): Promise<void> {
  const address = `${formatAddress(port)}${page}`;
  const printRunningAddress = () => console.log(`The notebook is already running at ${address}`);
  if (await isAlreadyServed(port)) return printRunningAddress();

  const folder = await prepareSiteFolder();

  // A build takes seconds, in which another `notebook` may have taken the port.
  if (await isAlreadyServed(port)) {
    printRunningAddress();
    return quit();
  }

  await serveSiteFolder(folder, port);
  console.log(`The notebook is at ${address} until you press Ctrl-C.`);
}

async function serveRecording(excerpt: RecordingExcerpt, requestedPort?: number): Promise<void> {
  const port = await findPortForRecording(requestedPort);
  const folder = await prepareSiteFolder();

  const { address } = await serveSiteFolder(folder, port, excerpt);
  console.log(`The recording is at ${address}recording.html until you press Ctrl-C.`);
}

/** Stops esbuild first, or its server would live on while we delete the temporary folder. */
const quit = () => void stop().finally(() => process.exit());

/** Decides whether the argument names a page of the website or a recording. */
function parseTarget(target: string | undefined): { page?: string; recording?: string } {
  if (target === undefined) return {};
  if (mayBeRecording(target)) return { recording: target };

  // If it is no page either, reading it as a recording reports the mistake.
  const page = resolveNotebookPage(target);
  return page === undefined ? { recording: target } : { page };
}

/**
 * A recording may have any name, so an existing file counts as one. But in a checkout, the page
 * `docs/api.md` is also a file, and in a project, `capstone` is also a folder.
 */
function mayBeRecording(path: string): boolean {
  if (path.endsWith('.md')) return false;

  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && !stats.isDirectory();
}

/**
 * Returns the path in the website of a page that is given as `3`, `capstone`, `changelog`,
 * `figure-2`, or `docs/figure-2.md`, optionally followed by `#heading`.
 */
export function resolveNotebookPage(input: string): string | undefined {
  const [name = '', heading] = input.split('#');
  const anchor = heading ? `#${heading}` : '';

  const lesson = name === 'capstone' ? name : findChapterName(name);
  if (lesson) return `chapters/${lesson}/index.html${anchor}`;

  if (name === 'changelog' || name === 'CHANGELOG.md') return `CHANGELOG.html${anchor}`;

  const docName = /^(?:docs\/)?([a-z\d-]+)(?:\.md)?$/.exec(name)?.[1];
  if (!docName || !existsSync(join(packageRoot, 'docs', `${docName}.md`))) return undefined;
  return `docs/${docName}.html${anchor}`;
}

/**
 * Checks a recording against the rules of Raft, and returns the part of it that is worth showing.
 * `namesFile` says what the recorded program calls the messages and fields of Figure 2.
 */
async function readExcerpt(file: string, namesFile: string | undefined): Promise<RecordingExcerpt> {
  if (!existsSync(file)) {
    throw new UsageError(
      `There is no page or file named '${file}'. Pass a page, such as \`3\`, \`capstone\`, or \`figure-2\`, or the path of a recording.`,
    );
  }

  const names =
    namesFile === undefined ? undefined : parseNameMapping(readLenientJson(namesFile), namesFile);
  const source = await openLogSource(file, basename(file));
  const header = await readRecordingHeader(source);
  if (!header) throw new UsageError(`The file ${file} is not a recording of a stress run.`);

  const judge = await judgeRecording(source, header, names);
  return readRecordingExcerpt(source, judge, buildLessonSitePath, names);
}

/** Puts the website into a temporary folder, which is deleted when the process exits. */
async function prepareSiteFolder(): Promise<string> {
  const { path: folder, remove } = mkdtempDisposableSync(join(tmpdir(), 'raft-notebook-'));
  process.once('exit', remove);
  process.once('SIGINT', quit).once('SIGTERM', quit);

  await writeSite(packageRoot, folder);
  writeIdentity(folder);
  return folder;
}

/** Serves a built website on this computer. With port 0, the system chooses a free port. */
export async function serveSiteFolder(
  folder: string,
  requestedPort = 0,
  excerpt?: RecordingExcerpt,
) {
  const server = await context(excerpt ? buildExcerptOptions(folder, JSON.stringify(excerpt)) : {});
  const { port } = await server.serve({ host, port: requestedPort, servedir: folder });
  return { address: formatAddress(port), stop: () => server.dispose() };
}

/**
 * Makes esbuild serve an excerpt as `moment.json` from memory. The file is not written, because the
 * folder may belong to an installed package.
 */
const buildExcerptOptions = (folder: string, contents: string): BuildOptions => ({
  entryPoints: ['moment.json'],
  outfile: join(folder, 'moment.json'),
  write: false,
  plugins: [
    {
      name: 'moment',
      setup(build) {
        build.onResolve({ filter: /./ }, ({ path }) => ({ path, namespace: 'memory' }));
        build.onLoad({ filter: /./ }, () => ({ contents, loader: 'copy' }));
      },
    },
  ],
});
