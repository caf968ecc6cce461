// Only a variable that a function changes is called shared.

import test from 'tape';
import { describeSharedVariable } from '../../../../lib/grader/describe/variables.ts';

test('a pure helper is no shared variable, whatever its name', (t) => {
  const warns = (text: string) => describeSharedVariable({ file: 'a.ts', text });
  const calling = (name: string) => `rule({ then(me) { me.ids = ${name}(me.ids, me.id); } });`;
  const pure = '(ids, id) => [...ids, id]';
  for (const name of ['add', 'push', 'set'])
    t.notOk(warns(`const ${name} = ${pure}; ${calling(name)}`), name);
  t.notOk(warns(`const votes = { add: ${pure} }; ${calling('votes.add')}`));
  t.ok(warns(`const votes = new Set(); ${calling('votes.add')}`));
  t.end();
});
