#!/usr/bin/env bash
# fio 3.33
#
# Guess: With fdatasync=1, --max_latency=2s fails the test when the disk hangs for 3s, and the latency log
# (--write_lat_log) shows when it hung.
# What happens: Both ignore syncs. A write only goes to the page cache, so the limit is met, the exit status is 0, and
# the log has only the writes. The hang appears only in the report's "sync" section, without a timestamp.
# Output seen, with one fdatasync of 100 that takes 3 s longer:
#   exit status 0, error 0; longest sync 3003 ms
#   latency log: 100 lines, the longest 1 ms
. "$(dirname "$0")/lib.bash"
debian fio 3.33-3
fio=$package/usr/bin/fio
"$fio" --version >"$work/version" 2>&1 || skip "fio does not run here: $(head -n 1 "$work/version")"
debian strace 6.1-0.1
strace=$package/usr/bin/strace
"$strace" -o "$work/trace" true 2>"$work/version" || skip "strace does not run here: $(head -n 1 "$work/version")"

mkdir "$work/data"
status=0
"$strace" -f -o "$work/trace" -e trace=fdatasync -e inject=fdatasync:delay_enter=3000000:when=50 \
  "$fio" --name hang --directory "$work/data" --rw write --ioengine sync --fdatasync 1 --bs 2300 --size 230000 \
  --max_latency 2s --write_lat_log "$work/log" --output-format json --output "$work/json" >"$work/out" 2>&1 || status=$?

error=$(awk '$1 == "\"error\"" { print $3 + 0; exit }' "$work/json")
longest=$(awk '/"sync" :/ { found = 1 } found && $1 == "\"max\"" { printf "%d", $3 / 1000000; exit }' "$work/json")
echo "exit status $status, error $error; longest sync $longest ms"
read -r lines logged <<<"$(
  awk -F , '$2 > most { most = $2 } END { printf "%d %d", NR, most / 1000000 }' "$work/log_lat.1.log"
)"
echo "latency log: $lines lines, the longest $logged ms"
expect 'an fdatasync took three seconds' [ "$longest" -ge 3000 ]
expect 'the limit of 2 s does not end the test' [ "$status $error" = '0 0' ]
expect 'the log has a line for each write, and none for a sync' [ "$lines" = 100 ]
expect 'it does not show the hang' [ "$logged" -lt 2000 ]
finish
