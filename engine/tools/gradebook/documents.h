#pragma once
// Finds submissions in what students wrap them in: documents of word processors, web pages of LMSs, mails.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::gradebook {

// The text of XML or HTML, followed by the addresses of its links.
std::string text_of_markup(std::string_view markup);

// The links to submissions in a text, or else the submission that was pasted into it, or else its link without work.
// Returns an empty text if it has none of them.
std::string submission_within(const std::string& text);

// The decoded parts of a mail.
struct MailParts {
  std::string text;  // of all its bodies, as unwrapped() returns them
  std::vector<std::pair<std::string, std::string>>
      attachments;  // their names and bytes, including forwarded mails
};
MailParts parts_of_mail(std::string_view mail);

// A file as read_submission() can read it: converts RTF, HTML, quoted-printable mails and Windows-1252. Other files
// stay as they are. Returns an empty text for a document without a submission.
std::string unwrapped(std::string bytes);

}  // namespace raftarium::gradebook
