# The website waits for this job. Its versions are pinned, so that a new major release of a tool can't hold the website back.
name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        shard: [1/3, 2/3, 3/3]
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests compare with a release, which they take from Git.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm install --global npm@11
      - uses: actions/setup-go@v7
        with:
          go-version: '1.24'
          cache: false
      # Ubuntu denies bubblewrap the namespaces that it needs.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --shard ${{ matrix.shard }}
