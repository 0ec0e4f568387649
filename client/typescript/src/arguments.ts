/** Checks the arguments of public calls, because JavaScript callers have no compiler that does. */
import { types } from "node:util";

import { rejected } from "./model.js";
import { quote } from "./secrets.js";

/** Throws a `BadArgumentsError` if the value is not valid for the named parameter or option of this call. */
export type Rule = (value: unknown, name: string, call: string) => void;

/** One rule for each option of `T`, so that an option without a rule does not compile. */
export type Rules<T> = { readonly [K in keyof T]-?: Rule };

/** Returns a rule. Its message shows only the type of a wrong value, which may be a secret. */
export function rule(expected: string, isValid: (value: unknown) => boolean): Rule {
  return (value, name, call) => {
    if (!isValid(value)) {
      throw rejected(`${call}: ${name} must be ${expected}, but is ${typeOf(value)}`);
    }
  };
}

/** Returns a rule for numbers, whose message shows a wrong number. */
export function numberRule(expected: string, isValid: (value: number) => boolean): Rule {
  return (value, name, call) => {
    if (typeof value !== "number" || !isValid(value)) {
      throw rejected(
        `${call}: ${name} must be ${expected}, but is ${typeof value === "number" ? value : typeOf(value)}`,
      );
    }
  };
}

/** Returns a rule that also accepts undefined, and these other ways to give no value. */
export function optional(inner: Rule, ...absent: readonly unknown[]): Rule {
  return (value, name, call) => {
    if (value !== undefined && !absent.includes(value)) {
      inner(value, name, call);
    }
  };
}

/** Returns the rule for an array with such elements. */
export function arrayOf(element: Rule): Rule {
  return (value, name, call) => {
    ARRAY(value, name, call);
    for (const each of value as unknown[]) {
      element(each, `each element of ${name}`, call);
    }
  };
}

/** Returns the rule for an object with these fields, which may be undefined unless they are `required`. */
export function objectOf<T>(rules: Rules<T>, required: readonly (keyof T)[] = []): Rule {
  const known = new Map(
    Object.entries<Rule>(rules).map(([key, inner]) => [
      key,
      required.includes(key as keyof T) ? inner : optional(inner),
    ]),
  );
  const names = [...known.keys()].join(", ");
  return (value, name, call) => {
    const isWhole = isObject(value) && carriesOptions(value, known);
    if (!isWhole && Object.prototype.toString.call(value) !== "[object Object]") {
      throw rejected(`${call}: ${name} must be an object such as { ${names} }, but is ${typeOf(value)}`);
    }
    const fields = value as Record<string, unknown>;
    for (const key in fields) {
      if (!known.has(key) && !isWhole) {
        throw rejected(`${call}: ${quote(key)} is unknown in ${name}; the known names are ${names}`);
      }
    }
    known.forEach((inner, key) => inner(fields[key], key, call));
  };
}

/** Returns the rule for the optional last argument of a call. */
export function optionsOf<T>(rules: Rules<T>): Rule {
  return optional(objectOf(rules));
}

/** Checks the `arguments` of a call against its parameters, in their order. */
export function checkCall(call: string, given: ArrayLike<unknown>, parameters: Readonly<Record<string, Rule>>): void {
  const count = ownCount(given);
  let position = 0;
  for (const name in parameters) {
    parameters[name]?.(position < count ? given[position] : undefined, name, call);
    position++;
  }
  for (; position < count; position++) {
    if (given[position] !== undefined) {
      const names = Object.keys(parameters).join(", ");
      throw rejected(`${call}: argument ${position + 1} is not expected; the call is ${call}(${names})`);
    }
  }
}

/** Checks a function that takes only a path. `Array.from` and iterators also pass an index to such a callback. */
export function checkPathCall(call: string, given: ArrayLike<unknown>): void {
  checkCall(call, typeof given[1] === "number" ? [given[0]] : given, { path: PATH });
}

/** An absolute path. The member checks the names in it. */
export const PATH: Rule = (value, name, call) => {
  TEXT(value, name, call);
  const path = value as string;
  if (!path.startsWith("/") || path.startsWith("//")) {
    throw rejected(`${call}: the ${name} ${quote(path)} must start with a single '/'`);
  }
};
export const TEXT = rule("a string", (value) => typeof value === "string");
export const BOOLEAN = rule("true or false", (value) => typeof value === "boolean");
export const FUNCTION = rule("a function", (value) => typeof value === "function");
export const INTEGER = numberRule("an integer of type number", Number.isSafeInteger);
export const DATA = rule(
  "a Uint8Array, a string, or null",
  (value) => typeof value === "string" || value === null || types.isUint8Array(value),
);
export const OPTIONAL_DATA = optional(DATA);
/** One of several names. `choice` checks it during the conversion, and lists the valid names. */
export const CHOICE: Rule = () => undefined;
const ARRAY = rule("an array", Array.isArray);

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

/** Whether the value is an object with all these methods. */
export function hasMethods(value: unknown, ...names: readonly string[]): boolean {
  const isHolder = isObject(value) || typeof value === "function";
  return isHolder && names.every((name) => typeof Reflect.get(value, name) === "function");
}

/**
 * Whether an object has another purpose, so that its other fields are no mistakes: a stat that serves as a condition,
 * or an instance of a class with a signal, such as an `AbortController` or a lock.
 */
function carriesOptions(value: object, known: ReadonlyMap<string, Rule>): boolean {
  if ("czxid" in value) {
    return known.has("version") || known.has("aversion");
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  return "signal" in value && known.has("signal") && prototype !== null && Object.getPrototypeOf(prototype) !== null;
}

/**
 * Returns how many arguments the application has passed. The others were added because the call is a callback of a
 * collection, as in `paths.map(operations.delete)`, or the listener of an event or a process signal.
 */
function ownCount(given: ArrayLike<unknown>): number {
  const [first, key, collection] = [given[0], given[1], given[2]];
  if (Array.isArray(collection) ? collection[key as number] === first : types.isSet(collection) && key === first) {
    return 1;
  }
  const isSignal = typeof key === "number" && typeof first === "string" && /^SIG[A-Z0-9]+$/.test(first);
  return isSignal || hasMethods(first, "stopPropagation") ? 0 : given.length;
}

function typeOf(value: unknown): string {
  if (value === undefined || value === null) {
    return value === null ? "null" : "missing";
  }
  const tag = Object.prototype.toString.call(value).slice("[object ".length, -1);
  return `of type ${isObject(value) ? tag : typeof value}`;
}
