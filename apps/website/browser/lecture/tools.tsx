// What a figure and a challenge offer in their header: Present, and Share. An embed leads to the notebook instead.

import { isEmbedded, linkTo } from './embed.ts';
import type { Presentation } from './presentation.ts';
import type { Shared } from './share.tsx';
import { Share } from './share.tsx';

export function Tools({ presentation, ...shared }: Shared & { presentation: Presentation }) {
  const { isPresenting, isFullSize, present } = presentation;
  return (
    <div class="tools">
      <button
        type="button"
        title={isPresenting ? 'Or press Escape' : 'Fill the screen, and go on with the arrow keys'}
        onClick={() => present(!isPresenting)}
      >
        {isPresenting ? 'Exit' : 'Present'}
      </button>
      {!isFullSize && <Share {...shared} canEmbed />}
      {isEmbedded() && !isPresenting && <a href={linkTo(shared.hash?.() ?? '')}>Raft notebook ↗</a>}
    </div>
  );
}
