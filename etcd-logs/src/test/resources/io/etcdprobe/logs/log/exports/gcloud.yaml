---
jsonPayload:
  caller: wal/wal.go:805
  expected-duration: 1s
  level: warn
  msg: slow fdatasync
  took: 5.0012s
  ts: 2026-12-21T07:20:10.000000Z
timestamp: 2026-12-21T07:20:00.000000Z
---
jsonPayload:
  caller: wal/wal.go:805
  expected-duration: 1s
  level: warn
  msg: slow fdatasync
  took: 5.0012s
  ts: 2026-12-21T07:20:16.000000Z
timestamp: 2026-12-21T07:20:00.000000Z
---
jsonPayload:
  caller: wal/wal.go:805
  expected-duration: 1s
  level: warn
  msg: slow fdatasync
  took: 5.0012s
  ts: 2026-12-21T07:20:22.000000Z
timestamp: 2026-12-21T07:20:00.000000Z
