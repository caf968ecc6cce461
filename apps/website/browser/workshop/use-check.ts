// Checks an exercise after each pause in the typing, and at once on Ctrl+S. A change cancels the check before it.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { ExplainedCompilerError } from '../../../../lib/grader/compiler-errors/mistakes.ts';
import { onStorageChange } from '../platform/storage.ts';
import type { WorkshopVerdict } from './checker.ts';
import { ExerciseChecker } from './checker.ts';
import { listEarlierChapters } from './earlier-exercises.ts';
import type { ExerciseData } from './exercise-data.ts';
import { exerciseStorageKey } from './exercise-files.ts';

export const typingPauseMs = 400;

interface Options {
  readonly assignments: readonly [Assignment, ...Assignment[]];
  readonly file: string;
  readonly textNow: () => string;
  /** The type errors are known before any verdict. */
  readonly underline: (mistakes: readonly ExplainedCompilerError[]) => void;
  readonly say: (verdict: WorkshopVerdict) => void;
}

export function useExerciseCheck(options: Options) {
  const { assignments, file } = options;
  const current = useRef(options);
  current.current = options;
  const [data, setData] = useState<ExerciseData>();
  // Whether every stage of the check has ended. Tests wait for that, whatever the verdict says.
  const [isFinal, setFinal] = useState(false);
  const { checker, checkAfter } = useMemo(() => {
    const checker = new ExerciseChecker(assignments, file);
    let latest = new AbortController();
    let timer: number | undefined;
    const judge = async (text: string, { signal }: AbortController) => {
      const tell = (next: WorkshopVerdict) => {
        if (!signal.aborted) current.current.say(next);
      };
      let mistakes: readonly ExplainedCompilerError[] = [];
      try {
        const checked = await checker.check(text);
        if (signal.aborted) return;
        mistakes = checked.mistakes;
        current.current.underline(mistakes);
        tell(await checker.judge(text, checked, signal, tell));
      } catch (error) {
        const message = error instanceof Error ? error.message : String(error);
        tell({ kind: 'error', message, mistakes });
      }
      if (!signal.aborted) setFinal(true);
    };
    const checkAfter = (delayMs: number) => {
      setFinal(false);
      latest.abort();
      latest = new AbortController();
      clearTimeout(timer);
      timer = window.setTimeout(() => void judge(current.current.textNow(), latest), delayMs);
    };
    return { checker, checkAfter };
  }, []);

  useEffect(() => {
    // If this fails, the verdict says so.
    checker.data.then(setData, () => undefined);
    checkAfter(0);
    for (const { name } of listEarlierChapters(assignments[0])) {
      onStorageChange(exerciseStorageKey(name), () => checkAfter(typingPauseMs));
    }
    document.addEventListener('keydown', (event) => {
      const { ctrlKey, metaKey, altKey, shiftKey, key } = event;
      if (!(ctrlKey || metaKey) || altKey || shiftKey || key.toLowerCase() !== 's') return;
      event.preventDefault();
      checkAfter(0);
    });
  }, []);

  return { checker, checkAfter, data, isFinal };
}
