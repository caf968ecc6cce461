// Reads the package.json of a project or a checkout, and names the place where a project keeps the
// copy of raft-notebook that it depends on.

import { join } from 'node:path';
import { readSavedText } from '../../../lib/files/read-text.ts';

/**
 * The project's folder for the tarball. The grader skips hidden folders, so it never mistakes the
 * exercises in the tarball for the student's.
 */
export const vendorFolder = '.vendor';

/** The fields of a package.json that we read. */
interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly files?: readonly string[];
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
}

export function readManifest(folder: string): Manifest {
  try {
    // The spread turns `null` into an empty object.
    const text = readSavedText(join(folder, 'package.json'));
    return { ...(JSON.parse(text) as Manifest) };
  } catch {
    // Either there is no package.json, or npm will say what is wrong with it.
    return {};
  }
}
