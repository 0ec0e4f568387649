"""Runs the chart without a cluster: plays Helm, the controllers and the kubelet for what `helm template` renders."""
