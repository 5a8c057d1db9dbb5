import js from "@eslint/js";
import globals from "globals";

const browserFiles = ["http/server/src/main/resources/**/*.js"];

export default [
  // A function also matches the scripts without an extension. .ci/lint/run selects the files.
  { files: [() => true], ...js.configs.recommended, linterOptions: { reportUnusedDisableDirectives: "error" } },
  { ignores: browserFiles, languageOptions: { globals: globals.node } },
  { files: browserFiles, languageOptions: { globals: globals.browser } },
];
