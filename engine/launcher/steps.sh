# shellcheck shell=bash
# Messages, and long steps with their logs.

say() { printf '%s\n' "$*"; }
tell() {
  if [ -t 2 ]; then printf '\r\033[K' >&2; fi
  printf '%s\n' "$*" >&2
}
fail() {
  printf 'raftarium: %s\n' "$*" >&2
  exit 2
}

# step TITLE COMMAND...: runs a command with its output in a log, shows its progress, and the log's end if it fails. The
# command can write urgent messages to file descriptor 3.
step() {
  local title=$1 log status=0 began=$SECONDS
  shift
  # A title can list many targets, but must fit in a line and in a file's name.
  if ((${#title} > 72)); then title="${title:0:69}..."; fi
  mkdir -p build/logs
  log=build/logs/$(tr '[:upper:]' '[:lower:]' <<<"$title" | tr -c 'a-z0-9\n' '-').log
  "$@" 3>&2 >"$log" 2>&1 </dev/null &
  local job=$! told=$SECONDS
  while kill -0 "$job" 2>/dev/null; do
    sleep 0.2
    if [ -t 2 ]; then
      printf '\r\033[K· %s  %s' "$title" "$(tail -n 1 "$log" | tr -d '\r' | cut -c1-80)" >&2
    elif ((SECONDS - told >= 30)); then
      told=$SECONDS
      tell "· $title: $((SECONDS - began)) s, now: $(tail -n 1 "$log" | tr -d '\r' | cut -c1-100)"
    fi
  done
  wait "$job" || status=$?
  if [ -t 2 ]; then printf '\r\033[K' >&2; fi
  if ((status != 0)); then
    tell "✗ $title failed (exit $status). The end of $log:"
    tail -n 40 "$log" | sed 's/^/    /' >&2
    return "$status"
  fi
  if ((SECONDS - began >= 2)); then tell "· $title: $((SECONDS - began)) s"; fi
}
