CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_wrNXKtuovZIeqv4yQ4Ca3vxnUJRe4zA9t++vPutZLKU=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-27 20:20:03.693',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_h5Kf5X316UvIwgVERXLAsyHV3qbUk6xV8EgyC9sdKZ8=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-27 20:20:03.693',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_FGDRSevEnZjjx0E4POrtPTXHPY9+dPsZwc1vqnv7c+A=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2026-12-27 20:20:03.693',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-01 00:19:59.318','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('da6d7644192d','Workers',X'f9000f4acde6ac212f6d90f235980fad40dfaeaf1fc47eae2132193b47bd91a3','[\"work\"]','[\"orders\"]','2026-12-27 20:19:54.868','2027-02-07 12:19:54.780',NULL,X'0e228b6a1ad0725946804028c47aa36b48e947ed3ae095b035549e9b646c124e','2026-12-28 20:19:54.893',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2026-12-27 20:19:53.010',NULL,'2026-12-27 20:19:54.864',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=39 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2026-12-27 20:19:53.015',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2026-12-27 20:19:53.016',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2026-12-27 20:19:54.877',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a646136643736343431393264',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-07T12:19:54.780Z\"}','d3ba0292-67cb-413c-9d52-59bcb28f0b65',X'3132372e302e302e31'),
('4','2026-12-27 20:19:54.896',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a646136643736343431393264',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2026-12-28T20:19:54.893Z\"}','655db068-b15a-43c6-9aed-6adfab2e34a1',X'3132372e302e302e31'),
('5','2026-12-27 20:19:55.044',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','50bfb36b-7e7d-4f32-9820-0c9ef5241499',X'3132372e302e302e31'),
('6','2026-12-27 20:19:55.233',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a656137356331643234653638613933393866653362343366',NULL,NULL,NULL,NULL,'7226c1dc-5753-46ca-904c-0bfb1c70d49f',X'3132372e302e302e31'),
('7','2026-12-27 20:19:55.362',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'ce1e275d-d4ca-46a4-83f1-b0320ecdfe47',X'3132372e302e302e31'),
('8','2026-12-27 20:19:55.523',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','d2cb9491-26c8-48f6-a526-2c1ca161a5b1',X'3132372e302e302e31'),
('9','2026-12-27 20:19:55.548',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','00d54c4a-d486-4a9c-a177-4d00ebae5db1',X'3132372e302e302e31'),
('10','2026-12-27 20:19:55.587',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','cc4d4e1c-adf3-4b38-80c4-35b1138d3469',X'3132372e302e302e31'),
('11','2026-12-27 20:19:55.601',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','5f5ec6c4-6f95-4c80-918b-b07b3b6ecf69',X'3132372e302e302e31'),
('12','2026-12-27 20:19:55.613',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','3bdcf47c-0794-4078-bd73-7037d71a001e',X'3132372e302e302e31'),
('13','2026-12-27 20:19:55.893',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','f33b2139-4cee-483d-bf58-aa9c63651ab3',X'3132372e302e302e31'),
('14','2026-12-27 20:19:56.087',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','73c7e24a-d141-47cd-8a72-c506ddc3c7fb',X'3132372e302e302e31'),
('15','2026-12-27 20:19:56.346',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a38383163326436396138386465346439','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','274a5d08-7527-46db-b003-6b3e0bdc93dc',X'3132372e302e302e31'),
('16','2026-12-27 20:19:56.684',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','c39fcce5-327e-4a65-9bbd-8399c8f68190',X'3132372e302e302e31'),
('17','2026-12-27 20:19:56.849',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ddf3af1b-efe5-4048-802a-37ca40cb3f75',X'3132372e302e302e31'),
('18','2026-12-27 20:19:57.043',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e7d8f223-cddc-4b84-a168-806d2ab740ea',X'3132372e302e302e31'),
('19','2026-12-27 20:19:57.206',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2026-12-27T20:19:57.200Z\",\"heldBy\":\"key:recorded\"}','5c52b5a9-00f4-49c1-b78f-ed92ef223e33',X'3132372e302e302e31'),
('20','2026-12-27 20:19:57.219',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2026-12-27T20:19:57.218Z\"}','bdb6125c-7989-4941-ac1a-1792174180cc',X'3132372e302e302e31'),
('21','2026-12-27 20:19:57.239',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','95542953-9653-4168-9a0f-44c53048c5b5',X'3132372e302e302e31'),
('22','2026-12-27 20:19:57.279',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','2fbff05c-9c45-4f7e-8923-f16bbb0430e5',X'3132372e302e302e31'),
('23','2026-12-27 20:19:57.327',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','73b42aa4-6254-4110-89d8-b4159e3ea4f5',X'3132372e302e302e31'),
('24','2026-12-27 20:19:57.383',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2026-12-27T20:19:57.373Z\",\"taskId\":\"27\"}','dd23b857-8c8f-4179-b59d-110c6c5470f5',X'3132372e302e302e31'),
('25','2026-12-27 20:19:57.422',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','3b352b26-81a9-4125-862a-1f68bd007ccb',X'3132372e302e302e31'),
('26','2026-12-27 20:19:57.437',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','ea703506-c659-496a-961f-32e592c2b879',X'3132372e302e302e31'),
('27','2026-12-27 20:19:57.449',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','59c5308a-9ddb-4469-a75e-e31a0b34a191',X'3132372e302e302e31'),
('28','2026-12-27 20:19:59.142',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','77385abe-a10b-45b2-9a75-959fb1420352',X'3132372e302e302e31'),
('29','2026-12-27 20:19:59.244',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','a269b4d5-36f9-4543-8c4a-48904df192bb',X'3132372e302e302e31'),
('30','2026-12-27 20:19:59.285',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'4419530f-f322-4f81-bbd9-e75a7e5c4f0b',X'3132372e302e302e31'),
('31','2026-12-27 20:19:59.340',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-01T00:19:59.318Z\"}','d2b0efc9-1608-415e-bbca-4f716e03fce9',X'3132372e302e302e31'),
('32','2026-12-27 20:19:59.357',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','ee3f433a-5a76-4522-a751-0b6afe6dd63d',X'3132372e302e302e31'),
('33','2026-12-27 20:19:59.369',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','97f741a4-9351-4d7c-98a9-a0b31c4ec93e',X'3132372e302e302e31'),
('34','2026-12-27 20:19:59.384',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','817f4804-0ac8-4cd6-8e7e-e589bb18670a',X'3132372e302e302e31'),
('35','2026-12-27 20:19:59.403',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ad4f771b-eca4-424c-8694-33b1cafc74ea',X'3132372e302e302e31'),
('36','2026-12-27 20:19:59.423',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','588f8c08-1f92-4aab-93b9-83c215aa5ed9',X'3132372e302e302e31'),
('37','2026-12-27 20:19:59.828',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','eeb99573-98dd-405b-8660-c52cf6afd2c5',X'3132372e302e302e31'),
('38','2026-12-27 20:19:59.981',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','a41d49da-19da-4a7f-b380-6037a6f128d2',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2026-12-27 20:20:56.915','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798402796866,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798402796866,\"endedAtMs\":1798402796902,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798402796886,\"expiresAtMs\":1798406396886,\"heardAtMs\":1798402796886,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798402797218,\"probedAtMs\":1798402797218,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
('dead-tasks',7,'1'),
('dead-tasks',9,'3'),
('dead-tasks',13,'2'),
('operations',1,'3'),
('operations',4,'3'),
('operations',13,'3'),
('queues',7,'1'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',7,'1'),
('tasks',13,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'10','2','4','1','1','2026-12-27 20:19:56.720069'),
(2,0,'1','0','0','0','0','2026-12-27 20:19:55.870579'),
(3,0,'0','0','0','0','0','2026-12-27 20:19:55.870579'),
(4,0,'2','0','1','0','1','2026-12-27 20:19:56.578771'),
(5,0,'0','0','0','1','0','2026-12-27 20:20:07.212315'),
(6,0,'2','1','0','0','0','2026-12-27 20:19:57.021204'),
(7,0,'2','0','2','1','0','2026-12-27 20:19:57.208612'),
(8,0,'1','0','0','0','0','2026-12-27 20:19:57.383235'),
(9,0,'0','0','0','3','0','2026-12-27 20:19:59.221387'),
(11,0,'2','0','0','0','2','2026-12-27 20:19:59.804512'),
(12,0,'1','0','0','0','0','2026-12-27 20:19:59.580460'),
(13,0,'1','0','0','0','0','2026-12-27 20:20:01.139660');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-27 20:19:55.756','2026-12-27 20:19:55.756','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-27 20:19:55.782','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'881c2d69a88de4d9','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2026-12-27 20:19:57.082','2026-12-27 20:19:57.082','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-27 20:19:57.131','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6fc4c26aa3f33c1b','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2026-12-27 20:19:59.045','2026-12-27 20:19:57.469','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-27 20:19:59.076',NULL,'down',X'85e87448902721ba','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2026-12-27 20:19:57.725','2026-12-27 20:19:57.498','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-27 20:19:57.783',NULL,'down',X'85e87448902721ba','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-27 20:19:59.178','2026-12-27 20:19:59.118','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2026-12-27 20:19:59.212',NULL,'down',X'85e87448902721ba','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('40',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2026-12-27 20:20:07.177','2026-12-27 20:20:07.177','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-27 20:20:07.199','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'2e3b6d847967e323','24',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2026-12-27 20:29:56.599',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2026-12-27 20:20:00.097');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2026-12-27 20:19:57.428',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('40','2026-12-27 20:20:07.199',1,1,X'2e3b6d847967e323',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'0d91a89f6c95e214','2026-12-27 20:00:00','1'),
(X'6fc4c26aa3f33c1b','2026-12-27 20:00:00','1'),
(X'85e87448902721ba','2026-12-27 20:00:00','4'),
(X'881c2d69a88de4d9','2026-12-27 20:00:00','1'),
(X'c2a31f77a8b10133','2026-12-27 20:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'6fc4c26aa3f33c1b',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'85e87448902721ba',X'f2b6937f4394ff0201fccc94a7f16f7c','3'),
(X'881c2d69a88de4d9',X'a9eb9e67047d4908b767e46925e8377a','1');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'0d91a89f6c95e214',13,NULL,'','0','0','2026-12-27 20:19:59.894','2026-12-27 20:19:59.894','37',NULL,NULL,NULL),
(X'6fc4c26aa3f33c1b',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-27 20:19:57.131','2026-12-27 20:19:57.131','24',NULL,NULL,NULL),
(X'85e87448902721ba',9,NULL,'down','3','1','2026-12-27 20:19:57.725','2026-12-27 20:19:59.212','31',NULL,NULL,NULL),
(X'881c2d69a88de4d9',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-27 20:19:55.782','2026-12-27 20:19:55.782','2','2026-12-27 20:19:56.345','2026-12-27 20:19:56.345','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'c2a31f77a8b10133',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2026-12-27 20:19:55.953','2026-12-27 20:19:56.003','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2026-12-31 20:19:59.794');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2026-12-27 20:19:55.767','2026-12-27 20:19:55.782','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2026-12-27 20:19:55.825','2026-12-27 20:19:55.848','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2026-12-27 20:19:55.936','2026-12-27 20:19:55.953','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2026-12-27 20:19:55.990','2026-12-27 20:19:56.003','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2026-12-27 20:19:56.384','2026-12-27 20:19:56.401',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2026-12-27 20:19:57.107','2026-12-27 20:19:57.131','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2026-12-27 20:19:57.525','2026-12-27 20:19:57.545',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2026-12-27 20:19:59.052','2026-12-27 20:19:59.076',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2026-12-27 20:19:57.584','2026-12-27 20:19:57.598',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2026-12-27 20:19:57.712','2026-12-27 20:19:57.725',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2026-12-27 20:19:57.615','2026-12-27 20:19:57.625',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2026-12-27 20:19:57.764','2026-12-27 20:19:57.783',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2026-12-27 20:19:59.158','2026-12-27 20:19:59.178',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2026-12-27 20:19:59.199','2026-12-27 20:19:59.212',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2026-12-27 20:20:07.186','2026-12-27 20:20:07.199','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-27 20:19:55.655','2026-12-27 20:19:55.655','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2026-12-27 20:19:55.713','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2026-12-27 20:19:55.677','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2026-12-27 20:19:55.817','2026-12-27 20:19:55.817','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2026-12-27 20:19:55.848',NULL,X'77c3b6726b65722d31','2026-12-27 20:19:55.825','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-27 20:19:55.915','2026-12-27 20:19:55.915','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-27 20:19:56.138',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2026-12-27 20:19:55.974','2026-12-27 20:19:55.974','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-27 20:19:56.138',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-27 20:19:56.138','2026-12-27 20:19:56.138','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2026-12-27 20:19:56.264',NULL,X'7265706169726572','2026-12-27 20:19:56.255','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2026-12-27 20:19:56.637','2026-12-27 20:19:56.637','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2026-12-27 20:19:56.708',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-27 20:19:57.698','2026-12-27 20:19:57.481','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-27 20:19:59.118',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2026-12-27 20:19:59.499','2026-12-27 20:19:59.499','1',1,NULL,NULL,NULL,1,'2026-12-27 20:19:59.555',NULL,X'7374657073','2026-12-27 20:19:59.525','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2026-12-27 20:19:59.693','2026-12-27 20:19:59.693','1',1,NULL,NULL,NULL,1,'2026-12-27 20:19:59.735',NULL,X'7374657073','2026-12-27 20:19:59.712','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:20:00.012','2026-12-27 20:20:00.012','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2026-12-27 20:20:01.026',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-27 20:20:01.012');
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2026-12-28 20:19:56.612',X'049271dc0631b7c1673e822d43f5e7fe2190aa3a21b94a77d3f225397836f6e477ae7a4ccca79c7dac42b3440e4b85584028e8746acd5af0ca7dfc6469b7b0b4d1f0feb6d5eba5b232908970e8ec5fe5843c6e407493409a5eed14f4abbf7d53a00a0e523f6144f41307fbf9ef37713cac5864831e1991321ed1d1ba7e010f5ac1d95ef6948b7f024ad3dcfd0e94e782ba19b7758d16da938b9514325580a2c307704cb29d9cb965ea4e8345d40ff819616df3c8a1789ecd1ec5023d7591731ccaa8f03cf5857d138e64fb04c45840816faeda0b6d090b3a94fe817d66989361e8e55fb0c7a417d1d4814bbde45aba6f9ac5e8e52cef1d1867b23937b2c5cdcb64d2992ab94e6ff93d69bf6b6233e77c8a9adec6a5a8da2f0046');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'e223619c4c3f044e80962313f93d98b508d733ffca65db0e558a62b0af9b1a1c');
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
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2026-12-27 20:19:59.496','2026-12-27 20:19:59.580','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2026-12-27 20:19:59.692',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2026-12-27 20:19:55.211');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2026-12-27 20:19:57.006','23');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=25 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2026-12-27 20:19:56.518','2026-12-27 21:19:56.518',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2026-12-27 20:19:56.985','2026-12-27 21:19:56.985',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2026-12-27 20:19:56.440','2026-12-27 21:19:56.463','{\"done\":0.5}','2026-12-27 20:19:56.466',NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=54 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(53,'1764791000000','CountAttemptsOfWorkers1764791000000');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7');
CREATE TABLE `operation_creations` ( `id` tinyint(4) NOT NULL, `count` bigint(20) unsigned NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO operation_creations VALUES
(1,'3');
CREATE TABLE `operation_queues` ( `operation_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, PRIMARY KEY (`operation_id`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_queues VALUES
('1',4,'repairs'),
('2',1,'orders'),
('3',13,'ledger');
CREATE TABLE `operation_tasks` ( `operation_id` bigint(20) NOT NULL, `place` int(10) unsigned NOT NULL, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_id` varbinary(255) DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_group` binary(8) DEFAULT NULL, `outcome` tinyint(3) unsigned NOT NULL, `code` tinyint(3) unsigned DEFAULT NULL, `new_id` bigint(20) DEFAULT NULL, `new_group` binary(8) DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, `previous` text DEFAULT NULL, PRIMARY KEY (`operation_id`,`place`), KEY `operation_tasks_by_outcome` (`operation_id`,`outcome`,`place`), KEY `operation_tasks_by_task` (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_tasks VALUES
('1',1,'5',4,X'7265706169726564','2026-12-27 20:19:55.953',X'c2a31f77a8b10133',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2026-12-27 20:19:56.003',X'c2a31f77a8b10133',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2026-12-27 20:19:56.637',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2026-12-27 20:19:59.852',NULL,6,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2026-12-27 20:19:56.138','2026-12-27 20:19:56.056','2026-12-27 20:19:56.225',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2026-12-27 20:19:56.668','2026-12-27 20:19:56.762','2026-12-27 20:19:56.762','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2026-12-27 20:19:59.928','2026-12-27 20:20:00.271','2026-12-27 20:20:00.271','{\"queuePatterns\":[\"*\"]}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$ziEJTSaOFzbPmhikLvasZA$dWS794yqEbwu3XMi6kmT212tmm/oNVHiLMw3XlV52CA','admin','2026-12-27 20:19:53.006',1,'[\"*\"]',1,NULL,NULL,'2026-12-27 20:19:55.227',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$1aqWdTXFofJr6Zx/CcqtOQ$8Vxdr5O/i8oaYXIjZp+9I67JZCaWFqrt2vXZmtClzyw','viewer','2026-12-27 20:19:55.031',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'e158af0b91fd35e757cebca1408bdbe27000f4dbf50b23e06dcf3989e40c853b','QO4FFoaY0dzZvbFM79XXV1CDGXGF0j2om6ygxNgx-1o','S2qwbsMzMLJDxOPTQZS9zYKF4kfxfx9NcZWpr-PDws4','nxsHd4WpwQdsANOOcr3vIauHib2hC6f5id42rBVwWNk',X'2f717565756573','2026-12-27 20:29:55.489');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_kWW2dxmr5QIuvKARGpZ87Cfd3bU+b6qHibCJxahZs7c=','whsec_qg/KDBIaiBOhETYyBXkSbpCdS+zzXmm0Cfn/RtmhR+g=','2026-12-28 20:19:59.276',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=14 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2026-12-27 20:19:55.522','2026-12-27 20:19:55.522',NULL,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2026-12-27 20:19:55.546','2026-12-27 20:19:55.891','2026-12-27 20:19:55.891',0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:55.584','2026-12-27 20:19:55.584',NULL,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:55.600','2026-12-27 20:19:55.600',NULL,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:55.612','2026-12-27 20:19:55.612',NULL,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:56.844','2026-12-27 20:19:56.844',NULL,1),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:57.038','2026-12-27 20:19:57.038',NULL,1),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:57.238','2026-12-27 20:19:57.238',NULL,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2026-12-27 20:19:57.446','2026-12-27 20:19:57.446',NULL,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2026-12-27 20:19:59.243','2026-12-27 20:19:59.282',NULL,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:59.399','2026-12-27 20:19:59.399',NULL,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-27 20:19:59.419','2026-12-27 20:19:59.419',NULL,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2026-12-27 20:19:59.822','2026-12-27 20:19:59.822',NULL,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9998854166666666,'2026-12-27 20:19:56.985',NULL,'1'),
(7,X'',0,'2026-12-27 20:19:57.099',NULL,'0');
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2026-12-27 20:19:55.713','{\"streak\":{\"count\":2,\"sinceMs\":1798402795782},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798402796401},{\"taskId\":\"2\",\"atMs\":1798402795782}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798402796401,\"key\":\"9e3ef5d21c88e484\",\"count\":1,\"firstAtMs\":1798402796401,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798402795782,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798402795782,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-27 20:19:59.966'),
(2,NULL,NULL,NULL,'2026-12-27 20:19:59.966'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798402795848},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798402795848}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798402795848,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798402795848,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798402795848,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2026-12-27 20:19:59.966'),
(4,'2026-12-27 20:19:56.264','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798402796003},{\"taskId\":\"5\",\"atMs\":1798402795953}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798402796003,\"key\":\"fc4dfc4622d3456f\",\"count\":2,\"firstAtMs\":1798402795953,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-27 20:19:59.966'),
(5,NULL,NULL,NULL,'2026-12-27 20:19:59.966'),
(6,'2026-12-27 20:19:56.902',NULL,NULL,'2026-12-27 20:19:59.966'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798402797131},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798402797131}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798402797131,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798402797131,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2026-12-27 20:19:59.966'),
(8,NULL,NULL,NULL,'2026-12-27 20:19:59.966'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798402797545},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798402799212},{\"taskId\":\"31\",\"atMs\":1798402799178},{\"taskId\":\"28\",\"atMs\":1798402799076},{\"taskId\":\"30\",\"atMs\":1798402797783},{\"taskId\":\"29\",\"atMs\":1798402797725},{\"taskId\":\"30\",\"atMs\":1798402797625},{\"taskId\":\"29\",\"atMs\":1798402797598},{\"taskId\":\"28\",\"atMs\":1798402797545}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798402799212,\"key\":\"9e0de4683b7f9b21\",\"count\":8,\"firstAtMs\":1798402797545,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2026-12-27 20:19:59.966'),
(10,NULL,NULL,NULL,'2026-12-27 20:19:59.966'),
(11,'2026-12-27 20:19:59.735',NULL,NULL,'2026-12-27 20:19:59.966'),
(12,NULL,NULL,NULL,'2026-12-27 20:19:59.966'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798402799894},\"latest\":[{\"taskId\":\"37\",\"atMs\":1798402799894}],\"errors\":[],\"unkeptDeath\":null}','[]','2026-12-27 20:19:59.966');
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2026-12-27 20:19:57.373','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-28 00:00:00.000','2026-12-28 00:00:00.000','0',NULL,NULL,'2026-12-27 20:19:57.277','2026-12-27 20:19:57.277'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-28 01:30:00.000','2026-12-28 01:30:00.000','1','27',NULL,'2026-12-27 20:19:57.325','2026-12-27 20:19:57.325');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764789000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'ea75c1d24e68a9398fe3b43f39446f8feab3af02b5987411e8789d914569d3a8',X'61646d696e','2026-12-27 20:19:55.231','2026-12-27 20:19:55.231','2026-12-28 20:19:55.231',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2026-12-27 20:19:55.372',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2026-12-27 20:19:55.065',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2026-12-27 20:19:55.302',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2026-12-27 20:19:55.302',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2026-12-27 20:19:55.065',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2026-12-27 18:20:07.385','2026-12-27 19:20:07.385',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2026-12-27 20:19:50',30,3,11,7,'16','3','4',1,10,3,3,0,0,0,0,0,0,0,0,0,0,0,0,2,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x11 1x14 2x16 2x20 2x21 1x22 1x25 1x39 1x48 1x56 1x103 2x117','1x9 1x10 2x13 1x14 1x15 3x17 2x20 1x23 1x24 1x36',0,0),
(0,10,'2026-12-27 20:20:00',9,2,4,3,'19','3','5',1,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x19 1x21 1x23 1x26 1x40','1x13 2x20 1x23 1x24 1x30',1,1),
(0,300,'2026-12-27 20:15:00',30,3,11,7,'16','3','4',1,10,3,3,0,0,0,0,0,0,0,0,0,0,0,0,2,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x11 1x14 2x16 2x20 2x21 1x22 1x25 1x39 1x48 1x56 1x103 2x117','1x9 1x10 2x13 1x14 1x15 3x17 2x20 1x23 1x24 1x36',0,0),
(0,300,'2026-12-27 20:20:00',9,2,4,3,'19','3','5',1,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x19 1x21 1x23 1x26 1x40','1x13 2x20 1x23 1x24 1x30',1,1),
(1,10,'2026-12-27 20:19:50',13,1,2,1,'8','2','1',0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x16 1x20 1x21 1x22','1x15 1x17 1x36',0,0),
(1,10,'2026-12-27 20:20:00',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2026-12-27 20:15:00',13,1,2,1,'8','2','1',0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x16 1x20 1x21 1x22','1x15 1x17 1x36',0,0),
(1,300,'2026-12-27 20:20:00',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2026-12-27 20:19:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2026-12-27 20:20:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2026-12-27 20:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2026-12-27 20:20:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2026-12-27 20:19:50',1,0,1,1,'0','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8','1x23',0,0),
(3,300,'2026-12-27 20:15:00',1,0,1,1,'0','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8','1x23',0,0),
(4,10,'2026-12-27 20:19:50',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x21 1x117','1x9 1x13 1x17',0,0),
(4,10,'2026-12-27 20:20:00',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2026-12-27 20:15:00',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x21 1x117','1x9 1x13 1x17',0,0),
(4,300,'2026-12-27 20:20:00',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,10,'2026-12-27 20:19:50',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x48','1x16',0,0),
(6,10,'2026-12-27 20:20:00',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2026-12-27 20:15:00',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x48','1x16',0,0),
(6,300,'2026-12-27 20:20:00',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,10,'2026-12-27 20:19:50',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','1x24',0,0),
(7,10,'2026-12-27 20:20:00',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2026-12-27 20:15:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','1x24',0,0),
(7,300,'2026-12-27 20:20:00',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2026-12-27 20:19:50',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2026-12-27 20:20:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2026-12-27 20:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2026-12-27 20:20:00',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2026-12-27 20:19:50',3,0,5,2,'1','0','2',0,1,2,2,0,0,0,0,0,0,0,0,0,0,0,0,1,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x39 1x56 1x103 1x117','1x10 1x13 1x14 2x20',0,0),
(9,10,'2026-12-27 20:20:00',1,0,3,2,'0','0','3',1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x21 1x40','1x13 1x20 1x24',0,0),
(9,300,'2026-12-27 20:15:00',3,0,5,2,'1','0','2',0,1,2,2,0,0,0,0,0,0,0,0,0,0,0,0,1,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x39 1x56 1x103 1x117','1x10 1x13 1x14 2x20',0,0),
(9,300,'2026-12-27 20:20:00',1,0,3,2,'0','0','3',1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x21 1x40','1x13 1x20 1x24',0,0),
(11,10,'2026-12-27 20:20:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19 1x26','1x23 1x30',0,0),
(11,300,'2026-12-27 20:20:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19 1x26','1x23 1x30',0,0),
(12,10,'2026-12-27 20:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2026-12-27 20:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2026-12-27 20:20:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x23','1x19',1,1),
(13,300,'2026-12-27 20:20:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x23','1x19',1,1);
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2026-12-27T20:19:56.485Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`) ) ENGINE=InnoDB AUTO_INCREMENT=41 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2026-12-27 20:19:55.848',2,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:19:55.848','2026-12-27 20:19:55.848','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2026-12-27T20:19:55.848Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('8','2026-12-27 20:19:56.138',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2026-12-27 20:19:56.138','2026-12-27 20:19:56.138','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('9','2026-12-27 21:19:56.401',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2026-12-27 21:19:56.401','2026-12-27 20:19:56.363','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2026-12-27 20:19:56.420','2026-12-27 20:19:56.420','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2026-12-27 20:19:56.502','2026-12-27 20:19:56.502','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-27 20:19:56.529','2026-12-27 20:19:56.529','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-27 20:19:56.538','2026-12-27 20:19:56.538','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('14','2026-12-27 20:19:56.549',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-27 20:19:56.549','2026-12-27 20:19:56.549','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-27 20:19:56.560','2026-12-27 20:19:56.560','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2026-12-27 20:19:56.576','2026-12-27 20:19:56.576','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2026-12-27 22:19:56.587','2026-12-27 20:19:56.587','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('18','2026-12-27 20:19:56.599',1,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:19:56.599','2026-12-27 20:19:56.599','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('19','2026-12-27 20:19:56.617',1,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:19:56.617','2026-12-27 20:19:56.617','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2026-12-27 20:19:56.937','2026-12-27 20:19:56.937','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('23','2026-12-27 20:19:57.006',6,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:19:57.006','2026-12-27 20:19:57.006','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2026-12-27 20:19:57.160','2026-12-27 20:19:57.160','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2026-12-27 20:19:57.177','2026-12-27 20:19:57.177','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('27','2026-12-27 20:19:57.379',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2026-12-27 20:19:57.379','2026-12-27 20:19:57.379','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2026-12-27T20:19:57.373Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('33','2026-12-27 20:19:59.578',12,NULL,NULL,X'656e646564',0,5,NULL,'2026-12-27 20:19:59.578','2026-12-27 20:19:59.578','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}}',NULL),
('35','2026-12-27 20:19:59.755',11,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:19:59.755','2026-12-27 20:19:59.755','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL),
('36','2026-12-27 20:19:59.794',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2026-12-27 20:19:59.794','2026-12-27 20:19:59.794','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2026-12-31 20:19:59.794'),
('39','2026-12-27 20:20:01.129',13,NULL,NULL,NULL,0,5,NULL,'2026-12-27 20:20:01.129','2026-12-27 20:20:01.129','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2026-12-27 20:19:57.131',NULL,'24',X'6fc4c26aa3f33c1b'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2026-12-27 20:19:57.200',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2026-12-27 20:19:56.560','2026-12-27 20:19:56.548','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2026-12-27 20:19:56.363','2026-12-27 20:19:56.363','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2026-12-27 20:19:56.576','2026-12-27 20:19:56.419','4',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2026-12-27 20:19:57.379','2026-12-27 20:19:57.378','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2026-12-27 20:19:57.160','2026-12-27 20:19:57.159','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2026-12-27 20:19:56.137','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2026-12-27 20:19:59.794','2026-12-27 20:19:59.794','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2026-12-27 20:19:57.177','2026-12-27 20:19:57.177','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'010284fa5f2accb77e757cd5bcb2d4d7','2026-12-27 20:19:55.589',NULL,NULL),
(X'018d37422d0578c6154e1e056bbc5126','2026-12-27 20:19:56.407',NULL,NULL),
(X'020a7776f0cd43b4710a8390660b5ec1','2026-12-27 20:19:57.820',NULL,NULL),
(X'02c27c2f2a08eee1ae3e73aaddcce2f9','2026-12-27 20:19:59.405',NULL,NULL),
(X'049f63dde77bee99920feee1a880bd9b','2026-12-27 20:19:59.187',NULL,NULL),
(X'067082f5efebf179f4db413558807ef1','2026-12-27 20:19:57.770','17',1),
(X'0ba0d65c65eb56dc14648a06e96bb0bf','2026-12-27 20:20:00.262',NULL,NULL),
(X'0bb5b0669c9511021bfc0a1293ddb904','2026-12-27 20:19:56.445','8',1),
(X'0c33f3ba07c61824e9e46f2da76257d1','2026-12-27 20:19:55.940','4',1),
(X'0d8674667e545fe9cc7c9d4681be1166','2026-12-27 20:19:59.558',NULL,NULL),
(X'0fc9a33c74093f61f564ae680f7fa12c','2026-12-27 20:20:00.275',NULL,NULL),
(X'111ad32ead89603ec49ef762a784ccd1','2026-12-27 20:19:56.642',NULL,NULL),
(X'1262fa2e4db0e798f7843b3cc5494b93','2026-12-27 20:19:59.370',NULL,NULL),
(X'131d1036d466f08c47452dda19563b2c','2026-12-27 20:19:59.088',NULL,NULL),
(X'16e57839a17d5ef4682d7ecfd417b8d6','2026-12-27 20:19:57.240',NULL,NULL),
(X'17270cf227567d9eef95ce19980026cd','2026-12-27 20:19:56.893','10',1),
(X'1829b55e20433ad407acd639f4d70b4e','2026-12-27 20:19:57.774',NULL,NULL),
(X'18c1f9ddb5749fac777dee3bd4e091fd','2026-12-27 20:20:03.801',NULL,NULL),
(X'1a879742fbfd4e213ae5341ee9f015d1','2026-12-27 20:19:56.766',NULL,NULL),
(X'1d939169cb77066a4e64997df00b6328','2026-12-27 20:19:56.916',NULL,NULL),
(X'1dea5f4c42d5c98b9bf7674c756b0c84','2026-12-27 20:20:03.729',NULL,NULL),
(X'1ead9176e60855b42c20bfc2078efc7c','2026-12-27 20:19:55.663','1',1),
(X'1fb48b7b8c684b8f2d8fb688a31c0a34','2026-12-27 20:20:03.744',NULL,NULL),
(X'20d95927aad4688d4df7e8a909c82dda','2026-12-27 20:19:57.504','30',1),
(X'210016f7b945fb5fb2ab3bf56b1afaaa','2026-12-27 20:19:57.086',NULL,NULL),
(X'28524caabcacaeb0a449ad2973e704de','2026-12-27 20:19:57.208',NULL,NULL),
(X'287a4118dfd6cd18518ff8570fd95ef3','2026-12-27 20:20:00.027',NULL,NULL),
(X'29112fc8d70dbca285cf4a9509437170','2026-12-27 20:19:55.819','3',1),
(X'2a70d9f666c7205679831ce378938f51','2026-12-27 20:19:55.213',NULL,NULL),
(X'2ae391dd2f4087af116fb4d402d3e661','2026-12-27 20:19:59.908',NULL,NULL),
(X'2f0b0a354d15969e157cf3cf4bee4958','2026-12-27 20:19:56.523','9',1),
(X'2f8a2a0388a2ae779afed750038b61ab','2026-12-27 20:19:56.752',NULL,NULL),
(X'2fccdea76863d7a7bc3d53fc9ba5df34','2026-12-27 20:19:55.553',NULL,NULL),
(X'312ef68042d0be3a6053e6802c979d65','2026-12-27 20:19:59.716','22',1),
(X'31c2631bdbd1cbc74efa2f292a41d673','2026-12-27 20:19:59.353',NULL,NULL),
(X'330c3fe0ba69e6b0d78fbc6defbbf12f','2026-12-27 20:20:03.622',NULL,NULL),
(X'33e6b4c3774039f533cea5142442707d','2026-12-27 20:19:57.338',NULL,NULL),
(X'34aa0345468006ad8c81eb29e1a4c13a','2026-12-27 20:19:54.869',NULL,NULL),
(X'350f938ae6f7a19922319ec3bee55210','2026-12-27 20:20:03.708',NULL,NULL),
(X'354cda3c53995b999baac7fe599311aa','2026-12-27 20:19:55.760','2',1),
(X'35fa7d46e3d203739fed74f5412d76c6','2026-12-27 20:19:59.359',NULL,NULL),
(X'37c46e9ed7c32976bfe45f0c79de0bed','2026-12-27 20:19:57.289',NULL,NULL),
(X'394936fda32bfd3634de687fee51a90b','2026-12-27 20:19:59.143',NULL,NULL),
(X'3b248ebe1bafc6b484184230a4abb1ef','2026-12-27 20:20:03.779',NULL,NULL),
(X'3ba33bf88a334e8145edbfe9b3e82b81','2026-12-27 20:19:55.235',NULL,NULL),
(X'3f8cc21c54a895c2e504af1f188c1b61','2026-12-27 20:19:59.425',NULL,NULL),
(X'416be3e156f6f5679cc21151df515f4c','2026-12-27 20:19:57.053',NULL,NULL),
(X'44c5e0329a56f7deaef030cd091c3646','2026-12-27 20:19:55.068',NULL,NULL),
(X'463226ab05f3fa8638ea28b44ca298be','2026-12-27 20:19:55.977','6',1),
(X'48bc8518a8f798bdefe12fdcf650d6f0','2026-12-27 20:19:56.868',NULL,NULL),
(X'4bcb38dcae639ac0952895a3b0f57368','2026-12-27 20:19:57.221',NULL,NULL),
(X'4c6c2c438f0ce9b898973f2ff732a3f6','2026-12-27 20:20:03.917',NULL,NULL),
(X'4e3c139d6d03a9372bb71cb86c2b226c','2026-12-27 20:19:59.804',NULL,NULL),
(X'4fe09941a9832f11b083a924791f69b5','2026-12-27 20:19:56.578','16',1),
(X'50b3e7aed74da82fbea0c5fda29e666f','2026-12-27 20:19:56.467',NULL,NULL),
(X'536ec7696c11c20c3cca0c252ebba650','2026-12-27 20:19:57.472','28',1),
(X'54049ee9409322ce5b604505d6587d29','2026-12-27 20:19:58.671',NULL,NULL),
(X'5461a3dbb579703e8aa61bec4978aa35','2026-12-27 20:19:59.858',NULL,NULL),
(X'567b2839605dcfcdd000f110b98c9a31','2026-12-27 20:19:55.870',NULL,NULL),
(X'5a71775711852cecd60fecd98f6684d2','2026-12-27 20:19:55.729',NULL,NULL),
(X'5bda3aebcabf075e3fbc9f633238b1f7','2026-12-27 20:19:55.685','1',1),
(X'5e2edac234d8fbfc9e7db91c97983b50','2026-12-27 20:19:57.563',NULL,NULL),
(X'60c5ed51d51f09b7aef5ec27df9d7a9b','2026-12-27 20:20:03.673',NULL,NULL),
(X'6112822420adcb301bdb19dc631ff29b','2026-12-27 20:19:59.764',NULL,NULL),
(X'628c5005b6052dc5d6b96d5d747bb24f','2026-12-27 20:19:59.830',NULL,NULL),
(X'6403f546e90aacdc10ce382b6a9259c6','2026-12-27 20:19:59.985',NULL,NULL),
(X'640a193ec17bee960806152c8b5d2535','2026-12-27 20:19:56.258','6',1),
(X'64db993fd16f69680b6dfcde31e5ae49','2026-12-27 20:19:57.638',NULL,NULL),
(X'6983add2fe58cf4e42337ecae1eda164','2026-12-27 20:19:57.437',NULL,NULL),
(X'6a3955aae2969bdf2249b054f22cfaa2','2026-12-27 20:19:55.894',NULL,NULL),
(X'6b50892aa65013169572bbb86e793729','2026-12-27 20:20:03.667',NULL,NULL),
(X'6def9b415099eb2185f080536855dc6f','2026-12-27 20:19:56.950','22',1),
(X'7061531fa66c644fe8550ace0c7cd1bb','2026-12-27 20:19:55.525',NULL,NULL),
(X'70b953291ee9104b49ed866875fb81cb','2026-12-27 20:19:57.021',NULL,NULL),
(X'735969412985662a629fd3e31107c21a','2026-12-27 20:19:57.422',NULL,NULL),
(X'742377e7940704aec4956e59b8d936cb','2026-12-27 20:19:57.801',NULL,NULL),
(X'7457ad21d81a56d58731d2c949901442','2026-12-27 20:19:59.882','23',1),
(X'759718b461935722394b168cd19fa190','2026-12-27 20:19:55.362',NULL,NULL),
(X'767d96a1a9947572a57e03ec0fd365d1','2026-12-27 20:19:57.586','14',1),
(X'76929bda05aedc649488d32dcaf3642a','2026-12-27 20:19:57.165','25',1),
(X'769f7373d853f0fcd42b5e6340140ad9','2026-12-27 20:19:56.389','7',1),
(X'773b6ab5df8d682a5cbda966767118cd','2026-12-27 20:19:59.297',NULL,NULL),
(X'7ac53acd0718e75d2f4e5776f5c1985a','2026-12-27 20:19:57.790',NULL,NULL),
(X'7d628ce591a502baac13c3faa32f9915','2026-12-27 20:20:00.114',NULL,NULL),
(X'7e885e51646d8da74f479ddec62df770','2026-12-27 20:19:56.720',NULL,NULL),
(X'804e4aae6c0d240ae87f1f42726f99bd','2026-12-27 20:19:53.016',NULL,NULL),
(X'80be0b2ac5b73abe2731c55abf907b59','2026-12-27 20:19:56.604',NULL,NULL),
(X'80e38963e79a8864bee29121190f26a8','2026-12-27 20:19:57.654',NULL,NULL),
(X'823da7a008fc8120dda6d3c3ee4ab88a','2026-12-27 20:19:55.614',NULL,NULL),
(X'84bef9320b57a5a8f69d5aa5bf32fea6','2026-12-27 20:19:59.779',NULL,NULL),
(X'87331e07a52945706d5738b0938bc85f','2026-12-27 20:19:57.450',NULL,NULL),
(X'8748e21b1f978eb4a99d9ab44ec0f295','2026-12-27 20:20:07.190','24',1),
(X'8a6bdb4cfd42a21a41e4dfba43fb3c8b','2026-12-27 20:19:57.603',NULL,NULL),
(X'8a6ebf718035ce364866f9a28c1c8187','2026-12-27 20:19:55.751',NULL,NULL),
(X'8c7756fc485fa0017eec96c56733c692','2026-12-27 20:19:57.179','26',1),
(X'8d89d4f111929535d9cf915316a71211','2026-12-27 20:19:59.204','20',1),
(X'90ed5ab0165a4e792f1be58a4cb61d05','2026-12-27 20:19:57.529','13',1),
(X'93c72ef9fea8b1e4d846d1ad4e2f697b','2026-12-27 20:19:55.373',NULL,NULL),
(X'93d7a2e80d912d7a03d3a4f6f3c88a00','2026-12-27 20:20:00.055',NULL,NULL),
(X'965f320b601c7360a11be0dca304e543','2026-12-27 20:19:59.285',NULL,NULL),
(X'976f8e2ef387ad15b4edcbfe63ebf67e','2026-12-27 20:20:01.029',NULL,NULL),
(X'97a102cd3781d87d05267d9d5a8adfa1','2026-12-27 20:19:59.164','19',1),
(X'97bf282a119b71f2b8064afca7bc0fba','2026-12-27 20:19:59.696',NULL,NULL),
(X'9a3349300e02235ba5c559da113b5d67','2026-12-27 20:19:56.562','15',1),
(X'9a9e251bb0d8d11855abefcf7f9489aa','2026-12-27 20:19:55.490',NULL,NULL),
(X'9be8e1d7758a167c8e006581d2820368','2026-12-27 20:20:03.690',NULL,NULL),
(X'9c1436492643a1334d3fe61adf187b22','2026-12-27 20:19:57.740',NULL,NULL),
(X'a14b0f87a9dcf83ef1f8e34b57b3f5e1','2026-12-27 20:20:03.655',NULL,NULL),
(X'a1c749b84cf8e6a2cef9c6bb2d9f49aa','2026-12-27 20:20:03.666',NULL,NULL),
(X'a3b24f2b256a64f715091631cb9c129d','2026-12-27 20:20:00.765',NULL,NULL),
(X'a3ef5035a9ea7ad09df2dee0d4d5bb77','2026-12-27 20:19:56.008',NULL,NULL),
(X'a403bcae5e6d35b0e311d3a149de4a09','2026-12-27 20:19:56.350',NULL,NULL),
(X'a8ced2e7878078a3d8109d7338831e9c','2026-12-27 20:20:07.212',NULL,NULL),
(X'a9902e621f1fbe47bd89c49c890bde3b','2026-12-27 20:19:58.758',NULL,NULL),
(X'aadb4615881fc084538812df5b997537','2026-12-27 20:20:03.722',NULL,NULL),
(X'ac3e6761f01555539c0576b923ab80e2','2026-12-27 20:19:59.529','21',1),
(X'ad91c19f9216edfdcc4e93b9848b434a','2026-12-27 20:19:56.540','13',1),
(X'ada8ebecddd57b64535bb4d7930b2b25','2026-12-27 20:19:59.221',NULL,NULL),
(X'ae5d9a4853821882816e6a3a5b684693','2026-12-27 20:20:07.178','40',1),
(X'ae62a2acfe5dd2cb3625a65ffed5caac','2026-12-27 20:19:55.918','5',1),
(X'aec900fb16d1e4602aaf42f74b391482','2026-12-27 20:19:56.550','14',1),
(X'b19b7d17a6939bdd0d6a75b8b5903506','2026-12-27 20:19:57.482','29',1),
(X'b1c2be8d86b0852e10f52f405f3f4628','2026-12-27 20:19:56.994','11',1),
(X'b486ee19d8e3a0d009fe4dbd026a3dac','2026-12-27 20:20:03.750',NULL,NULL),
(X'b4f9923cdcb9c6e40ffb05e7eb451cbe','2026-12-27 20:19:57.110','12',1),
(X'b52911ea631a21c24db507c4a4873887','2026-12-27 20:19:56.589','17',1),
(X'b5b0178e664ee6ff1765405eb4bc6588','2026-12-27 20:19:55.994','5',1),
(X'b5db1eb7805d30dc30c3227322d97b18','2026-12-27 20:19:56.621',NULL,NULL),
(X'b643604268c75d4db7ad3b0eb14efc5a','2026-12-27 20:19:55.829','3',1),
(X'b9461d8ac706343a9197269748eda456','2026-12-27 20:19:56.274',NULL,NULL),
(X'b9be2cdcc05faec77e7d045d7bdb69cb','2026-12-27 20:20:03.697',NULL,NULL),
(X'bcd26cfc57f59ea6a08329bc9e3374bf','2026-12-27 20:19:57.153',NULL,NULL),
(X'bdc509374672165cf7209ae107fc0ce5','2026-12-27 20:19:59.830',NULL,NULL),
(X'be0aa894cc73f0dac82e2d9b73f109fe','2026-12-27 20:20:03.922',NULL,NULL),
(X'bf76e6b09fe0658f374030c726b9a96a','2026-12-27 20:19:55.044',NULL,NULL),
(X'c0ca7099dc283b7932773ec295d69cbc','2026-12-27 20:20:03.759',NULL,NULL),
(X'c3e002d730dbe4aff62e4aafa51de926','2026-12-27 20:19:59.055','18',1),
(X'c4c8787410b379600a797ca3b204ac67','2026-12-27 20:19:56.531','12',1),
(X'c4fef3025841da3c1f3511f265731f59','2026-12-27 20:19:54.877',NULL,NULL),
(X'c73a06db18b5f9cea4d5a9a0b16d3a64','2026-12-27 20:19:56.688',NULL,NULL),
(X'ca3eaf94239fd8374a025450e4a8b04b','2026-12-27 20:19:55.805',NULL,NULL),
(X'ced5fea2d10251c8313ccf6238213a5b','2026-12-27 20:19:56.094',NULL,NULL),
(X'cf310d90388bff5c8ad52edd02dbeab7','2026-12-27 20:19:55.305',NULL,NULL),
(X'cf8f15fe4134fd2d80e6843079313ef3','2026-12-27 20:19:57.714','16',1),
(X'd093c2e9cec3c5e776a2cf475e4dd751','2026-12-27 20:19:59.308',NULL,NULL),
(X'd0ac6f70f71db2df91bfc360d0c30fda','2026-12-27 20:19:59.340',NULL,NULL),
(X'd79daa3e5cf1990aa93290914af1df5c','2026-12-27 20:20:03.926',NULL,NULL),
(X'd82cd06d8a451d8a576b79cee039980d','2026-12-27 20:19:56.305',NULL,NULL),
(X'dcd4c414c452eae8b92d11c8f1c5c5fe','2026-12-27 20:20:03.792',NULL,NULL),
(X'dd22383fdf79c77ae01afe3c72c8409d','2026-12-27 20:19:59.580',NULL,NULL),
(X'df6b8b30b5f38b062bc2170ffbaed723','2026-12-27 20:20:01.139','39',1),
(X'dfa97b9f8a52130a083bc3cec250d735','2026-12-27 20:19:56.156',NULL,NULL),
(X'e004e721cfeb78dac2ca915c742b6fb4','2026-12-27 20:20:03.736',NULL,NULL),
(X'e446dd13e6fe4c64514711d41ab8055d','2026-12-27 20:19:59.384',NULL,NULL),
(X'e68c02699c1267fef9c181529b7512ae','2026-12-27 20:19:56.427','10',1),
(X'e769c27164f43230614f93236bb024e1','2026-12-27 20:19:55.960',NULL,NULL),
(X'e7eb82f020e2599e501d2a28be73f45e','2026-12-27 20:19:54.897',NULL,NULL),
(X'e7fae05f01d14a1019a718b057ed6dfc','2026-12-27 20:19:56.493',NULL,NULL),
(X'e890053d05ec19d2099e4a580b8fb9b7','2026-12-27 20:19:59.342',NULL,NULL),
(X'eaf20bd526fdeeeba4ecc0ac2e1ac06a','2026-12-27 20:19:59.508',NULL,NULL),
(X'edd5fd486e28d8f965d046a85ae5162e','2026-12-27 20:19:56.853',NULL,NULL),
(X'f00f9e95237957a6232efdddb1064db3','2026-12-27 20:19:56.510','11',1),
(X'f22aaa73d71db734ee18456e5eaeee87','2026-12-27 20:19:57.617','15',1),
(X'f4776b3a92b92d4fa58c2f235aa9817c','2026-12-27 20:20:03.771',NULL,NULL),
(X'f5e0e0fa530477ae244ed2026ce3f449','2026-12-27 20:19:55.602',NULL,NULL),
(X'f6c8297ac9a1af14f6b9556456612981','2026-12-27 20:19:56.367','9',1),
(X'f77817a861b75149b918a5842aa6f65e','2026-12-27 20:19:59.246',NULL,NULL),
(X'f8006225446c3655d5d01c27543a2e1e','2026-12-27 20:19:55.769','2',1),
(X'f8e80fbe0689fa88f24ea00dca917eed','2026-12-27 20:19:57.795',NULL,NULL),
(X'fa7817b8235a591ff9e582801e32398e','2026-12-27 20:19:56.227',NULL,NULL),
(X'fda2ace756833319e8f8926f6eb7271c','2026-12-27 20:19:57.383',NULL,NULL);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2026-12-27 20:19:00.000',X'77c3b6726b65722d31',1,2),
(3,'2026-12-27 20:19:00.000',X'77c3b6726b65722d31',0,1),
(4,'2026-12-27 20:19:00.000',X'7265706169726572',1,0),
(4,'2026-12-27 20:19:00.000',X'77c3b6726b65722d31',0,2),
(6,'2026-12-27 20:19:00.000',X'77c3b6726b65722d31',1,0),
(7,'2026-12-27 20:19:00.000',X'77c3b6726b65722d31',0,1),
(9,'2026-12-27 20:19:00.000',X'6f7574616765',0,5),
(9,'2026-12-27 20:20:00.000',X'6f7574616765',0,3),
(11,'2026-12-27 20:20:00.000',X'7374657073',2,0),
(13,'2026-12-27 20:20:00.000',X'77c3b6726b65722d31',0,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6f7574616765',9,'2026-12-27 20:19:59.756',NULL),
(X'707573683a766d3a37323436',10,'2026-12-27 20:19:59.756',NULL),
(X'7265706169726572',4,'2026-12-27 20:19:56.748',NULL),
(X'7374657073',11,'2026-12-27 20:19:59.756',NULL),
(X'77c3b6726b65722d31',1,'2026-12-27 20:19:56.748',NULL),
(X'77c3b6726b65722d31',3,'2026-12-27 20:19:56.748',NULL),
(X'77c3b6726b65722d31',4,'2026-12-27 20:19:56.748',NULL),
(X'77c3b6726b65722d31',6,'2026-12-27 20:19:57.754',NULL),
(X'77c3b6726b65722d31',7,'2026-12-27 20:19:57.754',NULL),
(X'77c3b6726b65722d31',13,'2026-12-27 20:20:00.760',NULL);
