// Everything that goes into a picture, and what comes out besides its shapes.

import type { InFlightMessage, World } from '../../cluster/world.ts';
import type { ContradictionMark } from '../moment/contradictions.ts';
import type { Moment } from '../moment/moment.ts';
import type { ChosenMajority } from '../moment/overlap.ts';
import type { SubjectMessages } from '../moment/subjects.ts';
import type { Message, NodeId, RaftNode } from '../../node/contract.ts';
import type { TraceHeader } from '../../trace/trace.ts';
import type { RunFeatures } from './run-features.ts';

/** What is the same in all pictures of a run. */
export interface PictureSetting extends Pick<TraceHeader, 'sites' | 'clockRates'> {
  readonly features: RunFeatures;
  /** The sides of the run's only partition. The nodes stand there while the network is whole, too. */
  readonly sides?: readonly (readonly NodeId[])[] | undefined;
  /** For a game: every message that can be delivered gets words, even a routine one. */
  readonly showsEveryMessage?: boolean;
  /** For a game: the frames of two rival leaders keep their colors and sides, whoever is ahead. */
  readonly hasSteadyFrames?: boolean;
  /** The ids of the messages whose arrival or loss the story tells of. They never are mere routine. */
  readonly awaited?: ReadonlySet<number> | undefined;
  /** The ids of the messages that are still in flight at the end. A still picture shows each only once. */
  readonly leftover?: ReadonlySet<number> | undefined;
  /** Only to ask it who holds a lease. */
  readonly node?: RaftNode | undefined;
}

/** A panel below the logs, in which the nodes that are `shared` have a frame. */
export interface TwoMajorities {
  readonly question: string;
  readonly majorities: readonly (ChosenMajority & { readonly label: string })[];
  readonly nodes: readonly NodeId[];
  readonly shared: readonly NodeId[];
  readonly answer: string;
}

export interface Scene extends PictureSetting {
  readonly moment: Moment;
  /** The picture shows what has changed since this world; without it, what the last step has changed. */
  readonly since?: World | undefined;
  /** At a turning point, the step that its title tells of. It may be earlier than `moment`. */
  readonly titled?: Moment | undefined;
  /** At a turning point, the messages that its text is about. */
  readonly subjects?: SubjectMessages | undefined;
  /** What else the reader must look at, besides a contradiction. */
  readonly marks?: readonly ContradictionMark[] | undefined;
  readonly twoMajorities?: TwoMajorities | undefined;
  /** How far each message has come, from 0 to 1, if time is running. */
  readonly progressOf?: ((flying: InFlightMessage) => number) | undefined;
  /** The words on a message that moves, if not the usual ones. Without words, it is a mere arrow. */
  readonly labelFor?: ((message: Message) => string) | undefined;
  /** True while the reader is to guess what comes next. Then the picture counts, but does not say what is enough. */
  readonly isAsking?: boolean;
  /** Leaves out the messages that have no words, which are only there to be clicked. */
  readonly isQuiet?: boolean;
  /** For a first look: nodes keep their places when they are cut off, and no moving label passes over one. */
  readonly isCalm?: boolean;
  /** For a small phone: saves height with thin margins, with entries of one line, and with many nodes in two rows. */
  readonly isCompact?: boolean;
  /** Leaves out the cluster. */
  readonly onlyLogs?: boolean;
}

export const listSceneMarks = ({ moment, marks = [] }: Scene): readonly ContradictionMark[] => [
  ...marks,
  ...(moment.contradiction?.marks ?? []),
];

export const isNodeMarked = (scene: Scene, id: NodeId): boolean =>
  listSceneMarks(scene).some(
    ({ node, index }) => node === id && (index === undefined || !scene.features.logs),
  );
