// A node that fails with an ambiguous spelling is told the field and its right form.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import figure2 from '../../../plain/figure-2.ts';
import { inStyle } from '../../../plain/styles.ts';

const withDefaults = (defaults) => (given) => ({ ...defaults, ...given });
const replacing = (name, usual, own) => (given) =>
  given[name] === usual ? { ...given, [name]: own } : given;

const cases = [
  [
    /votedFor is "none", which is not a node name/,
    { state: replacing('votedFor', null, 'none') },
    'capstone-elect',
  ],
  [
    /leaderId of an answer is -1, which is not a node name/,
    { effect: replacing('leaderId', null, -1) },
  ],
  [
    /`leader_id`, but clients look for `leaderId`/,
    { effect: ({ leaderId, ...rest }) => ({ ...rest, leader_id: leaderId }) },
  ],
  [
    /`nextIndex` is an array/,
    { state: (state) => ({ ...state, nextIndex: [...Object.values(state.nextIndex), 0] }) },
  ],
  [/include `upTo`, even if it is 0/, { logWrite: replacing('upTo', 0, undefined) }],
  [/`upTo: -1` deletes all entries/, { logWrite: withDefaults({ upTo: -1 }) }, '08-persistence'],
  [/result "", which counts as a value/, { effect: replacing('result', null, '') }, '09-clients'],
  [/`snapshot: null` deletes/, { write: withDefaults({ snapshot: null }) }, '10-snapshots'],
];

test('the full verdict and the live screen name a field that may have been meant as nothing', async (t) => {
  for (const [advice, style, name = 'figure-2'] of cases) {
    const assignment = assignmentNamed(name);
    const node = inStyle(/^\d/.test(name) ? assignment.node : figure2, style);
    const { results } = assessNode(assignment, node, 1, {
      stopsAtFailure: true,
      attacks: [],
    }).explained();
    const { verdict, details, problem } = results.find(({ isMain }) => isMain);
    t.match(`${verdict} ${details}`, advice);
    t.match([problem.says, ...problem.facts].join(' '), advice);
  }
});
