import { once } from "node:events";
import { createServer, request } from "node:http";
import { pipeline } from "node:stream";

const PATH = "/tools/grove/";

/** Serves a console below a path until the test ends. `strays` are the requests for other paths. */
export async function proxyTo(target, context) {
  const strays = [];
  const server = createServer((question, answer) => {
    const { url, method, headers } = question;
    if (!url.startsWith(PATH)) {
      strays.push(url);
      answer.writeHead(404).end();
      return;
    }
    const passed = request(target + url.slice(PATH.length), { method, headers, agent: false }, (reply) =>
      pipeline(reply, answer.writeHead(reply.statusCode, reply.headers), () => passed.destroy()),
    );
    question.pipe(passed).on("error", () => answer.destroy());
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, "127.0.0.1"), "listening");
  context.after(() => server.close().closeAllConnections());
  return { base: `http://127.0.0.1:${server.address().port}${PATH}`, strays };
}
