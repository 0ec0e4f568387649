name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
defaults:
  run:
    shell: bash
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # The container must be privileged, because the release scripts create namespaces and mounts.
      options: --init --privileged --volume /dev:/dev
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Compare the tag with the version
        run: source deploy/release/common.sh && [[ "$GITHUB_REF_NAME" == "v$version" ]]
      - name: Install the tools
        run: |
          bash .ci/packages bubblewrap gh iproute2 jq pigz qemu-user-static systemd umoci
          bash .ci/helm
          echo "$PWD/deploy/target/kubectl/helm" >>"$GITHUB_PATH"
      - name: Import the signing key
        if: vars.RELEASE_SIGNING_KEY != ''
        env:
          SECRET_KEY: ${{ secrets.RELEASE_SECRET_KEY }}
        run: gpg --batch --import <<<"$SECRET_KEY"
      - name: Build and check
        env:
          RELEASE_MAINTAINER: ${{ vars.RELEASE_MAINTAINER }}
          RELEASE_SIGNING_KEY: ${{ vars.RELEASE_SIGNING_KEY }}
        run: deploy/release/build && deploy/release/check
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --notes "See CHANGELOG.md." target/release/*
