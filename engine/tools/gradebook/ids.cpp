#include "gradebook/ids.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::gradebook {

namespace {

// The Latin, Greek and Cyrillic letters of Unicode 14. Each word is a plain letter, followed by its capital and
// accented forms outside ASCII. Escapes stand for letters that an editor could normalize.
constexpr std::u16string_view kLetterForms =
    u" aÀÁÂÃÄÅàáâãäåĀāĂăĄąǍǎǞǟǠǡǺǻȀȁȂȃȦȧḀḁẠạẢảẤấẦầẨẩẪẫẬậẮắẰằẲẳẴẵẶặ bḂḃḄḅḆḇ cÇçĆćĈĉĊċČčḈḉ"
    u" dÐðĎďĐđḊḋḌḍḎḏḐḑḒḓ eÈÉÊËèéêëĒēĔĕĖėĘęĚěȄȅȆȇȨȩḔḕḖḗḘḙḚḛḜḝẸẹẺẻẼẽẾếỀềỂểỄễỆệ fḞḟ gĜĝĞğĠġĢģǦǧǴǵḠḡ"
    u" hĤĥĦħȞȟḢḣḤḥḦḧḨḩḪḫẖ iÌÍÎÏìíîïĨĩĪīĬĭĮįİıǏǐȈȉȊȋḬḭḮḯỈỉỊị jĴĵǰ kĶķǨǩḰḱḲḳḴḵ lĹĺĻļĽľĿŀŁłḶḷḸḹḺḻḼḽ"
    u" mḾḿṀṁṂṃ nÑñŃńŅņŇňǸǹṄṅṆṇṈṉṊṋ"
    u" oÒÓÔÕÖØòóôõöøŌōŎŏŐőƠơǑǒǪǫǬǭǾǿȌȍȎȏȪȫȬȭȮȯȰȱṌṍṎṏṐṑṒṓỌọỎỏỐốỒồỔổỖỗỘộỚớỜờỞởỠỡỢợ pṔṕṖṗ"
    u" rŔŕŖŗŘřȐȑȒȓṘṙṚṛṜṝṞṟ sŚśŜŝŞşŠšſȘșṠṡṢṣṤṥṦṧṨṩẛ tŢţŤťŦŧȚțṪṫṬṭṮṯṰṱẗ"
    u" uÙÚÛÜùúûüŨũŪūŬŭŮůŰűŲųƯưǓǔǕǖǗǘǙǚǛǜȔȕȖȗṲṳṴṵṶṷṸṹṺṻỤụỦủỨứỪừỬửỮữỰự vṼṽṾṿ wŴŵẀẁẂẃẄẅẆẇẈẉẘ xẊẋẌẍ"
    u" yÝýÿŶŷŸȲȳẎẏẙỲỳỴỵỶỷỸỹ zŹźŻżŽžẐẑẒẓẔẕ ßẞ æÆǢǣǼǽ þÞ ĳĲ ŋŊ œŒ ƀɃ ƃƂ ƅƄ ƈƇ ƌƋ ƒƑ ƕǶ ƙƘ ƚȽ ƞȠ ƣƢ ƥƤ ƨƧ"
    u" ƭƬ ƴƳ ƶƵ ƹƸ ƽƼ ƿǷ ǆǄǅ ǉǇǈ ǌǊǋ ǝƎ ǥǤ ǳǱǲ ȝȜ ȣȢ ȥȤ ȼȻ ȿⱾ ɀⱿ ɂɁ ɇɆ ɉɈ ɋɊ ɍɌ ɏɎ ɐⱯ ɑⱭ ɒⱰ ɓƁ ɔƆ ɖƉ ɗƊ"
    u" əƏ ɛƐ ɜꞫ ɠƓ ɡꞬ ɣƔ ɥꞍ ɦꞪ ɨƗ ɩƖ ɪꞮ ɫⱢ ɬꞭ ɯƜ ɱⱮ ɲƝ ɵƟ ɽⱤ ʀƦ ʂꟅ ʃƩ ʇꞱ ʈƮ ʉɄ ʊƱ ʋƲ ʌɅ ʒƷǮǯ ʝꞲ ʞꞰ ͱͰ"
    u" ͳͲ ͷͶ ͻϽ ͼϾ ͽϿ αΆΑάἀἁἂἃἄἅἆἇἈἉἊἋἌἍἎἏὰ\u1f71ᾀᾁᾂᾃᾄᾅᾆᾇᾈᾉᾊᾋᾌᾍᾎᾏᾰᾱᾲᾳᾴᾶᾷᾸᾹᾺ\u1fbbᾼ βΒϐ γΓ δΔ"
    u" εΈΕέϵἐἑἒἓἔἕἘἙἚἛἜἝὲ\u1f73Ὲ\u1fc9 ζΖ ηΉΗήἠἡἢἣἤἥἦἧἨἩἪἫἬἭἮἯὴ\u1f75ᾐᾑᾒᾓᾔᾕᾖᾗᾘᾙᾚᾛᾜᾝᾞᾟῂῃῄῆῇῊ\u1fcbῌ θΘϑϴ"
    u" ιΊΐΙΪίϊἰἱἲἳἴἵἶἷἸἹἺἻἼἽἾἿὶ\u1f77\u1fbeῐῑῒ\u1fd3ῖῗῘῙῚ\u1fdb κΚϰ λΛ μΜ νΝ ξΞ"
    u" οΌΟόὀὁὂὃὄὅὈὉὊὋὌὍὸ\u1f79Ὸ\u1ff9 πΠϖ ρΡϱῤῥῬ σΣς τΤ υΎΥΫΰϋύὐὑὒὓὔὕὖὗὙὛὝὟὺ\u1f7bῠῡῢ\u1fe3ῦῧῨῩῪ\u1feb"
    u" φΦϕ χΧ ψΨ ωΏΩώὠὡὢὣὤὥὦὧὨὩὪὫὬὭὮὯὼ\u1f7dᾠᾡᾢᾣᾤᾥᾦᾧᾨᾩᾪᾫᾬᾭᾮᾯῲῳῴῶῷῺ\u1ffbῼ ϒϓϔ ϗϏ ϙϘ ϛϚ ϝϜ ϟϞ ϡϠ ϲϹ ϳͿ"
    u" ϸϷ ϻϺ аАӐӑӒӓ бБ вВᲀ гЃГѓ дДᲁ еЀЁЕѐёӖӗ жЖӁӂӜӝ зЗӞӟ иЍИЙйѝӢӣӤӥ кЌКќ лЛ мМ нН оОӦӧᲂ пП рР сСᲃ тТᲄᲅ"
    u" уЎУўӮӯӰӱӲӳ фФ хХ цЦ чЧӴӵ шШ щЩ ъЪᲆ ыЫӸӹ ьЬ эЭӬӭ юЮ яЯ ђЂ єЄ ѕЅ іІЇї јЈ љЉ њЊ ћЋ џЏ ѡѠ ѣѢᲇ ѥѤ ѧѦ"
    u" ѩѨ ѫѪ ѭѬ ѯѮ ѱѰ ѳѲ ѵѴѶѷ ѹѸ ѻѺ ѽѼ ѿѾ ҁҀ ҋҊ ҍҌ ҏҎ ґҐ ғҒ ҕҔ җҖ ҙҘ қҚ ҝҜ ҟҞ ҡҠ ңҢ ҥҤ ҧҦ ҩҨ ҫҪ ҭҬ үҮ"
    u" ұҰ ҳҲ ҵҴ ҷҶ ҹҸ һҺ ҽҼ ҿҾ ӄӃ ӆӅ ӈӇ ӊӉ ӌӋ ӎӍ ӏӀ ӕӔ әӘӚӛ ӡӠ өӨӪӫ ӷӶ ӻӺ ӽӼ ӿӾ ԁԀ ԃԂ ԅԄ ԇԆ ԉԈ ԋԊ ԍԌ ԏԎ"
    u" ԑԐ ԓԒ ԕԔ ԗԖ ԙԘ ԛԚ ԝԜ ԟԞ ԡԠ ԣԢ ԥԤ ԧԦ ԩԨ ԫԪ ԭԬ ԯԮ ᵹꝽ ᵽⱣ ᶎꟆ ỻỺ ỽỼ ỿỾ ⱡⱠ ⱥȺ ⱦȾ ⱨⱧ ⱪⱩ ⱬⱫ ⱳⱲ ⱶⱵ ꙁꙀ ꙃꙂ"
    u" ꙅꙄ ꙇꙆ ꙉꙈ ꙋᲈꙊ ꙍꙌ ꙏꙎ ꙑꙐ ꙓꙒ ꙕꙔ ꙗꙖ ꙙꙘ ꙛꙚ ꙝꙜ ꙟꙞ ꙡꙠ ꙣꙢ ꙥꙤ ꙧꙦ ꙩꙨ ꙫꙪ ꙭꙬ ꚁꚀ ꚃꚂ ꚅꚄ ꚇꚆ ꚉꚈ ꚋꚊ ꚍꚌ ꚏꚎ ꚑꚐ ꚓꚒ ꚕꚔ"
    u" ꚗꚖ ꚙꚘ ꚛꚚ ꜣꜢ ꜥꜤ ꜧꜦ ꜩꜨ ꜫꜪ ꜭꜬ ꜯꜮ ꜳꜲ ꜵꜴ ꜷꜶ ꜹꜸ ꜻꜺ ꜽꜼ ꜿꜾ ꝁꝀ ꝃꝂ ꝅꝄ ꝇꝆ ꝉꝈ ꝋꝊ ꝍꝌ ꝏꝎ ꝑꝐ ꝓꝒ ꝕꝔ ꝗꝖ ꝙꝘ ꝛꝚ ꝝꝜ"
    u" ꝟꝞ ꝡꝠ ꝣꝢ ꝥꝤ ꝧꝦ ꝩꝨ ꝫꝪ ꝭꝬ ꝯꝮ ꝺꝹ ꝼꝻ ꝿꝾ ꞁꞀ ꞃꞂ ꞅꞄ ꞇꞆ ꞌꞋ ꞑꞐ ꞓꞒ ꞔꟄ ꞗꞖ ꞙꞘ ꞛꞚ ꞝꞜ ꞟꞞ ꞡꞠ ꞣꞢ ꞥꞤ ꞧꞦ ꞩꞨ ꞵꞴ ꞷꞶ"
    u" ꞹꞸ ꞻꞺ ꞽꞼ ꞿꞾ ꟁꟀ ꟃꟂ ꟈꟇ ꟊꟉ ꟑꟐ ꟗꟖ ꟙꟘ ꟶꟵ ꭓꞳ";
// The kana whose voiced form is the next code.
constexpr std::u16string_view kVoiceableKana =
    u"かきくけこさしすせそたちつてとはひふへほゝカキクケコサシスセソタチツテトハヒフヘホヽ";
// A letter, a mark, and both as one letter: in Arabic, the scripts of South and Southeast Asia, and the remaining kana.
constexpr std::u16string_view kCompositions =
    u"\u0627\u0653\u0622\u0627\u0654\u0623\u0648\u0654\u0624\u0627\u0655\u0625\u064a\u0654\u0626"
    u"\u06d5\u0654\u06c0\u06c1\u0654\u06c2\u06d2\u0654\u06d3\u0928\u093c\u0929\u0930\u093c\u0931"
    u"\u0933\u093c\u0934\u09c7\u09be\u09cb\u09c7\u09d7\u09cc\u0b47\u0b56\u0b48\u0b47\u0b3e\u0b4b"
    u"\u0b47\u0b57\u0b4c\u0b92\u0bd7\u0b94\u0bc6\u0bbe\u0bca\u0bc7\u0bbe\u0bcb\u0bc6\u0bd7\u0bcc"
    u"\u0c46\u0c56\u0c48\u0cbf\u0cd5\u0cc0\u0cc6\u0cd5\u0cc7\u0cc6\u0cd6\u0cc8\u0cc6\u0cc2\u0cca"
    u"\u0cca\u0cd5\u0ccb\u0d46\u0d3e\u0d4a\u0d47\u0d3e\u0d4b\u0d46\u0d57\u0d4c\u0dd9\u0dca\u0dda"
    u"\u0dd9\u0dcf\u0ddc\u0ddc\u0dca\u0ddd\u0dd9\u0ddf\u0dde\u1025\u102e\u1026\u1b05\u1b35\u1b06"
    u"\u1b07\u1b35\u1b08\u1b09\u1b35\u1b0a\u1b0b\u1b35\u1b0c\u1b0d\u1b35\u1b0e\u1b11\u1b35\u1b12"
    u"\u1b3a\u1b35\u1b3b\u1b3c\u1b35\u1b3d\u1b3e\u1b35\u1b40\u1b3f\u1b35\u1b41\u1b42\u1b35\u1b43"
    u"\u3046\u3099\u3094\u30a6\u3099\u30f4\u30ef\u3099\u30f7\u30f0\u3099\u30f8\u30f1\u3099\u30f9"
    u"\u30f2\u3099\u30fa";
constexpr std::array<std::pair<char32_t, const char*>, 6> kSpelledOut{
    {{U'ß', "ss"}, {U'æ', "ae"}, {U'œ', "oe"}, {U'þ', "th"}, {U'’', "'"}, {0xa0, " "}}};

bool is_within(char32_t code, char32_t first, std::size_t count) {
  return code >= first && code - first < count;
}

// Combining accents, and the marks that copying from a web page adds.
bool is_invisible(char32_t code) {
  return is_within(code, 0x300, 0x70) || is_within(code, 0x200b, 5) || is_within(code, 0x202a, 5) ||
         code == 0xfeff || code == 0xad;
}

char32_t plain_letter(char32_t code) {
  if (is_within(code, 'A', 26)) return code + 0x20;
  if (code < 0x80 || code > 0xffff) return code;
  const std::size_t at = kLetterForms.find(static_cast<char16_t>(code));
  return at == std::u16string_view::npos ? code : char32_t{kLetterForms[kLetterForms.rfind(u' ', at) + 1]};
}

// The letter that two codes form, or 0. macOS stores the names of files decomposed. Unlike accents, these marks tell
// names apart, so they cannot be dropped. Hangul follows the Unicode Standard, section 3.12.
char32_t composed(char32_t letter, char32_t mark) {
  if (letter < 0x600 || letter > 0xffff) return 0;
  if (is_within(letter, 0x1100, 19) && is_within(mark, 0x1161, 21))
    return 0xac00 + ((letter - 0x1100) * 21 + (mark - 0x1161)) * 28;
  if (is_within(letter, 0xac00, 11'172) && (letter - 0xac00) % 28 == 0 && is_within(mark, 0x11a8, 27))
    return letter + (mark - 0x11a7);
  const auto is_in = [&](std::u16string_view all) { return all.contains(static_cast<char16_t>(letter)); };
  if (mark == 0x3099 && is_in(kVoiceableKana)) return letter + 1;
  if (mark == 0x309a && is_in(u"はひふへほハヒフヘホ")) return letter + 2;
  for (std::size_t at = 0; at < kCompositions.size(); at += 3) {
    if (char32_t{kCompositions[at]} == letter && char32_t{kCompositions[at + 1]} == mark)
      return kCompositions[at + 2];
  }
  return 0;
}

std::string without_accents(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const base::Character one = base::character_at(text, at);
    at += std::max<std::size_t>(one.bytes, 1);
    char32_t code = one.code;
    if (one.bytes == 0 || is_invisible(code)) continue;
    while (at < text.size()) {
      const base::Character mark = base::character_at(text, at);
      if (mark.bytes == 0 || composed(code, mark.code) == 0) break;
      code = composed(code, mark.code);
      at += mark.bytes;
    }
    if (is_within(code, 0xff01, 94)) code -= 0xfee0;  // the wide forms of East Asian keyboards
    code = plain_letter(code);
    const auto spelled =
        std::ranges::find_if(kSpelledOut, [&](const auto& pair) { return pair.first == code; });
    if (spelled != kSpelledOut.end()) {
      out += spelled->second;
    } else {
      base::append_utf8(out, code);
    }
  }
  return out;
}

std::vector<std::string> words_of_name(std::string_view name) {
  std::string text = without_accents(name);
  std::erase(text, '\'');
  for (char& c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80 && std::isalnum(byte) == 0) c = ' ';
  }
  return base::words_in(text);
}

constexpr std::size_t kMaxIndexedBytes = 256;  // of a name or an id, whose index grows with the square

std::string run_together(const std::vector<std::string>& words, const char* between = "") {
  std::string all;
  for (const std::string& word : words) all += word + between;
  return all;
}

}  // namespace

std::string plain_id(std::string_view id) {
  std::string plain = run_together(base::words_in(without_accents(id)));
  // "Ada Lovelace <ada@example.org>"
  if (const std::size_t open = plain.find('<'); open != std::string::npos && plain.back() == '>')
    plain.erase(0, open);
  plain.erase(0, plain.find_first_not_of("#='\"<@"));
  plain.resize(plain.find_last_not_of("'\">.,;") + 1);
  if (plain.starts_with("mailto:")) plain.erase(0, 7);
  const std::size_t digits = std::min(plain.find_first_not_of("0123456789"), plain.size());
  const std::string_view rest = std::string_view(plain).substr(digits);
  const bool is_number =
      digits > 0 && (rest.empty() || rest == ".0" || rest == ".00" || rest == ",0" || rest == ",00");
  if (!is_number) return plain;
  plain.resize(digits);
  return plain.erase(0, std::min(plain.find_first_not_of('0'), digits - 1));
}

std::string login_in(const std::string& id) {
  const std::string local = id.contains('@') ? id.substr(0, id.find_first_of("+@")) : id;
  return plain_id(local.substr(local.find('\\') + 1));
}

bool may_share_login(const std::string& a, const std::string& b) {
  if (!a.contains('@') || !b.contains('@')) return true;
  const std::string first = "." + a.substr(a.find('@') + 1);
  const std::string second = "." + b.substr(b.find('@') + 1);
  return first.ends_with(second) || second.ends_with(first);
}

std::string name_key(std::string_view name) {
  std::vector<std::string> words = words_of_name(name);
  std::ranges::sort(words);
  return words.size() < 2 ? std::string() : run_together(words, " ");
}

std::string letters_of_name(std::string_view name) { return run_together(words_of_name(name)); }

std::vector<std::string> spellings_of_name(std::string_view name) {
  std::vector<std::string> words = words_of_name(base::beginning(name, kMaxIndexedBytes));
  std::vector<std::string> spellings;
  for (std::size_t i = 0; i < words.size(); ++i) {
    spellings.push_back(run_together(words));
    std::ranges::rotate(words, words.begin() + 1);
  }
  return spellings;
}

std::vector<std::string> typo_keys(const std::string& id) {
  std::vector<std::string> keys{id};
  for (std::size_t i = 0; i < id.size() && id.size() <= kMaxIndexedBytes; ++i)
    keys.push_back(std::string(id).erase(i, 1));
  return keys;
}

bool differs_by_typo(std::string_view a, std::string_view b) {
  constexpr std::size_t kShortest = 4;  // shorter ids all resemble each other
  if (a.size() < b.size()) std::swap(a, b);
  if (a.size() < kShortest || a == b) return false;
  const auto same =
      static_cast<std::size_t>(std::mismatch(b.begin(), b.end(), a.begin()).first - b.begin());
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.size() != b.size()) return a.substr(1) == b;
  return a.substr(1) == b.substr(1) || (a[0] == b[1] && a[1] == b[0] && a.substr(2) == b.substr(2));
}

}  // namespace raftarium::gradebook
