// Takes steps of a program again in one process of its own, and tells what each of them prints to standard error.

import type { NodeId } from '../../node/contract.ts';
import type { NodeOutput, NodeRequest } from './json-node.ts';
import { encodeNodeRequest, JsonNode } from './json-node.ts';
import { parseCrash } from './stack-locations.ts';
import type { ExternalProgram } from './process-node.ts';
import { defaultProcessLimits } from './process-node.ts';
import { ProgramProcess, ProgramEnded } from './process.ts';

export class PrintingProcess extends JsonNode {
  private readonly program: ExternalProgram;
  private readonly print: (text: string, node: NodeId) => void;
  private process: ProgramProcess | undefined;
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

  protected ask(question: NodeRequest): NodeOutput {
    if (this.isBroken) throw new Error('it has broken the protocol');
    const process = (this.process ??= new ProgramProcess(this.program));
    const print = (text: string) => text && this.print(text, question.id);
    try {
      const line = process.ask(encodeNodeRequest(question), defaultProcessLimits.secondsPerAnswer);
      const answer = this.parse(line) as Pick<NodeOutput, 'state'>;
      print(process.takeStderr());
      return { effects: [], ...answer };
    } catch (error) {
      this.isBroken = !(error instanceof ProgramEnded);
      const errors = process.takeStderr();
      // The verdict already has the crash and its place.
      print(this.isBroken ? errors : errors.slice(0, parseCrash(errors).start));
      this.stop();
      throw error;
    }
  }
}
