# Publishes the website after the tests have passed. It fails until Settings > Pages > Source is set to "GitHub Actions".
name: pages
on:
  workflow_run:
    workflows: [test]
    types: [completed]
    branches: [main]
permissions:
  contents: read
  pages: write
  id-token: write
jobs:
  publish:
    # The event also comes after a failure, and for a pull request from a fork's main. What is checked out is the newest commit of
    # the default branch, so that must be the one that was tested.
    if: >-
      github.event.workflow_run.conclusion == 'success' &&
      github.event.workflow_run.event == 'push' &&
      github.event.workflow_run.head_sha == github.sha
    concurrency:
      group: pages
      cancel-in-progress: true
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm run site && test -s site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: publish
        uses: actions/deploy-pages@v5
