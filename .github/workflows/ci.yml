# Tests every change and its image, audits the dependencies, and publishes the static page from main on GitHub Pages.
# It attaches the package to each release. On request, it runs all tests and a search.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  release:
    types: [published]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  # A newer commit ends the run of a pull request, but never a deployment.
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore

  # The commands of the README on a fresh clone, with the oldest and the newest Node.
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: ['26.0', latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      # The server keeps running during the tests, as it does in a person's other terminal.
      - name: npm start
        shell: bash
        run: |
          npm start -- --port 4000 > start.log 2>&1 &
          trap 'cat start.log' EXIT
          curl --fail --silent --retry 150 --retry-delay 2 --retry-all-errors --output page.log http://127.0.0.1:4000/
          grep -q Synod page.log
      - run: npm test
      - run: npm test -- --only types,tools,long
      - name: The package
        shell: bash
        run: |
          npm pack
          npm install --global ./synod-*.tgz
          cd "$RUNNER_TEMP"
          synod simulate --seeds 1..2 --jobs 2

  # A new advisory can fail this job without any change of ours, so `publish` does not wait for it.
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: The packages of the page and the server
        run: npm audit --omit=dev --audit-level=moderate
      - name: All packages, with the tools for tests
        run: npm audit --audit-level=high

  image:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -t synod .
      - run: docker run --detach --name synod -p 3000:3000 synod --log json
      - name: The container serves the page
        run: |
          curl --fail --silent --retry 30 --retry-delay 1 --retry-all-errors http://127.0.0.1:3000/health
          curl --fail --silent --output page.log http://127.0.0.1:3000/
          grep -q Synod page.log
      - name: SIGTERM ends the server without an error
        run: |
          docker stop synod
          test "$(docker wait synod)" = 0
      - if: failure()
        run: docker logs synod

  all:
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    # The tests install Debian's browsers and servers. Ubuntu has its browsers only as snaps.
    container:
      image: node:26-bookworm
      # Chromium needs shared memory, and some tests create network namespaces.
      options: --init --shm-size=2g --privileged
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: npm run test:all
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: all-results
          path: test-results
          if-no-files-found: ignore

  # Fresh seeds. A failure prints the command that plays it again.
  search:
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run lab -- search --minutes 60

  release:
    if: github.event_name == 'release'
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm pack
      - run: gh release upload "$GITHUB_REF_NAME" synod-*.tgz --clobber --repo "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}

  publish:
    if: github.event_name == 'push'
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm run build
        env:
          # For the picture that chats show beside a link.
          PUBLIC_SYNOD_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build
      - id: deployment
        uses: actions/deploy-pages@v5
