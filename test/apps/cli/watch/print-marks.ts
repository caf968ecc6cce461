// Patches `watch` from outside, so that it prints the marks that marks.ts describes.

import { wrapExport } from '../../../wrap-export.ts';

export const wrap = (checkEachSave) => (listFolders, stop, check) =>
  checkEachSave(listFolders, stop, (signal) => {
    const beganNs = process.hrtime.bigint();
    const work = check(signal);
    return async () => {
      await work();
      if (!signal.aborted) process.stdout.write(`<checked ${beganNs}>`);
    };
  });

wrapExport('apps/cli/watch/saves', 'checkEachSave', import.meta.url);
