"""Rules for documents (Markdown): their links lead somewhere, and the map of the modules is right."""

import os
import posixpath
import re

import rules
from source import Finding, line_at, without_comments

MAP = "ARCHITECTURE.md"
_LINK = re.compile(r"!?\[[^\]\n]*\]\(([^)\s]+)\)")
_CODE = re.compile(r"^```.*?^```|^ {4}[^\n]*|`[^`\n]*`", re.MULTILINE | re.DOTALL)


def anchors(document):
    """The anchors of all headings, as GitHub makes them."""
    outside = re.sub(r"^```.*?^```", "", document, flags=re.MULTILINE | re.DOTALL)
    headings = re.findall(r"^#+ (.+)$", outside, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def _exists(tree, path):
    return path in tree or bool(tree.paths(path)) or bool(tree.root and os.path.exists(os.path.join(tree.root, path)))


@rules.rule("links between documents lead to files and headings that exist")
def links(tree):
    found = []
    for path in tree.paths(endings=(".md",)):
        text = _CODE.sub(lambda match: re.sub(r"[^\n]", " ", match[0]), tree[path])
        for match in _LINK.finditer(text):
            file, _, anchor = match[1].partition("#")
            if re.match(r"[a-z]+:", file):
                continue
            if file.startswith("?") and path.startswith("tests/released/"):
                continue  # these files stay as their release had them
            file = re.sub(r"(?<=.)\?.*", "", file)  # the laboratory follows the query, and GitHub the file
            target = posixpath.normpath(posixpath.join(posixpath.dirname(path), file)) if file else path
            if not _exists(tree, target):
                found.append(Finding(path, line_at(text, match.start()), f"{match[1]}: there is no {target}"))
            elif anchor and (target not in tree or anchor not in anchors(tree[target])):
                found.append(Finding(path, line_at(text, match.start()), f"{match[1]}: no such heading"))
    return found


@rules.rule("the map names every module, and only folders that exist")
def map_of_modules(tree):
    if MAP not in tree:
        return []
    text = tree[MAP]
    modules = [*rules.FOLDERS.values(), *(f"viz/{module}" for module in rules.WITHIN_VIZ)]
    found = [Finding(MAP, 0, f"expected a row for {folder}") for folder in modules if f"| `{folder}` |" not in text]
    for folder in re.findall(r"^\| `((?:engine|viz|web|tests|assets)[\w/]*)` \|", text, re.MULTILINE):
        if not tree.paths(folder):
            found.append(Finding(MAP, 0, f"there is no folder {folder}"))
    return found


READING_ORDER = "engine/core/raft/README.md"


@rules.rule("the core's reading order names functions of the files that it links")
def reading_order(tree):
    found = []
    for row in re.finditer(r"^\|[^|]+\| \[([\w.]+)\][^|]+\|([^|]+)\|([^|]+)\|", tree[READING_ORDER], re.MULTILINE):
        for file, cell in ((row[1], row[2]), ("rules.h", row[3])):
            words = re.findall(r"\w+", without_comments(tree[f"engine/core/raft/{file}"]))
            found += [Finding(READING_ORDER, line_at(tree[READING_ORDER], row.start()), f"{file} has no {name}")
                      for name in re.findall(r"`(\w+)`", cell) if name not in words]
    return found
