/**
 * Before version 24, Node defines the symbol of `await using` only in its main context, and so not in the sandbox of
 * Jest. Each entry of the package imports this module first, because classes read the symbol when they are defined.
 */
if (!Object.hasOwn(Symbol, "asyncDispose")) {
  Object.defineProperty(Symbol, "asyncDispose", { value: Symbol.for("nodejs.asyncDispose") });
}

export {};
