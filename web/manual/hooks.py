"""Connects the manual's contents to MkDocs (https://www.mkdocs.org/dev-guide/plugins/#events)."""

import json
import logging
import os
import re
import sys
from pathlib import Path
from typing import Any, Optional

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files
from mkdocs.structure.toc import get_toc

sys.path.insert(0, os.path.dirname(__file__))  # MkDocs does this itself only from version 1.6 on

import contents  # noqa: E402
from pages import Page  # noqa: E402
from places import ROOT, download_path, laboratory_address, site_path  # noqa: E402

# Path in the site -> the laboratory's file, so that both look the same.
SHARED = {"icon.svg": "web/page/icon.svg", "colours.css": "web/page/colours.css", "early.js": "web/page/early.js"}
# A worker cannot start from a folder, so theme/manual.js searches. A sitemap needs the site's address.
UNUSED = ("search/main.js", "search/worker.js", "sitemap.xml")

# Address in the site -> the file's path in the repository, and its page.
pages: dict[str, tuple[str, Page]] = {}


def _markdown_name(path: str) -> str:
    """MkDocs makes pages only of files that end in .md."""
    return site_path(path).removesuffix(".html") + ".md"


def on_config(config: Any) -> None:
    config.theme.static_templates.clear()
    logging.getLogger("mkdocs.structure.nav").setLevel(logging.WARNING)  # it would list every source file
    config.nav = []
    for section, entries in contents.navigation():
        items = [{title: _markdown_name(path)} for title, path in entries]
        config.nav += [{section: items}] if section else items


def on_files(files: Any, config: Any) -> Any:
    found, mistakes = contents.collect()
    if mistakes:
        raise PluginError("\n".join(mistakes))
    sources = dict(SHARED)
    pages.clear()
    for path, page in found.items():
        sources[_markdown_name(path) if page else site_path(path)] = path
        if page:
            pages[site_path(path)] = (path, page)
        if page and page.download:
            sources[download_path(path)] = path
    chosen = [file for file in files
              if not Path(file.abs_src_path).is_relative_to(config.docs_dir) and file.src_uri not in UNUSED]
    for name, path in sources.items():
        chosen.append(File(name, config.docs_dir, config.site_dir, use_directory_urls=False))
        chosen[-1].abs_src_path = str(ROOT / path)
    return Files(chosen)


def on_page_read_source(**_: Any) -> str:
    return ""  # pages.py has rendered it


def on_page_content(_html: str, page: Any, **_: Any) -> str:
    path, rendered = pages[page.file.dest_uri]
    page.meta.update(heading=rendered.title, name=os.path.basename(path), download=rendered.download,
                     laboratory=laboratory_address(path))
    page.toc = get_toc([{"name": heading.text, "id": heading.anchor, "level": heading.level, "children": []}
                        for heading in rendered.headings])
    return rendered.html


def _section(entry: dict[str, str]) -> Optional[dict[str, str]]:
    """Search results are sections of documents. Source files and lessons would crowd them out."""
    address, _, anchor = entry["location"].partition("#")
    path, page = pages[address]
    if not anchor or not path.endswith(".md") or laboratory_address(path):
        return None
    # MkDocs puts a space for each tag, also between `code` and the comma after it.
    text = re.sub(r"(?<=\() | (?=[,.:;)](?:\s|$))", "", entry["text"])
    return {**entry, "text": text, "page": page.title}


def on_post_build(config: Any) -> None:
    """Turns the search index into a script, because a page that was opened from a folder cannot fetch JSON."""
    index = Path(config.site_dir, "search/search_index.json")
    sections = filter(None, map(_section, json.loads(index.read_text(encoding="utf-8"))["docs"]))
    index.with_name("sections.js").write_text(f"window.manualSections = {json.dumps(list(sections))};\n")
    index.unlink()
