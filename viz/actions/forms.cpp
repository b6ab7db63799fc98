#include "viz/actions/forms.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/strings.h"
#include "sim/fields.h"

namespace raftarium::viz {
namespace {

using sim::Command;
using CommandKind = sim::Command::Kind;

// How a number is displayed.
struct Scale {
  const char* unit;
  int digits;  // after the decimal point
};

Scale scale_of(const sim::Field& field) {
  if (field.type == sim::FieldType::Time) return {"ms", 3};
  if (field.type == sim::FieldType::Chance) return {"%", 4};
  return {"", 0};
}

std::int64_t power_of_ten(int digits) {
  std::int64_t power = 1;
  for (; digits > 0; --digits) power *= 10;
  return power;
}

// Parses "12.5" with three decimal places as 12'500.
std::optional<std::int64_t> parse(std::string_view text, int digits) {
  constexpr std::int64_t kMost = std::int64_t{1} << 53;
  const bool negative = !text.empty() && text.front() == '-';
  if (negative) text.remove_prefix(1);
  std::int64_t value = 0;
  int after = -1;  // digits after the decimal point; -1 before it
  bool any = false;
  for (const char c : text) {
    if (c == '.' && after < 0) {
      after = 0;
      continue;
    }
    if (c < '0' || c > '9' || after >= digits || value > kMost / 10) return std::nullopt;
    value = value * 10 + (c - '0');
    any = true;
    if (after >= 0) ++after;
  }
  const std::int64_t power = power_of_ten(digits - std::max(0, after));
  if (!any || value > kMost / power) return std::nullopt;
  value *= power;
  return negative ? -value : value;
}

// "1 2 | 3 4 5", or "fra ams | iad" if the servers have names.
std::string sides_as_text(const std::vector<std::vector<raft::NodeId>>& groups, const sim::Names& names) {
  std::string text;
  for (const auto& group : groups) {
    if (!text.empty()) text += " |";
    for (const raft::NodeId id : group)
      text += (text.empty() ? "" : " ") + (names.empty() ? std::to_string(id.value()) : names.of(id));
  }
  return text;
}

// Also accepts an "S" before a number, and commas. Names and numbers can be mixed.
std::optional<std::vector<std::vector<raft::NodeId>>> sides_from_text(const std::string& text,
                                                                      const sim::Names& names) {
  std::vector<std::vector<raft::NodeId>> groups(1);
  std::string word;
  bool good = true;
  const auto end_word = [&] {
    if (word.empty()) return;
    if (const auto named = names.find(word, names.given().size())) word = std::to_string(named->value());
    if (word.front() == 'S' || word.front() == 's') word.erase(0, 1);
    const auto id = parse(word, 0);
    good = good && id && *id > 0;
    if (good) groups.back().emplace_back(static_cast<std::uint64_t>(*id));
    word.clear();
  };
  for (const char c : text) {
    if (c != ' ' && c != ',' && c != '|') {
      word += c;
      continue;
    }
    end_word();
    if (c == '|') groups.emplace_back();
  }
  end_word();
  const bool empty =
      std::any_of(groups.begin(), groups.end(), [](const auto& group) { return group.empty(); });
  if (!good || empty || groups.size() < 2) return std::nullopt;
  return groups;
}

// Makes the fields from a command.
struct Writer {
  const sim::Names& names;
  std::vector<FormField> fields{};

  void number(const sim::Field& field, const char* label, sim::Command& command, std::int64_t /*most*/) {
    const Scale scale = scale_of(field);
    fields.push_back({field.id, label, scale.unit, base::exact_decimal(field.get(command), scale.digits)});
  }
  void words(const std::string& id, const std::string& label, std::string& text) {
    fields.push_back({id, label, "", text});
  }
  void choice(const std::string& id, const std::string& label, std::vector<std::string> choices,
              std::size_t& at) {
    std::string text = choices[at];
    fields.push_back({id, label, "", std::move(text), std::move(choices)});
  }
  void refuse(const std::string&, const std::string&) {}
};

// Reads a command from the fields, in the same order.
struct Reader {
  const sim::Names& names;
  const std::vector<FormField>& fields;
  std::size_t at = 0;
  std::string error{};

  void number(const sim::Field& field, const char* label, sim::Command& command, std::int64_t most) {
    const Scale scale = scale_of(field);
    const std::string text(base::trimmed(fields[at++].text));
    const auto value = parse(text, scale.digits);
    if (value && *value >= field.least && *value <= most) return field.set(command, *value);
    const std::string of = *scale.unit == 0 ? "" : " " + std::string(scale.unit);
    refuse(label, "expected " + base::exact_decimal(field.least, scale.digits) + " to " +
                      base::exact_decimal(most, scale.digits) + of + ", got \"" + text + "\"");
  }
  void words(const std::string&, const std::string&, std::string& text) {
    text = base::trimmed(fields[at++].text);
  }
  void choice(const std::string&, const std::string&, const std::vector<std::string>& choices,
              std::size_t& chosen) {
    const auto found = std::find(choices.begin(), choices.end(), fields[at++].text);
    if (found != choices.end()) chosen = static_cast<std::size_t>(found - choices.begin());
  }
  // Keeps the first error.
  void refuse(const std::string& label, const std::string& why) {
    if (error.empty()) error = label + ": " + why;
  }
};

template <class Visit>
void yes_or_no(Visit& visit, const std::string& id, const std::string& label, bool& value) {
  std::size_t at = value ? 1 : 0;
  visit.choice(id, label, {"no", "yes"}, at);
  value = at == 1;
}

// A member, or the leader if the command allows that.
template <class Visit>
void member_choice(Visit& visit, const sim::ActionField& has, std::size_t members, raft::NodeId& node) {
  std::vector<std::string> choices;
  if (!has.required) choices.emplace_back("the leader");
  for (std::size_t id = 1; id <= members; ++id) choices.push_back(visit.names.of(raft::NodeId(id)));
  const std::size_t before = has.required ? 1 : 0;
  std::size_t at = std::min<std::size_t>(node.value(), members) - (node.value() < before ? 0 : before);
  visit.choice(has.field->id, has.label, std::move(choices), at);
  node = raft::NodeId(at + before);
}

template <class Visit>
void word_choice(Visit& visit, const sim::Field& field, const char* label, Command& command) {
  std::vector<std::string> choices;
  std::size_t at = 0;
  for (const sim::FieldWord& word : field.words) {
    if (word.meaning == field.get(command)) at = choices.size();
    choices.emplace_back(word.label);
  }
  visit.choice(field.id, label, std::move(choices), at);
  field.set(command, field.words[at].meaning);
}

template <class Visit>
void fault_choices(Visit& visit, sim::Nemesis& nemesis) {
  std::vector<sim::NemesisFault> faults;
  for (std::size_t i = 0; i < sim::kNemesisFaultCount; ++i) {
    const auto fault = static_cast<sim::NemesisFault>(i);
    bool on = std::find(nemesis.faults.begin(), nemesis.faults.end(), fault) != nemesis.faults.end();
    std::string label = sim::describe(fault);
    label[0] = static_cast<char>(label[0] - 'a' + 'A');
    yes_or_no(visit, sim::describe(fault), label, on);
    if (on) faults.push_back(fault);
  }
  nemesis.faults = std::move(faults);
  if (nemesis.faults.empty()) visit.refuse("Faults", "expected at least one, got none");
}

// A choice for each member. A file has a list for each kind of change instead.
template <class Visit>
void change_choices(Visit& visit, Command& c, std::size_t members) {
  std::vector<sim::Change> changes;
  for (std::size_t id = 1; id <= members; ++id) {
    std::size_t at = 0;
    for (const sim::Change& change : c.changes) {
      if (change.node.value() == id) at = static_cast<std::size_t>(change.kind) + 1;
    }
    visit.choice(std::to_string(id), visit.names.of(raft::NodeId(id)),
                 {"no change", "add", "add as learner", "promote", "remove"}, at);
    if (at > 0) changes.push_back({static_cast<sim::Change::Kind>(at - 1), raft::NodeId(id)});
  }
  c.changes = std::move(changes);
  if (c.changes.empty()) visit.refuse("Changes", "expected at least one, got none");
}

template <class Visit>
void sides(Visit& visit, const sim::ActionField& has, Command& c) {
  std::string sides = sides_as_text(c.groups, visit.names);
  visit.words(has.field->id, has.label, sides);
  const auto groups = sides_from_text(sides, visit.names);
  if (groups) {
    c.groups = *groups;
  } else {
    const std::string what = visit.names.empty() ? "numbers" : "names or numbers";
    visit.refuse(has.label, "expected " + what + " of servers, such as 1 2 | 3 4 5, got \"" + sides + "\"");
  }
}

template <class Visit>
void visit_field(Visit& visit, const sim::ActionField& has, Command& c, std::size_t members) {
  using Type = sim::FieldType;
  const sim::Field& field = *has.field;
  switch (field.type) {
    case Type::Time:
    case Type::Chance:
    case Type::Number: {
      const bool is_size = c.kind == CommandKind::Partition;  // at least one member is on the other side
      return visit.number(field, has.label, c,
                          is_size ? static_cast<std::int64_t>(members) - 1 : field.most);
    }
    case Type::Truth: {
      bool value = field.get(c) != 0;
      yes_or_no(visit, field.id, has.label, value);
      return field.set(c, value ? 1 : 0);
    }
    case Type::Word:
      return word_choice(visit, field, has.label, c);
    case Type::Text:
      return visit.words(field.id, has.label, c.*field.text);
    case Type::Member:
      return member_choice(visit, has, members, c.*field.member);
    case Type::Groups:
      return sides(visit, has, c);
    case Type::Faults:
      return fault_choices(visit, c.nemesis);
    case Type::Changes:
      return change_choices(visit, c, members);
  }
}

// Visits every field of the command's kind, always in the same order.
template <class Visit>
void visit_fields(Visit& visit, Command& c, std::size_t members) {
  const bool at_random = c.size > 0;
  for (const sim::ActionField& has : sim::fields_of(c.kind)) {
    // A partition is given by its sides or by the size of one side.
    const bool other_way =
        c.kind == CommandKind::Partition && (has.field->type == sim::FieldType::Groups) == at_random;
    if (has.label != nullptr && !other_way) visit_field(visit, has, c, members);
  }
}

}  // namespace

Form form_for(std::string title, const Command& command, std::size_t members, const sim::Names& names) {
  Writer writer{names};
  Command said = command;
  visit_fields(writer, said, members);
  return {std::move(title), command, members, std::move(writer.fields), "", names};
}

base::Result<Command> command_of(const Form& form) {
  Command command = form.command;
  Reader reader{form.names, form.fields};
  visit_fields(reader, command, form.members);
  if (!reader.error.empty()) return base::Error{reader.error};
  return command;
}

std::optional<std::int64_t> parse_decimal(std::string_view text, int digits) { return parse(text, digits); }

void turn(FormField& field, int steps) {
  const auto count = static_cast<int>(field.choices.size());
  const auto found = std::find(field.choices.begin(), field.choices.end(), field.text);
  const auto at = static_cast<int>(found - field.choices.begin());
  field.text = field.choices[static_cast<std::size_t>(((at + steps) % count + count) % count)];
}

}  // namespace raftarium::viz
