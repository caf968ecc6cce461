// Shows a whole run at a glance: a line for each node, every message, who led when, and a handle to go anywhere.

import { termColor } from '../../../../lib/presentation/picture/colors.ts';
import { computeInFlightByStep, countPrologueSteps } from '../../../../lib/trace/trace.ts';
import type { PlayedRun } from '../run/live-run.ts';

const width = 1000;
const rowHeight = 20;
/** Where the line is that says when links were cut: above the nodes. */
const cutsAt = 7;

interface Props {
  readonly played: PlayedRun;
  readonly step: number;
  readonly go: (step: number) => void;
}

export function Timeline({ played, step, go }: Props) {
  const { trace, moments, violations } = played;
  const broken = new Set([...violations.values()].map(({ later }) => later.step));
  const { nodes } = trace.header;
  const last = trace.steps.length;
  // What only leads up to the point of the run takes no room, unless the reader goes back to it.
  const prologue = countPrologueSteps(trace);
  const first = step < prologue ? 0 : prologue;
  // Reaches one step further, to show where the last step led.
  const x = (at: number) => (width * (at - first)) / (last + 1 - first);
  const y = (node: string) => rowHeight * (nodes.indexOf(node) + 1.1);
  const height = rowHeight * (nodes.length + 1.3);
  const spans = nodes.flatMap((node) =>
    spansOf(first, last, (at) => {
      const { states, down } = moments[at]?.world ?? {};
      const state = states?.[node];
      if (down?.has(node)) return 'down';
      return state?.role === 'leader' ? termColor(state.currentTerm) : undefined;
    }).map((span) => ({ ...span, at: y(node) })),
  );
  const cuts = spansOf(first, last, (at) =>
    moments[at]?.world.cut.size ? 'links' : undefined,
  ).map((span) => ({ ...span, at: cutsAt }));
  return (
    <div class="course">
      <div class="timeline">
        <div class="names" aria-hidden="true">
          {cuts.length > 0 && (
            <span class="links" style={{ top: `${cutsAt}px` }}>
              cut
            </span>
          )}
          {nodes.map((node) => (
            <span key={node} style={{ top: `${y(node)}px` }}>
              {node}
            </span>
          ))}
        </div>
        <svg
          class="picture"
          viewBox={`0 0 ${width} ${height}`}
          style={{ height: `${height}px` }}
          preserveAspectRatio="none"
          aria-hidden="true"
        >
          {nodes.map((node) => (
            <line key={node} class="lane" x2={width} y1={y(node)} y2={y(node)} />
          ))}
          {[...spans, ...cuts].map(({ from, to, looks, at }) => (
            <line
              key={`${at} ${from}`}
              class={`span ${looks.startsWith('#') ? '' : looks}`}
              stroke={looks.startsWith('#') ? looks : undefined}
              x1={x(from)}
              x2={x(to)}
              y1={at}
              y2={at}
            />
          ))}
          {flightsOf(played, first).map(({ id, from, to, sentAt, at, isLost }) => {
            // Passes the other nodes before anything can happen there, so that it does not seem to reach them.
            const beside = y(to) + (Math.sign(y(from) - y(to)) * rowHeight) / 2;
            const way = `M${x(sentAt)} ${y(from)}L${x(sentAt + 0.5)} ${beside}`;
            return (
              <path
                key={id}
                class={`flight ${isLost ? 'lost' : ''} ${at > step ? 'future' : ''}`}
                d={isLost ? way : `${way}L${x(at)} ${y(to)}`}
              />
            );
          })}
          {trace.steps.slice(first).map(({ step: at, node, note, question }) => (
            <>
              {/* A line without a length stays round when the picture is stretched. */}
              {node !== undefined && (
                <path class={`dot ${at > step ? 'future' : ''}`} d={`M${x(at)} ${y(node)}h0`} />
              )}
              {(note !== undefined || question || broken.has(at)) && (
                <path
                  class={broken.has(at) ? 'noted wrong' : 'noted'}
                  d={`M${x(at)} ${height - 5}h0`}
                />
              )}
            </>
          ))}
        </svg>
        <input
          type="range"
          min={first}
          max={last}
          value={step}
          style={{ width: `calc(${x(last) / 10}% + 16px)` }}
          aria-label="Step in the timeline"
          aria-valuetext={`Step ${step} of ${last}`}
          onInput={(event) => go(Number(event.currentTarget.value))}
        />
      </div>
    </div>
  );
}

/** The messages that arrived or were lost after a step. */
function flightsOf({ trace }: PlayedRun, first: number) {
  const inFlight = computeInFlightByStep(trace);
  return trace.steps.slice(first).flatMap(({ step: at, act, message }) => {
    if (act.type !== 'deliver' && act.type !== 'drop') return [];
    const found = inFlight[at - 1]?.find(({ id }) => id === message);
    if (!found) return [];
    const { from, to } = found.message;
    return [
      {
        id: found.id,
        from,
        to,
        sentAt: Math.max(first, found.sentAt),
        at,
        isLost: act.type === 'drop',
      },
    ];
  });
}

/** The stretches of a run in which something looks the same. */
function spansOf(first: number, last: number, looksAt: (step: number) => string | undefined) {
  const spans: { from: number; to: number; looks: string }[] = [];
  for (let at = first; at <= last; at++) {
    const looks = looksAt(at);
    const span = spans.at(-1);
    if (span && span.to === at && span.looks === looks) span.to = at + 1;
    else if (looks !== undefined) spans.push({ from: at, to: at + 1, looks });
  }
  return spans;
}
