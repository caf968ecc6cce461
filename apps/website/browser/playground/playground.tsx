// The playground: a cluster of any size that runs the rules of any chapter, with or without some of them.

import { useMemo, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { chapter as persistence } from '../../../../chapters/08-persistence/teaching/chapter.ts';
import { chapterNumber } from '../../../../lib/chapter/files.ts';
import { sizes } from '../run/fresh-cluster.ts';
import { SimulationView } from './simulation-view.tsx';
import { PartPicker, toggled } from '../panels/part-picker.tsx';
import type { Options } from './address.ts';
import { addressOf, open, setupOf } from './address.ts';
import { Rewind } from './rewind.tsx';

const usual: Options = { chapter: persistence, size: 5, without: [] };

export function Playground() {
  const [{ shared, warning }, setOpened] = useState(() => open(location.hash.slice(1)));
  const [options, setOptions] = useState(shared?.options ?? usual);
  const { chapter, size, without } = options;
  const setup = useMemo(() => setupOf(options), [options]);
  const choose = (changed: Partial<Options>) => {
    setOpened({});
    setOptions({ ...options, ...changed });
  };
  return (
    <div class="playground">
      {warning && (
        <p class="warning" role="alert">
          {warning}
        </p>
      )}
      <div class="live options">
        <select
          aria-label="Rules"
          value={chapter.name}
          onChange={({ currentTarget }) =>
            choose({ chapter: chapters[currentTarget.selectedIndex] ?? chapter, without: [] })
          }
        >
          {chapters.map((each) => (
            <option key={each.name} value={each.name}>
              Chapter {chapterNumber(each.name)}: {each.title}
            </option>
          ))}
        </select>
        <select
          aria-label="Nodes"
          value={size}
          onChange={({ currentTarget }) => choose({ size: Number(currentTarget.value) })}
        >
          {sizes.map((each) => (
            <option key={each} value={each}>
              {each} nodes
            </option>
          ))}
        </select>
        <PartPicker
          node={chapter.node}
          without={without}
          toggle={(part) => choose({ without: toggled(without, part) })}
        />
      </div>
      <SimulationView
        {...setup}
        shared={shared?.simulation}
        controls={(player) => (
          <Rewind {...player} hash={() => addressOf(options, player.simulation)} />
        )}
      />
    </div>
  );
}
