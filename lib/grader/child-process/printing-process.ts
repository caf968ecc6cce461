// A verdict shows what a student's program printed in the steps of the failing run. To collect
// that, the grader repeats those steps with this node. It sends all requests to a single process,
// and passes on what each step prints to standard error.

import type { NodeId } from '../../node/contract.ts';
import type { NodeOutput, NodeRequest } from '../../student-code/json-node.ts';
import { encodeNodeRequest, JsonNode } from '../../student-code/json-node.ts';
import { parseCrash } from '../../student-code/stack-locations.ts';
import type { ExternalProgram } from './process-node.ts';
import { defaultProcessLimits } from './process-node.ts';
import { ProgramProcess, ProgramEnded } from './process.ts';

export class PrintingProcess extends JsonNode {
  private readonly program: ExternalProgram;
  private readonly print: (text: string, node: NodeId) => void;
  private process: ProgramProcess | undefined;
  /** Whether the program has failed other than by crashing. After a crash, it is started again. */
  private isBroken = false;

  constructor(program: ExternalProgram, print: PrintingProcess['print']) {
    super();
    this.program = program;
    this.print = print;
  }

  override stop(): void {
    this.process?.stop();
    this.process = undefined;
  }

  protected ask(request: NodeRequest): NodeOutput {
    if (this.isBroken) throw new Error('the program has violated the protocol');

    this.process ??= new ProgramProcess(this.program);
    const { process } = this;
    const print = (text: string) => {
      if (text) this.print(text, request.id);
    };

    try {
      const line = process.ask(encodeNodeRequest(request), defaultProcessLimits.secondsPerAnswer);
      const answer = this.parse(line) as Pick<NodeOutput, 'state'>;
      print(process.takeStderr());
      return { effects: [], ...answer };
    } catch (error) {
      const hasCrashed = error instanceof ProgramEnded;
      this.isBroken = !hasCrashed;
      const stderr = process.takeStderr();
      // We cut off the report of a crash, because the verdict already shows it with its location.
      print(hasCrashed ? stderr.slice(0, parseCrash(stderr).start) : stderr);
      this.stop();
      throw error;
    }
  }
}
