# shellcheck shell=bash
# Shared functions for testing the manual's pages about migrating from ZooKeeper. The scripts in ../situations and
# ../cleanups use them before and after the commands of a page.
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
