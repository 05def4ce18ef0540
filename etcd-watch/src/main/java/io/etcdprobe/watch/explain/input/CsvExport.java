package io.etcdprobe.watch.explain.input;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.etcdprobe.watch.explain.input.StoredLine.Handler;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Extracts log lines from a CSV file with a header row.
 *
 * @param taker receives the extracted lines
 */
public record CsvExport(Handler taker) {

  private static final String SEPARATORS = ",;\t";

  /**
   * Returns whether the start of a file looks like a CSV log export. The first line must consist of
   * column names, including a message column.
   */
  public static boolean matches(String head) {
    String names = head.lines().findFirst().orElse("");
    String[] columns = names.split("[" + SEPARATORS + "]", -1);
    return names.length() < head.length()
        && names.length() < 2_000
        && List.of(columns).stream()
            .map(CsvExport::unquoted)
            .allMatch(name -> name.matches("[@_A-Za-z][\\w .@\\[\\]()/-]{0,80}"))
        && List.of(columns).stream()
            .map(CsvExport::unquoted)
            .anyMatch(name -> FieldMeaning.of("", name) == FieldMeaning.MESSAGE);
  }

  private static String unquoted(String name) {
    return name.strip().replaceAll("^\"|\"$", "");
  }

  private static char separator(String names) {
    return (char)
        SEPARATORS.chars().filter(each -> names.indexOf(each) >= 0).findFirst().orElse(',');
  }

  /**
   * Reads the stream to its end and leaves it open.
   *
   * @param head the start of the file
   * @throws IOException if the stream fails or contains invalid CSV. Earlier rows have already been
   *     delivered.
   */
  @SuppressWarnings("removal") // FastCSV has no other way to accept text after a closing quote.
  public void read(InputStream in, String head) throws IOException {
    List<String> names = List.of();
    try (CsvReader<CsvRecord> rows =
        CsvReader.builder()
            .fieldSeparator(separator(head.lines().findFirst().orElse("")))
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowExtraCharsAfterClosingQuote(true)
            .ofCsvRecord(new Unclosed(in))) {
      for (CsvRecord row : rows) {
        if (names.isEmpty()) {
          names = row.getFields();
        } else {
          row(names, row);
        }
      }
    } catch (CsvParseException | UncheckedIOException broken) {
      throw new IOException(broken.getMessage(), broken);
    }
  }

  private void row(List<String> names, CsvRecord row) throws IOException {
    StoredFields fields = new StoredFields("");
    for (int column = 0; column < Math.min(names.size(), row.getFieldCount()); column++) {
      fields.add(names.get(column), row.getField(column), true, row.getStartingLineNumber());
    }
    fields.end(row.getStartingLineNumber());
    fields.emit(taker);
  }

  /** Ignores {@code close()}, because the caller owns the stream. */
  private static final class Unclosed extends FilterInputStream {

    Unclosed(InputStream in) {
      super(in);
    }

    @Override
    public void close() {}
  }
}
