name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The tests need Debian's packages, and root for loop devices and namespaces.
    container:
      image: debian:12
      # --init reaps the processes that tests kill.
      options: --privileged --init
      volumes:
        # New loop devices appear only in the host's /dev.
        - /dev:/dev
        # Disk tests need a real file system instead of the container's overlay.
        - /tmp
    steps:
      # Without git, the checkout would be a plain directory. The build reads its revision.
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
      - run: .ci/run
      - name: Keep the times per class
        if: '!cancelled()'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-times
          path: target/test-times
      - name: Keep the logs of a failed run
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-logs
          path: |
            verify.log
            */target/surefire-reports
            */target/failsafe-reports
