# For a tag such as v0.8.0: tests the site and the npm package, releases those very files, and then adds the command line.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  CI: "true"
  RUSTUP_TOOLCHAIN: 1.100.1 # as in xtask.yml

jobs:
  package:
    uses: ./.github/workflows/xtask.yml
    with:
      name: package-page
      arguments: test --full --only package,page
      all-browsers: true
      keep-release: true

  release:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
          path: release
      - run: gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "CHANGELOG.md says what has changed."
        env:
          GH_TOKEN: ${{ github.token }}

  program:
    strategy:
      fail-fast: false
      matrix:
        include:
          # Built on Debian 11, so that the program runs with glibc 2.31 and later. The image's rustup installs our Rust.
          - { os: ubuntu-24.04, name: linux-x86_64, file: wavetank, container: "rust:1-bullseye" }
          - { os: macos-26, name: macos-arm64, file: wavetank }
          - { os: windows-2025, name: windows-x86_64, file: wavetank.exe }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo install --locked --path . --root installed
      - name: Try it outside the checkout, and pack it
        run: |
          cp LICENSE-MIT LICENSE-APACHE installed/bin
          node tools/licences.mjs program installed/bin/LICENSES.txt
          mkdir release && cd installed/bin
          ./${{ matrix.file }} lesson check votes
          tar -czf ../../release/wavetank-${{ matrix.name }}.tar.gz ./*
      - uses: actions/upload-artifact@v7
        with:
          name: program-${{ matrix.name }}
          path: release
          overwrite: true

  attach:
    needs: [release, program]
    # A program that failed to build must not hold back the others.
    if: ${{ !cancelled() && needs.release.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: program-*
          path: release
          merge-multiple: true
      - run: gh release upload "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --clobber
        env:
          GH_TOKEN: ${{ github.token }}
