CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_+ZBFdcLzJNSdbGPxRsXB/oHcs1ZIzw1RfRGxTvRmQkU=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 01:24:39.469',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_mfXms6UPXgBUd9mHZJav3Iuj4AwgeQm8VgkUWDHq8C4=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 01:24:39.469',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_MPR+MYQlYs3VI9dXlpzRpFM77MmIS7rTrZLEO3hZm/g=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-04 01:24:39.469',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-08 05:24:29.356','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('c73e235c2f7d','Workers',X'daf3dc518eb899bed41813e0f952fa5727c7f83ea80a2ad08c754e655a370578','[\"work\"]','[\"orders\"]','2027-01-04 01:24:25.314','2027-02-14 17:24:25.285',NULL,X'a5d648e91b28310b35fa8e07a8b6f5418bff95993e64d034454221ff12368f03','2027-01-05 01:24:25.328',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-04 01:24:23.832',NULL,'2027-01-04 01:24:25.314',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=51 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-04 01:24:23.840',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-04 01:24:23.841',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-04 01:24:25.317',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a633733653233356332663764',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-14T17:24:25.285Z\"}','fd1782fb-77ec-4b23-805e-2259776da26d',X'3132372e302e302e31'),
('4','2027-01-04 01:24:25.333',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a633733653233356332663764',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-05T01:24:25.328Z\"}','fec6d684-f733-4d1e-bde5-b4a84c9ee278',X'3132372e302e302e31'),
('5','2027-01-04 01:24:25.405',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','82f5e1e2-a82d-41a1-9f9d-c73f3d1e19fc',X'3132372e302e302e31'),
('6','2027-01-04 01:24:25.618',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a643765353864393939633539373738383564303531633366',NULL,NULL,NULL,NULL,'f1249133-b0a7-4788-81a1-9c976be0db50',X'3132372e302e302e31'),
('7','2027-01-04 01:24:25.731',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'665d709c-a9f2-4103-b828-ce6647a6cdc8',X'3132372e302e302e31'),
('8','2027-01-04 01:24:25.871',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','292aba30-48cf-41de-ae96-2e10f77992e2',X'3132372e302e302e31'),
('9','2027-01-04 01:24:25.894',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','118a8f9e-aaab-4252-bbf8-8194b83e57b7',X'3132372e302e302e31'),
('10','2027-01-04 01:24:25.913',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e118ce94-c542-4f69-96d2-e738d0e5b1fd',X'3132372e302e302e31'),
('11','2027-01-04 01:24:25.929',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','751afbdc-eca8-415c-ad91-308cdf6ca921',X'3132372e302e302e31'),
('12','2027-01-04 01:24:25.953',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d02ed824-851b-4558-a7d8-a1bc9e192399',X'3132372e302e302e31'),
('13','2027-01-04 01:24:26.332',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','5746736d-defe-4427-98f9-065adc4e8af6',X'3132372e302e302e31'),
('14','2027-01-04 01:24:26.506',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','dc0fba17-6f2e-4c41-910d-dadda5f66024',X'3132372e302e302e31'),
('15','2027-01-04 01:24:26.737',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','94d085db-ce1e-4c1f-bc33-62f27a77a8a1',X'3132372e302e302e31'),
('16','2027-01-04 01:24:27.008',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','29054643-b8f5-46aa-b949-21f5b615a3d5',X'3132372e302e302e31'),
('17','2027-01-04 01:24:27.158',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','8c656ec2-3acb-431c-b5c3-83cf658180e1',X'3132372e302e302e31'),
('18','2027-01-04 01:24:27.268',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','6ce79b8c-ca67-4ce4-8dde-f1aecd85f09f',X'3132372e302e302e31'),
('19','2027-01-04 01:24:27.347',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-04T01:24:27.342Z\",\"heldBy\":\"key:recorded\"}','232b1df9-8fbd-4ea4-bb79-97fdf065e2af',X'3132372e302e302e31'),
('20','2027-01-04 01:24:27.366',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-04T01:24:27.362Z\"}','3e228bb3-5451-4fc6-afb6-9b338539a50e',X'3132372e302e302e31'),
('21','2027-01-04 01:24:27.383',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','deb9c357-155d-45e8-a11d-6b672f4525bc',X'3132372e302e302e31'),
('22','2027-01-04 01:24:27.406',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','8af46454-65a6-403c-b542-9d7d54557213',X'3132372e302e302e31'),
('23','2027-01-04 01:24:27.434',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','e906362d-a21c-4b13-b13c-101bcb71f222',X'3132372e302e302e31'),
('24','2027-01-04 01:24:27.496',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-04T01:24:27.484Z\",\"taskId\":\"27\"}','cd5ca932-488c-405d-85c2-3178ccddb8dc',X'3132372e302e302e31'),
('25','2027-01-04 01:24:27.528',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','943664ee-8334-48ee-9b46-3be9029042d4',X'3132372e302e302e31'),
('26','2027-01-04 01:24:27.544',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','3663ad67-c104-409d-9612-4bb1b8152a80',X'3132372e302e302e31'),
('27','2027-01-04 01:24:27.558',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','fd809c22-522c-4df6-bd70-fd692cce7d86',X'3132372e302e302e31'),
('28','2027-01-04 01:24:27.560',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2027-01-04 01:24:29.184',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','4abcb233-cea9-481e-b444-d937a0629d37',X'3132372e302e302e31'),
('30','2027-01-04 01:24:29.296',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','0bd8b150-675a-42f0-8359-cdf983e85ccd',X'3132372e302e302e31'),
('31','2027-01-04 01:24:29.298',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2027-01-04 01:24:29.333',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'b349f9f8-4cad-4ed9-bb2d-bf1f7e444284',X'3132372e302e302e31'),
('33','2027-01-04 01:24:29.369',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-08T05:24:29.356Z\"}','92eb39cc-23ce-4a89-8b0b-488edcb4f9ca',X'3132372e302e302e31'),
('34','2027-01-04 01:24:29.392',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','860fe668-097d-4234-b1c3-0155d3122d8f',X'3132372e302e302e31'),
('35','2027-01-04 01:24:29.411',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','657f10e4-f919-43d4-9d12-d450a4fbe80a',X'3132372e302e302e31'),
('36','2027-01-04 01:24:29.422',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','f3b474d1-2568-4493-b4c3-d242a88df309',X'3132372e302e302e31'),
('37','2027-01-04 01:24:29.462',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ca817ba1-3619-4dcd-b668-5fa1bb555a95',X'3132372e302e302e31'),
('38','2027-01-04 01:24:29.488',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','18b0686f-3126-4a96-aa0d-45208aed54bc',X'3132372e302e302e31'),
('39','2027-01-04 01:24:29.538',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2027-01-04 01:24:29.755',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2027-01-04 01:24:29.771',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','a2968759-8953-4979-ba03-a8c53de023e7',X'3132372e302e302e31'),
('42','2027-01-04 01:24:29.773',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2027-01-04 01:24:29.851',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','5ce0f969-5ae6-419a-b1f1-e7279b3d61e1',X'3132372e302e302e31'),
('44','2027-01-04 01:24:31.178',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','10187999-192e-4235-9fd1-08a6914e0a16',X'3132372e302e302e31'),
('45','2027-01-04 01:24:31.350',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','0fc4074d-bb65-4217-a847-34d1a963d545',X'3132372e302e302e31'),
('46','2027-01-04 01:24:31.614',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','8c399b68-f109-4e18-bb91-6bfe8d35c1d0',X'3132372e302e302e31'),
('47','2027-01-04 01:24:31.634',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T01:24:31.626Z\",\"until\":null}}','d69fb031-aca9-4574-806a-7f371466d6ec',X'3132372e302e302e31'),
('48','2027-01-04 01:24:31.634',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"overrides\",\"floor\":1764797000000}',NULL,NULL),
('49','2027-01-04 01:24:31.651',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T01:24:31.626Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T01:24:31.648Z\",\"until\":\"2027-01-04T03:24:31.648Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-04T01:24:31.626Z\",\"until\":null}}','fc0810fb-baf1-4ce5-9862-85fe2611205b',X'3132372e302e302e31'),
('50','2027-01-04 01:24:31.705',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','78e45308-926f-4764-a6fc-d256d3d96930',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2027-01-04 01:25:27.210','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799025867176,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799025867176,\"endedAtMs\":1799025867204,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799025867192,\"expiresAtMs\":1799029467192,\"heardAtMs\":1799025867192,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1799025867362,\"probedAtMs\":1799025867362,\"reason\":\"maintenance\"}','2');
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
(1,0,'10','2','4','1','1','2027-01-04 01:24:27.049176'),
(2,0,'1','0','0','0','0','2027-01-04 01:24:26.318831'),
(3,0,'0','0','0','0','0','2027-01-04 01:24:26.318831'),
(4,0,'2','0','1','0','1','2027-01-04 01:24:26.913521'),
(5,1,'0','0','0','1','0','2027-01-04 01:24:40.115830'),
(6,0,'2','1','0','0','0','2027-01-04 01:24:27.237466'),
(7,0,'2','0','2','1','0','2027-01-04 01:24:27.350002'),
(8,0,'1','0','0','0','0','2027-01-04 01:24:27.496726'),
(9,0,'0','0','0','3','0','2027-01-04 01:24:29.264535'),
(11,0,'2','0','0','0','2','2027-01-04 01:24:29.755659'),
(12,0,'1','0','0','0','0','2027-01-04 01:24:29.691519'),
(13,0,'1','0','0','0','0','2027-01-04 01:24:31.155085'),
(14,0,'0','0','0','2','1','2027-01-04 01:24:31.435261'),
(15,1,'1','0','0','0','0','2027-01-04 01:24:31.661717'),
(16,1,'1','1','0','0','0','2027-01-04 01:24:34.059048');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-04 01:24:26.105','2027-01-04 01:24:26.105','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:26.133','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-04 01:24:27.285','2027-01-04 01:24:27.285','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:27.304','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-04 01:24:29.124','2027-01-04 01:24:27.569','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:29.145',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-04 01:24:27.783','2027-01-04 01:24:27.602','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:27.823',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-04 01:24:29.211','2027-01-04 01:24:29.175','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2027-01-04 01:24:29.253',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_29_1799025867577'),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 01:24:31.267','2027-01-04 01:24:31.267','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:31.300','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 01:24:31.380','2027-01-04 01:24:31.380','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2027-01-04 01:24:31.424','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_41_1799025871232'),
('47',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-04 01:24:40.089','2027-01-04 01:24:40.089','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-04 01:24:40.110','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2027-01-04 01:34:26.934',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2027-01-04 01:24:29.900');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-04 01:24:27.541',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('47','2027-01-04 01:24:40.110',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-04 01:00:00','3'),
(X'32732894b100d8c8','2027-01-04 01:00:00','1'),
(X'499abd3446e4421e','2027-01-04 01:00:00','1'),
(X'710eeb26377cdb19','2027-01-04 01:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-04 01:00:00','1'),
(X'adf02c67c84e5897','2027-01-04 01:00:00','4'),
(X'cf01883e02f652ad','2027-01-04 01:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-04 01:24:31.253','2027-01-04 01:24:31.424','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-04 01:24:31.220','2027-01-04 01:24:31.220','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2027-01-04 01:24:29.805','2027-01-04 01:24:29.805','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-04 01:24:26.133','2027-01-04 01:24:26.133','2','2027-01-04 01:24:26.735','2027-01-04 01:24:26.735','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-04 01:24:27.304','2027-01-04 01:24:27.304','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2027-01-04 01:24:27.784','2027-01-04 01:24:29.253','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-04 01:24:26.372','2027-01-04 01:24:26.411','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-08 01:24:29.751');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-04 01:24:26.116','2027-01-04 01:24:26.133','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-04 01:24:26.280','2027-01-04 01:24:26.303','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-04 01:24:26.361','2027-01-04 01:24:26.372','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-04 01:24:26.399','2027-01-04 01:24:26.411','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2027-01-04 01:24:26.762','2027-01-04 01:24:26.775',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2027-01-04 01:24:27.296','2027-01-04 01:24:27.304','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2027-01-04 01:24:27.610','2027-01-04 01:24:27.624',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2027-01-04 01:24:29.130','2027-01-04 01:24:29.145',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2027-01-04 01:24:27.647','2027-01-04 01:24:27.660',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2027-01-04 01:24:27.772','2027-01-04 01:24:27.784',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2027-01-04 01:24:27.672','2027-01-04 01:24:27.683',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2027-01-04 01:24:27.804','2027-01-04 01:24:27.823',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2027-01-04 01:24:29.193','2027-01-04 01:24:29.211',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2027-01-04 01:24:29.236','2027-01-04 01:24:29.253',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2027-01-04 01:24:31.204','2027-01-04 01:24:31.220','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2027-01-04 01:24:31.240','2027-01-04 01:24:31.253','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2027-01-04 01:24:31.283','2027-01-04 01:24:31.300','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2027-01-04 01:24:31.415','2027-01-04 01:24:31.424','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('46',1,'29',1,X'6372617368696e67','2027-01-04 01:24:31.726','2027-01-04 01:24:32.790','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',2,'30',1,X'6372617368696e67','2027-01-04 01:24:32.803','2027-01-04 01:24:34.035','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('47',1,'32',0,X'77c3b6726b65722d31','2027-01-04 01:24:40.101','2027-01-04 01:24:40.110','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-04 01:24:25.986','2027-01-04 01:24:25.986','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-04 01:24:26.073','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-04 01:24:26.030','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499729,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-04 01:24:26.267','2027-01-04 01:24:26.267','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-04 01:24:26.303',NULL,X'77c3b6726b65722d31','2027-01-04 01:24:26.280','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499729,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-04 01:24:26.350','2027-01-04 01:24:26.350','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 01:24:26.542',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499729,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-04 01:24:26.387','2027-01-04 01:24:26.387','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 01:24:26.542',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499729,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-04 01:24:26.542','2027-01-04 01:24:26.542','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-04 01:24:26.680',NULL,X'7265706169726572','2027-01-04 01:24:26.669','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499729,'task_5_1799025866350'),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-04 01:24:26.978','2027-01-04 01:24:26.978','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-04 01:24:27.036',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499729,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-04 01:24:27.760','2027-01-04 01:24:27.577','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 01:24:29.175',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499729,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-04 01:24:29.532','2027-01-04 01:24:29.532','1',1,NULL,NULL,NULL,1,'2027-01-04 01:24:29.569',NULL,X'7374657073','2027-01-04 01:24:29.544','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499729,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-04 01:24:29.711','2027-01-04 01:24:29.711','1',1,NULL,NULL,NULL,1,'2027-01-04 01:24:29.731',NULL,X'7374657073','2027-01-04 01:24:29.718','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499729,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:29.862','2027-01-04 01:24:29.862','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-04 01:24:31.033',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-04 01:24:30.862',499729,NULL),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-04 01:24:31.188','2027-01-04 01:24:31.188','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 01:24:31.380',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499729,NULL),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-04 01:24:31.232','2027-01-04 01:24:31.232','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-04 01:24:31.380',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499729,NULL),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-04 01:24:31.380','2027-01-04 01:24:31.380','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2027-01-04 01:24:31.404',NULL,X'6465706c6f796564','2027-01-04 01:24:31.392','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499729,'task_40_1799025871188');
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-05 01:24:26.947',X'9664dd6990a0a2b2bef7b6dbe4841288da6dbbc86298a8cac0990e4b32b465195094889027b0a79ab6b6f3eb43cc14754620fd47d6ca7afec462be32a531cc4d72a4e2af1fa961562576f22a58ca75478b0c0ffd297321fe9867112e81dd93868478b60467e585a7c7ce91be293d235d9492a09286325880c51aee79bdd59cf9de570812e70b814088e0b2068bcb8ab5ee7d84ca209c834ee623086de6fcf7f3f21ab70e5f88310c8b219a54022931d0cec49980d4c9befbdbef68fdf96792a1c91c76281d13487274175087fa9c55051565dccce5cf8c08817e96c86db10b698004180ee6957f531d32cd8ce5bff1fa79d04b66e27bb3ebe790015fd6205ffd28146146767f1b55d0cbab5fd61849a888e633b48bdf4f7da4a189b367a9d091eee0dcf5ef2c328ef8e2c27a17c91a61ac151b73');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'bca02f2a69ee900af9ad37de79bc427794bb2ab2d7d076514f962a468924a519');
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
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2027-01-04 01:24:29.529','2027-01-04 01:24:29.691','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-04 01:24:29.710',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-04 01:24:25.589');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2027-01-04 01:24:27.234','23',X'','0'),
(15,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-04 01:24:31.658','45',X'6e6f6e65','1799033071648');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2027-01-04 01:24:26.852','2027-01-04 02:24:26.852',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2027-01-04 01:24:27.226','2027-01-04 02:24:27.226',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2027-01-04 01:24:26.801','2027-01-04 02:24:26.818','{\"done\":0.5}','2027-01-04 01:24:26.820',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','46',16,X'6372617368696e67','2027-01-04 01:24:34.050','2027-01-04 02:24:34.050',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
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
(X'c7d79948466f50013c502a6f70379658','2027-01-04 01:24:40.115','2027-01-04 01:24:40.305');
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
('1',1,'5',4,X'7265706169726564','2027-01-04 01:24:26.372',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-04 01:24:26.411',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2027-01-04 01:24:26.978',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2027-01-04 01:24:29.782',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2027-01-04 01:24:31.220',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2027-01-04 01:24:31.253',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2027-01-04 01:24:31.300',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-04 01:24:26.542','2027-01-04 01:24:26.468','2027-01-04 01:24:26.598',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-04 01:24:26.996','2027-01-04 01:24:27.091','2027-01-04 01:24:27.091','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-04 01:24:29.832','2027-01-04 01:24:29.978','2027-01-04 01:24:29.978','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-04 01:24:31.380','2027-01-04 01:24:31.337',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$vCgr1OQeoaC28p0iq9ObWg$iu72TuEKbgsrO5VLHF7k/eUZ5mc2nCaJ93DcG5L/AmY','admin','2027-01-04 01:24:23.827',1,'[\"*\"]',1,NULL,NULL,'2027-01-04 01:24:25.610',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$oiPmN5HQYy2Ie9i9iu0fow$+mqqV4074n18vVl9EExdwNv4QfgSOkQhCtDNIZcoELA','viewer','2027-01-04 01:24:25.396',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(15,X'4b756e64652fc3bc20f09fa7b5','2027-01-04 01:24:31.648','2027-01-04 03:24:31.648',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-04 01:24:31.626','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 JU8e2tHbLLtRtj4MjJebQGZ4UGg=','vm:23678',1,'0','2027-01-04 01:24:23.841',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'42e2787642d692ded8fd9738c340c0443df5c54b49ac4b9f87194fba7ec7d6f9','CAZib1rwt_rGd993E6HzSSRekFoIbeFa3uOjBVAktQU','5KtOz9G82Z76tZHXy1km6ZbbnuX9Xsefrr_FQoJpu2s','odByHg10HMzYKpaLxMIuhGX8GkLhskWdD6zUjEFGmKQ',X'2f717565756573','2027-01-04 01:34:25.826');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_SipOwCWy1X+SV/ZBTrLHVykAgXyRyAYu8bhiwz24B0k=','whsec_S9bN6mCE7ItmIQfk+wXXLohA6IFktxvAQA6RGIo8qqk=','2027-01-05 01:24:29.324',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-04 01:24:25.868','2027-01-04 01:24:25.868',NULL,0,0,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-04 01:24:25.892','2027-01-04 01:24:26.330','2027-01-04 01:24:26.330',0,0,0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:25.911','2027-01-04 01:24:25.911',NULL,0,0,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:25.928','2027-01-04 01:24:25.928',NULL,0,0,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:25.951','2027-01-04 01:24:25.951',NULL,0,0,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:27.156','2027-01-04 01:24:27.156',NULL,1,0,0),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:27.267','2027-01-04 01:24:27.267',NULL,1,0,0),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:27.382','2027-01-04 01:24:27.382',NULL,0,0,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2027-01-04 01:24:27.554','2027-01-04 01:24:27.554',NULL,0,0,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2027-01-04 01:24:29.293','2027-01-04 01:24:29.329',NULL,0,0,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:29.453','2027-01-04 01:24:29.453',NULL,0,0,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:29.485','2027-01-04 01:24:29.485',NULL,0,0,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2027-01-04 01:24:29.768','2027-01-04 01:24:29.768',NULL,0,0,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:31.177','2027-01-04 01:24:31.177',NULL,0,0,0),
(15,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:31.612','2027-01-04 01:24:31.612',NULL,1,2,2),
(16,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-04 01:24:31.702','2027-01-04 01:24:31.702',NULL,0,0,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `yields` text DEFAULT NULL, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9999606481481482,'2027-01-04 01:24:27.226',NULL,'2',NULL,NULL),
(15,X'',0,'2027-01-04 01:24:31.668',NULL,'0',NULL,NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-04 01:24:26.073','{\"streak\":{\"count\":2,\"sinceMs\":1799025866133},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799025866775},{\"taskId\":\"2\",\"atMs\":1799025866133}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1799025866775,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799025866775,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799025866133,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799025866133,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 01:24:29.847'),
(2,NULL,NULL,NULL,'2027-01-04 01:24:29.847'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799025866303},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799025866303}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799025866303,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799025866303,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799025866303,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-04 01:24:29.847'),
(4,'2027-01-04 01:24:26.680','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799025866411},{\"taskId\":\"5\",\"atMs\":1799025866372}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799025866411,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799025866372,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 01:24:29.847'),
(5,NULL,NULL,NULL,'2027-01-04 01:24:29.847'),
(6,'2027-01-04 01:24:27.204',NULL,NULL,'2027-01-04 01:24:29.847'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799025867304},\"latest\":[{\"taskId\":\"24\",\"atMs\":1799025867304}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1799025867304,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799025867304,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-04 01:24:29.847'),
(8,NULL,NULL,NULL,'2027-01-04 01:24:29.847'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799025867624},\"latest\":[{\"taskId\":\"31\",\"atMs\":1799025869253},{\"taskId\":\"31\",\"atMs\":1799025869211},{\"taskId\":\"28\",\"atMs\":1799025869145},{\"taskId\":\"30\",\"atMs\":1799025867823},{\"taskId\":\"29\",\"atMs\":1799025867784},{\"taskId\":\"30\",\"atMs\":1799025867683},{\"taskId\":\"29\",\"atMs\":1799025867660},{\"taskId\":\"28\",\"atMs\":1799025867624}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1799025869253,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799025867624,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-04 01:24:29.847'),
(10,NULL,NULL,NULL,'2027-01-04 01:24:29.847'),
(11,'2027-01-04 01:24:29.731',NULL,NULL,'2027-01-04 01:24:29.847'),
(12,NULL,NULL,NULL,'2027-01-04 01:24:29.847'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799025869805},\"latest\":[{\"taskId\":\"37\",\"atMs\":1799025869805}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-04 01:24:29.847'),
(14,'2027-01-04 01:24:31.404','{\"streak\":{\"count\":1,\"sinceMs\":1799025871424},\"latest\":[{\"taskId\":\"44\",\"atMs\":1799025871424},{\"taskId\":\"42\",\"atMs\":1799025871300},{\"taskId\":\"41\",\"atMs\":1799025871253},{\"taskId\":\"40\",\"atMs\":1799025871220}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1799025871424,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799025871253,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1799025871220,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799025871220,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(16,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799025872790},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799025874035},{\"taskId\":\"46\",\"atMs\":1799025872790}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799025874035,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799025872790,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-04 01:24:27.484','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-04 06:00:00.000','2027-01-04 06:00:00.000','0',NULL,NULL,'2027-01-04 01:24:27.405','2027-01-04 01:24:27.405'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-04 01:30:00.000','2027-01-04 01:30:00.000','1','27',NULL,'2027-01-04 01:24:27.433','2027-01-04 01:24:27.433');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764797000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'd7e58d999c5977885d051c3f753697294cc274a21c1d5f9235c2f34eebbf986a',X'61646d696e','2027-01-04 01:24:25.614','2027-01-04 01:24:25.614','2027-01-05 01:24:25.614',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'1bd882c4005f07590e3fb733cf77a588','2027-01-04 01:24:24.488');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-04 01:24:25.745',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-04 01:24:25.420',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-04 01:24:25.691',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-04 01:24:25.691',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-04 01:24:25.420',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-03 23:24:40.223','2027-01-04 00:24:40.223',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-04 01:24:20',31,3,14,9,'15','3','5',3,12,4,1,0,0,0,0,0,0,0,0,0,0,0,0,1,15,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 2x10 4x11 2x12 2x13 1x16 1x18 1x21 1x25 1x41 1x44 2x70 1x127','1x8 3x11 3x12 2x13 1x14 1x15 2x17 1x18 1x19 1x23 1x43',0,0),
(0,10,'2027-01-04 01:24:30',15,3,7,5,'20','4','7',4,6,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,7,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 2x8 1x10 3x12 1x13 2x16 1x35','1x9 1x12 3x13 2x17 1x25 1x1064 1x1232',1,1),
(0,300,'2027-01-04 01:20:00',46,6,21,14,'20','4','7',7,18,5,1,0,0,0,0,0,0,0,0,0,0,0,0,2,22,1,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x6 1x7 2x8 3x10 4x11 5x12 3x13 3x16 1x18 1x21 1x25 1x35 1x41 1x44 2x70 1x127','1x8 1x9 3x11 4x12 5x13 1x14 1x15 4x17 1x18 1x19 1x23 1x25 1x43 1x1064 1x1232',1,1),
(1,10,'2027-01-04 01:24:20',13,1,2,1,'8','2','1',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 2x11 1x13 1x44','1x13 1x17 1x43',0,0),
(1,10,'2027-01-04 01:24:30',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-04 01:20:00',13,1,2,1,'8','2','1',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 2x11 1x13 1x44','1x13 1x17 1x43',0,0),
(2,10,'2027-01-04 01:24:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-04 01:24:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-04 01:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-04 01:24:20',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x23',0,0),
(3,300,'2027-01-04 01:20:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x23',0,0),
(4,10,'2027-01-04 01:24:20',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x12 1x127','2x11 1x12',0,0),
(4,10,'2027-01-04 01:24:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-04 01:20:00',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11 1x12 1x127','2x11 1x12',0,0),
(6,10,'2027-01-04 01:24:20',3,1,0,0,'1','1','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x16','1x12',0,0),
(6,10,'2027-01-04 01:24:30',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2027-01-04 01:20:00',3,1,0,0,'1','1','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10 1x16','1x12',0,0),
(7,10,'2027-01-04 01:24:20',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x8',0,0),
(7,10,'2027-01-04 01:24:30',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-04 01:20:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x8',0,0),
(8,10,'2027-01-04 01:24:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-04 01:24:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-04 01:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-04 01:24:20',4,0,8,4,'0','0','3',1,4,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 1x12 1x18 1x21 1x25 1x41 2x70','1x11 1x12 1x13 1x14 1x15 1x17 1x18 1x19',0,0),
(9,10,'2027-01-04 01:24:30',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-04 01:20:00',4,0,8,4,'0','0','3',1,4,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 1x12 1x18 1x21 1x25 1x41 2x70','1x11 1x12 1x13 1x14 1x15 1x17 1x18 1x19',0,0),
(11,10,'2027-01-04 01:24:30',4,2,0,0,'2','0','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x12','1x13 1x25',0,0),
(11,300,'2027-01-04 01:20:00',4,2,0,0,'2','0','0',1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x12','1x13 1x25',0,0),
(12,10,'2027-01-04 01:24:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-04 01:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-04 01:24:30',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10','1x13',1,1),
(13,300,'2027-01-04 01:20:00',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10','1x13',1,1),
(14,10,'2027-01-04 01:24:30',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x12 2x16 1x35','1x9 1x12 1x13 2x17',0,0),
(14,300,'2027-01-04 01:20:00',5,1,4,4,'0','0','2',1,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x12 2x16 1x35','1x9 1x12 1x13 2x17',0,0),
(15,10,'2027-01-04 01:24:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-04 01:20:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-04 01:24:30',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x8 1x12 1x13','1x1064 1x1232',0,0),
(16,300,'2027-01-04 01:20:00',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x8 1x12 1x13','1x1064 1x1232',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','46','2027-01-04 01:24:34.056');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2027-01-04T01:24:26.830Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-04 01:24:26.303',2,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:26.303','2027-01-04 01:24:26.303','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-04T01:24:26.303Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799025866267'),
('8','2027-01-04 01:24:26.542',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-04 01:24:26.542','2027-01-04 01:24:26.542','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799025866387'),
('9','2027-01-04 02:24:26.775',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-04 02:24:26.775','2027-01-04 01:24:26.749','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-04 01:24:26.790','2027-01-04 01:24:26.790','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-04 01:24:26.842','2027-01-04 01:24:26.842','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 01:24:26.864','2027-01-04 01:24:26.864','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 01:24:26.878','2027-01-04 01:24:26.878','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('14','2027-01-04 01:24:26.889',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 01:24:26.889','2027-01-04 01:24:26.889','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-04 01:24:26.899','2027-01-04 01:24:26.899','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-04 01:24:26.910','2027-01-04 01:24:26.910','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-04 03:24:26.919','2027-01-04 01:24:26.919','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('18','2027-01-04 01:24:26.934',1,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:26.934','2027-01-04 01:24:26.934','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('19','2027-01-04 01:24:26.948',1,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:26.948','2027-01-04 01:24:26.948','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2027-01-04 01:24:27.216','2027-01-04 01:24:27.216','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('23','2027-01-04 01:24:27.234',6,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:27.234','2027-01-04 01:24:27.234','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-04 01:24:27.317','2027-01-04 01:24:27.317','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-04 01:24:27.324','2027-01-04 01:24:27.324','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('27','2027-01-04 01:24:27.489',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-04 01:24:27.489','2027-01-04 01:24:27.489','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-04T01:24:27.484Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('33','2027-01-04 01:24:29.688',12,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-04 01:24:29.688','2027-01-04 01:24:29.688','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799025869529}',NULL,0,NULL),
('35','2027-01-04 01:24:29.740',11,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:29.740','2027-01-04 01:24:29.740','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0,NULL),
('36','2027-01-04 01:24:29.751',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-04 01:24:29.751','2027-01-04 01:24:29.751','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-08 01:24:29.751',0,NULL),
('39','2027-01-04 01:24:31.151',13,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:31.151','2027-01-04 01:24:31.151','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('45','2027-01-04 01:24:31.658',15,NULL,NULL,NULL,0,5,NULL,'2027-01-04 01:24:31.658','2027-01-04 01:24:31.658','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('46',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-04 01:24:34.037','2027-01-04 01:24:31.718','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2027-01-04 01:24:27.304',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-04 01:24:27.342',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2027-01-04 01:24:26.899','2027-01-04 01:24:26.888','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2027-01-04 01:24:26.749','2027-01-04 01:24:26.748','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2027-01-04 01:24:26.910','2027-01-04 01:24:26.790','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'46',1,'2027-01-04 01:24:31.718','2027-01-04 01:24:31.718','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2027-01-04 01:24:27.489','2027-01-04 01:24:27.489','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2027-01-04 01:24:27.317','2027-01-04 01:24:27.317','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-04 01:24:26.542','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2027-01-04 01:24:29.751','2027-01-04 01:24:29.751','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2027-01-04 01:24:27.324','2027-01-04 01:24:27.324','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'00253fa8ce9b9a604c315d47e338f549','2027-01-04 01:24:31.455',NULL,NULL),
(X'007e09c9de72d8662f03f4d184b082ce','2027-01-04 01:24:26.822',NULL,NULL),
(X'00b4587515bba1ee9932efe640744acd','2027-01-04 01:24:26.420',NULL,NULL),
(X'01083098afe9be37b3d7f092a4c863fc','2027-01-04 01:24:31.615',NULL,NULL),
(X'02bdf04dc6973f5882a79c155b286aa5','2027-01-04 01:24:31.039',NULL,NULL),
(X'04ea835d301cca0c574bc1294e2e51c8','2027-01-04 01:24:25.405',NULL,NULL),
(X'06c0ea66ed4d8e52111da6ed0a33dc39','2027-01-04 01:24:26.285','3',1),
(X'07674206db1a6e26f492e39343397042','2027-01-04 01:24:30.451',NULL,NULL),
(X'0ac99c2a699a62d34529c78fb53a1277','2027-01-04 01:24:25.750',NULL,NULL),
(X'0c7468d04c7ca83e8c91349a99554ac9','2027-01-04 01:24:27.287',NULL,NULL),
(X'0ffc2fc2b5a4e9bfdd8704d168a74171','2027-01-04 01:24:25.317',NULL,NULL),
(X'12c7a730ceb3df630e11a5787e0f23af','2027-01-04 01:24:29.908',NULL,NULL),
(X'1558b246c2508dcd023eed9c1273b5ed','2027-01-04 01:24:26.793','10',1),
(X'15a5c5e9c55f41a9e4497c8539fb0254','2027-01-04 01:24:31.270','42',1),
(X'15cc3f8b319dadb6a45154a88ad0460d','2027-01-04 01:24:29.867',NULL,NULL),
(X'17851d52e62c29bfa9406af7c74c95de','2027-01-04 01:24:27.580','29',1),
(X'17dc5115dc9aaf2b257ae6eba5379714','2027-01-04 01:24:26.334',NULL,NULL),
(X'198f3c325197643a80ca58f647b41de6','2027-01-04 01:24:31.154','39',1),
(X'19dc1fcbea7efb11ba42f2a4969d4f33','2027-01-04 01:24:31.388',NULL,NULL),
(X'1d0a3bf3bf60cbfc8a9ea0bfee757b25','2027-01-04 01:24:27.181',NULL,NULL),
(X'227877f506212f7d656220c797aa2947','2027-01-04 01:24:26.390','6',1),
(X'233a731779b4763e55e0e363683c5324','2027-01-04 01:24:27.665',NULL,NULL),
(X'2650840a0833fa1805910658df7e8f4d','2027-01-04 01:24:26.555',NULL,NULL),
(X'26beb3d7666ced375f38d3eda3aba384','2027-01-04 01:24:29.853',NULL,NULL),
(X'27c128db7433c2cbfc5b9ee6c32d118a','2027-01-04 01:24:34.462',NULL,NULL),
(X'299b290d6fba9cb18fedf5fa0b8e94a5','2027-01-04 01:24:32.807','30',1),
(X'2b8420389f30cb170b82e48dc2434e80','2027-01-04 01:24:25.732',NULL,NULL),
(X'2e4a4121fe66f9093776c25fe61841ba','2027-01-04 01:24:29.423',NULL,NULL),
(X'2e86a754b2a23bfc1c893a189f83bb60','2027-01-04 01:24:29.547','21',1),
(X'3151cf8b5e3754d826ac3ed189acee70','2027-01-04 01:24:26.600',NULL,NULL),
(X'355c21ee26aaebb0834ca8ff68131c77','2027-01-04 01:24:29.201','19',1),
(X'3842a520b742a53e63e199874e3e1c8c','2027-01-04 01:24:23.841',NULL,NULL),
(X'39501be95d2ad765e1b717afa058b246','2027-01-04 01:24:29.982',NULL,NULL),
(X'3b40e64718c3cf25f695e0ef91eee069','2027-01-04 01:24:27.229','11',1),
(X'3d55f78e7f5cc33de39f0a455ece12b4','2027-01-04 01:24:29.333',NULL,NULL),
(X'3d9b3d974e30923eb0ed717a27bc4663','2027-01-04 01:24:31.353',NULL,NULL),
(X'3e25ea16303869bcf53bed7b7f1ae684','2027-01-04 01:24:25.954',NULL,NULL),
(X'3fc5905b92d4c344364486ced10a6c85','2027-01-04 01:24:26.923','17',1),
(X'3ff1378761ade5ae571e36b57a29835f','2027-01-04 01:24:27.447',NULL,NULL),
(X'4137ee0b6511806f6670daa1fc5749ea','2027-01-04 01:24:26.707',NULL,NULL),
(X'42e8063c8ab42fafa620686d663cbf1b','2027-01-04 01:24:27.481',NULL,NULL),
(X'4823aa0cdb9ea25a3d1f204e116437b0','2027-01-04 01:24:26.363','4',1),
(X'49a56b8368421e76559db653fe40544c','2027-01-04 01:24:26.954',NULL,NULL),
(X'49cb7dce631e3d3f2e7e666e1f519593','2027-01-04 01:24:25.996','1',1),
(X'4a9fbe79a2707acbcd1fbaf487c9559c','2027-01-04 01:24:31.226',NULL,NULL),
(X'4b1b44900613d84e178da23034e78876','2027-01-04 01:24:31.719','46',1),
(X'4bc4d425e33b6fb36d1c34140531d16a','2027-01-04 01:24:34.472',NULL,NULL),
(X'4bcb67d2c5a9e6d366382b8c85320c79','2027-01-04 01:24:26.742',NULL,NULL),
(X'4c7fbad6a3af3078fceeb7050bcfc92d','2027-01-04 01:24:26.938',NULL,NULL),
(X'4ec62cae35774799b66e5dd2fb88c84f','2027-01-04 01:24:34.483',NULL,NULL),
(X'4f9ece5148c2c14738814201c2f7ab1a','2027-01-04 01:24:34.058','31',1),
(X'4fc4d709fce4bfde4015d7d83166089a','2027-01-04 01:24:27.211',NULL,NULL),
(X'502377fcfe74531b76d181d3923369db','2027-01-04 01:24:29.463',NULL,NULL),
(X'5140010c664a3d06b89a69ce0d5e39c3','2027-01-04 01:24:29.691',NULL,NULL),
(X'51d7aad08efafaa1f990444f7058f8ab','2027-01-04 01:24:39.615',NULL,NULL),
(X'524c150be984ab01bf468bb0267d0f88','2027-01-04 01:24:27.496',NULL,NULL),
(X'541bdfb8a98c80f119c117d572143211','2027-01-04 01:24:34.612',NULL,NULL),
(X'5476e038cce60297623bfc64145682c5','2027-01-04 01:24:27.164',NULL,NULL),
(X'54cb953df74a8ff77195cd2086bfc840','2027-01-04 01:24:31.450',NULL,NULL),
(X'573d4109cd868f8b42e0ccc952f2e588','2027-01-04 01:24:31.691',NULL,NULL),
(X'5758b18e5ae8ef9b2176ba14195daf50','2027-01-04 01:24:29.224',NULL,NULL),
(X'57f97726a1e15f8256f27ec5829dcb78','2027-01-04 01:24:31.410',NULL,NULL),
(X'582a7b5f59b988fc591d6931e33472af','2027-01-04 01:24:24.488',NULL,NULL),
(X'589eaf9e42127692a62af9d27cf02445','2027-01-04 01:24:29.677',NULL,NULL),
(X'5aba2fb7c45393aa016bdc8d16590a81','2027-01-04 01:24:27.635',NULL,NULL),
(X'5ae8c9dcf400081ee0c1d2a6e8a660dc','2027-01-04 01:24:29.298',NULL,NULL),
(X'5b01779cdf30ab54e4fa5ab929c8630c','2027-01-04 01:24:26.107','2',1),
(X'5bc85004d9ef52b24a5479d53ad4eb35','2027-01-04 01:24:27.197','10',1),
(X'5c481f5c85b11070f06765c74aab85ba','2027-01-04 01:24:27.807','17',1),
(X'5d7527e6919aeb235e29a622c52cd89f','2027-01-04 01:24:29.773',NULL,NULL),
(X'5f7a1bafa70662eca2b22aa1e5d88cf4','2027-01-04 01:24:27.675','15',1),
(X'60aecfd94b6090578d206c2e7846c9a6','2027-01-04 01:24:25.828',NULL,NULL),
(X'611200b5e994a0e238c020fee8c4ec6b','2027-01-04 01:24:29.240','20',1),
(X'61bdb928830646084e251dcd06f24e0a','2027-01-04 01:24:27.571','28',1),
(X'62af50a24383acad9d65012a8654f0cd','2027-01-04 01:24:26.269','3',1),
(X'6329fe7c59207c87c50702adc4affc02','2027-01-04 01:24:27.441',NULL,NULL),
(X'63b39425fbd7838c288aabe5b51d6f8d','2027-01-04 01:24:29.479',NULL,NULL),
(X'644f909c783315f4ac52d98fdab9cab3','2027-01-04 01:24:31.260',NULL,NULL),
(X'64b1542644b969d4dc596e803d23c50e','2027-01-04 01:24:32.452',NULL,NULL),
(X'64d9a83c58c2c67ead2d78b45a54cee3','2027-01-04 01:24:27.604','30',1),
(X'66fa9844f8a65738b608094652e4364a','2027-01-04 01:24:26.402','5',1),
(X'6ab01c36e0af5c76f3fe9881f6c7d753','2027-01-04 01:24:26.251',NULL,NULL),
(X'6c937011d9ca1970602c6de86a890f72','2027-01-04 01:24:27.614','13',1),
(X'6f99133ec8aa4fdff77875e2dd15f29b','2027-01-04 01:24:27.312',NULL,NULL),
(X'6fc2c3ec2da3e442fe5b1c4480ae8197','2027-01-04 01:24:26.040','1',1),
(X'71d01f10f9711aa624be8dd58ddf6a68','2027-01-04 01:24:34.492',NULL,NULL),
(X'723af072e5b48565fedfc4b12ac972a5','2027-01-04 01:24:27.652','14',1),
(X'72cbb4772cea85002d9d89c24362d800','2027-01-04 01:24:31.476',NULL,NULL),
(X'735ef71fbadb0986b48623f09b30c5d1','2027-01-04 01:24:26.844','11',1),
(X'7376684f8e974132c0ffff0c5bcb119e','2027-01-04 01:24:26.913','16',1),
(X'73b956c674672884249bf0e230d3d5c6','2027-01-04 01:24:29.680',NULL,NULL),
(X'7438c8c9b4a67a42de5c0e3ada209e46','2027-01-04 01:24:31.634',NULL,NULL),
(X'769ebef4e303f7e1e4f3faf9ade88a2d','2027-01-04 01:24:29.264',NULL,NULL),
(X'773dd130b374e4be3dc2a9cd56d8b700','2027-01-04 01:24:31.321',NULL,NULL),
(X'79a784028be7d0589c70b81b4d5b8081','2027-01-04 01:24:31.435',NULL,NULL),
(X'7f67275ff3ba42ad7680972ed871a4c5','2027-01-04 01:24:31.661','45',1),
(X'80473e1f56a8b0ca14474690f54b417e','2027-01-04 01:24:29.574',NULL,NULL),
(X'8221523a9bc89e516cf88f64bf52dbc3','2027-01-04 01:24:34.513',NULL,NULL),
(X'831bef13f8ddbe2a66ddeee2c0ccb22e','2027-01-04 01:24:27.326','26',1),
(X'83a5c93412d20d515642db4f64f21c6e','2027-01-04 01:24:32.797',NULL,NULL),
(X'83eb4bd90555f63db4ecc3be303ab573','2027-01-04 01:24:31.179',NULL,NULL),
(X'84a2f87aff1ce3d37e72c2803ebd79ca','2027-01-04 01:24:27.049',NULL,NULL),
(X'84f2dbc436a97ea6ec3639dc54ccea77','2027-01-04 01:24:27.011',NULL,NULL),
(X'85ebb81b215a60e5492ab38b1cf3813a','2027-01-04 01:24:29.155',NULL,NULL),
(X'86feb36025dc2f3d1cb23f6aaf18145d','2027-01-04 01:24:27.775','16',1),
(X'87c56ded1ee60a4b106c75e798bf24c5','2027-01-04 01:24:26.855','9',1),
(X'894a703ec1e2101d6f8d60a385bcc50c','2027-01-04 01:24:29.816',NULL,NULL),
(X'8a09ba68430841f8537f76153f2e9eaa','2027-01-04 01:24:27.319','25',1),
(X'8a4cb3ac0b00ced11be491cc5c8734de','2027-01-04 01:24:31.234','41',1),
(X'8a851d5670d90ea2f7380455fcabfb02','2027-01-04 01:24:25.895',NULL,NULL),
(X'8d783182f7cdab48151bcafe624eaa56','2027-01-04 01:24:29.755',NULL,NULL),
(X'8da682a40473eee8bd904d550be8301a','2027-01-04 01:24:25.915',NULL,NULL),
(X'8ec40fd8285cf03de38d3ed67b7d471e','2027-01-04 01:24:39.451',NULL,NULL),
(X'90173f2b315070dc6d8177e37a79c1d0','2027-01-04 01:24:27.831',NULL,NULL),
(X'90b1f117ef9353809da2013a52cb92db','2027-01-04 01:24:39.611',NULL,NULL),
(X'9664705e53bdfedf38e86c5f6e54d4b7','2027-01-04 01:24:26.892','14',1),
(X'9a571ecd4d5e86907c5a5fe12324d77e','2027-01-04 01:24:39.608',NULL,NULL),
(X'9db502140ab437c5501973f279281768','2027-01-04 01:24:31.189','40',1),
(X'9e0f38827aa1bb961b8fa516c36a2c62','2027-01-04 01:24:26.120','2',1),
(X'9f38200747e762f0c3ff6b5e3320795b','2027-01-04 01:24:26.752','9',1),
(X'9f455a675b8bd2f366cccf918fa4a68a','2027-01-04 01:24:26.767','7',1),
(X'a1a3d9d3efb299b0e165d936fb0c928e','2027-01-04 01:24:26.982',NULL,NULL),
(X'a21d25334e740ac9153628f6996a5f0d','2027-01-04 01:24:25.592',NULL,NULL),
(X'a23c92378d559e1e3be1f4e0a0203784','2027-01-04 01:24:40.091','47',1),
(X'a48987d1706710c5ab0b255205f834fd','2027-01-04 01:24:34.495',NULL,NULL),
(X'a53f777cb84575e592599a328c51227b','2027-01-04 01:24:34.519',NULL,NULL),
(X'a59ddfa32dcedb79f64a2c91cf62fa87','2027-01-04 01:24:27.269',NULL,NULL),
(X'a68ef0f07fdbce5c45b2785835a5b1a1','2027-01-04 01:24:28.448',NULL,NULL),
(X'a97ae7989de72128a108cfdea012bdc8','2027-01-04 01:24:29.370',NULL,NULL),
(X'ad5fd936001da9f6a5cce4ff54c5fb5b','2027-01-04 01:24:33.454',NULL,NULL),
(X'ad7555e877dbff4c077c14e5d204d05f','2027-01-04 01:24:29.713',NULL,NULL),
(X'ae5c4ce6c5b94da92f7ac82a2fb56202','2027-01-04 01:24:26.835',NULL,NULL),
(X'ae752415f1b420e59e6ea78b4f4e098d','2027-01-04 01:24:40.103','32',1),
(X'af4fca6b1c534f3debbba10c2321bdb8','2027-01-04 01:24:29.538',NULL,NULL),
(X'b020c26fb3ca63a2c97ef35f4cfad5da','2027-01-04 01:24:25.334',NULL,NULL),
(X'b1f9ad1a2c7e5e511d77df874ded2542','2027-01-04 01:24:31.244','25',1),
(X'b22a3d72f390e4ca1eaa4ac4dd289c40','2027-01-04 01:24:34.503',NULL,NULL),
(X'b36f4615a32a969ca13b19b30846e704','2027-01-04 01:24:25.874',NULL,NULL),
(X'b398ba90eaf440f3d43cb96c7d6785be','2027-01-04 01:24:31.706',NULL,NULL),
(X'b4882b0f092a7c97e11b5e9b7d4c7c2c','2027-01-04 01:24:25.694',NULL,NULL),
(X'b5a480c2a88320242d151cb97568f370','2027-01-04 01:24:29.412',NULL,NULL),
(X'b791daa30d2221ea3012837c2075cc9c','2027-01-04 01:24:27.237',NULL,NULL),
(X'b899af309d6645941763e7a9a06ccdcb','2027-01-04 01:24:27.350',NULL,NULL),
(X'b8d9657409f70a19fdb414427144fc0f','2027-01-04 01:24:29.673',NULL,NULL),
(X'ba220868c42a160ce6dfbba9e5699601','2027-01-04 01:24:25.318',NULL,NULL),
(X'ba6626ec12ece4cdf1eb7b92c47de51d','2027-01-04 01:24:26.672','6',1),
(X'bcc6f1556a68508df07cf834ad975c47','2027-01-04 01:24:26.689',NULL,NULL),
(X'be1ebb596938237b73af8431b4dfb264','2027-01-04 01:24:27.094',NULL,NULL),
(X'bebab1d1e924c243c5a5708d6eb1b796','2027-01-04 01:24:31.288','26',1),
(X'bf341ef06808b55e555d59d154f87801','2027-01-04 01:24:31.207','24',1),
(X'c244a11a3b2b5592c223215262a4aef6','2027-01-04 01:24:26.903','15',1),
(X'c30ac389d725122b976c6f5d57bc409b','2027-01-04 01:24:31.308',NULL,NULL),
(X'c411a18bb42abe80a54e018f27d977ad','2027-01-04 01:24:34.507',NULL,NULL),
(X'c5b879a428b8b0ac153e46c7a4e08968','2027-01-04 01:24:27.544',NULL,NULL),
(X'c5d583655445a34122a81fac2f35ae9d','2027-01-04 01:24:31.394','27',1),
(X'c5f88351bf11f9c0faacc44927d7bbd9','2027-01-04 01:24:29.745',NULL,NULL),
(X'c6883afb3ac27826d056adbdd72eaf1c','2027-01-04 01:24:29.395',NULL,NULL),
(X'c7d79948466f50013c502a6f70379658','2027-01-04 01:24:40.115',NULL,NULL),
(X'cad5bb8e24a47afbab392bbdd725d670','2027-01-04 01:24:29.488',NULL,NULL),
(X'cb64d53f7c7361c42de4eecb2caa31cb','2027-01-04 01:24:34.517',NULL,NULL),
(X'cbd14e52c335bbef09e467d37202fabb','2027-01-04 01:24:31.727','29',1),
(X'cf066ef42aa52c895953d33dabcdf5b5','2027-01-04 01:24:26.352','5',1),
(X'cff7e92fb867f1452d5b41707e7e66a0','2027-01-04 01:24:34.045',NULL,NULL),
(X'd0c04d3158d70270459203ba9cfd6cd0','2027-01-04 01:24:29.785',NULL,NULL),
(X'd12202f206585848474d12685194b251','2027-01-04 01:24:26.782',NULL,NULL),
(X'd15606ab019c5cb6dffa52e413cfb2f7','2027-01-04 01:24:29.879',NULL,NULL),
(X'd17aa5885178ba6954854a8745b629af','2027-01-04 01:24:31.652',NULL,NULL),
(X'd5eb32968bdbe44173b6e6bc9fb88610','2027-01-04 01:24:25.425',NULL,NULL),
(X'd65912a9a46dbeaf7bfca87113a405fc','2027-01-04 01:24:27.528',NULL,NULL),
(X'd7adbcf70ef9a765a134c8ca95c468af','2027-01-04 01:24:27.410',NULL,NULL),
(X'd823d6be792363ede2618d6865e29b81','2027-01-04 01:24:24.419',NULL,NULL),
(X'da57d0459e38337da497c9ab5e76c492','2027-01-04 01:24:25.938',NULL,NULL),
(X'db53065fabe55c5f906ae7ba52da9231','2027-01-04 01:24:34.486',NULL,NULL),
(X'dc3f41f7162da168dc5c32ab649b4941','2027-01-04 01:24:27.298','12',1),
(X'ddac02200c8c7423e24dafaf3a698be4','2027-01-04 01:24:29.972',NULL,NULL),
(X'df894f147958576977394e14f4fe4cca','2027-01-04 01:24:29.508',NULL,NULL),
(X'dfefef9871cdcd76488e522a1c07dd64','2027-01-04 01:24:27.690',NULL,NULL),
(X'e2524c66e63b00d1eed9ae41d7d7d87e','2027-01-04 01:24:34.603',NULL,NULL),
(X'e377aed123616088b00f0ec6ec32404c','2027-01-04 01:24:26.882','13',1),
(X'e38e5d7ecf5572ef1a456ce58e3f5682','2027-01-04 01:24:29.720','22',1),
(X'e4789daaf0a25527ebf8310bb7809b72','2027-01-04 01:24:26.457',NULL,NULL),
(X'e4f4204345135c0f08f2efa3b3ccd20c','2027-01-04 01:24:34.619',NULL,NULL),
(X'e4fd8804049604c4fd584d6a44ea4ec0','2027-01-04 01:24:27.260',NULL,NULL),
(X'e6aa4df2a18ee627a5b0b3d3483fe8de','2027-01-04 01:24:27.560',NULL,NULL),
(X'e9494980379847d77be4945021c80216','2027-01-04 01:24:27.793',NULL,NULL),
(X'ed75006d3d1b1a9998596d0b4d12ee5a','2027-01-04 01:24:29.185',NULL,NULL),
(X'ed9389cfdbc3c31b7e9e48fc06e0e818','2027-01-04 01:24:26.804','8',1),
(X'ed97ea10345e5a392acfa2f77ce27a2b','2027-01-04 01:24:29.496',NULL,NULL),
(X'edacacf9cc33cd123329680252ec380a','2027-01-04 01:24:27.384',NULL,NULL),
(X'ee7da083c61bf87fbeacf2925b6073b3','2027-01-04 01:24:29.132','18',1),
(X'ee8b6e4dc43d18aa43b28696fc1acef8','2027-01-04 01:24:26.496',NULL,NULL),
(X'f14e0ea0dd05f0a106130f1742bb8a87','2027-01-04 01:24:25.622',NULL,NULL),
(X'f3b387ed261a38d238fb03e6cfdf70e1','2027-01-04 01:24:26.869','12',1),
(X'f455c423e733a29e3a2898dc67ccce16','2027-01-04 01:24:27.218','22',1),
(X'f78c2c2f4342d70790e57c929d4b50ef','2027-01-04 01:24:26.510',NULL,NULL),
(X'f7acf84a5f052e26181ce34dc5931756','2027-01-04 01:24:28.460',NULL,NULL),
(X'f90503de6772efa2a4157c15fc92e001','2027-01-04 01:24:26.381',NULL,NULL),
(X'f982260ecf9f9d3fbd551cda17be4e97','2027-01-04 01:24:26.092',NULL,NULL),
(X'f9dcada47526cece3b03db28c500ed1b','2027-01-04 01:24:29.796','23',1),
(X'fc71eaac009a4e638bc33dfdeaab483b','2027-01-04 01:24:27.367',NULL,NULL),
(X'fd2cf9a8f27b86b6312719b701249ce4','2027-01-04 01:24:26.319',NULL,NULL),
(X'fe10e8e1e744df59eb4761177bc42bb9','2027-01-04 01:24:31.417','28',1);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-04 01:24:00.000',X'7265706169726572',1,0),
(4,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',1,0),
(7,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',0,1),
(9,'2027-01-04 01:24:00.000',X'6f7574616765',0,8),
(11,'2027-01-04 01:24:00.000',X'7374657073',2,0),
(13,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',0,1),
(14,'2027-01-04 01:24:00.000',X'6465706c6f796564',1,1),
(14,'2027-01-04 01:24:00.000',X'77c3b6726b65722d31',0,3),
(16,'2027-01-04 01:24:00.000',X'6372617368696e67',0,2);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',16,'2027-01-04 01:24:34.456',NULL),
(X'637573746f6d657273',15,'2027-01-04 01:24:32.451',NULL),
(X'6465706c6f796564',14,'2027-01-04 01:24:31.454',NULL),
(X'6c696d69746564',6,'2027-01-04 01:24:27.446',NULL),
(X'6f7574616765',9,'2027-01-04 01:24:29.475',NULL),
(X'707573683a766d3a3236393236',10,'2027-01-04 01:24:29.475',NULL),
(X'7265706169726572',4,'2027-01-04 01:24:27.446',NULL),
(X'7374657073',11,'2027-01-04 01:24:30.450',NULL),
(X'77c3b6726b65722d31',1,'2027-01-04 01:24:27.446',NULL),
(X'77c3b6726b65722d31',3,'2027-01-04 01:24:26.445',NULL),
(X'77c3b6726b65722d31',4,'2027-01-04 01:24:26.445',NULL),
(X'77c3b6726b65722d31',6,'2027-01-04 01:24:27.446',NULL),
(X'77c3b6726b65722d31',7,'2027-01-04 01:24:27.446',NULL),
(X'77c3b6726b65722d31',13,'2027-01-04 01:24:30.450',NULL),
(X'77c3b6726b65722d31',14,'2027-01-04 01:24:31.454',NULL);
