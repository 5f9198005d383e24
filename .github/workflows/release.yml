# For a tag such as v0.3.0: attaches the site, the npm package and the command line to a release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  CI: "true"
  RUSTUP_TOOLCHAIN: 1.95.0 # as in xtask.yml

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --target wasm32-unknown-unknown
      - run: cargo xtask npm
      - name: Pack
        run: |
          mkdir release
          mv "$(npm pack --silent ./target/npm/wavetank)" release/wavetank.tgz
          cd dist && zip -qr ../release/wavetank-site.zip .
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: release

  program:
    strategy:
      matrix:
        include:
          # The oldest image, so that the program runs with an older C library.
          - { os: ubuntu-22.04, name: linux-x86_64, file: wavetank }
          - { os: macos-14, name: macos-arm64, file: wavetank }
          - { os: windows-2022, name: windows-x86_64, file: wavetank.exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo install --locked --path . --root installed
      - name: Try it outside the checkout, and pack it
        run: |
          cp LICENSE-MIT LICENSE-APACHE installed/bin
          mkdir release && cd installed/bin
          ./${{ matrix.file }} lesson check votes
          tar -czf ../../release/wavetank-${{ matrix.name }}.tar.gz ./*
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
          path: release

  release:
    needs: [package, program]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          path: release
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "CHANGELOG.md says what has changed."
        env:
          GH_TOKEN: ${{ github.token }}
