// The rule that a student is writing: the lesson's words for it, what it needs, its hints, and the way to the other rules.

import { useState } from 'preact/hooks';
import type { Gap } from '../../lib/exercise/gaps.ts';
import { chapterNumber } from '../../lib/scenario/files.ts';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import type { Lesson } from './exercise-data.ts';

interface Props {
  readonly chapter: Chapter;
  readonly gaps: readonly Gap[];
  readonly gap: Gap;
  readonly lesson: Lesson | undefined;
  /** The rules that are still to be written. */
  readonly todos: ReadonlyMap<string, number>;
  readonly choose: (rule: string) => void;
}

export function Task({ chapter, gaps, gap: { rule, hint }, lesson, todos, choose }: Props) {
  const [opened, setOpened] = useState<Readonly<Record<string, number>>>({});
  const names = gaps.map((each) => each.rule.name);
  const count = opened[rule.name] ?? 0;
  return (
    <>
      <p class="quiet">
        Chapter {chapterNumber(chapter.name)} · rule {names.indexOf(rule.name) + 1} of{' '}
        {names.length}
      </p>
      <nav class="dots" aria-label="Rules">
        {names.map((name) => (
          <button
            key={name}
            type="button"
            class={todos.has(name) ? '' : 'written'}
            title={name}
            aria-label={todos.has(name) ? name : `${name}, written`}
            aria-current={name === rule.name}
            onClick={() => choose(name)}
          />
        ))}
      </nav>
      <h2>{rule.name}</h2>
      <p>
        <b>{rule.says}</b>
      </p>
      {lesson && (
        <>
          <div dangerouslySetInnerHTML={{ __html: lesson.html }} />
          <p>
            <a href={`index.html#${lesson.anchor}`}>Read this in the lesson</a>
          </p>
          {lesson.uses.length > 0 && (
            <p class="uses">
              <span class="quiet">You can use</span>
              {lesson.uses.map((each) => (
                <code key={each}>{each}</code>
              ))}
            </p>
          )}
        </>
      )}
      <div aria-live="polite">
        {hint.slice(0, count).map((each) => (
          <p key={each} class="hint">
            {each}
          </p>
        ))}
      </div>
      {count < hint.length && (
        <button
          type="button"
          onClick={({ currentTarget: { parentElement: pane } }) => {
            setOpened({ ...opened, [rule.name]: count + 1 });
            requestAnimationFrame(() => pane?.scrollTo({ top: pane.scrollHeight }));
          }}
        >
          {count === 0 ? 'Hint' : 'Another hint'}
        </button>
      )}
    </>
  );
}
