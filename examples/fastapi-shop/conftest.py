import os
from tempfile import TemporaryDirectory

# A database in memory would be a different one in each thread of the server.
folder = TemporaryDirectory()
os.environ["DATABASE_URL"] = f"sqlite:///{folder.name}/shop.db"
