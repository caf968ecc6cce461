// What a screen reader says about a picture.

import test from 'tape';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { describeSceneDetails } from '../../../../lib/presentation/picture/describe.ts';
import { traceOf } from '../../../support.ts';

function describeAnnsWrite(progress: Pick<Exchange, 'node' | 'status'>) {
  const [start] = listTraceMoments(traceOf('03-voting', () => {}, ['A', 'B', 'C']));
  const exchange = { client: 'Ann', command: 'x=1', askedAt: 1, changedAt: 1, ...progress };
  return describeSceneDetails({
    moment: { ...start, exchanges: [exchange] },
    features: { clients: true },
  });
}

test('a client is said to have asked a node only once its write is sent', (t) => {
  t.equal(describeAnnsWrite({ node: '', status: 'planned' }), 'Ann has not sent “write x=1” yet.');
  t.equal(
    describeAnnsWrite({ node: 'A', status: 'waiting' }),
    'Ann asked A, “write x=1”: waiting.',
  );
  t.end();
});
