// Checks the scripts of the page and of its tests: node lint.mjs
//
// Runs ESLint and TypeScript's type checks with eslint.config.mjs and tsconfig.json, which editors read too. The last
// line is "N passed, N failed", counting scripts.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ESLint } from 'eslint';
import ts from 'typescript';

const root = fileURLToPath(new URL('../../', import.meta.url));
const folders = ['web', 'web/page', 'web/figure', 'web/take', 'web/experiments', 'web/editor', 'web/npm',
  'web/manual/theme', 'assets/article', 'tests/web', 'tests/web/fixtures'];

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
  const eslint = new ESLint({ cwd: root });
  for (const script of scripts) {
    const [{ messages }] = await eslint.lintFiles(script);
    for (const { line, message, ruleId } of messages) mistakes.get(script).push(`${line}: ${message} (${ruleId})`);
  }
}

function checkTypes() {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { fileNames, options, errors } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  if (errors.length > 0) throw new Error(`tsconfig.json: ${errors[0].messageText}`);
  const program = ts.createProgram(fileNames, options);
  for (const path of fileNames.filter((name) => !name.endsWith('.d.ts'))) {
    const file = program.getSourceFile(path);
    const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
    for (const { start, messageText } of found) {
      const line = file.getLineAndCharacterOfPosition(start).line + 1;
      mistakes.get(path.slice(root.length)).push(`${line}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
    }
  }
}
