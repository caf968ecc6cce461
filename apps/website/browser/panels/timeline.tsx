// Shows a whole run at a glance, with time from left to right. Each node has a lane, which shows
// when it led and when it was down, and messages are lines between the lanes. A row above the lanes
// shows when network links were cut, and dots below them mark notable steps. A slider lies over the
// picture, so that the reader can drag to any step.

import { termColor } from '../../../../lib/presentation/picture/colors.ts';
import { computeInFlightByStep, countPrologueSteps } from '../../../../lib/trace/trace.ts';
import type { PlayedRun } from '../run/live-run.ts';

/** The width in SVG units. The picture is stretched to fit, but only horizontally. */
const width = 1000;
const unitsPerPercent = width / 100;
/** The slider is longer by its handle (see run.css), so that the handle's center meets the dots. */
const handleWidthPx = 16;
const rowHeight = 20;
const cutRowY = 7;

interface Props {
  readonly played: PlayedRun;
  readonly step: number;
  readonly go: (step: number) => void;
}

export function Timeline({ played, step, go }: Props) {
  const { trace, moments, violations } = played;
  const violationSteps = new Set([...violations.values()].map(({ later }) => later.step));
  const { nodes } = trace.header;
  const last = trace.steps.length;

  // The prologue, which only sets the run up, is left out unless the reader goes back into it.
  const prologueLength = countPrologueSteps(trace);
  const first = step < prologueLength ? 0 : prologueLength;

  // The axis reaches one step beyond the last, to show where the last step led.
  const x = (at: number) => (width * (at - first)) / (last + 1 - first);
  // The extra 1.1 rows leave room for the row of cuts; the height adds room for the bottom dots.
  const y = (node: string) => rowHeight * (nodes.indexOf(node) + 1.1);
  const height = rowHeight * (nodes.length + 1.3);

  // A style is a CSS class, such as 'down' or 'links', or the color of a leader's term.
  const styleOfLane = (node: string, at: number) => {
    const world = moments[at]?.world;
    if (world?.down.has(node)) return 'down';
    const state = world?.states[node];
    return state?.role === 'leader' ? termColor(state.currentTerm) : undefined;
  };
  const hasCutLinks = (at: number) => Boolean(moments[at]?.world.cut.size);
  const styleOfCutRow = (at: number) => (hasCutLinks(at) ? 'links' : undefined);
  const nodeSpans = nodes.flatMap((node) =>
    listSpans(first, last, (at) => styleOfLane(node, at)).map((span) => ({
      ...span,
      rowY: y(node),
    })),
  );
  const cutSpans = listSpans(first, last, styleOfCutRow).map((span) => ({
    ...span,
    rowY: cutRowY,
  }));

  return (
    <div class="course">
      <div class="timeline">
        <div class="names" aria-hidden="true">
          {cutSpans.length > 0 && (
            <span class="links" style={{ top: `${cutRowY}px` }}>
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
          {[...nodeSpans, ...cutSpans].map(({ from, to, style, rowY }) => {
            const isColor = style.startsWith('#');
            return (
              <line
                key={`${rowY} ${from}`}
                class={`span ${isColor ? '' : style}`}
                stroke={isColor ? style : undefined}
                x1={x(from)}
                x2={x(to)}
                y1={rowY}
                y2={rowY}
              />
            );
          })}
          {listFlights(played, first).map(({ id, from, to, sentAt, endedAt, isLost }) => {
            // A message crosses the other lanes within half a step, so that it does not seem to
            // reach those nodes. From half a row beside its receiver's lane, it then slopes to its
            // arrival.
            const besideReceiverY = y(to) + (Math.sign(y(from) - y(to)) * rowHeight) / 2;
            const departure = `M${x(sentAt)} ${y(from)}L${x(sentAt + 0.5)} ${besideReceiverY}`;
            return (
              <path
                key={id}
                class={`flight ${isLost ? 'lost' : ''} ${endedAt > step ? 'future' : ''}`}
                d={isLost ? departure : `${departure}L${x(endedAt)} ${y(to)}`}
              />
            );
          })}
          {trace.steps.slice(first).map(({ step: at, node, note, question }) => (
            <>
              {/* A dot is a line of length 0 (`h0`), since a circle would be stretched. */}
              {node !== undefined && (
                <path class={`dot ${at > step ? 'future' : ''}`} d={`M${x(at)} ${y(node)}h0`} />
              )}
              {(note !== undefined || question || violationSteps.has(at)) && (
                <path
                  class={violationSteps.has(at) ? 'noted wrong' : 'noted'}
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
          style={{ width: `calc(${x(last) / unitsPerPercent}% + ${handleWidthPx}px)` }}
          aria-label="Step in the timeline"
          aria-valuetext={`Step ${step} of ${last}`}
          onInput={(event) => go(Number(event.currentTarget.value))}
        />
      </div>
    </div>
  );
}

/** Lists the messages that were delivered or lost after the step `first`. */
function listFlights({ trace }: PlayedRun, first: number) {
  const inFlightByStep = computeInFlightByStep(trace);
  const flights = [];

  for (const { step, act, message: messageId } of trace.steps.slice(first)) {
    if (act.type !== 'deliver' && act.type !== 'drop') continue;
    const inFlight = inFlightByStep[step - 1]?.find(({ id }) => id === messageId);
    if (!inFlight) continue;

    const { from, to } = inFlight.message;
    const sentAt = Math.max(first, inFlight.sentAt);
    flights.push({ id: inFlight.id, from, to, sentAt, endedAt: step, isLost: act.type === 'drop' });
  }
  return flights;
}

/** The steps from `from` up to, but not including, `to`. */
interface Span {
  readonly from: number;
  to: number;
  /** A CSS class, or a color that starts with `#`. */
  readonly style: string;
}

/** Joins consecutive steps with the same style. A step without a style is in no span. */
function listSpans(first: number, last: number, styleAt: (step: number) => string | undefined) {
  const spans: Span[] = [];
  for (let step = first; step <= last; step++) {
    const style = styleAt(step);
    if (style === undefined) continue;

    const previous = spans.at(-1);
    if (previous?.to === step && previous.style === style) previous.to = step + 1;
    else spans.push({ from: step, to: step + 1, style });
  }
  return spans;
}
