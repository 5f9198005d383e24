# One `cargo xtask` command on a fresh runner. The other workflows call this, so that all their jobs are set up alike.
name: xtask

on:
  workflow_call:
    inputs:
      name:
        description: Names the job and its cache; no commas
        type: string
        required: true
      arguments:
        description: What follows `cargo xtask`
        type: string
        required: true
      all-browsers:
        description: Test in Firefox and WebKit too, and fail if one is missing
        type: boolean
        default: false
      packages:
        description: Ubuntu packages to install
        type: string
        default: ""
      keep-page:
        description: Upload dist/ for GitHub Pages
        type: boolean
        default: false
      keep-release:
        description: Upload dist/ and the npm package, packed, as the artifact `package`
        type: boolean
        default: false
      seed:
        description: The seed of property and fuzz tests, in place of the fixed one
        type: string
        default: ""
      minutes:
        description: Time limit
        type: number
        default: 90

permissions:
  contents: read

env:
  CI: "true"
  RUSTUP_TOOLCHAIN: 1.100.1 # as in nightly.yml and release.yml

jobs:
  xtask:
    name: ${{ inputs.name }}
    # Pinned, because the names of packages and the installed browsers depend on the image.
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cache/trunk
            ~/.cache/wavetank
          key: ${{ inputs.name }}-${{ hashFiles('Cargo.lock', 'Trunk.toml', 'xtask/src/**') }}
      # xtask installs system packages only as root. Chrome, chromedriver and Firefox come with the image.
      - name: Install WebKit
        if: inputs.all-browsers
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb fonts-dejavu-core
          # WebKit's sandbox needs user namespaces, which Ubuntu restricts.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          echo WAVETANK_BROWSERS=all >> "$GITHUB_ENV"
      - name: Install packages
        if: inputs.packages != ''
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends ${{ inputs.packages }}
      # For prebuilt Trunk, mdBook and wasm-opt, and the outside programs of the long tests.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Vary the seed
        if: inputs.seed != ''
        run: echo "PROPTEST_RNG_SEED=${{ inputs.seed }}" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: cargo xtask ${{ inputs.arguments }}
      # The tests have just driven this very folder. All its paths are relative, so it works under any sub-path.
      - name: Keep the page
        if: inputs.keep-page
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - name: Pack the tested site and package
        if: inputs.keep-release
        run: |
          mkdir release
          mv "$(npm pack --silent ./target/npm/wavetank)" release/wavetank.tgz
          cd dist && zip -qr ../release/wavetank-site.zip .
      - if: inputs.keep-release
        uses: actions/upload-artifact@v7
        with:
          name: package
          path: release
          overwrite: true
