// Joins modules into one script, which loads faster: bundle(read, 'page.mjs')
//
// Supports only what our modules use: named imports from './NAME.mjs' or '../FOLDER/NAME.mjs', and exported
// declarations. Each module keeps its own scope.

import { posix } from 'node:path';

const imports = /^import (\{[^}]*\}) from '(\.[\w./-]+\.mjs)';\n/gm;
const exports = /^export (?=(?:async )?(?:class|const|function) (\w+))/gm;

// Drops comment lines and indentation from a script or a style sheet. No text in it may span lines.
export function bare(text) {
  return text.replace(/^ *\/\*(?:(?!\*\/)[^])*\*\/$|^ *\/\/.*$|(?<=[;,{]) \/\/ [^'`\n]*$/gm, '').replace(/^\s+/gm, '');
}

// `read` returns a module's text by its name. Imports from other places stay imports.
export function bundle(read, main) {
  const seen = new Set([main]);
  const parts = [];
  const elsewhere = [];
  const variable = (name) => `$${name.replace(/\W/g, '_')}`;

  // Adds a module after the ones that it imports.
  function add(name) {
    const exported = [];
    const needed = [];
    let text = read(name);
    text = text.replace(imports, (_, names, from) => {
      needed.push(posix.join(posix.dirname(name), from));
      return `const ${names} = ${variable(needed.at(-1))};\n`;
    });
    text = text.replace(exports, (_, declared) => (exported.push(declared), ''));
    text = text.replace(/^import .*\n/gm, (line) => (elsewhere.push(line), ''));
    if (/^(import|export) /m.test(text)) throw new Error(`${name}: bundle.mjs does not support this import or export`);
    for (const from of needed) {
      if (!seen.has(from)) add(from);
    }
    seen.add(name);
    const whole = `const ${variable(name)} = (() => {\n${text}return { ${exported.join(', ')} };\n})();\n`;
    parts.push(name === main ? text : whole);
  }
  add(main);
  return bare(elsewhere.join('') + parts.join(''));
}
