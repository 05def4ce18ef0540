# Runs the tests that need a quiet machine or take long. See docs/development/build.md.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The tests need Debian's packages, and root for loop devices, cgroups, network namespaces and podman.
    container:
      image: debian:12
      # --init reaps the processes that tests kill.
      options: --privileged --init --cgroupns=host
      volumes:
        # New loop devices appear only in the host's /dev.
        - /dev:/dev
        # Disk tests and podman need a real file system instead of the container's overlay.
        - /tmp
    steps:
      # Without git, the checkout would be a plain directory. Some tests clone it.
      - name: Install base tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git procps
          git config --system --add safe.directory '*'
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      # Debian has no actionlint, Helm or Kubernetes servers.
      - name: Install tools from conda-forge
        id: linters
        uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
        with:
          environment-name: linters
          create-args: actionlint shellcheck kubernetes-server=1.34 kubernetes-helm=4.2
          init-shell: none
      - name: Add them to the path
        env:
          LINTERS: ${{ steps.linters.outputs.environment-path }}
        run: echo "$LINTERS/bin" >>"$GITHUB_PATH"
      - run: ./verify --nightly
        env:
          # A missing tool fails the test that needs it, instead of skipping it.
          REQUIRE_TEST_TOOLS: '1'
      - name: Keep the times per class
        if: '!cancelled()'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-times
          path: target/test-times
      # A successful run can have inconclusive tests.
      - name: Keep the logs and the coverage report
        if: '!cancelled()'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-logs
          path: |
            verify.log
            */target/surefire-reports
            */target/failsafe-reports
            */target/recordings
            */target/site/jacoco
