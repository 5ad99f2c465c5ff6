# Names libraries with published weaknesses: when the libraries change, and each day, because new ones become known
name: advisories

on:
  schedule:
    - cron: '17 5 * * *'
  push:
    branches: [main]
    paths: ['**/pom.xml', .github/workflows/advisories.yml]
  pull_request:
    paths: ['**/pom.xml', .github/workflows/advisories.yml]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  libraries:
    runs-on: ubuntu-latest
    timeout-minutes: 20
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
      - name: List the libraries of the archives
        run: mvn -B -ntp -pl release/archives -am package -DskipTests
      - name: Look them up in the database of open source vulnerabilities
        run: |
          go install github.com/google/osv-scanner/v2/cmd/osv-scanner@v2
          "$(go env GOPATH)/bin/osv-scanner" scan source --lockfile "$(ls release/archives/target/regente-*.cdx.json)"
