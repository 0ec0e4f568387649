import eslint from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import tseslint from "typescript-eslint";

export default defineConfig(
  globalIgnores(["build", "dist", "src/generated"]),
  { files: ["**/*.js"], extends: [eslint.configs.recommended] },
  {
    files: ["**/*.ts"],
    extends: [eslint.configs.recommended, tseslint.configs.strictTypeChecked, tseslint.configs.stylisticTypeChecked],
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      "@typescript-eslint/explicit-module-boundary-types": "error",
      // Public calls check their `arguments`; a rest parameter would let TypeScript callers pass extra ones.
      "prefer-rest-params": "off",
      // Numbers in template literals format as expected.
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      // The application chooses a signal's abort reason.
      "@typescript-eslint/prefer-promise-reject-errors": [
        "error",
        { allowThrowingUnknown: true, allowThrowingAny: true },
      ],
      // `() => action()` says that the result does not matter.
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
    },
  },
);
