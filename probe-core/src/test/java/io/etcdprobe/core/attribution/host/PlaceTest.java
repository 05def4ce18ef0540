package io.etcdprobe.core.attribution.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceTest {

  private static final String ID =
      "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          /system.slice/backup.service                                                  | backup.service  | -  | -
          /system.slice/backup.service/inner                                            | backup.service  | -  | -
          /system.slice/system-getty.slice/getty@tty1.service                           | getty@tty1.service | - | -
          /system.slice/dev-disk-by\\x2dlabel-x.mount                                   | dev-disk-by-label-x.mount | - | -
          /user.slice/user-1000.slice/session-5.scope                                   | session-5.scope | -  | -
          /user.slice/user-1000.slice/user@1000.service/app.slice/sync.service          | user@1000.service | - | -
          /user.slice/user-1000.slice/user@1000.service/two\\x20words.scope              | user@1000.service | - | -
          /user.slice/user-1000.slice/user@1000.service/user@0.service/docker-ID.scope  | user@1000.service | - | -
          /system.slice/docker-ID.scope                                                 | -               | ID | -
          /docker/ID                                                                    | -               | ID | -
          /machine.slice/libpod-ID.scope                                                | -               | ID | -
          /machine.slice/libpod-ID.scope/container                                      | -               | ID | -
          /kubepods/burstable/pod11111111-2222-3333-4444-555555555555/ID                | -               | ID | 11111111-2222-3333-4444-555555555555
          /kubepods/pod0123456789abcdef0123456789abcdef/ID                              | -               | ID | 0123456789abcdef0123456789abcdef
          /kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-pod11111111_2222_3333_4444_555555555555.slice/cri-containerd-ID.scope | - | ID | 11111111-2222-3333-4444-555555555555
          /kubepods.slice/kubepods-pod11111111_2222_3333_4444_555555555555.slice/crio-ID.scope | -        | ID | 11111111-2222-3333-4444-555555555555
          /docker/ID/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-pod11111111_2222_3333_4444_555555555555.slice | - | - | 11111111-2222-3333-4444-555555555555
          /system.slice/k3s.service/kubepods/pod11111111-2222-3333-4444-555555555555/ID | -               | ID | 11111111-2222-3333-4444-555555555555
          /kubepods/burstable/pod11111111-2222/ID                                       | -               | ID | -
          /                                                                             | -               | -  | -
          /init                                                                         | -               | -  | -
          /system.slice                                                                 | system.slice    | -  | -
          """)
  void parsesUnitContainerAndPodFromCgroupPath(
      String group, @Nullable String unit, @Nullable String container, @Nullable String pod) {
    assertThat(Place.of(group.replace("ID", ID).replace("\\\\", "\\")))
        .isEqualTo(new Place(unit, container == null ? null : ID, pod));
  }

  @Test
  void shortensContainerIdsButNotNames() {
    assertThat(new Place(null, ID, null).brief().container()).isEqualTo("0123456789ab");
    assertThat(new Place(null, "nightly-database-backup", "jobs/x").brief().container())
        .isEqualTo("nightly-database-backup");
  }
}
