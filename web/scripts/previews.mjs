// What search engines and link previews read: Open Graph tags (https://ogp.me) and a sitemap (https://sitemaps.org).
// Both need absolute addresses, which only a release knows.

import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { escaped } from '../answers/html.mjs';
import { writeCompressed } from './compress.mjs';

const image = { name: 'raftarium.png', source: new URL('../../assets/docs/students/tour/ask.png', import.meta.url),
  alt: 'Three Raft servers with their logs: with one rule switched off, a committed write is lost' };
const sitemapMark = '<!-- The pages of Raftarium. Each release replaces this file. -->';
// A frame without content of its own, and a former address of a chapter.
const unlisted = ['figure.html', 'article.html'];

/** @param {Record<string, string>} properties */
const openGraph = (properties) => Object.entries(properties)
  .map(([name, value]) => `<meta property="og:${name}" content="${escaped(value)}">`).join('\n');

/**
 * The tags that need no address.
 * @param {string} title
 * @param {string} description
 */
export const previewTags = (title, description) =>
  openGraph({ type: 'website', site_name: 'Raftarium', title, description });

/**
 * Gives each page a preview image, and each but the laboratory a canonical address. Lists them in sitemap.xml.
 * @param {string} folder a release
 * @param {string[]} files the paths of our own files in it
 * @param {URL} site
 */
export function addAddresses(folder, files, site) {
  copyFileSync(image.source, join(folder, image.name));
  const entries = [];
  for (const path of files.filter((name) => name.endsWith('.html') && !unlisted.includes(name)).sort()) {
    const url = new URL(path === 'index.html' ? './' : path, site).href;
    // The laboratory's query says what is open. A link preview would drop it for og:url, and the Share button of a
    // phone's browser for the canonical address.
    const tags = [...path === 'index.html' ? [] : [`<link rel="canonical" href="${escaped(url)}">`],
      openGraph({ image: new URL(image.name, site).href, 'image:alt': image.alt }),
      '<meta name="twitter:card" content="summary_large_image">'];
    const html = readFileSync(join(folder, path), 'utf8').replace('</title>', (end) => [end, ...tags].join('\n'));
    writeCompressed(join(folder, path), Buffer.from(html), 9);
    entries.push(`<url><loc>${escaped(url)}</loc></url>`);
  }
  const sitemap = join(folder, 'sitemap.xml');
  if (existsSync(sitemap) && !readFileSync(sitemap, 'utf8').includes(sitemapMark)) {
    console.error(`Warning: ${sitemap} is your own, so it was not replaced.`);
    return;
  }
  writeFileSync(sitemap, ['<?xml version="1.0" encoding="UTF-8"?>', sitemapMark,
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">', ...entries, '</urlset>', ''].join('\n'));
}
