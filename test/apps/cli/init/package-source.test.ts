import test from 'tape';
import { buildCourseFiles } from '../../../../apps/cli/init/course-files.ts';
import { buildSupportFiles } from '../../../../apps/cli/init/project-files.ts';

test('a new project and a new course tell npm about each install script', (t) => {
  const policyBySource = {
    'file:.vendor/raft.tgz': { esbuild: false, 'file:.vendor/raft.tgz': true },
    'git+file:///raft#v1.0': { esbuild: false, 'git+file:///raft': true },
    // npm runs no `prepare` script of a package from the registry.
    '^1.0': { esbuild: false },
    'npm:@school/raft': { esbuild: false },
  };

  for (const [source, policy] of Object.entries(policyBySource)) {
    for (const files of [buildSupportFiles(source), buildCourseFiles(source)]) {
      t.deepEqual(JSON.parse(files['package.json']).allowScripts, policy, source);
    }
  }
  t.end();
});
