"""The entry point and its command line."""

from __future__ import annotations

import argparse
import os
import sys
from pathlib import Path

from .host import _Host
from .interface import _ServerClass
from .member import _Member
from .prompt import _Prompt
from .protocol import _serve_protocol


def run(server_class: _ServerClass) -> None:
    """Runs the server under `wavetank test`, or with `--udp` as a member of a real cluster."""
    if not callable(server_class):
        sys.exit("run needs the class itself: run(Server).")
    options = _parse_options()
    if options.udp:
        _serve_udp(server_class, options)
    else:
        _serve_protocol(server_class)


def _parse_options() -> argparse.Namespace:
    program = os.path.basename(sys.argv[0])
    python = "python" if os.name == "nt" else "python3"
    usage = (
        f"To test this server:   wavetank test -- {python} {program}\n"
        f"To run a real cluster: {python} {program} --udp S1   (and S2 and S3, each in its own terminal)"
    )
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--udp", metavar="NAME", help="run as this member of a cluster on 127.0.0.1")
    parser.add_argument("--servers", type=int, default=3, help="the size of the cluster, 1 to 9 (default: 3)")
    parser.add_argument("--port", type=int, default=7000, help="S1 listens on PORT + 1, and so on (default: 7000)")
    parser.add_argument("--dir", type=Path, default=Path(), help="the folder for state files (default: .)")
    options = parser.parse_args()
    if not 1 <= options.servers <= 9:
        parser.error("--servers must be from 1 to 9")
    if not 0 <= options.port <= 65535 - options.servers:
        parser.error(f"--port must be from 0 to {65535 - options.servers}")
    options.addresses = {f"S{n}": ("127.0.0.1", options.port + n) for n in range(1, options.servers + 1)}
    if options.udp is not None and options.udp not in options.addresses:
        parser.error(f"--udp must be one of {', '.join(options.addresses)}")
    if options.udp is None and sys.stdin.isatty():
        parser.exit(2, usage + "\n")
    return options


def _serve_udp(server_class: _ServerClass, options: argparse.Namespace) -> None:
    host = _Host(server_class)
    try:
        greeting = host.greet(limit_ms=5000)
        if "error" in greeting:
            sys.exit(greeting["error"]["text"])
        member = _Member(host, options)
        member.serve(_Prompt(member).serve)
    except KeyboardInterrupt:
        print()
    except OSError as error:
        sys.exit(f"{options.udp} stopped: {error}")
    finally:
        host.watchdog.disable()
