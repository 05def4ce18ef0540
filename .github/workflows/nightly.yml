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
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # Debian has no actionlint, Helm or Kubernetes servers.
      - name: Install tools from conda-forge
        id: linters
        uses: mamba-org/setup-micromamba@v2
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
        uses: actions/upload-artifact@v7
        with:
          name: test-times
          path: target/test-times
      # A successful run can have inconclusive tests.
      - name: Keep the logs and the coverage report
        if: '!cancelled()'
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: |
            verify.log
            */target/surefire-reports
            */target/failsafe-reports
            */target/recordings
            */target/site/jacoco
