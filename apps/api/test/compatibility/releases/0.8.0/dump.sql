CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_DlB8ymueeJm1Xz3R3iNpqeeQeT7edYQWRU5DdmusYNk=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 07:33:04.576',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_vSIgM7ePAdwZh2FBRUeAWeK7a5drSqPvkanlyBhXlOs=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 07:33:04.576',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_H1NwBBPA31iECB3odLXf1M/x7MKLGEUKm9KWRRKtNTY=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 07:33:04.576',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-06 11:32:55.032','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('7092624c7109','Workers',X'106f6e640937cd7195028b3216bc4c8a14c353820fa85bf2d2fd18f3d5c4dbe7','[\"work\"]','[\"orders\"]','2027-01-02 07:32:50.698','2027-02-12 23:32:50.655',NULL,X'72e33d25a581a286d22848fc5e75748b6c89a0a0f6a65d5331cd9293419f8a4b','2027-01-03 07:32:50.713',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-02 07:32:48.745',NULL,'2027-01-02 07:32:50.692',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=51 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-02 07:32:48.749',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-02 07:32:48.750',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-02 07:32:50.701',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a373039323632346337313039',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-12T23:32:50.655Z\"}','26f4f78b-22bf-40b9-9db0-aefc7ec5d3e3',X'3132372e302e302e31'),
('4','2027-01-02 07:32:50.719',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a373039323632346337313039',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-03T07:32:50.713Z\"}','0cdd9285-20ce-42b8-b151-c11933134bbe',X'3132372e302e302e31'),
('5','2027-01-02 07:32:50.779',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','41839143-7cf3-4c28-bc21-b4eaba2880d3',X'3132372e302e302e31'),
('6','2027-01-02 07:32:50.963',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a396438663066326537623431383233313935366133396534',NULL,NULL,NULL,NULL,'7179efe8-d851-47d0-8807-bdd97ab84f8d',X'3132372e302e302e31'),
('7','2027-01-02 07:32:51.070',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'15004d8e-8900-429c-a30e-73f910ca21ba',X'3132372e302e302e31'),
('8','2027-01-02 07:32:51.179',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','f1f681f3-b43f-4838-9f0b-3629ec81da45',X'3132372e302e302e31'),
('9','2027-01-02 07:32:51.202',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','83b0acfd-d77d-488d-8c7e-f3253a3b6b99',X'3132372e302e302e31'),
('10','2027-01-02 07:32:51.226',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','455143dc-af95-4279-8eae-2d7fbf86c2f2',X'3132372e302e302e31'),
('11','2027-01-02 07:32:51.242',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e301dd3e-8455-4285-b7a9-5af8c8acd836',X'3132372e302e302e31'),
('12','2027-01-02 07:32:51.258',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','39fefdb0-1338-4e4b-a5ff-05ebc2e3e486',X'3132372e302e302e31'),
('13','2027-01-02 07:32:51.582',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','587690e1-eec6-44e0-bdb3-fc072b7d171b',X'3132372e302e302e31'),
('14','2027-01-02 07:32:51.791',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','ad065815-1ac4-4b07-b233-0ad6af2c33b3',X'3132372e302e302e31'),
('15','2027-01-02 07:32:52.071',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','dad6c331-6f86-4313-9294-2b96dc07dd41',X'3132372e302e302e31'),
('16','2027-01-02 07:32:52.445',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','410f4c94-9081-4a62-b95f-e3ccde520780',X'3132372e302e302e31'),
('17','2027-01-02 07:32:52.629',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','20e151e3-a2d8-494b-9dfa-0d7399fcb042',X'3132372e302e302e31'),
('18','2027-01-02 07:32:52.802',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','fbf9fa85-78a9-418b-b5ff-789eccd913d2',X'3132372e302e302e31'),
('19','2027-01-02 07:32:52.934',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-02T07:32:52.928Z\",\"heldBy\":\"key:recorded\"}','cb829e86-0a94-4a3c-a955-5aac534adad9',X'3132372e302e302e31'),
('20','2027-01-02 07:32:52.947',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-02T07:32:52.946Z\"}','1c8f16db-3731-4916-99cd-4613301d70ef',X'3132372e302e302e31'),
('21','2027-01-02 07:32:52.974',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','20484980-5d48-47f4-bab2-700413ee827b',X'3132372e302e302e31'),
('22','2027-01-02 07:32:53.016',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','a4525373-1988-4eb4-9d1c-826732e74f24',X'3132372e302e302e31'),
('23','2027-01-02 07:32:53.059',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','ca5fc655-8fc2-498f-bd30-3ff13237d598',X'3132372e302e302e31'),
('24','2027-01-02 07:32:53.124',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-02T07:32:53.113Z\",\"taskId\":\"27\"}','21ee0bdb-3e9c-49f5-834b-6e3e3f1adb86',X'3132372e302e302e31'),
('25','2027-01-02 07:32:53.164',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','85368be5-ba8e-4d71-8da6-121f61ed3998',X'3132372e302e302e31'),
('26','2027-01-02 07:32:53.190',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','7c4407f5-4993-43bb-8235-fc73245f8fd3',X'3132372e302e302e31'),
('27','2027-01-02 07:32:53.207',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','6dd1bbfb-caa0-47f8-8483-f8fccd730213',X'3132372e302e302e31'),
('28','2027-01-02 07:32:53.210',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2027-01-02 07:32:54.847',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','6462fa8a-a8fa-4f12-9c18-127388b60d21',X'3132372e302e302e31'),
('30','2027-01-02 07:32:54.961',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','f2c2322b-183f-46c8-9611-096dd3fb5a98',X'3132372e302e302e31'),
('31','2027-01-02 07:32:54.965',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2027-01-02 07:32:55.004',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'6230723d-73f6-435c-9e1b-5e3b6b949128',X'3132372e302e302e31'),
('33','2027-01-02 07:32:55.055',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-06T11:32:55.032Z\"}','0e6c6b51-0973-498b-b801-9a321a7fafce',X'3132372e302e302e31'),
('34','2027-01-02 07:32:55.084',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','717fe487-d0a7-47bd-9b01-0554758eeebc',X'3132372e302e302e31'),
('35','2027-01-02 07:32:55.102',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','b64e3fce-2967-4db0-9264-2c9a91173aca',X'3132372e302e302e31'),
('36','2027-01-02 07:32:55.125',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','647d9432-363a-4e90-8239-54c9cbe4fed2',X'3132372e302e302e31'),
('37','2027-01-02 07:32:55.138',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','5f2943cb-ea71-4c3e-85d1-d70a08b18e4a',X'3132372e302e302e31'),
('38','2027-01-02 07:32:55.162',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b462a9ca-fca2-4813-a5bd-2348073f9bfe',X'3132372e302e302e31'),
('39','2027-01-02 07:32:55.264',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2027-01-02 07:32:55.824',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2027-01-02 07:32:55.849',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','61e19c5d-c841-4089-8e80-268abded5768',X'3132372e302e302e31'),
('42','2027-01-02 07:32:55.859',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2027-01-02 07:32:56.007',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','5d7bb53b-cf53-409d-919b-4762b92bd266',X'3132372e302e302e31'),
('44','2027-01-02 07:32:57.268',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','319dbade-8059-46a8-b3c6-b56714b7b111',X'3132372e302e302e31'),
('45','2027-01-02 07:32:57.493',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','47d1bd5a-8cfc-4602-aa12-0f2077b053c0',X'3132372e302e302e31'),
('46','2027-01-02 07:32:57.874',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2d514bdc-f872-4353-83c0-c5946efee001',X'3132372e302e302e31'),
('47','2027-01-02 07:32:57.900',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T07:32:57.891Z\",\"until\":null}}','479c86b6-6b90-47e7-802d-5dd7c724feeb',X'3132372e302e302e31'),
('48','2027-01-02 07:32:57.901',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"overrides\",\"floor\":1764797000000}',NULL,NULL),
('49','2027-01-02 07:32:57.923',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T07:32:57.891Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T07:32:57.913Z\",\"until\":\"2027-01-02T09:32:57.913Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T07:32:57.891Z\",\"until\":null}}','9e9015d7-7ffa-43e0-8b55-140a91ebe251',X'3132372e302e302e31'),
('50','2027-01-02 07:32:57.988',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2f156b3f-5292-4dd1-8b08-a0e22882c0c5',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2027-01-02 07:33:52.710','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798875172646,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798875172646,\"endedAtMs\":1798875172695,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798875172674,\"expiresAtMs\":1798878772674,\"heardAtMs\":1798875172674,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798875172946,\"probedAtMs\":1798875172946,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
('dead-tasks',7,'1'),
('dead-tasks',9,'2'),
('dead-tasks',13,'2'),
('dead-tasks',14,'3'),
('operations',1,'3'),
('operations',4,'3'),
('operations',13,'3'),
('operations',14,'3'),
('queues',7,'1'),
('queues',15,'2'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',7,'1'),
('tasks',13,'2'),
('tasks',14,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'10','2','4','1','1','2027-01-02 07:32:52.510090'),
(2,0,'1','0','0','0','0','2027-01-02 07:32:51.557162'),
(3,0,'0','0','0','0','0','2027-01-02 07:32:51.557162'),
(4,0,'2','0','1','0','1','2027-01-02 07:32:52.330538'),
(5,1,'0','0','0','1','0','2027-01-02 07:33:06.558114'),
(6,0,'2','1','0','0','0','2027-01-02 07:32:52.757806'),
(7,0,'2','0','2','1','0','2027-01-02 07:32:52.935593'),
(8,0,'1','0','0','0','0','2027-01-02 07:32:53.124698'),
(9,0,'0','0','0','3','0','2027-01-02 07:32:54.920318'),
(11,0,'2','0','0','0','2','2027-01-02 07:32:55.824621'),
(12,0,'1','0','0','0','0','2027-01-02 07:32:55.674651'),
(13,0,'1','0','0','0','0','2027-01-02 07:32:57.235374'),
(14,0,'0','0','0','3','0','2027-01-02 07:32:57.408638'),
(14,1,'0','0','0','-1','1','2027-01-02 07:32:57.662389'),
(15,0,'1','0','0','0','0','2027-01-02 07:32:57.938293'),
(16,0,'1','0','0','0','0','2027-01-02 07:32:59.217172'),
(16,1,'0','1','0','0','0','2027-01-02 07:33:00.470651');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-02 07:32:51.417','2027-01-02 07:32:51.417','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:32:51.448','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-02 07:32:52.827','2027-01-02 07:32:52.827','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:32:52.863','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-02 07:32:54.791','2027-01-02 07:32:53.235','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:32:54.813',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-02 07:32:53.478','2027-01-02 07:32:53.262','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:32:53.497',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-02 07:32:54.867','2027-01-02 07:32:54.838','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2027-01-02 07:32:54.908',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_29_1798875173248'),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 07:32:57.380','2027-01-02 07:32:57.380','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:32:57.399','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 07:32:57.539','2027-01-02 07:32:57.539','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2027-01-02 07:32:57.643','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_41_1798875177328'),
('47',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-02 07:33:06.511','2027-01-02 07:33:06.511','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 07:33:06.552','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2027-01-02 07:42:52.359',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2027-01-02 07:32:56.091');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-02 07:32:53.178',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('47','2027-01-02 07:33:06.552',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-02 07:00:00','3'),
(X'32732894b100d8c8','2027-01-02 07:00:00','1'),
(X'499abd3446e4421e','2027-01-02 07:00:00','1'),
(X'710eeb26377cdb19','2027-01-02 07:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-02 07:00:00','1'),
(X'adf02c67c84e5897','2027-01-02 07:00:00','4'),
(X'cf01883e02f652ad','2027-01-02 07:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-02 07:32:57.360','2027-01-02 07:32:57.643','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-02 07:32:57.314','2027-01-02 07:32:57.314','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2027-01-02 07:32:55.914','2027-01-02 07:32:55.914','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-02 07:32:51.448','2027-01-02 07:32:51.448','2','2027-01-02 07:32:52.068','2027-01-02 07:32:52.068','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-02 07:32:52.863','2027-01-02 07:32:52.863','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2027-01-02 07:32:53.454','2027-01-02 07:32:54.908','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-02 07:32:51.651','2027-01-02 07:32:51.710','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-06 07:32:55.821');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-02 07:32:51.435','2027-01-02 07:32:51.448','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-02 07:32:51.524','2027-01-02 07:32:51.543','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-02 07:32:51.633','2027-01-02 07:32:51.651','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-02 07:32:51.688','2027-01-02 07:32:51.710','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2027-01-02 07:32:52.103','2027-01-02 07:32:52.117',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2027-01-02 07:32:52.845','2027-01-02 07:32:52.863','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2027-01-02 07:32:53.278','2027-01-02 07:32:53.291',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2027-01-02 07:32:54.795','2027-01-02 07:32:54.813',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2027-01-02 07:32:53.322','2027-01-02 07:32:53.334',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2027-01-02 07:32:53.442','2027-01-02 07:32:53.454',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2027-01-02 07:32:53.362','2027-01-02 07:32:53.378',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2027-01-02 07:32:53.482','2027-01-02 07:32:53.497',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2027-01-02 07:32:54.856','2027-01-02 07:32:54.867',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2027-01-02 07:32:54.893','2027-01-02 07:32:54.908',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2027-01-02 07:32:57.298','2027-01-02 07:32:57.314','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2027-01-02 07:32:57.342','2027-01-02 07:32:57.360','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2027-01-02 07:32:57.390','2027-01-02 07:32:57.399','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2027-01-02 07:32:57.610','2027-01-02 07:32:57.643','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('46',1,'29',1,X'6372617368696e67','2027-01-02 07:32:58.019','2027-01-02 07:32:59.203','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',2,'30',1,X'6372617368696e67','2027-01-02 07:32:59.225','2027-01-02 07:33:00.449','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('47',1,'32',0,X'77c3b6726b65722d31','2027-01-02 07:33:06.536','2027-01-02 07:33:06.552','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-02 07:32:51.290','2027-01-02 07:32:51.290','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-02 07:32:51.371','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-02 07:32:51.333','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499687,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-02 07:32:51.512','2027-01-02 07:32:51.512','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-02 07:32:51.543',NULL,X'77c3b6726b65722d31','2027-01-02 07:32:51.524','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499687,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-02 07:32:51.604','2027-01-02 07:32:51.604','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 07:32:51.848',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499687,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-02 07:32:51.674','2027-01-02 07:32:51.674','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 07:32:51.848',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499687,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-02 07:32:51.848','2027-01-02 07:32:51.848','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-02 07:32:51.994',NULL,X'7265706169726572','2027-01-02 07:32:51.979','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499687,'task_5_1798875171604'),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-02 07:32:52.400','2027-01-02 07:32:52.400','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-02 07:32:52.490',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499687,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-02 07:32:53.434','2027-01-02 07:32:53.248','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 07:32:54.838',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499687,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-02 07:32:55.258','2027-01-02 07:32:55.258','1',1,NULL,NULL,NULL,1,'2027-01-02 07:32:55.454',NULL,X'7374657073','2027-01-02 07:32:55.326','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499687,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-02 07:32:55.735','2027-01-02 07:32:55.735','1',1,NULL,NULL,NULL,1,'2027-01-02 07:32:55.777',NULL,X'7374657073','2027-01-02 07:32:55.752','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499687,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:56.031','2027-01-02 07:32:56.031','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-02 07:32:57.200',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-02 07:32:57.031',499687,NULL),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-02 07:32:57.284','2027-01-02 07:32:57.284','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 07:32:57.539',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499687,NULL),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 07:32:57.328','2027-01-02 07:32:57.328','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 07:32:57.539',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499687,NULL),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-02 07:32:57.539','2027-01-02 07:32:57.539','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2027-01-02 07:32:57.585',NULL,X'6465706c6f796564','2027-01-02 07:32:57.567','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499687,'task_40_1798875177284');
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-03 07:32:52.382',X'7bd099326c1dbb23864b52d4c2c2acb7da3b4e37b2e6635e633021738d4e8930f7ee75b6442d8dba21276c0f6fafa0db39f5cd388e1879aa5f0cf3f75fef26c0151f63611c7eea526c83586063ae081dec30f31f5eca0f68b27e1d7b307433745086489ed665c17caa4aa7bf263ecb4ec3acf452f8493c3e4520843f5bd4300479a04770d3f7783ec10521c4e3cd9616978989e26a95fad65250065b5c0cebeb03dd7e5caafbc9fca1d1a0221bd18c1c4b094ff61d23fdbc5fe0882b9655f47aac5ff4d76279ab478fc990d76b65aeefc43c340cc0599ecb85307f1a9b1b1cf48e44987f7e845b8d6262a6907398464294cf3b7d5a8c30cc847bc6e9077e8c45da5f9e4f3ecbbbaca5a35677ad4d90dec76685b18c5b6c664f4ebff9c86469d0331e066ce98e5969016ccc91f8e77cbef47263fb');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'2153a7b681f9e115aed37db608ac532a4134c01cc4e393da982b00c3e6bb167f');
CREATE TABLE `join_counts` ( `join_id` bigint(20) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `removed` bigint(20) NOT NULL, `in_dlq` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_counts VALUES
('2',0,'1','1','0','0','0');
CREATE TABLE `join_tasks` ( `join_id` bigint(20) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_tasks VALUES
('1','32'),
('2','34'),
('2','35');
CREATE TABLE `joins` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_id` int(10) unsigned NOT NULL, `name` varbinary(400) DEFAULT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL, `wait_for_dead` tinyint(4) NOT NULL, `final_queue_id` int(10) unsigned NOT NULL, `final_task` text NOT NULL, `final_payload` mediumtext NOT NULL, `returns_count` bigint(20) unsigned NOT NULL DEFAULT 0, `created_at` datetime(3) NOT NULL, `closed_at` datetime(3) DEFAULT NULL, `task_id` bigint(20) DEFAULT NULL, `counts` varchar(200) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `joins_by_state` (`state`,`id`), KEY `joins_by_end` (`queue_id`,`closed_at`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO joins VALUES
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2027-01-02 07:32:55.245','2027-01-02 07:32:55.674','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-02 07:32:55.735',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-02 07:32:50.953');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2027-01-02 07:32:52.755','23',X'','0'),
(15,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-02 07:32:57.936','45',X'6e6f6e65','1798882377913');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2027-01-02 07:32:52.233','2027-01-02 08:32:52.233',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2027-01-02 07:32:52.738','2027-01-02 08:32:52.738',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2027-01-02 07:32:52.150','2027-01-02 08:32:52.169','{\"done\":0.5}','2027-01-02 07:32:52.171',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','46',16,X'6372617368696e67','2027-01-02 07:33:00.461','2027-01-02 08:33:00.461',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=62 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migrations VALUES
(1,'1764460800000','CreateQueueTables1764460800000'),
(2,'1764460800001','CreateAccessTables1764460800001'),
(3,'1764482000000','KeepWhoRanInThreads1764482000000'),
(4,'1764486000000','CreateErrorGroups1764486000000'),
(5,'1764487000000','CreateChangeMarks1764487000000'),
(6,'1764488000000','CreateOperationTables1764488000000'),
(7,'1764488000000','CreateStatistics1764488000000'),
(8,'1764600000000','NameOperators1764600000000'),
(9,'1764600001000','CreateAuditLog1764600001000'),
(10,'1764600002000','CreateSignInAttempts1764600002000'),
(11,'1764620000000','CreateProviderSignIns1764620000000'),
(12,'1764630000000','CreateSchemaFloor1764630000000'),
(13,'1764640000000','CountThreadDecisions1764640000000'),
(14,'1764650000000','KeepGeneratedIds1764650000000'),
(15,'1764700000000','CreateInstallationKeys1764700000000'),
(16,'1764700001000','CreateKnownAddresses1764700001000'),
(17,'1764700002000','DigestDeduplicatedTasks1764700002000'),
(18,'1764700003000','RestrictKeysToOwnThreads1764700003000'),
(19,'1764700004000','CreateOperationCreations1764700004000'),
(20,'1764710000000','KeepTypesOfWorkers1764710000000'),
(21,'1764710001000','KeepTimesOfPausesAndKeepalives1764710001000'),
(22,'1764720000000','CreateSchedules1764720000000'),
(23,'1764730000000','CreateSavedViews1764730000000'),
(24,'1764730001000','CreateDeploys1764730001000'),
(25,'1764740000000','CreatePrioritiesAndLimits1764740000000'),
(26,'1764750000000','CreateThreadHolds1764750000000'),
(27,'1764751000000','CreateTaskTags1764751000000'),
(28,'1764751001000','CreateBreakers1764751001000'),
(29,'1764752000000','ExtendOperations1764752000000'),
(30,'1764753000000','CreateAwaitedEndings1764753000000'),
(31,'1764753001000','CreateTaskLogs1764753001000'),
(32,'1764753002000','CreateIdempotencyKeys1764753002000'),
(33,'1764760000000','KeepTimeoutsOfLeases1764760000000'),
(34,'1764760001000','KeepIdTokens1764760001000'),
(35,'1764760002000','KeepDequeuesOfLeases1764760002000'),
(36,'1764770000000','ReserveMembers1764770000000'),
(37,'1764771000000','CreatePushTargets1764771000000'),
(38,'1764772000000','CreateAlerts1764772000000'),
(39,'1764773000000','KeepSketchesOfDurations1764773000000'),
(40,'1764779000000','KeepFirstRuns1764779000000'),
(41,'1764780000000','CreateRecentAttempts1764780000000'),
(42,'1764781000000','MarkOlderWebhookIds1764781000000'),
(43,'1764782000000','WidenSecrets1764782000000'),
(44,'1764783000000','KeepStartsOfLines1764783000000'),
(45,'1764784000000','LinkFollowUps1764784000000'),
(46,'1764785000000','CreateJoins1764785000000'),
(47,'1764786000000','CreateExpiryChecks1764786000000'),
(48,'1764787000000','KeepExactNumbers1764787000000'),
(49,'1764787500000','KeepOwnQueues1764787500000'),
(50,'1764788000000','AllowErasures1764788000000'),
(51,'1764789000000','LimitQueueSizes1764789000000'),
(52,'1764790000000','NoteDeletedTasks1764790000000'),
(53,'1764791000000','CountAttemptsOfWorkers1764791000000'),
(54,'1764792000000','SeparateSuspects1764792000000'),
(55,'1764793000000','CreateShardBlocks1764793000000'),
(56,'1764794000000','IndexFinishedTasks1764794000000'),
(57,'1764795000000','CreatePrimaryServer1764795000000'),
(58,'1764796000000','KeepIdempotencyKeys1764796000000'),
(59,'1764797000000','CreateOverrides1764797000000'),
(60,'1764798000000','KeepTurns1764798000000'),
(61,'1764799000000','CreateMissingCommits1764799000000');
CREATE TABLE `missing_commits` ( `mark` binary(16) NOT NULL, `committed_at` datetime(3) NOT NULL, `changed_at` datetime(3) NOT NULL, PRIMARY KEY (`mark`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO missing_commits VALUES
(X'58a4005d89ebb9102c27d18e8454aa77','2027-01-02 07:33:06.558','2027-01-02 07:33:06.830');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('4',1,X'0000000000000000',1,1,'43'),
('4',2,X'162d05f926383cec',1,1,'44'),
('4',30,X'162d05f926383cec',0,0,'3'),
('4',30,X'32732894b100d8c8',0,0,'1'),
('4',31,X'162d05f926383cec',0,0,'2'),
('4',31,X'32732894b100d8c8',0,0,'1'),
('4',33,X'0000000000000000',0,1,'0');
CREATE TABLE `operation_creations` ( `id` tinyint(4) NOT NULL, `count` bigint(20) unsigned NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO operation_creations VALUES
(1,'2');
CREATE TABLE `operation_queues` ( `operation_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, PRIMARY KEY (`operation_id`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_queues VALUES
('1',4,'repairs'),
('2',1,'orders'),
('3',13,'ledger'),
('4',14,'deployed');
CREATE TABLE `operation_tasks` ( `operation_id` bigint(20) NOT NULL, `place` int(10) unsigned NOT NULL, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_id` varbinary(255) DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_group` binary(8) DEFAULT NULL, `outcome` tinyint(3) unsigned NOT NULL, `code` tinyint(3) unsigned DEFAULT NULL, `new_id` bigint(20) DEFAULT NULL, `new_group` binary(8) DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, `previous` text DEFAULT NULL, PRIMARY KEY (`operation_id`,`place`), KEY `operation_tasks_by_outcome` (`operation_id`,`outcome`,`place`), KEY `operation_tasks_by_task` (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_tasks VALUES
('1',1,'5',4,X'7265706169726564','2027-01-02 07:32:51.651',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-02 07:32:51.710',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2027-01-02 07:32:52.400',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2027-01-02 07:32:55.876',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2027-01-02 07:32:57.314',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2027-01-02 07:32:57.360',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2027-01-02 07:32:57.399',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-02 07:32:51.848','2027-01-02 07:32:51.763','2027-01-02 07:32:51.927',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-02 07:32:52.434','2027-01-02 07:32:52.562','2027-01-02 07:32:52.562','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-02 07:32:55.975','2027-01-02 07:32:56.226','2027-01-02 07:32:56.226','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-02 07:32:57.539','2027-01-02 07:32:57.470',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$Mq+GRNF5wkk5wJl+nXQUCQ$R84j20FXi75I9Q6VVIVTTTiu9Bf3cSolZfpzd1bhd8U','admin','2027-01-02 07:32:48.733',1,'[\"*\"]',1,NULL,NULL,'2027-01-02 07:32:50.960',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$QF33ck7RdYmCjKUGBU9Xvw$H7Chwn/I2KyuMEjShRBI83QzKShEM9LPfb7KVXXdIDI','viewer','2027-01-02 07:32:50.775',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(15,X'4b756e64652fc3bc20f09fa7b5','2027-01-02 07:32:57.913','2027-01-02 09:32:57.913',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-02 07:32:57.891','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 QXHo2WCDnJ9SkDr5ps+tsxJxRxk=','vm:22149',1,'0','2027-01-02 07:32:48.750',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'00644aa45ddc5ec0ed1d929339f66048b3975c976fcb1da7d86d418e7ebe7ff8','qPKkVd7IDl2uFFk1O5gq6KDBSlCKqLIcIQpmVZe6pQQ','QTnFeHofFzh0XkLRuOCYkiuz0dVh4P1Hhm7UPjrS0VY','OmXb_KZwW_jFjCKQPsJkvuoL44VvchkaOLtXf-17aQ8',X'2f717565756573','2027-01-02 07:42:51.138');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_upLH/jijLCrHjXSLyigM0CK0dMFPaAFocN72GpR2tYE=','whsec_5aW4u9WZaGL5VkYL60L/+dKd3fbXIAmuYFtuObYxNMA=','2027-01-03 07:32:54.991',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-02 07:32:51.172','2027-01-02 07:32:51.172',NULL,0,0,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-02 07:32:51.199','2027-01-02 07:32:51.579','2027-01-02 07:32:51.579',0,0,0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:51.220','2027-01-02 07:32:51.220',NULL,0,0,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:51.238','2027-01-02 07:32:51.238',NULL,0,0,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:51.258','2027-01-02 07:32:51.258',NULL,0,0,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:52.626','2027-01-02 07:32:52.626',NULL,1,0,0),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:52.801','2027-01-02 07:32:52.801',NULL,1,0,0),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:52.971','2027-01-02 07:32:52.971',NULL,0,0,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2027-01-02 07:32:53.203','2027-01-02 07:32:53.203',NULL,0,0,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2027-01-02 07:32:54.951','2027-01-02 07:32:55.000',NULL,0,0,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:55.137','2027-01-02 07:32:55.137',NULL,0,0,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:55.158','2027-01-02 07:32:55.158',NULL,0,0,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2027-01-02 07:32:55.838','2027-01-02 07:32:55.838',NULL,0,0,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:57.267','2027-01-02 07:32:57.267',NULL,0,0,0),
(15,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:57.871','2027-01-02 07:32:57.871',NULL,1,2,2),
(16,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 07:32:57.986','2027-01-02 07:32:57.986',NULL,0,0,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `yields` text DEFAULT NULL, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9999259259259259,'2027-01-02 07:32:52.738',NULL,'2',NULL,NULL),
(15,X'',0,'2027-01-02 07:32:57.944',NULL,'0',NULL,NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-02 07:32:51.371','{\"streak\":{\"count\":2,\"sinceMs\":1798875171448},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798875172117},{\"taskId\":\"2\",\"atMs\":1798875171448}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798875172117,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1798875172117,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798875171448,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1798875171448,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 07:32:56.001'),
(2,NULL,NULL,NULL,'2027-01-02 07:32:56.001'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798875171543},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798875171543}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798875171543,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1798875171543,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798875171543,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-02 07:32:56.001'),
(4,'2027-01-02 07:32:51.994','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798875171710},{\"taskId\":\"5\",\"atMs\":1798875171651}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798875171710,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1798875171651,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 07:32:56.001'),
(5,NULL,NULL,NULL,'2027-01-02 07:32:56.001'),
(6,'2027-01-02 07:32:52.695',NULL,NULL,'2027-01-02 07:32:56.001'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798875172863},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798875172863}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798875172863,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1798875172863,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 07:32:56.001'),
(8,NULL,NULL,NULL,'2027-01-02 07:32:56.001'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798875173291},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798875174908},{\"taskId\":\"31\",\"atMs\":1798875174867},{\"taskId\":\"28\",\"atMs\":1798875174813},{\"taskId\":\"30\",\"atMs\":1798875173497},{\"taskId\":\"29\",\"atMs\":1798875173454},{\"taskId\":\"30\",\"atMs\":1798875173378},{\"taskId\":\"29\",\"atMs\":1798875173334},{\"taskId\":\"28\",\"atMs\":1798875173291}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798875174908,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1798875173291,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-02 07:32:56.001'),
(10,NULL,NULL,NULL,'2027-01-02 07:32:56.001'),
(11,'2027-01-02 07:32:55.777',NULL,NULL,'2027-01-02 07:32:56.001'),
(12,NULL,NULL,NULL,'2027-01-02 07:32:56.001'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798875175914},\"latest\":[{\"taskId\":\"37\",\"atMs\":1798875175914}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-02 07:32:56.001'),
(14,'2027-01-02 07:32:57.585','{\"streak\":{\"count\":1,\"sinceMs\":1798875177643},\"latest\":[{\"taskId\":\"44\",\"atMs\":1798875177643},{\"taskId\":\"42\",\"atMs\":1798875177399},{\"taskId\":\"41\",\"atMs\":1798875177360},{\"taskId\":\"40\",\"atMs\":1798875177314}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1798875177643,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1798875177360,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1798875177314,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1798875177314,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(16,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1798875179203},\"latest\":[{\"taskId\":\"46\",\"atMs\":1798875180449},{\"taskId\":\"46\",\"atMs\":1798875179203}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1798875180449,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1798875179203,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-02 07:32:53.113','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-02 12:00:00.000','2027-01-02 12:00:00.000','0',NULL,NULL,'2027-01-02 07:32:53.015','2027-01-02 07:32:53.015'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-03 01:30:00.000','2027-01-03 01:30:00.000','1','27',NULL,'2027-01-02 07:32:53.058','2027-01-02 07:32:53.058');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764797000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'9d8f0f2e7b418231956a39e44e2ba6b81bf18d7b936d6000a223b7426ab10fb4',X'61646d696e','2027-01-02 07:32:50.962','2027-01-02 07:32:50.962','2027-01-03 07:32:50.962',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'943400426d6385fc0f4cbeb28e31c9ae','2027-01-02 07:32:49.823');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-02 07:32:51.081',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-02 07:32:50.791',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-02 07:32:51.017',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-02 07:32:51.017',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-02 07:32:50.791',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-02 05:33:06.720','2027-01-02 06:33:06.720',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-02 07:32:50',46,6,20,14,'20','4','7',5,18,6,1,0,0,0,0,0,0,0,0,0,0,0,0,1,21,2,1,0,1,0,0,0,0,0,0,0,0,0,0,'2x4 1x8 1x9 1x10 3x12 3x14 2x17 4x18 1x21 1x23 1x26 3x29 2x43 1x68 2x74 1x100 1x131','1x9 1x11 2x12 2x13 1x14 4x15 2x16 5x18 1x19 1x21 1x22 1x25 1x33 1x38 1x128 1x1184',1,1),
(0,10,'2027-01-02 07:33:00',0,0,1,0,'20','4','7',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,'1x10','1x1224',0,0),
(0,300,'2027-01-02 07:30:00',46,6,21,14,'20','4','7',6,18,6,1,0,0,0,0,0,0,0,0,0,0,0,0,1,21,2,1,0,2,0,0,0,0,0,0,0,0,0,0,'2x4 1x8 1x9 2x10 3x12 3x14 2x17 4x18 1x21 1x23 1x26 3x29 2x43 1x68 2x74 1x100 1x131','1x9 1x11 2x12 2x13 1x14 4x15 2x16 5x18 1x19 1x21 1x22 1x25 1x33 1x38 1x128 1x1184 1x1224',1,1),
(1,10,'2027-01-02 07:32:50',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x12 2x18 1x43','1x13 1x14 1x38',0,0),
(1,10,'2027-01-02 07:33:00',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-02 07:30:00',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x12 2x18 1x43','1x13 1x14 1x38',0,0),
(2,10,'2027-01-02 07:32:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-02 07:33:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-02 07:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-02 07:32:50',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12','1x19',0,0),
(3,300,'2027-01-02 07:30:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12','1x19',0,0),
(4,10,'2027-01-02 07:32:50',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x29 1x131','1x15 1x18 1x22',0,0),
(4,10,'2027-01-02 07:33:00',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-02 07:30:00',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x29 1x131','1x15 1x18 1x22',0,0),
(6,10,'2027-01-02 07:32:50',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x28','1x21',0,0),
(6,10,'2027-01-02 07:33:00',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2027-01-02 07:30:00',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x28','1x21',0,0),
(7,10,'2027-01-02 07:32:50',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18','1x18',0,0),
(7,10,'2027-01-02 07:33:00',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-02 07:30:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18','1x18',0,0),
(8,10,'2027-01-02 07:32:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-02 07:33:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-02 07:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-02 07:32:50',4,0,8,4,'0','0','3',3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x4 1x8 1x18 1x26 1x43 1x74 1x100','1x11 2x12 1x13 2x15 1x16 1x18',0,0),
(9,10,'2027-01-02 07:33:00',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-02 07:30:00',4,0,8,4,'0','0','3',3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x4 1x8 1x18 1x26 1x43 1x74 1x100','1x11 2x12 1x13 2x15 1x16 1x18',0,0),
(11,10,'2027-01-02 07:32:50',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x68','1x25 1x128',0,0),
(11,10,'2027-01-02 07:33:00',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(11,300,'2027-01-02 07:30:00',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x68','1x25 1x128',0,0),
(12,10,'2027-01-02 07:32:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,10,'2027-01-02 07:33:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-02 07:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-02 07:32:50',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x23','1x15',1,1),
(13,10,'2027-01-02 07:33:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,300,'2027-01-02 07:30:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x23','1x15',1,1),
(14,10,'2027-01-02 07:32:50',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 2x14 1x28 1x71','1x9 1x16 2x18 1x33',0,0),
(14,10,'2027-01-02 07:33:00',0,0,0,0,'0','0','2',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,300,'2027-01-02 07:30:00',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 2x14 1x28 1x71','1x9 1x16 2x18 1x33',0,0),
(15,10,'2027-01-02 07:32:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,10,'2027-01-02 07:33:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-02 07:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-02 07:32:50',1,0,1,0,'0','1','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,'1x9 1x21','1x1184',0,0),
(16,10,'2027-01-02 07:33:00',0,0,1,0,'0','1','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,'1x10','1x1224',0,0),
(16,300,'2027-01-02 07:30:00',1,0,2,0,'0','1','0',2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x9 1x10 1x21','1x1184 1x1224',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','46','2027-01-02 07:33:00.464');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2027-01-02T07:32:52.193Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-02 07:32:51.543',2,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:51.543','2027-01-02 07:32:51.543','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-02T07:32:51.543Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1798875171512'),
('8','2027-01-02 07:32:51.848',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-02 07:32:51.848','2027-01-02 07:32:51.848','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1798875171674'),
('9','2027-01-02 08:32:52.117',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-02 08:32:52.117','2027-01-02 07:32:52.091','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-02 07:32:52.138','2027-01-02 07:32:52.138','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-02 07:32:52.215','2027-01-02 07:32:52.215','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 07:32:52.252','2027-01-02 07:32:52.252','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 07:32:52.268','2027-01-02 07:32:52.268','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('14','2027-01-02 07:32:52.288',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 07:32:52.288','2027-01-02 07:32:52.288','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 07:32:52.307','2027-01-02 07:32:52.307','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-02 07:32:52.321','2027-01-02 07:32:52.321','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-02 09:32:52.340','2027-01-02 07:32:52.340','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('18','2027-01-02 07:32:52.359',1,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:52.359','2027-01-02 07:32:52.359','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('19','2027-01-02 07:32:52.382',1,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:52.382','2027-01-02 07:32:52.382','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2027-01-02 07:32:52.722','2027-01-02 07:32:52.722','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('23','2027-01-02 07:32:52.755',6,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:52.755','2027-01-02 07:32:52.755','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-02 07:32:52.888','2027-01-02 07:32:52.888','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-02 07:32:52.900','2027-01-02 07:32:52.900','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('27','2027-01-02 07:32:53.120',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-02 07:32:53.120','2027-01-02 07:32:53.120','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-02T07:32:53.113Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('33','2027-01-02 07:32:55.672',12,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-02 07:32:55.672','2027-01-02 07:32:55.672','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1798875175245}',NULL,0,NULL),
('35','2027-01-02 07:32:55.789',11,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:55.789','2027-01-02 07:32:55.789','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0,NULL),
('36','2027-01-02 07:32:55.821',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-02 07:32:55.821','2027-01-02 07:32:55.821','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-06 07:32:55.821',0,NULL),
('39','2027-01-02 07:32:57.232',13,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:57.232','2027-01-02 07:32:57.232','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('45','2027-01-02 07:32:57.936',15,NULL,NULL,NULL,0,5,NULL,'2027-01-02 07:32:57.936','2027-01-02 07:32:57.936','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('46',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-02 07:33:00.451','2027-01-02 07:32:58.010','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2027-01-02 07:32:52.863',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-02 07:32:52.928',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2027-01-02 07:32:52.307','2027-01-02 07:32:52.288','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2027-01-02 07:32:52.091','2027-01-02 07:32:52.091','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2027-01-02 07:32:52.321','2027-01-02 07:32:52.138','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'46',1,'2027-01-02 07:32:58.010','2027-01-02 07:32:58.010','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2027-01-02 07:32:53.120','2027-01-02 07:32:53.119','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2027-01-02 07:32:52.888','2027-01-02 07:32:52.888','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-02 07:32:51.847','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2027-01-02 07:32:55.821','2027-01-02 07:32:55.820','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2027-01-02 07:32:52.900','2027-01-02 07:32:52.900','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'00e471e1012d05bdcd175fe1bc24de97','2027-01-02 07:33:04.733',NULL,NULL),
(X'0308c01ac61636dad3335977b05b99d5','2027-01-02 07:32:51.691','5',1),
(X'03696b1d78e3b9dc60e3696890f1415a','2027-01-02 07:32:52.140','10',1),
(X'057f0e9240f0d1a7f6f9fcaef62bcc0b','2027-01-02 07:32:57.394','26',1),
(X'06d6296f79210131d71ca325420497b4','2027-01-02 07:32:56.629',NULL,NULL),
(X'0706c2eb07af08b08bb601fdac5a5b48','2027-01-02 07:32:59.702',NULL,NULL),
(X'07e612c8395ebae50514e1df5f3e8a0a','2027-01-02 07:32:53.022',NULL,NULL),
(X'0d9701d7304663e6a12650521d574f5a','2027-01-02 07:32:53.263','30',1),
(X'105e754093e23255e474bbfc07e6494b','2027-01-02 07:32:50.701',NULL,NULL),
(X'14bfc02060690a033ff862ad988b38a2','2027-01-02 07:32:51.259',NULL,NULL),
(X'15c5e9ca80cda7c8b1678d9d52b45567','2027-01-02 07:32:55.952',NULL,NULL),
(X'15e5ce77cc1a805341090f6be8266892','2027-01-02 07:32:55.755','22',1),
(X'16c7be5f5bb60acfbfffc4549ba29a31','2027-01-02 07:32:53.649',NULL,NULL),
(X'18169d66f0804f91528a477fa31c3bf1','2027-01-02 07:32:59.637',NULL,NULL),
(X'188c0dd75b5737c1ca8aeb2dd26d8d8f','2027-01-02 07:32:59.596',NULL,NULL),
(X'192dcd23276f2a995d6f3bd090d0a87c','2027-01-02 07:32:52.410',NULL,NULL),
(X'196125e966470fc552f3e5df2b930c81','2027-01-02 07:32:57.969',NULL,NULL),
(X'1a2fb5441eae635350fbe79298d1e739','2027-01-02 07:33:04.724',NULL,NULL),
(X'1a5e77aa40ae4b81de05245e6707ac9e','2027-01-02 07:32:52.451',NULL,NULL),
(X'1d1bc4d1130e5f79b4eadd4eea8e10b5','2027-01-02 07:32:51.661',NULL,NULL),
(X'1ea068890772bcc272d9261292771588','2027-01-02 07:32:52.894','25',1),
(X'1eb73f524c96e693de75d8fa37ea1fbe','2027-01-02 07:32:56.039',NULL,NULL),
(X'1f4ed2855233c05bac3d5aa091deb201','2027-01-02 07:32:53.284','13',1),
(X'21abb491ba9ad7018d20f71e31566081','2027-01-02 07:32:51.557',NULL,NULL),
(X'21feb5b78f638dcdfcdd4c53cc1cc929','2027-01-02 07:32:57.662',NULL,NULL),
(X'232a27c6804a9e73570d6406a2c32215','2027-01-02 07:32:52.311','15',1),
(X'287465a9c4d5b233c81e49c29eef72eb','2027-01-02 07:32:54.821',NULL,NULL),
(X'290735f254e88d230980e23c7b40b44a','2027-01-02 07:32:51.090',NULL,NULL),
(X'2a684b27f7723565a8899aad46ba35ca','2027-01-02 07:32:50.780',NULL,NULL),
(X'2b73856e39393e327147b681477a8a05','2027-01-02 07:32:51.405',NULL,NULL),
(X'2dab9ba4dd4aa7b4dff4eec4975a1bcd','2027-01-02 07:32:54.797','18',1),
(X'3267d9d38c980a036adb6e382a3e1622','2027-01-02 07:32:52.740','11',1),
(X'32917054df8d2078f0c5f8e4f6ce0af9','2027-01-02 07:32:55.004',NULL,NULL),
(X'33a9b1abe316d0c1bf127ab19b42ae9f','2027-01-02 07:32:57.345','25',1),
(X'3401aae00eac88cba4be9c16001b42c3','2027-01-02 07:32:52.947',NULL,NULL),
(X'3437b136ef7d85514f67f3beb2530eff','2027-01-02 07:32:51.513','3',1),
(X'3453c896852d112c92f073a65ac3069b','2027-01-02 07:32:58.022','29',1),
(X'356c3e9274bb67ee8b82f7b0fb89713f','2027-01-02 07:32:57.991',NULL,NULL),
(X'3902a00eb5fa801865aa520ddaaa9a8e','2027-01-02 07:32:53.124',NULL,NULL),
(X'399e849161e265cf30510d17b2cae945','2027-01-02 07:32:59.217',NULL,NULL),
(X'3ad19b9eebad71232a0a8d62a1444c50','2027-01-02 07:32:52.235','9',1),
(X'3bebf344fb2348a6f5fba9a31c323121','2027-01-02 07:32:54.920',NULL,NULL),
(X'3bf1f97b1655dcb1414d7069e9859cf4','2027-01-02 07:32:57.332','41',1),
(X'3da8b694da853fb33b02f5d21d441bb4','2027-01-02 07:32:57.301','24',1),
(X'3e04c33f5485f78d20146b23a2fb7026','2027-01-02 07:32:57.382','42',1),
(X'4101cbbb2bccdd7a9a421684d224a1fb','2027-01-02 07:32:52.343','17',1),
(X'41874eb23db97ed176a67b3052f7b204','2027-01-02 07:32:59.785',NULL,NULL),
(X'424c802bd5a4c4cba4b519ae6bfd8cfc','2027-01-02 07:32:52.711',NULL,NULL),
(X'43b2849da45f2768ef31c13bf5f2d241','2027-01-02 07:32:52.807',NULL,NULL),
(X'449ab5ee517d5f1683db35b81aa13242','2027-01-02 07:32:55.901','23',1),
(X'474d3283bc52768ca774569844351be6','2027-01-02 07:32:55.824',NULL,NULL),
(X'4983e7297b77c6ac25b9b48af99b4ee9','2027-01-02 07:32:59.673',NULL,NULL),
(X'4aca7d006d76d9ddf28f73aef02f64c1','2027-01-02 07:32:59.670',NULL,NULL),
(X'4b1762cd599626726e9004ab68a2902d','2027-01-02 07:32:57.556',NULL,NULL),
(X'4b5a3f9191901f7ddd263221d8c5f1c1','2027-01-02 07:32:52.153','8',1),
(X'4c1322f4c57537672cc191d70a98272c','2027-01-02 07:32:57.203',NULL,NULL),
(X'4f3406936253267a4ba5011b1cca7184','2027-01-02 07:32:57.235','39',1),
(X'51319bad265144c9fafa3b6110fbcf73','2027-01-02 07:32:48.750',NULL,NULL),
(X'555ac88d8c93a4b58290bd0db3fa1d58','2027-01-02 07:32:51.501',NULL,NULL),
(X'56003d3d64c0ac4a7b2efc6d26a9c58a','2027-01-02 07:32:56.214',NULL,NULL),
(X'560d3c0b4808ed2cad853e7d9c934a68','2027-01-02 07:32:53.251','29',1),
(X'5783a92da03c409cc380bb2362be4beb','2027-01-02 07:32:57.875',NULL,NULL),
(X'57ca130d54f97f56c276bf7de5b33308','2027-01-02 07:32:50.967',NULL,NULL),
(X'58a4005d89ebb9102c27d18e8454aa77','2027-01-02 07:33:06.558',NULL,NULL),
(X'592015d752a30e99646f749b03e462d0','2027-01-02 07:32:53.066',NULL,NULL),
(X'5ba6e53987b44a929c23db191a58520e','2027-01-02 07:32:57.367',NULL,NULL),
(X'5bdbd0e39369ece5698e0deeaa6d4cc7','2027-01-02 07:32:52.294','14',1),
(X'61a52301d94d086f3a22a4daa5031d10','2027-01-02 07:32:55.624',NULL,NULL),
(X'637301ac6b3517cc87d3cae9775aff85','2027-01-02 07:32:51.203',NULL,NULL),
(X'67beb172de2c4abe85346924863877dc','2027-01-02 07:32:52.075',NULL,NULL),
(X'67d7f7d1eabc66e865dbea7bce5b07cb','2027-01-02 07:32:54.965',NULL,NULL),
(X'683edf0ebe0ab468765044fe3ebcc9e5','2027-01-02 07:32:53.237','28',1),
(X'695cce36685b274c3bd2212da0426124','2027-01-02 07:32:57.632',NULL,NULL),
(X'6aa62fdfe76a26e2ca65cce8c1312bc0','2027-01-02 07:32:52.205',NULL,NULL),
(X'6ab40da4b53b27e57f1528bb5294c402','2027-01-02 07:32:55.475',NULL,NULL),
(X'6c19998511a4edfbae5a2718fb65f4ee','2027-01-02 07:32:57.686',NULL,NULL),
(X'6c31d02a39725c7f1658b0d9babc6f0a','2027-01-02 07:32:59.679',NULL,NULL),
(X'6e0682f7a568d59930a244b221f7e89a','2027-01-02 07:32:54.899','20',1),
(X'6f39151548fe6e6f6a8475ef4d445414','2027-01-02 07:32:51.243',NULL,NULL),
(X'71d001353ef8faca99a4192655621210','2027-01-02 07:32:53.469',NULL,NULL),
(X'7314a64d70099a86b354456974aa9c8e','2027-01-02 07:32:55.139',NULL,NULL),
(X'7573e00ecd5c52a4343b47f26b39e990','2027-01-02 07:32:59.649',NULL,NULL),
(X'75b37fed93a0a6315e4905ef39ede2a1','2027-01-02 07:32:53.324','14',1),
(X'769aa40419cecf09a48d1800b2f44d52','2027-01-02 07:32:52.634',NULL,NULL),
(X'773d0af1c6a019ec3f4dad405a88487f','2027-01-02 07:32:52.126',NULL,NULL),
(X'782089b5ffdbaf0dfb4f6d849d235633','2027-01-02 07:33:06.522','47',1),
(X'7a144f2b7a9b31f5355acdfcf83c00bf','2027-01-02 07:32:52.757',NULL,NULL),
(X'7a528454f4c6e41824f5d327a57bbea9','2027-01-02 07:32:54.860','19',1),
(X'7a6695412592aeb459fe9831b69814a3','2027-01-02 07:32:52.224','11',1),
(X'7aa1256c2d79681f638747cd5886889f','2027-01-02 07:33:00.630',NULL,NULL),
(X'7acb67cd889104a8f7ab9562777964a3','2027-01-02 07:32:55.674',NULL,NULL),
(X'7b48ba6d4db11882834f74be8192db4f','2027-01-02 07:32:52.903','26',1),
(X'7e8b48d46ab01260d809196b02255721','2027-01-02 07:32:53.484','17',1),
(X'7ebfda4a4f125960231e481de68f80be','2027-01-02 07:32:53.445','16',1),
(X'7fd3351aa3bf18022b36fa2af4674363','2027-01-02 07:32:52.028',NULL,NULL),
(X'8039a0ac426e8483972ad907760bc7e9','2027-01-02 07:32:51.716',NULL,NULL),
(X'8100cfb126efbececfda6fb347bf76c2','2027-01-02 07:32:53.503',NULL,NULL),
(X'8307d3c6b4b658f9c5047fc4c073b035','2027-01-02 07:32:57.596',NULL,NULL),
(X'83b229d5f1a0a723b9083807ce029b92','2027-01-02 07:32:51.021',NULL,NULL),
(X'849a10fa6f13fc249043d6328d003476','2027-01-02 07:32:55.744',NULL,NULL),
(X'85a705f56b5018d11c78978d7a85db6a','2027-01-02 07:32:55.880',NULL,NULL),
(X'867f0beda4e36444a9879597628aea28','2027-01-02 07:32:59.778',NULL,NULL),
(X'89e587bc61948ad1b6fb6a8085a16954','2027-01-02 07:32:53.367','15',1),
(X'8b679dcb7e1f0ca5ba28fe280d52b1d4','2027-01-02 07:32:52.368',NULL,NULL),
(X'8c2f6419c8ddce5c0ff54cd29247f7f7','2027-01-02 07:32:51.619',NULL,NULL),
(X'90111e1b4e9c3b686c4e1751e0dca977','2027-01-02 07:32:50.794',NULL,NULL),
(X'90db80460be9e23d3785cc38ff8c7d97','2027-01-02 07:32:51.929',NULL,NULL),
(X'9103c6480530de5a3cd553171ffa60ef','2027-01-02 07:32:55.654',NULL,NULL),
(X'91d3142bdbe2c38d5e62c465f898b699','2027-01-02 07:33:06.542','32',1),
(X'9411419f74e345b0b4901f416cc68fc5','2027-01-02 07:32:52.975',NULL,NULL),
(X'94550af3204d7c9689630ea9949f5e20','2027-01-02 07:32:56.059',NULL,NULL),
(X'953c0113bdf3c62a37f0bca109569c61','2027-01-02 07:32:51.527','3',1),
(X'96468093c00f08dd70ca3a0a80cfe7de','2027-01-02 07:32:55.799',NULL,NULL),
(X'97bda22363734e2a24ce9fb0c303bdfe','2027-01-02 07:32:55.088',NULL,NULL),
(X'9aae9de1f399e367c72f240a174d8fdd','2027-01-02 07:32:52.573',NULL,NULL),
(X'9ac7c1d10ee8a1550ede22d86331971d','2027-01-02 07:32:57.269',NULL,NULL),
(X'9b83429b2155126ea3cba4b0347fad04','2027-01-02 07:32:53.191',NULL,NULL),
(X'9b94904d471bdbd5a3a1f7baebb7b752','2027-01-02 07:32:52.935',NULL,NULL),
(X'9c353f1074b6b4ad284bc248c8158e0f','2027-01-02 07:32:50.699',NULL,NULL),
(X'9ca8322526bdb66d7ecf5707e5055aee','2027-01-02 07:32:53.620',NULL,NULL),
(X'9d5caa4809596f7e787704ca9fc0b8a5','2027-01-02 07:32:57.495',NULL,NULL),
(X'9dfcc9a35651a56491221b39dba39b1c','2027-01-02 07:32:53.210',NULL,NULL),
(X'9e55f56db223bb530b8e6fd62ee49072','2027-01-02 07:32:56.103',NULL,NULL),
(X'9f02516998e8d09531f49c966bf13ead','2027-01-02 07:32:52.510',NULL,NULL),
(X'a09132e5e5a88546bf35bf3d757c3ba4','2027-01-02 07:32:52.615',NULL,NULL),
(X'a2a8897dad6b8bb7b016f1cd5ed97b13','2027-01-02 07:32:51.437','2',1),
(X'a3b068441a8052d18b7a7cb0905cd052','2027-01-02 07:32:51.139',NULL,NULL),
(X'a5095c42fdf3d9fe7159469877103ff3','2027-01-02 07:32:51.071',NULL,NULL),
(X'a531e0ca8f4f57e6ffdc0e38f6941afc','2027-01-02 07:32:59.674',NULL,NULL),
(X'a63950c48b00325283f23820233bc0f6','2027-01-02 07:32:55.859',NULL,NULL),
(X'a810096398a7409f5b2e257bb361d384','2027-01-02 07:32:53.165',NULL,NULL),
(X'a91abb5a5a0d74d34b34d72cd8e2d084','2027-01-02 07:32:58.011','46',1),
(X'a9fc6775adcb91f951da9d776a1d599c','2027-01-02 07:32:57.666',NULL,NULL),
(X'aaa8f024cd805f84e5c15903d1ca3496','2027-01-02 07:32:52.093','9',1),
(X'abd99df49900871e838411974afec1a9','2027-01-02 07:32:50.953',NULL,NULL),
(X'acff48b6d1362c178163efb6dffbd728','2027-01-02 07:32:55.055',NULL,NULL),
(X'ad9c301fd9e0733e94037a9dfdd285ab','2027-01-02 07:32:59.634',NULL,NULL),
(X'b0da0811ef81d53e91e5600957f5744f','2027-01-02 07:32:53.346',NULL,NULL),
(X'b168ec8a44abf0284e81671808b88843','2027-01-02 07:33:00.470','31',1),
(X'b1c84c2b7bc02228603597281d139cd0','2027-01-02 07:32:54.847',NULL,NULL),
(X'b27090c511dbe3ad58b85945ea8d8b13','2027-01-02 07:32:57.290','40',1),
(X'b39173ba6abaad0b094459c58f618b1e','2027-01-02 07:32:52.330','16',1),
(X'b3c61e44fc9f21fb378d070a8d2b4e5d','2027-01-02 07:32:52.272','13',1),
(X'b5d13f0798018fb2c8368f6b1f73d502','2027-01-02 07:32:49.471',NULL,NULL),
(X'b70403888250187f5206b5c52b997358','2027-01-02 07:32:51.676','6',1),
(X'b7f954d2f1a9f453a7c3f67f789bd1c6','2027-01-02 07:32:56.234',NULL,NULL),
(X'b84122119b94d7e3fbc06c3ba7a52e79','2027-01-02 07:32:57.320',NULL,NULL),
(X'ba1b2012c890e2586bc4af7fe6b3cae6','2027-01-02 07:32:58.630',NULL,NULL),
(X'bb43f29802375ae4f535ba3f87a8eac5','2027-01-02 07:32:52.724','22',1),
(X'bdca0540ddc0813749863b3c15d7257b','2027-01-02 07:32:51.860',NULL,NULL),
(X'c02e17d68161d4c414c9ce2fc4e82a91','2027-01-02 07:32:57.923',NULL,NULL),
(X'c1d5ff4f48f9058b7e48b76514837ebd','2027-01-02 07:32:57.617','28',1),
(X'c2285362be136ffe9d271e446ba02e1b','2027-01-02 07:32:57.702',NULL,NULL),
(X'c2336ff4857b5f52e71931cb7eb9102e','2027-01-02 07:32:52.681','10',1),
(X'c2659991e1de7d3c43cb528bf1d5243f','2027-01-02 07:33:00.454',NULL,NULL),
(X'c2bfc68e8cf4fab55f1ad11aba1f7101','2027-01-02 07:33:04.715',NULL,NULL),
(X'c4eaa38469abd670d0a1415be5274dab','2027-01-02 07:32:57.901',NULL,NULL),
(X'c60bbcce4895838f5552142087cd1e4e','2027-01-02 07:32:51.586',NULL,NULL),
(X'c640646968fa9d316521fa2903997966','2027-01-02 07:32:51.798',NULL,NULL),
(X'ca2cd390482c5aac16abb8f6955bdb01','2027-01-02 07:32:52.848','12',1),
(X'ca62ad4cd58aebb03a7ed42c1bfef929','2027-01-02 07:32:52.255','12',1),
(X'ca84eed6541a93be1388725a697c61bd','2027-01-02 07:32:54.574',NULL,NULL),
(X'cb43aeae0efc28cd1de8670ee1a89a27','2027-01-02 07:32:52.783',NULL,NULL),
(X'cca39cd301986de6d559b2a399e2b4de','2027-01-02 07:32:52.394',NULL,NULL),
(X'ce5866163d8ae4182020ca41142b9bdb','2027-01-02 07:32:51.606','5',1),
(X'd0c4fa74312c9d7d66028ab0f74dff7f','2027-01-02 07:32:51.344','1',1),
(X'd2aebf1d2b03f9861b3530eb6ad9dac1','2027-01-02 07:32:52.172',NULL,NULL),
(X'd32170f4a611a6e178d6f14724af8ed0','2027-01-02 07:32:59.697',NULL,NULL),
(X'd4cba05a7d1c459824db4b981851da1c','2027-01-02 07:32:52.878',NULL,NULL),
(X'd5f22a9d37517deeeb7e3517683252ee','2027-01-02 07:32:51.180',NULL,NULL),
(X'd66c2c11980cd69bc4035bd35a946fdb','2027-01-02 07:32:51.419','2',1),
(X'd6978cdb10ac85578ceb149671c8e15a','2027-01-02 07:32:51.226',NULL,NULL),
(X'd85a625b8d8e1109c42424ba1b098244','2027-01-02 07:32:55.126',NULL,NULL),
(X'd86096314fedbee96a5dc34038b4ea9e','2027-01-02 07:32:51.981','6',1),
(X'da5e21332e8f684b4106ebabbbdec31a','2027-01-02 07:32:51.646',NULL,NULL),
(X'dc97c9b465ba7fc60a0244f16c0db803','2027-01-02 07:32:55.166',NULL,NULL),
(X'e09010b61345bcaa1469b1bb39b6b550','2027-01-02 07:32:52.651',NULL,NULL),
(X'e1faf8118a5af8127960cfa70e6a30ff','2027-01-02 07:32:56.010',NULL,NULL),
(X'e23fc9a72b5b6db6d05c1bf758bc4839','2027-01-02 07:32:52.006',NULL,NULL),
(X'e3aa7eea807d4f463548185476624e73','2027-01-02 07:32:59.228','30',1),
(X'e6c4d08df44e1caf3df921a3024c97ea','2027-01-02 07:32:59.781',NULL,NULL),
(X'e7dd84fd082c3269db64724e330100ee','2027-01-02 07:32:57.438',NULL,NULL),
(X'e81b054ca6745b9e79222f5bf042cb73','2027-01-02 07:32:53.309',NULL,NULL),
(X'e9d84385f4659441f154bd270c34c5fe','2027-01-02 07:32:57.408',NULL,NULL),
(X'eb1a38f73bf7bfd8191269ace7c1cc02','2027-01-02 07:32:55.104',NULL,NULL),
(X'ebf29c9b8152cf55e85281cabb35ea74','2027-01-02 07:32:55.264',NULL,NULL),
(X'ecd8b40463c79c45da1baf7d037f751b','2027-01-02 07:32:53.382',NULL,NULL),
(X'ed5917ee528103841c9bd8cd435d0a7a','2027-01-02 07:32:50.720',NULL,NULL),
(X'ee6cb5c065fd5c6d2899962c4096e1ae','2027-01-02 07:32:49.830',NULL,NULL),
(X'ef2104418c24ec9196b7079d20368e49','2027-01-02 07:32:54.874',NULL,NULL),
(X'efe8a66db2c86ef8436490a580446792','2027-01-02 07:32:55.366','21',1),
(X'f012cce6334ad53065549483bbaba79e','2027-01-02 07:32:52.829',NULL,NULL),
(X'f17200e103313f6629d467caac58567d','2027-01-02 07:32:52.105','7',1),
(X'f1c3e46e184e551782c44c5637e3d907','2027-01-02 07:32:59.713',NULL,NULL),
(X'fa156b1b02f275f6e91867071ac337e2','2027-01-02 07:33:04.562',NULL,NULL),
(X'fbb8674f6a80abd22c4133374085053a','2027-01-02 07:32:57.938','45',1),
(X'fc7256610e72693cd41601659ef9ece1','2027-01-02 07:32:51.303','1',1),
(X'fdefe581c455496717c8038a25bb369a','2027-01-02 07:32:57.569','27',1),
(X'ff2b778f61adadbee9aa605eda4c2eed','2027-01-02 07:32:51.642','4',1);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-02 07:32:00.000',X'7265706169726572',1,0),
(4,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',1,0),
(7,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',0,1),
(9,'2027-01-02 07:32:00.000',X'6f7574616765',0,8),
(11,'2027-01-02 07:32:00.000',X'7374657073',2,0),
(13,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',0,1),
(14,'2027-01-02 07:32:00.000',X'6465706c6f796564',1,1),
(14,'2027-01-02 07:32:00.000',X'77c3b6726b65722d31',0,3),
(16,'2027-01-02 07:32:00.000',X'6372617368696e67',0,1),
(16,'2027-01-02 07:33:00.000',X'6372617368696e67',0,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',16,'2027-01-02 07:33:00.627',NULL),
(X'637573746f6d657273',15,'2027-01-02 07:32:58.626',NULL),
(X'6465706c6f796564',14,'2027-01-02 07:32:58.626',NULL),
(X'6c696d69746564',6,'2027-01-02 07:32:53.619',NULL),
(X'6f7574616765',9,'2027-01-02 07:32:55.623',NULL),
(X'707573683a766d3a3234303338',10,'2027-01-02 07:32:55.623',NULL),
(X'7265706169726572',4,'2027-01-02 07:32:52.615',NULL),
(X'7374657073',11,'2027-01-02 07:32:56.624',NULL),
(X'77c3b6726b65722d31',1,'2027-01-02 07:32:52.615',NULL),
(X'77c3b6726b65722d31',3,'2027-01-02 07:32:51.615',NULL),
(X'77c3b6726b65722d31',4,'2027-01-02 07:32:52.615',NULL),
(X'77c3b6726b65722d31',6,'2027-01-02 07:32:53.619',NULL),
(X'77c3b6726b65722d31',7,'2027-01-02 07:32:53.619',NULL),
(X'77c3b6726b65722d31',13,'2027-01-02 07:32:56.624',NULL),
(X'77c3b6726b65722d31',14,'2027-01-02 07:32:57.626',NULL);
