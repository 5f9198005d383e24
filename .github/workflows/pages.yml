# Tests every change; what is on main is published to GitHub Pages, under /<repository>/.
name: Test and publish

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    uses: ./.github/workflows/xtask.yml
    with:
      name: check
      arguments: check

  native:
    uses: ./.github/workflows/xtask.yml
    with:
      name: native
      arguments: test --full --only native

  wasm:
    uses: ./.github/workflows/xtask.yml
    with:
      name: wasm-package-journeys
      arguments: test --full --only wasm,package,journeys

  page:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    uses: ./.github/workflows/xtask.yml
    with:
      name: page-${{ matrix.shard }}
      arguments: test --full --only page --shard ${{ matrix.shard }}/2
      all-browsers: true
      keep-page: ${{ matrix.shard == 1 && github.ref == 'refs/heads/main' && github.event_name != 'pull_request' }}

  publish:
    needs: [check, native, wasm, page]
    if: github.ref == 'refs/heads/main' && github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
