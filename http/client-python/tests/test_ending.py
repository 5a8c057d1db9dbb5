"""Endings that are peculiar to Python. The conformance suite has those that all languages share."""

import signal

import pytest
from test_fork import start

TERMINATE = "os.kill(os.getpid(), signal.SIGTERM); time.sleep(0.5)"


@pytest.mark.parametrize(
    ("program", "status", "report"),
    [
        ("pass", 0, "orderly"),
        ("os._exit(3)", 3, "failure"),
        ("sys.exit('no pool')", 1, "failure"),
        ("raise SystemExit(2)", 2, "unknown"),
        ("try: sys.exit(2)\nexcept SystemExit: pass", 0, "orderly"),
        ("with client: 1 / 0", 1, "failure"),
        ("with client: pass", 0, "orderly"),
        ("try: raise KeyboardInterrupt\nexcept KeyboardInterrupt: sys.exit(1)", 1, "orderly"),
        (TERMINATE, -signal.SIGTERM, "orderly"),
        (f"signal.signal(signal.SIGTERM, lambda *_: sys.exit(1)); {TERMINATE}", 1, "orderly"),
        ("assert signal.getsignal(signal.SIGTERM) is signal.SIG_DFL", 0, "orderly"),
        (f"old = signal.signal(signal.SIGTERM, lambda *_: callable(old) or sys.exit(7)); {TERMINATE}", 7, "orderly"),
        ("class App: end = sys.exit\nApp().end(4)", 4, "failure"),
        ("import pickle; pickle.dumps([sys.exit, os._exit])", 0, "orderly"),
    ],
)
def test_a_canary_reports_its_ending_and_keeps_its_status(node, program, status, report):
    node.publish({"db.pool": 30}, stable=False)
    with start(node, f"client.bind('orders')\n{program}") as process:
        assert process.wait() == status
    assert ("failure" if node.said("rejected") else node.said("leaving")[-1].get("Parley-Ending", "unknown")) == report


def test_a_file_that_the_program_leaves_open_is_flushed(node):
    with start(node, "client.bind('orders'); file = open(os.dup(1), 'w'); file.write('last words')") as process:
        assert process.stdout.read() == "last words"


def test_outside_a_rollout_sigterm_ends_a_program_that_is_busy_in_native_code(node):
    program = """
        import hashlib
        client.bind("orders")
        threading.Timer(0.2, os.kill, [os.getpid(), signal.SIGTERM]).start()
        hashlib.pbkdf2_hmac("sha256", b"", b"", 2**31 - 1)
        """
    with start(node, program) as process:
        assert process.wait() == -signal.SIGTERM
