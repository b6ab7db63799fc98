// What editors and static site generators add to a lesson is shown, skipped harmlessly, or reported with its line.

#include <string>
#include <vector>

#include "base/text.h"
#include "classroom/lessons/lesson.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

constexpr const char* kGoBlock = "```raftarium\n{ \"button\": \"Go\", \"until\": \"leaders == 1\" }\n```\n";

Lesson one_step_lesson(const std::string& markdown) {
  auto lesson = parse_lesson("a.md", markdown);
  REQUIRE_MESSAGE(lesson.ok(), lesson.error().message);
  EXPECT(is_lesson(markdown));
  EXPECT(lesson->title == "Week 3");
  REQUIRE(lesson->steps.size() == 1);
  EXPECT(lesson->steps[0].title == "One");
  EXPECT(lesson->steps[0].button == "Go");
  return std::move(*lesson);
}

// Paragraphs are separated by " / ", and cells by "|".
std::string outline_of_card(const std::vector<Paragraph>& text) {
  std::string all;
  for (const Paragraph& one : text) {
    if (!all.empty()) all += one.column > 0 ? "|" : " / ";
    all += std::string(one.quoted ? 1 : 0, '>') + std::string(one.depth, '_');
    if (one.item) all += one.number ? base::text(*one.number, ". ") : "- ";
    for (const Phrase& phrase : one.phrases) {
      const char* mark = phrase.face == Phrase::Face::Code     ? "`"
                         : phrase.face == Phrase::Face::Strong ? "*"
                                                               : "";
      all += base::text(mark, phrase.text, mark, phrase.url.empty() ? "" : '<' + phrase.url + '>');
    }
  }
  return all;
}

TEST_CASE("a lesson is the same however an editor saves it") {
  const std::vector<std::pair<std::string, std::string>> changes{
      {"# Week", "\ufeff---\nauthor: me\n# a comment\ntags:\n  - raft\n---\n# Week"},
      {"# Week 3", "---\ntitle: \"Week 3\"\n..."},
      {"# Week 3", "+++\ntitle = 'Week 3'\n[extra]\ntitle = 'No'\n+++"},
      {"# Week 3", "---\n# Week 3\n\nNo front matter.\n\n---"},
      {"# Week 3", "Week 3\n===\n[TOC]\n* * *"},
      {"\n", "\r\n"},
      {"\n", "\r"},
      {"\n", "  \n"},
      {" ", "\u00a0"},
      {"## One", "One\n---"},
      {"## One", "\u200b## One {#one .wide}"},
      {"## One", "## <a name=\"one\"></a> One ##\n{: .no_toc }"},
      {"## One", base::text("<!--\n## Old\n\n", kGoBlock, "-->\n<div>\n## One")},
      {"```r", "{% raw %}\n```r"},
      {"```", "~~~~"},
      {"```", "    ```"},
      {"raftarium", "Raftarium"},
      {"raftarium", " {.raftarium}"},
      {"raftarium", "{raftarium}"},
      {"raftarium", "raftarium title=\"Go\" {1}"},
      {"raftarium", "JSON"}};
  for (const auto& [from, to] : changes) {
    std::string markdown = base::text("# Week 3\n\n## One\n\nSome text.\n\n", kGoBlock);
    for (std::size_t at = 0; (at = markdown.find(from, at)) != markdown.npos; at += to.size())
      markdown.replace(at, from.size(), to);
    CAPTURE(markdown);
    const Lesson lesson = one_step_lesson(markdown);
    EXPECT(outline_of_card(lesson.steps[0].text) == "Some text.");
    EXPECT(lesson.warnings.empty());
  }
}

TEST_CASE("Markdown is shown on the card, or reported with its line") {
  struct Case {
    std::string markdown;  // from line 6
    std::string shown;
    std::string warning{};
  };
  const std::vector<Case> cases{
      {"3. a\n   - b\n\n   c\n1. d", "_3. a / __- b / _c / _4. d"},
      {"**a `b` c** “d” &mdash; &#x41;", "*a *`b`* c* “d” — A"},
      {"a  \nb<br>c\n### d", "a / b / c / *d*"},
      {"```go\nif a {# b}\n  $c$\n```", "`if a {# b}` / `  $c$`"},
      {"[a](https://a.test/?b&amp;c) [d][e]\n\n[e]: mailto:e@a.test",
       "a<https://a.test/?b&c> d<mailto:e@a.test>"},
      {"(see https://a.test/b).", "(see https://a.test/b<https://a.test/b>)."},
      {"<a href='https://a.test'>a</a> <kbd>G</kbd> 2<sup>n</sup>", "a<https://a.test> `G` 2^n"},
      {"| a | b |\n|-|-|\n| | 2 |", "*a*|*b* / |2"},
      {"c\na | b\n:-: | -\n| - | - |", "c / *a*|*b* / -|-"},
      {"a<b and c>d, or j<i or i>k", "a<b and c>d, or j<i or i>k"},
      {"> [!NOTE]\n> a", ">*NOTE* / >a"},
      {"!!! tip \"Look\"\n    a", "*Tip: Look* / a"},
      {":::note\na\n:::", "*Note* / a"},
      {"a <!-- b --> c `<!-- d -->`", "a c `<!-- d -->`"},
      {"$5 or $10, \\(a\\), {#1, #2} and ~1 or ~2", "$5 or $10, (a), {#1, #2} and ~1 or ~2"},
      {"$2f + 1$", "`2f + 1`"},
      {"a\n$\\lfloor n_1 \\rfloor$", "a `\\lfloor n_1 \\rfloor`", "7: LaTeX"},
      {"$$\nx^2\n$$", "`x^2`", "6: LaTeX"},
      {"\\(\\alpha\\)", "`\\alpha`", "6: LaTeX"},
      {"a\n\n![b](b.png)", "a / [Image: b]", "8: an image"},
      {"<img src=b.png alt=\"b\">", "[Image: b]", "6: an image"},
      {"[a](next.md)", "a", "6: the link to \"next.md\""},
      {"[a](javascript:b)", "a", "6: the link to"},
      {"a[^1]\n\n[^1]: Ongaro", "a[1] / [1]: Ongaro", "8: a footnote"},
      {"| a |\n|-|\n| 1 | 2 |", "*a* / 1", "8: this row has more cells"},
      {"{% include a.md %}", "", "6: a template tag"},
      {"{{ page.a }}", "{{ page.a }}", "6: a template variable"},
      {"<details><summary>a</summary>b</details>", "a / b", "6: the HTML element <details>"},
      {"the <leader>", "the <leader>", "6: <leader> is shown"},
      {"<!-- a", "<!-- a", "6: \"<!--\" is not closed"},
      {"~~a~~", "~~a~~", "6: text cannot be struck"},
      {"&alpha;", "&alpha;", "6: &alpha; is shown"},
      {"# Two", "*Two*", "6: a second title"},
      {"##Two", "##Two", "6: this is no step"},
      {"```mermaid\na\n```", "`a`", "6: a diagram"},
      {"```raftarum\n{\"ask\": 1}\n```", "`{\"ask\": 1}`", "6: this is shown as text"},
      {"```\n{\"ask\": 1}\n```", "`{\"ask\": 1}`", "6: this is shown as text"},
      {"    {\"ask\": 1}", "{\"ask\": 1}", "6: this is shown as text"}};
  for (const Case& one : cases) {
    CAPTURE(one.markdown);
    const Lesson lesson =
        one_step_lesson(base::text("---\na: b\n---\n# Week 3\n## One\n", one.markdown, '\n', kGoBlock));
    EXPECT(outline_of_card(lesson.steps[0].text) == one.shown);
    EXPECT(lesson.warnings.size() == (one.warning.empty() ? 0U : 1U));
    for (const std::string& warning : lesson.warnings)
      EXPECT_MESSAGE(warning.starts_with("a.md:" + one.warning), warning);
  }
}

TEST_CASE("what follows the first paragraph of an introduction is on the first card") {
  const Lesson lesson = one_step_lesson(base::text("# Week 3\na\n\n- b\n## One\nc\n", kGoBlock));
  EXPECT(outline_of_card(lesson.text) == "a");
  EXPECT(outline_of_card(lesson.steps[0].text) == "_- b / c");
  const Lesson early = one_step_lesson(base::text("# Week 3\n", kGoBlock, "## One\n", kGoBlock));
  EXPECT(early.warnings.at(0).starts_with("a.md:2: this is shown as text"));
}

TEST_CASE("mistakes in a block keep their place below what was skipped") {
  const auto error_of = [](const char* json) {
    return parse_lesson("a.md", base::text("---\na: b\n---\n# A\n<!--\n-->\n## B\na|b\n```raftarium\n",
                                           json, "```\n"))
        .error()
        .message;
  };
  EXPECT(error_of("{\u00a0“button”: \"Go\" }\n").starts_with("a.md:10:3: expected straight double quotes"));
  EXPECT(error_of("").starts_with("a.md:9:1: expected JSON"));
}

TEST_CASE("limits of texts count characters, and those of keys bytes") {
  const auto letters = [](int count) {
    std::string text;
    for (int i = 0; i < count; ++i) text += "ж";
    return text;
  };
  const auto scenario = [&](int title, int name, int key) {
    return parse_scenario("a.json",
                          base::text(R"({"raftarium": 8, "duration": "1s", "title": ")", letters(title),
                                     R"(", "cluster": {"members": [")", letters(name),
                                     R"("]}, "actions": [{"at": "0s", "do": "put", "value": "1", "key": ")",
                                     letters(key), "\"}]}"));
  };
  EXPECT(scenario(100, 64, 2048).ok());
  EXPECT(scenario(101, 1, 1).error().message.ends_with("1 to 100 characters, got 101"));
  EXPECT(scenario(1, 1, 2049).error().message.ends_with("4096 bytes, got 4098"));
  EXPECT(parse_lesson("a.md", base::text("# A\n## B\n```raftarium\n{\"button\": \"", letters(60),
                                         R"(", "hints": [")", letters(400), "\"]}\n```"))
             .ok());
}

}  // namespace
}  // namespace raftarium::lab
