# Runs .ci/run, and npm test as a contributor would, for every pull request and every push to main.
# This workflow passes actionlint, but has not been run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # .ci/run installs Debian's packages as root, so it can't run on the runner's own Ubuntu.
    container:
      # Unlike the slim image, this one has git.
      image: node:26-trixie
      # An init process reaps the servers that tests kill, and Docker's default of 64 MB of shared memory is
      # little for Chromium and PostgreSQL. The grading sandbox's tests need --privileged, because Docker otherwise
      # stops bubblewrap from creating namespaces and mounting /proc.
      options: --init --shm-size=1g --privileged
    steps:
      # One commit is enough, because the tests read earlier releases from fixtures.
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore
          retention-days: 7

  # As on a contributor's machine: not as root, and with the browser that the runner has.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
