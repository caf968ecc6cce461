// The conditions that an exercise asks for, and without which our node still passes every test and every attack. Some follow from
// other conditions, and some need a run that we don't play. unchecked.nightly.ts finds them again, with the workshop's seed.

/** By chapter, and by rule. */
export const unchecked: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  '01-roles': { 'start-election': ['is not the leader'] },
  '11-membership': { 'leave-joint': ['an entry of its own term is committed'] },
  '12-paxos': {
    'note-request': ['wants no value yet'],
    prepare: ['wants a value', 'does not know which value is chosen'],
    choose: ['is the leader'],
  },
};
