// ESLint's recommended rules, for tests/lint/python_js. A file declares the names that it takes from
// the page's other scripts in a `global` comment, and those that it gives them in an `exported` one.
'use strict';
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  // The second pattern matches programs without an extension.
  {files: ['**/*.{js,cjs,mjs}', '**/!(*.*)'], rules: js.configs.recommended.rules},
  {ignores: ['app/web/**'], languageOptions: {globals: globals.node}},
  {ignores: ['app/web/**', '**/*.mjs'], languageOptions: {sourceType: 'commonjs'}},
  {files: ['app/web/**/*.js'], languageOptions: {sourceType: 'script'}},
  // Tests run in Node, but pass some of their functions to the browser.
  {files: ['app/web/**', 'tests/**'], languageOptions: {globals: globals.browser}},
];
