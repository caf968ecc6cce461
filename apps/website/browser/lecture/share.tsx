// The Share menu of a picture of the cluster. It copies a link to the moment that is shown, or the
// HTML that embeds it in another page, and it downloads the picture as SVG or PNG.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { renderSceneSvg } from '../../../../lib/presentation/picture/svg-file.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { downloadFile } from '../platform/download.ts';
import { buildEmbedCode, buildPageLink } from './embed.ts';

export interface ShareMenuProps {
  readonly title: string;
  /** Everything that is needed to draw the picture. */
  readonly scene: Scene;
  /** The name of the picture's file, without its extension. */
  readonly name: string;
  /** Returns the link's part after `#`. Undefined for a run that exists only in this browser. */
  readonly hash: (() => string) | undefined;
  /** Called when the menu opens, so that the reader shares the moment that they see. */
  readonly pause?: (() => void) | undefined;
}

/** The PNG is enlarged, so that it is sharp when it fills a slide. */
const pngScale = 3;

async function convertSvgToPng(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(image.width * pngScale, image.height * pngScale);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

export function ShareMenu(props: ShareMenuProps & { readonly canEmbed: boolean }) {
  const { title, scene, name, hash, canEmbed } = props;
  const [isOpen, setOpen] = useState(false);
  const [confirmation, setConfirmation] = useState<string>();
  /** If the browser refuses to copy a text, the menu shows it for the reader to copy by hand. */
  const [uncopiedText, setUncopiedText] = useState<string>();
  const menu = useRef<HTMLDivElement>(null);

  const openOrClose = (shouldOpen: boolean) => {
    setOpen(shouldOpen);
    setConfirmation(undefined);
    setUncopiedText(undefined);
    if (shouldOpen) props.pause?.();
  };
  const closeAndRefocus = () => {
    openOrClose(false);
    menu.current?.querySelector('button')?.focus({ preventScroll: true });
  };

  const copy = async (text: string, successMessage: string) => {
    try {
      await navigator.clipboard.writeText(text);
      closeAndRefocus();
      setConfirmation(successMessage);
    } catch {
      setUncopiedText(text);
    }
  };

  useLayoutEffect(() => {
    // A click or a focus elsewhere dismisses the menu, or the confirmation.
    if (!isOpen && !confirmation) return undefined;
    const closeIfOutside = ({ target }: Event) => {
      if (target instanceof Node && !menu.current?.contains(target)) openOrClose(false);
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin']) {
      addEventListener(type, closeIfOutside, { signal: listening.signal });
    }
    return () => listening.abort();
  }, [isOpen, confirmation]);
  useLayoutEffect(() => {
    // Selecting the uncopied text leaves the reader only one key to press.
    const field = menu.current?.querySelector('input');
    field?.focus();
    field?.select();
  }, [uncopiedText]);

  return (
    <div
      class="share"
      ref={menu}
      onKeyDown={(event) => {
        if (isOpen && event.key === 'Escape') closeAndRefocus();
      }}
    >
      <button type="button" aria-expanded={isOpen} onClick={() => openOrClose(!isOpen)}>
        Share
      </button>
      {isOpen && (
        <div class="ways" role="group" aria-label="Ways to share">
          {hash && (
            <button type="button" onClick={() => void copy(buildPageLink(hash()), 'Link copied')}>
              Copy a link to this moment
            </button>
          )}
          {hash && canEmbed && (
            <button
              type="button"
              onClick={() =>
                void copy(buildEmbedCode(buildPageLink(hash()), title), 'Embed code copied')
              }
            >
              Copy the embed code
            </button>
          )}
          <button
            type="button"
            onClick={() => {
              downloadFile(`${name}.svg`, renderSceneSvg(scene, title), 'image/svg+xml');
              closeAndRefocus();
            }}
          >
            Download this picture (SVG)
          </button>
          <button
            type="button"
            onClick={() => {
              void convertSvgToPng(renderSceneSvg(scene, title)).then((png) =>
                downloadFile(`${name}.png`, png, png.type),
              );
              closeAndRefocus();
            }}
          >
            Download for slides (PNG)
          </button>
          {uncopiedText && (
            <label>
              This page can’t use your clipboard. Copy this text yourself:
              <input readOnly value={uncopiedText} />
            </label>
          )}
        </div>
      )}
      <span aria-live="polite">{confirmation && <span class="ways">✓ {confirmation}</span>}</span>
    </div>
  );
}
