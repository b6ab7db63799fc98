"""Checks this tree against each rule of rules.py and documents.py."""

import pytest

import documents  # noqa: F401 (adds rules)
from rules import RULES
from source import read_tree


@pytest.mark.parametrize("title", RULES, ids=lambda title: RULES[title].__name__)
def test_rule(title):
    found = RULES[title](read_tree())
    assert not found, "\n".join([title, *map(str, found)])
