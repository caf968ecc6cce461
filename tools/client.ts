// The client of a real cluster, under the path that scripts import.

export { Client } from '../apps/database/client.ts';
