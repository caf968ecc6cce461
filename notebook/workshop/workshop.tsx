// The workshop: a chapter's exercise in an editor, the grader's verdict beside it, and the run that shows what is wrong.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { RaftNode } from '../../lib/node/contract.ts';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import { startingFrom } from '../../lib/scenario/start.ts';
import { Sandbox } from '../../lib/sandbox/sandbox.ts';
import { gapsOf, todosIn } from '../../lib/exercise/gaps.ts';
import type { ExerciseTexts, Texts } from '../../lib/exercise/rule-code.ts';
import type { Place } from '../address.ts';
import { freshCluster } from '../fresh.ts';
import { Live } from '../live.tsx';
import { asRecorded } from '../live-run.ts';
import { Asked } from './ask.ts';
import { Editor } from './editor.ts';
import type { Exercise, Judged } from './judge.ts';
import { download } from '../saved.ts';
import { setSolved } from '../solved.ts';
import type { Checked, Completion, TypeQuestion } from './types.ts';
import type { Verdict } from './verdict.tsx';
import { Says } from './verdict.tsx';

const pauseMs = 400;

interface Props {
  readonly chapter: Chapter;
  /** The exercise with its gaps. */
  readonly text: string;
  /** The way from this page to the first one. */
  readonly root: string;
}

export function Workshop({ chapter, text, root }: Props) {
  const place = `exercise:${chapter.name}`;
  const [written, setWritten] = useState(() => localStorage.getItem(place) ?? text);
  const [verdict, setVerdict] = useState<Verdict>(() =>
    isUntouched(written, chapter) ? { kind: 'untouched' } : { kind: 'working' },
  );
  const [isChecking, setChecking] = useState(false);
  const [shown, setShown] = useState<Place>();
  const box = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>(undefined);
  const judge = useRef<(text: string) => void>(() => undefined);

  useEffect(() => {
    const workers = ['types', 'judge'].map(
      (name) => new Worker(`${root}workshop/${name}.js`, { type: 'module' }),
    );
    const [types, runs] = workers.map((worker) => new Asked(worker)) as [
      Asked<TypeQuestion>,
      Asked<Exercise>,
    ];
    const ready = open(types, chapter, root);
    let latest = 0;
    let timer: number | undefined;
    const say = (verdict: Verdict) => {
      setChecking(false);
      setVerdict(verdict);
    };
    const judgeNow = async (text: string) => {
      const mine = ++latest;
      setChecking(true);
      await ready;
      const { mistakes, program } = await types.ask<Checked>({ check: text });
      if (mine !== latest) return;
      editor.current?.show(mistakes);
      const isBlank = isUntouched(text, chapter);
      if (program === '' || (isBlank && mistakes.length > 0))
        return say({ kind: 'types', mistakes });
      if (isBlank) return say({ kind: 'untouched' });
      const asks = { chapter: chapter.name, program, text, seed: 1 };
      const judged = await runs.ask<Judged>(asks);
      if (mine !== latest) return;
      if (todosIn(text).size === 0 && judged.results.every(({ passed }) => passed))
        setSolved(chapter.name);
      say({ kind: 'judged', judged, program, mistakes });
    };
    judge.current = (text) => {
      clearTimeout(timer);
      timer = window.setTimeout(() => {
        judgeNow(text).catch((error: unknown) => say({ kind: 'error', message: String(error) }));
      }, pauseMs);
    };
    editor.current = new Editor({
      parent: box.current ?? document.body,
      text: written,
      changed(text) {
        localStorage.setItem(place, text);
        setWritten(text);
        judge.current(text);
      },
      complete: async (text, at) => {
        await ready;
        return types.ask<readonly Completion[]>({ complete: text, at });
      },
    });
    const [todo] = todosIn(written, chapter.hints).values();
    if (todo !== undefined) editor.current.goTo(todo);
    judge.current(written);
    return () => workers.forEach((worker) => worker.terminate());
  }, []);

  const run = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (shown) run.current?.scrollIntoView();
  }, [shown]);
  const showRun = async ({ run: wrong }: Judged, program: string) => {
    if (!wrong) return;
    const own: RaftNode = startingFrom(wrong.start, await Sandbox.load(program));
    const scenario = {
      ...freshCluster(wrong.nodes.length),
      title: wrong.title,
      nodes: wrong.nodes,
    };
    setShown({
      live: { ...asRecorded(chapter, scenario), upTo: 0, moves: wrong.acts, own },
      step: wrong.step,
    });
  };

  return (
    <div class="workshop">
      <div class="bench">
        <div class="editor" ref={box} />
        <aside
          aria-label="Verdict"
          aria-live="polite"
          aria-busy={isChecking && verdict.kind !== 'untouched'}
        >
          <Says
            chapter={chapter}
            text={written}
            verdict={verdict}
            goTo={(line) => {
              editor.current?.goTo(line);
              editor.current?.focus();
            }}
            showRun={showRun}
          />
          <p class="acts">
            <button type="button" onClick={() => download('exercise.ts', written)}>
              Download exercise.ts
            </button>
            <button
              type="button"
              onClick={() => {
                if (editor.current && confirm('Delete what you have written?'))
                  editor.current.text = text;
              }}
            >
              Start over
            </button>
          </p>
        </aside>
      </div>
      <div ref={run}>
        {shown && (
          <Live
            key={shown}
            original={shown}
            protocol={`${root}traces/${chapter.name}/protocol.html`}
            script={`${root}notebook.js`}
          />
        )}
      </div>
    </div>
  );
}

/** True if every rule is still to be written. */
const isUntouched = (text: string, chapter: Chapter) =>
  todosIn(text).size >= gapsOf(chapter).length;

/** Gives the worker that knows TypeScript the files that an exercise may import. */
async function open(types: Asked<TypeQuestion>, { name }: Chapter, root: string): Promise<void> {
  const load = async (file: string): Promise<unknown> => (await fetch(root + file)).json();
  const [exercise, language] = await Promise.all([
    load(`chapters/${name}/exercise.json`),
    load('workshop/language.json'),
  ]);
  await types.ask({ open: exercise as ExerciseTexts, language: language as Texts });
}
