// Generated from traces/*.schema.json by `npm run generate -- types`. Do not edit.

export type StoredLine = TraceLine | ProtocolLine;
/**
 * One line of a trace: the header first, then one step a line. JSON Lines.
 */
export type TraceLine =
  | (TraceHeader & {
      act?: never;
      changed?: never;
      copy?: never;
      disk?: never;
      effects?: never;
      event?: never;
      fired?: never;
      message?: never;
      node?: never;
      note?: never;
      others?: never;
      prologue?: never;
      question?: never;
      step?: never;
      time?: never;
    })
  | (TraceStep & {
      about?: never;
      chapter?: never;
      clockRates?: never;
      findings?: never;
      format?: never;
      given?: never;
      initial?: never;
      log?: never;
      myth?: never;
      nodes?: never;
      outcome?: never;
      scenario?: never;
      seed?: never;
      shows?: never;
      sites?: never;
      steps?: never;
      story?: never;
      title?: never;
      turningPoints?: never;
      variant?: never;
      version?: never;
      violation?: never;
      without?: never;
    });
export type NodeName = string;
/**
 * Any other value. States, messages, and writes are recorded as the node gave them, and a submitted node may have forms of its own. lib/trace/readable.ts puts them into the usual ones.
 */
export type OwnForm = never;
/**
 * The client that asks.
 */
export type ClientName = string;
/**
 * The number that a client gave to its command.
 */
export type Sequence = number;
/**
 * Who belongs to the cluster: one group of voters, or two while it changes from the first to the second.
 *
 * @minItems 1
 * @maxItems 2
 */
export type ConfigurationRecord = readonly (readonly NodeName[])[];
/**
 * What happened to the world.
 */
export type Act =
  | (DeliverAct & {
      type: 'deliver';
    })
  | (LossAct & {
      type: 'drop' | 'duplicate';
    })
  | (TimeoutAct & {
      type: 'timeout';
    })
  | (RequestAct & {
      type: 'request';
    })
  | (ChangeAct & {
      type: 'change';
    })
  | (TransferAct & {
      type: 'transfer';
    })
  | (PartitionAct & {
      type: 'partition';
    })
  | (CutAct & {
      type: 'cut';
    })
  | HealAct
  | (NodeAct & {
      type: 'crash';
    })
  | (RestartAct & {
      type: 'restart';
    })
  | (ObservedAct & {
      type: 'observed';
    });
/**
 * There when the node crashes in the middle: after it has carried out this many effects. The step then holds these effects only, and of the changes those that were written to disk.
 */
export type CrashAfter = number;
export type TimerName = 'election' | 'heartbeat' | 'contact';
/**
 * How a command that only reads may be answered without an entry in the log.
 */
export type Read = 'index' | 'lease';
/**
 * What the node handled: a message that arrived, or a local event.
 */
export type EventRecord =
  | MessageRecord
  | (ElectionTimeoutRecord & {
      from?: never;
      success?: never;
      term?: never;
      to?: never;
      voteGranted?: never;
    })
  | (HeartbeatTimeoutRecord & {
      from?: never;
      success?: never;
      term?: never;
      to?: never;
      voteGranted?: never;
    })
  | (ContactTimeoutRecord & {
      from?: never;
      success?: never;
      term?: never;
      to?: never;
      voteGranted?: never;
    })
  | (RequestRecord & {
      from?: never;
      success?: never;
      term?: never;
      to?: never;
      voteGranted?: never;
    })
  | ChangeRecord
  | (TransferRecord & {
      from?: never;
      success?: never;
      term?: never;
      to?: never;
      voteGranted?: never;
    });
/**
 * What the node did besides changing its own state.
 */
export type EffectRecord =
  | (SendRecord & {
      type: 'send';
    })
  | (PersistRecord & {
      type: 'persist';
    })
  | (TimerRecord & {
      type: 'restartTimer' | 'stopTimer';
    })
  | (ApplyRecord & {
      type: 'apply';
    })
  | (AnswerRecord & {
      type: 'answer';
    });
/**
 * A line between the notebook and a node in any language: a request, or the answer to it.
 */
export type ProtocolLine =
  | (InitRequest & {
      effects?: never;
      state?: never;
      step?: never;
    })
  | (StepRequest & {
      effects?: never;
      init?: never;
      state?: never;
    })
  | (NodeAnswer & {
      init?: never;
      step?: never;
    });
/**
 * What a node does besides changing its state.
 */
export type NodeEffect =
  | (SendEffect & {
      type: 'send';
    })
  | (PersistRecord & {
      type: 'persist';
    })
  | (TimerRecord & {
      type: 'restartTimer' | 'stopTimer';
    })
  | (ApplyRecord & {
      type: 'apply';
    })
  | (AnswerRecord & {
      type: 'answer';
    });

/**
 * The first line: which run this is, and where it starts.
 */
export interface TraceHeader {
  format: 'raft-notebook-trace';
  /**
   * The version of this format.
   */
  version: 1;
  chapter: string;
  scenario: string;
  title: string;
  about: string;
  /**
   * There when the run was drawn from a seed.
   */
  seed?: number;
  /**
   * There when it shows the log of a real system, which no rules have made. Then the time of a step is a line of that log.
   */
  log?: true;
  /**
   * There when a variant of the chapter's rules ran it.
   */
  variant?: string;
  /**
   * There when a false claim about Raft, written as an edit of the chapter's rules, ran it.
   */
  myth?: string;
  /**
   * There when the chapter's rules ran it without one of them, without one condition of it, or with one as the chapter before had it.
   */
  without?: {
    rule: string;
    condition?: string;
    asBefore?: true;
    besides?: string;
  };
  /**
   * There when the nodes start from given states, not fresh.
   */
  given?: true;
  /**
   * There when the clocks of some nodes run too fast or too slow: their rates.
   */
  clockRates?: {
    [k: string]: number;
  };
  /**
   * @minItems 1
   */
  nodes: NodeName[];
  /**
   * The state in which each node starts.
   */
  initial: {
    [k: string]: NodeRecord;
  };
  /**
   * There when the author has given the reasons for a walkthrough.
   */
  story?: {
    /**
     * What is at stake, for a reader who knows nothing of the run. It may give away the end.
     */
    stake: string;
    /**
     * What to learn from it.
     */
    teaches: string;
  };
  /**
   * There when it matters where the nodes are: those of each data center.
   */
  sites?: NodeName[][];
  shows?: Shows;
  /**
   * There when the author has named the moments that matter, in their order. The first sets up the story.
   */
  turningPoints?: TurningPoint[];
  violation?: ViolationRecord;
  /**
   * There when a test has found something else at some steps. They become turning points, besides those that follow from what happens.
   */
  findings?: TurningPoint[];
  outcome: Outcome;
  /**
   * How many steps follow, so that a truncated file is noticed.
   */
  steps: number;
}
/**
 * A node's state, by the names of Figure 2.
 */
export interface NodeRecord {
  id: NodeName;
  peers: NodeName[] | OwnForm;
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /**
   * What only the node reads. It is kept, but never shown or judged.
   */
  $private?: unknown;
  currentTerm?: number | OwnForm;
  votedFor?: NodeName | null | OwnForm;
  log?: EntryRecord[] | CompactedLogRecord | OwnForm;
  snapshot?: SnapshotRecord | null | OwnForm;
  configuration?: ConfigurationRecord | OwnForm;
  commitIndex?: number | OwnForm;
  lastApplied?: number | OwnForm;
  [k: string]: unknown;
}
/**
 * One entry of a log; its index is its place, from 1.
 */
export interface EntryRecord {
  term: number;
  command: string;
  client?: ClientName;
  sequence?: Sequence;
  configuration?: ConfigurationRecord;
}
/**
 * A log whose entries up to lastIncludedIndex are discarded; the first that is left comes next.
 */
export interface CompactedLogRecord {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  entries: EntryRecord[];
}
/**
 * What stands for the entries that a log has discarded.
 */
export interface SnapshotRecord {
  /**
   * 0 when it stands for no entry, but tells who founded the cluster.
   */
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  configuration?: ConfigurationRecord;
  machine: {
    [k: string]: string;
  };
  sessions: {
    [k: string]: {
      sequence: number;
      result: string | null;
    };
  };
}
/**
 * What the pictures of a run draw or leave out, where that does not follow from what happens in it.
 */
export interface Shows {
  clients?: boolean;
  majorities?: boolean;
  /**
   * The nodes' quorums may not be majorities. So pictures and captions count votes and copies, but don't say whether those are enough.
   */
  countsOnly?: boolean;
  logs?: boolean;
  /**
   * What each state machine holds.
   */
  stores?: boolean;
  nextIndex?: boolean;
  /**
   * The entry that an AppendEntries names, and whether the follower has it.
   */
  consistencyCheck?: boolean;
  disks?: boolean;
  timers?: boolean;
  /**
   * Whether each follower hears from a leader.
   */
  contact?: boolean;
  leases?: boolean;
  members?: boolean;
}
/**
 * A moment that matters.
 */
export interface TurningPoint {
  /**
   * How many steps have happened.
   */
  step: number;
  /**
   * What has happened, as a heading.
   */
  title: string;
  /**
   * Why it has, or why it matters.
   */
  says: string;
  /**
   * How many steps earlier the event in the title happened. Without it, a diagram takes the last step that is not routine.
   */
  stepsAgo?: number;
  /**
   * The delivered messages that the text is about, for its picture to draw. `A>B` names the last one from A to B, and `RequestVote A>B` the last one of that type. Without it, the picture draws the one that arrived in the step of the title.
   */
  arrived?: string[];
  /**
   * The lost messages that the text is about, named like those that arrived. Without it, the picture draws those that were lost in this step, and in that of the title.
   */
  lost?: string[];
  /**
   * Messages in flight that the picture must not leave out as routine, named like those that arrived.
   */
  inFlight?: string[];
  /**
   * There for the moment that shows the idea of the run best.
   */
  main?: true;
}
/**
 * There when a check has found that the run breaks a property: the two facts that contradict each other.
 */
export interface ViolationRecord {
  property: string;
  paper: string;
  earlier: FactRecord;
  later: FactRecord;
}
/**
 * Something that was true after a step.
 */
export interface FactRecord {
  step: number;
  says: string;
}
/**
 * What holds when the run is over: a sentence, and the fields that show it.
 */
export interface Outcome {
  says: string;
  nodes: {
    [k: string]: {
      [k: string]: unknown;
    };
  };
  /**
   * The safety property that this run breaks, when it shows what is still broken.
   */
  violates?: string;
}
/**
 * One act of the world and, when a node handled an event, what the node did.
 */
export interface TraceStep {
  step: number;
  /**
   * Virtual milliseconds.
   */
  time: number;
  act: Act;
  /**
   * The id of the message that was delivered, dropped or duplicated.
   */
  message?: number;
  /**
   * The id of the duplicate.
   */
  copy?: number;
  node?: NodeName;
  event?: EventRecord;
  fired?: VerdictRecord[];
  effects?: EffectRecord[];
  /**
   * The fields of the node that changed, with their new values.
   */
  changed?: {
    [k: string]: unknown;
  };
  /**
   * There when a step stands for many events of a log: what has changed on other nodes since the step before.
   */
  others?: {
    [k: string]: {
      [k: string]: unknown;
    };
  };
  /**
   * The narrator's words.
   */
  note?: string;
  question?: Question;
  /**
   * There when the author says what becomes of the node's disk. If it stalls, the write of this step lasts until the node acts again, or one of the messages that it sent in this step moves.
   */
  disk?: 'stalls' | 'destroyed';
  /**
   * There when the step only leads up to what the run is about.
   */
  prologue?: true;
}
export interface DeliverAct {
  type: 'deliver';
  message: Address;
  crashAfter?: CrashAfter;
}
/**
 * A message named without its content: the nth oldest of a type between two nodes.
 */
export interface Address {
  type: string;
  from: NodeName;
  to: NodeName;
  nth?: number;
}
export interface LossAct {
  type: 'drop' | 'duplicate';
  message: Address;
}
export interface TimeoutAct {
  type: 'timeout';
  node: NodeName;
  timer: TimerName;
  /**
   * A reader timed out this node alone. The timer runs out at once, unless the node hears from a leader. Other nodes' election timers restart if they are about to run out.
   */
  alone?: true;
  crashAfter?: CrashAfter;
}
export interface RequestAct {
  type: 'request';
  node: NodeName;
  command: string;
  client?: ClientName;
  sequence?: Sequence;
  read?: Read;
  crashAfter?: CrashAfter;
}
export interface ChangeAct {
  type: 'change';
  node: NodeName;
  voters: NodeName[];
  crashAfter?: CrashAfter;
}
export interface TransferAct {
  type: 'transfer';
  node: NodeName;
  target: NodeName;
  crashAfter?: CrashAfter;
}
export interface PartitionAct {
  type: 'partition';
  groups: NodeName[][];
}
export interface CutAct {
  type: 'cut';
  from: NodeName;
  to: NodeName;
}
export interface HealAct {
  type: 'heal';
}
export interface NodeAct {
  type: 'crash';
  node: NodeName;
}
export interface RestartAct {
  type: 'restart';
  node: NodeName;
  /**
   * There if the disk is not as the crash left it. If it is lost, the node starts empty under its old name. If it is forced, an operator has appended an entry in a new term that makes the node the only voter.
   */
  disk?: 'lost' | 'forced';
}
/**
 * What the log of a real system shows, in words. The simulated cluster cannot do it.
 */
export interface ObservedAct {
  type: 'observed';
  says: string;
}
/**
 * A message with the fields of its type.
 */
export interface MessageRecord {
  type: string;
  from: NodeName;
  to: NodeName;
  term?: number | OwnForm;
  voteGranted?: boolean | OwnForm;
  success?: boolean | OwnForm;
  [k: string]: unknown;
}
export interface ElectionTimeoutRecord {
  type: 'ElectionTimeout';
}
export interface HeartbeatTimeoutRecord {
  type: 'HeartbeatTimeout';
}
export interface ContactTimeoutRecord {
  type: 'ContactTimeout';
}
export interface RequestRecord {
  type: 'ClientRequest';
  command: string;
  client?: ClientName;
  sequence?: Sequence;
  read?: Read;
}
export interface ChangeRecord {
  type: 'ChangeConfiguration';
  voters: readonly NodeName[];
}
export interface TransferRecord {
  type: 'TransferLeadership';
  target: NodeName;
}
/**
 * A rule that did something: it fired, or did something else because the named condition refused it.
 */
export interface VerdictRecord {
  rule: string;
  refused?: string;
}
export interface SendRecord {
  type: 'send';
  id: number;
  message: MessageRecord;
  /**
   * There when the link was cut.
   */
  lost?: true;
}
export interface PersistRecord {
  type: 'persist';
  fields: WriteRecord;
  /**
   * There when a crash before the next write undoes it.
   */
  lazily?: true;
}
/**
 * What is written to disk: fields with their values, and of the log what changes in it.
 */
export interface WriteRecord {
  currentTerm?: number | OwnForm;
  votedFor?: NodeName | null | OwnForm;
  snapshot?: SnapshotRecord | null | OwnForm;
  log?: LogWriteRecord | OwnForm;
  [k: string]: unknown;
}
/**
 * The log is cut after upTo; then it is discarded up to lastIncludedIndex; then the entries are written from an index on.
 */
export interface LogWriteRecord {
  upTo?: number;
  lastIncludedIndex?: number;
  lastIncludedTerm?: number;
  from?: number;
  entries?: EntryRecord[];
}
export interface TimerRecord {
  type: 'restartTimer' | 'stopTimer';
  timer: TimerName;
}
export interface ApplyRecord {
  type: 'apply';
  index: number;
  command: string;
}
export interface AnswerRecord {
  type: 'answer';
  command: string;
  applied: boolean;
  leaderId: string | null;
  client?: string;
  sequence?: number;
  /**
   * What the state machine gave back.
   */
  result?: string | null;
}
/**
 * Asked before the step is shown; the answer is revealed with it.
 */
export interface Question {
  asks: string;
  answer: string;
}
/**
 * A node starts.
 */
export interface InitRequest {
  init: {
    id: NodeName;
    /**
     * All other nodes of the cluster.
     */
    peers: NodeName[];
    /**
     * There after a crash: the fields that the node has on its disk.
     */
    saved?: {
      [k: string]: unknown;
    };
  };
}
/**
 * A node in this state handles this event.
 */
export interface StepRequest {
  step: {
    state: NodeRecord;
    event: EventRecord;
  };
}
/**
 * The new state of the node, and what else it does. The answer to init needs no effects.
 */
export interface NodeAnswer {
  state: NodeRecord;
  effects?: NodeEffect[];
}
export interface SendEffect {
  type: 'send';
  message: MessageRecord;
}
