"""Asks git what has changed recently."""

import subprocess
from pathlib import Path

from plan import History

# A clone does not know which of its commits are new, so this period stands for one piece of work.
RECENT_HOURS = 6


def read_history(checkout: Path, since: str | None) -> History | None:
    """Returns the changes after a commit, including uncommitted changes, or None if git lacks that commit.

    The default period ends at the date of HEAD and not at the present, so that a later run selects the same steps.
    """

    def git(*arguments: str) -> str:
        return subprocess.check_output(["git", *arguments], cwd=checkout, text=True, stderr=subprocess.DEVNULL).strip()

    try:
        commit, date = git("log", "-1", "--format=%H %ct").split()
        base = since or git("rev-list", "-1", "--first-parent", f"--min-age={int(date) - RECENT_HOURS * 3600}", "HEAD")
        paths = git("diff", "-z", "--name-only", "--no-renames", base, "--") + git("ls-files", "-z", "--others", "--exclude-standard")
    except (OSError, subprocess.CalledProcessError):
        return None
    return History(commit, [path for path in paths.split("\0") if path])
