#!/usr/bin/env bash
# Java (seen with OpenJDK 17.0 and 25.0) and the kernel's settings under /proc/sys (seen with Linux 6.18)
#
# Guess: Files.readString reads a kernel setting the way cat does, such as nf_conntrack_max, vm.dirty_ratio or the
# ephemeral port range. It returns the whole value or throws.
# What happens: It returns only the first character: 3 for "32768 60999", and 2 for a dirty_ratio of 20. That is still a
# number, so nothing fails. Files.readAllBytes does the same. Files in /proc report a size of 0, so both methods start
# by reading one byte. A numeric setting can be read only in a single call, and the next call returns end of file.
# Files.readAllLines starts with a large read and gets the whole value. All three work for text settings, such as the
# host name.
# Output seen:
#   cat:          32768 60999
#   readAllLines: 32768 60999
#   readString:   3
#   readAllBytes: 3
. "$(dirname "$0")/lib.bash"
find_java
setting=/proc/sys/net/ipv4/ip_local_port_range

cat >"$work/Read.java" <<'JAVA'
import java.nio.file.Files;
import java.nio.file.Path;

class Read {
  public static void main(String[] arguments) throws Exception {
    var file = Path.of(arguments[0]);
    System.out.println("readAllLines: " + Files.readAllLines(file).get(0).replace('\t', ' '));
    System.out.println("readString:   " + Files.readString(file));
    System.out.println("readAllBytes: " + new String(Files.readAllBytes(file)));
  }
}
JAVA
read -r low high <"$setting"
echo "cat:          $low $high"
"$java" "$work/Read.java" "$setting" | tee "$work/read"
expect 'Files.readAllLines has the whole setting' has "^readAllLines: $low $high$" "$work/read"
expect 'Files.readString has its first character' has "^readString:   ${low:0:1}$" "$work/read"
expect 'Files.readAllBytes has its first character' has "^readAllBytes: ${low:0:1}$" "$work/read"
finish
