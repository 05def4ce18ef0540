package io.etcdprobe.core.common.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JsonTypeTest {

  enum Colour implements Keyed {
    DARK_RED("dark-red"),
    BLUE("blue");

    private final String key;

    Colour(String key) {
      this.key = key;
    }

    @Override
    public String key() {
      return key;
    }
  }

  record Even(int number) {
    Even {
      if (number % 2 != 0) {
        throw new IllegalArgumentException(number + " is odd");
      }
    }
  }

  record Row(long endNanos, Even even, @Nullable Double ratio) {}

  record Table(List<Row> rows) implements InColumns {}

  record Figure(String key, @MaybeUnknown(-1) long value) implements Entry {}

  record Place(String city, List<Figure> figures) {}

  record Letter(int number, @Unwrapped Place place) {}

  record Everything(
      Instant start,
      Duration limit,
      long longestNanos,
      double mean,
      Interval ci95,
      boolean exact,
      @Nullable Even even,
      List<String> names,
      Map<Colour, Integer> byColour,
      Map<String, Long> byName,
      Table table) {}

  private static final RecordType TYPE = RecordType.of(Everything.class);

  private static final Everything VALUE =
      new Everything(
          Instant.parse("2026-01-02T03:04:05Z"),
          Duration.ofMillis(7),
          12,
          2.5,
          new Interval(1, Double.POSITIVE_INFINITY),
          true,
          null,
          List.of("x", "y"),
          Map.of(Colour.DARK_RED, 1, Colour.BLUE, 2),
          new TreeMap<>(Map.of("b", 1L, "a", 2L)),
          new Table(List.of(new Row(5, new Even(2), 0.5), new Row(9, new Even(4), null))));

  @Test
  void shouldNameMembersAsUsersWriteThem() {
    assertThat(TYPE.write(VALUE))
        .hasToString(
            "{start=2026-01-02T03:04:05Z, limit_ns=7000000, longest_ns=12, mean=2.5,"
                + " ci95=[1, null], exact=true, even=null, names=[x, y],"
                + " by_colour={dark-red=1, blue=2}, by_name={a=2, b=1},"
                + " table={end_ns=[5, 9], even={number=[2, 4]}, ratio=[0.5, null]}}");
  }

  @Test
  void shouldReadWhatItWrote() throws Exception {
    assertThat(TYPE.read(TYPE.write(VALUE))).isEqualTo(VALUE);
  }

  @Test
  void shouldReadWhatLacksKeysThatCameLater() throws Exception {
    Map<String, Object> old = new HashMap<>(TYPE.write(VALUE));
    old.keySet().removeAll(List.of("exact", "even", "by_name", "table"));
    old.put("unknown", 1);

    Everything read = (Everything) TYPE.read(old);

    assertThat(read.exact()).isFalse();
    assertThat(read.even()).isNull();
    assertThat(read.byName()).isEmpty();
    assertThat(read.table().rows()).isEmpty();
  }

  @Test
  void shouldPutMembersInPlaceOfTheirRecordAndEntriesUnderTheirKeys() throws Exception {
    RecordType type = RecordType.of(Letter.class);
    Letter letter =
        new Letter(1, new Place("Ulm", List.of(new Figure("b", 2), new Figure("a", -1))));

    assertThat(type.write(letter))
        .hasToString("{number=1, city=Ulm, figures={b={value=2}, a={value=null}}}");
    assertThat(type.read(type.write(letter))).isEqualTo(letter);
  }

  static List<Arguments> damages() {
    return List.of(
        Arguments.of("mean", null, "mean is missing"),
        Arguments.of("names", null, "names is missing"),
        Arguments.of("mean", "2", "mean has a value of another kind than it should"),
        Arguments.of("longest_ns", 1.5, "longest_ns has a value of another kind than it should"),
        Arguments.of("even", Map.of("number", 1L << 40), "even.number cannot be 1099511627776"),
        Arguments.of("even", Map.of("number", 3), "it has an impossible value: even: 3 is odd"),
        Arguments.of("names", List.of("x", 1), "names[1] has a value of another kind"),
        Arguments.of("ci95", List.of(1), "ci95 has 1 ends instead of two"),
        Arguments.of("ci95", List.of(2, 1), "it has an impossible value: ci95"),
        Arguments.of("ci95", Arrays.asList(null, 1), "ci95 has a value of another kind"),
        Arguments.of("start", "yesterday", "it has an impossible value: start"),
        Arguments.of("by_colour", Map.of("blue", 1), "by_colour.dark-red has a value of another"),
        Arguments.of("table", Map.of("end_ns", List.of(1)), "the columns of its table have"),
        Arguments.of("table", List.of(), "table has a value of another kind"));
  }

  @ParameterizedTest
  @MethodSource("damages")
  void shouldSayWhereADocumentIsWrong(String key, @Nullable Object value, String complaint) {
    Map<String, Object> damaged = new HashMap<>(TYPE.write(VALUE));
    damaged.put(key, value);

    assertThatThrownBy(() -> TYPE.read(damaged))
        .isInstanceOf(MismatchException.class)
        .hasMessageStartingWith(complaint);
  }

  @Test
  void shouldNotKnowAConstantOfALaterVersion() {
    JsonType colour = JsonType.of(Colour.class);

    assertThatThrownBy(() -> colour.read("green"))
        .hasMessage("it is 'green', which this version does not know");
  }

  @Test
  void shouldRefuseTypesWithoutAForm() {
    assertThatThrownBy(() -> JsonType.of(Thread.class))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
