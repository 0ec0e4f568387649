name: Nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    # This job needs a self-hosted runner, because GitHub-hosted runners cancel a job after six hours.
    runs-on: ${{ vars.NIGHTLY_RUNNER }}
    timeout-minutes: 1200
    container:
      image: debian:12
      # The container must be privileged, because stages create namespaces and mount loop devices. /tmp is a volume,
      # because the writable layer of an overlay mount cannot be on the container's own overlay file system.
      options: --init --privileged --volume /dev:/dev --volume /tmp
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: bash .ci/run all
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: target/ci/*.log
