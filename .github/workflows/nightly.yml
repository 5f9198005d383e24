# The long tests, and a fuzzing campaign over new seeds (docs/campaigns.md).
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # In parts, because GitHub ends a job after six hours.
  long:
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: native
            only: native
          - name: slow
            only: slow
          - name: wasm-journeys-trunk
            only: wasm,wasm-commands,journeys,trunk
          - name: package
            only: package
          - name: page
            only: page
          - name: peers
            only: peers
            # The job engines that run the examples of docs/campaigns.md.
            packages: parallel rsync openssh-server slurm-wlm
    uses: ./.github/workflows/xtask.yml
    with:
      name: long-${{ matrix.name }}
      arguments: test --long --only ${{ matrix.only }}
      all-browsers: ${{ matrix.only == 'page' }}
      packages: ${{ matrix.packages || '' }}
      seed: ${{ github.run_id }}
      minutes: 360

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      RUSTUP_TOOLCHAIN: 1.100.1 # as in xtask.yml
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo build --locked --release --features cli --bin wavetank
      - uses: actions/upload-artifact@v7
        with:
          name: wavetank
          path: target/release/wavetank
          overwrite: true

  fuzz:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: wavetank
      # Without --seeds, each shard starts at a random seed. Finds fail the merge, which also shrinks them.
      - name: Fuzz
        run: |
          chmod +x wavetank
          ./wavetank fuzz --budget 55m --plan all --shard ${{ matrix.shard }}/8 --out-dir campaign --canary --finds-ok
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: campaign
          overwrite: true

  merge:
    needs: [build, fuzz]
    # A shard that failed must not hide what the others found.
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: wavetank
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: campaign
          merge-multiple: true
      - name: Merge, and fail if something was found
        run: |
          chmod +x wavetank
          ./wavetank merge campaign
      - name: Keep the finds
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: finds
          path: campaign
          overwrite: true
