#include "gradebook/collector.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>
#include <utility>

#include "archive/tar_stream.h"
#include "archive/zip_archive.h"
#include "base/text.h"
#include "classroom/submissions/submission.h"
#include "formats/mail.h"
#include "gradebook/documents.h"
#include "json/limits.h"

namespace raftarium::gradebook {

namespace {

using namespace std::string_view_literals;  // NOLINT(google-build-using-namespace): zeros in texts

constexpr std::size_t kMaxFiles = 20'000;
constexpr int kMaxLayers = 4;  // of nested archives
// The longest encoding needs four bytes per character.
constexpr std::size_t kMaxOfOne = 4 * json::kMaxJsonBytes;
constexpr std::uint64_t kMaxUnfolded = 512U << 20U;  // of all archives together
constexpr const char* kIsDocument = ": is a document, not a submission";

// Binary files that students submit by mistake, such as archives and office documents. Returns an empty text for
// anything else.
std::string_view kind_of_file(std::string_view bytes) {
  using Signed = std::pair<std::string_view, std::string_view>;
  static constexpr std::array<Signed, 8> kKinds{
      {{"\x1f\x8b"sv, "is packed as gzip: unpack it first"},
       {"7z\xbc\xaf"sv, "is packed as 7z: unpack it first"},
       {"Rar!"sv, "is packed as rar: unpack it first"},
       {"%PDF"sv, "is a PDF, not a submission"},
       {"\x89PNG"sv, "is an image, not a submission"},
       {"\xff\xd8\xff"sv, "is an image, not a submission"},
       {"GIF8"sv, "is an image, not a submission"},
       {"\xd0\xcf\x11\xe0"sv, "is a document, not a submission"}}};
  for (const auto& [begins, kind] : kKinds) {
    if (bytes.starts_with(begins)) return kind;
  }
  return archive::is_tar(bytes) ? "is packed as tar: unpack it first" : "";
}

// A folder's path ends in a slash, so its last part is empty and counts as hidden.
bool has_hidden_part(const std::string& path) {
  for (std::size_t at = 0; at <= path.size();) {
    const std::size_t end = std::min(path.find('/', at), path.size());
    if (is_hidden_file(path.substr(at, end - at))) return true;
    at = end + 1;
  }
  return false;
}

// True for files that an LMS writes about the submissions: Blackboard's receipt beside each attempt, and
// Brightspace's list. They count only if a student has pasted work into them.
bool is_receipt(const std::string& name, const std::string& bytes) {
  const std::string file = name.substr(name.rfind('/') + 1);
  const std::size_t attempt = file.find("_attempt_");
  const bool of_blackboard =
      attempt != std::string::npos &&
      file.substr(std::min(file.find_first_not_of("0123456789-", attempt + 9), file.size())) == ".txt";
  return (of_blackboard || file == "index.html") && submission_within(bytes).empty();
}

}  // namespace

bool is_hidden_file(const std::string& name) {
  return name.empty() || name == "__MACOSX" || name == "Thumbs.db" || name == "desktop.ini" ||
         name.starts_with("~$") || (name.front() == '.' && name != ".");
}

void Collector::complain(const std::string& name, std::string why) {
  found_.unread.push_back(std::move(why));
  found_.unread_files.push_back({name, {}});
}

SubmissionFiles Collector::take() {
  for (std::vector<HandedIn>* files : {&found_.files, &found_.unread_files}) {
    for (HandedIn& file : *files) {
      auto folder = senders_.upper_bound(file.file);
      if (folder != senders_.begin() && file.file.starts_with((--folder)->first))
        file.sender = folder->second;
    }
  }
  return std::move(found_);
}

// Gradescope's export has a folder for each submission, and a list of their submitters. A team's submission belongs to
// no single student.
void Collector::note_submitters(const std::string& folder, const std::string& yaml) {
  std::string submission;
  std::size_t submitters = 0;
  bool is_list = false;
  const std::vector<std::string> words = base::words_in(yaml);
  for (std::size_t i = 0; i + 1 < words.size() && senders_.size() < kMaxFiles; ++i) {
    const std::string& word = words[i];
    if (word.starts_with("submission_") && word.back() == ':') {
      submission = folder + word.substr(0, word.size() - 1) + "/";
      submitters = 0;
    }
    if (word == ":submitters:" || word == ":created_at:") is_list = word == ":submitters:";
    if (word == ":email:" && is_list && !submission.empty())
      senders_[submission] = ++submitters == 1 ? words[i + 1] : "";
  }
}

void Collector::add(const std::string& name, std::string bytes, int layer) {
  if (archive::is_zip(bytes)) {
    std::istringstream in(std::move(bytes));
    return add_archive(in, name, layer + 1);
  }
  if (const std::string_view kind = kind_of_file(bytes); !kind.empty())
    return complain(name, name + ": " + std::string(kind));
  if (name.ends_with("submission_metadata.yml"))
    return note_submitters(name.substr(0, name.rfind('/') + 1), bytes);
  if (is_receipt(name, bytes)) return;
  if (formats::has_mail_header(bytes)) return add_mail(name, bytes, layer + 1);
  const bool was_empty = bytes.empty();
  std::string text = unwrapped(std::move(bytes));
  if (text.empty() && !was_empty) return complain(name, name + kIsDocument);
  if (!name.ends_with("index.html") || !text.starts_with("#h=")) {
    found_.files.push_back({name, std::move(text)});
    return;
  }
  // Brightspace's list has the comments of all students. unwrapped() gives each link a line.
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("#h=")) found_.files.push_back({name, line});
  }
}

// A reply may quote the assignment's link, and have other attachments. Neither counts if there is work.
void Collector::add_mail(const std::string& name, const std::string& bytes, int layer) {
  if (layer > kMaxLayers)
    return complain(
        name, name + ": expected at most " + std::to_string(kMaxLayers) + " nested mails and archives");
  MailParts parts = parts_of_mail(bytes);
  bool has_attachment = false;
  for (auto& [file, content] : parts.attachments) {
    const std::string text = unwrapped(content);
    const bool may_be_work = archive::is_zip(content) || formats::has_mail_header(content) ||
                             !submission_within(text).empty() ||
                             classroom::read_submission(file, text).ok();
    if (!may_be_work || found_.files.size() + found_.unread.size() >= kMaxFiles) continue;
    has_attachment = true;
    add(base::text(name, '/', file), std::move(content), layer);
  }
  std::string work = submission_within(parts.text);
  if (has_attachment && classroom::link_without_work(work) == 0) return;
  if (!has_attachment && work.empty())
    work = submission_within(unwrapped(bytes));  // such as a link in the subject
  if (!work.empty()) {
    found_.files.push_back({name, std::move(work)});
  } else if (!has_attachment) {
    complain(name, name + ": is an email without a submission in its text or its attachments");
  }
}

// A document of Word or LibreOffice.
void Collector::add_document(archive::ZipArchive& zip, const std::string& name) {
  std::string text;
  for (const char* part : {"word/document.xml", "word/_rels/document.xml.rels", "content.xml"}) {
    const auto entry = std::ranges::find(zip.entries(), part, &archive::ZipEntry::path);
    if (entry == zip.entries().end()) continue;
    if (const auto markup = zip.read(*entry, kMaxOfOne)) text += text_of_markup(*markup) + "\n";
  }
  unfolded_ += zip.handled_bytes();
  std::string work = submission_within(text);
  if (work.empty()) return complain(name, name + kIsDocument);
  found_.files.push_back({name, std::move(work)});
}

void Collector::add_archive(std::istream& in, const std::string& name, int layer) {
  if (layer > kMaxLayers)
    return complain(name, name + ": expected at most " + std::to_string(kMaxLayers) + " nested archives");
  auto zip = archive::ZipArchive::open(in, name);
  if (!zip) return complain(name, zip.error().message);
  std::vector<archive::ZipEntry> entries = zip->entries();
  const auto is_of_office = [](const archive::ZipEntry& entry) {
    return entry.path == "[Content_Types].xml" || entry.path == "mimetype";
  };
  if (std::ranges::any_of(entries, is_of_office)) return add_document(*zip, name);
  std::ranges::sort(entries, {}, &archive::ZipEntry::path);
  bool has_file = false;
  for (const archive::ZipEntry& entry : entries) {
    if (has_hidden_part(entry.path)) continue;
    has_file = true;
    if (found_.files.size() + found_.unread.size() >= kMaxFiles || unfolded_ >= kMaxUnfolded)
      return complain(name,
                      name + ": too many or too large files: skipped " + entry.path + " and all after it");
    const std::uint64_t before = zip->handled_bytes();
    auto bytes = zip->read(entry, kMaxOfOne);
    unfolded_ += zip->handled_bytes() - before;
    if (bytes) {
      add(name + '/' + entry.path, std::move(*bytes), layer);
    } else {
      complain(name + '/' + entry.path, bytes.error().message);
    }
  }
  if (!has_file) complain(name, name + ": this archive contains no submission");
}

}  // namespace raftarium::gradebook
