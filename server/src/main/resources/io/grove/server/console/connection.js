import { h } from "preact";
import { useState } from "preact/hooks";
import { consoles, continuedAt, lost, unsaved } from "./base/member.js";
import { loggedOut, self } from "./base/self.js";
import { useStore } from "./base/store.js";
import { visible } from "./base/text.js";
import { Moment, Notice } from "./parts/small.js";

/** Says that the member of this page does not answer, and what happens now. */
export function Connection() {
  const loss = useStore(lost);
  const me = useStore(self);
  const hasText = useStore(unsaved);
  const others = useStore(consoles);
  if (!loss) return null;
  return h(
    Notice,
    { kind: "error" },
    h("strong", null, `Member ${me?.member ?? ""} has not answered since `, h(Moment, { at: loss.since }), ". "),
    "What you see may be old. ",
    loss.other && hasText
      ? [
          "You have text that is not saved: copy it, then ",
          h("a", { href: continuedAt(loss.other) }, "continue at another member"),
          ".",
        ]
      : others.length
        ? "This page tries it again, and moves to another member if that answers first."
        : "This page tries it again every second.",
  );
}

/** Says that the user is not who he was. */
export function EndedLogin() {
  const user = useStore(loggedOut);
  return user
    ? h(Notice, { kind: "warning" }, `The login of ${visible(user)} has ended. Nothing more is done in this name.`)
    : null;
}

/** Says why the page is at this member now. */
export function Arrival() {
  const me = useStore(self);
  const [from, setFrom] = useState(() => new URLSearchParams(location.search).get("lost"));
  if (from === null || !me) return null;
  const close = () => {
    history.replaceState(null, "", location.pathname + location.hash);
    setFrom(null);
  };
  return h(
    Notice,
    { kind: "warning" },
    `Member ${visible(from)} did not answer, so this page continues at ${me.member}. `,
    !me.user && "A login counts at one member only. ",
    h("button", { type: "button", onClick: close }, "Close"),
  );
}
