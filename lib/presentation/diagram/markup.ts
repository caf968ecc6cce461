// Puts plain text into HTML and XML so that it reads as it was written.

/** Escapes plain text for the content or an attribute of an element, in XML or HTML. */
export function escapeXml(text: string): string {
  return text.replace(/[&<>"]/g, (character) => entities[character] ?? character);
}

/** Like `escapeXml`, but first puts the text on one printable line. */
export function escapeMarkup(text: string): string {
  return escapeXml(toPrintableLine(text));
}

/**
 * Collapses whitespace, and spells out each character that XML forbids or that is invisible, like
 * `\u0007`. These are control characters (Cc), lone surrogates (Cs), U+FFFE, and U+FFFF.
 */
export const toPrintableLine = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .replace(
      /[\p{Cc}\p{Cs}\ufffe\uffff]/gu,
      (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};
