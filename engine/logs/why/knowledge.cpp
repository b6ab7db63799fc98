#include "logs/why/knowledge.h"

#include <array>

#include "json/field_reader.h"
#include "logs/why/facts.h"
#include "logs/why/wording.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostRows = 1000;
constexpr std::size_t kMostRowBytes = 2000;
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

// Reads one section of one file.
class KnowledgeReader {
 public:
  KnowledgeReader(const json::JsonText& text, Knowledge& known)
      : root_(text.root()), in_(text), known_(known) {}

  base::Status read(const std::string& section) {
    if (section == "phrases") read_phrases();
    const json::Json* rows =
        section == "phrases" ? nullptr : in_.array(root_, "", section.c_str(), kMostRows);
    for (std::size_t i = 0; rows != nullptr && i < rows->size(); ++i) {
      row_ = &(*rows)[i];
      path_ = json::FieldReader::item(section, i);
      if (section == "causes") read_cause();
      if (section == "remedies") read_remedy();
    }
    return in_.complaints() > 0 ? base::Status(in_.error()) : base::Status();
  }

 private:
  void complain(const char* field, const std::string& what) {
    if (!what.empty()) in_.complain(json::FieldReader::join(path_, field), what);
  }
  std::string text(const char* field, bool required = false) {
    return in_.text(*row_, path_, field, kMostRowBytes, required);
  }
  std::string sentence(const char* field, bool required = false) {
    std::string words = text(field, required);
    complain(field, check_template(words, known_.phrases));
    return words;
  }
  std::vector<std::string> texts(const char* field) {
    std::vector<std::string> all;
    const json::Json* list = in_.array(*row_, path_, field, kMostRows);
    for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
      if ((*list)[i].is_string()) all.push_back((*list)[i].get<std::string>());
      if (!(*list)[i].is_string()) complain(field, "expected texts, got " + json::kind_of((*list)[i]));
    }
    return all;
  }
  std::vector<std::string> conditions(const char* field) {
    std::vector<std::string> all = texts(field);
    for (const std::string& condition : all) complain(field, check_condition(condition));
    return all;
  }
  // Returns the position of the field's value among the words, or `otherwise` if the field is missing.
  template <class Enum>
  Enum choice(const char* field, const json::Words& words, Enum otherwise) {
    if (!row_->contains(field)) return otherwise;
    return static_cast<Enum>(
        in_.choice(row_->at(field), json::FieldReader::join(path_, field), words).value_or(0));
  }

  // A phrase may use only those that were read before it, so there are no cycles.
  void read_phrases() {
    if (!root_.contains("phrases")) return;
    row_ = &root_.at("phrases");
    path_ = "phrases";
    if (!row_->is_object()) return in_.complain(path_, "expected an object, got " + json::kind_of(*row_));
    for (const auto& item : row_->items())
      known_.phrases.emplace(item.key(), sentence(item.key().c_str(), true));
  }

  void read_cause() {
    if (!in_.is_object(
            *row_, path_,
            {"name", "family", "about", "shown_by", "contradicted_by", "sureness", "certain_if", "symptom",
             "explains", "planned", "no_writes", "what", "why", "remedy", "harm", "sample"}))
      return;
    const json::Words symptoms = {"none", "election", "slowness", "unreachable", "down"};
    Cause cause;
    cause.name = text("name", true);
    if (any_of(known_.causes, [&](const Cause& other) { return other.name == cause.name; }))
      complain("name", "there is a cause \"" + cause.name + "\" already");
    cause.family = row_->contains("family") ? text("family", true) : cause.name;
    cause.about = text("about", true);
    choice<std::size_t>("about", kinds_of_cases(), 0);
    cause.shown_by = conditions("shown_by");
    cause.contradicted_by = conditions("contradicted_by");
    cause.certain_if = conditions("certain_if");
    cause.sureness = choice("sureness", {kSurenesses.begin(), kSurenesses.end()}, Sureness::Likely);
    cause.symptom = choice("symptom", symptoms, Symptom::None);
    cause.explains = choice("explains", symptoms, Symptom::None);
    cause.planned = in_.truth(*row_, path_, "planned").value_or(false);
    cause.no_writes = row_->contains("no_writes") ? text("no_writes") : "no_writes";
    complain("no_writes", check_question(cause.no_writes));
    cause.what = sentence("what", true);
    cause.why = sentence("why");
    cause.remedy.text = sentence("remedy", true);
    cause.remedy.harm = sentence("harm");
    cause.sample = texts("sample");
    known_.causes.push_back(std::move(cause));
  }

  void read_remedy() {
    if (!in_.is_object(*row_, path_, {"causes", "product", "versions", "text", "harm", "page"})) return;
    const json::Json::json_pointer name("/product/name");
    const bool implied = root_.contains(name) && root_.at(name).is_string();
    Remedy remedy{texts("causes"),        text("product", !implied), text("versions"),
                  sentence("text", true), sentence("harm"),          text("page")};
    if (remedy.product.empty() && implied) remedy.product = root_.at(name).get<std::string>();
    if (product_named(remedy.product) == 0)
      complain("product", "unknown product \"" + remedy.product + '"');
    if (remedy.causes.empty()) complain("causes", "expected the name of at least one cause");
    for (const std::string& cause : remedy.causes) {
      if (!any_of(known_.causes, [&](const Cause& known) { return known.name == cause; }))
        complain("causes", "unknown cause \"" + cause + '"');
    }
    const std::string& versions = remedy.versions;
    if (!versions.empty() &&
        (!(versions.starts_with('<') || versions.starts_with(">=")) || !is_digit(versions.back())))
      complain("versions", "expected versions such as \"<3.5\" or \">=1.18\", got \"" + versions + '"');
    known_.remedies.push_back(std::move(remedy));
  }

  const json::Json& root_;
  json::FieldReader in_;
  Knowledge& known_;
  const json::Json* row_ = nullptr;
  std::string path_;  // of the row
};

}  // namespace

const char* name_of(Sureness sureness) { return kSurenesses[static_cast<std::size_t>(sureness)]; }

const Remedy& Knowledge::remedy_for(const Cause& cause, ProductId product, std::string_view version) const {
  // A product that embeds another one, as PD does etcd, has other commands and options.
  for (ProductId id = product; id != 0 && (id == product || products()[id].is_library);
       id = products()[id].library) {
    const Remedy* found = first_of(remedies, [&](const Remedy& remedy) {
      const bool older = version_in(version) < version_in(remedy.versions);
      const bool in_range =
          remedy.versions.empty() || (!version.empty() && older == (remedy.versions[0] == '<'));
      return remedy.product == products()[id].name && in_range && is_in(remedy.causes, cause.name);
    });
    if (found != nullptr) return *found;
  }
  return cause.remedy;
}

base::Result<Knowledge> load_knowledge(const std::vector<TableFile>& files) {
  std::vector<json::JsonText> texts;
  for (const TableFile& file : files) {
    base::Result<json::JsonText> text = json::JsonText::parse(std::string(file.name), file.text);
    if (!text) return text.error();
    // The general causes come first, because their order is the order of the findings.
    texts.insert(text->root().contains("product") ? texts.end() : texts.begin(), std::move(*text));
  }
  Knowledge known;
  for (const char* section : {"phrases", "causes", "remedies"}) {
    for (const json::JsonText& text : texts) {
      if (const base::Status read = KnowledgeReader(text, known).read(section); !read) return read.error();
    }
  }
  return known;
}

const Knowledge& built_in_knowledge() {
  static const Knowledge kKnown = load_knowledge(built_in_tables()).value();
  return kKnown;
}

}  // namespace raftarium::logs
