// A failure for which our Go or Python may be too old names its version, and is listed for the instructor.

import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../chapters/assignments.ts';
import { judgeJob } from '../../../apps/grader/judge-job.ts';
import { commandsFrom } from '../../../apps/grader/programs.ts';
import { rowOf } from '../../../apps/grader/summary.ts';
import { quoted } from '../../../lib/terminal/typed.ts';
import { holding } from './handed-in.ts';

const skip = process.platform === 'win32';
const chapter = assignmentNamed('01-roles');

/** What is under "Please check". A script stands in for the tool: it tells its version, and fails at anything else. */
async function notesWith(tool: string, version: string, error: string) {
  const script = `#!/bin/sh\ncase $1 in *version) echo '${version}';; *) echo '${error}' >&2; exit 1;; esac`;
  const folder = holding({ [tool]: script });
  chmodSync(join(folder, tool), 0o755);
  const command = `${quoted(join(folder, tool))} raft`;
  const flags = tool === 'go' ? { build: command, exec: './raft' } : { exec: command };
  const submitted = { ...commandsFrom(flags, { chapters: [chapter] }), folder };
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: chapter.name,
    submitted,
    seed: 1,
    waived: [],
  });
  const tests = results.map((result) => ({ ...result, points: 0, maxPoints: 5 }));
  return rowOf('ada', 1, { submission: 'ada', seed: 1, tests }, []).notes.join('\n');
}

test(
  'a build that fails on an old Go is a doubt, but not on a current one',
  { skip },
  async (t) => {
    const go = (version, error) => notesWith('go', `go version go${version} linux/amd64`, error);
    t.match(
      await go('1.19.8', './raft.go:87:9: undefined: min'),
      /^It failed with Go 1\.19\.8, [^\n]*$/,
    );
    t.equal(await go('1.26.3', './raft.go:87:9: undefined: mni'), '');
    t.match(await go('1.26.3', 'go: go.mod requires go >= 1.27'), /Go 1\.26\.3/);
  },
);

test('so is a program that does not start on an old Python', { skip }, async (t) => {
  const python = (version, error) => notesWith('python3', `Python ${version}`, error);
  t.match(await python('3.8.20', 'SyntaxError: invalid syntax'), /Python 3\.8\.20/);
  t.equal(await python('3.14.0', 'SyntaxError: invalid syntax'), '');
  t.equal(await python('3.8.20', 'IndentationError: unexpected indent'), '');
});
