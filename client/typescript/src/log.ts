import { debuglog } from "node:util";

/** Receives the client's log, one line for each call. `console` fits, and so do the loggers of pino and winston. */
export interface Logger {
  /** Each failed attempt to reach a member. */
  debug(line: string): void;
  /** The client is connected, or closed. */
  info(line: string): void;
  /** The client has lost its member, its session or a lock; or it cannot connect, or has recovered from that. */
  warn(line: string): void;
  /** A failure that no call can report: a listener has thrown, or a cache or a kept ephemeral was rejected. */
  error(line: string): void;
}

/** @internal */
export const LEVELS = ["debug", "info", "warn", "error"] as const;
const debug = debuglog("grove");

type Details = Readonly<Record<string, string | bigint>>;

/** Writes lines such as `event=connected member=a:4101`. They never contain data or credentials. @internal */
export class Log {
  constructor(private readonly logger: Logger | undefined) {}

  write(level: keyof Logger, event: string, details: Details = {}): void {
    this.#write(level, lineOf(event, details), level === "error");
  }

  /** Writes a warning that is also visible without a logger. */
  alert(event: string, details: Details): void {
    this.#write("warn", lineOf(event, details), true);
  }

  #write(level: keyof Logger, line: string, isAlwaysVisible: boolean): void {
    if (this.logger) {
      try {
        this.logger[level](line);
      } catch {
        // There is nowhere else to report this, and the client must continue.
      }
    } else if (isAlwaysVisible) {
      process.emitWarning(line, "GroveWarning");
    } else {
      debug("%s", line);
    }
  }
}

function lineOf(event: string, details: Details): string {
  const fields = Object.entries<string | bigint>({ event, ...details });
  return fields.map(([name, value]) => `${name}=${quoted(String(value))}`).join(" ");
}

function quoted(value: string): string {
  return /^[\w./:-]+$/.test(value) ? value : JSON.stringify(value);
}
