# shellcheck shell=bash
# What the situation and the checks of the pages about ZooKeeper share.
set -euo pipefail

# Prints the client addresses of the machines with this prefix.
servers() {
  echo "$1-1.example:2181,$1-2.example:2181,$1-3.example:2181"
}

# Checks the clients' writes against the machines with this prefix, and prints the clients' sessions.
check_clients() {
  on workstation "python3 /opt/clients/check.py $(servers "$1") /tmp/*.writes"
}
