package io.etcdprobe.cli.common;

import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.report.Chapter;
import io.etcdprobe.export.report.Report;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * The {@code --output} option, which saves a command's result as an HTML page or as JSON. Without
 * the option, the methods do nothing.
 *
 * @param <R> the type of the result
 */
@Command
public final class ResultOutput<R extends Record> implements AutoCloseable {

  private final OptionSpec option;
  private @Nullable Path path;

  private final DocumentType<R> type;
  private final Function<R, Chapter> chapter;
  private @Nullable OutputFile file;
  private boolean html;
  private boolean written;

  /** Creates the option for a result with the given JSON type and HTML content. */
  public ResultOutput(DocumentType<R> type, Function<R, Chapter> chapter) {
    this.type = type;
    this.chapter = chapter;
    option =
        OptionSpec.builder("-o", "--output")
            .paramLabel("FILE")
            .type(Path.class)
            .preprocessor(new FormatName())
            .description("also save the result in a new " + extensions() + " file")
            .build();
  }

  @Spec(Spec.Target.MIXEE)
  void addTo(CommandSpec command) {
    command.addOption(option);
  }

  /** Returns whether the user asked for a file. */
  public boolean isGiven() {
    return option.getValue() != null;
  }

  private String extensions() {
    return type.equals(DocumentType.CHECK) ? ".html, .json or .tar.gz" : ".html or .json";
  }

  /**
   * Creates the file before the command runs, so that an invalid name fails immediately. A name
   * without an extension gets JSON.
   *
   * @throws UsageException if the extension is unknown, or the file exists or cannot be created
   */
  public ResultOutput<R> open() throws UsageException {
    path = option.getValue();
    if (path != null && isBundle()) {
      file = OutputFile.create("--output", path);
    } else if (path != null) {
      String name = String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT);
      if (path.toString().matches("html|markdown")) {
        throw new UsageException("--output needs a file name, such as result.html");
      }
      html = name.endsWith(".html") || name.endsWith(".htm");
      if (!html && !name.endsWith(".json") && name.contains(".")) {
        throw new UsageException(
            "--output " + path + " names no format. Use a file name that ends in " + extensions());
      }
      file = OutputFile.create("--output", path);
    }
    return this;
  }

  /** Returns whether the name is that of a bundle, which only {@code check} writes. */
  public boolean isBundle() {
    Path given = option.getValue();
    return type.equals(DocumentType.CHECK)
        && given != null
        && given.toString().matches("(?is).*\\.(tar\\.gz|tgz)");
  }

  /** Writes the result and closes the file. */
  public void write(R result) throws ProbeException {
    if (file == null) {
      return;
    }
    save(out -> {
      if (html) {
        out.write(new Report(chapter.apply(result)).html().getBytes(StandardCharsets.UTF_8));
      } else {
        type.write(result, out);
      }
    });
  }

  /** Writes the content of a file. */
  public interface Content {
    void to(OutputStream out) throws IOException;
  }

  /** Fills and closes the file, which must be open, and returns its path. */
  public Path save(Content content) throws ProbeException {
    OutputFile opened = Objects.requireNonNull(file);
    try (this) {
      content.to(opened.stream());
      opened.keep();
      written = true;
      return Objects.requireNonNull(path);
    } catch (IOException failed) {
      throw new ProbeException(
          "--output: cannot write " + path + ": " + failed.getMessage(), failed);
    }
  }

  /** Returns the error for a result that could not be printed. Call it after {@link #write}. */
  public ProbeException notPrinted() {
    return new ProbeException(
        "standard output is closed or full"
            + (written
                ? ". The report is saved in " + path
                : ", so the report is lost. Use --output FILE to save it"));
  }

  /** Closes the file, and removes it if it has no result. */
  @Override
  public void close() throws IOException {
    OutputFile opened = file;
    file = null;
    if (opened != null) {
      opened.close();
    }
  }

  /** Reads {@code -o json} as {@code --format json}, as kubectl does. */
  static final class FormatName implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      boolean format = !words.isEmpty() && FormatOption.isName(words.peek());
      if (format) {
        words.push("--format");
      }
      return format;
    }
  }
}
