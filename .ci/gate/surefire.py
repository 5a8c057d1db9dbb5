"""Counts the tests in Surefire's reports."""

from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree


@dataclass
class TestResults:
    passed: int = 0
    failures: list[str] = field(default_factory=list)
    seconds_by_class: dict[str, float] = field(default_factory=dict)


def read_reports(checkout: Path, since: float) -> TestResults:
    """Reads the reports that were written after a time. A skipped test has shown nothing, so it counts as failed."""
    results = TestResults()
    for modules in ("*", "http/*"):
        for report in checkout.glob(f"{modules}/target/surefire-reports/TEST-*.xml"):
            if report.stat().st_mtime >= since:
                add_report(report, results)
    return results


def add_report(report: Path, results: TestResults) -> None:
    try:
        suite = ElementTree.parse(report).getroot()
    except ElementTree.ParseError as error:
        results.failures.append(f"{report.name} is unreadable: {error}")
        return
    # The class's time includes its fixtures, which the times of its tests leave out.
    results.seconds_by_class[report.stem.removeprefix("TEST-")] = float(suite.get("time", "0").replace(",", ""))
    for test in suite.iter("testcase"):
        problem = next((child for child in test if child.tag in ("failure", "error", "skipped")), None)
        if problem is None:
            results.passed += 1
        else:
            cause = f"{problem.get('type', problem.tag)}: {problem.get('message', '')}"
            results.failures.append(f"{test.get('classname')}.{test.get('name')}: {cause[:500]}")
