// Takes the place of @types/node in the browser's code. Some libraries refer to those types, which
// would let all of our code use `process`, `Buffer`, and `using`, although browsers lack them.
// The compiler finds this file only through the package.json beside it.
