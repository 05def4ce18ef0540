package io.etcdprobe.export.report;

import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A kind of result that a report can show.
 *
 * @param schema the format that a result names
 * @param command that writes it with {@code --output}; empty for a page of a sidecar
 * @param reader makes a chapter of it
 */
record Kind(String schema, String command, Reader reader) {

  /** All kinds. */
  static final List<Kind> ALL =
      List.of(
          new Kind(DocumentType.CHECK.schema(), "check", CheckChapter::read),
          new Kind(DocumentType.WATCH.schema(), "", CheckChapter::readWatch),
          new Kind(DocumentType.DISK.schema(), "disk", DiskChapter::read),
          new Kind(DocumentType.PREFLIGHT.schema(), "preflight run", PreflightChapter::read),
          new Kind(DocumentType.EXPLAIN.schema(), "explain", ExplainChapter::read),
          new Kind(DocumentType.HEATMAP.schema(), "", HeatmapChapter::read));

  /** Makes a chapter of a result. */
  interface Reader {
    Chapter read(ResultObject result) throws ResultException;
  }

  /**
   * Reads a result of any kind.
   *
   * @throws ResultException if it is of none of them, or damaged
   */
  static Chapter read(ResultObject result) throws ResultException {
    for (Kind kind : ALL) {
      if (result.isOf(kind.schema)) {
        return kind.reader.read(result);
      }
    }
    throw new ResultException(
        (result.schema().isEmpty()
                ? "it is not a result of etcd-probe"
                : "a report does not show " + result.schema())
            + ". Pass a file saved with --output by "
            + ALL.stream()
                .map(Kind::command)
                .filter(command -> !command.isEmpty())
                .collect(Collectors.joining(", "))
            + ", or a sidecar's /api/v1/heatmap");
  }
}
