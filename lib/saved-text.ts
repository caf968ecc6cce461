// The text of a file as people really save it: in UTF-8 or UTF-16, with or without a BOM, and with any line endings.

/** The text, without a BOM, and with `\n` at the end of each line. */
export const savedText = (bytes: Uint8Array): string =>
  new TextDecoder(encodingOf(bytes)).decode(bytes).replace(/\r\n?/g, '\n');

/** Code and JSON begin with an ASCII character, so UTF-16 without a BOM has a zero in its first two bytes. */
export function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
