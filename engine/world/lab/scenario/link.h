#pragma once
// Links: a scenario in the fragment of an address, short enough to send to a friend.
//
// A fragment is the base64url encoding of: one byte of version (1), then the scenario's compact JSON as a raw deflate
// stream (RFC 1951) with a preset dictionary of the format's own words, then that JSON's CRC-32C, little-endian. The
// checksum ensures that a badly copied link is refused instead of opening something else.

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"
#include "lab/scenario/scenario.h"

namespace raftarium::lab {

// Limits for links from others, so that opening one takes little time and memory.
inline constexpr std::size_t kMaxLinkBytes = 8192;
inline constexpr std::size_t kMaxLinkJsonBytes = 256 * 1024;
inline constexpr std::size_t kMaxLinkRatio = 1032;  // the most that deflate packs into a byte

// Refuses scenarios that exceed a limit; these can only be saved as files. from_link() opens every result. A result
// ends in a letter or a digit.
base::Result<std::string> to_link(const Scenario& scenario);

// The same for any JSON, without the marker in front, for links to other things than scenarios.
base::Result<std::string> fold(std::string json);
base::Result<std::string> unfold(std::string_view fragment);
// Opens the fragment that a text begins with. It may be broken into lines, as in a mail, and be followed by other
// words.
base::Result<std::string> unfold_first(std::string_view text);

// Whether a text is a link rather than JSON.
bool is_link(std::string_view text);

// `link` is a fragment, or a whole address with one (after "#s="). It may be broken into lines and surrounded by words,
// as in a mail. The scenario is checked by parse_scenario(), like a file.
base::Result<Scenario> from_link(std::string_view link);

// Opens what a user provides, such as a file, the standard input, or something dropped or pasted: a scenario, or a link
// to one. `name` is for messages. A scenario that is not from a link also gets this name.
base::Result<Scenario> open_given(const std::string& name, std::string_view bytes);

}  // namespace raftarium::lab
