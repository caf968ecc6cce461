// What a screen reader says about the picture of a cluster. An exchange is a client's request,
// with the node that it went to and its status.

import test from 'tape';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import {
  describePicture,
  describeSceneDetails,
} from '../../../../lib/presentation/picture/describe.ts';
import {
  buildPictureSetting,
  buildSceneAtStep,
} from '../../../../lib/presentation/picture/recorded.ts';
import { runNamed, traceOf } from '../../../support.ts';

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

/** The scene of a stalled leader, which can send to B, but hears from nobody. */
function buildStalledScene() {
  const { trace } = runNamed('07-prevote', 'stalled');
  const moments = listTraceMoments(trace);
  const setting = buildPictureSetting(trace, moments);
  return buildSceneAtStep(setting, moments, trace.header.turningPoints, 23);
}

test("a file's description has the messages, and a cut that causes no partition", (t) => {
  const description = describePicture(buildStalledScene());

  t.match(description, /The link between A and C is cut\. Messages get from A to B, but not back/);
  t.match(description, /From C to B, arrived: pre-vote\? /);
  t.match(description, /From B to C, in flight: no: I have a leader\./);
  t.end();
});

test("a web page's description leaves the messages in flight to their buttons", (t) => {
  const description = describeSceneDetails(buildStalledScene());

  t.match(description, /From C to B, arrived: pre-vote\?/);
  t.doesNotMatch(description, /in flight/);
  t.end();
});
