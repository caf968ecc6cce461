// Loads esbuild as if this were the working folder. esbuild starts its service process in the
// folder in which it was loaded, and a test's temporary folder may be deleted by then.

const { cwd } = process;
process.cwd = () => import.meta.dirname;
await import('esbuild');
process.cwd = cwd;
