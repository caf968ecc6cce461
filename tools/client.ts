// Keeps an old import path of the database's client working for scripts that import this file from
// a checkout (see compat/README.md). The package path `raft-notebook/tools/client.ts` does not go
// through this file: `exports` in package.json maps it to the client itself.

export { Client } from '../apps/database/client.ts';
