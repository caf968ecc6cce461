// Recognizes the reports, walkthroughs, and pages that releases up to 0.4.0 wrote, so that a command may still replace them.
// Those files have no mark, so these patterns match the wording and the CSS of that time.

export const unmarked = {
  result:
    /^<!doctype html>\n(<(html|meta) .*\n)+<title>.*([\d.]+ of [\d.]+ points|not graded).*\n<style>/,
  story: /^# [^]*<summary>The state of the nodes at the end<\/summary>[^]*<\/details>\s*$/,
  page: /^<!doctype html>\n<html lang="en">\n<head>\n(<meta .*\n){2}<title>.*\n<style>\n:root \{ color-scheme: light dark; \}\nbody \{ max-width: \d+rem; margin/,
};
