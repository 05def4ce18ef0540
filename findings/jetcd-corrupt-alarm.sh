#!/usr/bin/env bash
# jetcd 0.8.7, etcd 3.4.23
#
# Guess: etcd has had the alarm types NOSPACE and CORRUPT since 3.3, so its Java client lists a raised CORRUPT alarm under
# that name.
# What happens: jetcd's copy of the API has only NONE and NOSPACE. A CORRUPT alarm is listed with the type UNRECOGNIZED.
# Output seen:
#   etcdctl: alarm:CORRUPT
#   jetcd: UNRECOGNIZED
. "$(dirname "$0")/lib.bash"
need curl
find_java
jars jetcd io.etcd:jetcd-core:0.8.7
debian_etcd

cat >"$work/Alarms.java" <<'JAVA'
import io.etcd.jetcd.Client;

class Alarms {
  public static void main(String[] arguments) throws Exception {
    var client = Client.builder().endpoints(arguments[0]).build();
    for (var alarm : client.getMaintenanceClient().listAlarms().get().getAlarms()) {
      System.out.println(alarm.getAlarmType());
    }
    System.exit(0);
  }
}
JAVA

free_port && client=$port
free_port && peer=$port
member one "$client" "$peer" "one=http://127.0.0.1:$peer"
within 20 healthy "$client" || skip 'etcd does not start'
curl -s "http://127.0.0.1:$client/v3/maintenance/alarm" -d '{"action":"ACTIVATE","alarm":"CORRUPT"}' >/dev/null

by_etcdctl=$(ctl "$client" alarm list | xargs)
by_jetcd=$("$java" -cp "$classpath" "$work/Alarms.java" "http://127.0.0.1:$client" 2>"$work/java.log")
echo "etcdctl: $by_etcdctl"
echo "jetcd: $by_jetcd"
expect 'etcdctl names the alarm' [ "$by_etcdctl" = alarm:CORRUPT ]
expect 'jetcd does not' [ "$by_jetcd" = UNRECOGNIZED ]
finish
