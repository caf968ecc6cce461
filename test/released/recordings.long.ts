// `stress` must still judge what it has recorded in an earlier release. A lab is a student's Go code
// for MIT 6.5840.

import test from 'tape';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { pathOf, runCli } from './files.ts';

const recordings = [
  {
    title: "a recording of version 1 shows its bug, given the file with its messages' names",
    file: '6ed37a5d/recording.jsonl.gz',
    flags: ['--names', pathOf('6ed37a5d/names.json')],
    shows: /Broken: A node led without a majority of votes/,
  },
  {
    title: "a lab's recording of version 2 shows that entries are applied out of order",
    file: '41a1adc4/broken-lab.jsonl.gz',
    shows: /n3 applied entry 2, but its service expected entry 1/,
  },
  {
    title: "a correct lab's recording of version 2 passes, and its applied entries are checked",
    file: '41a1adc4/correct-lab.jsonl.gz',
    exitCode: 0,
    // "62 entries checked for State Machine Safety and apply order, plus 2 snapshots"
    shows: /62 entries checked.* 2 snapshots/,
  },
  {
    title: "a lab's recording of version 3 shows the bug and its line",
    file: 'f3cd4f9e/broken-lab.jsonl.gz',
    // "n3 voted for both n1 and n2 in term 1. … changes its vote at election.go:32 in RequestVote"
    shows: /n3 voted for both n1 and n2 in term 1[^]*election\.go:32 in RequestVote/,
  },
  {
    title: 'the recording of a lab that hangs shows the line that waits for a lock',
    file: '957ba086/hanging-lab.jsonl.gz',
    // "Check this: A server hangs … /tmp/lab/src/raft/crashes.go:32 in (*Raft).crash"
    shows: /A server hangs[^]*crashes\.go:32/,
  },
];

for (const { title, file, flags = [], exitCode = 1, shows } of recordings) {
  test(title, (t) => {
    const out = createEmptyFolder(t);

    const { status, stdout } = runCli('stress', pathOf(file), ...flags, '--out', out);

    t.equal(status, exitCode);
    t.match(stdout, shows);
    t.end();
  });
}
