# Checks that take too long for each change: sweeps, searches, larger models, the whole build under Wine, and fuzzing
name: long

on:
  schedule:
    - cron: '43 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: sweeps
            command: .ci/install && mvn -B -ntp verify -Pthorough -Dregente.long=true -Dregente.test.jvm=-XX:+UseSerialGC
          - name: wine
            command: .ci/install && .ci/windows check
          - name: fuzzing
            command: .ci/fuzz 600
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - name: Fail without the history, because the tests with earlier releases would be skipped
        run: test -e .git && test "$(git rev-parse --is-shallow-repository)" = false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v6
        with:
          node-version: '26'
      - uses: mamba-org/setup-micromamba@v2
      - run: ${{ matrix.command }}
      - if: always() # a green run may have missed bounds too
        uses: actions/upload-artifact@v6
        with:
          name: failures-${{ matrix.name }}
          path: |
            **/target/surefire-reports/*.txt
            **/target/regente-failures/
            **/target/missed-bounds/
            **/crash-*
            **/timeout-*
            **/oom-*
