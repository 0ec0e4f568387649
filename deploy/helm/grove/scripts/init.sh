# Until the ConfigMap records an installation, this pod may be part of the first one, and may create the ensemble. The
# record outlives the volumes, so pods that have lost them wait. The loop runs in the background, because a member with
# data must be able to start while the Kubernetes API is unavailable.
if [[ -n "${INIT_CONFIG_MAP:-}" && -z "${INITIALIZED:-}" ]]; then
  pause=2
  until pod_command pod-init "--config-map=$INIT_CONFIG_MAP" --data=/var/lib/grove/data; do
    sleep "$pause"
    ((pause > 1000)) || pause=$((pause * 2))
  done &
fi
