CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_wINxvK7MOhHCUwXMM5mB4PwDo9qbzuNAeBX4lFPqmGk=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-31 01:04:44.442',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_yBeRUXFrtVlwHBUfGuBewxYqa9pZ01ahQUYFiib05JY=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-31 01:04:44.442',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_TZ2BYcotqp8R5E2dpiCoh3h6TRTQ9ZEEHByOKHZ/Vbk=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-31 01:04:44.442',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-04 05:04:39.825','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('498ecc7a81d2','Workers',X'9e7fff9d4e0bf3c1f571e79e4c78523e25fc3b86b72cd4b55e4a0d5d857fb124','[\"work\"]','[\"orders\"]','2026-12-31 01:04:35.763','2027-02-10 17:04:35.703',NULL,X'0af4a90ab7b752d4dee641529e20a7397ce7d7f0a8351232d811ee056df9f8be','2027-01-01 01:04:35.792',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2026-12-31 01:04:33.441',NULL,'2026-12-31 01:04:35.760',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=47 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2026-12-31 01:04:33.465',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2026-12-31 01:04:33.465',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2026-12-31 01:04:35.774',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a343938656363376138316432',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-10T17:04:35.703Z\"}','087548c8-1c6f-45b2-a94b-f3e9ece9e4aa',X'3132372e302e302e31'),
('4','2026-12-31 01:04:35.796',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a343938656363376138316432',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-01T01:04:35.792Z\"}','c381a805-8ee9-4e3d-9e76-67421f16f426',X'3132372e302e302e31'),
('5','2026-12-31 01:04:35.894',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','84c82e47-94a6-4fe7-aa7d-887fae9e39b9',X'3132372e302e302e31'),
('6','2026-12-31 01:04:36.014',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a666230383462643739666235353563303433633565323639',NULL,NULL,NULL,NULL,'79c21992-96eb-4f02-9b37-071a90a5dc1e',X'3132372e302e302e31'),
('7','2026-12-31 01:04:36.135',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'dd61be3f-6fd8-458a-a5c2-06d13b79dff6',X'3132372e302e302e31'),
('8','2026-12-31 01:04:36.280',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','af1ab272-1306-449c-900a-4012b3560fed',X'3132372e302e302e31'),
('9','2026-12-31 01:04:36.297',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','f088c587-2210-4ab9-a7a3-58486f261731',X'3132372e302e302e31'),
('10','2026-12-31 01:04:36.324',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4ab1c239-1765-4bdc-ab13-79bd777b90f4',X'3132372e302e302e31'),
('11','2026-12-31 01:04:36.349',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','0884eaca-1a06-479c-8e67-11e8c8d50474',X'3132372e302e302e31'),
('12','2026-12-31 01:04:36.365',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c72bb813-522d-4f92-9501-4c4566d25a22',X'3132372e302e302e31'),
('13','2026-12-31 01:04:36.646',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','21ff55a9-1d40-4365-b1ef-90c354cd4adb',X'3132372e302e302e31'),
('14','2026-12-31 01:04:36.863',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','69931b01-2088-4b0d-ad9f-1e7963bd7655',X'3132372e302e302e31'),
('15','2026-12-31 01:04:37.092',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','f1dd336c-db1e-40ce-a873-91d33eac5a89',X'3132372e302e302e31'),
('16','2026-12-31 01:04:37.382',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','d5cae1ff-0cfd-4238-9b5b-ba132f86c5d9',X'3132372e302e302e31'),
('17','2026-12-31 01:04:37.536',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','75905e28-d4d4-4650-91aa-732ac7a3483a',X'3132372e302e302e31'),
('18','2026-12-31 01:04:37.680',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4101a5c1-5429-4d37-90d1-eaea76dc894d',X'3132372e302e302e31'),
('19','2026-12-31 01:04:37.782',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2026-12-31T01:04:37.776Z\",\"heldBy\":\"key:recorded\"}','6a080990-f9f9-41a5-a88f-b3e69c9e8823',X'3132372e302e302e31'),
('20','2026-12-31 01:04:37.791',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2026-12-31T01:04:37.790Z\"}','0e738592-1947-49b5-90db-fbe63fb8c28e',X'3132372e302e302e31'),
('21','2026-12-31 01:04:37.808',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','5a8e0f55-5f89-4e21-b8ad-6c30fcc2d5a7',X'3132372e302e302e31'),
('22','2026-12-31 01:04:37.847',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','ab975da0-6f7a-41a9-a9bd-90e19fd81c53',X'3132372e302e302e31'),
('23','2026-12-31 01:04:37.890',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','c5c2cc22-1a7a-4ca0-bb4d-76feb51bbf86',X'3132372e302e302e31'),
('24','2026-12-31 01:04:37.958',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2026-12-31T01:04:37.947Z\",\"taskId\":\"27\"}','dd699d91-e537-4716-8661-ee746dee51eb',X'3132372e302e302e31'),
('25','2026-12-31 01:04:37.987',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','3bea0284-6d6e-4b32-8bfb-2472b28c399c',X'3132372e302e302e31'),
('26','2026-12-31 01:04:38.001',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','e0266185-69a9-40b4-8ec3-24d4267d8492',X'3132372e302e302e31'),
('27','2026-12-31 01:04:38.014',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','fc41e24b-5857-4088-bec0-9603f69e1439',X'3132372e302e302e31'),
('28','2026-12-31 01:04:38.017',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2026-12-31 01:04:39.628',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','5bf6c0a1-8675-46fc-a6a9-543e306179d0',X'3132372e302e302e31'),
('30','2026-12-31 01:04:39.742',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','1d4b1c89-a02a-4bd7-9a8c-e8ca9efd9d0e',X'3132372e302e302e31'),
('31','2026-12-31 01:04:39.746',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2026-12-31 01:04:39.806',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'5e7fb421-4693-4804-956f-dd3c1a18d695',X'3132372e302e302e31'),
('33','2026-12-31 01:04:39.832',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-04T05:04:39.825Z\"}','4f6975a9-a801-4cc0-9b37-8b3c8aad34aa',X'3132372e302e302e31'),
('34','2026-12-31 01:04:39.852',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','ee4657b2-947a-4b63-a3b1-165612b17e2a',X'3132372e302e302e31'),
('35','2026-12-31 01:04:39.867',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','d7a583fe-74f2-4b19-ac22-101f61a30927',X'3132372e302e302e31'),
('36','2026-12-31 01:04:39.883',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','c40be2e8-d486-4036-8849-e84f6fea57b3',X'3132372e302e302e31'),
('37','2026-12-31 01:04:39.896',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d4ebaed5-7e95-49ea-816c-0d35eb536b51',X'3132372e302e302e31'),
('38','2026-12-31 01:04:39.920',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','03200318-b8dd-44a0-8076-4f92bc79488a',X'3132372e302e302e31'),
('39','2026-12-31 01:04:39.960',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2026-12-31 01:04:40.298',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2026-12-31 01:04:40.316',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2b9d6edf-c336-490f-9ca7-67274792ab05',X'3132372e302e302e31'),
('42','2026-12-31 01:04:40.321',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2026-12-31 01:04:40.444',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','6d36e9f3-8510-4a9b-bfee-9a88f7bc0f13',X'3132372e302e302e31'),
('44','2026-12-31 01:04:41.641',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','a6d272b0-a7ac-465e-9a34-629d4f8ea033',X'3132372e302e302e31'),
('45','2026-12-31 01:04:41.850',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','53e9a4db-865a-4067-9f91-bc89d196f0ba',X'3132372e302e302e31'),
('46','2026-12-31 01:04:42.123',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ed4f7d6e-feef-44c5-a69b-bb7c07501259',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2026-12-31 01:05:37.608','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798679077555,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798679077555,\"endedAtMs\":1798679077598,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798679077577,\"expiresAtMs\":1798682677577,\"heardAtMs\":1798679077577,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798679077790,\"probedAtMs\":1798679077790,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'3'),
('dead-tasks',7,'1'),
('dead-tasks',9,'2'),
('dead-tasks',13,'2'),
('dead-tasks',14,'4'),
('operations',1,'3'),
('operations',4,'3'),
('operations',13,'3'),
('operations',14,'3'),
('queues',7,'1'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',7,'1'),
('tasks',13,'2'),
('tasks',14,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'10','2','4','1','1','2026-12-31 01:04:37.420391'),
(2,0,'1','0','0','0','0','2026-12-31 01:04:36.627859'),
(3,0,'0','0','0','0','0','2026-12-31 01:04:36.627859'),
(4,0,'2','0','1','0','1','2026-12-31 01:04:37.292366'),
(5,1,'0','0','0','1','0','2026-12-31 01:04:50.666147'),
(6,0,'2','1','0','0','0','2026-12-31 01:04:37.646751'),
(7,0,'2','0','2','1','0','2026-12-31 01:04:37.783505'),
(8,0,'1','0','0','0','0','2026-12-31 01:04:37.958975'),
(9,0,'0','0','0','3','0','2026-12-31 01:04:39.713817'),
(11,0,'2','0','0','0','2','2026-12-31 01:04:40.298494'),
(12,0,'1','0','0','0','0','2026-12-31 01:04:40.165595'),
(13,0,'1','0','0','0','0','2026-12-31 01:04:41.608167'),
(14,0,'0','0','0','2','1','2026-12-31 01:04:41.951621'),
(15,1,'1','1','0','0','0','2026-12-31 01:04:44.583410');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-31 01:04:36.517','2026-12-31 01:04:36.517','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:36.540','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2026-12-31 01:04:37.690','2026-12-31 01:04:37.690','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:37.726','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2026-12-31 01:04:39.565','2026-12-31 01:04:38.030','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:39.588',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2026-12-31 01:04:38.220','2026-12-31 01:04:38.046','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:38.232',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-31 01:04:39.656','2026-12-31 01:04:39.618','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2026-12-31 01:04:39.693',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2026-12-31 01:04:41.755','2026-12-31 01:04:41.755','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:41.777','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2026-12-31 01:04:41.884','2026-12-31 01:04:41.884','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2026-12-31 01:04:41.933','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('46',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2026-12-31 01:04:50.612','2026-12-31 01:04:50.612','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-31 01:04:50.646','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2026-12-31 01:14:37.321',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2026-12-31 01:04:40.522');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2026-12-31 01:04:37.995',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('46','2026-12-31 01:04:50.646',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2026-12-31 01:00:00','3'),
(X'32732894b100d8c8','2026-12-31 01:00:00','1'),
(X'499abd3446e4421e','2026-12-31 01:00:00','1'),
(X'710eeb26377cdb19','2026-12-31 01:00:00','1'),
(X'ab21c2a326aa23f4','2026-12-31 01:00:00','1'),
(X'adf02c67c84e5897','2026-12-31 01:00:00','4'),
(X'cf01883e02f652ad','2026-12-31 01:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2026-12-31 01:04:41.731','2026-12-31 01:04:41.933','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2026-12-31 01:04:41.678','2026-12-31 01:04:41.678','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2026-12-31 01:04:40.374','2026-12-31 01:04:40.374','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-31 01:04:36.540','2026-12-31 01:04:36.540','2','2026-12-31 01:04:37.089','2026-12-31 01:04:37.089','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-31 01:04:37.726','2026-12-31 01:04:37.726','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2026-12-31 01:04:38.213','2026-12-31 01:04:39.693','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2026-12-31 01:04:36.720','2026-12-31 01:04:36.769','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-04 01:04:40.292');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2026-12-31 01:04:36.530','2026-12-31 01:04:36.540','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2026-12-31 01:04:36.599','2026-12-31 01:04:36.613','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2026-12-31 01:04:36.673','2026-12-31 01:04:36.720','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2026-12-31 01:04:36.760','2026-12-31 01:04:36.769','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2026-12-31 01:04:37.115','2026-12-31 01:04:37.127',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2026-12-31 01:04:37.707','2026-12-31 01:04:37.726','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2026-12-31 01:04:38.056','2026-12-31 01:04:38.065',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2026-12-31 01:04:39.570','2026-12-31 01:04:39.588',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2026-12-31 01:04:38.087','2026-12-31 01:04:38.094',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2026-12-31 01:04:38.200','2026-12-31 01:04:38.213',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2026-12-31 01:04:38.111','2026-12-31 01:04:38.120',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2026-12-31 01:04:38.222','2026-12-31 01:04:38.232',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2026-12-31 01:04:39.642','2026-12-31 01:04:39.656',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2026-12-31 01:04:39.680','2026-12-31 01:04:39.693',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2026-12-31 01:04:41.666','2026-12-31 01:04:41.678','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2026-12-31 01:04:41.718','2026-12-31 01:04:41.731','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2026-12-31 01:04:41.767','2026-12-31 01:04:41.777','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2026-12-31 01:04:41.928','2026-12-31 01:04:41.933','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('45',1,'29',1,X'6372617368696e67','2026-12-31 01:04:42.167','2026-12-31 01:04:43.295','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,15,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('45',2,'30',1,X'6372617368696e67','2026-12-31 01:04:43.315','2026-12-31 01:04:44.554','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,15,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',1,'32',0,X'77c3b6726b65722d31','2026-12-31 01:04:50.630','2026-12-31 01:04:50.646','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-31 01:04:36.421','2026-12-31 01:04:36.421','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2026-12-31 01:04:36.486','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2026-12-31 01:04:36.456','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499633),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2026-12-31 01:04:36.586','2026-12-31 01:04:36.586','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2026-12-31 01:04:36.613',NULL,X'77c3b6726b65722d31','2026-12-31 01:04:36.599','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499633),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-31 01:04:36.665','2026-12-31 01:04:36.665','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-31 01:04:36.900',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499633),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2026-12-31 01:04:36.744','2026-12-31 01:04:36.744','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-31 01:04:36.900',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499633),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-31 01:04:36.900','2026-12-31 01:04:36.900','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2026-12-31 01:04:37.027',NULL,X'7265706169726572','2026-12-31 01:04:37.017','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499633),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2026-12-31 01:04:37.352','2026-12-31 01:04:37.352','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2026-12-31 01:04:37.404',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499633),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-31 01:04:38.194','2026-12-31 01:04:38.036','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-31 01:04:39.618',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499633),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2026-12-31 01:04:39.955','2026-12-31 01:04:39.955','1',1,NULL,NULL,NULL,1,'2026-12-31 01:04:39.980',NULL,X'7374657073','2026-12-31 01:04:39.970','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499633),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2026-12-31 01:04:40.229','2026-12-31 01:04:40.229','1',1,NULL,NULL,NULL,1,'2026-12-31 01:04:40.252',NULL,X'7374657073','2026-12-31 01:04:40.238','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499633),
('38',13,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:40.453','2026-12-31 01:04:40.453','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2026-12-31 01:04:41.559',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31 01:04:41.453',499633),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2026-12-31 01:04:41.656','2026-12-31 01:04:41.656','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-31 01:04:41.884',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499633),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2026-12-31 01:04:41.707','2026-12-31 01:04:41.707','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-31 01:04:41.884',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499633),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2026-12-31 01:04:41.884','2026-12-31 01:04:41.884','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2026-12-31 01:04:41.910',NULL,X'6465706c6f796564','2026-12-31 01:04:41.900','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499633);
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-01 01:04:37.336',X'699d0befaa74a131b62f5c1a5860394d44878c63990ca52754f834e8b66df3ef2c372bbe445d8893c09abe344c258787a190342a5b415838e162c52037f6f20ea4a143b4ee19537a3a317ee57dc96f559e4ccfa741abd4fe0c02596de667ee02d4778e8b1599ef2336b020239e59eed1d8343d930ef27755f5c848f140ac73cd97a0520bb3384b4cda86066ae0371f4f114ddc2b9c22e3e9b7fbddf066ba24e9408060a9d92e700abf4f884fe9c336553379e2100512b4fab917979d966a56591da997079ab429cabb09619b259bb5c53ad349b3f6566a2b9e2bac54fa01cd4a98c5e08420566fcaf5fff91c611606bb8fc16d2c1e8aaefe84fdfd0656eb9428e63282d77cbaf8601218ef');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'515201f5620fcf0613ec1e93bd50efb8b48706cb9dd32d74406f25387a1fe91e');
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
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2026-12-31 01:04:39.953','2026-12-31 01:04:40.159','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2026-12-31 01:04:40.228',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2026-12-31 01:04:35.995');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2026-12-31 01:04:37.643','23');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2026-12-31 01:04:37.217','2026-12-31 02:04:37.217',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2026-12-31 01:04:37.631','2026-12-31 02:04:37.631',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2026-12-31 01:04:37.158','2026-12-31 02:04:37.173','{\"done\":0.5}','2026-12-31 01:04:37.175',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','45',15,X'6372617368696e67','2026-12-31 01:04:44.566','2026-12-31 02:04:44.566',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=58 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(57,'1764795000000','CreatePrimaryServer1764795000000');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('4',1,X'0000000000000000',0,1,'43'),
('4',2,X'162d05f926383cec',0,1,'44'),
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
('1',1,'5',4,X'7265706169726564','2026-12-31 01:04:36.720',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2026-12-31 01:04:36.769',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2026-12-31 01:04:37.352',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2026-12-31 01:04:40.338',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2026-12-31 01:04:41.678',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2026-12-31 01:04:41.731',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2026-12-31 01:04:41.777',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2026-12-31 01:04:36.900','2026-12-31 01:04:36.822','2026-12-31 01:04:36.973',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2026-12-31 01:04:37.371','2026-12-31 01:04:37.453','2026-12-31 01:04:37.453','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2026-12-31 01:04:40.403','2026-12-31 01:04:40.653','2026-12-31 01:04:40.653','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2026-12-31 01:04:41.884','2026-12-31 01:04:41.834',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$ltz3XfxAnwzKYtX6k4SCgQ$mRQM/wsCf3KewheCLEn9lZ+kaNTsHgJskY3HGpeDbA0','admin','2026-12-31 01:04:33.439',1,'[\"*\"]',1,NULL,NULL,'2026-12-31 01:04:36.001',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$9TULEzR7XYgChoqBq0F68g$KXjnPpvVK5SQ/kdapFngAfDVZrVX5JATJxrD6T9dTjE','viewer','2026-12-31 01:04:35.877',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 QKQq9NGmuFrhpLQCJ555iiyUJRM=','vm:25198',1,'0','2026-12-31 01:04:33.467',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'4adad960867624ac3fe927a3d6ba8ac74b2f9ce492454ebdb50a49b2ccd9dc76','1eLsqEXd2PsW21QtJ2c8rVokspiW4LWS89kvIVi838s','L5R0BrCcW_Ql6jYyvDQKBynQgd5ltX0Zilopw98Yyvg','Fc0jpmqtAVHfmqnrM6ETS5DRJzm8KrvitnoLKRdZ25M',X'2f717565756573','2026-12-31 01:14:36.258');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_8Vj+peBDh9kPHge18Yr9EaTcHKgcEMUYxOMKYG93AQo=','whsec_db2kAHVnJI/Z8gETw+h1Xu5RzMByEyDWwCqbirY/X80=','2027-01-01 01:04:39.780',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=16 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2026-12-31 01:04:36.278','2026-12-31 01:04:36.278',NULL,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2026-12-31 01:04:36.296','2026-12-31 01:04:36.645','2026-12-31 01:04:36.645',0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:36.320','2026-12-31 01:04:36.320',NULL,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:36.345','2026-12-31 01:04:36.345',NULL,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:36.364','2026-12-31 01:04:36.364',NULL,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:37.536','2026-12-31 01:04:37.536',NULL,1),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:37.680','2026-12-31 01:04:37.680',NULL,1),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:37.807','2026-12-31 01:04:37.807',NULL,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2026-12-31 01:04:38.009','2026-12-31 01:04:38.009',NULL,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2026-12-31 01:04:39.741','2026-12-31 01:04:39.801',NULL,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:39.894','2026-12-31 01:04:39.894',NULL,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:39.914','2026-12-31 01:04:39.914',NULL,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2026-12-31 01:04:40.312','2026-12-31 01:04:40.312',NULL,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:41.639','2026-12-31 01:04:41.639',NULL,0),
(15,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-31 01:04:42.122','2026-12-31 01:04:42.122',NULL,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9999375000000001,'2026-12-31 01:04:37.631',NULL,'2');
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2026-12-31 01:04:36.486','{\"streak\":{\"count\":2,\"sinceMs\":1798679076540},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798679077127},{\"taskId\":\"2\",\"atMs\":1798679076540}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798679077127,\"key\":\"21449bc56359d634\",\"count\":1,\"firstAtMs\":1798679077127,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798679076540,\"key\":\"c7ee9ef30861065e\",\"count\":1,\"firstAtMs\":1798679076540,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-31 01:04:40.436'),
(2,NULL,NULL,NULL,'2026-12-31 01:04:40.436'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798679076613},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798679076613}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798679076613,\"key\":\"c7ee9ef30861065e\",\"count\":1,\"firstAtMs\":1798679076613,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798679076613,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2026-12-31 01:04:40.436'),
(4,'2026-12-31 01:04:37.027','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798679076769},{\"taskId\":\"5\",\"atMs\":1798679076720}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798679076769,\"key\":\"c7ee9ef30861065e\",\"count\":2,\"firstAtMs\":1798679076720,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-31 01:04:40.436'),
(5,NULL,NULL,NULL,'2026-12-31 01:04:40.436'),
(6,'2026-12-31 01:04:37.598',NULL,NULL,'2026-12-31 01:04:40.436'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798679077726},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798679077726}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798679077726,\"key\":\"c7ee9ef30861065e\",\"count\":1,\"firstAtMs\":1798679077726,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-31 01:04:40.436'),
(8,NULL,NULL,NULL,'2026-12-31 01:04:40.436'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798679078065},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798679079693},{\"taskId\":\"31\",\"atMs\":1798679079656},{\"taskId\":\"28\",\"atMs\":1798679079588},{\"taskId\":\"30\",\"atMs\":1798679078232},{\"taskId\":\"29\",\"atMs\":1798679078213},{\"taskId\":\"30\",\"atMs\":1798679078120},{\"taskId\":\"29\",\"atMs\":1798679078094},{\"taskId\":\"28\",\"atMs\":1798679078065}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798679079693,\"key\":\"fc11aaa3c3b7a78c\",\"count\":8,\"firstAtMs\":1798679078065,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2026-12-31 01:04:40.436'),
(10,NULL,NULL,NULL,'2026-12-31 01:04:40.436'),
(11,'2026-12-31 01:04:40.252',NULL,NULL,'2026-12-31 01:04:40.436'),
(12,NULL,NULL,NULL,'2026-12-31 01:04:40.436'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798679080374},\"latest\":[{\"taskId\":\"37\",\"atMs\":1798679080374}],\"errors\":[],\"unkeptDeath\":null}','[]','2026-12-31 01:04:40.436'),
(14,'2026-12-31 01:04:41.910','{\"streak\":{\"count\":1,\"sinceMs\":1798679081933},\"latest\":[{\"taskId\":\"44\",\"atMs\":1798679081933},{\"taskId\":\"42\",\"atMs\":1798679081777},{\"taskId\":\"41\",\"atMs\":1798679081731},{\"taskId\":\"40\",\"atMs\":1798679081678}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1798679081933,\"key\":\"accf9b4a520d6f6a\",\"count\":3,\"firstAtMs\":1798679081731,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1798679081678,\"key\":\"a20f8d87955ef4b1\",\"count\":1,\"firstAtMs\":1798679081678,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(15,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1798679083295},\"latest\":[{\"taskId\":\"45\",\"atMs\":1798679084554},{\"taskId\":\"45\",\"atMs\":1798679083295}],\"errors\":[{\"taskId\":\"45\",\"atMs\":1798679084554,\"key\":\"1ce7b32279b25018\",\"count\":2,\"firstAtMs\":1798679083295,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2026-12-31 01:04:37.947','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-31 06:00:00.000','2026-12-31 06:00:00.000','0',NULL,NULL,'2026-12-31 01:04:37.844','2026-12-31 01:04:37.844'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-31 01:30:00.000','2026-12-31 01:30:00.000','1','27',NULL,'2026-12-31 01:04:37.887','2026-12-31 01:04:37.887');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764789000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'fb084bd79fb555c043c5e26924e0627a9e8207ff7c8e935555a6f11470527bb8',X'61646d696e','2026-12-31 01:04:36.008','2026-12-31 01:04:36.008','2027-01-01 01:04:36.008',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'5a8835aa89baf0df473eac0ea960d4ce','2026-12-31 01:04:34.627');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2026-12-31 01:04:36.155',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2026-12-31 01:04:35.909',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2026-12-31 01:04:36.081',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2026-12-31 01:04:36.081',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2026-12-31 01:04:35.909',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2026-12-30 23:04:50.812','2026-12-31 00:04:50.812',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2026-12-31 01:04:30',30,3,11,7,'16','3','4',3,10,3,1,0,0,0,0,0,0,0,0,0,0,0,0,7,6,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x2 1x6 1x8 3x13 2x14 2x17 1x18 1x22 1x26 1x35 1x51 1x65 1x117','1x7 3x9 3x10 1x12 1x13 1x14 1x19 1x21 1x30 1x47',0,0),
(0,10,'2026-12-31 01:04:40',15,3,10,7,'19','4','7',4,9,1,0,0,0,0,0,0,0,0,0,0,0,0,0,4,7,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x5 1x9 2x10 1x11 1x12 2x15 1x16 1x19 2x24 1x29 1x44','1x5 3x10 1x12 2x13 2x14 1x18 1x21 1x1128 1x1239',1,1),
(0,300,'2026-12-31 01:00:00',45,6,21,14,'19','4','7',7,19,4,1,0,0,0,0,0,0,0,0,0,0,0,0,11,13,1,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x2 1x5 1x6 1x8 1x9 2x10 1x11 1x12 3x13 2x14 2x15 3x17 1x18 1x19 1x22 2x24 1x26 1x29 1x35 1x44 1x51 1x65 1x117','1x5 1x7 3x9 6x10 2x12 3x13 3x14 1x18 1x19 2x21 1x30 1x47 1x1128 1x1239',1,1),
(1,10,'2026-12-31 01:04:30',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x13 1x14 1x18 1x35','1x10 1x12 1x30',0,0),
(1,10,'2026-12-31 01:04:40',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2026-12-31 01:00:00',13,1,2,1,'8','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x13 1x14 1x18 1x35','1x10 1x12 1x30',0,0),
(2,10,'2026-12-31 01:04:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2026-12-31 01:04:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2026-12-31 01:00:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2026-12-31 01:04:30',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x14',0,0),
(3,300,'2026-12-31 01:00:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x14',0,0),
(4,10,'2026-12-31 01:04:30',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x16 1x117','1x9 1x10 1x47',0,0),
(4,10,'2026-12-31 01:04:40',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2026-12-31 01:00:00',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x16 1x117','1x9 1x10 1x47',0,0),
(6,10,'2026-12-31 01:04:30',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x22','1x21',0,0),
(6,10,'2026-12-31 01:04:40',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2026-12-31 01:00:00',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x22','1x21',0,0),
(7,10,'2026-12-31 01:04:30',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17','1x19',0,0),
(7,10,'2026-12-31 01:04:40',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2026-12-31 01:00:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17','1x19',0,0),
(8,10,'2026-12-31 01:04:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2026-12-31 01:04:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2026-12-31 01:00:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2026-12-31 01:04:30',3,0,5,2,'1','0','2',2,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x2 1x6 1x26 1x51 1x65','1x7 2x9 1x10 1x13',0,0),
(9,10,'2026-12-31 01:04:40',1,0,3,2,'0','0','3',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x5 2x24','1x13 1x14 1x18',0,0),
(9,300,'2026-12-31 01:00:00',4,0,8,4,'0','0','3',3,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,4,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x2 1x5 1x6 2x24 1x26 1x51 1x65','1x7 2x9 1x10 2x13 1x14 1x18',0,0),
(11,10,'2026-12-31 01:04:40',4,2,0,0,'2','0','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x15','1x10 1x14',0,0),
(11,300,'2026-12-31 01:00:00',4,2,0,0,'2','0','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x15','1x10 1x14',0,0),
(12,10,'2026-12-31 01:04:40',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2026-12-31 01:00:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2026-12-31 01:04:40',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15','1x21',1,1),
(13,300,'2026-12-31 01:00:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15','1x21',1,1),
(14,10,'2026-12-31 01:04:40',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11 1x12 1x16 1x44','1x5 2x10 1x12 1x13',0,0),
(14,300,'2026-12-31 01:00:00',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11 1x12 1x16 1x44','1x5 2x10 1x12 1x13',0,0),
(15,10,'2026-12-31 01:04:40',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x10 1x19 1x29','1x1128 1x1239',0,0),
(15,300,'2026-12-31 01:00:00',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x10 1x19 1x29','1x1128 1x1239',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','45','2026-12-31 01:04:44.577');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2026-12-31T01:04:37.186Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`) ) ENGINE=InnoDB AUTO_INCREMENT=47 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2026-12-31 01:04:36.613',2,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:36.613','2026-12-31 01:04:36.613','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2026-12-31T01:04:36.613Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('8','2026-12-31 01:04:36.900',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2026-12-31 01:04:36.900','2026-12-31 01:04:36.900','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('9','2026-12-31 02:04:37.127',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2026-12-31 02:04:37.127','2026-12-31 01:04:37.101','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2026-12-31 01:04:37.145','2026-12-31 01:04:37.145','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2026-12-31 01:04:37.199','2026-12-31 01:04:37.199','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-31 01:04:37.226','2026-12-31 01:04:37.226','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-31 01:04:37.236','2026-12-31 01:04:37.236','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('14','2026-12-31 01:04:37.246',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-31 01:04:37.246','2026-12-31 01:04:37.246','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-31 01:04:37.261','2026-12-31 01:04:37.261','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2026-12-31 01:04:37.275','2026-12-31 01:04:37.275','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2026-12-31 03:04:37.301','2026-12-31 01:04:37.301','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('18','2026-12-31 01:04:37.321',1,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:37.321','2026-12-31 01:04:37.321','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('19','2026-12-31 01:04:37.339',1,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:37.339','2026-12-31 01:04:37.339','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2026-12-31 01:04:37.617','2026-12-31 01:04:37.617','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('23','2026-12-31 01:04:37.643',6,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:37.643','2026-12-31 01:04:37.643','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2026-12-31 01:04:37.745','2026-12-31 01:04:37.745','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2026-12-31 01:04:37.758','2026-12-31 01:04:37.758','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('27','2026-12-31 01:04:37.951',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2026-12-31 01:04:37.951','2026-12-31 01:04:37.951','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2026-12-31T01:04:37.947Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('33','2026-12-31 01:04:40.158',12,NULL,NULL,X'656e646564',0,5,NULL,'2026-12-31 01:04:40.158','2026-12-31 01:04:40.158','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1798679079953}',NULL,0),
('35','2026-12-31 01:04:40.271',11,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:40.271','2026-12-31 01:04:40.271','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0),
('36','2026-12-31 01:04:40.292',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2026-12-31 01:04:40.292','2026-12-31 01:04:40.292','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-04 01:04:40.292',0),
('39','2026-12-31 01:04:41.606',13,NULL,NULL,NULL,0,5,NULL,'2026-12-31 01:04:41.606','2026-12-31 01:04:41.606','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0),
('45',NULL,15,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2026-12-31 01:04:44.556','2026-12-31 01:04:42.138','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2026-12-31 01:04:37.726',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2026-12-31 01:04:37.776',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2026-12-31 01:04:37.261','2026-12-31 01:04:37.245','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2026-12-31 01:04:37.101','2026-12-31 01:04:37.101','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2026-12-31 01:04:37.275','2026-12-31 01:04:37.145','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'45',1,'2026-12-31 01:04:42.138','2026-12-31 01:04:42.137','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2026-12-31 01:04:37.951','2026-12-31 01:04:37.951','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2026-12-31 01:04:37.745','2026-12-31 01:04:37.745','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2026-12-31 01:04:36.900','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2026-12-31 01:04:40.292','2026-12-31 01:04:40.292','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2026-12-31 01:04:37.758','2026-12-31 01:04:37.758','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'004a2d7211922f987554b327f123bfb0','2026-12-31 01:04:36.157',NULL,NULL),
(X'012a8abf22f537f3b0067ff9fffe1722','2026-12-31 01:04:36.283',NULL,NULL),
(X'01a387f16746ba71acd7bb1a2b88f75b','2026-12-31 01:04:39.746',NULL,NULL),
(X'01dae75244c43511e1ad298c17e1ba54','2026-12-31 01:04:39.832',NULL,NULL),
(X'035b8743830516db35dca94a5a5bbf6b','2026-12-31 01:04:44.726',NULL,NULL),
(X'05bf050b96aa9c2ab69176aef2d292e2','2026-12-31 01:04:36.646',NULL,NULL),
(X'0a532cb255b7fd07e784b837e6e29d4e','2026-12-31 01:04:43.316','30',1),
(X'0b3aba376b0dc681fd0f6e8fa098c2de','2026-12-31 01:04:37.959',NULL,NULL),
(X'0c64a8b80f4646942e6ddb829ed6c4ed','2026-12-31 01:04:37.060',NULL,NULL),
(X'0d0f3fde3184a7e18d50c0c8c9ee8860','2026-12-31 01:04:37.238','13',1),
(X'0ddd54ed9d16fa3f4f7774833690d53b','2026-12-31 01:04:41.564',NULL,NULL),
(X'10768bf705f7e27dec6070df43bf3c9d','2026-12-31 01:04:36.714',NULL,NULL),
(X'12f8496c3dc8c2aa99070473d76faee9','2026-12-31 01:04:41.670','24',1),
(X'13d50364c9dfce24c10267fdbb60eeb8','2026-12-31 01:04:36.587','3',1),
(X'1523689c7adaf297a365ae8a6c6b9058','2026-12-31 01:04:40.169',NULL,NULL),
(X'16f670c8ed87f1d581395ef6d3e51e33','2026-12-31 01:04:37.808',NULL,NULL),
(X'17ea1091d861843f6f72a42ef397fc44','2026-12-31 01:04:39.683','20',1),
(X'188a7b1ee5808fec23cbf33a1ed4f947','2026-12-31 01:04:40.449',NULL,NULL),
(X'1a7794d61a7d7f03118993cf1a6bbcfa','2026-12-31 01:04:41.727',NULL,NULL),
(X'1b6b9b1e68c7cb8f17c3565876202991','2026-12-31 01:04:37.716',NULL,NULL),
(X'1bd6cc9ef11b7f5496893471276384b4','2026-12-31 01:04:35.774',NULL,NULL),
(X'1d9ef3afda58bf65bab8146e1157ae97','2026-12-31 01:04:39.868',NULL,NULL),
(X'1dc68e9b473383d99f69b26c0a7bfd49','2026-12-31 01:04:50.666',NULL,NULL),
(X'1dfb3bf006adf0e7ff76da1722b20637','2026-12-31 01:04:42.723',NULL,NULL),
(X'1fdf08f209c68d59fd854e22eb6ecbf6','2026-12-31 01:04:37.161','8',1),
(X'2266637d0ccdd66945f7e0e1a5f13b46','2026-12-31 01:04:38.017',NULL,NULL),
(X'2324b36c9cb08b97bacfb0f5983964e0','2026-12-31 01:04:36.777',NULL,NULL),
(X'2496b586ff6cf580c6f1cb830598930d','2026-12-31 01:04:44.456',NULL,NULL),
(X'25a6763e282d50d2118d0ecb2554eed0','2026-12-31 01:04:41.740',NULL,NULL),
(X'26826289abff9dce08e29dac1df7fa0d','2026-12-31 01:04:41.852',NULL,NULL),
(X'2a80caa0678fa85d4849f6bc0b3c2116','2026-12-31 01:04:44.491',NULL,NULL),
(X'2addb898d3cdd654af3d407687a33db9','2026-12-31 01:04:39.960',NULL,NULL),
(X'2db218c1e185903ef0ef37d2f6004977','2026-12-31 01:04:41.758','42',1),
(X'2f43dcd64711d068b9e4d80f892f5534','2026-12-31 01:04:50.614','46',1),
(X'2fd69696a8474af92c70855f82524ab2','2026-12-31 01:04:41.930','28',1),
(X'31c941c510ce929b937768a7e60a94b1','2026-12-31 01:04:40.359','23',1),
(X'347ff253b52df1cd80bedf9a7948c04f','2026-12-31 01:04:40.455',NULL,NULL),
(X'3494104559686524f6191a5b7d864dca','2026-12-31 01:04:44.487',NULL,NULL),
(X'36b88e2a5437ce0166d8d10dcffdbf21','2026-12-31 01:04:37.694',NULL,NULL),
(X'36c5a0a5589528b445603400bd1891ea','2026-12-31 01:04:39.630',NULL,NULL),
(X'36d1fa6613e0cbfb28043a92524dc273','2026-12-31 01:04:44.559',NULL,NULL),
(X'36df445b97c0758c6f173f6348cdc191','2026-12-31 01:04:40.677',NULL,NULL),
(X'36f965421df903571bbdd75f364284ec','2026-12-31 01:04:36.666','5',1),
(X'38bb96cdc564fbad1b424c37709f3ff4','2026-12-31 01:04:37.783',NULL,NULL),
(X'38c91d7b9b94fca7f72dec75d37353a6','2026-12-31 01:04:41.719','25',1),
(X'3e528ef124db5fa3f8a64edff21dc799','2026-12-31 01:04:42.169','29',1),
(X'40733b03d4af1374aa5c9a84d0adbaf1','2026-12-31 01:04:41.708','41',1),
(X'418ecb311c360abb5411ffee012ee7f8','2026-12-31 01:04:37.681',NULL,NULL),
(X'41d9c06b66fad8138ecc11b170ee1ae5','2026-12-31 01:04:40.277',NULL,NULL),
(X'4594def5506a0d5f14519fc01751352f','2026-12-31 01:04:40.321',NULL,NULL),
(X'481fecbbff2dc7192720d21f73c9498d','2026-12-31 01:04:36.919',NULL,NULL),
(X'487d5e8cbc8b4bc8890793cd0bde3298','2026-12-31 01:04:35.996',NULL,NULL),
(X'49ce7db7b8ed0a4b06f71b886830859a','2026-12-31 01:04:37.230','12',1),
(X'52cccc26beb59e139f57e5d3c4e7bc9a','2026-12-31 01:04:38.113','15',1),
(X'52f72f80d82a831c58667e6af47999e5','2026-12-31 01:04:36.135',NULL,NULL),
(X'5432821cba93958a01f348af5e4d3a45','2026-12-31 01:04:37.759','26',1),
(X'56ac0fddc929a75f02dfd8f14c1259eb','2026-12-31 01:04:41.810',NULL,NULL),
(X'56b537094d0c4f45e19ffc080010684d','2026-12-31 01:04:40.231',NULL,NULL),
(X'56d8ec07352a9a89365d9a1a80b27c91','2026-12-31 01:04:41.641',NULL,NULL),
(X'56e74dc2ca9a7cb1fa7e8e8279ab9f3d','2026-12-31 01:04:39.883',NULL,NULL),
(X'5972dd3315a1b3af8766e565aeef56e7','2026-12-31 01:04:39.713',NULL,NULL),
(X'5a2839d72759beaae0c101ee72a957fe','2026-12-31 01:04:37.176',NULL,NULL),
(X'5a4a29f557b90b327dcc3cbe1bcfe714','2026-12-31 01:04:39.855',NULL,NULL),
(X'5adae1d5197df93ac47688fe4896054c','2026-12-31 01:04:37.420',NULL,NULL),
(X'5b97913c31c12bc3bb0d35eac5423de7','2026-12-31 01:04:36.578',NULL,NULL),
(X'5df78caaddf1bfb812d89a785b3b6568','2026-12-31 01:04:37.646',NULL,NULL),
(X'5e32af9e8b7cdf00742aa44cbc201b6b','2026-12-31 01:04:40.298',NULL,NULL),
(X'5f09fa786895bd963ccce861626f5fec','2026-12-31 01:04:38.059','13',1),
(X'6384083cb18410ad260b8a648fa44280','2026-12-31 01:04:36.676','4',1),
(X'6395754a5a510f7462b662f07a243199','2026-12-31 01:04:34.674',NULL,NULL),
(X'672034b53a77680ba6e44fa122a15b52','2026-12-31 01:04:37.120','7',1),
(X'682a8d7464158a500ee360a02c32726d','2026-12-31 01:04:36.015',NULL,NULL),
(X'682f2e444de97f08e7ec1c1112240cc5','2026-12-31 01:04:44.665',NULL,NULL),
(X'68caa7c10374f54c7d808c318c7f708c','2026-12-31 01:04:36.506',NULL,NULL),
(X'6bcb062c29d949710a2218c945841957','2026-12-31 01:04:36.259',NULL,NULL),
(X'6cd87f8f58efbefa1350ec201a06b2a4','2026-12-31 01:04:37.040',NULL,NULL),
(X'6d2742bbaef7b88e7bc1095c17bd63b6','2026-12-31 01:04:41.898',NULL,NULL),
(X'6d760c8099314ada2ab3009197a3d5b4','2026-12-31 01:04:38.704',NULL,NULL),
(X'6d830725048ecf6a309f3e87aa178880','2026-12-31 01:04:38.031','28',1),
(X'6db53aa4cb6f3ad6ffc3d74a28ef60e7','2026-12-31 01:04:37.737',NULL,NULL),
(X'6ec67508744da7b09947adf2bae903d8','2026-12-31 01:04:37.894',NULL,NULL),
(X'6fd9f0b487c91358e8869960b637abae','2026-12-31 01:04:49.438',NULL,NULL),
(X'7069412e93df9c2df001afa6cdf16118','2026-12-31 01:04:36.627',NULL,NULL),
(X'74e7d4552cc5dacaecc1bdb90b4f609f','2026-12-31 01:04:44.412',NULL,NULL),
(X'74f06a8f99b2ad5f533b36681fbda701','2026-12-31 01:04:38.100',NULL,NULL),
(X'750f9530474de180a504c9a0ab93b352','2026-12-31 01:04:44.428',NULL,NULL),
(X'7516ce8509ccf84e82937c4145d6398d','2026-12-31 01:04:39.418',NULL,NULL),
(X'76082ce6fafc4f4d14ec6cfd79633ce4','2026-12-31 01:04:40.241','22',1),
(X'797bab8ef9675039f2d0fdf0db0dad03','2026-12-31 01:04:38.217',NULL,NULL),
(X'7ad4b9fe934a1898ee1c1fd1530519ff','2026-12-31 01:04:43.302',NULL,NULL),
(X'7bbe1d9b6c18f517e27cd5145818a187','2026-12-31 01:04:37.134',NULL,NULL),
(X'7c4134da3669ae563cb8ceb188b0ac0b','2026-12-31 01:04:44.656',NULL,NULL),
(X'7c9d68e335763c5280479c0a0a33ab48','2026-12-31 01:04:36.866',NULL,NULL),
(X'7eaa190083051ba556152d2906a8a4aa','2026-12-31 01:04:35.894',NULL,NULL),
(X'7ec7224c0a0a8d28bee53111e6d527d2','2026-12-31 01:04:41.771','26',1),
(X'7f028e4c2ccebf2fba44df245f233674','2026-12-31 01:04:41.951',NULL,NULL),
(X'7fd958051ad95df3301ea00531910a25','2026-12-31 01:04:36.089',NULL,NULL),
(X'80701cf50cdc887d2d106414a70f5b6c','2026-12-31 01:04:39.645','19',1),
(X'8217b20ec3020606230088695e6dca99','2026-12-31 01:04:40.347',NULL,NULL),
(X'8884bf414ece24bac6237eb4d8aa6524','2026-12-31 01:04:37.585','10',1),
(X'890cd3331032083e2325a17430c79b1a','2026-12-31 01:04:40.626',NULL,NULL),
(X'8949537fd761f9f47ab99a568ac6ed3c','2026-12-31 01:04:37.303','17',1),
(X'8c7af4523c71b606afee27bb359f22f3','2026-12-31 01:04:38.203','16',1),
(X'8e18463eb6d240a480efc87dc7907448','2026-12-31 01:04:44.583','31',1),
(X'8e5fc42e8f6a5c1a50c4319ff3e4e00d','2026-12-31 01:04:37.219','9',1),
(X'8ecbeda3713622c9bae0f8dd7c910e1d','2026-12-31 01:04:37.292','16',1),
(X'90cf9d7a536d696686493c617b04a8e9','2026-12-31 01:04:41.696',NULL,NULL),
(X'945cb38614e124a3bcd1b7b9194aa8f6','2026-12-31 01:04:36.859',NULL,NULL),
(X'951b8c76b2dbc39cfad452904b86ee37','2026-12-31 01:04:44.444',NULL,NULL),
(X'963adafaa34fac8036b12dcc7c500d80','2026-12-31 01:04:37.714','12',1),
(X'970d024330b7147bb35b7142e998b79c','2026-12-31 01:04:41.918',NULL,NULL),
(X'979e09d7b24183ef43b085b715c671b9','2026-12-31 01:04:44.450',NULL,NULL),
(X'98c2fb257713f2102fcf471443802079','2026-12-31 01:04:38.239',NULL,NULL),
(X'99d9a247cdae13bfc6658cd4f19d546c','2026-12-31 01:04:37.619','22',1),
(X'99f240ac903926f35c88bc1930980c7c','2026-12-31 01:04:35.912',NULL,NULL),
(X'9a1e15d519069028909113a9e2e743f2','2026-12-31 01:04:36.753','6',1),
(X'9b692766262974d52469019eb8b8419d','2026-12-31 01:04:40.738',NULL,NULL),
(X'9df017959890fe9b11c3edef149a1fc3','2026-12-31 01:04:39.986',NULL,NULL),
(X'9e8781a96ce9ac561f5119079f2f819a','2026-12-31 01:04:34.076',NULL,NULL),
(X'a1c78dc1ea10d45fba7a608b42085d95','2026-12-31 01:04:39.899',NULL,NULL),
(X'a224ccd9accffa7301820caff2c6442a','2026-12-31 01:04:38.122',NULL,NULL),
(X'a227232e1e9b455f048a918e2a0ab6dd','2026-12-31 01:04:35.764',NULL,NULL),
(X'a22bfa4af866f9f647ef4af931444cc5','2026-12-31 01:04:39.752',NULL,NULL),
(X'a36649ba433146f4fc5bedd0a7dc9786','2026-12-31 01:04:44.469',NULL,NULL),
(X'a4bd14c86fde60097102ed2868078b54','2026-12-31 01:04:37.021','6',1),
(X'a6406ecd6ad3c62e3a138e5fa438e54b','2026-12-31 01:04:37.860',NULL,NULL),
(X'a6b0994360161c15f1942a8bdb02104a','2026-12-31 01:04:36.762','5',1),
(X'a75d0a4457f612ee6ce19b66ceefa3b5','2026-12-31 01:04:38.226','17',1),
(X'ab200fc63afcf469cbae86001819144e','2026-12-31 01:04:50.636','32',1),
(X'ac27d9221f68d434474ecf20e201c081','2026-12-31 01:04:37.748','25',1),
(X'ad29781a20ff463674719ee5340c7524','2026-12-31 01:04:37.792',NULL,NULL),
(X'adabc03e3a1db5848d752c0720134853','2026-12-31 01:04:37.636','11',1),
(X'b104b8619e609d1768afb6b81b30ba84','2026-12-31 01:04:36.519','2',1),
(X'b1c3d9ad45ca168bb343b6d28be415e4','2026-12-31 01:04:37.346',NULL,NULL),
(X'b2525e392e0a6a22d33ab6ba6d2a8656','2026-12-31 01:04:37.668',NULL,NULL),
(X'b3c6298f7f1b7966f49f25ecf3d3c4f8','2026-12-31 01:04:37.104','9',1),
(X'b45237b2ec4175b2b6b4309309469a04','2026-12-31 01:04:37.385',NULL,NULL),
(X'b86f6f47d367db5033a99ff7d3c709bb','2026-12-31 01:04:39.806',NULL,NULL),
(X'bc392f65aac4a36dc8c6040ca98b518d','2026-12-31 01:04:42.144','45',1),
(X'bd21dfb8b261b25f815947e1625e9d57','2026-12-31 01:04:38.726',NULL,NULL),
(X'bd78510b3cc2c38a2b2bd984078e7453','2026-12-31 01:04:37.149','10',1),
(X'bdc85e8b18b5f3efedb4278fffce46c2','2026-12-31 01:04:40.534',NULL,NULL),
(X'bf4a609767b638452fd1de01bb508fe7','2026-12-31 01:04:37.265','15',1),
(X'c30ba16e966be75bf03a66e1683ff4be','2026-12-31 01:04:41.786',NULL,NULL),
(X'c3f2d570c33571f0842aa60fd42e262a','2026-12-31 01:04:39.974','21',1),
(X'c4ce6eff5e6da87f3767f3ed7cccb7d7','2026-12-31 01:04:41.608','39',1),
(X'c8044fd111b4966bdaa69358c70ffb61','2026-12-31 01:04:36.818',NULL,NULL),
(X'c89780a05bd6f227c46fc7f56f2844ee','2026-12-31 01:04:38.076',NULL,NULL),
(X'c8ad941e26fe2347174d3192b2077451','2026-12-31 01:04:37.095',NULL,NULL),
(X'c95cfbd76e77e67bcaad369a95cf3620','2026-12-31 01:04:36.328',NULL,NULL),
(X'cb1cec7feb9421d5e0931d3d7d10c0c2','2026-12-31 01:04:36.731',NULL,NULL),
(X'cb662981d1878713bd7bfdf14ca817c0','2026-12-31 01:04:36.366',NULL,NULL),
(X'cc7a853a9c094aa5b771ad4544fc2d9c','2026-12-31 01:04:37.556',NULL,NULL),
(X'cd3716013f236a5ca3c91032ad4dc66c','2026-12-31 01:04:41.754',NULL,NULL),
(X'cd5944448b56cf1abae198b623315730','2026-12-31 01:04:44.671',NULL,NULL),
(X'cde0dc11f956bdc9ad88a1b53074e732','2026-12-31 01:04:36.532','2',1),
(X'ce991c2f98335171f91645d9a3df36e8','2026-12-31 01:04:37.537',NULL,NULL),
(X'cebd6071b9d9fdf9fb6160442e6ed008','2026-12-31 01:04:39.708',NULL,NULL),
(X'cec01d8808bb013697f48f3e0fb76c23','2026-12-31 01:04:35.796',NULL,NULL),
(X'd11c6ffd39b865a54980254800c37e9e','2026-12-31 01:04:37.356',NULL,NULL),
(X'd1ed3f4596672c0aacf267f9770f6268','2026-12-31 01:04:40.487',NULL,NULL),
(X'd2d29c8c8846889f4991bfbdf2042835','2026-12-31 01:04:37.251','14',1),
(X'd4c694e635eae914ad045bbf3517a186','2026-12-31 01:04:37.325',NULL,NULL),
(X'd4fb09e9e24ca933dc0151e3fd9fc848','2026-12-31 01:04:38.002',NULL,NULL),
(X'd975183821adf93acfa75350d5088b34','2026-12-31 01:04:44.436',NULL,NULL),
(X'dabb6cbe3cb157f45fec784ccb9ff30b','2026-12-31 01:04:39.664',NULL,NULL),
(X'dcead53d28e5f002d9218a55e7a02914','2026-12-31 01:04:41.658','40',1),
(X'dfd558a4a9b7ed0990a48aab030461bd','2026-12-31 01:04:38.088','14',1),
(X'e049263d8973d9ec2ee6f226c7821961','2026-12-31 01:04:43.724',NULL,NULL),
(X'e05ad1988d571857dd8acbe7aa61cb7c','2026-12-31 01:04:44.489',NULL,NULL),
(X'e05c7c25d40ce74a8a257ec73d1d38ea','2026-12-31 01:04:39.920',NULL,NULL),
(X'e08efad981396fa47f37189c1e36a16a','2026-12-31 01:04:36.351',NULL,NULL),
(X'e0e7376b265fc861c1f4d8534462461b','2026-12-31 01:04:37.609',NULL,NULL),
(X'e13c8c0bb4598b0c97ce1f7105e62b8e','2026-12-31 01:04:42.124',NULL,NULL),
(X'e35f003f3e74c5aa4eacce90f28d3da7','2026-12-31 01:04:36.299',NULL,NULL),
(X'e3ecf2489c6573e8b5a0b9ffb3a257c7','2026-12-31 01:04:41.968',NULL,NULL),
(X'e501cbe7b3e053d7018894c617e9683a','2026-12-31 01:04:37.191',NULL,NULL),
(X'e52a7add9d465165722104f8e2858d25','2026-12-31 01:04:36.430','1',1),
(X'e5c009ef4c0ad963229f608421ca2780','2026-12-31 01:04:36.466','1',1),
(X'e754f8620692b5b643554ce75dc15b5a','2026-12-31 01:04:41.901','27',1),
(X'e7a8a85f40079d810617d89a063f91f9','2026-12-31 01:04:39.593',NULL,NULL),
(X'e8d23f8c919b30ff0677f4fc50bca192','2026-12-31 01:04:37.987',NULL,NULL),
(X'e9708667c58f07bd74306e8c08f12ab9','2026-12-31 01:04:36.976',NULL,NULL),
(X'ec6957ed0c2944a6774d76b999955b08','2026-12-31 01:04:36.602','3',1),
(X'eeaba8648aaef0b13611ffe651cf9fe4','2026-12-31 01:04:33.467',NULL,NULL),
(X'f06910d0e145ed55930ad9f9face4811','2026-12-31 01:04:38.038','29',1),
(X'f06f201d40c35e05fe431ff74621dc5d','2026-12-31 01:04:36.754',NULL,NULL),
(X'f1761b1d008a5e32c5106ebd4fd51bfc','2026-12-31 01:04:39.575','18',1),
(X'f18ab11f7e860dd4e14788372a8bba10','2026-12-31 01:04:42.737',NULL,NULL),
(X'f6fb90274372d5aceb08af3f6dfcdcbd','2026-12-31 01:04:40.380',NULL,NULL),
(X'f8b5a7630a8103ffd7da6b9a7b5d0ebd','2026-12-31 01:04:37.457',NULL,NULL),
(X'f8fa7e72c4e859b4bea306ac1a10b9a4','2026-12-31 01:04:37.202','11',1),
(X'fbd49f870fd5eb164db64e7a8758b7cb','2026-12-31 01:04:41.771',NULL,NULL),
(X'fc4e3c1f8a5724e5ce1e956d37db591e','2026-12-31 01:04:38.049','30',1);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',1,2),
(3,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',0,1),
(4,'2026-12-31 01:04:00.000',X'7265706169726572',1,0),
(4,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',0,2),
(6,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',1,0),
(7,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',0,1),
(9,'2026-12-31 01:04:00.000',X'6f7574616765',0,8),
(11,'2026-12-31 01:04:00.000',X'7374657073',2,0),
(13,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',0,1),
(14,'2026-12-31 01:04:00.000',X'6465706c6f796564',1,1),
(14,'2026-12-31 01:04:00.000',X'77c3b6726b65722d31',0,3),
(15,'2026-12-31 01:04:00.000',X'6372617368696e67',0,2);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',15,'2026-12-31 01:04:44.724',NULL),
(X'6465706c6f796564',14,'2026-12-31 01:04:42.722',NULL),
(X'6c696d69746564',6,'2026-12-31 01:04:37.703',NULL),
(X'6f7574616765',9,'2026-12-31 01:04:39.706',NULL),
(X'707573683a766d3a3139353430',10,'2026-12-31 01:04:40.723',NULL),
(X'7265706169726572',4,'2026-12-31 01:04:37.703',NULL),
(X'7374657073',11,'2026-12-31 01:04:40.723',NULL),
(X'77c3b6726b65722d31',1,'2026-12-31 01:04:37.703',NULL),
(X'77c3b6726b65722d31',3,'2026-12-31 01:04:36.701',NULL),
(X'77c3b6726b65722d31',4,'2026-12-31 01:04:37.703',NULL),
(X'77c3b6726b65722d31',6,'2026-12-31 01:04:37.703',NULL),
(X'77c3b6726b65722d31',7,'2026-12-31 01:04:38.703',NULL),
(X'77c3b6726b65722d31',13,'2026-12-31 01:04:40.723',NULL),
(X'77c3b6726b65722d31',14,'2026-12-31 01:04:42.722',NULL);
