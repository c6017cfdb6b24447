# Builds the files of a release once, and tries each archive on its platform.
name: Archives
on:
  workflow_call:
    inputs:
      tag:
        type: string
        default: v0.0.0
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - env:
          TAG: ${{ inputs.tag }}
        run: .ci/release "${TAG#v}" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          compression-level: 0
          retention-days: 3
  smoke:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-latest, archive: linux-x86_64.tar.gz }
          - { runner: ubuntu-24.04-arm, archive: linux-aarch64.tar.gz }
          - { runner: macos-latest, archive: macos-aarch64.tar.gz }
          - { runner: macos-15-intel, archive: macos-x86_64.tar.gz }
          - { runner: windows-latest, archive: windows-x86_64.zip }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: .ci
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          java-package: jre
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - shell: bash
        run: .ci/smoke release/revtree-*-${{ matrix.archive }}
