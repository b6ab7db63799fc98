// The licence texts of what the programs contain. The npm package, the published page and the zip have to carry them.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * A Debian package is unpacked in build/_deps, or installed.
 * @param {string} name
 */
const debian = (name) => [`${name}/usr/share/doc/${name}/copyright`, `/usr/share/doc/${name}/copyright`];

// A part's name, and the places of its text: in the fetched sources, in Debian's package, or in this checkout. A part
// with `only` is in that build alone.
/** @type {{name: string, places: string[], only?: 'page' | 'windows'}[]} */
const parts = [
  { name: 'Dear ImGui', places: ['imgui/LICENSE.txt'] },
  { name: 'cgif', places: ['cgif/LICENSE'] },
  { name: 'MD4C', places: ['md4c/LICENSE.md'] },
  { name: 'zlib', places: ['zlib/LICENSE'] },
  { name: 'nlohmann/json', places: debian('nlohmann-json3-dev') },
  { name: 'PCG', places: debian('libpcg-cpp-dev') },
  { name: 'Inter', places: debian('fonts-inter') },
  { name: 'JetBrains Mono', places: debian('fonts-jetbrains-mono') },
  { name: 'Emscripten, with musl and libc++', places: debian('emscripten'), only: 'page' },
  { name: 'CLI11', places: debian('libcli11-dev'), only: 'windows' },
  { name: 'GLFW', places: ['glfw3/LICENSE.md'], only: 'windows' },
  { name: 'libpng', places: ['libpng1.6/LICENSE'], only: 'windows' },
  { name: 'MinGW-w64, with winpthreads', places: debian('mingw-w64-common'), only: 'windows' },
  { name: 'libgcc and libstdc++', places: debian('gcc-mingw-w64-base'), only: 'windows' },
  { name: 'Round trips between cloud regions', places: [fileURLToPath(new URL('../assets/NOTICE', import.meta.url))] },
  { name: 'The Apache License, which some of the above name', places: ['/usr/share/common-licenses/Apache-2.0'] },
];

/**
 * A text that is not on this machine is reported, and left out.
 * @param {string} program the folder build/PRESET/bin
 * @param {'page' | 'windows'} build
 */
export function licences(program, build = 'page') {
  return parts.filter(({ only = build }) => only === build).map(({ name, places }) => {
    const files = places.map((place) => resolve(program, '../../_deps', place));
    const file = files.find((one) => existsSync(one));
    if (file) return `==== ${name}\n\n${readFileSync(file, 'utf8')}\n`;
    console.error(`There is no ${files.at(-1)}. Add the licence of ${name} to licences.txt before you publish.`);
    return '';
  }).join('');
}
