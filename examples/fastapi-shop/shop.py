import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from decimal import Decimal

import sqlalchemy as sa
from fastapi import FastAPI
from pydantic import BaseModel
from spool import NewTask, Task, Worker
from spool.outbox.sqlalchemy import SQLAlchemyOutbox

engine = sa.create_engine(os.environ["DATABASE_URL"], pool_pre_ping=True)
metadata = sa.MetaData()
orders = sa.Table(
    "orders",
    metadata,
    sa.Column("id", sa.BigInteger, primary_key=True),
    sa.Column("charged", sa.Numeric(30, 2)),
)
outbox = SQLAlchemyOutbox(metadata)
worker = Worker("orders")


class Order(BaseModel):
    id: int
    customer: str
    total: Decimal


@worker.handler("charge")
def charge(task: Task[Order]) -> str:
    order = task.payload
    task.sleep(3)  # Stands for a slow payment provider.
    with engine.begin() as db:
        db.execute(orders.update().filter_by(id=order.id).values(charged=order.total))
    return f"Charged {order.total}"


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    metadata.create_all(engine)
    yield


app = FastAPI(lifespan=lifespan)


@app.post("/orders", status_code=202)
def place(order: Order) -> None:
    with engine.begin() as db:
        outbox.enqueue(db, "orders", NewTask(order, type="charge", thread_id=order.customer))
        db.execute(orders.insert().values(id=order.id))
