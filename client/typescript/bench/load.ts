/** load.js grove|etcd ADDRESS   the TypeScript load of deploy/bench/clients, which describes its input and output. */
import { createInterface } from "node:readline";

import { Etcd3 } from "etcd3";

import { Client } from "../src/index.js";

const VALUE = Buffer.alloc(100);
type Operation = (key: string) => Promise<unknown>;

/** Measures the workload of each line of input. */
async function serve(set: Operation, get: Operation): Promise<void> {
  for await (const line of createInterface(process.stdin)) {
    const [name, callers, seconds] = line.split(" ");
    const operation = name === "set" ? set : get;
    const [began, cpu] = [performance.now(), process.cpuUsage()];
    const until = began + Number(seconds) * 1_000;
    let count = 0;
    const repeat = async (key: string): Promise<void> => {
      for (; performance.now() < until; count++) {
        await operation(key);
      }
    };
    await Promise.all(Array.from({ length: Number(callers) }, (_, caller) => repeat(`/bench-${caller}`)));
    const used = process.cpuUsage(cpu);
    console.log(`${count} ${(performance.now() - began) / 1_000} ${(used.user + used.system) / 1e6}`);
  }
}

const [system, address = ""] = process.argv.slice(2);
if (system === "grove") {
  await using client = await Client.connect(address);
  await serve(
    (key) => client.set(key, VALUE),
    (key) => client.get(key, { consistency: "linearizable" }),
  );
} else {
  const etcd = new Etcd3({ hosts: address });
  await serve(
    (key) => etcd.put(key).value(VALUE).exec(),
    (key) => etcd.get(key).buffer(),
  );
  etcd.close();
}
