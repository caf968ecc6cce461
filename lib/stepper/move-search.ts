// Finds the moves that a reader means by ordinary words: `kill a`, `partition a b`, or `x=5`.

import { parseFreeMove, formatSplitMove } from '../cluster/free-moves.ts';
import type { World } from '../cluster/world.ts';
import { islandsOf } from '../cluster/world.ts';
import type { NodeId } from '../node/contract.ts';
import { isRead, keyOf } from '../node/key-value.ts';
import type { PlayerTurn } from './interactive-run.ts';

export interface MoveChoice {
  readonly name: string;
  readonly says: string;
  /** Words that find it besides those for its verb. They depend on what the move does now. */
  readonly also?: readonly string[];
}

const splitting = ['split', 'partition'];
const isolating = ['isolate', 'disconnect', 'unplug'];
const reading = ['read', 'get', 'query'];
const electing = ['timeout', 'expire', 'timer', 'election', 'campaign'];

const synonyms: Readonly<Record<string, readonly string[]>> = {
  deliver: ['receive', 'arrive', 'send', 'message'],
  drop: ['lose', 'loss', 'lost', 'discard', 'message'],
  copy: ['duplicate', 'repeat', 'message'],
  talk: ['settle', 'exchange'],
  expire: electing,
  timeout: electing,
  heartbeat: ['heartbeats', 'ping', 'send'],
  ask: ['client', 'request', 'command', 'propose', 'send'],
  change: ['membership', 'voters', 'configuration', 'reconfigure'],
  transfer: ['handover', 'leadership'],
  crash: ['kill', 'stop', 'fail', 'down'],
  restart: ['start', 'recover', 'reboot', 'revive', 'up'],
  wipe: ['disk', 'erase'],
  cut: ['network'],
  heal: ['reconnect', 'connect', 'mend', 'repair', 'restore', 'fix', 'network'],
};

/** The words for a move that puts a node on another side, where it may be alone. */
export const keywordsForCut = (isAlone: boolean): string[] => [
  ...splitting,
  ...(isAlone ? isolating : []),
];

export const keywordsForCommand = (command: string): string[] =>
  isRead(command) ? reading : ['write', 'set', 'put'];

/** After the first word, these are no part of a move's name: `cut the link from a to b`. */
const fillers = 'the an to from and between on at by off out over node link network message'.split(
  ' ',
);

/** The moves whose names have a direction: first the node that something comes from, and then the one that it goes to. */
const directed = ['deliver', 'drop', 'copy', 'cut', 'transfer', 'heartbeat'];

/** After `a`, these show that it is no node: `kill a follower`. */
const nouns = 'leader follower candidate node link message heartbeat client'.split(' ');

const begins = (part: string, words: readonly string[]) =>
  words.some((word) => word.startsWith(part));

/** A typed word, and whether `from` or `to` stood before it. */
interface Part {
  readonly part: string;
  readonly end: 'from' | 'to' | undefined;
}

function partsOf(typed: string): Part[] {
  const [verb = '', ...all] = typed.trim().toLowerCase().split(/\s+/);
  const rest: Part[] = [];
  let end: Part['end'];
  for (const word of all) {
    if (word === 'from' || word === 'to') end = word;
    if (fillers.includes(word)) continue;
    rest.push({ part: word, end });
    end = undefined;
  }
  if (verb.length > 1 && 'talk'.startsWith(verb)) rest.sort((a, b) => a.part.localeCompare(b.part));
  return [{ part: verb, end: undefined }, ...rest];
}

/** The words of a move, without regard to case or to the order of those who talk. */
export const tokenizeMove = (name: string): string[] => partsOf(name).map(({ part }) => part);

/** Each further node doubles the number of groups. */
const mostForGroups = 9;

/** Every group that has some of the nodes but not all, the smallest first. */
export function listNodeSubsets(nodes: readonly NodeId[]): NodeId[][] {
  if (nodes.length > mostForGroups) return [];
  const groups = nodes.reduce<NodeId[][]>(
    (some, node) => [...some, ...some.map((group) => [...group, node])],
    [[]],
  );
  return groups.slice(1, -1).sort((a, b) => a.length - b.length);
}

const nodeNamed = ({ nodes }: World, word: string) =>
  nodes.find((node) => node.toLowerCase() === word.toLowerCase());

/** Leaves out each `a` that is an article. Right after another node, as in `cut b a link`, it is none. */
function withoutArticles(world: World, text: string): string {
  const things = [...nouns, ...world.inFlight.map(({ message }) => message.type.toLowerCase())];
  const words = text.trim().split(/\s+/);
  const isArticle = (word: string, at: number) =>
    word.toLowerCase() === 'a' &&
    things.includes(words[at + 1]?.toLowerCase() ?? '') &&
    !nodeNamed(world, words[at - 1] ?? '');
  return words.filter((word, at) => !isArticle(word, at)).join(' ');
}

/** What the typed words can mean, the likeliest first: some of the listed choices, and moves that are in no list. */
export function searchMoves(
  turn: PlayerTurn,
  listed: readonly MoveChoice[],
  text: string,
): MoveChoice[] {
  const { world } = turn;
  const typed = withoutArticles(world, text);
  if (typed === '') return [...listed];
  const parts = partsOf(typed);
  const { command, others } = commandIn(world, typed);
  const unlisted = [...requests(turn, 'x?'), ...linkCuts(turn)];
  const withCommand =
    command === undefined
      ? []
      : [...requests(turn, command), ...listed.filter(({ name }) => name.endsWith(` ${command}`))];
  const asked = fitting(world, withCommand, partsOf(`ask ${others}`));
  const found = [
    // `ask a x` may be the beginning of a listed command, but `x=1` must not become `x=10`.
    ...(keyOf(command ?? '') === undefined ? [] : asked),
    ...fitting(world, [...listed, ...unlisted], parts),
    ...asked,
    ...splitsFor(world, typed).flatMap((sides) => offer(turn, formatSplitMove(sides))),
  ];
  return [...new Map(found.map((choice) => [choice.name, choice])).values()];
}

/** The choices that have words with these beginnings, in this order: `del a b` finds `deliver RequestVote A B`. */
function fitting(
  world: World,
  choices: readonly MoveChoice[],
  parts: readonly Part[],
): MoveChoice[] {
  const wanted = parts.map(({ part, end }, place) => {
    // After the verb, `a` is the node A and not AppendEntries.
    const isNode = place > 0 && nodeNamed(world, part) !== undefined;
    const inRole = world.nodes
      .filter((node) => world.states[node]?.role === part)
      .map((node) => node.toLowerCase());
    const fits = (word: string) =>
      isNode ? word === part : word.startsWith(part) || inRole.includes(word);
    return { part, isNode, fits, end: isNode || inRole.length > 0 ? end : undefined };
  });
  const ranked = choices.flatMap((choice) => {
    const words = tokenizeMove(choice.name);
    const [verb = ''] = words;
    const otherVerbs = [verb, ...(synonyms[verb] ?? []), ...(choice.also ?? [])];
    let next = 0;
    let guesses = 0;
    const [from = '', to = ''] = words.filter((word) => nodeNamed(world, word));
    for (const { part, isNode, fits, end } of wanted) {
      if (end && directed.includes(verb)) {
        if (fits({ from, to }[end])) continue;
        return [];
      }
      const at = words.findIndex((word, index) => index >= next && fits(word));
      if (at >= 0) next = at + 1;
      else if (!isNode && begins(part, otherVerbs)) guesses++;
      else return [];
    }
    // Enter after `ta a b` must not let the others talk, too.
    const isWhole = parts.length > 1 && verb !== 'ask' && words.length === parts.length;
    return { choice, guesses, isWhole };
  });
  return ranked
    .sort((a, b) => Number(b.isWhole) - Number(a.isWhole) || a.guesses - b.guesses)
    .map(({ choice }) => choice);
}

function offer(
  { world, powers }: PlayerTurn,
  name: string,
  also: readonly string[] = [],
): MoveChoice[] {
  const move = parseFreeMove(world, powers.free ?? [], name);
  return move ? [{ name, says: move.says, also }] : [];
}

function linkCuts(turn: PlayerTurn): MoveChoice[] {
  const { nodes } = turn.world;
  return nodes
    .flatMap((from) => nodes.flatMap((to) => [`cut ${from} ${to}`, `cut ${from} ${to} both`]))
    .flatMap((name) => offer(turn, name, ['link', 'break', 'block', 'disconnect']));
}

/** The command as it was typed, and the words around it: `write x=5 to b`, `read y`, or `ask b anything`. */
function commandIn(world: World, typed: string): { command?: string; others: string } {
  const text = typed
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/ ?(\+?=) ?/g, '$1');
  const [command] = /\S+(=\S+( if \S+)?|\?)/.exec(text) ?? [];
  if (command !== undefined) return { command, others: text.replace(command, '') };
  const [verb = '', second = '', ...rest] = text.split(' ');
  if (
    ['ask', 'propose'].includes(verb.toLowerCase()) &&
    nodeNamed(world, second) &&
    rest.length > 0
  ) {
    return { command: rest.join(' '), others: second };
  }
  const notKeys = ['', ...fillers, 'leader', 'follower', 'index', 'lease'];
  const isKey = !nodeNamed(world, second) && !notKeys.includes(second);
  return reading.includes(verb.toLowerCase()) && isKey
    ? { command: `${second}?`, others: rest.join(' ') }
    : { others: text };
}

/** A command to each node, the leaders first. */
function requests(turn: PlayerTurn, command: string): MoveChoice[] {
  const { nodes, states } = turn.world;
  const leads = (node: NodeId) => Number(states[node]?.role === 'leader');
  const waysAt = (node: NodeId) => {
    if (!isRead(command)) return [''];
    const state = states[node] ?? {};
    // A read through the log comes last, because only a client with a session is told its value.
    if ('waitingReads' in state) return [' by index', ' by lease', ''];
    return 'machine' in state ? [''] : [];
  };
  return [...nodes]
    .sort((a, b) => leads(b) - leads(a))
    .flatMap((node) => waysAt(node).map((way) => `ask ${node} ${command}${way}`))
    .flatMap((name) => offer(turn, name, keywordsForCommand(command)));
}

/** The sides for `split a b`, `split a b | c`, `split ab cd`, or `isolate a`. Without nodes, every split in two. */
function splitsFor(world: World, typed: string): NodeId[][][] {
  const [verb = '', ...words] = tokenizeMove(typed.replace(/ (from|vs|against) /gi, ' | '));
  const { nodes } = world;
  const isolates = begins(verb, isolating);
  if (!isolates && !begins(verb, splitting)) return [];
  const withRest = (sides: NodeId[][]) => {
    const rest = (isolates ? islandsOf(world) : [nodes]).map((side) =>
      side.filter((node) => !sides.flat().includes(node)),
    );
    return [...sides, ...rest].filter(({ length }) => length > 0);
  };
  if (words.length > 0) return [withRest(sidesIn(world, words))];
  if (isolates) return nodes.map((node) => withRest([[node]]));
  const half = nodes.length / 2;
  return listNodeSubsets(nodes)
    .filter((side) => side.length < half || (side.length === half && side[0] === nodes[0]))
    .map((side) => withRest([side]));
}

function sidesIn(world: World, words: readonly string[]): NodeId[][] {
  const nodeOf = (word: string) => nodeNamed(world, word) ?? word;
  return words
    .join(' ')
    .split(/[|/]/)
    .flatMap((text) => {
      const side = text.split(/[ ,]/).filter((word) => word !== '');
      return side.every((word) => nodeNamed(world, word))
        ? [side.map(nodeOf)]
        : side.map((letters) => letters.split('').map(nodeOf));
    });
}
