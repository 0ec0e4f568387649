import { once } from "node:events";
import { connect } from "node:net";
import { PASSWORD } from "./ensemble.js";

function int(number) {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(number);
  return bytes;
}

function sized(...parts) {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([int(bytes.length), bytes]);
}

/** A client of ZooKeeper that logs in at a member, and stays connected until the test ends. */
export async function connectAs(user, member, context) {
  const socket = connect(member.zookeeper, "127.0.0.1");
  context.after(() => socket.destroy());
  const ask = (...parts) => {
    socket.write(sized(...parts));
    return once(socket, "data");
  };
  const long = Buffer.alloc(8);
  // Protocol version, last zxid, timeout, session, password.
  await ask(int(0), long, int(3_600_000), long, sized(Buffer.alloc(16)));
  // The xid and the operation of a login, its type, scheme and credential.
  await ask(int(-4), int(100), int(0), sized("digest"), sized(`${user}:${PASSWORD}`));
}
