name: nightly
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      # Debian 12 has etcd 3.4.23, the only version with which starters/etcd was tried.
      image: node:26-bookworm
      # --init collects the processes that a test has killed. --privileged lets bubblewrap create namespaces.
      options: --init --privileged
    strategy:
      fail-fast: false
      matrix:
        shard: [1/8, 2/8, 3/8, 4/8, 5/8, 6/8, 7/8, 8/8]
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests compare with a release, which they take from Git.
          fetch-depth: 0
      # In a container, the checkout belongs to another user, so Git would refuse to read it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - run: .ci/run --nightly --shard ${{ matrix.shard }}
