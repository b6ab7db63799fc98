#include "viz/actions/script_forms.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/text.h"
#include "lab/scenario/validation.h"
#include "lab/telling/action_words.h"
#include "sim/kept_settings.h"

namespace raftarium::viz {
namespace {

// Forms know servers only, so a stand-in on a side of a partition passes through them as an unused number.
struct SideWord {
  const char* word;
  raft::NodeId node;
  std::uint64_t number;
};
constexpr std::array<SideWord, 3> kSideWords{{{"leader", sim::kTheLeader, 1001},
                                              {"follower", sim::kAFollower, 1002},
                                              {"others", sim::kTheOthers, 1003}}};

std::string translate_sides(std::string_view sides, bool to_words) {
  std::string translated;
  while (!sides.empty()) {
    const std::size_t size = std::clamp<std::size_t>(sides.find_first_of(" ,|"), 1, sides.size());
    std::string word(sides.substr(0, size));
    sides.remove_prefix(size);
    for (const SideWord& side : kSideWords) {
      const std::string number = std::to_string(side.number);
      if (to_words ? word == number || word == "S" + number : word == side.word)
        word = to_words ? side.word : number;
    }
    translated += word;
  }
  return translated;
}

void translate_groups(sim::Command& command, bool to_stand_ins) {
  for (auto& group : command.groups) {
    for (const SideWord& side : kSideWords) {
      const raft::NodeId number(side.number);
      std::ranges::replace(group, to_stand_ins ? number : side.node, to_stand_ins ? side.node : number);
    }
  }
}

// The form of an act, which the form of an action extends.
Form details_of(sim::Command command, std::size_t members, const sim::Names& names) {
  translate_groups(command, false);
  return form_for("", command, members, names);
}

const sim::ActionField* field_called(const sim::Command& command, const std::string& id) {
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (has.field->id == id) return &has;
  }
  return nullptr;
}

struct ServerChoice {
  std::string label;
  raft::NodeId node;
};

std::vector<ServerChoice> server_choices(const ScriptForm& edit, const sim::ActionField& has) {
  using Does = sim::Command::Kind;
  const Form& form = edit.form;
  const Does kind = form.command.kind;
  const raft::NodeId now = form.command.*has.field->member;
  std::vector<ServerChoice> choices;
  if (!has.required) {
    const bool is_all = kind == Does::SetLink || kind == Does::SetDisk || kind == Does::SetProcess;
    choices.push_back({is_all                     ? "all"
                       : sim::is_of_clients(kind) ? "the leader, with retries"
                                                  : "automatic",
                       raft::kNone});
  }
  for (const sim::FieldWord& word : has.field->words) {
    const raft::NodeId node(static_cast<std::uint64_t>(word.meaning));
    if (node == raft::kNone) continue;
    std::string label = node == sim::kTheLeader ? "the leader" : form.names.of(node);
    const bool is_known = edit.hit != raft::kNone && edit.hit.value() <= sim::kMaxMembers;
    if (node == now && is_known && has.field->member == &sim::Command::node)
      label += " (" + form.names.of(edit.hit) + ")";
    choices.push_back({std::move(label), node});
  }
  for (std::size_t id = 1; id <= form.members; ++id)
    choices.push_back({form.names.of(raft::NodeId(id)), raft::NodeId(id)});
  if (!std::ranges::contains(choices, now, &ServerChoice::node))
    choices.push_back({form.names.of(now), now});
  return choices;
}

FormField server_field(const ScriptForm& edit, const sim::ActionField& has) {
  const bool is_peer = has.field->member == &sim::Command::peer;
  FormField field{has.field->id, has.label != nullptr ? has.label : is_peer ? "to" : "server", "", ""};
  for (ServerChoice& choice : server_choices(edit, has)) {
    if (choice.node == edit.form.command.*has.field->member) field.text = choice.label;
    field.choices.push_back(std::move(choice.label));
  }
  return field;
}

FormField time_field(sim::TimeUs time_us, bool has_trigger) {
  return {"time", has_trigger ? "delay after its trigger" : "time", "ms", base::exact_decimal(time_us, 3)};
}

base::Result<sim::TimeUs> time_in(const FormField& field) {
  const std::string text(base::trimmed(field.text));
  const auto time_us = parse_decimal(text, 3);
  if (time_us && *time_us >= 0 && *time_us <= lab::kMaxDurationUs) return *time_us;
  return base::Error{
      base::text(field.label, ": expected 0 to ", lab::kMaxDurationUs / 1000, " ms, got \"", text, "\"")};
}

base::Result<sim::Command> edited_command(const ScriptForm& edit) {
  const Form& form = edit.form;
  Form details = details_of(form.command, form.members, form.names);
  bool has_changed = false;
  for (FormField& detail : details.fields) {
    const sim::ActionField* has = field_called(form.command, detail.name);
    if (has != nullptr && has->field->type == sim::FieldType::Member) continue;
    const auto typed = std::find_if(form.fields.begin() + 1, form.fields.end(),
                                    [&](const FormField& field) { return field.name == detail.name; });
    if (typed == form.fields.end()) continue;
    const bool is_sides = has != nullptr && has->field->type == sim::FieldType::Groups;
    const std::string before = is_sides ? translate_sides(detail.text, true) : detail.text;
    has_changed = has_changed || typed->text != before;
    detail.text = is_sides ? translate_sides(typed->text, false) : typed->text;
  }
  sim::Command command = form.command;
  if (has_changed) {
    auto read = command_of(details);
    if (!read) return read.error();
    command = std::move(*read);
    translate_groups(command, true);
  }
  for (const FormField& field : form.fields) {
    const sim::ActionField* has = field_called(command, field.name);
    if (has == nullptr || has->field->type != sim::FieldType::Member) continue;
    for (const ServerChoice& choice : server_choices(edit, *has)) {
      if (choice.label == field.text) command.*has->field->member = choice.node;
    }
  }
  return command;
}

base::Result<lab::Scenario> validated(lab::Scenario script) {
  for (const lab::Action& action : script.actions) {
    if (!action.when) script.duration_us = std::max(script.duration_us, action.at_us);
  }
  for (const lab::NamedMoment& moment : script.moments) {
    if (!moment.when) script.duration_us = std::max(script.duration_us, moment.at_us);
  }
  if (const base::Status valid = lab::validate(script); !valid) return valid.error();
  return script;
}

// A place belongs to its instant.
template <class T>
void set_time(T& timed, sim::TimeUs at_us) {
  if (std::exchange(timed.at_us, at_us) != at_us) timed.follows.reset();
}

std::vector<FormField> moment_fields(const lab::NamedMoment& moment) {
  return {{"name", "name", "", moment.name},
          {"say", "text", "", moment.say},
          time_field(moment.at_us, moment.when.has_value())};
}

base::Status read_moment_form(const Form& form, lab::NamedMoment& moment) {
  moment.name = base::trimmed(form.fields[0].text);
  moment.say = base::trimmed(form.fields[1].text);
  if (moment.say.empty()) moment.say = moment.name;
  if (moment.say.empty()) return base::Error{"text: expected a few words, got none"};
  const auto time_us = time_in(form.fields[2]);
  if (!time_us) return time_us.error();
  set_time(moment, *time_us);
  return {};
}

base::Status read_action_form(const ScriptForm& edit, lab::Action& action) {
  const auto time_us = time_in(edit.form.fields.front());
  if (!time_us) return time_us.error();
  auto command = edited_command(edit);
  if (!command) return command.error();
  if (*command != action.command) action.skip.clear();
  action.command = std::move(*command);
  set_time(action, *time_us);
  return {};
}

}  // namespace

ScriptForm action_form(const lab::Scenario& script, std::size_t index, const lab::ActionMark& mark,
                       std::size_t members) {
  const lab::Action& action = script.actions[index];
  const sim::Command& command = action.command;
  const sim::Names& names = script.cluster.names;
  ScriptForm edit{ScriptForm::Part::Action,
                  index,
                  {lab::action_in_words(command, names), command, members, {}, mark.why, names},
                  mark.node};
  edit.form.fields.push_back(time_field(action.at_us, action.when.has_value()));
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (has.field->type == sim::FieldType::Member) edit.form.fields.push_back(server_field(edit, has));
  }
  // A form has a row for each server, and none for a stand-in.
  const auto is_stand_in = [](const sim::Change& change) { return change.node.value() > sim::kMaxMembers; };
  if (std::ranges::any_of(command.changes, is_stand_in)) return edit;
  Form details = details_of(command, members, names);
  for (FormField& field : details.fields) {
    if (const sim::ActionField* has = field_called(command, field.name)) {
      if (has->field->type == sim::FieldType::Member || sim::keeps(command, *has)) continue;
      if (has->field->type == sim::FieldType::Groups) field.text = translate_sides(field.text, true);
    }
    edit.form.fields.push_back(std::move(field));
  }
  return edit;
}

ScriptForm moment_form(const lab::Scenario& script, std::size_t index) {
  return {ScriptForm::Part::Moment,
          index,
          {"Edit the moment", {}, 0, moment_fields(script.moments[index]), ""}};
}

ScriptForm heading_form(const lab::Scenario& script) {
  std::vector<FormField> fields{{"title", "title", "", script.title},
                                {"description", "description", "", script.description}};
  return {ScriptForm::Part::Heading, 0, {"Title and description", {}, 0, std::move(fields), ""}};
}

base::Result<lab::Scenario> with_form(lab::Scenario script, const ScriptForm& edit) {
  base::Status read;
  switch (edit.part) {
    case ScriptForm::Part::Action:
      read = read_action_form(edit, script.actions[edit.index]);
      break;
    case ScriptForm::Part::Moment:
      read = read_moment_form(edit.form, script.moments[edit.index]);
      break;
    case ScriptForm::Part::Heading:
      script.title = base::trimmed(edit.form.fields[0].text);
      script.description = base::trimmed(edit.form.fields[1].text);
      if (script.title.empty()) return base::Error{"title: expected a few words, got none"};
      break;
  }
  if (!read) return read.error();
  return validated(std::move(script));
}

base::Result<lab::Scenario> with_action_at(lab::Scenario script, std::size_t index,
                                           const lab::ActionMark& mark, sim::TimeUs time_us) {
  lab::Action& action = script.actions[index];
  time_us = std::clamp<sim::TimeUs>(time_us, 0, lab::kMaxDurationUs);
  const sim::TimeUs trigger_us = action.when ? mark.time_us.value_or(action.at_us) - action.at_us : 0;
  // An action on a message needs its trigger to find the message.
  const bool needs_trigger = action.when && field_called(action.command, "message") != nullptr;
  if (time_us >= trigger_us || needs_trigger) {
    set_time(action, std::max<sim::TimeUs>(time_us - trigger_us, 0));
  } else {
    action.when.reset();
    action.follows.reset();
    action.at_us = time_us;
  }
  return validated(std::move(script));
}

}  // namespace raftarium::viz
