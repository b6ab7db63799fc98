"""Measures how hard the texts for users are to read, as a school grade by the formula of Flesch and Kincaid.

Words of the glossary count as one syllable each, because users are here to learn them.
"""
import json
import re
from pathlib import Path

GLOSSARY = "assets/docs/students/glossary.md"
HIGHEST = 9.0
VOWELS = re.compile(r"[aeiouy]+")


def terms_of(glossary):
    """Returns all words of the names in the glossary."""
    names = re.findall(r"^### (.+)$", glossary, re.M)
    for also in re.findall(r"also: (.+?)\*$", glossary, re.M):
        names += also.split(", ")
    return {part.lower() for name in names for part in re.findall(r"[A-Za-z]+", name)}


def syllables(word, terms):
    word = word.lower()
    if word in terms or word.rstrip("s") in terms:
        return 1
    count = len(VOWELS.findall(word))
    silent = word.endswith("e") and not word.endswith(("le", "ee")) or re.search(r"[^td]ed$", word)
    return max(1, count - bool(silent))


def grade(texts, terms):
    sentences = words = sounds = 0
    for text in texts:
        for sentence in re.split(r"[.!?:;]+(?:\s|$)", text):
            found = re.findall(r"[A-Za-z][A-Za-z']*", sentence)
            sentences += bool(found)
            words += len(found)
            sounds += sum(syllables(word, terms) for word in found)
    return 0.39 * words / sentences + 11.8 * sounds / words - 15.59


def prose(markdown):
    """Returns a lesson's text, including the texts in its blocks."""
    blocks = re.findall(r"```\w*\n(.*?)```", markdown, re.S)
    said = [text for block in blocks for text in re.findall(r'"(?:ask|says?|why)": "((?:[^"\\]|\\.)*)"', block)]
    return re.sub(r"```.*?```|^#.*?$|[*`]", "", markdown, flags=re.S | re.M).split("\n\n") + said


def groups(root):
    """Returns name -> texts."""
    root = Path(root)
    strings = re.findall(r'"((?:[^"\\]|\\.)*)"', re.sub(r'"\s*\n\s*"', "", (root / "viz/drawing/text.h").read_text()))
    scenarios, exercises = [], []
    for path in (root / "assets/scenarios").glob("*.json"):
        scenario = json.loads(path.read_text())
        scenarios += [scenario.get("description", "")] + [moment["say"] for moment in scenario.get("moments", [])]
    for path in (root / "assets/exercises").glob("*.json"):
        exercise = json.loads(path.read_text())
        exercises += [exercise["task"], *exercise.get("hints", [])]
        exercises += [answer["why"] for answer in exercise.get("answers", [])]
    lessons = [text for path in (root / "assets/lessons").glob("*.md") if path.name != "README.md"
               for text in prose(path.read_text())]
    glossary = re.sub(r"^[#*].*$", "", (root / GLOSSARY).read_text(), flags=re.M).split("\n\n")
    return {"screen": [text for text in strings if " " in text], "lessons": lessons, "scenarios": scenarios,
            "exercises": exercises, "glossary": glossary}


def grades(root):
    terms = terms_of((Path(root) / GLOSSARY).read_text())
    return {name: grade(texts, terms) for name, texts in groups(root).items()}
