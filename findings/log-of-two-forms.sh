#!/usr/bin/env bash
# etcd 3.4.23
#
# Guess: By default, all log lines of etcd 3.4 start the same way: "2026-12-18 20:04:02.123456 I | etcdserver: ...". So
# a pattern for that format finds the elections.
# What happens: Election lines have another format: "raft", a date with slashes, no fractional seconds, and the level as
# a word. Both formats name the current leader, but only this one shows who was elected in which term.
# Output seen:
#   27 lines of the first form, 11 of the second; "became leader" is in 0 of the first and in 1 of the second
#   raft2026/12/19 00:41:48 INFO: a3c8b9cda5dff561 became leader at term 2
. "$(dirname "$0")/lib.bash"
need curl
debian_etcd

free_port && client=$port
free_port
member one "$client" "$port" "one=http://127.0.0.1:$port"
within 20 healthy "$client" || skip "etcd does not start"

usual='^20[0-9-]* [0-9:]*\.[0-9]* [A-Z] | '
other='^raft20[0-9/]* [0-9:]* [A-Z]*: '
log=$work/one.log
count() { grep -e "$1" "$log" | grep -c -e "$2" || true; }
echo "$(count "$usual" .) lines of the first form, $(count "$other" .) of the second;" \
  "\"became leader\" is in $(count "$usual" 'became leader') of the first and in $(count "$other" 'became leader') of the second"
grep 'became leader' "$log"
expect 'most lines have the first form' [ "$(count "$usual" .)" -gt "$(count "$other" .)" ]
expect 'no line of the first form tells who became the leader' [ "$(count "$usual" 'became leader')" = 0 ]
expect 'a line of the second form does' [ "$(count "$other" 'became leader')" = 1 ]
finish
