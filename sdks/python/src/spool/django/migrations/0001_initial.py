from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.state import ProjectState

from spool.django._settings import read_settings
from spool.django.models import ThreadIdField
from spool.outbox import create_table_sql


class _CreateOrAdopt(migrations.CreateModel):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        model, connection = to_state.apps.get_model(app_label, self.name), schema_editor.connection
        if self.allow_migrate_model(connection.alias, model):
            schema_editor.execute(create_table_sql(connection.vendor, model._meta.db_table))

    def database_backwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        """The table stays, because it can have unsent tasks and other writers."""


class Migration(migrations.Migration):
    initial = True
    operations = (
        _CreateOrAdopt(
            "OutboxRow",
            [
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("queue", models.CharField(max_length=100)),
                ("thread_id", ThreadIdField(null=True)),
                ("task", models.TextField()),
                ("created_at_ms", models.BigIntegerField()),
                ("retry_at_ms", models.BigIntegerField(db_default=0)),
                ("refusal", models.TextField(null=True)),
            ],
            {"db_table": read_settings().outbox_table},
        ),
    )
