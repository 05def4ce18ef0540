#!/usr/bin/env bash
# etcd 3.4.23
#
# Guess: After a successful move-leader, the old leader's Raft state shows its vote for the new leader.
# What happens: Usually it does. But sometimes it follows the new leader in the next term without having voted. The
# third member's vote is enough to win. We saw this with busy CPUs, also on 3.5.30.
# Output seen:
#   a successful move, one term later: the old leader's vote is "0"
. "$(dirname "$0")/lib.bash"
need curl
debian_etcd
cluster_of_three m
for _ in $(seq "$(nproc)"); do
  (while :; do :; done) &
  undo+=("kill $!")
done

raft() { # MEMBER FIELD
  curl -s -m 5 "http://127.0.0.1:${clients[$1]}/debug/vars" | sed -nE "/^\"raft.status\"/s/.*\"$2\":\"?([[:alnum:]]+).*/\1/p"
}
moves_without_vote() {
  local move old term
  for move in $(seq 1500); do
    old=$((move % 3))
    [ "$(raft $old raftState)" = StateLeader ] || continue
    term=$(raft $old term)
    ctl "${clients[old]}" move-leader "$(raft $(((old + 1) % 3)) id)" >"$work/move.log" || continue
    if [ "$(raft $old vote)" = 0 ] && [ "$(raft $old term)" = $((term + 1)) ]; then
      echo "a successful move, one term later: the old leader's vote is \"0\""
      return 0
    fi
  done
  return 1
}
expect 'a move succeeds without the vote of the old leader' moves_without_vote
finish
