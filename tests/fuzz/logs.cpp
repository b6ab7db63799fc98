#include <sstream>
#include <string_view>

#include "base/check.h"
#include "fuzz/targets.h"
#include "logs/merge/ndjson.h"
#include "logs/merge/reader.h"
#include "logs/tell/report.h"

namespace raftarium::fuzz {

namespace {

// Writes an account of logs in all output formats.
void write_all(const logs::Account& account) {
  std::ostringstream out;
  write_text(account, out);
  write_markdown(account, "a.svg", out);
  write_json(account, out);
  write_svg(account, out);
}

// Checks that written events can be read again.
void check_events(const logs::Account& account) {
  logs::Reader again;
  again.begin_text("again.ndjson");
  std::uint64_t number = 0;
  for (const logs::Event& event : account.history.events())
    again.line(to_ndjson(account.history, event), ++number);
  again.end_text();
  CHECK(again.collection().events_read == number, again.collection().events_read, " of ", number);
}

}  // namespace

void log_files(Input input) {
  const std::string_view bytes(reinterpret_cast<const char*>(input.data()), input.size());
  logs::Reader reader;
  logs::Unpacker unpacker("fuzz.log", reader);
  const base::Status status = unpacker.add(bytes);
  CHECK(status.ok() || !status.error().message.empty(), "an error without a message");
  static_cast<void>(unpacker.finish());
  logs::Collection found = reader.take();
  const logs::Account account(found);
  write_all(account);
  check_events(account);
  logs::History nameless(std::move(found));
  nameless.anonymise();
  write_all(logs::Account(std::move(nameless)));
}

}  // namespace raftarium::fuzz
