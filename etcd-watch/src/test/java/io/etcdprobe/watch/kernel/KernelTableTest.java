package io.etcdprobe.watch.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.kernel.KernelMessage.Kind;
import org.junit.jupiter.api.Test;

/** Checks each row of kernel.txt. */
class KernelTableTest {

  @Test
  void findsEachExampleWithItsSubject() {
    for (KernelTable.Row row : KernelTable.rows()) {
      assertThat(row.examples()).as(row.meaning()).isNotEmpty();
      for (String example : row.examples()) {
        assertThat(KernelTable.find(example, true))
            .as(example)
            .filteredOn(match -> !match.type().equals("process") || match.subject().equals("etcd"))
            .first()
            .satisfies(match -> {
              assertThat(match.row()).isSameAs(row);
              assertThat(match.subject()).matches("|etcd|(eth|bond)0|[sv]d[a-z]\\d?|.*\\d");
            });
      }
    }
  }

  @Test
  void hasAFixForExactlyTheRowsThatNameACause() {
    for (KernelTable.Row row : KernelTable.rows()) {
      boolean cause =
          row.kind().ofStorage() || row.kind() == Kind.KILLED || row.kind() == Kind.LINK;
      assertThat(row.fix()).as(row.meaning()).matches(cause ? "[A-Z].*\\." : "");
    }
  }
}
