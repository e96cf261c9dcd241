name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    name: Gate on Java ${{ matrix.java }} and PostgreSQL ${{ matrix.postgres }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        java: [17]
        postgres: [15.19.0, 16.15.0, 17.11.0, 18.6.0, 19.0.0]
        include:
          - java: 25
            postgres: 19.0.0
    env:
      # The tests would take the runner's Docker instead of this version
      WORKHORSE_TEST_DOCKER: 'false'
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: .ci/run -Dpostgres.binaries.version=${{ matrix.postgres }}

  release:
    name: Release, and an application on each supported Spring Boot
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/release
