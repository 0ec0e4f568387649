"""As much of the API of Kubernetes as Helm asks for when it renders a chart."""

import json
import os
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

# Group and version, plural, and whether it belongs to a namespace.
KINDS = {
    "Secret": ("v1", "secrets", True),
    "ConfigMap": ("v1", "configmaps", True),
    "Pod": ("v1", "pods", True),
    "PersistentVolumeClaim": ("v1", "persistentvolumeclaims", True),
    "Namespace": ("v1", "namespaces", False),
    "ServiceAccount": ("v1", "serviceaccounts", True),
    "StatefulSet": ("apps/v1", "statefulsets", True),
    "Service": ("v1", "services", True),
    "NetworkPolicy": ("networking.k8s.io/v1", "networkpolicies", True),
    "PodDisruptionBudget": ("policy/v1", "poddisruptionbudgets", True),
    "Job": ("batch/v1", "jobs", True),
    "CronJob": ("batch/v1", "cronjobs", True),
    "Certificate": ("cert-manager.io/v1", "certificates", True),
    "StorageClass": ("storage.k8s.io/v1", "storageclasses", False),
}
VERSIONS = sorted({version for version, _, _ in KINDS.values()})
ALWAYS: list[dict[str, Any]] = [
    {"kind": "ServiceAccount", "metadata": {"name": "default"}},
    {"kind": "Namespace", "metadata": {"name": "kube-system"}},
    {"kind": "StorageClass", "metadata": {"name": "standard"}},
]


def folder(version: str) -> str:
    """The path of a group and version."""
    return f"/apis/{version}" if "/" in version else f"/api/{version}"


def answers(objects: list[dict[str, Any]]) -> dict[str, object]:
    """What each path gives."""
    groups = [
        {
            "name": version.removesuffix("/v1"),
            "versions": [{"groupVersion": version, "version": "v1"}],
            "preferredVersion": {"groupVersion": version, "version": "v1"},
        }
        for version in VERSIONS
        if "/" in version
    ]
    paths: dict[str, object] = {
        "/version": {"major": "1", "minor": "30", "gitVersion": "v1.30.0"},
        "/api": {"kind": "APIVersions", "versions": ["v1"]},
        "/apis": {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups},
    }
    for version in VERSIONS:
        paths[folder(version)] = {
            "kind": "APIResourceList",
            "apiVersion": "v1",
            "groupVersion": version,
            "resources": [
                {"name": plural, "singularName": "", "kind": kind, "namespaced": namespaced, "verbs": ["get", "list"]}
                for kind, (of, plural, namespaced) in KINDS.items()
                if of == version
            ],
        }
    for kind, (version, plural, namespaced) in KINDS.items():
        items = [{"apiVersion": version, **item} for item in objects if item["kind"] == kind]
        path = folder(version) + ("/namespaces/here/" if namespaced else "/") + plural
        paths[path] = {"kind": kind + "List", "apiVersion": version, "metadata": {}, "items": items}
        paths.update({f"{path}/{item['metadata']['name']}": item for item in items})
    return paths


class Cluster:
    """Serves objects of the namespace `here` until it is closed."""

    def __init__(self, config: Path) -> None:
        """Starts, and writes the file by which Helm finds it."""
        self.paths: dict[str, object] = {}
        cluster = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                found = cluster.paths.get(self.path.split("?")[0])
                body = json.dumps(
                    found
                    or {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}
                ).encode()
                self.send_response(200 if found else 404)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: object) -> None:
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        with open(config, "w") as out:
            json.dump(
                {
                    "apiVersion": "v1",
                    "kind": "Config",
                    "current-context": "it",
                    "clusters": [{"name": "it", "cluster": {"server": f"http://127.0.0.1:{self.server.server_port}"}}],
                    "contexts": [{"name": "it", "context": {"cluster": "it", "user": ""}}],
                },
                out,
            )
        self.environment = {
            **os.environ,
            "KUBECONFIG": str(config),
            "HOME": os.path.dirname(config),
            "NO_PROXY": "127.0.0.1",
        }

    def holds(self, objects: list[dict[str, Any]]) -> None:
        """Replaces all objects but those that each cluster has."""
        self.paths = answers(ALWAYS + objects)

    def close(self) -> None:
        """Stops."""
        self.server.shutdown()
        self.server.server_close()
