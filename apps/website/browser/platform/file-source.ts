// Reads the lines of a file that a reader has given us, gzipped or not.

import type { LineSource } from '../../../../lib/files/lines.ts';
import { isGzipped, readLineBatches } from '../../../../lib/files/lines.ts';

export async function openFileAsSource(file: File): Promise<LineSource> {
  const start = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const bytes = () =>
    isGzipped(start) ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
  return { name: file.name, lines: () => readLineBatches(chunksOf(bytes()), file.name) };
}

/** Not every browser can loop over a stream. */
async function* chunksOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    yield value;
  }
}
