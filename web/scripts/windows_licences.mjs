// Writes the licences for the Windows zip: node windows_licences.mjs build/windows/bin licences.txt

import { writeFileSync } from 'node:fs';
import { licences } from './licences.mjs';

const [program, out] = process.argv.slice(2);
writeFileSync(out, licences(program, 'windows'));
