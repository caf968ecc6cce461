// Runs the native TypeScript compiler as a server, with limits, and with no files but those that we hand it. Its own client cannot
// limit or kill the process, so this is a transport for that client: JSON-RPC with the headers of the Language Server Protocol.

import type { ChildProcessByStdio } from 'node:child_process';
import { spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Readable, Writable } from 'node:stream';

/** An honest submission needs a small part of each. Reaching one costs only time, because then TypeScript 6 decides. */
const limits = {
  wallMs: 5000,
  /** Ends the process even if the thread that watches it is stopped. */
  cpuSeconds: 5,
  /** Only Linux enforces it. Windows has only `wallMs`. */
  dataKiB: 500_000,
};

/** Undefined if npm has installed none for this kind of computer. */
export function nativeCompilerFile(): string | undefined {
  const { platform, arch } = process;
  try {
    const folder = dirname(
      createRequire(require.resolve('typescript-native/package.json')).resolve(
        `@typescript/typescript-${platform}-${arch}/package.json`,
      ),
    );
    return join(folder, 'lib', platform === 'win32' ? 'tsc.exe' : 'tsc');
  } catch {
    return undefined;
  }
}

interface Message {
  readonly id?: number | string;
  readonly method?: string;
  readonly params?: unknown;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

interface Reply {
  readonly value: string;
  readonly bytesSent: number;
  readonly bytesReceived: number;
}

type Callback = (name: string, json: string) => string | PromiseLike<string>;

export class NativeCompiler {
  private readonly child: ChildProcessByStdio<Writable, Readable, null>;
  private readonly ended: Promise<void>;
  private readonly waiting = new Map<Message['id'], (reply: Message) => void>();
  private readonly callbacks = new Map<string, Callback>();
  private received = Buffer.alloc(0);
  private lastId = 0;

  /** `textOf` is its whole file system. */
  constructor(executable: string, cwd: string, textOf: (path: string) => string | undefined) {
    const found = (value: unknown) => ({ kind: 'value', value });
    const fileSystem: Record<string, (path: string) => unknown> = {
      readFile(path) {
        const text = textOf(path);
        return text === undefined ? { kind: 'missing' } : found(text);
      },
      fileExists: (path) => found(textOf(path) !== undefined),
      directoryExists: () => found(false),
      getAccessibleEntries: () => found({ files: [], directories: [] }),
    };
    for (const [name, answer] of Object.entries(fileSystem))
      this.registerCallback(name, (_, json) => JSON.stringify(answer(JSON.parse(json) as string)));
    const unasked = ['realpath:identity', 'stat:fakeStat', 'writeFile:noop', 'removeFile:noop'];
    const callbacks = `--callbacks=${[...unasked, ...Object.keys(fileSystem)].join(',')}`;
    const args = ['--api', '--async', '--cwd', cwd, '--useCaseSensitiveFileNames=true', callbacks];
    const limited = `ulimit -c 0; ulimit -t ${limits.cpuSeconds}; ulimit -d ${limits.dataKiB}; exec "$@"`;
    const [command, ...before] =
      process.platform === 'win32' ? [executable] : ['/bin/sh', '-c', limited, 'sh', executable];
    this.child = spawn(command, [...before, ...args], {
      stdio: ['pipe', 'pipe', 'ignore'],
      // The stack of each thread counts as data, so the limit must not depend on the number of cores.
      env: { ...process.env, GOMAXPROCS: '2' },
      windowsHide: true,
    });
    const timer = setTimeout(() => void this.close(), limits.wallMs);
    this.ended = new Promise<void>((resolve) => {
      this.child.on('error', () => resolve()).on('close', () => resolve());
    }).finally(() => clearTimeout(timer));
    // That the process has ended is told by `ended`.
    this.child.stdin.on('error', () => undefined);
    this.child.stdout.on('data', (bytes: Buffer) => this.receive(bytes));
  }

  async request(method: string, json: string): Promise<Reply> {
    const id = ++this.lastId;
    const replied = new Promise<Message>((resolve) => this.waiting.set(id, resolve));
    this.send({ id, method, params: json === '' ? undefined : JSON.parse(json) });
    const reply = await Promise.race([replied, this.ended]);
    if (!reply || reply.error) throw new Error(reply?.error?.message ?? 'the compiler has ended');
    return { value: JSON.stringify(reply.result ?? null), bytesSent: 0, bytesReceived: 0 };
  }

  requestBinary(method: string): never {
    throw new Error(`${method} answers with a syntax tree, which this transport does not carry`);
  }

  registerCallback(name: string, callback: Callback): void {
    this.callbacks.set(name, callback);
  }

  unregisterCallback(name: string): void {
    this.callbacks.delete(name);
  }

  close(): Promise<void> {
    this.child.kill('SIGKILL');
    return this.ended;
  }

  private send(message: Message): void {
    const body = JSON.stringify({ jsonrpc: '2.0', ...message });
    this.child.stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  }

  private receive(bytes: Buffer): void {
    this.received = Buffer.concat([this.received, bytes]);
    for (;;) {
      const [header, length] =
        /^Content-Length: (\d+)\r\n\r\n/.exec(this.received.toString('latin1', 0, 40)) ?? [];
      if (header === undefined) return;
      const end = header.length + Number(length);
      if (this.received.length < end) return;
      this.handle(this.received.toString('utf8', header.length, end)).catch(() => this.close());
      this.received = this.received.subarray(end);
    }
  }

  private async handle(body: string): Promise<void> {
    const message = JSON.parse(body) as Message;
    const { id, method, params } = message;
    if (method === undefined) return this.waiting.get(id)?.(message);
    if (id === undefined) return;
    const json = await this.callbacks.get(method)?.(method, JSON.stringify(params));
    this.send({ id, result: json ? JSON.parse(json) : null });
  }
}
