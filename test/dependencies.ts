import { fileURLToPath } from 'node:url';

/** The path of a file in one of our dependencies, such as `tsx/cli`, to hand to another process. */
export const resolveDependency = (name: string) => fileURLToPath(import.meta.resolve(name));
