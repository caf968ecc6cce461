// `listUnwrittenRules` names the rules of an exercise that can't run yet.

import test from 'tape';
import { listUnwrittenRules } from '../../../lib/exercise/unfinished.ts';

test('a rule that calls an unwritten helper is listed by its name, whatever its constant is called', (t) => {
  const exercise = `
    const enough = (me) => todo('count-vote');
    const win = rule({ name: 'become-leader', when: { 'has enough': (me) => enough(me) } });
    const again = refine(chapter3.startElection, { also(me) { enough(me); } });
    const finished = rule({ name: 'grant-vote', then(me) {} });`;

  t.deepEqual(listUnwrittenRules(exercise), ['count-vote', 'become-leader', 'start-election']);
  t.end();
});
