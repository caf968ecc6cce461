// Our commands replace an existing file only if they recognize it as their own output, usually by a
// mark at its end. Releases up to 0.4.0 wrote no such mark, so these patterns match the wording and
// the CSS of that time.

export const unmarked = {
  // The grader's HTML report, whose title has `7.5 of 10 points` or `not graded`.
  result:
    /^<!doctype html>\n(<(html|meta) .*\n)+<title>.*([\d.]+ of [\d.]+ points|not graded).*\n<style>/,
  // The Markdown walkthrough of a run, which ends with the nodes' final state in a fold.
  story: /^# [^]*<summary>The state of the nodes at the end<\/summary>[^]*<\/details>\s*$/,
  // An HTML page, recognized by its head and the first rules of its style sheet.
  page: /^<!doctype html>\n<html lang="en">\n<head>\n(<meta .*\n){2}<title>.*\n<style>\n:root \{ color-scheme: light dark; \}\nbody \{ max-width: \d+rem; margin/,
};
