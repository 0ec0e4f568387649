name: Set up
description: Installs the toolchains in a Debian 12 container. Each stage installs what else it needs.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get install -y --no-install-recommends bzip2 curl gnupg maven openjdk-17-jdk-headless procps python3-venv unzip
        # Maven reads the home directory from /etc/passwd, while scripts use HOME, which GitHub changes in container
        # jobs. The link makes both use the same Maven repository.
        mkdir -p /root/.m2 && ln -s /root/.m2 "$HOME/.m2"
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - id: jdk25
      uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
        overwrite-settings: false
    - shell: bash
      env:
        JDK25: ${{ steps.jdk25.outputs.path }}
      run: |
        jdk17=/usr/lib/jvm/java-17-openjdk-amd64
        printf 'RELEASE_JDK=%s\nJAVA_HOME=%s\n' "$JDK25" "$jdk17" >>"$GITHUB_ENV"
        echo "$jdk17/bin" >>"$GITHUB_PATH"
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        cache: false
    - shell: bash
      run: printf 'GOTOOLCHAIN=auto\nLANG=C.UTF-8\n' >>"$GITHUB_ENV"
    - uses: actions/setup-node@v7
      with:
        node-version: "20"
        package-manager-cache: false
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
