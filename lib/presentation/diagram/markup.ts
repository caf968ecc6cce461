// Puts plain text into HTML and XML so that it reads as it was written.

/** Plain text as the content or an attribute of an HTML or XML element, on one line. */
export function escapeMarkup(text: string): string {
  return toPrintableLine(text).replace(/[&<>"]/g, (found) => entities[found] ?? found);
}

/** The text on one line, with an escape such as `\u0007` for each character that XML forbids or nobody would see. */
export const toPrintableLine = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .replace(
      /[\p{Cc}\p{Cs}\ufffe\uffff]/gu,
      (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};
