#include "gradebook/seating.h"

#include <algorithm>
#include <iterator>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "json/json_text.h"

namespace raftarium::gradebook {

namespace {

constexpr std::size_t kMaxRemarks = 10;  // in a row
constexpr std::size_t kMaxLikely = 3;  // with more similar ids, as consecutive numbers have, none is likely

std::string last_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// The id in a submission that was refused. Returns an empty text if there is none.
std::string claimed_id(const HandedIn& file) {
  const auto text = json::JsonText::read(file.file, file.bytes);
  if (!text || !text->root().is_object()) return {};
  const auto id = text->root().find("student");
  return id != text->root().end() && id->is_string() ? id->get<std::string>() : std::string();
}

}  // namespace

Seating::Seating(const Roster* roster, Remarks& remarks) : roster_(roster), remarks_(remarks) {
  if (roster != nullptr) search_.emplace(*roster);
}

void Seating::remark(std::size_t row, const std::string& text) {
  std::vector<std::string>& all = remarks_[row];
  if (all.size() < kMaxRemarks && !std::ranges::contains(all, text)) all.push_back(text);
}

void Seating::remark(const Rows& rows, const std::string& text) {
  for (const std::size_t row : rows) remark(row, text);
}

std::string Seating::called(const Rows& rows) const {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(rows.size(), kMaxLikely); ++i)
    names.push_back(roster_->students[rows[i]].called());
  if (rows.size() > kMaxLikely) names.emplace_back("others");
  return base::listed(names, "or");
}

void Seating::note(const HandedIn& file, const std::string& id) {
  if (!search_) return;
  const Rows& senders = senders_[file.file] = search_->senders(file.file, file.sender);
  if (!senders.empty()) senders_of_id_[classroom::normal_id(id)].insert(senders);
}

Seat Seating::place(const HandedIn& file, const std::string& id) {
  if (!search_) return {};
  const RosterSearch::Found found = search_->by_id(id);
  const Rows& senders = senders_[file.file];
  return found.rows.empty() ? place_unknown(file, classroom::normal_id(id), found.likely, senders)
                            : place_known(classroom::normal_id(id), found, senders);
}

Seat Seating::place_known(const std::string& id, const RosterSearch::Found& found, const Rows& senders) {
  Rows rows = found.rows;
  if (!senders.empty()) {
    const auto has_sent = [&](std::size_t row) { return std::ranges::contains(senders, row); };
    rows.clear();
    std::ranges::copy_if(found.rows, std::back_inserter(rows), has_sent);
    if (rows.empty()) std::ranges::copy_if(found.also, std::back_inserter(rows), has_sent);
  }
  if (rows.empty()) {  // a copy, or a shared computer: it counts for neither
    const std::string why =
        "the file of " + called(senders) + " is the work of " + called(found.rows) + " (" + id + ")";
    remark(senders, why);
    remark(found.rows, why);
    return {senders.size() == 1 ? std::optional(senders.front()) : std::nullopt, why};
  }
  if (rows.size() > 1) {
    const std::string why = "the id " + id + " may be " + called(rows) + ", so its work is not counted";
    remark(rows, why);
    return {std::nullopt, why};
  }
  if (!found.is_exact) remark(rows, "submitted as " + id);
  Rows others = found.rows;
  others.append_range(found.also);
  if (others.size() > 1)
    remark(others,
           "the id " + id + " fits " + called(others) + "; its work is counted for " + called(rows));
  return {rows.front()};
}

Seat Seating::place_unknown(const HandedIn& file, const std::string& id, const Rows& likely,
                            const Rows& senders) {
  if (!roster_->only_knows.empty()) {
    return {std::nullopt, roster_->only_knows + ", but these exercises were made for " + id +
                              ". Enter your e-mail address as your id, and solve them again"};
  }
  std::string why = "no student on the roster has this id";
  // The sender may have mistyped the id, or have copied from a student who did.
  const bool is_shared = senders_of_id_[id].size() > 1;
  const bool is_of_another = likely.size() == 1 && likely != senders;
  if (senders.size() == 1 && !is_shared && !is_of_another) {
    remark(senders, "submitted as " + id +
                        ", which is not on the roster; counted because the LMS names this student");
    return {senders.front()};
  }
  if (is_shared) why = "several students submitted work for " + id + ", which is not on the roster";
  remark(senders, is_shared
                      ? why
                      : "submitted work for " + id + ", which is not on the roster, so it is not counted");
  if (likely.empty() || likely.size() > kMaxLikely) return {std::nullopt, why};
  remark(likely,
         "not counted: " + last_part(file.file) + " was made for " + id + ", which may be this student");
  return {std::nullopt, why + "; it may be " + called(likely)};
}

bool Seating::place_unread(const HandedIn& file, const std::string& why) {
  constexpr std::size_t kLongestRemark = 300;
  if (!search_) return false;
  Rows rows = search_->senders(file.file, file.sender);
  if (rows.empty()) rows = search_->by_id(claimed_id(file)).rows;
  const std::string said =
      why.starts_with(file.file) ? last_part(file.file) + why.substr(file.file.size()) : why;
  remark(rows, std::string(base::beginning(said.substr(0, said.find('\n')), kLongestRemark)));
  return !rows.empty();
}

}  // namespace raftarium::gradebook
