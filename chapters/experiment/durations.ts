// The durations that the experiment's chart and sentences mention. They are not in downtime.ts, so
// that a page can show a result without loading the simulation.

/** A round trip and a write to disk took about this long on the paper's cluster. */
export const broadcastTimeMs = 15;

/** How long we wait for a leader. */
export const patienceMs = 10_000;
