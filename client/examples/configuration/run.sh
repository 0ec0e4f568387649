#!/usr/bin/env bash
# Runs the live configuration example, in which three applications share a configuration and an operator changes it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if [[ -z "${EXAMPLE_FOLDER:-}" ]]; then
  exec ../with-ensemble "$PWD/run.sh"
fi

java LiveConfiguration.java
