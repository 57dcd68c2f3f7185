"""A worker finishes its tasks while its process ends."""

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from spool import NewTask

AT_EXIT = """
import asyncio, atexit, os, threading, spool

worker = spool.Worker(os.environ["QUEUE"])
started, exiting = threading.Event(), threading.Event()

@worker.default_handler
async def handle(task):
    started.set()
    while not exiting.is_set():
        await asyncio.sleep(0.01)
    # The client has no connection yet, so it has to resolve the name.
    await spool.AsyncClient().put_queue(task.queue)
    return await asyncio.to_thread(str, "done")

atexit.register(lambda: print(worker.stop(), worker.problem))
atexit.register(exiting.set)
worker.start()
started.wait()
"""


@pytest.fixture
def start(tmp_path, access, queue):
    variables = {
        "SPOOL_URL": access["url"].replace("127.0.0.1", "localhost"),
        "SPOOL_API_KEY": access["api_key"],
        "QUEUE": queue,
    }
    return lambda *arguments: subprocess.Popen(
        [sys.executable, *arguments],
        cwd=tmp_path,
        env=os.environ | variables,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
    )


def test_atexit_stops_a_worker_whose_url_has_a_host_name(start, client, queue):
    task = client.enqueue(queue, NewTask(0))
    assert start("-c", AT_EXIT).communicate(timeout=60)[0] == "True None\n"
    assert client.wait_for(task.id, timeout=0) == "done"


POOLED = """
import os, pathlib, time, spool

worker = spool.Worker(os.environ["QUEUE"])
{shown}

def render(number):
    print("rendering", flush=True)
    while not pathlib.Path("stopping").exists():
        time.sleep(0.01)
    return "done"
"""


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_the_pool_of_the_guide_survives_a_signal_to_the_group(
    start, tmp_path, client, queue, number
):
    guide = (Path(__file__).parents[3] / "docs/guides/python.md").read_text("utf-8")
    [shown] = [code for code in re.findall(r"```python\n(.*?)```", guide, re.S) if "Pool" in code]
    (tmp_path / "shop.py").write_text(POOLED.format(shown=f"from spool import Task\n{shown}"))
    task = client.enqueue(queue, NewTask(7, type="render"))
    with start("-m", "spool", "shop:worker") as process:
        try:
            assert "rendering\n" in process.stdout
            os.killpg(process.pid, number)
            assert any("is stopping" in line for line in process.stdout)
            (tmp_path / "stopping").touch()
            assert process.wait(30) == 0
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
    assert client.wait_for(task.id, timeout=0) == "done"
