CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_Bix0Wo1TGyDuhbAnIv6vCq/9Cy0irIXs5/+0LqRssH0=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 18:33:40.561',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_YqXfJEs7p0J2jLxzLWIZeTGX2QygOTvxud7vf2rHRM4=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 18:33:40.561',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_6R+77/Wex9PbykpA1IPbFWX01IOrIltFNvd1U9LWhO0=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 18:33:40.561',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-08 22:33:34.487','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('d7f47be683e2','Workers',X'918e345c15334d2c4c430ddeb1b28617cf1f69248e5eb4bffcd4d1227a785314','[\"work\"]','[\"orders\"]','2027-01-04 18:33:31.168','2027-02-15 10:33:31.069',NULL,X'75d5dbfbaa6fcea761041bbf62d25deb1b3f9ad0dcd430f4a57aba02833195ac','2027-01-05 18:33:31.209',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-04 18:33:30.222',NULL,'2027-01-04 18:33:31.165',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=51 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-04 18:33:30.228',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-04 18:33:30.228',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-04 18:33:31.188',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a643766343762653638336532',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-15T10:33:31.069Z\"}','ec3039a7-9b29-4e70-b2e3-8e773b56261e',X'3132372e302e302e31'),
('4','2027-01-04 18:33:31.212',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a643766343762653638336532',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-05T18:33:31.209Z\"}','4c634d52-16a8-4255-b4ae-e475cefb8178',X'3132372e302e302e31'),
('5','2027-01-04 18:33:31.248',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','4d4140ef-d2e0-4db6-a123-53e007e2e166',X'3132372e302e302e31'),
('6','2027-01-04 18:33:31.362',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a616336353436643638393461616134326338646534393461',NULL,NULL,NULL,NULL,'1b32763c-98e9-422f-9bf9-870bf64240af',X'3132372e302e302e31'),
('7','2027-01-04 18:33:31.444',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'457326c2-ae35-411d-8939-752f1ef0f799',X'3132372e302e302e31'),
('8','2027-01-04 18:33:31.537',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','636af6e5-2ac6-416f-80cb-91229988ac99',X'3132372e302e302e31'),
('9','2027-01-04 18:33:31.565',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','937289d3-5f66-42bf-a8e5-77d845597fee',X'3132372e302e302e31'),
('10','2027-01-04 18:33:31.584',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','babccd9d-5da5-4b62-a020-64c71d269daa',X'3132372e302e302e31'),
('11','2027-01-04 18:33:31.601',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e09c7f92-cf18-4740-9790-bd2313cfbd93',X'3132372e302e302e31'),
('12','2027-01-04 18:33:31.612',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ca6dd066-d16a-42bc-b976-e9228b48f824',X'3132372e302e302e31'),
('13','2027-01-04 18:33:31.822',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','97056196-b330-4bf7-a1ad-b660487e25d0',X'3132372e302e302e31'),
('14','2027-01-04 18:33:31.922',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','3ade4ecd-7d0b-44fd-aa19-4e0b2f3e4966',X'3132372e302e302e31'),
('15','2027-01-04 18:33:32.123',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','5970dbff-c0f5-4ad7-836f-8087bb163f21',X'3132372e302e302e31'),
('16','2027-01-04 18:33:32.325',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','571a45c9-7afc-428f-b944-709edc35550c',X'3132372e302e302e31'),
('17','2027-01-04 18:33:32.464',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e0f0cfb5-5ff6-4588-91e5-607518e9be00',X'3132372e302e302e31'),
('18','2027-01-04 18:33:32.565',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','0ec8c01f-bca1-41fd-a731-c006d512912f',X'3132372e302e302e31'),
('19','2027-01-04 18:33:32.659',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-04T18:33:32.652Z\",\"heldBy\":\"key:recorded\"}','5386fab1-70fa-4f12-9ff4-7fa8c2532317',X'3132372e302e302e31'),
('20','2027-01-04 18:33:32.672',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-04T18:33:32.670Z\"}','e1e7ad2c-ba8b-44a6-870e-e1f07b74c379',X'3132372e302e302e31'),
('21','2027-01-04 18:33:32.690',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','933491f7-e58f-4ba2-948f-68aeb6ff2a2b',X'3132372e302e302e31'),
('22','2027-01-04 18:33:32.714',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','f9e2c497-ea8e-42b1-8b3d-325f37868bb3',X'3132372e302e302e31'),
('23','2027-01-04 18:33:32.736',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','e6a08df0-725c-400c-b0ac-98de4de1ffea',X'3132372e302e302e31'),
('24','2027-01-04 18:33:32.767',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-04T18:33:32.760Z\",\"taskId\":\"27\"}','5937b7f0-a42f-41a7-bad9-02eb9ead3ba0',X'3132372e302e302e31'),
('25','2027-01-04 18:33:32.782',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','3833aa2b-5b8b-454d-8024-40c6bf5c723e',X'3132372e302e302e31'),
('26','2027-01-04 18:33:32.791',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','fa66a466-d9c7-4133-bf35-1f324c5e499e',X'3132372e302e302e31'),
('27','2027-01-04 18:33:32.802',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','8d8838c1-17fe-4297-bedd-8460e42a13fc',X'3132372e302e302e31'),
('28','2027-01-04 18:33:32.803',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2027-01-04 18:33:34.404',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','0dc5e4fa-0cc4-4bba-af83-08dec2d1e4a0',X'3132372e302e302e31'),
('30','2027-01-04 18:33:34.452',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','19f69b51-8b98-4720-9549-992543df5435',X'3132372e302e302e31'),
('31','2027-01-04 18:33:34.454',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2027-01-04 18:33:34.474',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'f68c34f5-e22d-41e0-a5df-027480f66148',X'3132372e302e302e31'),
('33','2027-01-04 18:33:34.491',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-08T22:33:34.487Z\"}','9227a782-7847-4e5b-8164-93924eb508a6',X'3132372e302e302e31'),
('34','2027-01-04 18:33:34.507',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','5cdee094-27fa-4777-9f2f-5147060d7c00',X'3132372e302e302e31'),
('35','2027-01-04 18:33:34.519',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','958201b8-53f7-4fd9-a3c2-14a537592843',X'3132372e302e302e31'),
('36','2027-01-04 18:33:34.535',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','9c56ed56-548c-475a-930e-7f7616bddc77',X'3132372e302e302e31'),
('37','2027-01-04 18:33:34.549',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','fc369865-9e44-4f24-a8da-a5f533101e13',X'3132372e302e302e31'),
('38','2027-01-04 18:33:34.561',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','dc0c4c8d-2a73-4d82-bb30-972aba3d7f84',X'3132372e302e302e31'),
('39','2027-01-04 18:33:34.590',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2027-01-04 18:33:34.790',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2027-01-04 18:33:34.801',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','24edf221-ed78-4593-8a04-06616530887f',X'3132372e302e302e31'),
('42','2027-01-04 18:33:34.804',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2027-01-04 18:33:34.866',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','6fe38b5c-4f82-472e-8a0b-fc22a552da0b',X'3132372e302e302e31'),
('44','2027-01-04 18:33:36.141',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','7cbe500a-65ec-4b7d-b8aa-6f1f142b9a77',X'3132372e302e302e31'),
('45','2027-01-04 18:33:36.263',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','7c8265f9-9a40-4732-91f7-3b629344a081',X'3132372e302e302e31'),
('46','2027-01-04 18:33:36.486',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','af08f289-35a1-44c6-9397-5169e9cd294c',X'3132372e302e302e31'),
('47','2027-01-04 18:33:36.501',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T18:33:36.494Z\",\"until\":null}}','403a70f4-cbfa-4756-8505-86a3924158d9',X'3132372e302e302e31'),
('48','2027-01-04 18:33:36.501',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"overrides\",\"floor\":1764797000000}',NULL,NULL),
('49','2027-01-04 18:33:36.529',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T18:33:36.494Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T18:33:36.523Z\",\"until\":\"2027-01-04T20:33:36.523Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T18:33:36.494Z\",\"until\":null}}','919be50b-86a7-43f2-9f92-b8bcceeddd68',X'3132372e302e302e31'),
('50','2027-01-04 18:33:36.580',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d026e2f9-3e02-4993-b131-b3ce31ca2478',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2027-01-04 18:34:32.498','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799087612472,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799087612472,\"endedAtMs\":1799087612493,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799087612482,\"expiresAtMs\":1799091212482,\"heardAtMs\":1799087612482,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1799087612670,\"probedAtMs\":1799087612670,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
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
(1,0,'10','2','4','1','1','2027-01-04 18:33:32.347637'),
(2,0,'1','0','0','0','0','2027-01-04 18:33:31.812718'),
(3,0,'0','0','0','0','0','2027-01-04 18:33:31.812718'),
(4,0,'2','0','1','0','1','2027-01-04 18:33:32.269731'),
(5,1,'0','0','0','1','0','2027-01-04 18:33:45.105434'),
(6,0,'2','1','0','0','0','2027-01-04 18:33:32.531559'),
(7,0,'2','0','2','1','0','2027-01-04 18:33:32.660077'),
(8,0,'1','0','0','0','0','2027-01-04 18:33:32.767970'),
(9,0,'0','0','0','3','0','2027-01-04 18:33:34.437822'),
(11,0,'0','0','0','0','1','2027-01-04 18:33:34.613435'),
(11,1,'2','0','0','0','1','2027-01-04 18:33:34.790597'),
(12,1,'1','0','0','0','0','2027-01-04 18:33:34.630266'),
(13,1,'1','0','0','0','0','2027-01-04 18:33:36.127061'),
(14,0,'0','0','0','-1','1','2027-01-04 18:33:36.329184'),
(14,1,'0','0','0','3','0','2027-01-04 18:33:36.228025'),
(15,1,'1','0','0','0','0','2027-01-04 18:33:36.540290'),
(16,1,'1','1','0','0','0','2027-01-04 18:33:39.057678');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-04 18:33:31.701','2027-01-04 18:33:31.701','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:31.721','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-04 18:33:32.576','2027-01-04 18:33:32.576','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:32.605','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-04 18:33:34.363','2027-01-04 18:33:32.814','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:34.381',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-04 18:33:33.009','2027-01-04 18:33:32.837','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:33.031',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-04 18:33:34.414','2027-01-04 18:33:34.400','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2027-01-04 18:33:34.432',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_29_1799087612831'),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 18:33:36.207','2027-01-04 18:33:36.207','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:36.224','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 18:33:36.290','2027-01-04 18:33:36.290','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2027-01-04 18:33:36.321','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_41_1799087616178'),
('47',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-04 18:33:45.081','2027-01-04 18:33:45.081','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 18:33:45.099','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2027-01-04 18:43:32.288',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2027-01-04 18:33:34.917');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-04 18:33:32.789',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('47','2027-01-04 18:33:45.099',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-04 18:00:00','3'),
(X'32732894b100d8c8','2027-01-04 18:00:00','1'),
(X'499abd3446e4421e','2027-01-04 18:00:00','1'),
(X'710eeb26377cdb19','2027-01-04 18:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-04 18:00:00','1'),
(X'adf02c67c84e5897','2027-01-04 18:00:00','4'),
(X'cf01883e02f652ad','2027-01-04 18:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-04 18:33:36.195','2027-01-04 18:33:36.321','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-04 18:33:36.166','2027-01-04 18:33:36.166','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2027-01-04 18:33:34.832','2027-01-04 18:33:34.832','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-04 18:33:31.721','2027-01-04 18:33:31.721','2','2027-01-04 18:33:32.121','2027-01-04 18:33:32.121','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-04 18:33:32.605','2027-01-04 18:33:32.605','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2027-01-04 18:33:33.004','2027-01-04 18:33:34.432','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-04 18:33:31.853','2027-01-04 18:33:31.880','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-08 18:33:34.786');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-04 18:33:31.711','2027-01-04 18:33:31.721','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-04 18:33:31.794','2027-01-04 18:33:31.804','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-04 18:33:31.846','2027-01-04 18:33:31.853','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-04 18:33:31.875','2027-01-04 18:33:31.880','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2027-01-04 18:33:32.150','2027-01-04 18:33:32.156',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2027-01-04 18:33:32.588','2027-01-04 18:33:32.605','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2027-01-04 18:33:32.850','2027-01-04 18:33:32.863',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2027-01-04 18:33:34.367','2027-01-04 18:33:34.381',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2027-01-04 18:33:32.882','2027-01-04 18:33:32.891',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2027-01-04 18:33:32.994','2027-01-04 18:33:33.004',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2027-01-04 18:33:32.900','2027-01-04 18:33:32.909',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2027-01-04 18:33:33.016','2027-01-04 18:33:33.031',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2027-01-04 18:33:34.408','2027-01-04 18:33:34.414',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2027-01-04 18:33:34.422','2027-01-04 18:33:34.432',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2027-01-04 18:33:36.158','2027-01-04 18:33:36.166','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2027-01-04 18:33:36.185','2027-01-04 18:33:36.195','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2027-01-04 18:33:36.218','2027-01-04 18:33:36.224','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2027-01-04 18:33:36.315','2027-01-04 18:33:36.321','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('46',1,'29',1,X'6372617368696e67','2027-01-04 18:33:36.600','2027-01-04 18:33:37.790','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',2,'30',1,X'6372617368696e67','2027-01-04 18:33:37.806','2027-01-04 18:33:39.040','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('47',1,'32',0,X'77c3b6726b65722d31','2027-01-04 18:33:45.089','2027-01-04 18:33:45.099','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-04 18:33:31.637','2027-01-04 18:33:31.637','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-04 18:33:31.681','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-04 18:33:31.661','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499746,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-04 18:33:31.783','2027-01-04 18:33:31.783','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-04 18:33:31.804',NULL,X'77c3b6726b65722d31','2027-01-04 18:33:31.794','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499746,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-04 18:33:31.837','2027-01-04 18:33:31.837','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 18:33:31.947',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499746,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-04 18:33:31.864','2027-01-04 18:33:31.864','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 18:33:31.947',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499746,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-04 18:33:31.947','2027-01-04 18:33:31.947','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-04 18:33:32.075',NULL,X'7265706169726572','2027-01-04 18:33:32.067','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499746,'task_5_1799087611837'),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-04 18:33:32.306','2027-01-04 18:33:32.306','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-04 18:33:32.339',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499746,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-04 18:33:32.991','2027-01-04 18:33:32.831','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 18:33:34.400',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499746,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-04 18:33:34.589','2027-01-04 18:33:34.589','1',1,NULL,NULL,NULL,1,'2027-01-04 18:33:34.611',NULL,X'7374657073','2027-01-04 18:33:34.599','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499746,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-04 18:33:34.750','2027-01-04 18:33:34.750','1',1,NULL,NULL,NULL,1,'2027-01-04 18:33:34.771',NULL,X'7374657073','2027-01-04 18:33:34.757','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499746,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:34.876','2027-01-04 18:33:34.876','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-04 18:33:36.042',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-04 18:33:35.876',499746,NULL),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-04 18:33:36.151','2027-01-04 18:33:36.151','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 18:33:36.290',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499746,NULL),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 18:33:36.178','2027-01-04 18:33:36.178','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 18:33:36.290',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499746,NULL),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-04 18:33:36.290','2027-01-04 18:33:36.290','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2027-01-04 18:33:36.307',NULL,X'6465706c6f796564','2027-01-04 18:33:36.299','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499746,'task_40_1799087616151');
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-05 18:33:32.297',X'22f6efbba17e681dd9041e77ef544788606e41ad65e63a620f0ac35dfb2141fe7824382e15df8d13751a329f3d89d4515ca2c19c2b39dac4d667b559499b737d9eebc501c27a55c1c865c4418c6e0df6a142e35f03d60187ce40b014b08cef9b340afc2a9a90677ebaf6b6c998b23dbf10fe6122a1c8e554048e7416fc643244bc92641747f80de3a068f8a4422f2f83ff3e4b8997255ae884a5309d602d57eb2d5a355c264bfad608be9d3db6d7f9c48209072a3de6c8e15bd2ad6363f7384240a75e183b78a18dab25948e897d7c668a46390afebafc02d2b32f872229080ceb359520e48d60a8b52a31fb1244c39b588655a5780c3ea167405c04b113cc70ce0137b9fad1036b4f4c67ecf77eac20ff531289c63b8fc7f07aa5f1bb4e38b99dd2ec33672ef9696fb2e9ae6605fcd565521f00');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'97a62d4e350b4c4407836c3ada49566ed69b44b84f7a6ec81676ef80c5728af6');
CREATE TABLE `join_counts` ( `join_id` bigint(20) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `removed` bigint(20) NOT NULL, `in_dlq` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_counts VALUES
('2',1,'1','1','0','0','0');
CREATE TABLE `join_tasks` ( `join_id` bigint(20) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_tasks VALUES
('1','32'),
('2','34'),
('2','35');
CREATE TABLE `joins` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_id` int(10) unsigned NOT NULL, `name` varbinary(400) DEFAULT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL, `wait_for_dead` tinyint(4) NOT NULL, `final_queue_id` int(10) unsigned NOT NULL, `final_task` text NOT NULL, `final_payload` mediumtext NOT NULL, `returns_count` bigint(20) unsigned NOT NULL DEFAULT 0, `created_at` datetime(3) NOT NULL, `closed_at` datetime(3) DEFAULT NULL, `task_id` bigint(20) DEFAULT NULL, `counts` varchar(200) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `joins_by_state` (`state`,`id`), KEY `joins_by_end` (`queue_id`,`closed_at`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO joins VALUES
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2027-01-04 18:33:34.586','2027-01-04 18:33:34.629','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-04 18:33:34.749',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-04 18:33:31.352');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2027-01-04 18:33:32.529','23',X'','0'),
(15,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-04 18:33:36.539','45',X'6e6f6e65','1799094816523');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2027-01-04 18:33:32.224','2027-01-04 19:33:32.224',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2027-01-04 18:33:32.515','2027-01-04 19:33:32.515',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2027-01-04 18:33:32.175','2027-01-04 19:33:32.186','{\"done\":0.5}','2027-01-04 18:33:32.188',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','46',16,X'6372617368696e67','2027-01-04 18:33:39.051','2027-01-04 19:33:39.051',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=63 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(61,'1764799000000','CreateMissingCommits1764799000000'),
(62,'1764800000000','IndexTypes1764800000000');
CREATE TABLE `missing_commits` ( `mark` binary(16) NOT NULL, `committed_at` datetime(3) NOT NULL, `changed_at` datetime(3) NOT NULL, PRIMARY KEY (`mark`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO missing_commits VALUES
(X'd1aed5595614a7108e2b22ca8a1e466b','2027-01-04 18:33:45.105','2027-01-04 18:33:45.244');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('4',1,X'0000000000000000',0,1,'43'),
('4',2,X'162d05f926383cec',0,1,'44'),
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
('1',1,'5',4,X'7265706169726564','2027-01-04 18:33:31.853',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-04 18:33:31.880',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2027-01-04 18:33:32.306',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2027-01-04 18:33:34.811',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2027-01-04 18:33:36.166',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2027-01-04 18:33:36.195',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2027-01-04 18:33:36.224',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-04 18:33:31.947','2027-01-04 18:33:31.903','2027-01-04 18:33:32.002',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-04 18:33:32.320','2027-01-04 18:33:32.372','2027-01-04 18:33:32.372','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-04 18:33:34.850','2027-01-04 18:33:34.979','2027-01-04 18:33:34.979','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-04 18:33:36.290','2027-01-04 18:33:36.253',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$SgeKwxubefBuSz1DS15dsw$ZNDzT/UAP88ZEeFVSqMcm4MXWtF7d0tQ7CiFMBiNEjs','admin','2027-01-04 18:33:30.218',1,'[\"*\"]',1,NULL,NULL,'2027-01-04 18:33:31.360',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$qqtTDhC8wBogpA6Q1gpYyQ$EfCkYTViBzqros4tpHoUNSvLahHr3UlRV4qk0UOjO/U','viewer','2027-01-04 18:33:31.246',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(15,X'4b756e64652fc3bc20f09fa7b5','2027-01-04 18:33:36.523','2027-01-04 20:33:36.523',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-04 18:33:36.494','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 eHTFjIB2zQzRmgqL7piOjNisCNg=','vm:29866',1,'0','2027-01-04 18:33:30.228',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'4ad74c48cd5e49eeea71e65f092de1311719b50b00bf4c39e71a4bf4df4fe409','hSg2dYMy3HS7D56f5_V6a75JOi1XIBGOQ4dMyDJ_T48','kQhIu01G5Axsaf7wokxbeb8lkAEwPd2IM18Je0p1W0w','AgOAcw7rRY5vOg6Y614AnrL7jHUQVbnaQ1-ethO7DPE',X'2f717565756573','2027-01-04 18:43:31.500');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_B4wmW7Z3WHf8iJALiq+js2RFx5IREovrTMeeMh+qoTc=','whsec_daeLEhV1BycwfQw1PQwJKfRSYf+2QKmLB+2C8tdFeZc=','2027-01-05 18:33:34.469',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-04 18:33:31.533','2027-01-04 18:33:31.533',NULL,0,0,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-04 18:33:31.564','2027-01-04 18:33:31.822','2027-01-04 18:33:31.822',0,0,0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:31.584','2027-01-04 18:33:31.584',NULL,0,0,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:31.600','2027-01-04 18:33:31.600',NULL,0,0,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:31.612','2027-01-04 18:33:31.612',NULL,0,0,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:32.464','2027-01-04 18:33:32.464',NULL,1,0,0),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:32.564','2027-01-04 18:33:32.564',NULL,1,0,0),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:32.690','2027-01-04 18:33:32.690',NULL,0,0,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2027-01-04 18:33:32.801','2027-01-04 18:33:32.801',NULL,0,0,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2027-01-04 18:33:34.451','2027-01-04 18:33:34.470',NULL,0,0,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:34.548','2027-01-04 18:33:34.548',NULL,0,0,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:34.560','2027-01-04 18:33:34.560',NULL,0,0,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2027-01-04 18:33:34.799','2027-01-04 18:33:34.799',NULL,0,0,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:36.141','2027-01-04 18:33:36.141',NULL,0,0,0),
(15,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:36.480','2027-01-04 18:33:36.480',NULL,1,2,2),
(16,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 18:33:36.579','2027-01-04 18:33:36.579',NULL,0,0,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `yields` text DEFAULT NULL, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9999618055555555,'2027-01-04 18:33:32.515',NULL,'2',NULL,NULL),
(15,X'',0,'2027-01-04 18:33:36.554',NULL,'0',NULL,NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-04 18:33:31.681','{\"streak\":{\"count\":2,\"sinceMs\":1799087611721},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799087612156},{\"taskId\":\"2\",\"atMs\":1799087611721}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1799087612156,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799087612156,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799087611721,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799087611721,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 18:33:34.864'),
(2,NULL,NULL,NULL,'2027-01-04 18:33:34.864'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799087611804},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799087611804}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799087611804,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799087611804,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799087611804,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-04 18:33:34.864'),
(4,'2027-01-04 18:33:32.075','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799087611880},{\"taskId\":\"5\",\"atMs\":1799087611853}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799087611880,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799087611853,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 18:33:34.864'),
(5,NULL,NULL,NULL,'2027-01-04 18:33:34.864'),
(6,'2027-01-04 18:33:32.493',NULL,NULL,'2027-01-04 18:33:34.864'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799087612605},\"latest\":[{\"taskId\":\"24\",\"atMs\":1799087612605}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1799087612605,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799087612605,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 18:33:34.864'),
(8,NULL,NULL,NULL,'2027-01-04 18:33:34.864'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799087612863},\"latest\":[{\"taskId\":\"31\",\"atMs\":1799087614432},{\"taskId\":\"31\",\"atMs\":1799087614414},{\"taskId\":\"28\",\"atMs\":1799087614381},{\"taskId\":\"30\",\"atMs\":1799087613031},{\"taskId\":\"29\",\"atMs\":1799087613004},{\"taskId\":\"30\",\"atMs\":1799087612909},{\"taskId\":\"29\",\"atMs\":1799087612891},{\"taskId\":\"28\",\"atMs\":1799087612863}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1799087614432,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799087612863,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-04 18:33:34.864'),
(10,NULL,NULL,NULL,'2027-01-04 18:33:34.864'),
(11,'2027-01-04 18:33:34.771',NULL,NULL,'2027-01-04 18:33:34.864'),
(12,NULL,NULL,NULL,'2027-01-04 18:33:34.864'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799087614832},\"latest\":[{\"taskId\":\"37\",\"atMs\":1799087614832}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-04 18:33:34.864'),
(14,'2027-01-04 18:33:36.307','{\"streak\":{\"count\":1,\"sinceMs\":1799087616321},\"latest\":[{\"taskId\":\"44\",\"atMs\":1799087616321},{\"taskId\":\"42\",\"atMs\":1799087616224},{\"taskId\":\"41\",\"atMs\":1799087616195},{\"taskId\":\"40\",\"atMs\":1799087616166}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1799087616321,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799087616195,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1799087616166,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799087616166,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(16,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799087617790},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799087619040},{\"taskId\":\"46\",\"atMs\":1799087617790}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799087619040,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799087617790,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-04 18:33:32.760','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-05 00:00:00.000','2027-01-05 00:00:00.000','0',NULL,NULL,'2027-01-04 18:33:32.713','2027-01-04 18:33:32.713'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-05 01:30:00.000','2027-01-05 01:30:00.000','1','27',NULL,'2027-01-04 18:33:32.735','2027-01-04 18:33:32.735');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764797000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'ac6546d6894aaa42c8de494a19fe2f35a26b446387581cb11942dd42d989c8a5',X'61646d696e','2027-01-04 18:33:31.362','2027-01-04 18:33:31.362','2027-01-05 18:33:31.362',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'e257057f969b35673e0819970709c500','2027-01-04 18:33:30.581');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-04 18:33:31.453',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-04 18:33:31.255',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-04 18:33:31.401',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-04 18:33:31.401',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-04 18:33:31.255',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-04 16:33:45.201','2027-01-04 17:33:45.201',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-04 18:33:30',38,5,15,10,'19','3','5',12,7,3,1,0,0,0,0,0,0,0,0,0,0,0,0,12,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 1x4 2x7 3x8 1x9 4x10 3x11 1x12 1x13 1x16 1x24 1x36 1x51 1x63 1x120','1x5 2x6 1x7 2x8 2x9 4x10 1x11 1x12 1x13 2x14 1x15 1x17 1x20',0,0),
(0,10,'2027-01-04 18:33:40',8,1,6,4,'20','4','7',5,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x6 2x7 2x9 1x11 1x15 1x25','2x6 2x8 1x10 2x1234',1,1),
(0,300,'2027-01-04 18:30:00',46,6,21,14,'20','4','7',17,10,3,1,0,0,0,0,0,0,0,0,0,0,0,0,17,8,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x3 1x4 1x6 4x7 3x8 3x9 4x10 4x11 1x12 1x13 1x15 1x16 2x25 1x36 1x51 1x63 1x120','1x5 4x6 1x7 4x8 2x9 5x10 1x11 1x12 1x13 2x14 1x15 1x17 1x20 2x1234',1,1),
(1,10,'2027-01-04 18:33:30',13,1,2,1,'8','2','1',3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 2x10 1x16 1x24','1x6 1x10 1x20',0,0),
(1,10,'2027-01-04 18:33:40',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-04 18:30:00',13,1,2,1,'8','2','1',3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 2x10 1x16 1x24','1x6 1x10 1x20',0,0),
(2,10,'2027-01-04 18:33:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-04 18:33:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-04 18:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-04 18:33:30',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x10',0,0),
(3,300,'2027-01-04 18:30:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x10',0,0),
(4,10,'2027-01-04 18:33:30',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x11 1x120','1x5 1x7 1x8',0,0),
(4,10,'2027-01-04 18:33:40',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-04 18:30:00',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x11 1x120','1x5 1x7 1x8',0,0),
(6,10,'2027-01-04 18:33:30',3,1,0,0,'1','1','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11','1x11',0,0),
(6,10,'2027-01-04 18:33:40',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2027-01-04 18:30:00',3,1,0,0,'1','1','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x11','1x11',0,0),
(7,10,'2027-01-04 18:33:30',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12','1x17',0,0),
(7,10,'2027-01-04 18:33:40',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-04 18:30:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12','1x17',0,0),
(8,10,'2027-01-04 18:33:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-04 18:33:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-04 18:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-04 18:33:30',4,0,8,4,'0','0','3',5,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,5,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 1x4 1x7 2x8 1x36 1x51 1x63','1x6 2x9 2x10 1x13 1x14 1x15',0,0),
(9,10,'2027-01-04 18:33:40',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-04 18:30:00',4,0,8,4,'0','0','3',5,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,5,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 1x4 1x7 2x8 1x36 1x51 1x63','1x6 2x9 2x10 1x13 1x14 1x15',0,0),
(11,10,'2027-01-04 18:33:30',4,2,0,0,'2','0','0',2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x10','1x12 1x14',0,0),
(11,10,'2027-01-04 18:33:40',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(11,300,'2027-01-04 18:30:00',4,2,0,0,'2','0','0',2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x10','1x12 1x14',0,0),
(12,10,'2027-01-04 18:33:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,10,'2027-01-04 18:33:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-04 18:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-04 18:33:30',2,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x8',0,0),
(13,10,'2027-01-04 18:33:40',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,1,1),
(13,300,'2027-01-04 18:30:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x8',1,1),
(14,10,'2027-01-04 18:33:40',5,1,4,4,'0','0','2',3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x7 1x9 1x11 1x25','2x6 2x8 1x10',0,0),
(14,300,'2027-01-04 18:30:00',5,1,4,4,'0','0','2',3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x7 1x9 1x11 1x25','2x6 2x8 1x10',0,0),
(15,10,'2027-01-04 18:33:40',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-04 18:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-04 18:33:40',1,0,2,0,'0','1','0',2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x6 1x9 1x15','2x1234',0,0),
(16,300,'2027-01-04 18:30:00',1,0,2,0,'0','1','0',2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x6 1x9 1x15','2x1234',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','46','2027-01-04 18:33:39.054');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2027-01-04T18:33:32.200Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-04 18:33:31.804',2,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:31.804','2027-01-04 18:33:31.804','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-04T18:33:31.804Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799087611783'),
('8','2027-01-04 18:33:31.947',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-04 18:33:31.947','2027-01-04 18:33:31.947','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799087611864'),
('9','2027-01-04 19:33:32.156',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-04 19:33:32.156','2027-01-04 18:33:32.134','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-04 18:33:32.167','2027-01-04 18:33:32.167','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-04 18:33:32.214','2027-01-04 18:33:32.214','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 18:33:32.237','2027-01-04 18:33:32.237','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 18:33:32.245','2027-01-04 18:33:32.245','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('14','2027-01-04 18:33:32.250',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 18:33:32.250','2027-01-04 18:33:32.250','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 18:33:32.259','2027-01-04 18:33:32.259','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-04 18:33:32.268','2027-01-04 18:33:32.268','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-04 20:33:32.275','2027-01-04 18:33:32.275','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('18','2027-01-04 18:33:32.288',1,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:32.288','2027-01-04 18:33:32.288','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('19','2027-01-04 18:33:32.298',1,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:32.298','2027-01-04 18:33:32.298','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2027-01-04 18:33:32.504','2027-01-04 18:33:32.504','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('23','2027-01-04 18:33:32.529',6,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:32.529','2027-01-04 18:33:32.529','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-04 18:33:32.627','2027-01-04 18:33:32.627','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-04 18:33:32.635','2027-01-04 18:33:32.635','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('27','2027-01-04 18:33:32.765',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-04 18:33:32.765','2027-01-04 18:33:32.765','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-04T18:33:32.760Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('33','2027-01-04 18:33:34.625',12,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-04 18:33:34.625','2027-01-04 18:33:34.625','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799087614586}',NULL,0,NULL),
('35','2027-01-04 18:33:34.776',11,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:34.776','2027-01-04 18:33:34.776','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0,NULL),
('36','2027-01-04 18:33:34.786',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-04 18:33:34.786','2027-01-04 18:33:34.786','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-08 18:33:34.786',0,NULL),
('39','2027-01-04 18:33:36.125',13,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:36.125','2027-01-04 18:33:36.125','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('45','2027-01-04 18:33:36.539',15,NULL,NULL,NULL,0,5,NULL,'2027-01-04 18:33:36.539','2027-01-04 18:33:36.539','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('46',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-04 18:33:39.042','2027-01-04 18:33:36.594','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2027-01-04 18:33:32.605',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-04 18:33:32.652',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2027-01-04 18:33:32.259','2027-01-04 18:33:32.250','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2027-01-04 18:33:32.134','2027-01-04 18:33:32.134','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2027-01-04 18:33:32.268','2027-01-04 18:33:32.167','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'46',1,'2027-01-04 18:33:36.594','2027-01-04 18:33:36.593','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2027-01-04 18:33:32.765','2027-01-04 18:33:32.765','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2027-01-04 18:33:32.627','2027-01-04 18:33:32.626','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-04 18:33:31.947','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2027-01-04 18:33:34.786','2027-01-04 18:33:34.786','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2027-01-04 18:33:32.635','2027-01-04 18:33:32.635','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'0187f9bf88fadbf533be3171872a6059','2027-01-04 18:33:36.046',NULL,NULL),
(X'01e6c71c57274ea76c68a999d9239b64','2027-01-04 18:33:36.240',NULL,NULL),
(X'0274e2d8e46506d4e9f3178218d9bcb5','2027-01-04 18:33:32.189',NULL,NULL),
(X'02a1f696b16d0aae1dfe658fed0c9cf7','2027-01-04 18:33:32.833','29',1),
(X'06a0e8b0b10af9ba0c193f99049a2f37','2027-01-04 18:33:40.568',NULL,NULL),
(X'06f7c12eb446327a4148753a14f8e2aa','2027-01-04 18:33:34.753',NULL,NULL),
(X'073452bb28b0fbd1f0bbe85668fd380f','2027-01-04 18:33:35.668',NULL,NULL),
(X'07a860de19b3d9f5133087e2ec2bd79a','2027-01-04 18:33:40.577',NULL,NULL),
(X'0a82b1b94bd610184d4785bad2077db5','2027-01-04 18:33:36.160','24',1),
(X'0b5544e4b537440487df623636434dc7','2027-01-04 18:33:36.219','26',1),
(X'0b5d023406d7acf0327c8387de83307b','2027-01-04 18:33:36.544',NULL,NULL),
(X'0de56a800c6196379a63232b664d2814','2027-01-04 18:33:31.702','2',1),
(X'0ded4bc626b86937b0db50c3eeba7535','2027-01-04 18:33:36.201',NULL,NULL),
(X'0e26c32eb5405d0f81b07475a44cb4c6','2027-01-04 18:33:34.606','21',1),
(X'11281b61ca4b88b7ddea3f19ce814040','2027-01-04 18:33:31.566',NULL,NULL),
(X'12b23b1c185bcff6e6884e955646a670','2027-01-04 18:33:35.536',NULL,NULL),
(X'12b6913138f3d9fcf85b2a5d1d138abe','2027-01-04 18:33:32.556',NULL,NULL),
(X'16a85b8fc861bb4d5b4669d725e7e326','2027-01-04 18:33:32.326',NULL,NULL),
(X'183bfe0aa43cf1249fc66799464d08f8','2027-01-04 18:33:36.228',NULL,NULL),
(X'1ac764af80b73f06d7ef158fac739280','2027-01-04 18:33:36.581',NULL,NULL),
(X'1e6e3fd32bfc803d1dcf782b141c0aae','2027-01-04 18:33:36.317','28',1),
(X'1ec4c93958a4e45b8f6a5fc1c5bb78ba','2027-01-04 18:33:32.782',NULL,NULL),
(X'20a84fdf6e593d2d39b33c948e3a7e94','2027-01-04 18:33:32.293',NULL,NULL),
(X'2161788e021f22ecdaed6b411b4244bc','2027-01-04 18:33:32.228','9',1),
(X'22be93346db322947221ff5d04dcd722','2027-01-04 18:33:34.826','23',1),
(X'22bec601255eae06db51402e98c2884b','2027-01-04 18:33:34.613',NULL,NULL),
(X'255cc2fd1fb3445f4c6da895cdb5ddaa','2027-01-04 18:33:32.617',NULL,NULL),
(X'25920c3982b5c9c091deab42411963bb','2027-01-04 18:33:36.532',NULL,NULL),
(X'27c3950fda9884dd9d4e2c4ae07efbf9','2027-01-04 18:33:32.269','16',1),
(X'27c6c79b2315cf054e0dd058f5b314ef','2027-01-04 18:33:32.521','11',1),
(X'28c22cfa8dab7bc494b036aa677952ad','2027-01-04 18:33:33.534',NULL,NULL),
(X'2a5961490ea5f8e10236fa5ea1b05e1c','2027-01-04 18:33:31.692',NULL,NULL),
(X'2af12d0e80ac84ff60b6f2f8ee6ff114','2027-01-04 18:33:31.456',NULL,NULL),
(X'2de584feba0a21c795f73f074c3030e0','2027-01-04 18:33:34.474',NULL,NULL),
(X'2e0c3eec2eff99cd2aa9c0cd0bae0d6b','2027-01-04 18:33:32.160',NULL,NULL),
(X'316cc9bb9ba4e4fcfb034dbe740052e2','2027-01-04 18:33:36.142',NULL,NULL),
(X'319690edf3fccfdc4a286b40a03f9983','2027-01-04 18:33:31.249',NULL,NULL),
(X'33118ab88f090c7a3893018975454ff1','2027-01-04 18:33:32.691',NULL,NULL),
(X'339edc662d2dd15390c91ac773bbb1bd','2027-01-04 18:33:34.815',NULL,NULL),
(X'3429b5b1f8219ee0dcd33be170181db0','2027-01-04 18:33:34.838',NULL,NULL),
(X'368a1496e4b1a56c690dd0ef5743692f','2027-01-04 18:33:32.768',NULL,NULL),
(X'376f824a759078ef73e99911daae40f2','2027-01-04 18:33:36.297',NULL,NULL),
(X'37c630c90007abd9243cef7a22c1c8d3','2027-01-04 18:33:32.579',NULL,NULL),
(X'38d584609897fda3b18cc710aca94279','2027-01-04 18:33:37.807','30',1),
(X'397c1d186b93b0091a427aea9b6b4b72','2027-01-04 18:33:32.738',NULL,NULL),
(X'3a3b42cea27ba846fdb782adc4dd0193','2027-01-04 18:33:36.501',NULL,NULL),
(X'3bf5d7ecc784afca90cb9e04557eb83b','2027-01-04 18:33:32.253','14',1),
(X'3fff481064fa514d7cc7016d2ea5668b','2027-01-04 18:33:39.541',NULL,NULL),
(X'404061b7352668ba039e4b4f6611014e','2027-01-04 18:33:34.454',NULL,NULL),
(X'40780316b241f6ff3a9b3a3813f143e0','2027-01-04 18:33:33.547',NULL,NULL),
(X'4132fd7fc6ccec87b5e5086373cfd0c9','2027-01-04 18:33:32.660',NULL,NULL),
(X'44f04d5587d0b682727aa7fc2bc9292b','2027-01-04 18:33:40.583',NULL,NULL),
(X'4546c7cf46dcdd63c5ad9a8b3b5afb52','2027-01-04 18:33:32.803',NULL,NULL),
(X'460ad6e24be2e62fc4c751606f33a18e','2027-01-04 18:33:40.659',NULL,NULL),
(X'461aa3e0bac40a1c553523b50d3d1e0d','2027-01-04 18:33:36.540','45',1),
(X'48d4fee1ee2e279944532ee7391d5f40','2027-01-04 18:33:34.550',NULL,NULL),
(X'49145f34eaec31aac93ba46896e6726c','2027-01-04 18:33:32.176','8',1),
(X'4b305de49708ef987768e027378ea093','2027-01-04 18:33:31.503',NULL,NULL),
(X'4cdb91a4881d96b8b1d6c9f2c9b45ae1','2027-01-04 18:33:32.126',NULL,NULL),
(X'4d354433392165f86ef7051d4064c725','2027-01-04 18:33:32.885','14',1),
(X'523d496abda02a6e6fc8b044a45ec351','2027-01-04 18:33:31.366',NULL,NULL),
(X'539e86b96acaa8a20884fe691ce7463a','2027-01-04 18:33:31.869','6',1),
(X'53b5143a36cd86ae8a69f3ddeed3232d','2027-01-04 18:33:36.189','25',1),
(X'5593e9e331cfe64d9d044a409ade1e80','2027-01-04 18:33:34.520',NULL,NULL),
(X'587e9fa592e3899a21e841ce958d17e0','2027-01-04 18:33:31.886',NULL,NULL),
(X'5bc41b30144a80b5c9c7936469681ea6','2027-01-04 18:33:32.105',NULL,NULL),
(X'5c15e40b6a3297ac6a64b6b91d4131a1','2027-01-04 18:33:32.276','17',1),
(X'5c34868d68db6ee3bb7b2ed4952b2901','2027-01-04 18:33:36.594','46',1),
(X'5dfaf33a68d8154f6ca51c1e61040c54','2027-01-04 18:33:36.486',NULL,NULL),
(X'60623af08ac270588b0eb93277b45da0','2027-01-04 18:33:32.717',NULL,NULL),
(X'678dc04da914ec5bb67691e082a06273','2027-01-04 18:33:34.804',NULL,NULL),
(X'68467ae572fbaeb6bc1af511c2d52bd9','2027-01-04 18:33:40.650',NULL,NULL),
(X'68f499165d473e6966b3e9b5301e71f8','2027-01-04 18:33:32.874',NULL,NULL),
(X'6ada5b0cd441a8ddc2b0d83bb1c0c651','2027-01-04 18:33:34.539',NULL,NULL),
(X'6d61f5d926aa47da2585604ce2e4a35b','2027-01-04 18:33:37.533',NULL,NULL),
(X'6e1446b4691b63acca76006c7696df79','2027-01-04 18:33:34.982',NULL,NULL),
(X'7194b9bc1c739834f85fb7929b0beb41','2027-01-04 18:33:34.868',NULL,NULL),
(X'73fa569ecf127bf0c1c00aa340d693c8','2027-01-04 18:33:31.352',NULL,NULL),
(X'7467febfb61f4a5b6e3cbdb232548a54','2027-01-04 18:33:31.404',NULL,NULL),
(X'7793166e94eeadff84c966591633579f','2027-01-04 18:33:32.142','9',1),
(X'77a6a6f6838d282a8534ca0f1174bd25','2027-01-04 18:33:32.566',NULL,NULL),
(X'7826e91a84df42c61af6e7827fca3760','2027-01-04 18:33:34.759','22',1),
(X'7abb2361e03b092c800ed6d7b1a71586','2027-01-04 18:33:36.310',NULL,NULL),
(X'7c5ffcabaaa578d380d8dbd10a603aea','2027-01-04 18:33:34.781',NULL,NULL),
(X'7eb01395e3bca912e504fcc50e961209','2027-01-04 18:33:30.583',NULL,NULL),
(X'7f3b4cf40e95ddf3de03438f9f451d94','2027-01-04 18:33:36.126','39',1),
(X'7f5c822070843d732e155bc3108ffda3','2027-01-04 18:33:30.228',NULL,NULL),
(X'7fb5b3f3f1e15d7ef0f302838aa0296b','2027-01-04 18:33:32.206',NULL,NULL),
(X'7fd05982ac1a5a68450db93c661009f9','2027-01-04 18:33:31.812',NULL,NULL),
(X'8250748cc54d86f3b28371e245d77987','2027-01-04 18:33:32.815','28',1),
(X'8314b1dffa22156c07bf1904a350e580','2027-01-04 18:33:32.791',NULL,NULL),
(X'837eb0313a752e1b8e6f8636f0b742bb','2027-01-04 18:33:32.309',NULL,NULL),
(X'855b1d704b7cb2a2522d685f15ddf3ee','2027-01-04 18:33:31.645','1',1),
(X'86ca4b7ed415966f25ccd2917261d992','2027-01-04 18:33:32.995','16',1),
(X'887e6494dae96e9756ab13481044c95e','2027-01-04 18:33:40.543',NULL,NULL),
(X'8b46e8129ec5e39c001a8f5ce0f733ba','2027-01-04 18:33:31.712','2',1),
(X'8b63ce7810c3ea513aa3ded523556cbe','2027-01-04 18:33:40.581',NULL,NULL),
(X'8b73cfda4594b6a987973899c9efdc6e','2027-01-04 18:33:32.377',NULL,NULL),
(X'8c79cb227d12add766febfb0e1903687','2027-01-04 18:33:36.344',NULL,NULL),
(X'8cfaddd4da6018cd2108fffe329aba9e','2027-01-04 18:33:34.491',NULL,NULL),
(X'8d91ba6cca549eddbe7bd978a1201b82','2027-01-04 18:33:36.332',NULL,NULL),
(X'905057cb328ea7b82d1b9b8e9df3ae27','2027-01-04 18:33:34.924',NULL,NULL),
(X'91f494fe729d058a94f3f6de8e88ae66','2027-01-04 18:33:40.599',NULL,NULL),
(X'93e908bde12e23da9cd874bd0bc458f8','2027-01-04 18:33:31.613',NULL,NULL),
(X'9578d80334cc3d8b5b33359cc07dfb3f','2027-01-04 18:33:32.347',NULL,NULL),
(X'9626c42ac82948acb4c1f695a530d124','2027-01-04 18:33:31.256',NULL,NULL),
(X'963971b58e8b3bced7ffcbad617d3389','2027-01-04 18:33:32.530',NULL,NULL),
(X'9769fe859d3663f70ae2d043990a31bb','2027-01-04 18:33:34.386',NULL,NULL),
(X'9829e54c51a18f7de8264e1cd91fcbfe','2027-01-04 18:33:36.151','40',1),
(X'98e80c75235d13f0475361213ddf29a7','2027-01-04 18:33:34.528',NULL,NULL),
(X'999b521734b24ea7a54e3d3b63d62cea','2027-01-04 18:33:45.082','47',1),
(X'9c140c4c8e3331330e18041181277566','2027-01-04 18:33:32.894',NULL,NULL),
(X'9f09c51f42c977cdadbfa36492bdba86','2027-01-04 18:33:32.246','13',1),
(X'a016ed54ec0c3be0c7722f6259943d10','2027-01-04 18:33:35.662',NULL,NULL),
(X'a0ce2596be111e980051418fa935aa4d','2027-01-04 18:33:32.628','25',1),
(X'a242196f0400c0b423b0ddd0a1b71736','2027-01-04 18:33:36.529',NULL,NULL),
(X'a29924f4cec5209ba3611d34638fe663','2027-01-04 18:33:32.238','12',1),
(X'a37365e26bbc307b224656c0ea869bfe','2027-01-04 18:33:31.542',NULL,NULL),
(X'a3db461783955ffc34351e1caa16582e','2027-01-04 18:33:31.960',NULL,NULL),
(X'a72ea965021fc31c9ee8e2ea8c20e410','2027-01-04 18:33:34.510',NULL,NULL),
(X'a800d0d55ab42152ed58a03537a2820f','2027-01-04 18:33:33.020','17',1),
(X'a84e0fffc8ddfa3f25faa3a1055a59aa','2027-01-04 18:33:35.654',NULL,NULL),
(X'a88d29e3d8b2f84ccb210e0094266004','2027-01-04 18:33:30.501',NULL,NULL),
(X'aa70df5c24d06a5c8ed2b8f7de3be60e','2027-01-04 18:33:36.208','42',1),
(X'abf024ebf85190765d9028c3f2388d08','2027-01-04 18:33:34.552',NULL,NULL),
(X'b206df5ab3bf089261d11ff8569bcecf','2027-01-04 18:33:34.417',NULL,NULL),
(X'b324c4f86b0a2c80fabec327e61f4e3d','2027-01-04 18:33:32.151','7',1),
(X'b42cbb0231dbe5d007d88fc8f30a7dd8','2027-01-04 18:33:40.585',NULL,NULL),
(X'b47d9a7bbeb3cfc388a4847d2b54ad2b','2027-01-04 18:33:32.486','10',1),
(X'b48c2ee9b903e0cf019fcb5c0a71ae87','2027-01-04 18:33:31.784','3',1),
(X'b49809807bcacf532854f1f9b5001010','2027-01-04 18:33:31.213',NULL,NULL),
(X'b80247c5c8143bcc0caa65616eddce8a','2027-01-04 18:33:34.899',NULL,NULL),
(X'ba3ace79cf9fc5aac243cf49eb94f5d1','2027-01-04 18:33:32.473',NULL,NULL),
(X'bad7a6b184f2cc90041f7e1bf6ce38d8','2027-01-04 18:33:34.409','19',1),
(X'bd95603201574d70451791944875d038','2027-01-04 18:33:38.535',NULL,NULL),
(X'be051f5bc301ab8e11b0dbc9ce408782','2027-01-04 18:33:32.005',NULL,NULL),
(X'be4e8b35b9e3bdc3ee087ac340061dd1','2027-01-04 18:33:31.838','5',1),
(X'be623f1ddf34d2c4d65eed8fd3efbe64','2027-01-04 18:33:31.924',NULL,NULL),
(X'c1b1a5f8928963a5b510da4fca27bb38','2027-01-04 18:33:34.562',NULL,NULL),
(X'c520a462838df5e66b83b587857daca6','2027-01-04 18:33:34.977',NULL,NULL),
(X'c6de57cc22186d88fb984abf7a15b633','2027-01-04 18:33:45.092','32',1),
(X'c72207c8ed1360572a4be2245be07acf','2027-01-04 18:33:37.800',NULL,NULL),
(X'c77ea101e602650c99dac46fafdccf1a','2027-01-04 18:33:40.601',NULL,NULL),
(X'c898ad42b84ed9515925d3bc19820926','2027-01-04 18:33:32.261','15',1),
(X'ca25f75dbe6ec455361fea846c5738f2','2027-01-04 18:33:32.592','12',1),
(X'ca82f068c835c26baa854b922476dd9b','2027-01-04 18:33:36.301','27',1),
(X'cb0ff0e64f1a0f3afc370af16fe9f763','2027-01-04 18:33:31.585',NULL,NULL),
(X'cc515bde1565aa2af20f882d83f81b44','2027-01-04 18:33:32.917',NULL,NULL),
(X'ccd309ae31a9b315024888208b1f312a','2027-01-04 18:33:32.637','26',1),
(X'cdba7c7f7e87a7248a34853ff59f76b8','2027-01-04 18:33:36.179','41',1),
(X'cdcec89405ed4c2e38933e3dbe0584f2','2027-01-04 18:33:36.265',NULL,NULL),
(X'ce548583249a720408af0cbe8eb11a98','2027-01-04 18:33:40.656',NULL,NULL),
(X'd1aed5595614a7108e2b22ca8a1e466b','2027-01-04 18:33:45.105',NULL,NULL),
(X'd2d79a344c7bc3b00d6d7df2220ca41e','2027-01-04 18:33:36.601','29',1),
(X'd34eb8c57ec59f76a347d3a4da95814a','2027-01-04 18:33:34.404',NULL,NULL),
(X'd3c4d61acac4681442a748f300b05b4c','2027-01-04 18:33:34.882',NULL,NULL),
(X'd4c337996c1c32037c433489850d42cd','2027-01-04 18:33:31.174',NULL,NULL),
(X'd72687cfa545aa4a76573045c99c13d8','2027-01-04 18:33:36.174',NULL,NULL),
(X'd7d30a5e663092e39596f43bc8569d14','2027-01-04 18:33:34.369','18',1),
(X'd9fc79d8a9a68454324818dc34789897','2027-01-04 18:33:31.876','5',1),
(X'da4541374519af53b4c50cf1e0223c2a','2027-01-04 18:33:31.847','4',1),
(X'db3f8cde7343a59383db78d1b38c9ce9','2027-01-04 18:33:32.215','11',1),
(X'dceae9d62e3b2d9d53895b131e54fd0d','2027-01-04 18:33:39.057','31',1),
(X'dd1508e175c7fa2580c0017d278c5644','2027-01-04 18:33:31.860',NULL,NULL),
(X'de6cdbee0c4bd0cfe9050d26959fe72f','2027-01-04 18:33:32.853','13',1),
(X'df7063f6d68dfbea526a079713f73dad','2027-01-04 18:33:32.169','10',1),
(X'e1186bf3bf2e04bb2e8fc1c619f3ac73','2027-01-04 18:33:39.048',NULL,NULL),
(X'e16e9222cd1c5ba051d1a544391e1c4e','2027-01-04 18:33:33.039',NULL,NULL),
(X'e1b943c7848ed65b0a27965d659f74de','2027-01-04 18:33:34.437',NULL,NULL),
(X'e506c679f6fa00ffa62cddc1502f5afa','2027-01-04 18:33:34.630',NULL,NULL),
(X'e593b4ccc0c31e365c50afdba66f7121','2027-01-04 18:33:31.602',NULL,NULL),
(X'e652b546dcf671b9c1db686392318898','2027-01-04 18:33:32.840','30',1),
(X'e652cb8ba07e38b6cc05153ef6df4310','2027-01-04 18:33:34.790',NULL,NULL),
(X'e6f11a8707d54c1c46700bed5f5c32f0','2027-01-04 18:33:33.007',NULL,NULL),
(X'e8b7decde0d6c6318a8b27a1f0021058','2027-01-04 18:33:35.534',NULL,NULL),
(X'e96a96823d4ac96e8fc4f20ae319e295','2027-01-04 18:33:32.499',NULL,NULL),
(X'ea34d9a503686292b5973161493cda93','2027-01-04 18:33:32.531',NULL,NULL),
(X'ee143e8eb99e42afe194c0336af31593','2027-01-04 18:33:32.505','22',1),
(X'eee6492902261462f370e64b9198bc51','2027-01-04 18:33:32.083',NULL,NULL),
(X'f07155418593bcad52d008d96da98269','2027-01-04 18:33:32.465',NULL,NULL),
(X'f1c673f46874d91685896789bae7ef77','2027-01-04 18:33:31.795','3',1),
(X'f382791526f5b1a8d3c5665e59aa890a','2027-01-04 18:33:31.188',NULL,NULL),
(X'f47874ce4137a19f93a316eb50092865','2027-01-04 18:33:31.666','1',1),
(X'f56eff93b6af5aca78561df1f0ef18e8','2027-01-04 18:33:32.069','6',1),
(X'f614c60584cb94156d624b0573c33707','2027-01-04 18:33:36.572',NULL,NULL),
(X'f869d892a78b170c49554c5877701c17','2027-01-04 18:33:32.673',NULL,NULL),
(X'f9d521ae4efd3510a9b89ea544e69e67','2027-01-04 18:33:34.424','20',1),
(X'fade261603e92b56ea88defaf8fc92ae','2027-01-04 18:33:32.901','15',1),
(X'fbb8481aab00fd6e91de76b232843787','2027-01-04 18:33:31.774',NULL,NULL),
(X'fc04c95b5334882b368283681db385f2','2027-01-04 18:33:32.303',NULL,NULL),
(X'fd2935081135e22daaeb6aeaae9fab32','2027-01-04 18:33:34.591',NULL,NULL),
(X'fdcde279c7f61fdd243d2cb860089173','2027-01-04 18:33:31.823',NULL,NULL),
(X'fe20da724f667425126f505ed489e043','2027-01-04 18:33:40.594',NULL,NULL),
(X'ff6e3e0de89a8b14cb0bd1949825d3d5','2027-01-04 18:33:40.596',NULL,NULL),
(X'ffa4c606cc863a10d1176def6cbc39b8','2027-01-04 18:33:31.444',NULL,NULL);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-04 18:33:00.000',X'7265706169726572',1,0),
(4,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',1,0),
(7,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',0,1),
(9,'2027-01-04 18:33:00.000',X'6f7574616765',0,8),
(11,'2027-01-04 18:33:00.000',X'7374657073',2,0),
(13,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',0,1),
(14,'2027-01-04 18:33:00.000',X'6465706c6f796564',1,1),
(14,'2027-01-04 18:33:00.000',X'77c3b6726b65722d31',0,3),
(16,'2027-01-04 18:33:00.000',X'6372617368696e67',0,2);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',16,'2027-01-04 18:33:39.538',NULL),
(X'637573746f6d657273',15,'2027-01-04 18:33:37.533',NULL),
(X'6465706c6f796564',14,'2027-01-04 18:33:36.531',NULL),
(X'6c696d69746564',6,'2027-01-04 18:33:33.529',NULL),
(X'6f7574616765',9,'2027-01-04 18:33:34.528',NULL),
(X'707573683a766d3a33333639',10,'2027-01-04 18:33:34.528',NULL),
(X'7265706169726572',4,'2027-01-04 18:33:32.528',NULL),
(X'7374657073',11,'2027-01-04 18:33:35.531',NULL),
(X'77c3b6726b65722d31',1,'2027-01-04 18:33:32.528',NULL),
(X'77c3b6726b65722d31',3,'2027-01-04 18:33:32.528',NULL),
(X'77c3b6726b65722d31',4,'2027-01-04 18:33:32.528',NULL),
(X'77c3b6726b65722d31',6,'2027-01-04 18:33:32.528',NULL),
(X'77c3b6726b65722d31',7,'2027-01-04 18:33:33.529',NULL),
(X'77c3b6726b65722d31',13,'2027-01-04 18:33:35.531',NULL),
(X'77c3b6726b65722d31',14,'2027-01-04 18:33:36.531',NULL);
