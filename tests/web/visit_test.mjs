// One visit to the page, from the first moment to a reload. It tells within seconds whether a page works at all, and it
// runs in every browser that is installed.

import { visit } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('visit');

test('a first visit, a crash, typed text and a reload', async ({ browser, origin }) => visit(await browser(), origin));
