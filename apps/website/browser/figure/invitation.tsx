// What a figure of a lesson invites a reader to do: to make a move, or to switch its rule off and compare the endings.

import { sameContent } from '../../../../lib/node/canonical.ts';
import type { FigureMarker, RuleSwitch } from './marker.ts';
import type { LiveRun } from '../live-run.ts';
import { endingOf } from '../moves.ts';
import type { Place } from '../address.ts';
import type { Player } from './player.ts';

interface Props {
  readonly player: Player;
  readonly original: Place;
  readonly marker: FigureMarker;
}

export const isSwitchedOff = ({ without }: LiveRun, rule: RuleSwitch | undefined): boolean =>
  sameContent(without, rule?.without);

const usual = {
  opening: 'Press Next to follow the run, or click a node to change it.',
  switch: 'Switch the rule off, and see how the run ends without it.',
  off: 'The rule is off. Switch it on again to compare.',
  later: 'At any step, click a node or a message to change the run.',
  asked: 'What do you think? Choose an answer below.',
  changed: 'This is your run now. Next lets it go on, and Undo goes back.',
};

export function Invitation({ player, original, marker: { invitation, rule } }: Props) {
  const { live, step, isRecorded } = player;
  const isOff = isSwitchedOff(live, rule);
  const opening = invitation ?? (rule ? usual.switch : usual.opening);
  const endings = {
    on: `With the rule: ${original.live.scenario.outcome.says}`,
    off: `Without the rule: ${rule?.ending}`,
  };
  const isEnding =
    rule && (isOff ? live.upTo === undefined && step === endingOf(live).step : player.isAtEnd);
  const say = () => {
    if (isEnding) return isOff ? endings.off : endings.on;
    if (player.asking === 'asked') return usual.asked;
    if (isOff && live.upTo === undefined) return usual.off;
    if (!isRecorded) return usual.changed;
    if (step === original.step) return opening;
    return rule ? usual.switch : usual.later;
  };
  const all = [opening, usual.changed, ...(rule ? Object.values(endings) : [])];
  const flip = ({ without, moves }: Pick<LiveRun, 'without' | 'moves'>) => {
    player.pause();
    player.change(endingOf({ ...original.live, without, moves }));
  };
  return (
    <div class="invitation">
      {rule && (
        <label>
          <input
            type="checkbox"
            role="switch"
            checked={!isOff}
            onChange={() => flip(isOff ? original.live : rule)}
          />
          <span>{rule.label}</span>
        </label>
      )}
      <p data-longest={all.sort((one, other) => other.length - one.length)[0]}>
        <span class={isEnding ? (isOff ? 'wrong' : 'right') : ''} aria-live={rule && 'polite'}>
          {say()}
        </span>
      </p>
    </div>
  );
}
