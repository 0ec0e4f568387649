import { createPrivateKey, X509Certificate } from "node:crypto";
import { existsSync, readFileSync, type PathLike } from "node:fs";

import { isSecret } from "./secrets.js";
import { SAVE_AS_UTF8, utf8Text } from "./utf8.js";

const STORES = "a key store with 'openssl pkcs12 -nodes', after 'keytool -importkeystore' for JKS";

/** Whether this is file content rather than a file name: only content has a PEM header or, in DER, zero bytes. */
function isContent(source: PathLike): source is string | Buffer {
  return (
    (typeof source === "string" || Buffer.isBuffer(source)) &&
    ["-----BEGIN ", "\n", "\0"].some((mark) => source.includes(mark))
  );
}

function contentOf(source: PathLike): Buffer {
  // Node's error for a missing file would show a key that lacks its PEM header.
  const isInMemory = isContent(source) || (isSecret(String(source)) && !existsSync(source));
  return isInMemory ? Buffer.from(source as string | Buffer) : readFileSync(source);
}

/** Returns a description of a source for error messages, which never contains a key. @internal */
export function nameOf(source: PathLike): string {
  return isContent(source) || isSecret(String(source)) ? "the value in memory" : String(source);
}

/** Reads certificates from PEM or DER, and returns them in PEM. @internal */
export function readCertificates(file: PathLike): string {
  const content = contentOf(file);
  const text = utf8Text(content);
  try {
    return text?.includes("CERTIFICATE-----") ? text : new X509Certificate(content).toString();
  } catch (cause) {
    const advice = adviceFor(text, "PKCS #7 with 'openssl pkcs7 -print_certs'");
    throw new Error(`${nameOf(file)} has no certificate in PEM or DER: ${advice}`, { cause });
  }
}

/** Reads a private key in PEM. @internal */
export function readKey(file: PathLike): string {
  const text = utf8Text(contentOf(file));
  try {
    return createPrivateKey(text ?? "").export({ type: "pkcs8", format: "pem" });
  } catch (cause) {
    const advice = adviceFor(text, "DER or an encrypted key with 'openssl pkey'");
    throw new Error(`${nameOf(file)} has no unencrypted private key in PEM: ${advice}`, { cause });
  }
}

function adviceFor(text: string | undefined, conversion: string): string {
  const advice = `convert ${conversion}, and ${STORES}`;
  return text === undefined ? `${SAVE_AS_UTF8}, or ${advice}` : advice;
}
