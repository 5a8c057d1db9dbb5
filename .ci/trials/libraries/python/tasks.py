"""Celery's application, with a directory as its broker. As a program, it keeps sending tasks."""

import os
import time

from celery import Celery

os.makedirs("queue", exist_ok=True)
app = Celery(broker="filesystem://")
app.conf.broker_transport_options = {"data_folder_in": "queue", "data_folder_out": "queue"}

if __name__ == "__main__":
    while True:
        app.send_task("work")
        time.sleep(0.5)
else:
    import worker

    app.task(name="work")(worker.work)
