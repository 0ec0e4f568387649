# shellcheck shell=bash
# Shared functions for the setup and cleanup scripts of the pages about migrating from ZooKeeper.
set -euo pipefail

# Prints the ZooKeeper connection string for the three machines whose names start with $1 (zk or grove).
servers() {
  echo "$1-1.example:2181,$1-2.example:2181,$1-3.example:2181"
}

# Checks that the servers whose names start with $1 (zk or grove) have the clients' writes, and prints the clients'
# sessions.
check_clients() {
  on workstation "python3 /opt/clients/check.py $(servers "$1") /tmp/*.writes"
}
