CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_LlBFYOBfB9QsL+WhjF7DXNbr+x06LC6U73XYZU/PFpE=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 19:50:13.183',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_WnfDTaBPhhRvG9q5/4abT55CZlK/YIscw7WU7h1RkzI=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 19:50:13.183',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_vLqGoRiEynRYM8irXqAIKGUMPd+eaS3ocDUaBR2lNAs=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-02 19:50:13.183',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-06 23:50:10.214','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('e0edc18ce8b4','Workers',X'ecda9283296172a03636f4af0ee6ad8f59fb33535306f59098d6ee38ca1b4ada','[\"work\"]','[\"orders\"]','2027-01-02 19:50:04.349','2027-02-13 11:50:04.264',NULL,X'3e5aebb084b44daaefa265379ac60e843814a66d9bdc07ef11a6073672145a66','2027-01-03 19:50:04.385',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-02 19:50:02.093',NULL,'2027-01-02 19:50:04.348',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=51 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-02 19:50:02.099',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-02 19:50:02.100',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-02 19:50:04.355',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a653065646331386365386234',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-13T11:50:04.264Z\"}','29e0d57e-014e-41a7-844e-68c217763503',X'3132372e302e302e31'),
('4','2027-01-02 19:50:04.390',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a653065646331386365386234',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-03T19:50:04.385Z\"}','4692443a-6dc7-4f77-bfac-f035a2e30b21',X'3132372e302e302e31'),
('5','2027-01-02 19:50:04.488',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','ab392694-b79d-4a8e-a4c6-eaaeb6f4a35d',X'3132372e302e302e31'),
('6','2027-01-02 19:50:04.675',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a646330323034616262396230383437333762643631393663',NULL,NULL,NULL,NULL,'89e35e67-c946-4e40-90ad-344d36745ea3',X'3132372e302e302e31'),
('7','2027-01-02 19:50:04.834',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'b146b2cf-96d1-40f8-bf12-0ffe4d7e9e68',X'3132372e302e302e31'),
('8','2027-01-02 19:50:05.089',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','6eb88e78-5b2b-49e7-b48f-d0680df97edd',X'3132372e302e302e31'),
('9','2027-01-02 19:50:05.130',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','32528d52-9cf0-4ec5-9380-d41489ca6c90',X'3132372e302e302e31'),
('10','2027-01-02 19:50:05.154',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','237d6a2c-1f96-4268-ba04-98e6355345b7',X'3132372e302e302e31'),
('11','2027-01-02 19:50:05.217',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2ea08f8d-47ff-4877-a8fc-ae3d5b20065f',X'3132372e302e302e31'),
('12','2027-01-02 19:50:05.289',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4ec54aba-6c3c-4e68-b10c-ee5caac9d021',X'3132372e302e302e31'),
('13','2027-01-02 19:50:05.796',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','10ca914d-1f09-4cd5-bc3e-97ebb8e0f1e5',X'3132372e302e302e31'),
('14','2027-01-02 19:50:06.088',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','762e5b99-46e1-4e41-a79a-675ac5ebec81',X'3132372e302e302e31'),
('15','2027-01-02 19:50:06.978',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','7044eae3-00bd-4c3c-aadc-859fcfe29284',X'3132372e302e302e31'),
('16','2027-01-02 19:50:07.438',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','7b712e0f-e20f-46a8-a306-a598a04cb440',X'3132372e302e302e31'),
('17','2027-01-02 19:50:07.610',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','67b7328b-03a0-4dc2-9d40-0fe9d713a738',X'3132372e302e302e31'),
('18','2027-01-02 19:50:07.895',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','93d97c81-232f-4043-bc19-7e71775eb93f',X'3132372e302e302e31'),
('19','2027-01-02 19:50:08.120',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-02T19:50:08.112Z\",\"heldBy\":\"key:recorded\"}','ea80f8a1-f288-4151-80c9-1d19ab21295c',X'3132372e302e302e31'),
('20','2027-01-02 19:50:08.139',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-02T19:50:08.136Z\"}','21d8c7e0-563e-48d5-b253-d8725c2b4b2a',X'3132372e302e302e31'),
('21','2027-01-02 19:50:08.158',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','9cba48f5-b44a-48eb-9ad1-018ddc221053',X'3132372e302e302e31'),
('22','2027-01-02 19:50:08.194',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','df703a3e-31e6-4bd8-942c-120641064d8d',X'3132372e302e302e31'),
('23','2027-01-02 19:50:08.229',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','3b39bd10-7bfc-41e7-8c48-13cad52e7188',X'3132372e302e302e31'),
('24','2027-01-02 19:50:08.306',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-02T19:50:08.288Z\",\"taskId\":\"27\"}','388b7323-3c92-4111-a5ef-cfbd4475ca99',X'3132372e302e302e31'),
('25','2027-01-02 19:50:08.353',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','74a1d2e1-025a-4c26-89f6-b5af09d5c173',X'3132372e302e302e31'),
('26','2027-01-02 19:50:08.373',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','174a6970-197a-48b1-86c3-cddbaf0ea392',X'3132372e302e302e31'),
('27','2027-01-02 19:50:08.394',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','845ee356-d30a-4e00-807a-450507df89f9',X'3132372e302e302e31'),
('28','2027-01-02 19:50:08.396',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2027-01-02 19:50:10.062',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','2895d662-323f-41ca-9a76-3823775cb829',X'3132372e302e302e31'),
('30','2027-01-02 19:50:10.148',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','4b07b4f7-0086-40bd-bd96-1429957d3e62',X'3132372e302e302e31'),
('31','2027-01-02 19:50:10.157',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2027-01-02 19:50:10.185',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'5915e73c-4e67-4dfc-b3c4-95eec114493b',X'3132372e302e302e31'),
('33','2027-01-02 19:50:10.231',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-06T23:50:10.214Z\"}','db15e4d5-ded0-4857-9021-be295c4098c5',X'3132372e302e302e31'),
('34','2027-01-02 19:50:10.273',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','8c861dd8-47b4-4354-8418-ca243083687c',X'3132372e302e302e31'),
('35','2027-01-02 19:50:10.287',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','1edd72d7-bf9f-4804-9829-522c13b09417',X'3132372e302e302e31'),
('36','2027-01-02 19:50:10.313',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','7309f278-d070-4660-b70e-279a06f62475',X'3132372e302e302e31'),
('37','2027-01-02 19:50:10.329',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','21e13785-6b17-4b14-9924-109a3bc7e0f3',X'3132372e302e302e31'),
('38','2027-01-02 19:50:10.350',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4722b92e-95cc-4b55-b84c-dc24ae633226',X'3132372e302e302e31'),
('39','2027-01-02 19:50:10.398',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2027-01-02 19:50:10.662',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2027-01-02 19:50:10.696',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','edf763cc-61c5-40b7-a6b6-7caa9c09e4fe',X'3132372e302e302e31'),
('42','2027-01-02 19:50:10.706',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2027-01-02 19:50:10.864',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','ae9bb911-bbc5-4bea-a81e-8a432a1755bf',X'3132372e302e302e31'),
('44','2027-01-02 19:50:12.271',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d478f1e9-343d-403b-a5ca-96564a31163a',X'3132372e302e302e31'),
('45','2027-01-02 19:50:12.526',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','2c76ce46-17b7-4a3e-a138-7aca1552d58e',X'3132372e302e302e31'),
('46','2027-01-02 19:50:13.114',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','857e097c-7b31-43ae-9765-4a814635ed18',X'3132372e302e302e31'),
('47','2027-01-02 19:50:13.180',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T19:50:13.160Z\",\"until\":null}}','0a542a92-463c-41b1-8ed2-c807a13b63b6',X'3132372e302e302e31'),
('48','2027-01-02 19:50:13.184',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"overrides\",\"floor\":1764797000000}',NULL,NULL),
('49','2027-01-02 19:50:13.210',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T19:50:13.160Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T19:50:13.201Z\",\"until\":\"2027-01-02T21:50:13.201Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-02T19:50:13.160Z\",\"until\":null}}','1eee5eb4-4a19-4b07-a7c3-3d7786d5abe7',X'3132372e302e302e31'),
('50','2027-01-02 19:50:13.384',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','9b5ca2a5-5f02-4438-91bd-13a28e366583',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2027-01-02 19:51:07.743','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798919407629,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798919407629,\"endedAtMs\":1798919407725,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798919407656,\"expiresAtMs\":1798923007656,\"heardAtMs\":1798919407656,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798919408136,\"probedAtMs\":1798919408136,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'2'),
('dead-tasks',7,'1'),
('dead-tasks',9,'2'),
('dead-tasks',13,'2'),
('dead-tasks',14,'2'),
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
(1,0,'10','2','4','1','1','2027-01-02 19:50:07.474594'),
(2,0,'1','0','0','0','0','2027-01-02 19:50:05.783580'),
(3,0,'0','0','0','0','0','2027-01-02 19:50:05.783580'),
(4,0,'2','0','1','0','1','2027-01-02 19:50:07.367069'),
(5,1,'0','0','0','1','0','2027-01-02 19:50:22.378127'),
(6,0,'2','1','0','0','0','2027-01-02 19:50:07.799757'),
(7,0,'2','0','2','1','0','2027-01-02 19:50:08.121714'),
(8,0,'1','0','0','0','0','2027-01-02 19:50:08.306756'),
(9,0,'0','0','0','3','0','2027-01-02 19:50:10.123999'),
(11,0,'2','0','0','0','2','2027-01-02 19:50:10.662651'),
(12,0,'1','0','0','0','0','2027-01-02 19:50:10.488216'),
(13,0,'1','0','0','0','0','2027-01-02 19:50:12.234220'),
(14,0,'0','0','0','3','0','2027-01-02 19:50:12.449163'),
(14,1,'0','0','0','-1','1','2027-01-02 19:50:12.737717'),
(15,1,'1','0','0','0','0','2027-01-02 19:50:13.253235'),
(16,1,'1','1','0','0','0','2027-01-02 19:50:16.086346');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-02 19:50:05.573','2027-01-02 19:50:05.573','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:05.617','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-02 19:50:07.943','2027-01-02 19:50:07.943','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:07.991','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-02 19:50:09.994','2027-01-02 19:50:08.413','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:10.029',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-02 19:50:08.747','2027-01-02 19:50:08.456','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:08.824',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-02 19:50:10.081','2027-01-02 19:50:10.054','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2027-01-02 19:50:10.112',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_29_1798919408429'),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 19:50:12.404','2027-01-02 19:50:12.404','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:12.440','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 19:50:12.624','2027-01-02 19:50:12.624','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2027-01-02 19:50:12.718','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_41_1798919412354'),
('47',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-02 19:50:22.184','2027-01-02 19:50:22.184','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-02 19:50:22.318','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2027-01-02 20:00:07.386',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2027-01-02 19:50:10.940');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-02 19:50:08.369',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('47','2027-01-02 19:50:22.318',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-02 19:00:00','3'),
(X'32732894b100d8c8','2027-01-02 19:00:00','1'),
(X'499abd3446e4421e','2027-01-02 19:00:00','1'),
(X'710eeb26377cdb19','2027-01-02 19:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-02 19:00:00','1'),
(X'adf02c67c84e5897','2027-01-02 19:00:00','4'),
(X'cf01883e02f652ad','2027-01-02 19:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-02 19:50:12.388','2027-01-02 19:50:12.718','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-02 19:50:12.338','2027-01-02 19:50:12.338','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2027-01-02 19:50:10.811','2027-01-02 19:50:10.811','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-02 19:50:05.617','2027-01-02 19:50:05.617','2','2027-01-02 19:50:06.908','2027-01-02 19:50:06.908','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-02 19:50:07.991','2027-01-02 19:50:07.991','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2027-01-02 19:50:08.708','2027-01-02 19:50:10.112','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-02 19:50:05.867','2027-01-02 19:50:05.945','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-06 19:50:10.648');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-02 19:50:05.595','2027-01-02 19:50:05.617','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-02 19:50:05.742','2027-01-02 19:50:05.762','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-02 19:50:05.851','2027-01-02 19:50:05.867','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-02 19:50:05.929','2027-01-02 19:50:05.945','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2027-01-02 19:50:07.168','2027-01-02 19:50:07.178',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2027-01-02 19:50:07.975','2027-01-02 19:50:07.991','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2027-01-02 19:50:08.482','2027-01-02 19:50:08.494',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2027-01-02 19:50:10.007','2027-01-02 19:50:10.029',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2027-01-02 19:50:08.517','2027-01-02 19:50:08.547',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2027-01-02 19:50:08.681','2027-01-02 19:50:08.708',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2027-01-02 19:50:08.616','2027-01-02 19:50:08.647',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2027-01-02 19:50:08.797','2027-01-02 19:50:08.824',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2027-01-02 19:50:10.069','2027-01-02 19:50:10.081',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2027-01-02 19:50:10.097','2027-01-02 19:50:10.112',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2027-01-02 19:50:12.309','2027-01-02 19:50:12.338','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2027-01-02 19:50:12.365','2027-01-02 19:50:12.388','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2027-01-02 19:50:12.423','2027-01-02 19:50:12.440','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2027-01-02 19:50:12.695','2027-01-02 19:50:12.718','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('46',1,'29',1,X'6372617368696e67','2027-01-02 19:50:13.461','2027-01-02 19:50:14.597','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',2,'30',1,X'6372617368696e67','2027-01-02 19:50:14.636','2027-01-02 19:50:15.899','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('47',1,'32',0,X'77c3b6726b65722d31','2027-01-02 19:50:22.271','2027-01-02 19:50:22.318','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-02 19:50:05.380','2027-01-02 19:50:05.380','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-02 19:50:05.538','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-02 19:50:05.472','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499699,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-02 19:50:05.718','2027-01-02 19:50:05.718','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-02 19:50:05.762',NULL,X'77c3b6726b65722d31','2027-01-02 19:50:05.742','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499699,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-02 19:50:05.833','2027-01-02 19:50:05.833','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 19:50:06.200',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499699,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-02 19:50:05.906','2027-01-02 19:50:05.906','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 19:50:06.200',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499699,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-02 19:50:06.200','2027-01-02 19:50:06.200','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-02 19:50:06.748',NULL,X'7265706169726572','2027-01-02 19:50:06.701','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499699,'task_5_1798919405833'),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-02 19:50:07.412','2027-01-02 19:50:07.412','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-02 19:50:07.459',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499699,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-02 19:50:08.647','2027-01-02 19:50:08.429','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 19:50:10.054',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499699,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-02 19:50:10.394','2027-01-02 19:50:10.394','1',1,NULL,NULL,NULL,1,'2027-01-02 19:50:10.430',NULL,X'7374657073','2027-01-02 19:50:10.413','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499699,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-02 19:50:10.580','2027-01-02 19:50:10.580','1',1,NULL,NULL,NULL,1,'2027-01-02 19:50:10.618',NULL,X'7374657073','2027-01-02 19:50:10.596','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499699,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:10.883','2027-01-02 19:50:10.883','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-02 19:50:12.083',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-02 19:50:11.883',499699,NULL),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-02 19:50:12.299','2027-01-02 19:50:12.299','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 19:50:12.624',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499699,NULL),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-02 19:50:12.354','2027-01-02 19:50:12.354','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-02 19:50:12.624',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499699,NULL),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-02 19:50:12.624','2027-01-02 19:50:12.624','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2027-01-02 19:50:12.665',NULL,X'6465706c6f796564','2027-01-02 19:50:12.645','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499699,'task_40_1798919412299');
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-03 19:50:07.399',X'24595c338d44c028520e73ed94ee11435991dfac2262ead3fa05579676dbe0ab972630dce244fc29176d483dccd95b4cfa88638267fde3befbcddccd285aba0741e159d7b3a3bccd21c470fda8ec9e9839aae6a0df1b0079e4a7891ab4998d3053380706bb1569d6331ffeff5dcd8354aaeec74ee3c4245e3df4a4c1afc3ce3cdfc7c4ba6cb1bee836eb8e3ae6e90083ee2a5a217bad1d201b0ff33fd6a8926297942ee0251438439724d17e95e494f82bfcb89e236ad69242e9179ab86fecd95a4602d2245249969169a4984255964f98f7bbd186469fd486c949b5475f1dd79ca852bb3fe1f702b51af812fc4345e8069b2a5c660bda7365c22ebaefdb856c1f3ab1d29f79ca223515e8e2d0d4425d8c4c7ebbb0efca3368c00d7c92b575891eacc82ed8d29ee01f3283d130b64f70e4933f3f');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'd19a5c97fb2691af077e527deaf712477eb50fddf2bf42b9788f60ad50994e21');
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
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2027-01-02 19:50:10.393','2027-01-02 19:50:10.487','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-02 19:50:10.579',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-02 19:50:04.649');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2027-01-02 19:50:07.796','23',X'','0'),
(15,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-02 19:50:13.224','45',X'6e6f6e65','1798926613201');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2027-01-02 19:50:07.290','2027-01-02 20:50:07.290',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2027-01-02 19:50:07.776','2027-01-02 20:50:07.776',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2027-01-02 19:50:07.203','2027-01-02 20:50:07.222','{\"done\":0.5}','2027-01-02 19:50:07.225',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','46',16,X'6372617368696e67','2027-01-02 19:50:15.992','2027-01-02 20:50:15.992',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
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
(X'ab0670166dc2931166b4daa225356e2a','2027-01-02 19:50:22.378','2027-01-02 19:50:22.881');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('4',1,X'0000000000000000',1,1,'43'),
('4',2,X'162d05f926383cec',1,1,'44'),
('4',30,X'162d05f926383cec',0,0,'3'),
('4',30,X'32732894b100d8c8',0,0,'1'),
('4',31,X'162d05f926383cec',0,0,'2'),
('4',31,X'32732894b100d8c8',0,0,'1'),
('4',33,X'0000000000000000',0,2,'0');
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
('1',1,'5',4,X'7265706169726564','2027-01-02 19:50:05.867',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-02 19:50:05.945',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2027-01-02 19:50:07.412',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2027-01-02 19:50:10.726',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2027-01-02 19:50:12.338',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2027-01-02 19:50:12.388',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2027-01-02 19:50:12.440',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-02 19:50:06.200','2027-01-02 19:50:06.024','2027-01-02 19:50:06.444',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-02 19:50:07.429','2027-01-02 19:50:07.522','2027-01-02 19:50:07.522','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-02 19:50:10.837','2027-01-02 19:50:11.112','2027-01-02 19:50:11.112','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-02 19:50:12.624','2027-01-02 19:50:12.491',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$z/zJHhTNaMCS+Ss35Z0jyA$g9rCw9td5fb6QIkFaeZkoP7eHdpvodfD4G+p8cW/Wq8','admin','2027-01-02 19:50:02.087',1,'[\"*\"]',1,NULL,NULL,'2027-01-02 19:50:04.671',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$bZ8SDOiIyOqq1BrsDK8fgw$wBR55Hn/7KXrsqw1RwOm0XhMHt9DaLiWN/iSsemctrU','viewer','2027-01-02 19:50:04.482',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(15,X'4b756e64652fc3bc20f09fa7b5','2027-01-02 19:50:13.201','2027-01-02 21:50:13.201',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-02 19:50:13.160','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 WfLjRR8O2aRcO6xFZfFPopbED/U=','vm:18108',1,'0','2027-01-02 19:50:02.100',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'f9cfbf06a6549bf8cfb17cfcd574eca2bc9556d1165586b76ea930c6afc3e4c1','L8wAl-GJ2nkk3RwXMftbcDyb9hT0aPV1y2csLeHuRlE','1PU4YZbBVFgWHdgk3Mzm7GE9P_fz9EHmIryspap-myY','PEHCw2GseWvtnT_m9S3r0vfgvlEk_AcqlXjpQYyqeXk',X'2f717565756573','2027-01-02 20:00:05.011');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_p2EZwhH5D2iSwxnNpHcytNzOzDnqimXSoePg4nPa3fY=','whsec_VvxbiPTDlAZLaA1Yy6VXkpLCHU+wpp6LQCaARZucnCs=','2027-01-03 19:50:10.178',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-02 19:50:05.083','2027-01-02 19:50:05.083',NULL,0,0,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-02 19:50:05.128','2027-01-02 19:50:05.794','2027-01-02 19:50:05.794',0,0,0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:05.153','2027-01-02 19:50:05.153',NULL,0,0,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:05.210','2027-01-02 19:50:05.210',NULL,0,0,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:05.284','2027-01-02 19:50:05.284',NULL,0,0,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:07.608','2027-01-02 19:50:07.608',NULL,1,0,0),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:07.890','2027-01-02 19:50:07.890',NULL,1,0,0),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:08.156','2027-01-02 19:50:08.156',NULL,0,0,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2027-01-02 19:50:08.391','2027-01-02 19:50:08.391',NULL,0,0,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2027-01-02 19:50:10.146','2027-01-02 19:50:10.184',NULL,0,0,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:10.327','2027-01-02 19:50:10.327',NULL,0,0,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:10.348','2027-01-02 19:50:10.348',NULL,0,0,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2027-01-02 19:50:10.690','2027-01-02 19:50:10.690',NULL,0,0,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:12.270','2027-01-02 19:50:12.270',NULL,0,0,0),
(15,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:13.111','2027-01-02 19:50:13.111',NULL,1,2,2),
(16,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-02 19:50:13.377','2027-01-02 19:50:13.377',NULL,0,0,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `yields` text DEFAULT NULL, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.999861111111111,'2027-01-02 19:50:07.776',NULL,'2',NULL,NULL),
(15,X'',0,'2027-01-02 19:50:13.295',NULL,'0',NULL,NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-02 19:50:05.538','{\"streak\":{\"count\":2,\"sinceMs\":1798919405617},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798919407178},{\"taskId\":\"2\",\"atMs\":1798919405617}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798919407178,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1798919407178,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798919405617,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1798919405617,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 19:50:10.858'),
(2,NULL,NULL,NULL,'2027-01-02 19:50:10.858'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798919405762},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798919405762}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798919405762,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1798919405762,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798919405762,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-02 19:50:10.858'),
(4,'2027-01-02 19:50:06.748','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798919405945},{\"taskId\":\"5\",\"atMs\":1798919405867}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798919405945,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1798919405867,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 19:50:10.858'),
(5,NULL,NULL,NULL,'2027-01-02 19:50:10.858'),
(6,'2027-01-02 19:50:07.725',NULL,NULL,'2027-01-02 19:50:10.858'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798919407991},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798919407991}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798919407991,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1798919407991,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-02 19:50:10.858'),
(8,NULL,NULL,NULL,'2027-01-02 19:50:10.858'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798919408494},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798919410112},{\"taskId\":\"31\",\"atMs\":1798919410081},{\"taskId\":\"28\",\"atMs\":1798919410029},{\"taskId\":\"30\",\"atMs\":1798919408824},{\"taskId\":\"29\",\"atMs\":1798919408708},{\"taskId\":\"30\",\"atMs\":1798919408647},{\"taskId\":\"29\",\"atMs\":1798919408547},{\"taskId\":\"28\",\"atMs\":1798919408494}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798919410112,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1798919408494,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-02 19:50:10.858'),
(10,NULL,NULL,NULL,'2027-01-02 19:50:10.858'),
(11,'2027-01-02 19:50:10.618',NULL,NULL,'2027-01-02 19:50:10.858'),
(12,NULL,NULL,NULL,'2027-01-02 19:50:10.858'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798919410811},\"latest\":[{\"taskId\":\"37\",\"atMs\":1798919410811}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-02 19:50:10.858'),
(14,'2027-01-02 19:50:12.665','{\"streak\":{\"count\":1,\"sinceMs\":1798919412718},\"latest\":[{\"taskId\":\"44\",\"atMs\":1798919412718},{\"taskId\":\"42\",\"atMs\":1798919412440},{\"taskId\":\"41\",\"atMs\":1798919412388},{\"taskId\":\"40\",\"atMs\":1798919412338}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1798919412718,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1798919412388,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1798919412338,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1798919412338,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(16,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1798919414597},\"latest\":[{\"taskId\":\"46\",\"atMs\":1798919415899},{\"taskId\":\"46\",\"atMs\":1798919414597}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1798919415899,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1798919414597,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-02 19:50:08.288','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-03 00:00:00.000','2027-01-03 00:00:00.000','0',NULL,NULL,'2027-01-02 19:50:08.193','2027-01-02 19:50:08.193'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-03 01:30:00.000','2027-01-03 01:30:00.000','1','27',NULL,'2027-01-02 19:50:08.227','2027-01-02 19:50:08.227');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764797000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'dc0204abb9b084737bd6196cd0127fdcf85fb880799c0311ed52f6a03b145b8b',X'61646d696e','2027-01-02 19:50:04.673','2027-01-02 19:50:04.673','2027-01-03 19:50:04.673',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'91126cf0b43050fdae03f8579c26ed04','2027-01-02 19:50:03.144');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-02 19:50:04.862',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-02 19:50:04.500',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-02 19:50:04.746',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-02 19:50:04.746',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-02 19:50:04.500',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-02 17:50:22.718','2027-01-02 18:50:22.718',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-02 19:50:00',24,3,5,4,'12','3','2',0,9,2,0,1,0,0,0,0,0,0,0,0,0,0,0,1,4,3,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x13 1x15 1x17 1x18 2x23 1x24 1x27 1x32 1x92 1x501','1x10 2x16 1x20 1x22 1x47 1x66 1x69',0,0),
(0,10,'2027-01-02 19:50:10',22,3,16,10,'20','4','7',1,8,9,1,0,0,0,0,0,0,0,0,0,0,0,0,0,15,2,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x10 1x11 1x13 1x15 2x16 2x19 1x21 1x34 1x37 2x39 1x50 2x71 2x91 1x160','2x12 1x15 3x17 1x20 4x23 2x27 1x29 2x31 1x48 1x1136 1x1263',1,1),
(0,300,'2027-01-02 19:50:00',46,6,21,14,'20','4','7',1,17,11,1,1,0,0,0,0,0,0,0,0,0,0,0,1,19,5,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x10 2x11 2x13 2x15 3x17 1x18 2x19 1x21 2x23 1x24 1x27 2x34 1x37 2x39 1x50 2x71 3x92 1x160 1x501','1x10 2x12 1x15 5x17 2x20 5x23 2x27 1x29 2x31 2x48 1x66 1x69 1x1136 1x1263',1,1),
(1,10,'2027-01-02 19:50:00',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x13 1x15 1x22 1x92','1x10 1x22 1x66',0,0),
(1,10,'2027-01-02 19:50:10',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-02 19:50:00',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x13 1x15 1x22 1x92','1x10 1x22 1x66',0,0),
(2,10,'2027-01-02 19:50:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-02 19:50:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-02 19:50:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-02 19:50:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24','1x20',0,0),
(3,300,'2027-01-02 19:50:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24','1x20',0,0),
(4,10,'2027-01-02 19:50:00',5,1,2,2,'2','0','0',0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x23 1x501','2x16 1x47',0,0),
(4,10,'2027-01-02 19:50:10',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-02 19:50:00',5,1,2,2,'2','0','0',0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x23 1x501','2x16 1x47',0,0),
(6,10,'2027-01-02 19:50:00',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x27','1x69',0,0),
(6,10,'2027-01-02 19:50:10',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2027-01-02 19:50:00',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x27','1x69',0,0),
(7,10,'2027-01-02 19:50:00',1,0,0,0,'0','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x32','',0,0),
(7,10,'2027-01-02 19:50:10',2,0,1,1,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'','1x16',0,0),
(7,300,'2027-01-02 19:50:00',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x32','1x16',0,0),
(8,10,'2027-01-02 19:50:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-02 19:50:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-02 19:50:10',4,0,8,4,'0','0','3',0,3,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,7,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13 1x15 1x16 1x34 1x50 1x69 1x88 1x160','2x12 1x15 1x22 2x27 2x31',0,0),
(9,300,'2027-01-02 19:50:00',4,0,8,4,'0','0','3',0,3,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,7,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13 1x15 1x16 1x34 1x50 1x69 1x88 1x160','2x12 1x15 1x22 2x27 2x31',0,0),
(11,10,'2027-01-02 19:50:10',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x19','1x17 1x22',0,0),
(11,300,'2027-01-02 19:50:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x19','1x17 1x22',0,0),
(12,10,'2027-01-02 19:50:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-02 19:50:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-02 19:50:10',3,0,1,1,'1','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x37','1x48',1,1),
(13,300,'2027-01-02 19:50:00',3,0,1,1,'1','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x37','1x48',1,1),
(14,10,'2027-01-02 19:50:10',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11 1x19 1x21 1x71','1x17 1x20 2x23 1x29',0,0),
(14,300,'2027-01-02 19:50:00',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11 1x19 1x21 1x71','1x17 1x20 2x23 1x29',0,0),
(15,10,'2027-01-02 19:50:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-02 19:50:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-02 19:50:10',1,0,2,0,'0','1','0',0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'2x39 1x91','1x1136 1x1263',0,0),
(16,300,'2027-01-02 19:50:00',1,0,2,0,'0','1','0',0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'2x39 1x91','1x1136 1x1263',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','46','2027-01-02 19:50:16.037');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2027-01-02T19:50:07.243Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-02 19:50:05.762',2,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:05.762','2027-01-02 19:50:05.762','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-02T19:50:05.762Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1798919405718'),
('8','2027-01-02 19:50:06.200',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-02 19:50:06.200','2027-01-02 19:50:06.200','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1798919405906'),
('9','2027-01-02 20:50:07.178',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-02 20:50:07.178','2027-01-02 19:50:07.153','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-02 19:50:07.192','2027-01-02 19:50:07.192','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-02 19:50:07.277','2027-01-02 19:50:07.277','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 19:50:07.309','2027-01-02 19:50:07.309','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 19:50:07.327','2027-01-02 19:50:07.327','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('14','2027-01-02 19:50:07.339',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 19:50:07.339','2027-01-02 19:50:07.339','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-02 19:50:07.352','2027-01-02 19:50:07.352','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-02 19:50:07.362','2027-01-02 19:50:07.362','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-02 21:50:07.373','2027-01-02 19:50:07.373','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('18','2027-01-02 19:50:07.386',1,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:07.386','2027-01-02 19:50:07.386','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('19','2027-01-02 19:50:07.399',1,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:07.399','2027-01-02 19:50:07.399','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2027-01-02 19:50:07.759','2027-01-02 19:50:07.759','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('23','2027-01-02 19:50:07.796',6,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:07.796','2027-01-02 19:50:07.796','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-02 19:50:08.062','2027-01-02 19:50:08.062','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-02 19:50:08.087','2027-01-02 19:50:08.087','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('27','2027-01-02 19:50:08.295',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-02 19:50:08.295','2027-01-02 19:50:08.295','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-02T19:50:08.288Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('33','2027-01-02 19:50:10.484',12,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-02 19:50:10.484','2027-01-02 19:50:10.484','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1798919410393}',NULL,0,NULL),
('35','2027-01-02 19:50:10.632',11,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:10.632','2027-01-02 19:50:10.632','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0,NULL),
('36','2027-01-02 19:50:10.648',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-02 19:50:10.648','2027-01-02 19:50:10.648','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-06 19:50:10.648',0,NULL),
('39','2027-01-02 19:50:12.229',13,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:12.229','2027-01-02 19:50:12.229','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('45','2027-01-02 19:50:13.224',15,NULL,NULL,NULL,0,5,NULL,'2027-01-02 19:50:13.224','2027-01-02 19:50:13.224','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('46',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-02 19:50:15.901','2027-01-02 19:50:13.422','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2027-01-02 19:50:07.991',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-02 19:50:08.112',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2027-01-02 19:50:07.352','2027-01-02 19:50:07.339','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2027-01-02 19:50:07.153','2027-01-02 19:50:07.152','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2027-01-02 19:50:07.362','2027-01-02 19:50:07.192','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'46',1,'2027-01-02 19:50:13.422','2027-01-02 19:50:13.422','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2027-01-02 19:50:08.295','2027-01-02 19:50:08.295','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2027-01-02 19:50:08.062','2027-01-02 19:50:08.061','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-02 19:50:06.200','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2027-01-02 19:50:10.648','2027-01-02 19:50:10.648','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2027-01-02 19:50:08.087','2027-01-02 19:50:08.087','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'0718ec1bb2a41fc9da21ca8ae2a27338','2027-01-02 19:50:15.259',NULL,NULL),
(X'07ae33c9c0686cec8c25dccd41caa2e1','2027-01-02 19:50:12.301','40',1),
(X'08260238311a5abf1e0438086391705f','2027-01-02 19:50:08.563',NULL,NULL),
(X'08b36db3e7e58bfbb52ec02d7893b52b','2027-01-02 19:50:10.902',NULL,NULL),
(X'0ce5543638721221a94e0acc61b25da2','2027-01-02 19:50:10.867',NULL,NULL),
(X'0d1b448083017282b171e4dc3eb44c4d','2027-01-02 19:50:08.622','15',1),
(X'10e2d32fd3a12529a68a58e18822d6b9','2027-01-02 19:50:13.390',NULL,NULL),
(X'10fb301854902458d82e70357a161d41','2027-01-02 19:50:07.156','9',1),
(X'13ff8a844f3da2801f1acb3cb17e5c4b','2027-01-02 19:50:10.887',NULL,NULL),
(X'1552e4a16aaee43e10cfa5b6fc927151','2027-01-02 19:50:12.785',NULL,NULL),
(X'160c3c9e4bdb5e2f78a7f18aa04b0b43','2027-01-02 19:50:04.353',NULL,NULL),
(X'1985983a850e6c39de5132406c829960','2027-01-02 19:50:12.234','39',1),
(X'1b4655087d00d31dcb67e3599f35abf9','2027-01-02 19:50:10.232',NULL,NULL),
(X'1c3e7d9080f95eb6744fbbb24835c046','2027-01-02 19:50:06.255',NULL,NULL),
(X'1c4ddae76e14be5cdedbbec4cf2d4938','2027-01-02 19:50:07.474',NULL,NULL),
(X'1c80a4534785e43c8573dfabd7d4227a','2027-01-02 19:50:13.156',NULL,NULL),
(X'1e4a05724e965663899788db343a8723','2027-01-02 19:50:08.833',NULL,NULL),
(X'1fb8d55d5d643a6b32f52e8504b1d0b1','2027-01-02 19:50:05.097',NULL,NULL),
(X'2253ba28b7d65d772d1a93e15d82d3b5','2027-01-02 19:50:13.201',NULL,NULL),
(X'2337b0e00eec4b4cd63c1cf52ae35e06','2027-01-02 19:50:07.440',NULL,NULL),
(X'234c08469965fd5931fae7270f4c6ef6','2027-01-02 19:50:14.641','30',1),
(X'245314880fc691c887a721ab0dcd60e3','2027-01-02 19:50:07.170','7',1),
(X'275ed1c0021bc034ea108f259484f016','2027-01-02 19:50:08.236',NULL,NULL),
(X'2a8980379af527d3469c161421dbddc2','2027-01-02 19:50:04.652',NULL,NULL),
(X'2cf0d4b32abc3b4ef58561f1f32e90d5','2027-01-02 19:50:04.867',NULL,NULL),
(X'2d465464e82ad4f0a39cc8dd38edcc62','2027-01-02 19:50:08.520','14',1),
(X'2e238ee1d9be1ce100e73161636a0f76','2027-01-02 19:50:07.355','15',1),
(X'2f12efdbe5f402bda29ffc5e1d0d4cd8','2027-01-02 19:50:05.703',NULL,NULL),
(X'301280491da8780f1ddd86e828b6fc71','2027-01-02 19:50:05.855','4',1),
(X'314f7903b7f1eece31462cb5869865d6','2027-01-02 19:50:08.140',NULL,NULL),
(X'3156b73d9a897cff6eeea78b34214b2b','2027-01-02 19:50:07.632',NULL,NULL),
(X'31af7432af1198b5fbef032e89fdea48','2027-01-02 19:50:07.526',NULL,NULL),
(X'3322dcc4a845d93b252f3e84797e79a7','2027-01-02 19:50:12.406','42',1),
(X'334001ea988b7f383b4132f5beff0f9d','2027-01-02 19:50:10.087',NULL,NULL),
(X'340f9761235e31bd5e63bdc3ae541a89','2027-01-02 19:50:06.300',NULL,NULL),
(X'37bb8767a4f88934f23fc0acd6c1cfbe','2027-01-02 19:50:07.344','14',1),
(X'387dd5529431e97ef2d7a75eb15193f8','2027-01-02 19:50:18.063',NULL,NULL),
(X'3894e9f69b1988af3432cf7b9df9907c','2027-01-02 19:50:13.325',NULL,NULL),
(X'391cbc27bede451217a22c14cc6f7b4b','2027-01-02 19:50:10.157',NULL,NULL),
(X'39436002f2cb9d2fbf00a73021e7c626','2027-01-02 19:50:08.264',NULL,NULL),
(X'39ee8c31a8d848492c40f434e06f89d7','2027-01-02 19:50:13.324',NULL,NULL),
(X'3ac0fa62d0bae8e8e5457cf554db2902','2027-01-02 19:50:08.224',NULL,NULL),
(X'3b782b71447c6ec714afc92f140751ae','2027-01-02 19:50:13.118',NULL,NULL),
(X'3be8516341d89d76321eb522459402dd','2027-01-02 19:50:07.799',NULL,NULL),
(X'3d6f032ffc3ae92a4c280e3440d9fda0','2027-01-02 19:50:04.678',NULL,NULL),
(X'3ee9d12f319e837246d0d44c0f7fec05','2027-01-02 19:50:12.651','27',1),
(X'3fa4fa9a400e3ad2e2b97586b5e423e5','2027-01-02 19:50:08.306',NULL,NULL),
(X'403dcc330b7e2e1e91bd97bae4509ab0','2027-01-02 19:50:15.934',NULL,NULL),
(X'407057a9cd93ba6fd57351158b6a05bf','2027-01-02 19:50:06.471',NULL,NULL),
(X'414bc2d1038614370605ef0e8aebe509','2027-01-02 19:50:13.285',NULL,NULL),
(X'4169508883e91b518e2132955e722dae','2027-01-02 19:50:13.184',NULL,NULL),
(X'41b5e58a1c3dbe2bf494af218a7be906','2027-01-02 19:50:10.289',NULL,NULL),
(X'43b0c16195430c9d39991987c634408e','2027-01-02 19:50:08.121',NULL,NULL),
(X'43f777b7f7bb188efe2e2664026bb728','2027-01-02 19:50:10.416','21',1),
(X'44dc32f1b797b5d860583ce9b12a3ab6','2027-01-02 19:50:16.086','31',1),
(X'451b398b2025a78d511d1319b6b860a7','2027-01-02 19:50:08.807','17',1),
(X'45450f8e61b4e79783983567cbcb45f8','2027-01-02 19:50:13.314',NULL,NULL),
(X'48b70e6c7456957aa40b2637eeaa5e8d','2027-01-02 19:50:05.746','3',1),
(X'4a86ae72539237db9cb2f0d0d2e88a40','2027-01-02 19:50:05.726','3',1),
(X'4ba43344f28ad185f46b90968edcc2c0','2027-01-02 19:50:12.397',NULL,NULL),
(X'4dfa854065feb2ce11dbd4c108049239','2027-01-02 19:50:10.436',NULL,NULL),
(X'4f51a160211efa3c1982a453ccc1c6ea','2027-01-02 19:50:06.720','6',1),
(X'5117f8471e99c7dcc2a01edec46b6943','2027-01-02 19:50:13.269',NULL,NULL),
(X'5382b7a80eec4e299711d302da183d72','2027-01-02 19:50:08.487','13',1),
(X'55210288a05c33a45d04a7c31e98ee0e','2027-01-02 19:50:06.286',NULL,NULL),
(X'57c2df9f634777ffcec379317de5861b','2027-01-02 19:50:12.701','28',1),
(X'58467d7ae8a533e9790c26cae4cce1ca','2027-01-02 19:50:04.390',NULL,NULL),
(X'58c2bfc4eacd42a9b4d1b5970527f815','2027-01-02 19:50:10.277',NULL,NULL),
(X'5eae39ac42dd96308e91dbee30ace36b','2027-01-02 19:50:02.100',NULL,NULL),
(X'614c22db7e15d61f5f71f8f2fba373ba','2027-01-02 19:50:04.756',NULL,NULL),
(X'634be2421ce3cc58b231c8890a88ad8e','2027-01-02 19:50:13.351',NULL,NULL),
(X'635fb6f1f3e0b49ff6d0d758eeef59fb','2027-01-02 19:50:07.391',NULL,NULL),
(X'66b43f642e7547485225ef7897841d38','2027-01-02 19:50:13.211',NULL,NULL),
(X'67b2b6aa6b6cbbbf7781b252b1ae14ba','2027-01-02 19:50:07.207','8',1),
(X'68c409784b73d0151b8622f346af66de','2027-01-02 19:50:05.935','5',1),
(X'69c40328e26a1490cf20201d4c0faf49','2027-01-02 19:50:05.561',NULL,NULL),
(X'6d7f9e121a6436ec4b504d877d0b7a81','2027-01-02 19:50:12.449',NULL,NULL),
(X'7091f5ee6284611d9d930688fc9f26c2','2027-01-02 19:50:04.503',NULL,NULL),
(X'72fed463c187497f59463e00c5be7930','2027-01-02 19:50:13.253','45',1),
(X'73852be51605c9b06af31bf3c2adba87','2027-01-02 19:50:10.662',NULL,NULL),
(X'73db8420b7636b7c04dc56eb3559dc75','2027-01-02 19:50:05.485','1',1),
(X'74af0778eddda1213c7a4e4851cd1e61','2027-01-02 19:50:10.586',NULL,NULL),
(X'74c6c0140b1b4873ff84cb0c8d422260','2027-01-02 19:50:06.268',NULL,NULL),
(X'766f0e3d04d08fce0e183efa398fb649','2027-01-02 19:50:08.396',NULL,NULL),
(X'7a4f5f3c023f20054cf1811fc7fc5f63','2027-01-02 19:50:04.835',NULL,NULL),
(X'7c2867a176c810acb012b2710326c972','2027-01-02 19:50:07.762','22',1),
(X'7c625fffcbbc0dca57d4bbfd9a7eaca5','2027-01-02 19:50:12.346',NULL,NULL),
(X'7cff3427454616a759ee12bf698f70f2','2027-01-02 19:50:10.351',NULL,NULL),
(X'7d3e734fc2650bf218edd7960709e744','2027-01-02 19:50:10.185',NULL,NULL),
(X'7d728df582c276c8bf00079081aed450','2027-01-02 19:50:08.434','29',1),
(X'7de03bb3d7073d7666cda1fb85b25d79','2027-01-02 19:50:07.279','11',1),
(X'7e891e8468b6aba3e73548f34c39225d','2027-01-02 19:50:09.235',NULL,NULL),
(X'7ebea9cc076175d4132a2e9b16f72461','2027-01-02 19:50:13.168',NULL,NULL),
(X'81764b9b1bfa654cf2415e9cabedcd2c','2027-01-02 19:50:05.783',NULL,NULL),
(X'8182b1cfab09d61a3ee09c1457179a2d','2027-01-02 19:50:05.957',NULL,NULL),
(X'820d9bf7ff40e0abfe9f38c2833860a0','2027-01-02 19:50:10.821',NULL,NULL),
(X'8232428af1ebc4a50e221fa46e85316e','2027-01-02 19:50:10.073','19',1),
(X'8360bffd4048b5772262725befb8bb05','2027-01-02 19:50:08.717',NULL,NULL),
(X'84e83fddf8a1d4341b2f99dadcd3d906','2027-01-02 19:50:08.015',NULL,NULL),
(X'84e8afadf38d2520fe20ee1a88078112','2027-01-02 19:50:10.735',NULL,NULL),
(X'860a1e0cc38354ef41de6a69528414b9','2027-01-02 19:50:12.530',NULL,NULL),
(X'86c78b8851a0aa545db8d4a419f5b8a6','2027-01-02 19:50:10.488',NULL,NULL),
(X'86ffc34118763d6eff2b9cec25e2e1ba','2027-01-02 19:50:07.226',NULL,NULL),
(X'871eff3c1339cef96b593dff35d1fd5d','2027-01-02 19:50:07.330','13',1),
(X'8b84c42be7eac23f69193a9ccf381603','2027-01-02 19:50:10.707',NULL,NULL),
(X'8c429511ef86da897a681a4718ba1c56','2027-01-02 19:50:05.889',NULL,NULL),
(X'8eea68aff33482258e19e2075f97b9f2','2027-01-02 19:50:10.099','20',1),
(X'8f5645cf7330abcc3b2c362955b3b440','2027-01-02 19:50:14.622',NULL,NULL),
(X'9000ce8c1ac8f8739392df2d1a8c57ba','2027-01-02 19:50:05.156',NULL,NULL),
(X'90886a184a55484d68a51634fb7fc975','2027-01-02 19:50:12.427','26',1),
(X'92bb803517a9185ee6c95cbb5ab78c72','2027-01-02 19:50:12.471',NULL,NULL),
(X'956e5976699d402a44d8a4fabe112eb7','2027-01-02 19:50:08.468','30',1),
(X'95c61a1bfa678d02f2bea106591e7617','2027-01-02 19:50:10.036',NULL,NULL),
(X'972287cbf9993498f6755b644727041d','2027-01-02 19:50:05.838','5',1),
(X'996615ab41894bbbf9b5efc2f4183402','2027-01-02 19:50:10.637',NULL,NULL),
(X'99a2fbf0e1b2167ce5c2502d0a1e5556','2027-01-02 19:50:07.781','11',1),
(X'9a7b7691e50ee91a39829bf6e1576a12','2027-01-02 19:50:05.600','2',1),
(X'9ae7bc4d1754fcbc5f27f09097587f77','2027-01-02 19:50:12.682',NULL,NULL),
(X'9caf3f327068f815bdf5f4e996207b8a','2027-01-02 19:50:05.292',NULL,NULL),
(X'9ce4107b085e06a3e7a95216624edb04','2027-01-02 19:50:13.127',NULL,NULL),
(X'9e8789d79b5b4331cb5e52852812c648','2027-01-02 19:50:08.663',NULL,NULL),
(X'9ec351551cb2c25f6e39fcb0e597628b','2027-01-02 19:50:08.510',NULL,NULL),
(X'9f47b86422d4b32b1afd5fac89ef2510','2027-01-02 19:50:13.618',NULL,NULL),
(X'9f7ce10a0f2846403a5218b64f489eba','2027-01-02 19:50:02.991',NULL,NULL),
(X'a065732e25aa53b96c4ddf9fc7bdc75f','2027-01-02 19:50:12.356','41',1),
(X'a3236a364d1d8239e3a62a5c0f778e5d','2027-01-02 19:50:08.690','16',1),
(X'a381699c8fd1051e3f1b6c3c86a8f658','2027-01-02 19:50:08.160',NULL,NULL),
(X'a4bfb00161c2d9b109a63458463ab37d','2027-01-02 19:50:12.738',NULL,NULL),
(X'a6b894d5d4c1e04503f6139c202fa6b9','2027-01-02 19:50:10.952',NULL,NULL),
(X'a889e4e9c100826a1d2fac50c23abf01','2027-01-02 19:50:07.316','12',1),
(X'a8caf5b3e0895b3c2f590863432215f9','2027-01-02 19:50:10.124',NULL,NULL),
(X'ab0670166dc2931166b4daa225356e2a','2027-01-02 19:50:22.378',NULL,NULL),
(X'aff7670fbb2d7f77f9c5bb7c176ae63c','2027-01-02 19:50:07.612',NULL,NULL),
(X'b0866f575a48ce3da2cfd75cc65a88e2','2027-01-02 19:50:13.642',NULL,NULL),
(X'b10aa5af5140fe687d6385de123e560c','2027-01-02 19:50:07.688','10',1),
(X'b357ae1cd016f046b7c0957b0c448313','2027-01-02 19:50:06.785',NULL,NULL),
(X'b4613becd821910ab55faedeb74fed65','2027-01-02 19:50:08.075',NULL,NULL),
(X'b580536fc69d2d66e2c1706b54670c94','2027-01-02 19:50:07.010',NULL,NULL),
(X'b71bddcfdaeafec822ffc7c526807380','2027-01-02 19:50:08.354',NULL,NULL),
(X'b77e61fd78690f407564f49b2c29cc7f','2027-01-02 19:50:03.149',NULL,NULL),
(X'b91a2eba0c42d313fa39d309242ed960','2027-01-02 19:50:07.952',NULL,NULL),
(X'b9b598648463880353ce3e334ab588da','2027-01-02 19:50:04.489',NULL,NULL),
(X'b9be358b6f40b0292afdb11818d3ef4c','2027-01-02 19:50:07.366','16',1),
(X'ba6e253257cccf5b3f457d31aa0968bd','2027-01-02 19:50:10.599','22',1),
(X'bc3474c2e86d76f102838b796f209e92','2027-01-02 19:50:22.288','32',1),
(X'be0ec96c90a5c35a4840204c8122651a','2027-01-02 19:50:07.294','9',1),
(X'c042304e9e9467a4b3fbdb62df68c86f','2027-01-02 19:50:11.244',NULL,NULL),
(X'c06cde6c4e033452cc898e48bc00fee8','2027-01-02 19:50:09.224',NULL,NULL),
(X'c1b463c7541ae5a5378b36f99697dc04','2027-01-02 19:50:12.370','25',1),
(X'c2280739773a1dcbec1f72db915e1506','2027-01-02 19:50:04.355',NULL,NULL),
(X'c235dbd379beb5927ae47a0d28ed3104','2027-01-02 19:50:13.493','29',1),
(X'c2dcc89a11a81ccb4f8a3018b36ba9a8','2027-01-02 19:50:13.193',NULL,NULL),
(X'c42e887ccbe8756f79565ffcc3de7c77','2027-01-02 19:50:05.242',NULL,NULL),
(X'c44671476decfb7f4a37141a4571fa77','2027-01-02 19:50:10.063',NULL,NULL),
(X'c79ddf870b360289e0a828207f0043af','2027-01-02 19:50:12.273',NULL,NULL),
(X'cb1c97b55b290a1761bf90b59ede6c41','2027-01-02 19:50:16.258',NULL,NULL),
(X'cc1acf45d2853fbd2ae0bca644dda4da','2027-01-02 19:50:07.375','17',1),
(X'cca05869c0759a93e0ba52015e294c75','2027-01-02 19:50:07.222',NULL,NULL),
(X'cdf2c29f46ed6fefcb3f1ae477461209','2027-01-02 19:50:12.093',NULL,NULL),
(X'd35e67145170766f1cadfa1a3188f0b5','2027-01-02 19:50:05.403','1',1),
(X'd448d651fed246e43cfaf194e141fe65','2027-01-02 19:50:05.015',NULL,NULL),
(X'd5f1f032885158f5166d283088acdb7e','2027-01-02 19:50:14.254',NULL,NULL),
(X'd60bd26c2718db03594b5fc5ede735be','2027-01-02 19:50:10.783','23',1),
(X'd6367453cd3d6d22285f3d1b8ae7f0c3','2027-01-02 19:50:07.898',NULL,NULL),
(X'd855ccb2e1c6bcccdcba0e87d9dd7eaf','2027-01-02 19:50:11.119',NULL,NULL),
(X'd8c8649a27b16a7447ed044e0b70b202','2027-01-02 19:50:07.745',NULL,NULL),
(X'd98927b3d9c858541fbe79dfba221b15','2027-01-02 19:50:07.981','12',1),
(X'db5663f2678ed3491254af8df34131c7','2027-01-02 19:50:08.200',NULL,NULL),
(X'dba201fe5e8ffdf07036998d471862d6','2027-01-02 19:50:07.416',NULL,NULL),
(X'dcbf256280faa27ee0b96ffd059e725b','2027-01-02 19:50:07.185',NULL,NULL),
(X'e03e3d741b2b7cbf35e53f7c29e58b9d','2027-01-02 19:50:05.911','6',1),
(X'e0e01120902839c36b0d980b104dd98d','2027-01-02 19:50:12.311','24',1),
(X'e12f0a44f3c27581462b5f9280827a2c','2027-01-02 19:50:05.799',NULL,NULL),
(X'e205ccb872e8a2ee27b860e95380fc35','2027-01-02 19:50:08.414','28',1),
(X'e5f42b95c2d12ef0170177dd60f4ddf2','2027-01-02 19:50:05.576','2',1),
(X'e6bcc44ba46623fb43afb213d420a6b6','2027-01-02 19:50:13.269',NULL,NULL),
(X'e7e7d7550af46da5273321e0ac40ea9f','2027-01-02 19:50:10.276',NULL,NULL),
(X'e944386ac571cbb5e2803178943ed64b','2027-01-02 19:50:10.231',NULL,NULL),
(X'e985846267ca98c5790aa7bec8284436','2027-01-02 19:50:22.207','47',1),
(X'ec7bc1739538a8a65888fc06e6830545','2027-01-02 19:50:10.315',NULL,NULL),
(X'ee339cd77470fdf839c1a4a9fd6c7dc3','2027-01-02 19:50:07.405',NULL,NULL),
(X'ef164f4786fe0f0543f4fdaddb429b2a','2027-01-02 19:50:07.195','10',1),
(X'f10427f98514cb66acffe2bb2d374b85','2027-01-02 19:50:05.131',NULL,NULL),
(X'f13272cad7a764cb1b9c3fc3058886b0','2027-01-02 19:50:13.629',NULL,NULL),
(X'f150935ab1bfec0b6d44f5080dfd2f42','2027-01-02 19:50:08.068','25',1),
(X'f1c820600c1a0bdd0e45bd5be5570e43','2027-01-02 19:50:13.184',NULL,NULL),
(X'f1fa61dbed8ecbb64aa385461b18c038','2027-01-02 19:50:10.330',NULL,NULL),
(X'f2864fbc7876a6a0c7b199b8c28b7453','2027-01-02 19:50:07.261',NULL,NULL),
(X'f478b945c42221aca6075ed0fb9688d6','2027-01-02 19:50:10.010','18',1),
(X'f686da3671d8fe9c550df1c106bc26b0','2027-01-02 19:50:08.090','26',1),
(X'f6bcf3b5d0cfac88122a24a0caf695b7','2027-01-02 19:50:13.429','46',1),
(X'f70d8a6446096e60048f5332f5514544','2027-01-02 19:50:07.856',NULL,NULL),
(X'f7e1d1988d64f23fc01564c0daf447b4','2027-01-02 19:50:11.103',NULL,NULL),
(X'fa91129dbc86e1b1411014eb92588935','2027-01-02 19:50:10.398',NULL,NULL),
(X'fbf92addffdb54564e55206e80fa932a','2027-01-02 19:50:08.374',NULL,NULL),
(X'fe28b7f229cea402b3cf0b92c4790864','2027-01-02 19:50:06.096',NULL,NULL),
(X'fe2d5cb0f6a8da2ed7c61ed28c09d505','2027-01-02 19:50:12.638',NULL,NULL);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-02 19:50:00.000',X'7265706169726572',1,0),
(4,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',1,0),
(7,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',0,1),
(9,'2027-01-02 19:50:00.000',X'6f7574616765',0,8),
(11,'2027-01-02 19:50:00.000',X'7374657073',2,0),
(13,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',0,1),
(14,'2027-01-02 19:50:00.000',X'6465706c6f796564',1,1),
(14,'2027-01-02 19:50:00.000',X'77c3b6726b65722d31',0,3),
(16,'2027-01-02 19:50:00.000',X'6372617368696e67',0,2);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',16,'2027-01-02 19:50:16.254',NULL),
(X'637573746f6d657273',15,'2027-01-02 19:50:14.247',NULL),
(X'6465706c6f796564',14,'2027-01-02 19:50:13.251',NULL),
(X'6c696d69746564',6,'2027-01-02 19:50:08.221',NULL),
(X'6f7574616765',9,'2027-01-02 19:50:10.222',NULL),
(X'707573683a766d3a36363938',10,'2027-01-02 19:50:11.233',NULL),
(X'7265706169726572',4,'2027-01-02 19:50:07.220',NULL),
(X'7374657073',11,'2027-01-02 19:50:11.233',NULL),
(X'77c3b6726b65722d31',1,'2027-01-02 19:50:08.221',NULL),
(X'77c3b6726b65722d31',3,'2027-01-02 19:50:06.256',NULL),
(X'77c3b6726b65722d31',4,'2027-01-02 19:50:06.256',NULL),
(X'77c3b6726b65722d31',6,'2027-01-02 19:50:08.221',NULL),
(X'77c3b6726b65722d31',7,'2027-01-02 19:50:08.221',NULL),
(X'77c3b6726b65722d31',13,'2027-01-02 19:50:11.233',NULL),
(X'77c3b6726b65722d31',14,'2027-01-02 19:50:13.251',NULL);
