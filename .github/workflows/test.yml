name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: .ci/run
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      # Some of the other tests need POSIX. Of the slow ones, those with real processes may differ between systems.
      - run: npm test && npm test -- --long --except .test.ts test/long/ test/bugs/ test/chapters/ test/lib/ test/plain/ test/tools/
        if: runner.os != 'Windows'
      - run: npm test -- --long package.long type-check.test
