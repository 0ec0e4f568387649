import eslint from "@eslint/js";
import globals from "globals";

export default [
  eslint.configs.recommended,
  // Tests, too, have functions that run in the page.
  { languageOptions: { globals: globals.browser }, rules: { eqeqeq: "error", "prefer-const": "error" } },
  { ignores: ["console/**"], languageOptions: { globals: globals.node } },
  {
    files: ["console/**/*.js"],
    rules: {
      "no-restricted-syntax": [
        "error",
        {
          selector: "Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/]",
          message: "What users wrote stays text: build elements with h().",
        },
      ],
    },
  },
];
