# Written by 'grove certs'. Apply it with: grove apply -f policy.yaml
access:
  # Every request needs a grant from one of the caller's roles.
  closed: [/]
  # This user is for the console. It cannot log in until 'grove user rotate admin' prints its secret.
  users: [admin]
  roles:
    admins:
      members: ["x509:CN=admin", "user:admin"]
      grants: {/: rwcda}
