// Correct nodes whose state is hidden in an object, wrapped as docs/protocol.md says under "A library with private state".

import { readPackageFile } from '../../lib/files/root.ts';
import type { ExternalProgram } from '../../lib/grader/child-process/process-node.ts';
import type { Edit } from '../bugs/edited.ts';
import { withEdits } from '../bugs/edited.ts';
import { pythonWith } from './python.ts';

const python = 'test/cases/capstone/correct.py';

const adapter = `class Adapter:
    def __init__(self, **start):
        self.__node = Node(init(**start))

    def handle(self, event):
        self.__node._out = []
        return self.__node.handle(event)

    def fields(self):
        return {k: v for k, v in self.__node.dump().items() if k not in ("supporters", "known_leader")}

`;

/** Its main loop is the one in the manual. */
export function wrappedPython(edits: readonly Edit[] = []): ExternalProgram {
  const [, recipe] =
    /private state\n[^]*?```python\n([^]*?)```/.exec(readPackageFile('docs/protocol.md')) ?? [];
  const [loop = ''] = /for line in sys.stdin:[^]*/.exec(readPackageFile(python)) ?? [];
  return pythonWith(python, [[loop, `${adapter}${recipe}`], ...edits]);
}

const wrapper = `class Library {
  #state: State;
  constructor({ id, peers, saved }: { id: NodeId; peers: NodeId[]; saved?: Partial<State> }) {
    this.#state = { ...init(id, peers), ...saved };
  }
  handle(event: Event) {
    const { state, effects } = step(this.#state, event);
    this.#state = state;
    return effects;
  }
  fields() {
    const { voters, leaderId, ...fields } = this.#state;
    return fields;
  }
}

function replay(history: string) {
  const [start, ...events] = history.split('\\n').map((line) => JSON.parse(line));
  const node = new Library(start);
  for (const event of events) node.handle(event);
  return node;
}

export default {
  init(id: NodeId, peers: NodeId[], saved?: Saved) {
    const $private = JSON.stringify({ id, peers, saved });
    return { ...replay($private).fields(), $private };
  },
  step(state: { $private: string }, event: Event) {
    const node = replay(state.$private);
    const $private = state.$private + '\\n' + JSON.stringify(event);
    const effects = node.handle(event);
    return { state: { ...node.fields(), $private }, effects };
  },
};`;

export const wrappedTypeScript = (): string =>
  withEdits(readPackageFile('test/plain/figure-2.ts'), [['export default figure2;', wrapper]]);
