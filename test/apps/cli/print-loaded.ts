// A process that preloads this file prints the URL of each module that it loads, to stderr.

import { registerHooks } from 'node:module';

registerHooks({
  load(url, context, nextLoad) {
    console.error(url);
    return nextLoad(url, context);
  },
});
