package io.etcdprobe.core.common.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A list of records, as an object with a column for each of their figures.
 *
 * @param table the record that holds the list
 */
public record Columns(RecordType table) implements JsonType {

  /** What one item of the list is. */
  public RecordType row() {
    return (RecordType) ((Items) table.fields().getFirst().type()).item();
  }

  @Override
  public Map<String, @Nullable Object> write(Object value) {
    RecordType row = row();
    List<@Nullable Object> rows = new ArrayList<>();
    for (Object each : (List<?>) Objects.requireNonNull(table.fields().getFirst().valueIn(value))) {
      rows.add(row.write(each));
    }
    return columns(row, rows);
  }

  private static Map<String, @Nullable Object> columns(
      RecordType row, List<? extends @Nullable Object> rows) {
    Map<String, @Nullable Object> columns = new LinkedHashMap<>();
    for (Field field : row.fields()) {
      List<@Nullable Object> column = new ArrayList<>();
      for (Object each : rows) {
        column.add(((Map<?, ?>) Objects.requireNonNull(each)).get(field.key()));
      }
      columns.put(
          field.key(), field.type() instanceof RecordType part ? columns(part, column) : column);
    }
    return columns;
  }

  @Override
  public Object read(@Nullable Object json) throws MismatchException {
    List<Map<String, @Nullable Object>> rows = rows(row(), JsonType.expect(Map.class, json));
    return table.read(Map.of(table.fields().getFirst().key(), rows));
  }

  private static List<Map<String, @Nullable Object>> rows(RecordType row, Map<?, ?> columns)
      throws MismatchException {
    List<Map<String, @Nullable Object>> rows = null;
    for (Field field : row.fields()) {
      Object column = columns.get(field.key());
      List<?> values =
          column == null
              ? List.of()
              : field.type() instanceof RecordType part
                  ? rows(part, JsonType.expect(Map.class, column))
                  : JsonType.expect(List.class, column);
      if (rows == null) {
        rows = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
          rows.add(new HashMap<>());
        }
      }
      if (values.size() != rows.size()) {
        throw MismatchException.columns();
      }
      for (int i = 0; i < rows.size(); i++) {
        rows.get(i).put(field.key(), values.get(i));
      }
    }
    return rows == null ? List.of() : rows;
  }
}
