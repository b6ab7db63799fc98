// Checks the scripts of the page and of its tests: node lint.mjs
//
// Applies ESLint's recommended rules and TypeScript's type checks. The last line is "N passed, N failed", counting
// scripts.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import js from '@eslint/js';
import { ESLint } from 'eslint';
import globals from 'globals';
import ts from 'typescript';

const root = fileURLToPath(new URL('../../', import.meta.url));
const folders = ['web', 'web/page', 'web/figure', 'web/take', 'web/npm', 'assets/article', 'tests/web',
  'tests/web/fixtures'];
// Scripts with too few type annotations: checked by ESLint only. sw.js is a template.
const untyped = new Set([
  'tests/web/fixtures/older_sw.js', 'tests/web/lab.mjs', 'tests/web/offline_test.mjs', 'tests/web/page_test.mjs',
  'tests/web/run.mjs', 'tests/web/server_test.mjs', 'tests/web/touch_test.mjs', 'web/page/early.js',
  'web/page/preferences.mjs', 'web/page/program.mjs', 'web/page/screen.mjs', 'web/page/splash.mjs', 'web/page/sw.js',
  'web/page/teller.mjs', 'web/serve.mjs',
]);

const scripts = folders.flatMap((folder) => readdirSync(join(root, folder)).sort()
  .filter((name) => /\.m?js$/.test(name)).map((name) => `${folder}/${name}`));
const mistakes = new Map(scripts.map((script) => [script, []]));
await checkRules();
checkTypes();

let failed = 0;
for (const [script, found] of mistakes) {
  if (found.length > 0) failed += 1;
  console.log(`${found.length > 0 ? 'FAIL' : 'ok  '} ${script}`);
  for (const what of found) console.log(`    ${script}:${what}`);
}
console.log(`${scripts.length - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;

async function checkRules() {
  const eslint = new ESLint({
    cwd: root,
    overrideConfigFile: true,
    baseConfig: [js.configs.recommended, {
      languageOptions: { globals: { ...globals.browser, ...globals.node, ...globals.serviceworker } },
      rules: {
        'no-unused-vars': ['error', { caughtErrors: 'none' }], // old browsers need a name after catch
        'no-unused-private-class-members': 'off', // does not count ||= as a use
      },
    }],
  });
  for (const script of scripts) {
    const text = readFileSync(join(root, script), 'utf8').replace(/@[A-Z]+@/g, '[]'); // as assemble.mjs fills them
    const [{ messages }] = await eslint.lintText(text, { filePath: join(root, script) });
    for (const { line, message, ruleId } of messages) mistakes.get(script).push(`${line}: ${message} (${ruleId})`);
  }
}

function checkTypes() {
  const typed = scripts.filter((script) => !untyped.has(script)).map((script) => join(root, script));
  const program = ts.createProgram([...typed, join(root, 'tests/web/types.d.ts')], {
    allowJs: true,
    checkJs: true,
    noEmit: true,
    skipLibCheck: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ['lib.es2022.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'],
    typeRoots: [join(root, 'tests/web/node_modules/@types')],
    types: ['node'],
  });
  for (const path of typed) {
    const file = program.getSourceFile(path);
    const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
    for (const { start, messageText } of found) {
      const line = file.getLineAndCharacterOfPosition(start).line + 1;
      mistakes.get(path.slice(root.length)).push(`${line}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
    }
  }
}
