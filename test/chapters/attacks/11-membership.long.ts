// The attacks of chapter 11.

import { chapter } from '../../../chapters/11-membership/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/11-membership.ts';

checkAttacks(chapter, student, [
  [
    { 'begin-change': ['latestConfiguration(me).index < me.commitIndex'] },
    'a second change before the first is committed',
    /too strict/,
  ],
  [
    { 'begin-change': ['me.change === null'] },
    'a second change before the first is committed',
    /lacks that write/,
  ],
  [
    { 'begin-change': ['latestConfiguration(me).index <= me.commitIndex'] },
    'a change that an earlier leader left behind',
    /lacks that write/,
  ],
  [
    { 'leave-joint': ['latestConfiguration(me).index < me.commitIndex'] },
    'old voters that have not heard of the change',
    /too strict/,
  ],
  [
    {
      'become-leader': [
        'me.configuration[0].filter((id) => me.votesGranted.includes(id)).length >= 2',
      ],
    },
    'a majority of the wrong nodes',
    /finished the change/,
  ],
  [
    {
      'become-leader': [
        'me.configuration.every((ids) => ids.filter((id) => me.votesGranted.includes(id)).length >= ids.length / 2)',
      ],
    },
    'a majority of the wrong nodes',
    /no quorum/,
  ],
  [
    { 'become-leader': ['me.configuration.flat().every((id) => me.votesGranted.includes(id))'] },
    'a majority of the wrong nodes',
    /too strict/,
  ],
  [
    { resign: ['latestConfiguration(me).index <= me.commitIndex'] },
    'a removal that only the leader knows of',
    /nobody has asked/,
  ],
  [
    { 'disregard-candidate': ['me.hearsLeader'] },
    'a candidate that would depose a healthy leader',
    /A steps down/,
  ],
  [
    { 'disregard-candidate': ['true'] },
    'a candidate that would depose a healthy leader',
    /A and B ignore/,
  ],
  [
    {
      'disregard-candidate': [
        "me.hearsLeader || me.role === 'leader' || !isVoter(me.configuration, request.from)",
      ],
    },
    'a candidate that would depose a healthy leader',
    /adds D.*Your B ignores/,
  ],
]);
