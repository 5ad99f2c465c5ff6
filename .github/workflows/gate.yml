name: gate

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  # with the linters and all programs: no test may be skipped for lack of one
  complete:
    # The sudo of Ubuntu 26.04 ignores --preserve-env.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build earlier releases from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - name: Run all checks as root, which the tests of the operations pages need for their namespaces
        run: sudo --preserve-env env "PATH=$PATH" .ci/run

  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: ['17', '25']
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify
      - if: runner.os != 'Windows'
        run: ./regente demo --auto --seconds 10
      - if: runner.os == 'Windows'
        run: .\regente.cmd demo --auto --seconds 10
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}-${{ matrix.java }}
          path: '**/target/surefire-reports/*.txt'
      - name: Start it in both shells of Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          call regente.cmd demo --auto --seconds 10 || exit /b 1
          powershell -Command ".\regente sim run minority-leader; exit $LASTEXITCODE"
