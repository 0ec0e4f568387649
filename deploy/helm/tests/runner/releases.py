"""The chart of the last release."""

from pathlib import Path

from runner.basics import CHECKOUT, run


def released_chart(directory: Path) -> Path:
    """Extract the chart from Git history."""
    commit = (CHECKOUT / "deploy/release/commits").read_text().strip()
    archive, files = directory / "released.tar", directory / "released"
    files.mkdir(exist_ok=True)
    run("git", "-C", CHECKOUT, "archive", "-o", archive, commit, "deploy/helm/grove")
    run("tar", "-xf", archive, "-C", files)
    return files / "deploy/helm/grove"
