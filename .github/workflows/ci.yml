name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # The container must be privileged, because stages create namespaces and mount loop devices.
      options: --init --privileged --volume /dev:/dev
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: target/ci/*.log
  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - name: Install Maven
        run: |
          maven="$(bash .ci/maven "$RUNNER_TEMP/maven")"
          echo "$maven/bin" >>"$GITHUB_PATH"
      - name: Prefer the system's bash and tools to Homebrew's
        run: printf '/bin\n/usr/bin\n' >>"$GITHUB_PATH"
      - run: deploy/grove demo
      - run: mvn -B verify -Dit.included=DemoIT,WorkstationIT
  windows:
    runs-on: windows-2025
    timeout-minutes: 90
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - name: Install Maven
        shell: bash
        run: |
          maven="$(bash .ci/maven "$RUNNER_TEMP/maven")"
          cygpath --windows "$maven/bin" >>"$GITHUB_PATH"
      - run: mvn -B verify
      - run: deploy\grove.cmd --version
