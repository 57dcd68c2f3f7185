from spool._runtime.error_text import stack_of


class ThrottledError(Exception):
    status_code = 429


def test_a_long_trace_keeps_each_cause_and_its_status() -> None:
    filler = "x" * 200_000
    outer = RuntimeError(filler)
    outer.__cause__ = ThrottledError(f"slow down {filler}")
    outer.__cause__.__context__ = KeyError(filler)
    stack = stack_of(outer)
    assert len(stack) < 131_072
    assert "ThrottledError: slow down" in stack
    assert stack.endswith("\n  status: 429\n")
