#include "viz/frame/entry_words.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "kv/command.h"

namespace raftarium::viz {
namespace {

void describe_change(const raft::Entry& entry, const sim::Names& names, EntryView& view) {
  static constexpr std::array kVerbs{"add voter ", "remove ", "update ", "add learner "};
  static constexpr std::array kSigns{"+", "−", "", "+"};
  const auto change = raft::decode_conf_change(entry.data, entry.type);
  if (!change.ok()) {
    view.text = "?";
    return;
  }
  if (change->leave_joint()) {
    view.text = "leave joint";
    view.brief = "new";
    return;
  }
  for (const raft::ConfChangeSingle& single : change->changes) {
    const auto type = static_cast<std::size_t>(single.type);
    view.text += (view.text.empty() ? "" : ", ") + (kVerbs.at(type) + names.of(single.node));
    view.brief = kSigns.at(type) + names.of(single.node);
  }
  if (!change->enter_joint().enter) return;
  view.text.insert(0, "joint: ");
  view.brief = "joint";
}

bool is_initial(const raft::Entry& entry, const sim::WorldConfig& cluster) {
  const std::uint64_t at = entry.index.value() - cluster.first_index().value();
  return std::ranges::any_of(cluster.logs, [&](const std::vector<raft::Term>& log) {
    return at < log.size() && log[static_cast<std::size_t>(at)] == entry.term;
  });
}

// Free of picture memory, because frames are also built between pictures.
template <class Text>
Text unpadded(std::string_view text) {
  constexpr std::size_t kShortestPadding = 8;
  Text out;
  for (std::size_t at = 0; at < text.size();) {
    const char letter = text[at];
    const std::size_t end = std::min(text.find_first_not_of(letter, at), text.size());
    const bool ends_value = end == text.size() || text[end] == ' ' || text[end] == ',' || text[end] == '.';
    const bool is_padding = letter >= 'a' && letter <= 'z' && end - at >= kShortestPadding;
    if (is_padding && text.substr(end).starts_with("…")) {
      if (at == 0 || text[at - 1] == '=') out.append(1, letter);  // the story has cut the rest off
    } else if (is_padding && ends_value) {
      out.append(at == 0 || text[at - 1] == '=' ? "[" : "[+")
          .append(std::to_string(end - at))
          .append(" B]");
    } else {
      out.append(text.substr(at, end - at));
    }
    at = end;
  }
  return out;
}

}  // namespace

EntryView view_of_entry(const raft::Entry& entry, const sim::WorldConfig& cluster) {
  EntryView view{entry.term, entry.index, "?", false, entry.type, entry.data};
  if (is_initial(entry, cluster)) {
    view.text.clear();
    view.kind = EntryView::Kind::Initial;
  } else if (entry.type != raft::EntryType::Normal) {
    view.text.clear();
    describe_change(entry, cluster.names, view);
  } else if (entry.data.empty()) {
    view.text = "–";
    view.kind = EntryView::Kind::NoOp;
  } else if (const auto command = kv::decode(entry.data); command.ok()) {
    view.text = kept_without_padding(kv::describe(*command));
    view.brief = base::one_line(command->key);
    view.client = command->client;
  }
  return view;
}

Words without_padding(std::string_view text) { return unpadded<Words>(text); }
std::string kept_without_padding(std::string_view text) { return unpadded<std::string>(text); }

}  // namespace raftarium::viz
