// What a screen reader says about the picture of a cluster. An exchange is a client's request,
// with the node that it went to and its status.

import test from 'tape';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { describeSceneDetails } from '../../../../lib/presentation/picture/describe.ts';
import { traceOf } from '../../../support.ts';

/** Describes a new cluster whose only client is Ann, whose write has come this far. */
function describeAnnsWrite(progress: Pick<Exchange, 'node' | 'status'>) {
  const [start] = listTraceMoments(traceOf('03-voting', () => {}, ['A', 'B', 'C']));
  const exchange = { client: 'Ann', command: 'x=1', askedAt: 1, changedAt: 1, ...progress };
  return describeSceneDetails({
    moment: { ...start, exchanges: [exchange] },
    features: { clients: true },
  });
}

test('a client is said to have asked a node only once its write is sent', (t) => {
  const beforeSending = describeAnnsWrite({ node: '', status: 'planned' });
  const afterSending = describeAnnsWrite({ node: 'A', status: 'waiting' });

  t.equal(beforeSending, 'Ann has not sent “write x=1” yet.');
  t.equal(afterSending, 'Ann asked A, “write x=1”: waiting.');
  t.end();
});
