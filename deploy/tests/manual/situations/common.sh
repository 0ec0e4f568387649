# shellcheck shell=bash disable=SC2034 # for the situations
# A situation is what a task page finds when it begins. Clients that it leaves running get SIGINT after the page.
set -euo pipefail

as_billing='--servers grove-1.example:4101 --tls-ca grove-certs/ca.crt --auth-file secrets/billing.auth'
