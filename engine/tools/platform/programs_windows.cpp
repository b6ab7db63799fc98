#include <windows.h>

#include <array>
#include <filesystem>
#include <system_error>

#include "platform/programs.h"
#include "platform/utf8_windows.h"

namespace raftarium::platform {

namespace {

std::filesystem::path own_folder() {
  std::wstring name(std::size_t{1} << 15U, L'\0');  // the longest path
  name.resize(::GetModuleFileNameW(nullptr, name.data(), static_cast<DWORD>(name.size())));
  return std::filesystem::path(name).parent_path();
}

// The C library splits a command line like this: backslashes are special only before a quotation mark.
std::string in_quotes(const std::string& word) {
  std::string quoted = "\"";
  std::size_t backslashes = 0;
  for (const char c : word) {
    if (c == '"') quoted.append(backslashes + 1, '\\');
    backslashes = c == '\\' ? backslashes + 1 : 0;
    quoted += c;
  }
  return quoted.append(backslashes, '\\') + '"';
}

// nullptr for the console: a windowed program connects to that itself (set_up_console).
HANDLE redirected_stream(DWORD which) {
  HANDLE handle = ::GetStdHandle(which);
  DWORD mode = 0;
  if (::GetConsoleMode(handle, &mode) != 0) return nullptr;
  return ::SetHandleInformation(handle, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT) != 0 ? handle : nullptr;
}

BOOL WINAPI leave_to_child(DWORD event) { return event == CTRL_C_EVENT ? TRUE : FALSE; }

}  // namespace

base::Result<int> run_program_beside(const std::string& name, const std::vector<std::string>& arguments) {
  const std::filesystem::path program = own_folder() / (name + ".exe");
  std::string words = in_quotes(program.string());
  for (const std::string& argument : arguments) words += ' ' + in_quotes(argument);
  std::wstring line = to_utf16(words);
  STARTUPINFOW start{};
  start.cb = sizeof start;
  start.dwFlags = STARTF_USESTDHANDLES;
  start.hStdInput = redirected_stream(STD_INPUT_HANDLE);
  start.hStdOutput = redirected_stream(STD_OUTPUT_HANDLE);
  start.hStdError = redirected_stream(STD_ERROR_HANDLE);
  PROCESS_INFORMATION child{};
  if (::CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, TRUE, 0, nullptr, nullptr, &start,
                       &child) == 0) {
    const DWORD error = ::GetLastError();
    if (error == ERROR_FILE_NOT_FOUND)
      return base::Error{program.string() +
                         " was not found: unpack the whole zip, and keep its programs together"};
    return base::Error{program.string() +
                       " cannot be started: " + std::system_category().message(static_cast<int>(error))};
  }
  ::SetConsoleCtrlHandler(leave_to_child, TRUE);
  ::WaitForSingleObject(child.hProcess, INFINITE);
  DWORD status = 1;
  ::GetExitCodeProcess(child.hProcess, &status);
  ::CloseHandle(child.hThread);
  ::CloseHandle(child.hProcess);
  return static_cast<int>(status);
}

bool close_own_console() {
  std::array<DWORD, 2> processes{};
  DWORD mode = 0;
  if (::GetConsoleMode(::GetStdHandle(STD_OUTPUT_HANDLE), &mode) == 0 ||
      ::GetConsoleProcessList(processes.data(), static_cast<DWORD>(processes.size())) != 1)
    return false;
  ::FreeConsole();
  // The handles are closed, and Windows may give their numbers to something else.
  for (const DWORD which : {STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE})
    ::SetStdHandle(which, nullptr);
  return true;
}

}  // namespace raftarium::platform
