# Runs each part of `npm run verify -- --long`, and `npm audit`, once a week.
# This workflow passes actionlint, but has not been run on GitHub yet.
name: Long run

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        # The parts in tools/test-plan.ts.
        part:
          [replay, modes, referee, rooms, lessons, course, meetings, term, labs, server, benchmarks, releases, pages]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # As in ci.yml.
    container:
      image: node:26-trixie
      options: --init --shm-size=1g --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: npm run verify -- --long ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.part }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 7

  # The server's packages are bundled, so a vulnerability in one needs a new release.
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm audit
