name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - run: ./verify
  ci:
    uses: ./.github/workflows/debian.yml
  archives:
    uses: ./.github/workflows/archives.yml
