# shellcheck shell=bash disable=SC2034 # the scripts that source this file use the variable
# Shared definitions for the situation scripts. Each of them sets up the state that the page of the same name starts
# from. Clients that a script leaves running receive SIGINT after the page has finished.
set -euo pipefail

as_billing='--servers grove-1.example:4101 --tls-ca grove-certs/ca.crt --auth-file secrets/billing.auth'
