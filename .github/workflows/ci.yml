name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - run: npm run check

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: {node-version: 26}
      - run: npm audit

  docker:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - run: docker build -f deploy/Dockerfile -t mukda .
      - run: docker run --rm mukda mukda --help

  tests:
    runs-on: ubuntu-latest
    # the tests use Debian's MariaDB, Galera and Chromium, and keep their databases in /dev/shm
    container:
      image: node:26-bookworm
      options: --init --shm-size=6g
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v5
        # test/app/upgrade.db.test.ts runs earlier releases from the history
        with: {fetch-depth: 0}
      - name: Let Git clone a checkout that belongs to the runner's user
        run: git config --global --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: bash .ci/packages
      - run: npm ci
      - run: npm run test:all -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v5
        with:
          name: records-${{ matrix.shard }}
          path: node_modules/.cache/mukda-test/records
          include-hidden-files: true
          retention-days: 1

  all-tests-together:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - uses: actions/download-artifact@v5
        with:
          pattern: records-*
          merge-multiple: true
          path: node_modules/.cache/mukda-test/records
      - run: npm run test:all -- --after-shards

  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - run: npm test
