// Says beside an exercise what is wrong or missing, which rules are still ours, and what to do next.

import { useState } from 'preact/hooks';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import { gapsOf, lineOf, todosIn } from '../../lib/exercise/gaps.ts';
import type { Judged } from './judge.ts';
import type { TypeMistake } from './types.ts';

export type Verdict =
  | { readonly kind: 'working' }
  /** Every rule is still to be written, so there is nothing to judge. */
  | { readonly kind: 'untouched' }
  | { readonly kind: 'types'; readonly mistakes: readonly TypeMistake[] }
  | {
      readonly kind: 'judged';
      readonly judged: Judged;
      readonly program: string;
      readonly mistakes: readonly TypeMistake[];
    }
  | { readonly kind: 'error'; readonly message: string };

interface Props {
  readonly chapter: Chapter;
  readonly text: string;
  readonly verdict: Verdict;
  readonly goTo: (line: number) => void;
  readonly showRun: (judged: Judged, program: string) => Promise<void>;
}

export function Says({ chapter, text, verdict, goTo, showRun }: Props) {
  const todos = todosIn(text, chapter.hints);
  const [next] = todos.keys();
  switch (verdict.kind) {
    case 'working':
      return <p class="quiet">Checking…</p>;
    case 'error':
      return <p class="violation">{verdict.message}</p>;
    case 'types':
      return <TypeErrors mistakes={verdict.mistakes} goTo={goTo} />;
    case 'untouched':
      return (
        <>
          <Task chapter={chapter} text={text} rule={next} goTo={goTo} />
          <p class="quiet">
            You can check each rule as soon as you have written it. Until then, ours stand in for
            the others.
          </p>
        </>
      );
    case 'judged': {
      const { judged, program, mistakes } = verdict;
      const failed = judged.results.filter(({ passed }) => !passed);
      const main = failed.find(({ isMain }) => isMain) ?? failed[0];
      return (
        <>
          <h2>
            {failed.length > 0
              ? `${failed.length} of ${judged.results.length} checks fail`
              : todos.size > 0
                ? 'Your rules pass every check so far.'
                : 'Solved. Every check passes.'}
          </h2>
          <TypeErrors mistakes={mistakes} goTo={goTo} />
          {main && (
            <p class="verdict">
              <strong>{main.verdict}</strong>
              {main.details}
            </p>
          )}
          {judged.run && (
            <p>
              <button type="button" class="main" onClick={() => void showRun(judged, program)}>
                Show the run that went wrong
              </button>
            </p>
          )}
          <ul class="checks">
            {failed.map(({ name }) => (
              <li key={name} class="broken">
                {name}
              </li>
            ))}
          </ul>
          {judged.notes.map((note) => (
            <p key={note} class="quiet">
              Note: {note}
            </p>
          ))}
          <Task chapter={chapter} text={text} rule={judged.rule ?? next} goTo={goTo} />
          {todos.size > 0 && (
            <p class="quiet">Still ours, until you write them: {[...todos.keys()].join(', ')}.</p>
          )}
        </>
      );
    }
  }
}

function TypeErrors({
  mistakes,
  goTo,
}: Pick<Props, 'goTo'> & { readonly mistakes: readonly TypeMistake[] }) {
  if (mistakes.length === 0) return null;
  return (
    <ul class="checks">
      {mistakes.map(({ line, message }) => (
        <li class="broken">
          <button type="button" class="link" onClick={() => goTo(line)}>
            line {line}
          </button>{' '}
          {message}
        </li>
      ))}
    </ul>
  );
}

interface TaskProps {
  readonly chapter: Chapter;
  readonly text: string;
  readonly rule: string | undefined;
  readonly goTo: (line: number) => void;
}

/** The rule to write or to fix, with its hints. */
function Task({ chapter, text, rule: name, goTo }: TaskProps) {
  const [open, setOpen] = useState<{ readonly rule: string; readonly count: number }>();
  const gap = gapsOf(chapter).find(({ rule }) => rule.name === name);
  if (!gap) return null;
  const { rule, hint } = gap;
  const todo = todosIn(text, chapter.hints).get(rule.name);
  const count = open?.rule === rule.name ? open.count : 0;
  return (
    <section class="next">
      <h2>
        {todo === undefined ? 'Look at' : 'Write'}{' '}
        <button type="button" class="link" onClick={() => goTo(todo ?? lineOf(rule.name, text))}>
          {rule.name}
        </button>
      </h2>
      <p>{rule.says}</p>
      {hint.slice(0, count).map((each) => (
        <p key={each} class="note">
          {each}
        </p>
      ))}
      {count < hint.length && (
        <button type="button" onClick={() => setOpen({ rule: rule.name, count: count + 1 })}>
          {count === 0 ? 'Hint' : 'Another hint'}
        </button>
      )}
    </section>
  );
}
