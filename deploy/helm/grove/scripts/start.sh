grove=/opt/grove/bin/grove
# The chart's own certificate. The API is only needed while the secret is empty.
if [[ -n "${CERTIFICATE_SECRET:-}" ]]; then
  certificate=("$grove" pod-certificate --folder=/etc/grove-tls --account=/var/run/secrets/kubernetes.io/serviceaccount
    "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT")
  published="--config-map=$CERTIFICATE_CONFIG_MAP"
  if [[ ! -s /etc/grove-certificate/tls.key ]]; then
    "${certificate[@]}" "$published" "--secret=$CERTIFICATE_SECRET" "--hosts=$CERTIFICATE_HOSTS"
  else
    ln -sf /etc/grove-certificate/{ca.crt,tls.crt,tls.key} /etc/grove-tls
    if [[ "$(cat /etc/grove-connection/ca.crt 2>/dev/null)" != "$(cat /etc/grove-tls/ca.crt)" ]]; then
      "${certificate[@]}" "$published" || echo "the ConfigMap $CERTIFICATE_CONFIG_MAP has not received ca.crt"
    fi
  fi
fi
# No member starts on the folder of one that was removed, as after 5, 3 and 5 replicas again. It has to join with an
# empty folder. This is no init container, because a member may learn of its removal only when it runs again.
folder=/var/lib/grove/data
if grep -qsx state=removed "$folder/grove.member"; then
  rm -rf "$folder.removed"
  mv "$folder" "$folder.removed"
  echo "this member was removed: it starts with an empty folder, and its old one is $folder.removed"
fi
# After `kubectl scale`, the list lacks the new pods. Their entries differ from the first one only in the name.
if [[ ",$GROVE_MEMBERS" != *",$GROVE_MEMBER="* ]]; then
  first="${GROVE_MEMBERS%%,*}"
  export GROVE_MEMBERS="$GROVE_MEMBERS,$GROVE_MEMBER=$GROVE_MEMBER.${first#*.}"
fi
exec "$grove" "$@"
