// What all pages of the answers have around their text.

import { previewTags } from '../scripts/previews.mjs';
import { escaped } from './html.mjs';

// Stands for the version's folder, whose name depends on the pages' content.
export const versionMark = '@VERSION@';
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; frame-src 'self'; " +
  "form-action 'self'";

/**
 * @param {string} root the way from this page to the laboratory
 * @param {{ title: string, description: string, body: string, canonical?: string, kind?: string }} page
 *   `kind` is the class of the body. The story waits for its script, so that no solution flashes up
 */
export function wholePage(root, { title, description, body, canonical, kind }) {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="${escaped(description)}">
<title>${escaped(title)}</title>
${previewTags(title, description)}
${canonical ? `<link rel="canonical" href="${canonical}">` : ''}
<link rel="icon" href="${root}icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${root}${versionMark}/answers.css">
<script type="module"${kind === 'story' ? ' blocking="render"' : ''} src="${root}${versionMark}/live.js"></script>
</head>
<body${kind ? ` class="${kind}"` : ''}>
<header>
<a class="brand" href="${root}index.html"><img src="${root}icon.svg" alt="" width="28" height="28">Raftarium</a>
<a class="course" href="${root}answers/index.html">Course</a>
<noscript>The search needs JavaScript. <a href="${root}answers/index.html">See all questions</a></noscript>
<form action="${root}index.html" role="search" hidden>
<input type="search" name="q" placeholder="Ask about Raft" aria-label="Ask about Raft" required>
</form>
</header>
<main>
${body}
</main>
<footer>
<p>"Paper" is Diego Ongaro and John Ousterhout, <a href="https://raft.github.io/raft.pdf">In Search of an Understandable
Consensus Algorithm (Extended Version)</a>, 2014. "Dissertation" is Diego Ongaro,
<a href="https://github.com/ongardie/dissertation">Consensus: Bridging Theory and Practice</a>, 2014.</p>
<p>Each figure is a real cluster, run by <a href="${root}index.html">Raftarium</a>
(<a href="${root}licences.txt">licences</a>).</p>
</footer>
</body>
</html>
`;
}
