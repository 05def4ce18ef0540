package io.etcdprobe.lab.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Holds rows with named columns and renders them as aligned text or JSON. */
public final class Table {

  private final String title;
  private final List<String> columns;
  private final List<List<Object>> rows = new ArrayList<>();

  public Table(String title, String... columns) {
    this.title = title;
    this.columns = List.of(columns);
  }

  /** Adds a row with one string or number for each column. */
  public void row(Object... cells) {
    if (cells.length != columns.size()) {
      throw new IllegalArgumentException(cells.length + " cells under " + columns);
    }
    rows.add(List.of(cells));
  }

  /** Renders the title, the column names and the rows as text. Numbers are right-aligned. */
  public String text() {
    StringBuilder text = new StringBuilder(title).append('\n');
    int[] widths = new int[columns.size()];
    List<List<String>> lines = new ArrayList<>();
    lines.add(columns);
    rows.forEach(row -> lines.add(row.stream().map(Table::cell).toList()));
    for (List<String> line : lines) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], line.get(i).length());
      }
    }
    for (List<String> line : lines) {
      StringBuilder out = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String pad = " ".repeat(widths[i] - line.get(i).length());
        boolean number = !rows.isEmpty() && rows.getFirst().get(i) instanceof Number;
        out.append("  ").append(number ? pad + line.get(i) : line.get(i) + pad);
      }
      text.append(out.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /** Returns a JSON object with the title and an array of row objects. */
  public Map<String, Object> json() {
    List<Map<String, Object>> objects = new ArrayList<>();
    for (List<Object> row : rows) {
      Map<String, Object> object = new LinkedHashMap<>();
      for (int i = 0; i < row.size(); i++) {
        boolean missing = row.get(i) instanceof Double decimal && !Double.isFinite(decimal);
        object.put(columns.get(i), missing ? "-" : row.get(i));
      }
      objects.add(object);
    }
    return Map.of("title", title, "rows", objects);
  }

  private static String cell(Object value) {
    return switch (value) {
      case Double decimal when Double.isNaN(decimal) -> "-";
      case Double decimal when Math.abs(decimal) >= 100 ->
          String.format(Locale.ROOT, "%.0f", decimal);
      case Double decimal when Math.abs(decimal) >= 10 ->
          String.format(Locale.ROOT, "%.1f", decimal);
      case Double decimal -> String.format(Locale.ROOT, "%.3f", decimal);
      default -> value.toString();
    };
  }
}
