-- The schema after all migrations, for reading. ARCHITECTURE.md says what each table is for.
-- Generated: SPOOL_TEST_WRITE_SCHEMA=1 npx jest schema-file

CREATE TABLE alert_channels (
  `name` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `settings` TEXT NOT NULL,
  `url` TEXT NOT NULL,
  `secret` VARCHAR(255),
  `told` MEDIUMTEXT,
  `checked_at` DATETIME(3),
  `message_id` VARCHAR(50) CHARACTER SET ascii,
  `message` MEDIUMTEXT,
  `attempts` INT UNSIGNED NOT NULL DEFAULT 0,
  `retry_at` DATETIME(3),
  `leased_until` DATETIME(3),
  `last_sent_at` DATETIME(3),
  `error` TEXT,
  `failing_since` DATETIME(3),
  `previous_secret` VARCHAR(255),
  `previous_until` DATETIME(3),
  `told_newer_kinds` MEDIUMTEXT,
  PRIMARY KEY (name)
);

CREATE TABLE alert_silences (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `queue_pattern` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `kind` VARCHAR(50) CHARACTER SET ascii,
  `ends_at` DATETIME(3) NOT NULL,
  `reason` VARCHAR(500),
  `created_by` VARCHAR(120) NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE api_keys (
  `id` VARCHAR(32) CHARACTER SET ascii NOT NULL,
  `name` VARCHAR(100) NOT NULL,
  `secret_hash` BINARY(32) NOT NULL,
  `scopes` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `queue_patterns` TEXT CHARACTER SET ascii NOT NULL,
  `created_at` DATETIME(3) NOT NULL,
  `expires_at` DATETIME(3),
  `last_used_at` DATETIME(3),
  `previous_secret_hash` BINARY(32),
  `previous_ends_at` DATETIME(3),
  `shares_threads` TINYINT NOT NULL DEFAULT 1,
  PRIMARY KEY (id),
  KEY api_keys_by_age (created_at, id)
);

CREATE TABLE audit_log (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `at` DATETIME(3) NOT NULL,
  `actor` VARBINARY(420) NOT NULL,
  `actor_type` VARCHAR(10) CHARACTER SET ascii NOT NULL,
  `actor_id` VARCHAR(32) CHARACTER SET ascii,
  `actor_name` VARBINARY(400) NOT NULL,
  `action` VARCHAR(40) CHARACTER SET ascii NOT NULL,
  `target` VARBINARY(420) NOT NULL,
  `queue` VARCHAR(100) CHARACTER SET ascii,
  `reason` VARCHAR(500),
  `before_state` MEDIUMTEXT,
  `after_state` MEDIUMTEXT,
  `request_id` VARCHAR(64) CHARACTER SET ascii,
  `address` VARBINARY(45),
  PRIMARY KEY (id),
  KEY audit_log_by_action (action, at),
  KEY audit_log_by_actor (actor, at),
  KEY audit_log_by_target (target, at),
  KEY audit_log_by_time (at)
);

CREATE TABLE awaited_endings (
  `id` BIGINT NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  `record` MEDIUMTEXT NOT NULL,
  `payload` MEDIUMTEXT NOT NULL,
  `result` TEXT,
  PRIMARY KEY (id),
  KEY awaited_endings_by_expiry (expires_at)
);

CREATE TABLE breakers (
  `queue_id` INT UNSIGNED NOT NULL,
  `state` TEXT,
  `turns` BIGINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (queue_id)
);

CREATE TABLE change_marks (
  `kind` VARCHAR(20) CHARACTER SET ascii NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `version` BIGINT NOT NULL,
  PRIMARY KEY (kind, queue_id)
);

CREATE TABLE counters (
  `queue_id` INT UNSIGNED NOT NULL,
  `slot` SMALLINT UNSIGNED NOT NULL,
  `live` BIGINT NOT NULL,
  `in_progress` BIGINT NOT NULL,
  `waiting` BIGINT NOT NULL,
  `dead` BIGINT NOT NULL,
  `completed` BIGINT NOT NULL,
  `touched_at` DATETIME(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
  PRIMARY KEY (queue_id, slot)
);

CREATE TABLE dead_tasks (
  `id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `thread_key` BINARY(16),
  `thread_id` VARBINARY(255),
  `type` VARBINARY(400),
  `attempt` SMALLINT UNSIGNED NOT NULL,
  `max_attempts` SMALLINT UNSIGNED NOT NULL,
  `backoff` VARCHAR(200) CHARACTER SET ascii,
  `scheduled_at` DATETIME(3) NOT NULL,
  `enqueued_at` DATETIME(3) NOT NULL,
  `payload` MEDIUMTEXT NOT NULL,
  `payload_bytes` INT UNSIGNED NOT NULL,
  `traceparent` VARCHAR(55) CHARACTER SET ascii,
  `restarted_from` BIGINT,
  `dead_letter` TEXT,
  `died_at` DATETIME(3) NOT NULL,
  `error_type` VARCHAR(200),
  `error_message` TEXT NOT NULL,
  `error_group` BINARY(8),
  `settled_token` BIGINT,
  `schedule` VARCHAR(200) CHARACTER SET ascii,
  `priority` TINYINT UNSIGNED NOT NULL DEFAULT 5,
  `limit_key` VARBINARY(255),
  `tags` TEXT,
  `refunded_attempts` SMALLINT UNSIGNED NOT NULL DEFAULT 0,
  `follows_from` BIGINT,
  `join_id` BIGINT,
  `ended_join` TEXT,
  `expiry` DATETIME(3),
  PRIMARY KEY (id),
  KEY dead_tasks_by_death (died_at, id),
  KEY dead_tasks_by_group (error_group, died_at, id),
  KEY dead_tasks_by_queue (queue_id, died_at, id),
  KEY dead_tasks_by_thread (thread_key, died_at, id)
);

CREATE TABLE dedup_keys (
  `queue_id` INT UNSIGNED NOT NULL,
  `dedup_key` VARBINARY(400) NOT NULL,
  `task_id` BIGINT NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  `digest` BINARY(40),
  PRIMARY KEY (queue_id, dedup_key),
  KEY dedup_keys_by_expiry (expires_at)
);

CREATE TABLE deleted_tasks (
  `task_id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `deleted_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id),
  KEY deleted_tasks_by_age (deleted_at),
  KEY deleted_tasks_by_queue (queue_id, deleted_at)
);

CREATE TABLE deploys (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `at` DATETIME(3) NOT NULL,
  `queue_id` INT UNSIGNED,
  `note` VARCHAR(100) NOT NULL,
  PRIMARY KEY (id),
  KEY deploys_by_time (at, id, queue_id)
);

CREATE TABLE error_group_changes (
  `task_id` BIGINT NOT NULL,
  `died_at` DATETIME(3) NOT NULL,
  `step` TINYINT NOT NULL,
  `times` SMALLINT NOT NULL,
  `error_group` BINARY(8),
  `queue_id` INT UNSIGNED NOT NULL,
  `thread_key` BINARY(16),
  `error_type` VARCHAR(200),
  `message` VARCHAR(500) NOT NULL,
  PRIMARY KEY (task_id, died_at, step)
);

CREATE TABLE error_group_folds (
  `id` TINYINT NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE error_group_hours (
  `error_group` BINARY(8) NOT NULL,
  `hour_at` DATETIME NOT NULL,
  `deaths` BIGINT NOT NULL,
  PRIMARY KEY (error_group, hour_at),
  KEY error_group_hours_by_age (hour_at)
);

CREATE TABLE error_group_threads (
  `error_group` BINARY(8) NOT NULL,
  `thread_key` BINARY(16) NOT NULL,
  `dead` BIGINT NOT NULL,
  PRIMARY KEY (error_group, thread_key)
);

CREATE TABLE error_groups (
  `error_group` BINARY(8) NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `error_type` VARCHAR(200),
  `message` VARCHAR(500) NOT NULL,
  `dead` BIGINT NOT NULL,
  `threads` BIGINT NOT NULL,
  `first_seen_at` DATETIME(3) NOT NULL,
  `last_seen_at` DATETIME(3) NOT NULL,
  `sample_task_id` BIGINT NOT NULL,
  `resolved_at` DATETIME(3),
  `changed_at` DATETIME(3),
  `note` VARCHAR(500),
  PRIMARY KEY (error_group),
  KEY error_groups_by_queue (queue_id, dead, last_seen_at, error_group),
  KEY error_groups_by_sample (sample_task_id),
  KEY error_groups_by_size (dead, last_seen_at, error_group, queue_id)
);

CREATE TABLE expiry_checks (
  `task_id` BIGINT NOT NULL,
  `check_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id),
  KEY expiry_checks_by_time (check_at)
);

CREATE TABLE failed_attempts (
  `task_id` BIGINT NOT NULL,
  `attempt` SMALLINT UNSIGNED NOT NULL,
  `token` BIGINT NOT NULL,
  `lapsed` TINYINT NOT NULL,
  `worker_id` VARBINARY(400) NOT NULL,
  `started_at` DATETIME(3) NOT NULL,
  `ended_at` DATETIME(3) NOT NULL,
  `error_type` VARCHAR(200),
  `error_message` TEXT NOT NULL,
  `error_stack` TEXT,
  `queue_id` INT UNSIGNED,
  `thread_key` BINARY(16),
  PRIMARY KEY (task_id, attempt),
  KEY failed_attempts_by_thread (thread_key, ended_at, task_id, attempt)
);

CREATE TABLE finished_tasks (
  `id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `thread_key` BINARY(16),
  `thread_id` VARBINARY(255),
  `type` VARBINARY(400),
  `attempt` SMALLINT UNSIGNED NOT NULL,
  `max_attempts` SMALLINT UNSIGNED NOT NULL,
  `backoff` VARCHAR(200) CHARACTER SET ascii,
  `scheduled_at` DATETIME(3) NOT NULL,
  `enqueued_at` DATETIME(3) NOT NULL,
  `payload` MEDIUMTEXT NOT NULL,
  `payload_bytes` INT UNSIGNED NOT NULL,
  `traceparent` VARCHAR(55) CHARACTER SET ascii,
  `restarted_from` BIGINT,
  `dead_letter` TEXT,
  `state` TINYINT UNSIGNED NOT NULL,
  `finished_at` DATETIME(3) NOT NULL,
  `result` TEXT,
  `worker_id` VARBINARY(400),
  `started_at` DATETIME(3),
  `settled_token` BIGINT,
  `successor_id` BIGINT,
  `error_type` VARCHAR(200),
  `error_message` TEXT,
  `schedule` VARCHAR(200) CHARACTER SET ascii,
  `priority` TINYINT UNSIGNED NOT NULL DEFAULT 5,
  `limit_key` VARBINARY(255),
  `tags` TEXT,
  `refunded_attempts` SMALLINT UNSIGNED NOT NULL DEFAULT 0,
  `pinned` TINYINT,
  `first_token` BIGINT,
  `follows_from` BIGINT,
  `follow_up_ids` TEXT CHARACTER SET ascii,
  `join_id` BIGINT,
  `ended_join` TEXT,
  `expiry` DATETIME(3),
  `finished_hour` MEDIUMINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (id),
  KEY finished_tasks_by_end (queue_id, state, finished_at, id, thread_key),
  KEY finished_tasks_by_queue (queue_id, id),
  KEY finished_tasks_by_thread (finished_hour, thread_key, state, finished_at, id, queue_id)
);

CREATE TABLE id_spans (
  `last_id` BIGINT NOT NULL,
  `first_id` BIGINT NOT NULL,
  `earliest_at` DATETIME(3),
  `latest_at` DATETIME(3),
  `earliest_join_at` DATETIME(3),
  PRIMARY KEY (last_id)
);

CREATE TABLE idempotency_keys (
  `digest` BINARY(16) NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  `result` MEDIUMBLOB,
  PRIMARY KEY (digest),
  KEY idempotency_keys_by_expiry (expires_at)
);

CREATE TABLE installation_keys (
  `purpose` VARCHAR(20) CHARACTER SET ascii NOT NULL,
  `secret` BINARY(32) NOT NULL,
  PRIMARY KEY (purpose)
);

CREATE TABLE join_counts (
  `join_id` BIGINT NOT NULL,
  `slot` SMALLINT UNSIGNED NOT NULL,
  `live` BIGINT NOT NULL,
  `completed` BIGINT NOT NULL,
  `dead` BIGINT NOT NULL,
  `removed` BIGINT NOT NULL,
  `in_dlq` BIGINT NOT NULL,
  PRIMARY KEY (join_id, slot)
);

CREATE TABLE join_tasks (
  `join_id` BIGINT NOT NULL,
  `task_id` BIGINT NOT NULL,
  PRIMARY KEY (join_id, task_id)
);

CREATE TABLE joins (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `queue_id` INT UNSIGNED NOT NULL,
  `name` VARBINARY(400),
  `state` VARCHAR(10) CHARACTER SET ascii NOT NULL,
  `wait_for_dead` TINYINT NOT NULL,
  `final_queue_id` INT UNSIGNED NOT NULL,
  `final_task` TEXT NOT NULL,
  `final_payload` MEDIUMTEXT NOT NULL,
  `returns_count` BIGINT UNSIGNED NOT NULL DEFAULT 0,
  `created_at` DATETIME(3) NOT NULL,
  `closed_at` DATETIME(3),
  `task_id` BIGINT,
  `counts` VARCHAR(200) CHARACTER SET ascii,
  PRIMARY KEY (id),
  KEY joins_by_end (queue_id, closed_at),
  KEY joins_by_state (state, id)
);

CREATE TABLE known_addresses (
  `subject` BINARY(32) NOT NULL,
  `seen_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (subject),
  KEY known_addresses_by_age (seen_at)
);

CREATE TABLE lanes (
  `queue_id` INT UNSIGNED NOT NULL,
  `lane` VARBINARY(255) NOT NULL,
  `ready_priority` TINYINT UNSIGNED NOT NULL,
  `ready_at` DATETIME(3) NOT NULL,
  `id` BIGINT NOT NULL,
  PRIMARY KEY (queue_id, lane),
  KEY lanes_by_position (queue_id, ready_priority, ready_at, id)
);

CREATE TABLE leases (
  `slot` BINARY(16) NOT NULL,
  `token` BIGINT NOT NULL AUTO_INCREMENT,
  `task_id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `worker_id` VARBINARY(400) NOT NULL,
  `started_at` DATETIME(3) NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  `progress` TEXT,
  `heard_at` DATETIME(3),
  `limit_key` VARBINARY(255),
  `timeout_ms` INT UNSIGNED,
  `dequeue_digest` BINARY(8),
  `reserved_ids` TEXT CHARACTER SET ascii,
  `reserved_at` DATETIME(3),
  PRIMARY KEY (slot),
  KEY leases_by_expiry (expires_at),
  KEY leases_by_queue (queue_id, limit_key),
  KEY leases_by_token (token)
);

CREATE TABLE migration_lock (
  `id` TINYINT NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE migrations (
  `id` INT NOT NULL AUTO_INCREMENT,
  `timestamp` BIGINT NOT NULL,
  `name` VARCHAR(255) NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE operation_counts (
  `operation_id` BIGINT NOT NULL,
  `kind` TINYINT UNSIGNED NOT NULL,
  `error_group` BINARY(8) NOT NULL,
  `slot` SMALLINT UNSIGNED NOT NULL,
  `count` INT UNSIGNED NOT NULL,
  `sample_id` BIGINT NOT NULL,
  PRIMARY KEY (operation_id, kind, error_group, slot)
);

CREATE TABLE operation_creations (
  `id` TINYINT NOT NULL,
  `count` BIGINT UNSIGNED NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE operation_queues (
  `operation_id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `name` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (operation_id, queue_id)
);

CREATE TABLE operation_tasks (
  `operation_id` BIGINT NOT NULL,
  `place` INT UNSIGNED NOT NULL,
  `task_id` BIGINT NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `thread_id` VARBINARY(255),
  `died_at` DATETIME(3) NOT NULL,
  `error_group` BINARY(8),
  `outcome` TINYINT UNSIGNED NOT NULL,
  `code` TINYINT UNSIGNED,
  `new_id` BIGINT,
  `new_group` BINARY(8),
  `thread_key` BINARY(16),
  `previous` TEXT,
  PRIMARY KEY (operation_id, place),
  KEY operation_tasks_by_outcome (operation_id, outcome, place),
  KEY operation_tasks_by_task (task_id)
);

CREATE TABLE operations (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `action` VARCHAR(10) CHARACTER SET ascii NOT NULL,
  `state` VARCHAR(10) CHARACTER SET ascii NOT NULL,
  `attention` TINYINT UNSIGNED NOT NULL,
  `filter` TEXT NOT NULL,
  `reason` VARCHAR(500),
  `created_by` VARBINARY(400) NOT NULL,
  `rate_per_second` INT UNSIGNED,
  `canary` INT UNSIGNED,
  `is_past_canary` TINYINT NOT NULL,
  `undo_state` VARCHAR(10) CHARACTER SET ascii,
  `undo_place` INT UNSIGNED,
  `total` INT UNSIGNED NOT NULL,
  `done` INT UNSIGNED NOT NULL,
  `failed` INT UNSIGNED NOT NULL,
  `undone` INT UNSIGNED NOT NULL,
  `paced_until_us` BIGINT NOT NULL,
  `last_restart_at` DATETIME(3),
  `created_at` DATETIME(3) NOT NULL,
  `finished_at` DATETIME(3),
  `verified_at` DATETIME(3),
  `parameters` TEXT,
  PRIMARY KEY (id),
  KEY operations_by_attention (attention, id)
);

CREATE TABLE operators (
  `username` VARBINARY(400) NOT NULL,
  `password_hash` VARCHAR(200) CHARACTER SET ascii,
  `role` VARCHAR(10) CHARACTER SET ascii NOT NULL,
  `created_at` DATETIME(3) NOT NULL,
  `id` INT UNSIGNED NOT NULL AUTO_INCREMENT,
  `queue_patterns` VARCHAR(6000) CHARACTER SET ascii NOT NULL DEFAULT '["*"]',
  `enabled` TINYINT NOT NULL DEFAULT 1,
  `issuer` VARBINARY(255),
  `subject` VARBINARY(255),
  `last_signed_in_at` DATETIME(3),
  `password_changed_at` DATETIME(3),
  `own_queue_patterns` VARCHAR(6000) CHARACTER SET ascii,
  PRIMARY KEY (username),
  UNIQUE KEY operators_by_id (id),
  UNIQUE KEY operators_by_subject (issuer, subject)
);

CREATE TABLE primary_server (
  `id` TINYINT NOT NULL,
  `server` VARCHAR(100) CHARACTER SET ascii,
  `name` VARCHAR(300),
  `term` INT UNSIGNED NOT NULL DEFAULT 0,
  `first_id` BIGINT NOT NULL DEFAULT 0,
  `kept_until` DATETIME(3),
  `lost_since` DATETIME(3),
  `loss_noticed_at` DATETIME(3),
  PRIMARY KEY (id)
);

CREATE TABLE provider_sign_ins (
  `token_hash` BINARY(32) NOT NULL,
  `state` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `nonce` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `verifier` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `return_to` VARBINARY(8000) NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (token_hash),
  KEY provider_sign_ins_by_expiry (expires_at)
);

CREATE TABLE push_targets (
  `queue_id` INT UNSIGNED NOT NULL,
  `url` TEXT NOT NULL,
  `headers` MEDIUMTEXT NOT NULL,
  `secret` VARCHAR(255),
  `previous_secret` VARCHAR(255),
  `previous_until` DATETIME(3),
  `refusal` TEXT,
  `refused_since` DATETIME(3),
  `refused_at` DATETIME(3),
  `short_ids_until` DATETIME(3),
  PRIMARY KEY (queue_id)
);

CREATE TABLE queues (
  `id` INT UNSIGNED NOT NULL AUTO_INCREMENT,
  `name` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `configuration` TEXT NOT NULL,
  `paused` TINYINT NOT NULL DEFAULT 0,
  `pause_reason` VARCHAR(500),
  `version` INT UNSIGNED NOT NULL DEFAULT 1,
  `created_at` DATETIME(3) NOT NULL,
  `updated_at` DATETIME(3) NOT NULL,
  `paused_at` DATETIME(3),
  `had_limits` TINYINT NOT NULL DEFAULT 0,
  PRIMARY KEY (id),
  UNIQUE KEY queues_by_name (name)
);

CREATE TABLE rate_buckets (
  `queue_id` INT UNSIGNED NOT NULL,
  `limit_key` VARBINARY(255) NOT NULL,
  `missing_tokens` DOUBLE NOT NULL,
  `counted_at` DATETIME(3) NOT NULL,
  `expires_at` DATETIME(3),
  `claims` BIGINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (queue_id, limit_key),
  KEY rate_buckets_by_expiry (expires_at)
);

CREATE TABLE recent_attempts (
  `queue_id` INT UNSIGNED NOT NULL,
  `last_completed_at` DATETIME(3),
  `failures` TEXT,
  `responses` TEXT,
  `erased_at` DATETIME(3),
  PRIMARY KEY (queue_id)
);

CREATE TABLE saved_views (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `operator_id` INT UNSIGNED NOT NULL,
  `name` VARBINARY(400) NOT NULL,
  `filter` VARCHAR(1000) NOT NULL,
  `shared` TINYINT NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY saved_views_by_operator (operator_id, name),
  KEY saved_views_by_sharing (shared)
);

CREATE TABLE schedule_runs (
  `schedule_id` INT UNSIGNED NOT NULL,
  `due_at` DATETIME(3) NOT NULL,
  `number` BIGINT UNSIGNED NOT NULL,
  `outcome` TINYINT NOT NULL,
  `task_id` BIGINT,
  PRIMARY KEY (schedule_id, due_at),
  UNIQUE KEY schedule_runs_by_number (schedule_id, number)
);

CREATE TABLE schedules (
  `id` INT UNSIGNED NOT NULL AUTO_INCREMENT,
  `name` VARCHAR(100) CHARACTER SET ascii NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `configuration` TEXT NOT NULL,
  `payload` MEDIUMTEXT NOT NULL,
  `payload_bytes` INT UNSIGNED NOT NULL,
  `paused` TINYINT NOT NULL DEFAULT 0,
  `note` VARCHAR(500),
  `version` INT UNSIGNED NOT NULL DEFAULT 1,
  `tick_at` DATETIME(3),
  `run_at` DATETIME(3),
  `runs` BIGINT UNSIGNED NOT NULL DEFAULT 0,
  `last_task_id` BIGINT,
  `previous_task_id` BIGINT,
  `created_at` DATETIME(3) NOT NULL,
  `updated_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY schedules_by_name (name),
  KEY schedules_by_queue (queue_id, name),
  KEY schedules_by_run (run_at, id)
);

CREATE TABLE schema_floor (
  `id` TINYINT NOT NULL,
  `floor` BIGINT NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE sessions (
  `token_hash` BINARY(32) NOT NULL,
  `username` VARBINARY(400) NOT NULL,
  `created_at` DATETIME(3) NOT NULL,
  `last_used_at` DATETIME(3) NOT NULL,
  `expires_at` DATETIME(3) NOT NULL,
  `address` VARBINARY(45),
  `user_agent` VARBINARY(400),
  `id_token` BLOB,
  PRIMARY KEY (token_hash),
  KEY sessions_by_expiry (expires_at),
  KEY sessions_by_operator (username, created_at)
);

CREATE TABLE shard_blocks (
  `id` TINYINT UNSIGNED NOT NULL,
  `holder` BINARY(16) NOT NULL,
  `renewed_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE sign_in_attempts (
  `subject` BINARY(32) NOT NULL,
  `began_at` DATETIME(3) NOT NULL,
  `attempts` INT UNSIGNED NOT NULL,
  PRIMARY KEY (subject),
  KEY sign_in_attempts_by_age (began_at)
);

CREATE TABLE slow_queues (
  `queue_id` INT UNSIGNED NOT NULL,
  `slow_since` DATETIME(3) NOT NULL,
  `seen_at` DATETIME(3) NOT NULL,
  `read_ms` DOUBLE NOT NULL,
  PRIMARY KEY (queue_id)
);

CREATE TABLE statistics (
  `queue_id` INT UNSIGNED NOT NULL,
  `width_s` SMALLINT UNSIGNED NOT NULL,
  `bucket_at` DATETIME NOT NULL,
  `enqueued` INT UNSIGNED NOT NULL,
  `completed` INT UNSIGNED NOT NULL,
  `failed` INT UNSIGNED NOT NULL,
  `died` INT UNSIGNED NOT NULL,
  `depth` BIGINT NOT NULL,
  `in_progress` BIGINT NOT NULL,
  `dead` BIGINT NOT NULL,
  `wait_0` INT UNSIGNED NOT NULL,
  `wait_1` INT UNSIGNED NOT NULL,
  `wait_2` INT UNSIGNED NOT NULL,
  `wait_3` INT UNSIGNED NOT NULL,
  `wait_4` INT UNSIGNED NOT NULL,
  `wait_5` INT UNSIGNED NOT NULL,
  `wait_6` INT UNSIGNED NOT NULL,
  `wait_7` INT UNSIGNED NOT NULL,
  `wait_8` INT UNSIGNED NOT NULL,
  `wait_9` INT UNSIGNED NOT NULL,
  `wait_10` INT UNSIGNED NOT NULL,
  `wait_11` INT UNSIGNED NOT NULL,
  `wait_12` INT UNSIGNED NOT NULL,
  `wait_13` INT UNSIGNED NOT NULL,
  `wait_14` INT UNSIGNED NOT NULL,
  `wait_15` INT UNSIGNED NOT NULL,
  `run_0` INT UNSIGNED NOT NULL,
  `run_1` INT UNSIGNED NOT NULL,
  `run_2` INT UNSIGNED NOT NULL,
  `run_3` INT UNSIGNED NOT NULL,
  `run_4` INT UNSIGNED NOT NULL,
  `run_5` INT UNSIGNED NOT NULL,
  `run_6` INT UNSIGNED NOT NULL,
  `run_7` INT UNSIGNED NOT NULL,
  `run_8` INT UNSIGNED NOT NULL,
  `run_9` INT UNSIGNED NOT NULL,
  `run_10` INT UNSIGNED NOT NULL,
  `run_11` INT UNSIGNED NOT NULL,
  `run_12` INT UNSIGNED NOT NULL,
  `run_13` INT UNSIGNED NOT NULL,
  `run_14` INT UNSIGNED NOT NULL,
  `run_15` INT UNSIGNED NOT NULL,
  `wait_sketch` TEXT,
  `run_sketch` TEXT,
  `expired` INT UNSIGNED NOT NULL DEFAULT 0,
  `refused` INT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (queue_id, width_s, bucket_at),
  KEY statistics_by_age (width_s, bucket_at)
);

CREATE TABLE suspect_holders (
  `worker_id` VARBINARY(400) NOT NULL,
  `task_id` BIGINT NOT NULL,
  `locked_at` DATETIME(3) NOT NULL,
  PRIMARY KEY (worker_id)
);

CREATE TABLE task_logs (
  `task_id` BIGINT NOT NULL,
  `log` MEDIUMTEXT NOT NULL,
  PRIMARY KEY (task_id)
);

CREATE TABLE task_tags (
  `tag` VARBINARY(100) NOT NULL,
  `task_id` BIGINT NOT NULL,
  PRIMARY KEY (tag, task_id)
);

CREATE TABLE tasks (
  `id` BIGINT NOT NULL AUTO_INCREMENT,
  `ready_at` DATETIME(3),
  `queue_id` INT UNSIGNED NOT NULL,
  `thread_key` BINARY(16),
  `thread_id` VARBINARY(255),
  `type` VARBINARY(400),
  `attempt` SMALLINT UNSIGNED NOT NULL,
  `max_attempts` SMALLINT UNSIGNED NOT NULL,
  `backoff` VARCHAR(200) CHARACTER SET ascii,
  `scheduled_at` DATETIME(3) NOT NULL,
  `enqueued_at` DATETIME(3) NOT NULL,
  `payload` MEDIUMTEXT NOT NULL,
  `payload_bytes` INT UNSIGNED NOT NULL,
  `traceparent` VARCHAR(55) CHARACTER SET ascii,
  `restarted_from` BIGINT,
  `dead_letter` TEXT,
  `schedule` VARCHAR(200) CHARACTER SET ascii,
  `priority` TINYINT UNSIGNED NOT NULL DEFAULT 5,
  `limit_key` VARBINARY(255),
  `lane` VARBINARY(255) NOT NULL DEFAULT '',
  `ready_priority` TINYINT UNSIGNED NOT NULL DEFAULT 5,
  `tags` TEXT,
  `refunded_attempts` SMALLINT UNSIGNED NOT NULL DEFAULT 0,
  `awaited` TINYINT NOT NULL DEFAULT 0,
  `possibly_run` TINYINT NOT NULL DEFAULT 0,
  `follows_from` BIGINT,
  `join_id` BIGINT,
  `ended_join` TEXT,
  `expiry` DATETIME(3),
  `lapses` TINYINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (id),
  KEY tasks_line (thread_key, scheduled_at, id),
  KEY tasks_ready (queue_id, lane, ready_priority, ready_at, id, attempt)
);

CREATE TABLE thread_holds (
  `thread_key` BINARY(16) NOT NULL,
  `thread_id` VARBINARY(255) NOT NULL,
  `scope_queue_id` INT UNSIGNED NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `reason` VARCHAR(500) NOT NULL,
  `held_by` VARBINARY(420) NOT NULL,
  `held_at` DATETIME(3) NOT NULL,
  `expires_at` DATETIME(3),
  `dead_task_id` BIGINT,
  `error_group` BINARY(8),
  PRIMARY KEY (thread_key),
  KEY thread_holds_by_age (held_at, thread_key),
  KEY thread_holds_by_expiry (expires_at),
  KEY thread_holds_by_queue (queue_id, held_at, dead_task_id)
);

CREATE TABLE threads (
  `thread_key` BINARY(16) NOT NULL,
  `thread_id` VARBINARY(255) NOT NULL,
  `scope_queue_id` INT UNSIGNED NOT NULL,
  `front_task_id` BIGINT NOT NULL,
  `size` INT UNSIGNED NOT NULL,
  `last_arrival_at` DATETIME(3),
  `created_at` DATETIME(3) NOT NULL,
  `decisions` BIGINT UNSIGNED NOT NULL DEFAULT 0,
  `pinned` TINYINT NOT NULL DEFAULT 0,
  `line_start` DATETIME(3),
  `line_decisions` BIGINT UNSIGNED,
  PRIMARY KEY (thread_key),
  KEY threads_by_age (created_at, thread_key),
  KEY threads_by_id (thread_id, scope_queue_id)
);

CREATE TABLE transaction_marks (
  `mark` BINARY(16) NOT NULL,
  `made_at` DATETIME(3) NOT NULL,
  `first_id` BIGINT UNSIGNED,
  `id_step` INT UNSIGNED,
  PRIMARY KEY (mark),
  KEY transaction_marks_by_age (made_at)
);

CREATE TABLE worker_attempts (
  `queue_id` INT UNSIGNED NOT NULL,
  `minute_at` DATETIME(3) NOT NULL,
  `worker_id` VARBINARY(400) NOT NULL,
  `completed` INT UNSIGNED NOT NULL,
  `failed` INT UNSIGNED NOT NULL,
  PRIMARY KEY (queue_id, minute_at, worker_id),
  KEY worker_attempts_by_age (minute_at),
  KEY worker_attempts_by_worker (worker_id)
);

CREATE TABLE workers (
  `worker_id` VARBINARY(400) NOT NULL,
  `queue_id` INT UNSIGNED NOT NULL,
  `last_call_at` DATETIME(3) NOT NULL,
  `types` MEDIUMTEXT,
  PRIMARY KEY (worker_id, queue_id),
  KEY workers_by_last_call (last_call_at),
  KEY workers_by_queue (queue_id, last_call_at)
);
