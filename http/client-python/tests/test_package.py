import re
from pathlib import Path

LIBRARY = Path(__file__).parents[1]


def test_an_installation_from_git_has_the_version_of_the_project():
    version = re.search(r"^  <version>(.*)</version>", (LIBRARY / "../../pom.xml").read_text(), re.MULTILINE)[1]
    assert f'\nversion = "{version.replace("-SNAPSHOT", ".dev0")}"\n' in (LIBRARY / "pyproject.toml").read_text()
