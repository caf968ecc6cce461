# Tries other versions and systems. The website doesn't wait for these jobs.
name: compatibility
on: [push, pull_request]
permissions:
  contents: read
env:
  # A missing Go, Python, or browser is a failure here, not a reason to skip tests.
  NO_SKIPS: '1'
jobs:
  other-versions:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1/3, 2/3, 3/3]
        # Virtual time patches Go's runtime, so try the oldest Go that it supports, and the newest.
        tools:
          - { node: 26, npm: 11, go: '1.22' }
          - { node: 26, npm: 12, go: '1.26' }
          - { node: latest, npm: latest, go: stable }
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests compare with a release, which they take from Git.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.tools.node }}
          check-latest: true
          cache: npm
      - run: npm install --global npm@${{ matrix.tools.npm }}
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ matrix.tools.go }}
          cache: false
      # Ubuntu denies bubblewrap the namespaces that it needs.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --shard ${{ matrix.shard }}
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: latest
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-python@v7
        with:
          python-version: '3.x'
      - run: npm ci
      # The tests of "Debug step" need Delve. Without developer mode, macOS asks for a password when a debugger starts.
      - run: go install github.com/go-delve/delve/cmd/dlv@latest && sudo /usr/sbin/DevToolsSecurity -enable
        if: runner.os == 'macOS'
      # Some of the other tests need POSIX. Of the slow ones, those with real processes may differ between systems.
      - run: npm test && npm test -- --long .test.ts && npm test -- --long --except .test.ts test/apps/website/ faults.long hostile.long package.long watch.long saves.long test/bugs/ test/chapters/ test/lib/grader/contract/ test/lib/grader/describe/ test/lib/grader/judge/ report/results.long test/lib/trials/ test/plain/ test/tools/
        if: runner.os != 'Windows'
      # This installs the package, and grades a capstone in Python and one in Go. PowerShell would swallow the `--`.
      - run: npm test -- --long no-skips.test package.long type-check.test
        shell: bash
