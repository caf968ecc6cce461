// Shows the short form of a verdict below its first sentence: the story, or the steps and the facts, and the student's code with links into the editor.

import type { ComponentChildren } from 'preact';
import type { Problem, ToldStep } from '../../../../lib/exercise/problem.ts';
import { inRunOrder, punctuate, selectParts } from '../../../../lib/grader/render/steps.ts';
import { inSite } from '../platform/in-site.ts';
import { openFile } from './earlier-work.ts';

/** More would push the code out of view. */
const maxSteps = 6;

/** What a terminal has beside an event, so that both leave out about the same. */
const columnsOfOutcome = 44;

interface Props {
  readonly problem: Problem;
  /** Makes links of the steps that a text names. */
  readonly withSteps: (text: string) => ComponentChildren;
  readonly toLine: (line: number) => void;
  /** Shows the run of a story, on a screen that has no room for it alongside. */
  readonly toCluster?: () => void;
}

function StepView({ told, withSteps }: { told: ToldStep } & Pick<Props, 'withSteps'>) {
  const { step, node, rows, isInFull, isSuspect } = told;
  return (
    <li class={isSuspect ? 'marked' : undefined}>
      <span>{withSteps(`${isSuspect ? '▶ ' : ''}step ${step}`)}</span>
      <b>{node}</b>
      <dl class={isInFull ? 'in-full' : undefined}>
        {rows.map(({ label, parts }, place) => (
          <div key={place}>
            <dt>{label}</dt>
            <dd>
              {punctuate(isInFull ? parts : selectParts(parts, columnsOfOutcome)).map(
                (part, at) => (
                  <span key={at}>{withSteps(`${part} `)}</span>
                ),
              )}
            </dd>
          </div>
        ))}
      </dl>
    </li>
  );
}

export function ProblemView({
  problem: { requirement, story, steps = [], facts, code, background },
  withSteps,
  toLine,
  toCluster,
}: Props) {
  const values = facts.length > 0 && <p>{withSteps(facts.join('\n'))}</p>;
  return (
    <div class="details">
      {requirement && <p>{requirement}</p>}
      {steps.length > 0 && (
        <ol class="told-steps">
          {inRunOrder(steps.slice(0, maxSteps)).map((told) => (
            <StepView key={told.step} told={told} withSteps={withSteps} />
          ))}
        </ol>
      )}
      {story ? (
        <p class="attack-story">
          {story.join(' ')}
          {toCluster && (
            <button type="button" class="link narrow" onClick={() => toCluster()}>
              See the run
            </button>
          )}
        </p>
      ) : (
        values
      )}
      {code.map(({ file, line, lines, label, markedLine }) => (
        <div key={`${file}:${line}`} class="excerpt">
          {file === openFile ? (
            <button type="button" class="link" onClick={() => toLine(markedLine ?? line)}>
              {file}:{markedLine ?? line}
            </button>
          ) : (
            <a href={inSite(`${file}.html#L${markedLine ?? line}`)}>
              {file}:{markedLine ?? line}
            </a>
          )}{' '}
          {label}
          <pre>
            {lines.map((text, at) =>
              line + at === markedLine ? <mark>{`${text}\n`}</mark> : `${text}\n`,
            )}
          </pre>
        </div>
      ))}
      {story && values}
      {background && <p class="quiet">{withSteps(background.join('\n'))}</p>}
    </div>
  );
}
