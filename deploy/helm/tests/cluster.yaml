# What the chart does where it sees a cluster. `has` are objects of the cluster besides those that each one has, `gives` is
# a part of what an upgrade renders.
- set: storage.class=fast
  says: "storage.class is fast, but the cluster has no such storage class. It has: standard."
- set: storage.class=standard
- set: superuser.secret=root
  says: superuser.secret is root, but namespace here has no such secret
- set: tls.secret=half
  has: [{kind: Secret, metadata: {name: half}, data: {tls.crt: "", tls.key: ""}}]
  says: The secret half, named by tls.secret, has no key ca.crt
- set: superuser.secret=root
  namespace: new
  says: superuser.secret is root, but namespace new has no such secret
- set: replicas=3
  namespace: new
- set: image.pullSecrets={registry}
  says: image.pullSecrets is registry, but namespace here has no such secret
- set: restore.from=old/a.grove
  says: restore.from names the claim old, but namespace here has no such claim
- set: restore.from=old/a.grove
  has: [{kind: PersistentVolumeClaim, metadata: {name: old}}]
- set: backup.schedule=@daily,backup.claim=old
  says: backup.claim names the claim old, but namespace here has no such claim

- set: heap=256m
  has: [&own {kind: Secret, metadata: {name: grove-certificate}, data: {ca.crt: b2xk, tls.crt: b2xk, tls.key: b2xk}}]
  gives: "tls.key: b2xk\n"
- set: tls.hosts={grove.example.com}
  has: [*own]
  says: tls.hosts has changed, but the certificate in the secret grove-certificate is made only once

- set: replicas=3,changeMembers=false
  has: [&five {kind: StatefulSet, metadata: {name: grove}, spec: &spec {replicas: 5, volumeClaimTemplates: &claims
    [{spec: {resources: {requests: {storage: 10Gi}}}}], template: {spec: {volumes: []}}}}]
  says: kubectl exec -n here grove-0 -- grove members remove grove-4
- set: replicas=3,changeMembers=false
  has:
    - *five
    - {kind: Pod, metadata: {name: grove-4}, status: {containerStatuses: [{state: {terminated: {exitCode: 6}}}]}}
    - {kind: Pod, metadata: {name: grove-3}, status: {containerStatuses: [{state: {running: {}}}]}}
  says: replicas is 3, but grove-3 may still belong to the ensemble of 5
- set: replicas=3,changeMembers=false
  has:
    - *five
    - {kind: Pod, metadata: {name: grove-4}, status: {containerStatuses: [{state: {terminated: {exitCode: 6}}}]}}
    - {kind: Pod, metadata: {name: grove-3}, status: {containerStatuses: [
        {state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 6}}}]}}
  notes: kubectl delete pvc -n here data-grove-3
# It was removed once, and has been added again.
- set: replicas=3,changeMembers=false
  has:
    - *five
    - {kind: Pod, metadata: {name: grove-4}, status: {containerStatuses: [{state: {terminated: {exitCode: 6}}}]}}
    - {kind: Pod, metadata: {name: grove-3}, status: {containerStatuses: [
        {ready: true, state: {running: {}}, lastState: {terminated: {exitCode: 6}}}]}}
  says: replicas is 3, but grove-3 may still belong to the ensemble of 5
- set: replicas=5
  has: [{kind: StatefulSet, metadata: {name: grove}, spec: {<<: *spec, replicas: 3}}]
  notes: kubectl exec -n here grove-0 -- grove members add grove-4.grove-members.here.svc:4102 --promote
- set: replicas=3
  has: [*five]
  gives: "value: grove-4 grove-3\n"
- set: replicas=5
  has:
    - {kind: StatefulSet, metadata: {name: grove}, spec: {<<: *spec, replicas: 3}}
    - &one {kind: Pod, metadata: {name: grove-1}, status: &ready {containerStatuses: [{ready: true}]}}
    - &two {kind: Pod, metadata: {name: grove-2}, status: *ready}
  gives: "value: grove-3=grove-3.grove-members.$(POD_NAMESPACE).svc:4101:4102:4103 grove-4="
- set: replicas=5,heap=256m
  has: [*five, *one, *two, {kind: Pod, metadata: {name: grove-3}, status: {phase: Pending}}]
  gives: "value: grove-3=grove-3.grove-members.$(POD_NAMESPACE).svc:4101:4102:4103 grove-4="

- set: storage.size=20Gi,replicas=5
  has: [*five]
  says: storage.size is 20Gi, but the volumes were made with 10Gi
- set: replicas=5,tls.issuer=authority
  has: &plain
    - {kind: ConfigMap, metadata: {name: grove-abc}, data: {grove.properties: "cluster=grove\n"}}
    - {kind: StatefulSet, metadata: {name: grove}, spec: {<<: *spec, template: {spec: {volumes: [
        {name: config, configMap: {name: grove-abc}}]}}}}
  says: TLS between members can't go from plain to required in one step
- set: replicas=5,tls.issuer=authority,tls.members=accept
  has: *plain
- set: replicas=3,tls.members=accept
  upgrade: true
  has: *plain
  says: One upgrade can't both lower replicas and change TLS for clients
- set: replicas=5,tls.enabled=false
  has: &secure
    - {kind: StatefulSet, metadata: {name: grove}, spec: {<<: *spec, template: {
        metadata: {annotations: {grove.io/settings: "peer.tls.mode=required\n"}},
        spec: {volumes: [{name: tls, secret: {secretName: grove-certificate}}]}}}}
  says: TLS between members can't go from required to plain in one step
- set: replicas=5,tls.issuer=authority
  has: *secure
  says: The certificate can't change from the secret grove-certificate to grove-tls while members use it
