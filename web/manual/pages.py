"""Renders the repository's Markdown, source files and folders as HTML.

MkDocs' own Markdown dialect indents lists and code differently from GitHub's, so the pages are parsed as CommonMark.
"""

import json
import posixpath
import re
from dataclasses import dataclass, field
from html import escape
from typing import Any, Iterator, Optional
from urllib.parse import quote, unquote, urlsplit

import pygments
from markdown_it import MarkdownIt
from places import PICTURES, ROOT, download_path, relative, site_path
from pygments.formatters import HtmlFormatter
from pygments.lexers import find_lexer_class_by_name, find_lexer_class_for_filename
from pygments.util import ClassNotFound

LANGUAGES = {"raftarium": "json"}  # the blocks of lessons


@dataclass
class Heading:
    level: int
    text: str
    anchor: str


@dataclass
class Link:
    path: str  # in the repository
    anchor: str
    written: str


@dataclass
class Page:
    title: str
    html: str
    headings: list[Heading] = field(default_factory=list)
    links: list[Link] = field(default_factory=list)
    download: Optional[str] = None  # link to the unchanged file


def _highlighted(code: str, lexer: Any) -> str:
    return str(pygments.highlight(code, lexer(), HtmlFormatter(nowrap=True))) if lexer else escape(code)


def _highlighted_block(code: str, language: str, _attributes: str) -> str:
    try:
        return _highlighted(code, find_lexer_class_by_name(LANGUAGES.get(language, language)))
    except ClassNotFound:
        return escape(code)


# Without raw HTML, so a word in angle brackets stays text.
PARSER = MarkdownIt("commonmark", {"html": False, "highlight": _highlighted_block}).enable(["table", "strikethrough"])


def text_of(tokens: list[Any]) -> str:
    return "".join(token.content for token in tokens if token.type in ("text", "code_inline"))


def resolve(written: str, page: str) -> Optional[Link]:
    """Returns the target of a link in this page, or None if it leads to another site."""
    parts = urlsplit(written)
    if parts.scheme or parts.netloc:
        return None
    path = posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(parts.path))) if parts.path else page
    if (ROOT / path / "README.md").is_file():
        path = posixpath.normpath(f"{path}/README.md")
    return Link(path, unquote(parts.fragment), written)


def _headings(tokens: list[Any]) -> Iterator[Heading]:
    """Gives each heading the anchor that GitHub gives it."""
    used: dict[str, int] = {}
    for opening, inline in zip(tokens, tokens[1:]):
        if opening.type != "heading_open":
            continue
        text = text_of(inline.children)
        slug = re.sub(r"[^\w\- ]", "", text.lower()).replace(" ", "-")
        anchor = f"{slug}-{used[slug]}" if slug in used else slug
        used[slug] = used.get(slug, 0) + 1
        opening.attrSet("id", anchor)
        yield Heading(int(opening.tag[1]), text, anchor)


def _links(tokens: list[Any], path: str) -> Iterator[Link]:
    """Points each link and picture to its target's place in the site."""
    for token in (child for block in tokens for child in block.children or ()):
        attribute = {"link_open": "href", "image": "src"}.get(token.type)
        if link := attribute and resolve(token.attrGet(attribute), path):
            address = quote(relative(site_path(link.path), site_path(path)))
            token.attrSet(attribute, f"{address}#{quote(link.anchor)}" if link.anchor else address)
            yield link


def _document(path: str, text: str) -> Page:
    tokens = PARSER.parse(text)
    headings = list(_headings(tokens))
    links = list(_links(tokens, path))
    for token in tokens:
        # The policy forbids the attribute `style`, which the parser uses to align a table's columns.
        if style := token.attrs.pop("style", None):
            token.attrSet("class", style.removeprefix("text-align:"))
    html = PARSER.renderer.render(tokens, PARSER.options, {})
    # Wide tables and code scroll, and the keyboard must be able to reach them.
    html = html.replace("<table>", '<table tabindex="0">').replace("<pre>", '<pre tabindex="0">')
    return Page(headings[0].text if headings else path, html, headings, links)


def _folder(path: str) -> Page:
    name = posixpath.basename(path)
    files = sorted(file.name for file in (ROOT / path).iterdir() if not file.name.startswith((".", "__")))
    return _document(path, f"# `{path}`\n\n" + "".join(f"- [`{file}`]({name}/{quote(file)})\n" for file in files))


def _exercise(path: str, text: str) -> Page:
    """Shows only the task, because students read the manual too and the file contains the solution."""
    exercise = json.loads(text)
    title = exercise["title"]
    return Page(title, f"<h1>{escape(title)}</h1><p>{escape(exercise.get('task', ''))}</p>"
                f"<p>This exercise is the file <code>{escape(path)}</code> in Raftarium's sources. "
                "The manual leaves the file out, because it contains the solution.</p>")


def _worksheet(path: str) -> Page:
    return Page("The worksheet", f"<h1>The worksheet</h1><p>The worksheet is the file <code>{escape(path)}</code> in "
                "Raftarium's sources. The manual leaves the file out, because it contains the solutions.</p>")


def _source(path: str, text: str) -> Page:
    name = posixpath.basename(path)
    code = _highlighted(text, find_lexer_class_for_filename(name, text))
    return Page(name, f'<h1>{escape(name)}</h1><p><code>{escape(path)}</code></p><pre tabindex="0"><code>{code}'
                "</code></pre>", download=posixpath.basename(download_path(path)))


def render(path: str) -> Optional[Page]:
    """Returns None for a picture, which is copied as it is."""
    if path.endswith(PICTURES):
        return None
    if (ROOT / path).is_dir():
        return _folder(path)
    text = (ROOT / path).read_text(encoding="utf-8")
    if path == "assets/answers/worksheet.md":
        return _worksheet(path)
    if path.endswith(".md"):
        return _document(path, text)
    return _exercise(path, text) if path.startswith("assets/exercises/") else _source(path, text)
