// `raft-notebook notebook`: serves the notebook on this machine.

import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { context, stop } from 'esbuild';
import { buildLessonSitePath } from '../stress/report/lessons.ts';
import { judgeRecording } from '../stress/judge/groups.ts';
import type { RecordingExcerpt } from '../stress/report/excerpt.ts';
import { readRecordingExcerpt } from '../stress/report/excerpt.ts';
import { parseNameMapping } from '../stress/judge/names.ts';
import { readRecordingHeader } from '../stress/judge/recording.ts';
import { packageRoot } from '../../lib/root.ts';
import { createSubcommand, UsageError, positiveIntegerUpTo } from '../../lib/terminal/flags.ts';
import { readLenientJson } from '../../lib/terminal/json-file.ts';
import { findChapterName } from './common/chapter-names.ts';
import { openLogSource } from './common/log-files.ts';

const host = '127.0.0.1';

/** A browser keeps its saved work by port, so the first one comes first. The database of chapter 13 needs 8001 to 8107. */
const usualPorts = [8000, ...Array.from({ length: 20 }, (_, place) => 8200 + place)];

const isFree = (port: number) =>
  new Promise<boolean>((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });

async function firstFree(ports: readonly number[]): Promise<number> {
  for (const port of ports) if (await isFree(port)) return port;
  throw new UsageError(`Port ${ports[0]} is taken. Choose another with --port.`);
}

/** Adds `moment.json` to what is served without writing it, because the folder may be that of an installed package. */
const fromMemory = (folder: string, contents: string): BuildOptions => ({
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

/** Serves a built website on this machine. With port 0, the system chooses one. */
export async function serveSiteFolder(folder: string, wanted = 0, moment?: RecordingExcerpt) {
  const server = await context(moment ? fromMemory(folder, JSON.stringify(moment)) : {});
  const { port } = await server.serve({ host, port: wanted, servedir: folder });
  return { address: `http://localhost:${port}/`, stop: () => server.dispose() };
}

/** Unlike `cpSync`, it makes folders that can be deleted again, even if the package is read-only. */
function copyFiles(from: string, to: string, names: RegExp): void {
  for (const file of readdirSync(from, { recursive: true, encoding: 'utf8' })) {
    if (!names.test(basename(file))) continue;
    mkdirSync(dirname(join(to, file)), { recursive: true });
    copyFileSync(join(from, file), join(to, file));
  }
}

/** A package comes with its website, apart from the pictures in traces/. In a checkout, the lessons may have changed. */
async function siteFolder(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-notebook-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  if (existsSync(join(packageRoot, 'apps/website/html/site.ts'))) {
    console.log('Building the notebook takes a few seconds.');
    await (await import('../website/html/site.ts')).buildSite(folder);
  } else {
    copyFiles(join(packageRoot, 'dist/site'), folder, /\./);
    copyFiles(join(packageRoot, 'traces'), join(folder, 'traces'), /\.svg$/);
  }
  return folder;
}

/** The address of the page that is called `3`, `capstone`, `figure-2`, or `docs/figure-2.md`, and maybe has a `#heading`. */
export function resolveNotebookPage(typed: string): string | undefined {
  const [name = '', heading] = typed.split('#');
  const lesson = name === 'capstone' ? name : findChapterName(name);
  const [, doc] = /^(?:docs\/)?([a-z\d-]+)(?:\.md)?$/.exec(name) ?? [];
  const anchor = heading ? `#${heading}` : '';
  if (lesson) return `chapters/${lesson}/index.html${anchor}`;
  return doc && existsSync(join(packageRoot, 'docs', `${doc}.md`))
    ? `docs/${doc}.html${anchor}`
    : undefined;
}

/** A recording may have any name. But `capstone` is also a folder, and `docs/api.md` a file of a checkout. */
const mayBeRecording = (path: string): boolean =>
  !path.endsWith('.md') && statSync(path, { throwIfNoEntry: false })?.isDirectory() === false;

async function momentOf(file: string, namesFile: string | undefined): Promise<RecordingExcerpt> {
  if (!existsSync(file)) {
    throw new UsageError(
      `There is no file ${file}. Expected a recording, or a page such as 3, capstone, or figure-2.`,
    );
  }
  const names =
    namesFile === undefined ? undefined : parseNameMapping(readLenientJson(namesFile), namesFile);
  const source = await openLogSource(file, basename(file));
  const header = await readRecordingHeader(source);
  if (!header) throw new UsageError(`${file} is no recording of a stress run.`);
  return readRecordingExcerpt(
    source,
    await judgeRecording(source, header, names),
    buildLessonSitePath,
    names,
  );
}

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
    'a chapter, such as 3; capstone; a page of the docs, such as figure-2; or the recording of a stress run, to step through',
  )
  .option(
    '--names <file>',
    'for a recording: what its program calls the messages and fields of Figure 2',
  )
  .option(
    '--port <number>',
    'where it listens (default: 8000, or else the first free one from 8200)',
    positiveIntegerUpTo(65_535),
  )
  .action(async (what: string | undefined, { port, names }: Flags) => {
    const page = what === undefined || mayBeRecording(what) ? undefined : resolveNotebookPage(what);
    const recording = page === undefined ? what : undefined;
    if (recording === undefined && names !== undefined) {
      throw new UsageError('--names is for a recording.');
    }
    const moment = recording === undefined ? undefined : await momentOf(recording, names);
    const free = await firstFree(port === undefined ? usualPorts : [port]);
    // esbuild's server would outlive a process that takes a while to delete its folder.
    const quit = () => void stop().finally(() => process.exit());
    process.once('SIGINT', quit).once('SIGTERM', quit);
    const { address } = await serveSiteFolder(await siteFolder(), free, moment);
    const where = moment
      ? `recording is at ${address}recording.html`
      : `notebook is at ${address}${page ?? ''}`;
    console.log(`The ${where} until you press Ctrl-C.`);
  });
