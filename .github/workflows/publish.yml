name: Publish

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  gate:
    name: Gate
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/run
        env:
          WORKHORSE_TEST_DOCKER: 'false'

  publish:
    name: Check, sign and publish
    needs: gate
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    environment: release
    steps:
      - uses: actions/checkout@v5
      # Without a cache, so that no earlier run can change what is published
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: .ci/release
      - run: .ci/publish
        env:
          PUBLISH_URL: ${{ vars.PUBLISH_URL }}
          PUBLISH_USERNAME: ${{ secrets.PUBLISH_USERNAME }}
          PUBLISH_PASSWORD: ${{ secrets.PUBLISH_PASSWORD }}
          PUBLISH_GPG_KEY: ${{ secrets.PUBLISH_GPG_KEY }}
          PUBLISH_GPG_PASSPHRASE: ${{ secrets.PUBLISH_GPG_PASSPHRASE }}
