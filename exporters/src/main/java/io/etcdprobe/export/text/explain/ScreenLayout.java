package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Fits the parts of a result into an 80x24 terminal. Each part has variants of different lengths.
 * At first, every part uses its shortest variant. While there is room, the parts then switch to
 * longer variants, starting with the most important part. Verbose output uses the longest variant
 * of every part.
 */
final class ScreenLayout {

  /** The kinds of content on the screen, from the most important to the least important. */
  enum Priority implements Ranked<Priority> {
    VERDICT(0),
    FIRST_EVIDENCE(1),
    NEXT_STEP(2),
    IMPACT(3),
    INPUT(4),
    SPACING(5),
    CONTEXT(6),
    MORE_EVIDENCE(7),
    DETAIL(8);

    private final int rank;

    Priority(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  /** The height of a 24-line screen, minus one line for the prompt. */
  private static final int LINES = 23;

  private static final int COLUMNS = 80;
  private static final int LONGEST_NAME = 48;
  private static final int LABEL_COLUMNS = 10;

  private static final class Part {
    private final Priority priority;
    private final List<Consumer<Page>> variants;
    private Consumer<Page> chosen;

    Part(Priority priority, List<Consumer<Page>> variants) {
      this.priority = priority;
      this.variants = variants;
      this.chosen = variants.getLast();
    }
  }

  private final Page page;
  private final List<Part> parts = new ArrayList<>();

  ScreenLayout(Page page) {
    this.page = page;
  }

  boolean verbose() {
    return page.style().verbose();
  }

  /**
   * Adds a part below the previous part.
   *
   * @param variants the same content in different lengths, ordered from longest to shortest
   */
  void add(Priority priority, List<Consumer<Page>> variants) {
    parts.add(new Part(priority, variants));
  }

  /**
   * Adds a text that is always shown. The text gets up to {@code maxLines} lines. If space is
   * short, it is shortened, but not to fewer than {@code minLines} lines.
   */
  void required(
      Priority priority, String text, int maxLines, int minLines, BiConsumer<Page, String> to) {
    List<Consumer<Page>> variants = new ArrayList<>();
    for (int lines = maxLines; lines >= minLines; lines--) {
      variants.add(limited(text, lines, to));
    }
    add(priority, variants);
  }

  /**
   * Adds a text that must not be cut, because it may have a command. If it needs more than two
   * lines and does not fit, the substitute is shown.
   */
  void whole(Priority priority, String text, String substitute, BiConsumer<Page, String> to) {
    // A text that this shortens is longer than the screen, so it is never chosen.
    Consumer<Page> all = form(shortened(text, LINES * COLUMNS), to);
    add(priority, lines(all) <= 2 ? List.of(all) : List.of(all, limited(substitute, 2, to)));
  }

  /** Adds a part that is shown completely or not at all. */
  void optional(Priority priority, Consumer<Page> form) {
    add(priority, List.of(form, _ -> {}));
  }

  /**
   * Adds the next steps. If space is short, whole steps are dropped from the end, and then the text
   * of the first one is shortened. A command is never cut.
   */
  void next(List<Step> general) {
    List<Step> steps = page.style().looks().apply(page.style().installation().fit(general));
    if (steps.isEmpty()) {
      return;
    }
    List<Consumer<Page>> variants = new ArrayList<>();
    for (int count = steps.size(); count > 0; count--) {
      List<Step> kept = steps.subList(0, count);
      variants.add(to -> to.footer("Next", kept));
    }
    Step first = steps.getFirst();
    variants.add(
        limited(first.text(), 5, (to, text) -> to.footer("Next", List.of(first.withText(text)))));
    add(Priority.NEXT_STEP, variants);
  }

  Installation installation() {
    return page.style().installation();
  }

  void blank() {
    optional(Priority.SPACING, Page::blank);
  }

  /** Returns a function that writes a row with the label followed by indented text. */
  static BiConsumer<Page, String> row(String label) {
    return (to, text) -> to.labelled(to.style().faint(label), label.length(), text, LABEL_COLUMNS);
  }

  /**
   * Returns a variant of the text that fits in the given number of lines. A longer text loses its
   * middle. Both ends are kept, because an error message starts with what failed and ends with the
   * reason.
   */
  Consumer<Page> limited(String text, int lines, BiConsumer<Page, String> writer) {
    String fitting = shortened(text, lines * COLUMNS);
    for (int columns = lines * COLUMNS;
        !verbose() && columns > LABEL_COLUMNS && lines(form(fitting, writer)) > lines;
        columns -= 4) {
      fitting = shortened(text, columns);
    }
    return form(fitting, writer);
  }

  private static Consumer<Page> form(String text, BiConsumer<Page, String> writer) {
    return to -> writer.accept(to, text);
  }

  /** Returns a member's name, shortened if it would take most of a line. */
  String name(String member) {
    return shortened(member, LONGEST_NAME);
  }

  /** Shortens the text in the middle if it is too wide. Verbose output is not shortened. */
  String shortened(String text, int columns) {
    if (verbose()) {
      return text;
    }
    // Cut the text first, because measuring its width is slow and the input can be arbitrarily
    // long.
    String ends =
        text.length() <= 2 * columns
            ? text
            : text.substring(0, columns) + "…" + text.substring(text.length() - columns);
    return TextWidth.shortened(page.style().plain(Page.printable(ends)), columns);
  }

  void write() {
    if (verbose()) {
      parts.forEach(part -> part.variants.getFirst().accept(page));
      return;
    }
    int free = LINES - parts.stream().mapToInt(part -> lines(part.chosen)).sum();
    for (Part part : parts.stream().sorted(Ranked.by(each -> each.priority)).toList()) {
      int room = free + lines(part.chosen);
      part.chosen =
          part.variants.stream()
              .filter(form -> lines(form) <= room)
              .findFirst()
              .orElse(part.chosen);
      free = room - lines(part.chosen);
    }
    parts.forEach(part -> part.chosen.accept(page));
  }

  /**
   * Returns how many lines a part needs. Always assumes 80 columns, so that every terminal shows
   * the same content.
   */
  private int lines(Consumer<Page> form) {
    StringBuilder text = new StringBuilder();
    form.accept(
        new Page(
            text,
            new Style(false, page.style().unicode(), COLUMNS)
                .fittedTo(page.style().installation())));
    return (int) text.chars().filter(character -> character == '\n').count();
  }
}
