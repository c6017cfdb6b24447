# Runs .ci/run on the bare Debian that it provisions. The container is privileged, because the script starts a Docker engine in it.
name: Debian
on:
  workflow_call:
    inputs:
      part:
        description: A part of the full tier; without it, the tier of every change runs.
        type: string
        default: ''
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
          init-shell: none
      - env:
          PART: ${{ inputs.part }}
        run: >-
          docker run --rm --init --privileged --shm-size 2g -v /var/lib/docker -e LANG=C.UTF-8
          -v "$JAVA_HOME:/opt/jdk:ro" -e JAVA_HOME=/opt/jdk -v "$(dirname "$(command -v node)")/..:/opt/node:ro" -v "$PWD:/revtree"
          -v "$RUNNER_TEMP/bin/micromamba:/usr/local/bin/micromamba:ro"
          -e PATH=/opt/jdk/bin:/opt/node/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
          -e GIT_CONFIG_COUNT=1 -e GIT_CONFIG_KEY_0=safe.directory -e GIT_CONFIG_VALUE_0=/revtree
          debian:12 /revtree/.ci/run ${PART:+--full "$PART"}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ inputs.part || 'ci' }}
          path: |
            target/ci
            **/target/verify.log
