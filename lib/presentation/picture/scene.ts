// Defines the input of a picture. A `Moment` is the cluster after one step, a `PictureSetting` is
// what all pictures of a run share, and a `Scene` is a setting plus one moment and display options.
// A turning point is a step at which the story of a run stops, with a title and a text. A
// contradiction is a visibly broken guarantee, and its marks are the nodes or entries involved.

import type { InFlightMessage, World } from '../../cluster/world.ts';
import type { ContradictionMark } from '../moment/contradictions.ts';
import type { Moment } from '../moment/moment.ts';
import type { ChosenMajority } from '../moment/overlap.ts';
import type { SubjectMessages } from '../moment/subjects.ts';
import type { Message, NodeId, RaftNode } from '../../node/contract.ts';
import type { TraceHeader } from '../../trace/trace.ts';
import type { RunFeatures } from './run-features.ts';

export interface PictureSetting extends Pick<TraceHeader, 'sites' | 'clockRates'> {
  readonly features: RunFeatures;
  /**
   * The sides of the run's only partition. Nodes are drawn there while the network is whole, too.
   */
  readonly sides?: readonly (readonly NodeId[])[] | undefined;
  /** For a game: every message that can be delivered gets a label, even a heartbeat. */
  readonly showsEveryMessage?: boolean;
  /**
   * For a game: the outlines of rival leaders' voters keep their colors and sides, whoever leads.
   */
  readonly hasSteadyFrames?: boolean;
  /** The ids of the messages whose arrival or loss is narrated. They are not treated as routine. */
  readonly awaited?: ReadonlySet<number> | undefined;
  /** The ids of the messages still in flight when the run ends. A quiet picture shows each once. */
  readonly leftover?: ReadonlySet<number> | undefined;
  /** The implementation that ran. The picture asks it which node holds a lease. */
  readonly node?: RaftNode | undefined;
}

/** The contents of a panel below the logs that shows whether two majorities share a node. */
export interface TwoMajorities {
  readonly question: string;
  readonly majorities: readonly (ChosenMajority & { readonly label: string })[];
  readonly nodes: readonly NodeId[];
  /** The nodes in both majorities, which get a frame. */
  readonly shared: readonly NodeId[];
  readonly answer: string;
}

export interface Scene extends PictureSetting {
  readonly moment: Moment;
  /** The picture marks what has changed since this world. The default is `moment.before`. */
  readonly since?: World | undefined;
  /** At a turning point, the moment that the title describes. It may be earlier than `moment`. */
  readonly titled?: Moment | undefined;
  /** At a turning point, the messages that the text is about. */
  readonly subjects?: SubjectMessages | undefined;
  /** Nodes or entries to highlight, in addition to those of the moment's contradiction. */
  readonly marks?: readonly ContradictionMark[] | undefined;
  readonly twoMajorities?: TwoMajorities | undefined;
  /** Set during an animation. Returns how far a message has traveled, from 0 to 1. */
  readonly progressOf?: ((flying: InFlightMessage) => number) | undefined;
  /** Overrides the label of a moving message. An empty label leaves only an arrow. */
  readonly labelFor?: ((message: Message) => string) | undefined;
  /** True while the reader guesses what comes next. Counts then don't reveal what is enough. */
  readonly isAsking?: boolean;
  /** Leaves out the unlabeled messages in flight, which are only there to be clicked. */
  readonly isQuiet?: boolean;
  /** For beginners: nodes stay put when they are cut off, and no moving label covers a node. */
  readonly isCalm?: boolean;
  /** For a small phone: saves height with thin margins, one-line entries, and nodes in two rows. */
  readonly isCompact?: boolean;
  /** Leaves out the cluster. */
  readonly onlyLogs?: boolean;
}

export const listSceneMarks = ({ moment, marks = [] }: Scene): readonly ContradictionMark[] => [
  ...marks,
  ...(moment.contradiction?.marks ?? []),
];

/** If the logs are hidden, a mark on an entry is shown on the entry's node instead. */
export const isNodeMarked = (scene: Scene, id: NodeId): boolean =>
  listSceneMarks(scene).some(
    ({ node, index }) => node === id && (index === undefined || !scene.features.logs),
  );

/**
 * Whether a picture must not say which nodes are enough. That could give away what the reader is
 * guessing, or be false of nodes whose quorums are not majorities.
 */
export const showsBareCounts = ({ isAsking, moment }: Scene): boolean =>
  isAsking === true || moment.shows?.countsOnly === true;
