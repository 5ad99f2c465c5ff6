name: gate

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  # The gate and each group of .ci/full, side by side. They install all programs: no test may be skipped for lack of one.
  tiers:
    strategy:
      fail-fast: false
      matrix:
        command: [run, full pages, full packaging, full platforms, full labs, full tools]
    name: .ci/${{ matrix.command }}
    # The sudo of Ubuntu 26.04 ignores --preserve-env.
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests build earlier releases from the history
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
      - name: Run the checks as root, which the tests of the operations pages need for their namespaces
        run: sudo --preserve-env env "PATH=$PATH" .ci/${{ matrix.command }}

  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: mvn -B -ntp verify
      - if: runner.os != 'Windows'
        run: ./regente demo --auto --seconds 10
      - if: runner.os == 'Windows'
        run: .\regente.cmd demo --auto --seconds 10
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.os }}
          path: '**/target/surefire-reports/*.txt'
      - name: Start it in both shells of Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          call regente.cmd demo --auto --seconds 10 || exit /b 1
          powershell -Command ".\regente sim run minority-leader; exit $LASTEXITCODE"
