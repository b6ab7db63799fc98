#pragma once
// Compares ids and names that people and spreadsheets have written in different ways.

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::gradebook {

// The id without capitals, accents, blanks, leading zeros, and the signs that programs put around it:
// "#0012345" and "12345.0" are "12345", "<mailto:José@Example.org>" is "jose@example.org".
std::string plain_id(std::string_view id);

// The login in an id: "ada+raft@example.org" and "CAMPUS\ada" are "ada". Takes and returns a plain id.
std::string login_in(const std::string& id);
// False if both are e-mail addresses of unrelated domains. Takes plain ids.
bool may_share_login(const std::string& a, const std::string& b);

// The same text for all spellings of a name: "Okri, Ben" and "ben.okri". Empty for a single word.
std::string name_key(std::string_view name);
// Without blanks and signs: "okriben".
std::string letters_of_name(std::string_view name);
// The same with each word first, because the family name may come first or last.
std::vector<std::string> spellings_of_name(std::string_view name);

// True if one typing error turns one id into the other: a character that is wrong, missing, or swapped with the next.
bool differs_by_typo(std::string_view a, std::string_view b);
// For an index: two ids that differ by a typo have one of these in common.
std::vector<std::string> typo_keys(const std::string& id);

}  // namespace raftarium::gradebook
