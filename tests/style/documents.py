"""Rules for documents (Markdown): their links lead somewhere, and the map of the modules is right."""

import os
import posixpath
import re

import rules
from source import Finding, line_at

MAP = "assets/docs/contributors/architecture.md"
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
            target = posixpath.normpath(posixpath.join(posixpath.dirname(path), file)) if file else path
            if not _exists(tree, target):
                found.append(Finding(path, line_at(text, match.start()), f"{match[1]}: there is no {target}"))
            elif anchor and anchor not in anchors(tree[target]):
                found.append(Finding(path, line_at(text, match.start()), f"{match[1]}: no such heading"))
    return found


def _said_arrows(text):
    """Module -> modules that it may include, as the map's table says."""
    rows = [[re.findall(r"`(?:viz/)?(\w+)`", cell) for cell in (first, second)] + ["and what" in second]
            for first, second in re.findall(r"^\| (`[^|]*) \| ?([^|]*)\|$", text, re.MULTILINE)]
    said = {}
    for modules, direct, with_theirs in rows:  # each row builds on those before it
        theirs = set().union(*(said.get(module, set()) for module in direct)) if with_theirs else set()
        said.update((module, set(direct) | theirs) for module in modules)
    return said


@rules.rule("the map of the modules names the same includes as these rules")
def map_of_modules(tree):
    if MAP not in tree:
        return []
    text = tree[MAP]
    table = text.partition("| module | may include |")[2].partition("\n\n")[0]
    said = _said_arrows(table)
    right = {module: arrows - {"fonts"} for module, arrows in rules.ARROWS.items()}
    found = [Finding(MAP, 0, f"{module}: expected {sorted(right.get(module, ()))}, got {sorted(said.get(module, ()))}")
             for module in sorted(set(said) | set(right)) if said.get(module) != right.get(module)]
    for module, wings in rules.WINGS.items():
        row = f"| `{posixpath.basename(module)}` | {', '.join(f'`{wing}`' for wing in wings)} |"
        if row not in text:
            found.append(Finding(MAP, 0, f"expected {row}"))
    for folder in re.findall(r"^\| `((?:engine|viz|web|tests|assets)[\w/]*)` \|", text, re.MULTILINE):
        if not tree.paths(folder):
            found.append(Finding(MAP, 0, f"there is no folder {folder}"))
    return found
