// The list of what can happen next: its moves, which of them the typed words mean, and its lines.

import type { Move } from '../cluster/moves.ts';
import { movesIn, nextAmong, talkOf } from '../cluster/moves.ts';
import type { World } from '../cluster/world.ts';
import type { NodeId } from '../node/contract.ts';
import { padded, styled } from '../terminal/text.ts';
import { contentOf, list, sayFields, sayId } from '../trace/words.ts';
import type { Turn } from './stage.ts';

export interface Choice {
  readonly name: string;
  readonly says: string;
}

export interface Menu {
  readonly turn: Turn;
  readonly typed: string;
  /** An index among the choices that match what is typed. */
  readonly chosen: number;
}

/** The usual moves come first, and the many smaller groups that could talk come last. */
export function choicesOf({ world, powers }: Turn): Choice[] {
  const moves = movesIn(world, powers);
  const those = (...types: Move['act']['type'][]) =>
    moves
      .filter(({ act }) => types.includes(act.type))
      .map((move) => ({ name: move.name, says: sayMove(world, move) }));
  const talks = groupsOf(world.nodes)
    .filter((group) => nextAmong(world, group))
    .map((group) => ({ name: talkOf(group), says: `${list(group)} talk until they are quiet` }));
  return [
    ...those('deliver'),
    ...talks.slice(0, 1),
    ...those('timeout'),
    ...those('request', 'change', 'transfer'),
    ...those('crash', 'restart'),
    ...those('partition', 'cut', 'heal'),
    ...those('drop'),
    ...those('duplicate'),
    ...talks.slice(1),
  ];
}

function sayMove({ inFlight }: World, { on, label, act }: Move): string {
  if (act.type === 'heal')
    return on === undefined ? 'Restore every link' : `Undo the cut: ${on} reaches everybody again`;
  const flying = inFlight.find(({ id }) => id === on);
  return flying ? `${sayId(flying.id)} ${sayFields(contentOf(flying.message), true)}` : label;
}

/** Each further node doubles the number of groups. */
const mostForGroups = 9;

/** Every group of two or more nodes: all of them first, and then the smallest. */
function groupsOf(nodes: readonly NodeId[]): (readonly NodeId[])[] {
  if (nodes.length > mostForGroups) return [nodes];
  const groups = nodes.reduce<NodeId[][]>(
    (some, node) => [...some, ...some.map((group) => [...group, node])],
    [[]],
  );
  const smaller = groups.filter(({ length }) => length > 1 && length < nodes.length);
  return [nodes, ...smaller.sort((a, b) => a.length - b.length)];
}

/** The words of a move, without regard to case or to the order of those who talk. */
function wordsOf(name: string): string[] {
  const [verb = '', ...rest] = name.trim().toLowerCase().split(/\s+/);
  return [verb, ...(verb.length > 1 && 'talk'.startsWith(verb) ? rest.sort() : rest)];
}

export const isNamed = (typed: string, { name }: Choice): boolean =>
  wordsOf(typed).join(' ') === wordsOf(name).join(' ');

/** A reader who types `timeout` finds the move that is labeled "Time out", whichever it is. */
const spellingsOf = (word: string) => (word === 'expire' ? [word, 'timeout'] : [word]);

/** The choices that have words with these beginnings, in this order: `del a b` finds `deliver RequestVote A B`. */
export function matching({ turn, typed }: Pick<Menu, 'turn' | 'typed'>): Choice[] {
  const nodes = turn.world.nodes.map((node) => node.toLowerCase());
  const parts = wordsOf(typed);
  const found = choicesOf(turn).filter(({ name }) => {
    const words = wordsOf(name);
    let next = 0;
    return parts.every((part, place) => {
      // After the verb, `a` is the node A and not AppendEntries.
      const isNode = place > 0 && nodes.includes(part);
      const fits = (word: string) =>
        isNode ? word === part : spellingsOf(word).some((each) => each.startsWith(part));
      next = words.findIndex((word, at) => at >= next && fits(word)) + 1;
      return next > 0;
    });
  });
  // Enter after `ta a b` must not let the others talk, too.
  const isWhole = ({ name }: Choice) => Number(wordsOf(name).length === parts.length);
  return parts.length > 1 ? found.sort((a, b) => isWhole(b) - isWhole(a)) : found;
}

/** The menu after a key that types or chooses. */
export function pressInMenu(menu: Menu, key: string): Menu {
  const { typed, chosen } = menu;
  if (key === 'backspace') return { ...menu, typed: typed.slice(0, -1), chosen: 0 };
  if (key.length === 1) return { ...menu, typed: (typed + key).slice(0, 60), chosen: 0 };
  const count = Math.max(1, matching(menu).length);
  if (key === 'down') return { ...menu, chosen: (chosen + 1) % count };
  return key === 'up' ? { ...menu, chosen: (chosen + count - 1) % count } : menu;
}

/** A line for each choice, with the descriptions in a column. */
export function choiceLines(choices: readonly Choice[]): string[] {
  const width = Math.max(...choices.map(({ name }) => name.length));
  return choices.map(({ name, says }) => `${padded(name, width)}  ${styled('quiet', says)}`);
}

/** A heading, and as many choices around the chosen one as fit into these rows. */
export function menuLines(menu: Menu, rows: number): string[] {
  const choices = matching(menu);
  if (choices.length === 0)
    return ['No move that is possible now matches that. Backspace deletes a letter.'];
  const room = rows - 1;
  const top = Math.max(0, Math.min(menu.chosen - Math.floor(room / 2), choices.length - room));
  const lines = choiceLines(choices).map((line, index) =>
    index === menu.chosen ? styled('accent', `> ${line}`) : `  ${line}`,
  );
  const place = styled('quiet', `${menu.chosen + 1} of ${choices.length}`);
  return [`${styled('strong', 'What happens next?')}  ${place}`, ...lines.slice(top, top + room)];
}
