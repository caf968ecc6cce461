// Keeps a public import path working: scripts import the database's client from
// `raft-notebook/tools/client.ts` (see docs/api.md). Don't move this file.

export { Client } from '../apps/database/client.ts';
