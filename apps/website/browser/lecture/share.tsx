// The Share menu: a link to the moment that is shown, the code to embed it, and its picture as a file.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { renderSceneSvg } from '../../../../lib/presentation/picture/svg-file.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { downloadFile } from '../platform/download.ts';
import { buildEmbedCode, buildPageLink } from './embed.ts';

export interface ShareMenuProps {
  readonly title: string;
  readonly scene: Scene;
  /** The name of the picture's file, without its extension. */
  readonly name: string;
  /** The part of the address after `#`. A run that only this browser knows has none. */
  readonly hash: (() => string) | undefined;
  /** Lets time stand still, so that the reader shares what they see. */
  readonly pause?: (() => void) | undefined;
}

/** So that a picture is sharp when it fills a slide. */
const pngScale = 3;

async function pngOf(svg: string): Promise<Blob> {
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
  const [copied, setCopied] = useState<string>();
  /** What the browser has not let the page copy. */
  const [refused, setRefused] = useState<string>();
  const box = useRef<HTMLDivElement>(null);
  const open = (isNow: boolean) => {
    setOpen(isNow);
    setCopied(undefined);
    setRefused(undefined);
    if (isNow) props.pause?.();
  };
  const close = () => {
    open(false);
    box.current?.querySelector('button')?.focus({ preventScroll: true });
  };
  const copy = async (text: string, says: string) => {
    try {
      await navigator.clipboard.writeText(text);
      close();
      setCopied(says);
    } catch {
      setRefused(text);
    }
  };
  const copyLink = (link: string) => {
    history.replaceState(null, '', link);
    return copy(link, 'Link copied');
  };

  useLayoutEffect(() => {
    if (!isOpen && !copied) return undefined;
    const leave = ({ target }: Event) => {
      if (target instanceof Node && !box.current?.contains(target)) open(false);
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin']) {
      addEventListener(type, leave, { signal: listening.signal });
    }
    return () => listening.abort();
  }, [isOpen, copied]);
  useLayoutEffect(() => {
    const field = box.current?.querySelector('input');
    field?.focus();
    field?.select();
  }, [refused]);

  return (
    <div
      class="share"
      ref={box}
      onKeyDown={(event) => {
        if (isOpen && event.key === 'Escape') close();
      }}
    >
      <button type="button" aria-expanded={isOpen} onClick={() => open(!isOpen)}>
        Share
      </button>
      {isOpen && (
        <div class="ways" role="group" aria-label="Ways to share">
          {hash && (
            <button type="button" onClick={() => void copyLink(buildPageLink(hash()))}>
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
              close();
            }}
          >
            Download this picture (SVG)
          </button>
          <button
            type="button"
            onClick={() => {
              void pngOf(renderSceneSvg(scene, title)).then((png) =>
                downloadFile(`${name}.png`, png, png.type),
              );
              close();
            }}
          >
            Download for slides (PNG)
          </button>
          {refused && (
            <label>
              The browser won’t let us copy. Please copy this:
              <input readOnly value={refused} />
            </label>
          )}
        </div>
      )}
      <span aria-live="polite">{copied && <span class="ways">✓ {copied}</span>}</span>
    </div>
  );
}
