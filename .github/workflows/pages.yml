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
      arguments: check --long

  native:
    uses: ./.github/workflows/xtask.yml
    with:
      name: native-slow
      arguments: test --full --only native,slow

  wasm:
    uses: ./.github/workflows/xtask.yml
    with:
      name: wasm-journeys
      arguments: test --full --only wasm,journeys

  page:
    uses: ./.github/workflows/xtask.yml
    with:
      name: package-page
      arguments: test --full --only package,page
      all-browsers: true

  # Publishing waits only for this job, so that a fork has its page soon. The others report on their own.
  site:
    uses: ./.github/workflows/xtask.yml
    with:
      name: site
      arguments: test --full --only page journeys/
      keep-page: ${{ github.ref == 'refs/heads/main' && github.event_name != 'pull_request' }}

  publish:
    needs: site
    if: github.ref == 'refs/heads/main' && github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
