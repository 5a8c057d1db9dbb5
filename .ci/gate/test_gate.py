import contextlib
import fnmatch
import io
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from history import read_history
from main import CHECKOUT, report
from plan import ROTATION, History, Step, When, choose, phases, with_needs
from runner import Runner
from steps import table

STEPS = table(repetitions=False)
TRIALS = {step.name for step in STEPS if step.when is When.TRIAL}
COMMITS = [f"{number:040x}" for number in range(ROTATION)]


class TableTest(unittest.TestCase):
    def test_every_input_matches_a_file(self):
        paths = []
        for directory, children, files in os.walk(CHECKOUT):
            children[:] = set(children) - {".git", "target", "node_modules"}
            paths += [os.path.relpath(f"{directory}/{file}", CHECKOUT) for file in files]
        self.assertEqual([], [pattern for step in STEPS for pattern in step.inputs if not fnmatch.filter(paths, pattern)])

    def test_every_directory_of_a_trial_has_a_step(self):
        self.assertLessEqual({script.parent.name for script in CHECKOUT.glob(".ci/trials/*/try")}, {step.name for step in STEPS})

    def test_a_step_follows_its_needs(self):
        for steps in (STEPS, table(repetitions=True)):
            for position, step in enumerate(steps):
                self.assertLessEqual(set(step.needs), {earlier.name for earlier in steps[:position]})

    def test_nothing_runs_beside_the_stalls(self):
        for steps in (STEPS, table(repetitions=True)):
            self.assertEqual([1], [len(lanes) for lanes in phases(steps) for lane in lanes for step in lane if step.name == "stalls"])


class SelectionTest(unittest.TestCase):
    def test_the_steps_that_protect_data_always_run(self):
        for commit in COMMITS:
            self.assertLessEqual({"lint", "tests", "extended", "suite", "stalls"}, set(choose(STEPS, History(commit, []))))

    def test_one_rotation_runs_each_trial_once(self):
        self.assertCountEqual(TRIALS, [name for commit in COMMITS for name in choose(STEPS, History(commit, [])) if name in TRIALS])

    def test_a_change_selects_the_trials_that_declare_it(self):
        for path, expected in {
            "docker/chart/values.yaml": {"chart", "kubelet"},
            ".ci/trials/company/try": {"company"},
            "http/client-go/go.mod": {"libraries"},
            "store/src/main/java/dev/parley/store/chat/ChatId.java": set(),
            "pom.xml": TRIALS,
        }.items():
            self.assertEqual(expected, TRIALS.intersection(*(choose(STEPS, History(commit, [path])) for commit in COMMITS)))

    def test_every_trial_runs_without_a_history(self):
        self.assertLessEqual(TRIALS, set(choose(STEPS, None)))

    def test_the_needs_of_a_need_run_too(self):
        self.assertEqual({"company", "program", "jars", "maven"}, set(with_needs(STEPS, {"company": "requested"})))


class CheckoutTest(unittest.TestCase):
    def setUp(self):
        self.checkout = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def commit(self, file, hour):
        script = f"git init -q && touch {file} && git add . && git -c user.name=test -c user.email=test@example.com commit -qm test"
        subprocess.run(
            script, shell=True, check=True, cwd=self.checkout, env={**os.environ, "GIT_COMMITTER_DATE": f"2020-01-01T{hour}:00:00Z"}
        )

    def gate(self, *steps):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            code = report(Runner(self.checkout).run(steps), "kubelet")
        *_, not_run, totals = output.getvalue().splitlines()
        self.assertEqual("not run: kubelet", not_run)
        return code, totals

    def test_recent_changes_are_counted_back_from_the_last_commit(self):
        self.commit("old", 10)
        self.assertIsNone(read_history(self.checkout, None))
        self.commit("recent", 18)
        self.commit("last", 20)
        (self.checkout / "untracked").touch()
        self.assertCountEqual(["recent", "last", "untracked"], read_history(self.checkout, None).changed_paths)
        self.assertCountEqual(["last", "untracked"], read_history(self.checkout, "HEAD~").changed_paths)

    def test_lanes_run_side_by_side_and_phases_in_order(self):
        os.mkfifo(self.checkout / "pipe")
        result = self.gate(
            Step("read", When.ALWAYS, "first", "a", 1, "cat pipe >copy"),
            Step("write", When.ALWAYS, "first", "b", 1, "echo hello >pipe"),
            Step("check", When.ALWAYS, "second", "c", 1, "grep hello copy"),
        )
        self.assertEqual((0, "3 passed, 0 failed"), result)

    def test_a_failure_fails_the_gate_and_later_steps_still_run(self):
        for command in ("false | cat", "kill -KILL $$"):
            result = self.gate(Step("bad", When.ALWAYS, "one", "a", 1, command), Step("good", When.ALWAYS, "one", "a", 1, "true"))
            self.assertEqual((1, "1 passed, 1 failed"), result)

    def test_maven_passes_only_if_tests_ran_and_all_of_them_passed(self):
        reports = self.checkout / "store/target/surefire-reports"
        reports.mkdir(parents=True)
        for cases, expected in {
            "<testcase/><testcase/>": (0, "3 passed, 0 failed"),
            "<testcase/><testcase><skipped/></testcase>": (1, "1 passed, 2 failed"),
            "<testcase/><testcase><failure/></testcase>": (1, "1 passed, 2 failed"),
            "<testcase": (1, "0 passed, 2 failed"),
            "": (1, "0 passed, 2 failed"),
        }.items():
            command = f"echo '<testsuite>{cases}</testsuite>' >{reports}/TEST-a.xml"
            self.assertEqual(expected, self.gate(Step("tests", When.ALWAYS, "one", "a", 1, command, has_surefire_reports=True)))
