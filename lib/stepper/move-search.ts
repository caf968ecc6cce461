// Finds the moves that a reader means by ordinary words, such as `kill a` or `x=5`. A move is
// something that the reader makes happen in the simulated cluster. Its name starts with a verb, as
// in `crash A` or `deliver RequestVote A B`. The menu lists most moves. But there are too many
// client commands, link cuts, and partitions to list, so those are built here from the input.

import { parseFreeMove, formatSplitMove } from '../cluster/free-moves.ts';
import type { World } from '../cluster/world.ts';
import { islandsOf } from '../cluster/world.ts';
import type { NodeId } from '../node/contract.ts';
import { isRead, keyOf } from '../node/key-value.ts';
import type { PlayerTurn } from './interactive-run.ts';

export interface MoveChoice {
  readonly name: string;
  /** The description that the menu shows. */
  readonly says: string;
  /** Keywords besides the synonyms of the verb. They depend on what the move would do right now. */
  readonly also?: readonly string[];
}

const splitVerbs = ['split', 'partition'];
const isolateVerbs = ['isolate', 'disconnect', 'unplug'];
const readVerbs = ['read', 'get', 'query'];
const electionKeywords = ['timeout', 'expire', 'timer', 'election', 'campaign'];

const synonymsByVerb: Readonly<Record<string, readonly string[]>> = {
  deliver: ['receive', 'arrive', 'send', 'message'],
  drop: ['lose', 'loss', 'lost', 'discard', 'message'],
  copy: ['duplicate', 'repeat', 'message'],
  talk: ['settle', 'exchange'],
  expire: electionKeywords,
  timeout: electionKeywords,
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

/** The keywords for a move that puts a node on another side of a partition, perhaps alone. */
export const keywordsForCut = (isAlone: boolean): string[] => [
  ...splitVerbs,
  ...(isAlone ? isolateVerbs : []),
];

export const keywordsForCommand = (command: string): string[] =>
  isRead(command) ? readVerbs : ['write', 'set', 'put'];

/** These words are ignored after the verb, so `cut the link from a to b` has three tokens. */
const fillers = 'the an to from and between on at by off out over node link network message'.split(
  ' ',
);

/** The names of these moves have the source node first, and then the target, if there is one. */
const directedVerbs = ['deliver', 'drop', 'copy', 'cut', 'transfer', 'heartbeat'];

/** Before one of these nouns, `a` is an article and not the node A: `kill a follower`. */
const nouns = 'leader follower candidate node link message heartbeat client'.split(' ');

/** Returns the moves that the text can mean, listed or not, with the likeliest first. */
export function searchMoves(
  turn: PlayerTurn,
  listed: readonly MoveChoice[],
  text: string,
): MoveChoice[] {
  const { world } = turn;
  const input = removeArticles(world, text);
  if (input === '') return [...listed];

  // The input is tried in three ways. First, it may abbreviate a move's name. A read of the key x
  // (`x?`) is among the names, so that a bare `read` finds something.
  const unlisted = [...listRequests(turn, 'x?'), ...listLinkCuts(turn)];
  const byName = rankMatches(world, [...listed, ...unlisted], parseTokens(input));

  // Second, it may contain a client's command. The other words then choose the node to ask.
  const { command, otherWords } = extractCommand(world, input);
  const requests =
    command === undefined
      ? []
      : [
          ...listRequests(turn, command),
          ...listed.filter(({ name }) => name.endsWith(` ${command}`)),
        ];
  const byCommand = rankMatches(world, requests, parseTokens(`ask ${otherWords}`));

  // Third, it may describe a partition.
  const splits = listSplits(world, input).flatMap((sides) =>
    offerIfPossible(turn, formatSplitMove(sides)),
  );

  // A complete command (one whose key can be parsed) comes first, so that `x=1` does not become a
  // listed `x=10`. But `ask a x` may be just the beginning of a listed command.
  const isCompleteCommand = keyOf(command ?? '') !== undefined;
  const leading = isCompleteCommand ? byCommand : [];
  const matches = [...leading, ...byName, ...byCommand, ...splits];

  // A move that was found twice keeps its first position.
  return [...new Map(matches.map((choice) => [choice.name, choice])).values()];
}

const isPrefixOfAny = (prefix: string, words: readonly string[]) =>
  words.some((word) => word.startsWith(prefix));

const findNode = ({ nodes }: World, word: string) =>
  nodes.find((node) => node.toLowerCase() === word.toLowerCase());

/** Removes each `a` that is an article. Right after a node, as in `cut b a link`, it is a node. */
function removeArticles(world: World, text: string): string {
  const allNouns = [...nouns, ...world.inFlight.map(({ message }) => message.type.toLowerCase())];
  const words = text.trim().split(/\s+/);
  const isArticle = (word: string, position: number) =>
    word.toLowerCase() === 'a' &&
    allNouns.includes(words[position + 1]?.toLowerCase() ?? '') &&
    !findNode(world, words[position - 1] ?? '');
  return words.filter((word, position) => !isArticle(word, position)).join(' ');
}

/** A word in lower case, and whether `from` or `to` stood before it. */
interface Token {
  readonly text: string;
  readonly direction: 'from' | 'to' | undefined;
}

function parseTokens(input: string): Token[] {
  const [verb = '', ...words] = input.trim().toLowerCase().split(/\s+/);

  const operands: Token[] = [];
  let direction: Token['direction'];
  for (const word of words) {
    if (word === 'from' || word === 'to') direction = word;
    if (fillers.includes(word)) continue;

    operands.push({ text: word, direction });
    direction = undefined;
  }

  // `talk b a` is the same move as `talk a b`. A lone `t` might also begin `timeout` or `transfer`.
  const isTalk = verb.length > 1 && 'talk'.startsWith(verb);
  if (isTalk) operands.sort((a, b) => a.text.localeCompare(b.text));
  return [{ text: verb, direction: undefined }, ...operands];
}

/** Splits a move's name into lowercase words without fillers. The nodes of a talk are sorted. */
export const tokenizeMove = (name: string): string[] => parseTokens(name).map(({ text }) => text);

/** A token of the input, ready to be compared with the words of a move's name. */
interface Pattern extends Token {
  readonly isNode: boolean;
  readonly matches: (word: string) => boolean;
}

/** Returns the choices that match, the best first. `del a b` matches `deliver RequestVote A B`. */
function rankMatches(
  world: World,
  choices: readonly MoveChoice[],
  tokens: readonly Token[],
): MoveChoice[] {
  const patterns = tokens.map((token, position) => buildPattern(world, token, position));

  const matches: { choice: MoveChoice; guesses: number; isComplete: boolean }[] = [];
  for (const choice of choices) {
    const words = tokenizeMove(choice.name);
    const guesses = countGuesses(world, patterns, words, choice.also ?? []);
    if (guesses === undefined) continue;

    // A name with as many words as the input wins, so `ta a b` is `talk A B`, not `talk A B C`.
    // That says nothing for a lone verb. Requests are exempt, too, and so keep their given order.
    const isComplete = tokens.length > 1 && words[0] !== 'ask' && words.length === tokens.length;
    matches.push({ choice, guesses, isComplete });
  }

  return matches
    .sort((a, b) => Number(b.isComplete) - Number(a.isComplete) || a.guesses - b.guesses)
    .map(({ choice }) => choice);
}

/** A token matches a word that it begins. A role, such as `leader`, also matches its nodes. */
function buildPattern(world: World, { text, direction }: Token, position: number): Pattern {
  // After the verb, `a` is the node A, and not the beginning of AppendEntries.
  const isNode = position > 0 && findNode(world, text) !== undefined;
  const nodesInRole = world.nodes
    .filter((node) => world.states[node]?.role === text)
    .map((node) => node.toLowerCase());
  const matches = (word: string) =>
    isNode ? word === text : word.startsWith(text) || nodesInRole.includes(word);

  const canHaveDirection = isNode || nodesInRole.length > 0;
  return { text, isNode, matches, direction: canHaveDirection ? direction : undefined };
}

/**
 * Matches the patterns, in order, with the words of a move's name. Returns how many of them match
 * only by a guess, such as a synonym of the verb, or undefined if a pattern does not match at all.
 */
function countGuesses(
  world: World,
  patterns: readonly Pattern[],
  words: readonly string[],
  extraKeywords: readonly string[],
): number | undefined {
  const [verb = ''] = words;
  const keywords = [verb, ...(synonymsByVerb[verb] ?? []), ...extraKeywords];
  const [source = '', target = ''] = words.filter((word) => findNode(world, word));

  let searchStart = 0;
  let guesses = 0;
  for (const { text, isNode, matches, direction } of patterns) {
    // With a direction, the order doesn't matter: `drop to b from a`.
    if (direction && directedVerbs.includes(verb)) {
      if (matches(direction === 'from' ? source : target)) continue;
      return undefined;
    }

    const position = words.findIndex((word, index) => index >= searchStart && matches(word));
    if (position >= 0) searchStart = position + 1;
    else if (!isNode && isPrefixOfAny(text, keywords)) guesses++;
    else return undefined;
  }
  return guesses;
}

/** Returns a choice for an unlisted move, or none if the move is not allowed or not possible. */
function offerIfPossible(
  { world, powers }: PlayerTurn,
  name: string,
  keywords: readonly string[] = [],
): MoveChoice[] {
  const move = parseFreeMove(world, powers.free ?? [], name);
  return move ? [{ name, says: move.says, also: keywords }] : [];
}

function listLinkCuts(turn: PlayerTurn): MoveChoice[] {
  const { nodes } = turn.world;
  return nodes
    .flatMap((from) => nodes.flatMap((to) => [`cut ${from} ${to}`, `cut ${from} ${to} both`]))
    .flatMap((name) => offerIfPossible(turn, name, ['link', 'break', 'block', 'disconnect']));
}

/** Separates a client's command, if the input has one, from the words around it. */
function extractCommand(world: World, input: string): { command?: string; otherWords: string } {
  // `x = 5` becomes `x=5`, and `x += 5` becomes `x+=5`.
  const text = input
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/ ?(\+?=) ?/g, '$1');

  // These commands are recognized anywhere, as in `write x=5 to b`: `x=5`, `x=5 if 4`, and `x?`.
  const [command] = /\S+(=\S+( if \S+)?|\?)/.exec(text) ?? [];
  if (command !== undefined) return { command, otherWords: text.replace(command, '') };

  // In `ask b anything`, all that follows the node is the command.
  const [verb = '', second = '', ...rest] = text.split(' ');
  const isAsk = ['ask', 'propose'].includes(verb.toLowerCase());
  if (isAsk && findNode(world, second) && rest.length > 0) {
    return { command: rest.join(' '), otherWords: second };
  }

  // `read y` means the command `y?`, but `read leader` names no key.
  const notKeys = ['', ...fillers, 'leader', 'follower', 'index', 'lease'];
  const isKey = !findNode(world, second) && !notKeys.includes(second);
  if (readVerbs.includes(verb.toLowerCase()) && isKey) {
    return { command: `${second}?`, otherWords: rest.join(' ') };
  }
  return { otherWords: text };
}

/** Lists the moves that send a command to each node, with the leaders first. */
function listRequests(turn: PlayerTurn, command: string): MoveChoice[] {
  const { nodes, states } = turn.world;
  const leaderRank = (node: NodeId) => Number(states[node]?.role === 'leader');

  // A suffix says how a read is served, and the empty suffix sends a command through the log. A
  // node with `waitingReads` can also bypass the log, and one without a state `machine` can't read.
  const listSuffixes = (node: NodeId) => {
    if (!isRead(command)) return [''];

    // A read through the log comes last, because only a client with a session is told its value.
    const state = states[node] ?? {};
    if ('waitingReads' in state) return [' by index', ' by lease', ''];
    return 'machine' in state ? [''] : [];
  };

  return [...nodes]
    .sort((a, b) => leaderRank(b) - leaderRank(a))
    .flatMap((node) => listSuffixes(node).map((suffix) => `ask ${node} ${command}${suffix}`))
    .flatMap((name) => offerIfPossible(turn, name, keywordsForCommand(command)));
}

/** The sides of a network partition. */
type Split = NodeId[][];

/**
 * Lists the partitions that an input such as `split a b | c` or `isolate a` can mean. Without any
 * nodes, `split` means every split in two, and `isolate` means each node in turn.
 */
function listSplits(world: World, input: string): Split[] {
  const [verb = '', ...words] = tokenizeMove(input.replace(/ (from|vs|against) /gi, ' | '));
  const { nodes } = world;
  const isolates = isPrefixOfAny(verb, isolateVerbs);
  if (!isolates && !isPrefixOfAny(verb, splitVerbs)) return [];

  // After `isolate`, the other nodes keep their current sides. After `split`, they form one side.
  const addOtherNodes = (sides: Split): Split => {
    const otherSides = (isolates ? islandsOf(world) : [nodes]).map((side) =>
      side.filter((node) => !sides.flat().includes(node)),
    );
    return [...sides, ...otherSides].filter(({ length }) => length > 0);
  };
  if (words.length > 0) return [addOtherNodes(parseSides(world, words))];
  if (isolates) return nodes.map((node) => addOtherNodes([[node]]));

  // To list each split only once, take its smaller side, or the half that has the first node.
  const half = nodes.length / 2;
  return listNodeSubsets(nodes)
    .filter((side) => side.length < half || (side.length === half && side[0] === nodes[0]))
    .map((side) => addOtherNodes([side]));
}

/** Parses `a b | c d`, `a,b/c,d`, or `ab cd`. All of them mean the sides [A, B] and [C, D]. */
function parseSides(world: World, words: readonly string[]): Split {
  const toNodeId = (word: string) => findNode(world, word) ?? word;

  const sides: Split = [];
  for (const section of words.join(' ').split(/[|/]/)) {
    const names = section.split(/[ ,]/).filter((name) => name !== '');

    // Either the section is one side, with a node for each word, or each word is a side.
    if (names.every((name) => findNode(world, name))) sides.push(names.map(toNodeId));
    else sides.push(...names.map((letters) => letters.split('').map(toNodeId)));
  }
  return sides;
}

/** Each further node doubles the number of subsets. */
const maxNodesForSubsets = 9;

/** Lists every group with some of the nodes but not all, the smallest first. */
export function listNodeSubsets(nodes: readonly NodeId[]): NodeId[][] {
  if (nodes.length > maxNodesForSubsets) return [];

  const subsets: NodeId[][] = [[]];
  for (const node of nodes) subsets.push(...subsets.map((subset) => [...subset, node]));

  // The first subset is empty, and the last one has every node.
  return subsets.slice(1, -1).sort((a, b) => a.length - b.length);
}
