// Bundles the styles and the programs of the website.

import { copyFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { BuildOptions, Plugin } from 'esbuild';
import { build } from 'esbuild';
import { packageRoot } from '../../../lib/root.ts';
import { listFilesRecursively } from '../markdown/files.ts';

/** Leaves out of each chapter.ts what only some pages need. browser/runs.ts loads the runs and the challenges on demand. */
const withoutRuns: Plugin = {
  name: 'without-runs',
  setup(builder) {
    const filter =
      /^(\.\.\/scenarios\/(index|challenges)|\.\/(attacks|attacks\/index|for-tests|hints|tasks))\.ts$/;
    builder.onResolve({ filter }, ({ importer }) =>
      /\b(chapter|index)\.ts$/.test(importer)
        ? { path: 'nothing', namespace: 'left-out' }
        : undefined,
    );
    builder.onLoad({ filter: /./, namespace: 'left-out' }, () => ({
      contents:
        'export const scenarios = [], testScenarios = [], replications = [], challenges = [], hints = {}, tasks = {}, attacks = [];',
    }));
  },
};

/** As in docs/install.md. esbuild can't lower `light-dark()`, which needs this Chrome and this Safari. */
const oldestBrowsers = ['chrome123', 'edge123', 'firefox128', 'safari17.5', 'ios17.5'];

const built = (files: readonly string[], outdir: string, options: BuildOptions = {}) =>
  build({
    entryPoints: files.map((file) => join(packageRoot, 'apps/website/browser', file)),
    outdir,
    bundle: true,
    minify: true,
    target: ['es2023', ...oldestBrowsers],
    ...options,
  });

const inModules = { splitting: true, format: 'esm' } as const;

export async function bundleSiteAssets(folder: string): Promise<void> {
  const workshop = join(folder, 'workshop');
  const plugins = [withoutRuns];
  await Promise.all([
    built(['../html/site.css'], folder),
    built(['notebook.tsx'], join(folder, 'notebook'), { ...inModules, plugins }),
    // A worker, and a page that cannot load modules, get the notebook in one piece.
    built(['notebook.tsx'], folder, { plugins }),
    built(['frame.tsx', 'front.tsx', 'tour.tsx', 'recording.tsx', 'notebook.css'], folder),
    built(
      ['workshop/start.tsx', 'workshop/types.ts', 'workshop/grading-worker.ts'],
      workshop,
      inModules,
    ),
    built(['instants/instants.tsx', 'instants/instants.css'], folder),
    bundleWithWorker('downtime', folder),
    bundleWithWorker('logs', folder, { plugins }),
  ]);
  // The engine of the sandbox. The bundled code looks for it under this name.
  const engine = require.resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  copyFileSync(engine, join(workshop, 'emscripten-module.wasm'));
  // Last, because it lists all files for readers without a network.
  const files = listFilesRecursively(folder).filter((file) =>
    statSync(join(folder, file)).isFile(),
  );
  await built(['offline.ts'], folder, { define: { FILES: JSON.stringify(files) } });
}

/** The paper's experiment and the grid of logs each have a script of their own, with its worker inside. */
async function bundleWithWorker(
  name: string,
  folder: string,
  options: BuildOptions = {},
): Promise<void> {
  const { outputFiles } = await built([`${name}/worker.ts`], folder, { write: false });
  const define = { WORKER: JSON.stringify(outputFiles?.[0]?.text) };
  await built([`${name}/${name}.tsx`, `${name}/${name}.css`], folder, { ...options, define });
}
