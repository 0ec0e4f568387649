name: Set up
description: Installs the toolchains in a Debian 12 container. Each stage installs what else it needs.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get install -y --no-install-recommends bzip2 curl gcc gnupg libc6-dev maven procps unzip
        # Maven reads the home directory from /etc/passwd, while scripts use HOME, which GitHub changes in container
        # jobs. The link makes both use the same Maven repository.
        mkdir -p /root/.m2 && ln -s /root/.m2 "$HOME/.m2"
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
        overwrite-settings: false
    - shell: bash
      run: |
        maven="$(bash .ci/maven "$RUNNER_TEMP/maven")"
        echo "$maven/bin" >>"$GITHUB_PATH"
    - uses: actions/setup-go@v6
      with:
        go-version: "1.27"
        cache: false
    - shell: bash
      run: printf 'GOTOOLCHAIN=auto\nLANG=C.UTF-8\n' >>"$GITHUB_ENV"
    - uses: actions/setup-node@v7
      with:
        node-version: "26"
        package-manager-cache: false
    - uses: dtolnay/rust-toolchain@master
      with:
        toolchain: "1.100"
        components: clippy, rustfmt
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # The Python builds of actions/setup-python need a newer C library than Debian 12 has.
    - shell: bash
      run: |
        micromamba create --yes --quiet --prefix "$RUNNER_TEMP/python" --channel conda-forge "python=$(<.python-version)"
        echo "$RUNNER_TEMP/python/bin" >>"$GITHUB_PATH"
