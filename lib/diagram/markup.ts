// Puts plain text into HTML and XML so that it reads as it was written.

/** Plain text as the content or an attribute of an HTML or XML element, on one line. */
export function markup(text: string): string {
  return text.replace(/\s+|[&<>"]/g, (found) => entities[found] ?? ' ');
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};
