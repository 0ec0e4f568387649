"""nginx in front of the members, as docs/operate/proxies.md configures it, with TLS on both sides."""

import signal

from credentials import Certificates
from ensemble import CLIENT_PORT
from hosts import OFFICE, VOTER_HOSTS
from run import Run, replace

ADDRESS = f"{OFFICE}:{CLIENT_PORT}"


class Proxy:
    """One nginx process."""

    def __init__(self, run: Run, certificates: Certificates) -> None:
        """Start nginx."""
        certificate, key = certificates.files("office")
        servers = " ".join(f"server {host.name}:{CLIENT_PORT};" for host in VOTER_HOSTS)
        paths = " ".join(f"{kind}_temp_path /run;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        configuration = f"""daemon off; pid /run/nginx.pid; error_log stderr; events {{}}
            http {{
                access_log off; {paths}
                upstream grove {{ {servers} }}
                server {{
                    listen {ADDRESS} ssl http2;
                    ssl_certificate {certificate};
                    ssl_certificate_key {key};
                    client_max_body_size 0;
                    location / {{
                        grpc_pass grpcs://grove;
                        grpc_connect_timeout 1s;
                    }}
                }}
            }}\n"""
        replace(run.directory / "nginx.conf", configuration)
        self._process = run.start("proxy", ["nginx", "-e", "stderr", "-c", run.directory / "nginx.conf"])

    def reload(self) -> None:
        """Reload the certificate. Open connections get GOAWAY."""
        self._process.send_signal(signal.SIGHUP)
