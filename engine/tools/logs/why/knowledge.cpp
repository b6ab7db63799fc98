#include "logs/why/knowledge.h"

#include <array>

#include "logs/lines/table_row.h"
#include "logs/why/facts.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

constexpr std::array<const char*, 3> kSurenesses = {"certain", "likely", "possible"};

// "v3.4.23" is 3, 4 and 23.
std::array<std::uint64_t, 3> version_in(std::string_view text) {
  Scan scan(text.substr(std::min(text.find_first_of("0123456789"), text.size())));
  std::array<std::uint64_t, 3> parts{};
  for (std::uint64_t& part : parts) {
    part = scan.take_number().value_or(0);
    if (!scan.take(".")) break;
  }
  return parts;
}

std::string sentence(const TableRow& row, const std::string& field, const Knowledge& known,
                     bool required = false) {
  std::string words = row.text(field, required);
  row.complain(field, check_template(words, known.phrases));
  return words;
}

std::vector<std::string> conditions(const TableRow& row, const char* field) {
  std::vector<std::string> all = row.texts(field);
  for (const std::string& condition : all) row.complain(field, check_condition(condition));
  return all;
}

bool has_cause(const Knowledge& known, const std::string& name) {
  return any_of(known.causes, [&](const Cause& cause) { return cause.name == name; });
}

void check_procedure(const TableRow& row, const char* field, const std::string& name) {
  if (!lists("replace,remove,recover,shrink", name))
    row.complain(field, "expected replace, remove, recover or shrink, got \"" + name + '"');
}

std::string procedure_of(const TableRow& row) {
  if (!row.has("procedure")) return {};
  std::string name = row.text("procedure", true);
  check_procedure(row, "procedure", name);
  if (!row.has("harm")) row.complain("procedure", "expected a harm beside it");
  return name;
}

// Returns the first row that fits the product, or else its library. A product that embeds another one, as PD does etcd,
// has other commands and options.
template <class Row, class Test>
const Row* row_for(const std::vector<Row>& rows, ProductId product, const Test& fits) {
  for (ProductId id = product; id != 0 && (id == product || products()[id].is_library);
       id = products()[id].library) {
    const auto is_it = [&](const Row& row) { return row.product == products()[id].name && fits(row); };
    if (const Row* found = first_of(rows, is_it)) return found;
  }
  return nullptr;
}

// A phrase may use only those that were read before it, so there are no cycles.
void read_phrases(const TableRow& root, Knowledge& known) {
  for (const std::string& name : root.keys("phrases"))
    known.phrases.emplace(name, sentence(root.at("phrases"), name, known, true));
}

void read_causes(const TableRow& root, Knowledge& known) {
  const json::Words symptoms = {"none", "election", "slowness", "unreachable", "down"};
  for (const TableRow& row : root.list("causes")) {
    if (!row.is_object({"name",     "family",     "about",     "shown_by",   "contradicted_by",
                        "sureness", "certain_if", "symptom",   "symptom_of", "explains",
                        "planned",  "lasts",      "no_writes", "what",       "why",
                        "remedy",   "harm",       "procedure", "sample",     "before"}))
      continue;
    const std::string name = row.text("name", true);
    if (has_cause(known, name)) row.complain("name", "there is a cause \"" + name + "\" already");
    const std::string before = row.text("before");
    const auto place = std::ranges::find(known.causes, before, &Cause::name);
    if (!before.empty() && place == known.causes.end())
      row.complain("before", "unknown cause \"" + before + '"');
    Cause& cause = *known.causes.emplace(place);
    cause.name = name;
    cause.family = row.has("family") ? row.text("family", true) : name;
    cause.about = row.text("about", true);
    row.choice("about", kinds_of_cases(), 0);
    cause.shown_by = conditions(row, "shown_by");
    cause.contradicted_by = conditions(row, "contradicted_by");
    cause.certain_if = conditions(row, "certain_if");
    cause.sureness = row.choice("sureness", {kSurenesses.begin(), kSurenesses.end()}, Sureness::Likely);
    cause.symptom = row.choice("symptom", symptoms, Symptom::None);
    cause.explains = row.choice("explains", symptoms, Symptom::None);
    cause.symptom_of = row.texts("symptom_of");
    for (const std::string& other : cause.symptom_of) {
      if (!any_of(known.causes, [&](const Cause& one) { return one.is_called(other); }))
        row.complain("symptom_of", "unknown cause or family \"" + other + '"');
    }
    cause.planned = row.truth("planned");
    cause.lasts = row.truth("lasts");
    cause.no_writes = row.has("no_writes") ? row.text("no_writes") : "no_writes";
    row.complain("no_writes", check_question(cause.no_writes));
    cause.what = sentence(row, "what", known, true);
    cause.why = sentence(row, "why", known);
    cause.remedy.text = sentence(row, "remedy", known, true);
    cause.remedy.harm = sentence(row, "harm", known);
    cause.remedy.procedure = procedure_of(row);
    cause.sample = row.texts("sample");
  }
}

void read_procedures(const TableRow& root, Knowledge& known) {
  for (const TableRow& row : root.list("procedures")) {
    if (!row.is_object({"names", "text", "page"})) continue;
    known.procedures.push_back({row.texts("names"), root.at("product").text("name", true),
                                sentence(row, "text", known), row.text("page", true)});
    for (const std::string& name : known.procedures.back().names) check_procedure(row, "names", name);
  }
}

void read_remedies(const TableRow& root, Knowledge& known) {
  for (const TableRow& row : root.list("remedies")) {
    if (!row.is_object({"causes", "product", "versions", "text", "harm", "procedure", "page"})) continue;
    const bool implied = root.has("product") && !row.has("product");
    Remedy remedy{row.texts("causes"),
                  implied ? root.at("product").text("name") : row.text("product", true),
                  row.text("versions"),
                  sentence(row, "text", known, true),
                  sentence(row, "harm", known),
                  row.text("page"),
                  procedure_of(row)};
    if (product_named(remedy.product) == 0)
      row.complain("product", "unknown product \"" + remedy.product + '"');
    if (remedy.causes.empty()) row.complain("causes", "expected the name of at least one cause");
    for (const std::string& cause : remedy.causes) {
      if (!has_cause(known, cause)) row.complain("causes", "unknown cause \"" + cause + '"');
    }
    const std::string& versions = remedy.versions;
    const bool is_range =
        (versions.starts_with('<') || versions.starts_with(">=")) && is_digit(versions.back());
    if (!versions.empty() && !is_range)
      row.complain("versions", "expected versions such as \"<3.5\" or \">=1.18\", got \"" + versions + '"');
    known.remedies.push_back(std::move(remedy));
  }
}

}  // namespace

const char* name_of(Sureness sureness) { return kSurenesses[static_cast<std::size_t>(sureness)]; }

const Remedy& Knowledge::remedy_for(const Cause& cause, ProductId product, std::string_view version) const {
  const Remedy* found = row_for(remedies, product, [&](const Remedy& remedy) {
    const bool older = version_in(version) < version_in(remedy.versions);
    const bool in_range =
        remedy.versions.empty() || (!version.empty() && older == (remedy.versions[0] == '<'));
    return in_range && contains(remedy.causes, cause.name);
  });
  return found != nullptr ? *found : cause.remedy;
}

const Procedure* Knowledge::procedure_for(const Remedy& remedy, ProductId product) const {
  return row_for(procedures, product,
                 [&](const Procedure& procedure) { return contains(procedure.names, remedy.procedure); });
}

base::Result<Knowledge> load_knowledge(const std::vector<TableFile>& files) {
  std::vector<json::JsonText> texts;
  for (const TableFile& file : files) {
    base::Result<json::JsonText> text = json::JsonText::read(std::string(file.name), file.text);
    if (!text) return text.error();
    // The general causes come first, because their order is the order of the findings.
    texts.insert(text->root().contains("product") ? texts.end() : texts.begin(), std::move(*text));
  }
  Knowledge known;
  for (const auto read : {read_phrases, read_causes, read_procedures, read_remedies}) {
    for (const json::JsonText& text : texts) {
      json::FieldReader in(text);
      read({in, text.root()}, known);
      if (in.complaints() > 0) return in.error();
    }
  }
  return known;
}

const Knowledge& built_in_knowledge() {
  static const Knowledge kKnown = load_knowledge(built_in_tables()).value();
  return kKnown;
}

}  // namespace raftarium::logs
