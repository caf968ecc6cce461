// Our own rules for oxlint. The formatter wraps code at 100 columns but leaves comments alone, and
// oxlint has no rule for their width.

const maxColumns = 100;

const commentWidth = {
  create: (context) => ({
    Program() {
      const { lines } = context.sourceCode;

      for (const { loc } of context.sourceCode.getAllComments()) {
        for (let line = loc.start.line; line <= loc.end.line; line++) {
          const width = lines[line - 1].length;
          if (width <= maxColumns) continue;

          context.report({
            message: `This line has ${width} columns. Wrap its comment at ${maxColumns}.`,
            loc: { start: { line, column: maxColumns }, end: { line, column: width } },
          });
        }
      }
    },
  }),
};

export default { meta: { name: 'local' }, rules: { 'comment-width': commentWidth } };
