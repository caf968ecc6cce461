// Loads esbuild as if in this folder. It starts its service in the folder in which it was loaded, and a test's own may be gone by then.

const { cwd } = process;
process.cwd = () => __dirname;
require('esbuild');
process.cwd = cwd;
