// A part of WebAssembly that Node.js has and @types/node does not declare. Browsers declare it.

declare namespace WebAssembly {
  class Memory {
    constructor(size: { readonly initial: number; readonly maximum: number });
    readonly buffer: ArrayBuffer;
  }
}
