package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Installs the Debian and RPM packages on this system, as a user would. In-memory overlays cover
 * the system directories, so all changes disappear when the process exits.
 */
@Nightly
class PackagesIT {

  /**
   * The first part of a test shell script. It mounts overlay file systems on the directories that a
   * package writes to. The test steps are appended to it.
   */
  private static final String IN_LAYERS =
      """
      set -eu
      # It may lie in a folder that is about to be hidden.
      exec 3<"$1"
      work=/mnt
      mount -t tmpfs none $work
      package=$work/package
      cat <&3 >$package
      for folder in usr etc var; do
        mkdir -p $work/$folder/upper $work/$folder/work
        mount -t overlay none -o lowerdir=/$folder,upperdir=$work/$folder/upper,workdir=$work/$folder/work /$folder
      done
      mkdir -p /run/systemd
      mount -t tmpfs none /run/systemd
      mount -t tmpfs none /tmp
      export PATH=/usr/sbin:/usr/bin:/sbin:/bin
      left() {
        find $work/*/upper -path '*etcd-probe*' ! -path '*/dpkg/*' ! -path '*/cache/*' ! -type c | sed 's/^/left: /'
      }
      use() {
        etcd-probe --version
        sh -c "$(sed 's/^exec "$java"/& -XX:AOTMode=on/' /usr/lib/etcd-probe/bin/etcd-probe)" \\
          /usr/bin/etcd-probe --version >/dev/null && echo "the cache fits"
        etcd-probe ioping -c 2 -i 0 /tmp | head -n 1
        kubectl-etcd_probe --help >/dev/null
        ls /usr/share/man/man1/etcd-probe-disk.1.gz /usr/share/bash-completion/completions/etcd-probe
        cat /usr/share/doc/etcd-probe/copyright | head -n 1
        etcd-probe check --help | tail -n 1
        ls /usr/share/doc/etcd-probe/examples/prometheus/alerts.rules.yml
      }
      """;

  private static final String BUILD = "\\d{14}\\+java[\\d.]+\\+h[0-9a-f]{12}";

  @BeforeEach
  void requireOverlaySupport() {
    Require.root();
    Require.programs("unshare");
  }

  @Concurrent
  @Test
  void installsUpgradesRunsAndRemovesDebianPackage() throws Exception {
    Require.programs("dpkg", "dpkg-deb");
    Tool.Result result =
        inLayers(
            packaged("_amd64.deb", "_arm64.deb"),
            """
            alias dpkg='dpkg --no-triggers'
            mkdir /tmp/old
            dpkg-deb -R "$package" /tmp/old/files
            sed -i 's/^Version: .*/Version: 0.0.9/' /tmp/old/files/DEBIAN/control
            # The old version's caches are of no use here.
            printf '#!/bin/sh\n' >/tmp/old/files/usr/lib/etcd-probe/lib/make-cache
            echo "from the old version" >/tmp/old/files/usr/lib/etcd-probe/lib/old.jar
            dpkg-deb -Znone --build /tmp/old/files /tmp/old/old.deb >/dev/null
            dpkg -i /tmp/old/old.deb
            echo "listen: 127.0.0.1:9580" >>/etc/etcd-probe/probe.yaml

            touch /etc/systemd/system/etcd-probe.service
            # The caches are made in memory all the same.
            TMPDIR=/missing dpkg -i "$package"
            rm /etc/systemd/system/etcd-probe.service
            dpkg -V etcd-probe | sed 's/^/changed: /'
            echo "kept: $(tail -n 1 /etc/etcd-probe/probe.yaml)"
            use
            # What an installation leaves that was ended by force.
            touch /usr/lib/etcd-probe/lib/classes.aot.config
            id etcd || useradd --system etcd
            install -d -o etcd /var/lib/etcd-probe /var/lib/etcd-probe/history
            dpkg -r etcd-probe
            left
            dpkg -P etcd-probe
            echo "and purged"
            left
            # A sidecar in a container runs as another user.
            mkdir -p /var/lib/etcd-probe/history
            /tmp/old/files/DEBIAN/postrm purge
            [ -d /var/lib/etcd-probe/history ]
            """);

    assertThat(result.output())
        .containsPattern("Unpacking etcd-probe \\(0.2.0\\+" + BUILD + "\\) over \\(0.0.9\\)")
        .contains("/etc/systemd/system/etcd-probe.service is from an earlier installation")
        .contains("kept: listen: 127.0.0.1:9580")
        .doesNotContain("changed: ");
    used(result);
    assertThat(result.output().split("and purged", 2)[0])
        .contains("/var/upper/lib/etcd-probe/history");
    assertThat(result.output().split("and purged", 2)[1]).doesNotContain("left: ");
    assertThat(result.status()).as(result.output()).isZero();
  }

  @Concurrent
  @ParameterizedTest
  @CsvSource({
    "conffiles, probe.yaml, etcd-probe.env",
    "conffiles, etcd-probe.env, probe.yaml",
    "defaults, probe.yaml, etcd-probe.env"
  })
  void aptKeepsAnEditedFileAndUpdatesTheOtherWithoutATerminal(
      String oldLayout, String edited, String untouched) throws Exception {
    Require.programs("apt-get", "dpkg-deb");
    Tool.Result result =
        inLayers(
            packaged("_amd64.deb", "_arm64.deb"),
            "layout=%s edited=%s untouched=%s\n".formatted(oldLayout, edited, untouched)
                + """
                apt() { apt-get -y "$@" </dev/null; }
                # This machine may set force-confold, which would hide the prompt.
                mount -t tmpfs none /etc/dpkg/dpkg.cfg.d
                # The package lists, the index of man pages and the startup cache take long to process.
                mount -t tmpfs none /var/lib/apt/lists
                rm -f /var/lib/man-db/auto-update
                echo 'path-exclude=/usr/lib/etcd-probe/lib/make-cache' >/etc/dpkg/dpkg.cfg.d/no-cache
                mkdir -p /tmp/old/DEBIAN /tmp/old/usr/lib/etcd-probe/lib
                dpkg-deb -f "$package" | sed 's/^Version: .*/Version: 0.0.9/' >/tmp/old/DEBIAN/control
                if [ $layout = conffiles ]; then
                  # As in version 0.1.0.
                  defaults=/tmp/old/etc/etcd-probe
                  printf '/etc/etcd-probe/%s\\n' $edited $untouched >/tmp/old/DEBIAN/conffiles
                else
                  defaults=/tmp/old/usr/lib/etcd-probe/defaults
                  dpkg-deb -I "$package" postinst | install /dev/stdin /tmp/old/DEBIAN/postinst
                  install /bin/true /tmp/old/usr/lib/etcd-probe/lib/after-install
                fi
                mkdir -p $defaults
                echo '# old default' | tee $defaults/$edited >$defaults/$untouched
                dpkg-deb --build /tmp/old /tmp/old.deb
                apt install /tmp/old.deb
                echo '# edit' >>/etc/etcd-probe/$edited
                chmod 640 /etc/etcd-probe/$untouched

                cp "$package" /tmp/new.deb
                apt install /tmp/new.deb
                cmp /etc/etcd-probe/$untouched /usr/share/doc/etcd-probe/examples/systemd/$untouched
                echo "mode: $(stat -c %a /etc/etcd-probe/$untouched)"
                echo "upgraded: $(paste -s /etc/etcd-probe/$edited)"
                apt remove etcd-probe
                apt install /tmp/new.deb
                echo "installed again: $(paste -s /etc/etcd-probe/$edited)"
                apt purge etcd-probe
                left
                """);

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output())
        .contains("upgraded: # old default\t# edit", "installed again: # old default\t# edit")
        .contains("mode: 640")
        .containsOnlyOnce("kept your /etc/etcd-probe/")
        .doesNotContain("Configuration file", "left: ");
  }

  @Concurrent
  @Test
  void rpmKeepsAnEditedFileAndUpdatesTheOther() throws Exception {
    Require.programs("rpm", "rpmbuild");
    Tool.Result result =
        inLayers(
            packaged(".x86_64.rpm", ".aarch64.rpm"),
            """
            alias rpm='rpm --dbpath /tmp/rpm'
            cat >/tmp/old.spec <<'END'
            Name: etcd-probe
            Version: 0.1.0
            Release: 1
            Summary: old
            License: none
            %description
            %install
            mkdir -p %{buildroot}/etc/etcd-probe && cd %{buildroot}/etc/etcd-probe
            echo '# old default' | tee probe.yaml >etcd-probe.env
            %files
            %config(noreplace) /etc/etcd-probe/*
            END
            HOME=/tmp rpmbuild --quiet -bb /tmp/old.spec
            rpm --initdb
            rpm -i --nodeps /tmp/rpmbuild/RPMS/*/*.rpm
            echo '# edit' >>/etc/etcd-probe/probe.yaml

            rpm -U --nodeps --excludepath /usr/lib/etcd-probe/lib/make-cache "$package" </dev/null
            rpm -q etcd-probe
            cmp /etc/etcd-probe/etcd-probe.env /usr/share/doc/etcd-probe/examples/systemd/etcd-probe.env
            echo "upgraded: $(paste -s /etc/etcd-probe/probe.yaml)"
            rpm -e etcd-probe
            echo "removed: $(ls /etc/etcd-probe | paste -s)."
            """);

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output())
        .contains("upgraded: # old default\t# edit")
        .contains("removed: probe.yaml.rpmnew\tprobe.yaml.rpmsave.")
        .containsPattern("etcd-probe-0.2.0-" + BUILD);
  }

  @Test
  void shipsValidManPages() throws Exception {
    Require.programs("man");
    Path pages = Tool.distribution().resolve("share/man/man1");

    try (Stream<Path> files = Files.list(pages)) {
      for (Path page : files.toList()) {
        assertThat(Files.readString(page))
            .as(page.toString())
            .contains(".SH \"SYNOPSIS\"", ".SH \"EXAMPLES\"")
            .doesNotContain("${DEFAULT", "@|", "%%");
        assertThat(
                Tool.run("sh", "-c", "man --warnings -l \"$0\" >/dev/null", page.toString())
                    .output())
            .isEmpty();
      }
    }
    assertThat(pages.resolve("etcd-probe-preflight-run.1")).exists();
    assertThat(pages.resolve("etcd-probe-ioping.1")).content().contains("work\\-size");
  }

  @Concurrent
  @Test
  void installsRunsAndRemovesRpmPackage() throws Exception {
    Require.programs("rpm");
    Tool.Result result =
        inLayers(
            packaged(".x86_64.rpm", ".aarch64.rpm"),
            """
            alias rpm='rpm --dbpath /tmp/rpm'
            rpm --initdb
            rpm --checksig "$package"
            rpm -q --requires -p "$package"
            # Nothing on this machine was installed by rpm, so it knows neither a libc nor a shell.
            rpm -i --nodeps "$package"
            rpm -V --nodeps etcd-probe | sed 's/^/changed: /'
            use
            rpm -e etcd-probe
            left
            """);

    assertThat(result.output())
        .contains("digests OK", "libc.so.6(GLIBC_", "/bin/sh")
        .doesNotContain("changed: ", "left: ");
    used(result);
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static void used(Tool.Result result) {
    assertThat(result.output())
        .contains(
            "etcd-probe 0.2.0",
            "the cache fits",
            "4 KiB <<< /tmp",
            "etcd-probe-disk.1.gz",
            "Documentation: /usr/share/doc/etcd-probe/docs/reference/check.md",
            "Format: ");
  }

  private static Tool.Result inLayers(Path file, String steps) throws Exception {
    return Tool.run(
        "unshare",
        "--mount",
        "--propagation=private",
        "sh",
        "-c",
        IN_LAYERS + steps,
        "sh",
        file.toRealPath().toString());
  }

  /**
   * Returns the package for this machine's CPU architecture. The build directory may also contain a
   * package for another architecture.
   */
  private static Path packaged(String onX86, String onArm) throws IOException {
    String ending = System.getProperty("os.arch").equals("aarch64") ? onArm : onX86;
    Path target = Tool.distribution().getParent().getParent();
    try (Stream<Path> files = Files.list(target)) {
      // The directory may also contain the packages of an earlier version.
      List<Path> found = files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
      Require.that(!found.isEmpty(), "the " + ending + " of the build");
      return found.getLast();
    }
  }
}
