package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.night.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The first notification of an alert. Repeats and resolutions tell of no new trouble.
 *
 * @param at when the webhook got it
 * @param pending when its condition became true, which decides what trouble it belongs to
 */
record Notified(
    double at, double pending, String name, String member, String summary, boolean page) {

  static List<Notified> in(SavedNight night) {
    List<Notified> all = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Entry.Notification notification : night.all(Entry.Notification.class)) {
      for (JsonNode alert : notification.json().path("alerts")) {
        JsonNode labels = alert.path("labels");
        String fired = alert.path("startsAt").asText();
        if (alert.path("status").asText().equals("firing") && seen.add(labels + fired)) {
          all.add(
              new Notified(
                  notification.at(),
                  night.seconds(pendingSince(night, labels, Instant.parse(fired))),
                  labels.path("alertname").asText(),
                  labels.path("member").asText(Finding.CLUSTER),
                  alert.at("/annotations/summary").asText(),
                  labels.path("severity").asText().equals("critical")));
        }
      }
    }
    return all;
  }

  private static Instant pendingSince(SavedNight night, JsonNode labels, Instant fired) {
    return night.all(Entry.Pending.class).stream()
        .flatMap(each -> each.json().at("/data/result").valueStream())
        .filter(series ->
            labels
                .propertyStream()
                .allMatch(
                    label -> label.getValue().equals(series.path("metric").path(label.getKey()))))
        .flatMap(series -> series.path("values").valueStream())
        .map(value -> Instant.ofEpochSecond(value.path(1).asLong()))
        .filter(since -> !since.isAfter(fired))
        .max(Comparator.naturalOrder())
        .orElse(fired);
  }

  /** Returns whether an alert is ours. The names of the mixin begin with a lowercase letter. */
  static boolean ours(String name) {
    return name.startsWith("Etcd");
  }

  /** Returns the last trouble before the alert, among those of the member that it names. */
  Optional<Entry.Happened> trouble(Truth truth) {
    return truth.troubles().reversed().stream()
        .filter(each -> each.from() <= pending + 1)
        .filter(each -> member.equals(Finding.CLUSTER) || each.members().contains(member))
        .findFirst();
  }
}
