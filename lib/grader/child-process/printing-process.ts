// A verdict and the stepper show what a student's program printed in each step. This node collects
// that: it sends all requests to a single process, and passes on what each step prints to standard
// error.

import type { NodeId } from '../../node/contract.ts';
import type { NodeOutput, NodeRequest } from '../../student-code/json-node.ts';
import { encodeNodeRequest, JsonNode } from '../../student-code/json-node.ts';
import { parseCrash } from '../../student-code/stack-locations.ts';
import type { ExternalProgram } from './process-node.ts';
import { defaultProcessLimits, parseAnswer } from './process-node.ts';
import { ProgramProcess, ProgramEnded } from './process.ts';

export class PrintingProcess extends JsonNode {
  private readonly program: ExternalProgram;
  private readonly print: (text: string, node: NodeId) => void;
  private process: ProgramProcess | undefined;
  private readonly survivesViolations: boolean;
  private isBroken = false;

  /**
   * After a crash, the program is started again. After a timeout or another violation of the
   * protocol, that takes `survivesViolations`, because each further step may time out, too.
   */
  constructor(
    program: ExternalProgram,
    print: PrintingProcess['print'],
    { survivesViolations = false } = {},
  ) {
    super();
    this.survivesViolations = survivesViolations;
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
      const answer = parseAnswer(line, (text) => this.parse(text));
      print(process.takeStderr());
      return { ...answer, effects: answer.effects ?? [] };
    } catch (error) {
      const hasCrashed = error instanceof ProgramEnded;
      this.isBroken = !hasCrashed && !this.survivesViolations;
      const stderr = process.takeStderr();
      // We cut off the report of a crash, because the verdict already shows it with its location.
      print(hasCrashed ? stderr.slice(0, parseCrash(stderr).start) : stderr);
      this.stop();
      throw error;
    }
  }
}
