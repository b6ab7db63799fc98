// `bash tests/web/run.sh --lint` installs ESLint in tests/web, and runs it with these settings.

import { createRequire } from 'node:module';

const require = createRequire(new URL('tests/web/', import.meta.url));
const globals = require('globals');

export default [
  { ignores: ['build/'] },
  require('@eslint/js').configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node, ...globals.serviceworker } },
    rules: {
      'no-unused-vars': ['error', { caughtErrors: 'none' }], // old browsers need a name after catch
      'no-unused-private-class-members': 'off', // does not count ||= as a use
    },
  },
];
