import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {files: ['**/*.js'], languageOptions: {globals: {...globals.browser, ...globals.serviceworker}}},
  {files: ['**/*.mjs', '**/*.cjs'], languageOptions: {globals: globals.node}},
  {
    // The simulator joins these scripts into one page, in which each uses the top-level names of the others.
    files: ['simulator/tools/src/main/resources/**/*.js'],
    languageOptions: {sourceType: 'script'},
    rules: {'no-undef': 'off', 'no-unused-vars': ['error', {vars: 'local'}]},
  },
];
