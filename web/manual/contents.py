"""The manual's contents: every file that its index leads to, and the navigation. Both come from the index alone."""

from typing import Any, Optional

from pages import PARSER, Page, render, resolve, text_of
from places import INDEX, ROOT, site_path


def collect() -> tuple[dict[str, Optional[Page]], list[str]]:
    """Follows all links from the index. Returns path -> page (None for a picture), and a sentence for each mistake."""
    found = {INDEX: render(INDEX)}
    owners = {site_path(INDEX): INDEX}
    mistakes = []
    due = [INDEX]
    while due:
        path = due.pop()
        page = found[path]
        for link in page.links if page else ():
            if link.path.startswith(("..", "/")) or not (ROOT / link.path).exists():
                mistakes.append(f"{path}: {link.written}: there is no {link.path} in the repository")
                continue
            if link.path not in found:
                try:
                    found[link.path] = render(link.path)
                except UnicodeDecodeError:
                    mistakes.append(f"{path}: {link.written}: expected a picture or UTF-8 text")
                    continue
                due.append(link.path)
                owner = owners.setdefault(site_path(link.path), link.path)
                if owner != link.path:
                    mistakes.append(f"{link.path} and {owner} would both be {site_path(owner)}")
            target = found[link.path]
            if link.anchor and not (target and any(heading.anchor == link.anchor for heading in target.headings)):
                mistakes.append(f"{path}: {link.written}: {link.path} has no such heading")
    return found, mistakes


def navigation() -> list[tuple[str, list[tuple[str, str]]]]:
    """Returns the index's sections, each with the titles and paths of its pages. The first section has no name."""
    sections: list[tuple[str, list[tuple[str, str]]]] = [("", [("Contents", INDEX)])]
    listed = {INDEX}
    tokens = PARSER.parse((ROOT / INDEX).read_text(encoding="utf-8"))
    for at, token in enumerate(tokens):
        if token.type != "inline":
            continue
        if tokens[at - 1].tag == "h2":
            sections.append((text_of(token.children), []))
        elif tokens[at - 1].tag != "td" or tokens[at - 2].type == "tr_open":  # of a table, only the first column
            for title, written in _links_in(token.children):
                link = resolve(written, INDEX)
                if link and link.path not in listed:
                    listed.add(link.path)
                    sections[-1][1].append((title[:1].upper() + title[1:], link.path))
    return sections


def _links_in(tokens: list[Any]) -> list[tuple[str, str]]:
    starts = [at for at, token in enumerate(tokens) if token.type == "link_open"]
    ends = [at for at, token in enumerate(tokens) if token.type == "link_close"]
    return [(text_of(tokens[start:end]), tokens[start].attrGet("href")) for start, end in zip(starts, ends)]
