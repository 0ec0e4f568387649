#!/usr/bin/env bash
# Runs the workers example: it starts three worker processes and kills one of them, and a monitor detects the loss.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if [[ -z "${EXAMPLE_FOLDER:-}" ]]; then
  exec ../with-ensemble "$PWD/run.sh"
fi

javac -d "$EXAMPLE_FOLDER/classes" Workers.java
export CLASSPATH="$EXAMPLE_FOLDER/classes:$CLASSPATH"
java Workers
