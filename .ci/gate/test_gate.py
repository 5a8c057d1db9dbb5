import contextlib
import io
import os
import re
import tempfile
import unittest
from pathlib import Path

from main import CHECKOUT, committed_shift, report
from plan import Step, When, choose, phases, with_needs
from runner import Runner
from steps import BESIDE_THE_SUITE, SHIFTS, table

STEPS = table(repetitions=False, shift=1)


class TableTest(unittest.TestCase):
    def test_every_directory_of_a_trial_has_a_step(self):
        self.assertLessEqual({script.parent.name for script in CHECKOUT.glob(".ci/trials/*/try")}, {step.name for step in STEPS})

    def test_a_step_follows_its_needs(self):
        for steps in (STEPS, table(repetitions=True, shift=1)):
            for position, step in enumerate(steps):
                self.assertLessEqual(set(step.needs), {earlier.name for earlier in steps[:position]})

    def test_nothing_runs_beside_the_stalls(self):
        for steps in (STEPS, table(repetitions=True, shift=1)):
            self.assertEqual([1], [len(lanes) for lanes in phases(steps) for lane in lanes for step in lane if step.name == "stalls"])

    def test_the_suite_knows_the_trials_that_run_beside_it(self):
        phase = next(step.phase for step in STEPS if step.name == "suite")
        self.assertEqual(BESIDE_THE_SUITE, {step.name for step in STEPS if step.phase == phase and step.when is When.IN_SHIFTS})

    def test_convict_does_not_run_beside_the_suite(self):
        for steps in (STEPS, table(repetitions=True, shift=1)):
            self.assertEqual(1, len({step.lane for step in steps if step.name in ("convict", "suite")}))


class SelectionTest(unittest.TestCase):
    def test_the_steps_that_protect_data_always_run(self):
        for shift in SHIFTS.values():
            self.assertLessEqual({"lint", "extended", "suite", "secure", "stalls", "procedures"}, set(choose(STEPS, shift)))

    def test_every_shift_checks_the_libraries(self) -> None:
        for shift in SHIFTS.values():
            self.assertIn("library-checks", choose(STEPS, shift))

    def test_every_shift_runs_the_quick_tests_once(self) -> None:
        for shift in SHIFTS.values():
            self.assertEqual(1, len({"tests", "laptop"} & set(choose(STEPS, shift))))

    def test_each_trial_is_in_one_shift(self):
        trials = [step.name for step in STEPS if step.when is When.IN_SHIFTS and step.name != "tests"]
        self.assertCountEqual(trials, [name for shift in SHIFTS.values() for name in shift if name != "tests"])

    def test_the_tests_of_a_shift_run_in_that_shift_and_with_all(self) -> None:
        def excluded(repetitions: bool, shift: int) -> set[int]:
            command = next(step.command for step in table(repetitions, shift) if step.name == "extended")
            return {int(number) for number in re.findall(r"shift-(\d+)", command)}

        for shift in SHIFTS:
            self.assertEqual(set(SHIFTS) - {shift}, excluded(False, shift))
            self.assertEqual(set(), excluded(True, shift))

    def test_the_committed_shift_exists(self):
        self.assertIn(committed_shift(), SHIFTS)

    def test_the_needs_of_a_need_run_too(self):
        self.assertEqual({"company", "program", "jars", "maven"}, set(with_needs(STEPS, {"company": "requested"})))


class CheckoutTest(unittest.TestCase):
    def setUp(self):
        self.checkout = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def gate(self, *steps):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            code = report(Runner(self.checkout).run(steps), "kubelet")
        *_, not_run, totals = output.getvalue().splitlines()
        self.assertEqual("not run: kubelet", not_run)
        return code, totals

    def test_lanes_run_side_by_side_and_phases_in_order(self):
        os.mkfifo(self.checkout / "pipe")
        result = self.gate(
            Step("read", When.ALWAYS, "first", "a", 1, "cat pipe >copy"),
            Step("write", When.ALWAYS, "first", "b", 1, "echo hello >pipe"),
            Step("check", When.ALWAYS, "second", "c", 1, "grep hello copy"),
        )
        self.assertEqual((0, "3 passed, 0 failed"), result)

    def test_an_overlapping_step_runs_beside_the_next_phase_and_no_other(self):
        os.mkfifo(self.checkout / "pipe")
        result = self.gate(
            Step("read", When.ALWAYS, "first", "a", 1, "cat pipe >copy && sleep 0.5 && mv copy done", overlaps_next_phase=True),
            Step("write", When.ALWAYS, "second", "a", 1, "echo hello >pipe"),
            Step("check", When.ALWAYS, "third", "a", 1, "grep hello done"),
        )
        self.assertEqual((0, "3 passed, 0 failed"), result)

    def test_the_summary_names_the_twenty_slowest_classes(self):
        reports = "store/target/surefire-reports"
        write = f"echo \"<testsuite time='$n.2'><testcase/></testsuite>\" >{reports}/TEST-Class$n.xml"
        step = Step("tests", When.ALWAYS, "one", "a", 1, f"mkdir -p {reports}; for n in $(seq 25); do {write}; done", (), True)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            report(Runner(self.checkout).run([step]), "nothing")
        self.assertEqual([(str(n), str(n)) for n in range(25, 5, -1)], re.findall(r"(\d+) s  Class(\d+)", output.getvalue()))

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
