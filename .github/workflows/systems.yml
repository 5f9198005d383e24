# Builds the page and both programs on Windows and macOS, and runs the guides' commands there. Publishing does not wait for it.
name: Windows and macOS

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

env:
  CI: "true"
  RUSTUP_TOOLCHAIN: 1.100.1 # as in xtask.yml

jobs:
  guides:
    name: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-26, file: wavetank }
          - { os: windows-2025, file: wavetank.exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run:
        working-directory: José
    steps:
      # Many home folders have a name that is not ASCII.
      - uses: actions/checkout@v7
        with:
          path: José
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # For prebuilt Trunk and mdBook, which conda-forge lacks for these systems. Python comes with the image.
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-binstall
      - name: Install Rust
        run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --target wasm32-unknown-unknown
      - name: Build the page and the npm package
        run: cargo xtask npm
      - name: Build the command line
        run: cargo build --locked --release
      - name: Install what the tests import
        run: npm ci
        working-directory: José/tests/page
      - name: Follow the guides
        run: node --test tests/npm/guides.test.mjs
        env:
          WAVETANK_PROGRAM: target/release/${{ matrix.file }}
      - name: Expand patterns in file names
        run: node --test tests/npm/patterns.test.mjs
