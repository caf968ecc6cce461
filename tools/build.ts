// Builds the npm package. A checkout runs its TypeScript files, but Node.js refuses to do that
// under node_modules. So the package has compiled code in dist/, and a package.json that points
// there. In a checkout, dist/ has no code of its own: only type declarations and forwarders.
//
// A "forwarder" is a file without an extension that exports all that one of our modules exports.
// `require` is sent there, and apps/require/api.cjs says why.

import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';

const require = createRequire(import.meta.url);

/** Writes what a project needs that links to this checkout. No command of ours reads it. */
export function prepareCheckout(): void {
  const dist = join(packageRoot, 'dist');
  rmSync(dist, { recursive: true, force: true });

  runCompiler('tsconfig.types.json', dist);
  writeForwarders(dist, (module) => join(packageRoot, `${module}.ts`));

  // A debug.cjs or ask.cjs from release 0.15.0 or earlier has this path in it.
  const debugStep = 'apps/grader/debug-step';
  writeForwarder(join(dist, `${debugStep}.js`), join(packageRoot, `${debugStep}.ts`));
}

/** `folder` has the files of this checkout that npm packs, and becomes the package. */
export async function buildPackage(folder: string): Promise<void> {
  compilePackage(folder);

  const { buildSiteOfPackage } = await import('../apps/website/html/site.ts');
  await buildSiteOfPackage(folder);
}

/** Builds all of the package but its website. */
export function compilePackage(folder: string): void {
  const dist = join(folder, 'dist');
  rmSync(dist, { recursive: true, force: true });

  runCompiler('tsconfig.types.json', dist);
  runCompiler('tsconfig.package.json', dist);
  for (const file of globSync('lib/**/*.cjs', { cwd: packageRoot })) {
    cpSync(join(packageRoot, file), join(dist, file));
  }
  writeForwarders(dist, (module) => join(dist, `${module}.js`));

  writeFileSync(join(folder, 'package.json'), formatPackageManifest());
  // In a course, ts-node compiles our suites to CommonJS, and would refuse an ES module.
  writeFileSync(join(folder, 'suites/package.json'), '{ "type": "commonjs" }\n');
}

/** Returns our package.json with compiled files as its exports, and without our scripts. */
function formatPackageManifest(): string {
  const manifest: unknown = JSON.parse(readPackageFile('package.json'), (key, value: unknown) => {
    if (key === 'scripts') return undefined;
    if (key !== 'default' || typeof value !== 'string') return value;

    // `./lib/*.ts` becomes `./dist/lib/*.js`.
    return value.replace(/^\.\/(.*)\.ts$/, './dist/$1.js');
  });
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/** `pathOf` takes a module such as `lib/node/log`, and returns the file that Node.js runs. */
function writeForwarders(dist: string, pathOf: (module: string) => string): void {
  const exported = ['{lib,chapters}/**/*.d.ts', 'apps/database/client.d.ts'];
  for (const declaration of globSync(exported, { cwd: dist })) {
    const module = declaration.slice(0, -'.d.ts'.length);
    writeForwarder(join(dist, `${module}-forwarder`), pathOf(module));
  }
}

function writeForwarder(file: string, target: string): void {
  const path = JSON.stringify(`./${relative(dirname(file), target).replaceAll('\\', '/')}`);
  // `export *` leaves out the default export, and naming one that doesn't exist is an error.
  const text = `export * from ${path};\nimport * as all from ${path};\nexport default all.default;\n`;

  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function runCompiler(config: string, outDir: string): void {
  const [compiler, ...args] = findCompilerCommand();
  const project = join(import.meta.dirname, config);
  execFileSync(compiler, [...args, '-p', project, '--outDir', outDir], { stdio: 'inherit' });
}

/**
 * Returns the program and first arguments that run `tsc`. The native TypeScript 7 is several times
 * as fast, but npm has no build of it for some platforms, so the JavaScript compiler is the
 * fallback.
 */
function findCompilerCommand(): [string, ...string[]] {
  const { platform, arch } = process;
  try {
    const manifest = require.resolve(`@typescript/typescript-${platform}-${arch}/package.json`);
    return [join(manifest, '../lib', platform === 'win32' ? 'tsc.exe' : 'tsc')];
  } catch {
    return [process.execPath, require.resolve('typescript/bin/tsc')];
  }
}
