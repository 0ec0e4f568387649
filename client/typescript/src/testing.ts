/**
 * A real member of Grove for an application's tests, by default with Node's test runner.
 *
 * @packageDocumentation
 */

import { after as afterTests } from "node:test";

import { checkCall, FUNCTION, hasMethods, isObject, optionsOf, rule, TEXT } from "./arguments.js";
import { Client } from "./client.js";
import { ClosedError, RequestTimeoutError } from "./errors.js";
import { killSession, launch } from "./launch.js";
import { CLIENT_OPTIONS, type ClientOptions } from "./settings.js";
import { waitFor } from "./waiting.js";

const EXPIRY_LIMIT_MS = 30_000;

/** How to start the member. */
export interface FixtureOptions {
  /**
   * The executable `bin/grove` of a distribution. By default the variable `GROVE` names it, or else it is on the
   * `PATH`.
   */
  readonly launcher?: string | undefined;
  /** Settings of the member, such as `{ tick: "100ms" }`. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  /** Registers the function that stops the member: `afterAll` of Jest or Vitest. By default `after` of `node:test`. */
  readonly after?: TestScope["after"] | undefined;
}

/** What the fixture needs of a test's context. */
export interface TestScope {
  /** Runs this function at the end of the test. */
  after(cleanUp: () => Promise<void>): void;
}

const SETTINGS = rule(
  'an object such as { tick: "100ms" }',
  (settings) => isObject(settings) && !(Symbol.iterator in settings),
);
const FIXTURE_OPTIONS = optionsOf<FixtureOptions>({ launcher: TEXT, settings: SETTINGS, after: FUNCTION });
const TEST = rule("the test's context, or another object with a method after", (test) => hasMethods(test, "after"));
const SESSION = rule(
  "a client, or a session id of type bigint",
  (session) => typeof session === "bigint" || hasMethods(session, "onState"),
);

/** One member, which starts at its first use. Each test has an empty root of its own. */
class Fixture {
  readonly #start: () => ReturnType<typeof launch>;
  readonly #roots = new WeakMap<TestScope, Promise<string>>();
  #member: ReturnType<typeof launch> | undefined;
  #tests = 0;

  /** @internal */
  constructor({ launcher = process.env["GROVE"] ?? "grove", settings = {}, after = afterTests }: FixtureOptions) {
    const options = Object.entries(settings).flatMap(([name, value]) => ["--set", `${name}=${value}`]);
    const stopped = (): never => {
      throw new ClosedError("the member was stopped after the tests that called useGrove", "CLOSED");
    };
    let isStopped = false;
    this.#start = () => (isStopped ? stopped() : (this.#member ??= launch(launcher, ["--members", "1", ...options])));
    after(async () => {
      isStopped = true;
      const member = await this.#member?.catch(() => undefined); // The tests have already reported any failed start.
      await member?.[Symbol.asyncDispose]();
    });
  }

  /** Returns the address with the root of this test, for an application that opens its own connection. */
  servers(test: TestScope): Promise<string> {
    checkCall("servers", arguments, { test: TEST });
    const servers = this.#roots.get(test) ?? this.#newRoot(`/test-${++this.#tests}`);
    this.#roots.set(test, servers);
    return servers;
  }

  /** Connects a client at the root of this test, and closes it at the test's end. */
  async connect(test: TestScope, options: ClientOptions = {}): Promise<Client> {
    checkCall("connect", arguments, { test: TEST, options: CLIENT_OPTIONS });
    const client = await Client.connect(await this.servers(test), options);
    test.after(() => client.close());
    return client;
  }

  /**
   * Ends a session as its timeout would. Given a client, it resolves when the client has noticed the expiry. Pass a
   * session id for a client in another process.
   */
  async expire(session: Client | bigint): Promise<void> {
    checkCall("expire", arguments, { session: SESSION });
    const ensemble = await this.#start();
    const member = { id: "m1", address: ensemble.servers };
    if (typeof session === "bigint") {
      return killSession(ensemble, member, session);
    }
    let forget = (): void => undefined;
    const noticed = new Promise<void>((resolve) => {
      forget = session.onState((state) => (state === "expired" ? resolve() : undefined));
    });
    try {
      await killSession(ensemble, member, session.sessionId);
      const timeoutError = (): Error =>
        new RequestTimeoutError("the client did not notice that its session expired", "REQUEST_TIMEOUT");
      await waitFor(noticed, EXPIRY_LIMIT_MS, timeoutError, undefined);
    } finally {
      forget();
    }
  }

  async #newRoot(root: string): Promise<string> {
    const { servers } = await this.#start();
    await using client = await Client.connect(servers);
    await client.create(root);
    return servers + root;
  }
}

export type { Fixture };

/** Returns a member for the tests of this file or suite, and stops it after them. Call it outside of a test. */
export function useGrove(options: FixtureOptions = {}): Fixture {
  checkCall("useGrove", arguments, { options: FIXTURE_OPTIONS });
  return new Fixture(options);
}
