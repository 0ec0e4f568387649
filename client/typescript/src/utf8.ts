import { isUtf8 } from "node:buffer";

export const SAVE_AS_UTF8 = "it is not UTF-8 text; save it as UTF-8";

/**
 * Returns the text of a file without byte order marks, of which concatenated files may have several; undefined if it is
 * not UTF-8 text. Zero bytes are valid UTF-8, but are a sign of UTF-16.
 */
export function utf8Text(content: Buffer): string | undefined {
  return isUtf8(content) && !content.includes(0) ? content.toString().replaceAll("\uFEFF", "") : undefined;
}
