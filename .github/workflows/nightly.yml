name: Nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    # GitHub's own runners end a job after six hours.
    runs-on: ${{ vars.NIGHTLY_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 1200
    container:
      image: debian:12
      # Stages create namespaces and mount loop devices.
      options: --init --privileged --volume /dev:/dev
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: bash .ci/run all
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: target/ci/*.log
