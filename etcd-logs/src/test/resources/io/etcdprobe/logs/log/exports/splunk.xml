<?xml version='1.0'?>
<results>
<result><field k='_raw'><v>{&quot;level&quot;:&quot;warn&quot;,&quot;ts&quot;:&quot;2026-12-21T07:20:10.000000Z&quot;,&quot;caller&quot;:&quot;wal/wal.go:805&quot;,&quot;msg&quot;:&quot;slow fdatasync&quot;,&quot;took&quot;:&quot;5.0012s&quot;,&quot;expected-duration&quot;:&quot;1s&quot;}</v></field></result>
<result><field k='_raw'><v>{&quot;level&quot;:&quot;warn&quot;,&quot;ts&quot;:&quot;2026-12-21T07:20:16.000000Z&quot;,&quot;caller&quot;:&quot;wal/wal.go:805&quot;,&quot;msg&quot;:&quot;slow fdatasync&quot;,&quot;took&quot;:&quot;5.0012s&quot;,&quot;expected-duration&quot;:&quot;1s&quot;}</v></field></result>
<result><field k='_raw'><v>{&quot;level&quot;:&quot;warn&quot;,&quot;ts&quot;:&quot;2026-12-21T07:20:22.000000Z&quot;,&quot;caller&quot;:&quot;wal/wal.go:805&quot;,&quot;msg&quot;:&quot;slow fdatasync&quot;,&quot;took&quot;:&quot;5.0012s&quot;,&quot;expected-duration&quot;:&quot;1s&quot;}</v></field></result>
</results>
