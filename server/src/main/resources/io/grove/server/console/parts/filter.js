import { h } from "preact";
import { address, go } from "../base/route.js";
import { count } from "../base/text.js";

/** @import { Route } from "../base/route.js" */

/**
 * The rows whose text contains the filter of the address.
 *
 * @template T
 * @param {Route} route
 * @param {T[] | undefined} rows
 * @param {(row: T) => string} textOf
 */
export function filtered(route, rows, textOf) {
  const wanted = (route.query["filter"] ?? "").toLowerCase();
  return (rows ?? []).filter((row) => textOf(row).toLowerCase().includes(wanted));
}

/**
 * A field that narrows a list. Its text is part of the address.
 *
 * @param {{ route: Route, label: string, shown: number, total: number }} properties
 */
export function Filter({ route: { page, path, query }, label, shown, total }) {
  return h(
    "div",
    { class: "bar" },
    h("input", {
      type: "search",
      "aria-label": label,
      placeholder: label,
      value: query["filter"] ?? "",
      onInput: (/** @type {any} */ event) =>
        go(address(page, path, { ...query, filter: event.target.value }), { replace: true }),
    }),
    h("span", { class: "quiet", role: "status" }, `${count(shown)} of ${count(total)}`),
  );
}
