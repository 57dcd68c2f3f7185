CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_eWrECQB6/oTw6CIcJLfOBcrIsuhh0Ce5DzFY9FNCHNo=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-09 22:15:20.166',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_hpHVs/dHPfPWBps/+z+pq6qkld0BKCvuSew/mpBQ/5I=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-09 22:15:20.166',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_xKe7icU3dnlCvCtdVUt+XAnLSu/nyt0XVbni1lhq3mA=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-09 22:15:20.166',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-14 02:15:06.710','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('83c38747fb20','Workers',X'225df3d6173a5e5885e2099ed9bcff65610eadbf714cf4143a6e69ef4b8ddbf2','[\"work\"]','[\"orders\"]','2027-01-09 22:15:00.384','2027-02-20 14:15:00.239',NULL,X'2da40363ab986eb944ffe69d545a31f4c6cab1b110c8b997ef96362a183e9b9e','2027-01-10 22:15:00.415',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-09 22:14:57.808',NULL,'2027-01-09 22:15:00.380',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, `is_indexed` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`), KEY `audit_log_by_queue` (`queue`,`at`), KEY `audit_log_unindexed` (`is_indexed`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=53 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-09 22:14:57.818',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL,1),
('2','2027-01-09 22:14:57.819',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL,1),
('3','2027-01-09 22:15:00.390',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a383363333837343766623230',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-20T14:15:00.239Z\"}','2bfaa675-0247-499b-8b47-4d13123e6e62',X'3132372e302e302e31',1),
('4','2027-01-09 22:15:00.419',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a383363333837343766623230',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-10T22:15:00.415Z\"}','7a0db177-8770-4866-b6a4-a5631a0d01e1',X'3132372e302e302e31',1),
('5','2027-01-09 22:15:00.559',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','d8afb523-2dbf-439f-a806-0797cfe61003',X'3132372e302e302e31',1),
('6','2027-01-09 22:15:00.865',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a636661663839326532633030306431623237313332613366',NULL,NULL,NULL,NULL,'47e80417-167e-4f07-a1d8-ec978e7c5ef8',X'3132372e302e302e31',1),
('7','2027-01-09 22:15:01.052',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'ae52e0b7-7a26-4c0c-8f99-2fe00b1dc789',X'3132372e302e302e31',1),
('8','2027-01-09 22:15:01.279',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','a9fbb7b2-a95d-4897-a73a-e7493f3ff47d',X'3132372e302e302e31',1),
('9','2027-01-09 22:15:01.315',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','e2cf7835-7b93-4663-ab1c-eae99f74282e',X'3132372e302e302e31',1),
('10','2027-01-09 22:15:01.352',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','5b2ea187-7c0f-427f-9a7a-b7083821d721',X'3132372e302e302e31',1),
('11','2027-01-09 22:15:01.382',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b4aedb14-7d92-4862-8c4e-a22675d81e0c',X'3132372e302e302e31',1),
('12','2027-01-09 22:15:01.410',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','348e3bb2-7396-4575-ac70-f67c05ca4c35',X'3132372e302e302e31',1),
('13','2027-01-09 22:15:01.985',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','5d7e99c9-41e1-46d0-8664-39f17452f81a',X'3132372e302e302e31',1),
('14','2027-01-09 22:15:02.326',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','807a4f26-3b4f-4902-841c-9879c778744c',X'3132372e302e302e31',1),
('15','2027-01-09 22:15:02.866',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','2934a935-a237-413d-bd67-5378cb17ea04',X'3132372e302e302e31',1),
('16','2027-01-09 22:15:02.900',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a61756469746564','audited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','92b94375-6b38-4265-9e12-876c0f019636',X'3132372e302e302e31',1),
('17','2027-01-09 22:15:03.033',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.delete',X'6f7065726174696f6e3a32','audited','long ago',NULL,'{\"action\":\"delete\",\"filter\":{\"queue\":\"audited\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','fd220edc-e8b2-40b8-8338-222106ad9087',X'3132372e302e302e31',1),
('18','2027-01-09 22:15:03.941',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a33','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','066e4d4f-e9e3-47c2-8521-d0f1d4f103fe',X'3132372e302e302e31',1),
('19','2027-01-09 22:15:04.116',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','83073968-c8e8-46b3-b4bd-ed219fa01c75',X'3132372e302e302e31',1),
('20','2027-01-09 22:15:04.352',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d45caaaa-d672-487b-99c0-bedeff331df8',X'3132372e302e302e31',1),
('21','2027-01-09 22:15:04.513',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-09T22:15:04.505Z\",\"heldBy\":\"key:recorded\"}','909af038-13d0-4758-ae65-7577e8ec81fd',X'3132372e302e302e31',1),
('22','2027-01-09 22:15:04.533',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-09T22:15:04.532Z\"}','2c5f39fa-c7e9-40e0-ace8-1d3c1da91551',X'3132372e302e302e31',1),
('23','2027-01-09 22:15:04.559',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e4d9c5c1-62e9-402a-b5db-ed0f0366f611',X'3132372e302e302e31',1),
('24','2027-01-09 22:15:04.609',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','dd634846-c47e-4490-8454-62cb464d818d',X'3132372e302e302e31',1),
('25','2027-01-09 22:15:04.644',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','814a4f4a-3d74-476f-aa73-15002ad6f14b',X'3132372e302e302e31',1),
('26','2027-01-09 22:15:04.710',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a64656661756c7473','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"catchUpBeyondWindow\":true,\"task\":{\"type\":\"defaults\",\"threadId\":null},\"specs\":[{\"cron\":\"0 10 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','93a30a0f-68fd-4a1a-997c-4f90a6592b49',X'3132372e302e302e31',1),
('27','2027-01-09 22:15:04.747',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-09T22:15:04.732Z\",\"taskId\":\"29\"}','5d90beeb-2f0a-4750-84e6-378352098403',X'3132372e302e302e31',1),
('28','2027-01-09 22:15:04.785',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','f9c3da4e-21d5-40f4-8d1a-722c7ec3f144',X'3132372e302e302e31',1),
('29','2027-01-09 22:15:04.805',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','f6d00c99-ef9a-4bdb-8ab3-53e78956b846',X'3132372e302e302e31',1),
('30','2027-01-09 22:15:04.824',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','82bc17e5-0c42-4355-ad95-cf43a71429f2',X'3132372e302e302e31',1),
('31','2027-01-09 22:15:06.532',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3331','outage',NULL,NULL,'{\"newIds\":[\"33\"],\"tasks\":1,\"ids\":[\"31\"]}','7c47a796-facf-4b6f-bb95-f0c0f1b252f7',X'3132372e302e302e31',1),
('32','2027-01-09 22:15:06.634',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','d891ac83-9e96-4bf2-a04f-fcc429d807bc',X'3132372e302e302e31',1),
('33','2027-01-09 22:15:06.682',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'f9f20b03-925e-4e69-a499-9fb4776dd36d',X'3132372e302e302e31',1),
('34','2027-01-09 22:15:06.735',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-14T02:15:06.710Z\"}','088993a6-7e0f-407a-b730-e0480096156f',X'3132372e302e302e31',1),
('35','2027-01-09 22:15:06.757',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','7c3f608d-7bd3-478d-8223-d20abc725b0a',X'3132372e302e302e31',1),
('36','2027-01-09 22:15:06.775',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','bc4bc1f4-3f5c-499f-8b76-99a22403bfef',X'3132372e302e302e31',1),
('37','2027-01-09 22:15:06.799',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','d22e0b68-9718-403e-82ed-25c56b8dcf79',X'3132372e302e302e31',1),
('38','2027-01-09 22:15:06.819',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','6ffa5673-0287-4f5c-a3c2-0b97734a760d',X'3132372e302e302e31',1),
('39','2027-01-09 22:15:06.841',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','48d805a2-8822-4220-a06c-96aeccf3259f',X'3132372e302e302e31',1),
('40','2027-01-09 22:15:07.344',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','5508ae00-a3a6-4799-aa19-c12222eff303',X'3132372e302e302e31',1),
('41','2027-01-09 22:15:07.488',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a34','ledger',NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','40f30c2e-9802-40a8-9d71-a29f1b6e4d88',X'3132372e302e302e31',1),
('42','2027-01-09 22:15:08.652',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4e7e92be-3eff-4229-8d0d-a34ad69d9a55',X'3132372e302e302e31',1),
('43','2027-01-09 22:15:09.029',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a35','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','dedc1f82-93a4-4a6e-acfb-a4d03350dde2',X'3132372e302e302e31',1),
('44','2027-01-09 22:15:09.482',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','7746068e-4118-4f4d-a9b1-21d0c63905b1',X'3132372e302e302e31',1),
('45','2027-01-09 22:15:09.534',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-09T22:15:09.509Z\",\"until\":null}}','b81ed565-4f15-4e0a-b8c2-9f5c21546999',X'3132372e302e302e31',1),
('46','2027-01-09 22:15:09.559',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-09T22:15:09.509Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-09T22:15:09.550Z\",\"until\":\"2027-01-10T00:15:09.550Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-09T22:15:09.509Z\",\"until\":null}}','6a29fd0f-a595-42da-9d05-dd88bb85b9e1',X'3132372e302e302e31',1),
('47','2027-01-09 22:15:09.634',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','f6a6c18d-35b5-486e-8b7e-7e2229280f49',X'3132372e302e302e31',1),
('48','2027-01-09 22:15:12.000',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a76657273696f6e73','versions',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','92ca2d80-cc26-48d9-ab68-3f42280a77ee',X'3132372e302e302e31',1),
('49','2027-01-09 22:15:12.315',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a646f63756d656e7473','documents',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','819fef57-3127-464d-a1d6-fd12230cb45d',X'3132372e302e302e31',1),
('50','2027-01-09 22:15:12.506',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'7461736b3a3536','documents',NULL,'{\"states\":{\"ENQUEUED\":1}}','{\"tasks\":1,\"ids\":[\"56\"]}','f803bca6-b796-4335-b5b6-6285abd88cf3',X'3132372e302e302e31',1),
('51','2027-01-09 22:15:12.577',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a646f63756d656e74','documents','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-09T22:15:12.561Z\",\"heldBy\":\"key:recorded\"}','8c1606d1-1a75-4590-aef2-626189893700',X'3132372e302e302e31',1),
('52','2027-01-09 22:15:12.609',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.release',X'7468726561643a646f63756d656e74','documents',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-09T22:15:12.561Z\",\"heldBy\":\"key:recorded\"}',NULL,'1e7c3663-c765-451f-bb95-8d19c72cd7a6',X'3132372e302e302e31',1);
CREATE TABLE `audit_mentions` ( `mention` varbinary(110) NOT NULL, `at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`mention`,`at`,`id`), KEY `audit_mentions_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_mentions VALUES
(X'7461736b3a3239','2027-01-09 22:15:04.747','27'),
(X'7461736b3a3331','2027-01-09 22:15:06.532','31'),
(X'7461736b3a3333','2027-01-09 22:15:06.532','31');
CREATE TABLE `audited_tasks` ( `task_id` bigint(20) NOT NULL, `operation_id` bigint(20) NOT NULL, `at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`,`operation_id`), KEY `audited_tasks_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audited_tasks VALUES
('9','2','2026-12-09 22:15:03.226');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('23','2027-01-09 22:16:04.197','{\"id\":\"23\",\"queueId\":7,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799532904132,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799532904132,\"endedAtMs\":1799532904182,\"error\":null,\"resultError\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799532904156,\"expiresAtMs\":1799536504156,\"heardAtMs\":1799532904156,\"progress\":null},\"successorId\":null,\"supersededBy\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(8,'{\"state\":\"open\",\"sinceMs\":1799532904532,\"probedAtMs\":1799532904532,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'2'),
('dead-tasks',6,'2'),
('dead-tasks',8,'1'),
('dead-tasks',10,'2'),
('dead-tasks',14,'2'),
('dead-tasks',15,'3'),
('dead-tasks',19,'1'),
('operations',1,'3'),
('operations',4,'3'),
('operations',6,'3'),
('operations',14,'3'),
('operations',15,'5'),
('queues',8,'1'),
('queues',16,'2'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',6,'2'),
('tasks',8,'1'),
('tasks',14,'2'),
('tasks',15,'4'),
('tasks',18,'2'),
('tasks',19,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'11','2','4','1','1','2027-01-09 22:15:04.004489'),
(2,0,'1','0','0','0','0','2027-01-09 22:15:01.960101'),
(3,0,'0','0','0','0','0','2027-01-09 22:15:01.960101'),
(4,0,'2','0','1','0','1','2027-01-09 22:15:03.682323'),
(5,0,'0','0','0','1','0','2027-01-09 22:15:24.723763'),
(6,0,'0','0','0','0','0','2027-01-09 22:15:03.117057'),
(7,0,'2','1','0','0','0','2027-01-09 22:15:04.305894'),
(8,0,'2','0','2','1','0','2027-01-09 22:15:04.514304'),
(9,0,'1','0','0','0','0','2027-01-09 22:15:04.748211'),
(10,0,'0','0','0','3','0','2027-01-09 22:15:06.604281'),
(12,0,'2','0','0','0','2','2027-01-09 22:15:07.320198'),
(13,0,'1','0','0','0','0','2027-01-09 22:15:07.150452'),
(14,0,'1','0','0','0','0','2027-01-09 22:15:08.622441'),
(15,0,'0','0','0','3','0','2027-01-09 22:15:08.831230'),
(15,1,'0','0','0','-1','1','2027-01-09 22:15:09.224421'),
(16,0,'1','0','0','0','0','2027-01-09 22:15:09.584232'),
(17,0,'1','1','0','0','0','2027-01-09 22:15:11.974634'),
(18,0,'3','1','1','0','1','2027-01-09 22:15:12.292583'),
(19,0,'1','0','0','1','1','2027-01-09 22:15:12.610084');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`), KEY `dead_tasks_by_key` (`queue_id`,`limit_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-09 22:15:01.660','2027-01-09 22:15:01.660','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:01.705','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('26',8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-09 22:15:04.381','2027-01-09 22:15:04.381','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:04.419','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','13',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL,NULL),
('30',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-09 22:15:06.445','2027-01-09 22:15:04.850','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:06.470',NULL,'down',X'adf02c67c84e5897','19',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('32',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-09 22:15:05.140','2027-01-09 22:15:04.908','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:05.176',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('33',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-09 22:15:06.563','2027-01-09 22:15:06.515','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'31',NULL,'2027-01-09 22:15:06.590',NULL,'down',X'adf02c67c84e5897','21',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_31_1799532904875',NULL),
('44',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-09 22:15:08.790','2027-01-09 22:15:08.790','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:08.820','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','27',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('46',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-09 22:15:09.088','2027-01-09 22:15:09.088','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'43',NULL,'2027-01-09 22:15:09.207','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','29',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_43_1799532908730',NULL),
('55',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'64656164',1,5,NULL,'2027-01-09 22:15:12.401','2027-01-09 22:15:12.401','',4225,NULL,NULL,NULL,'2027-01-09 22:15:12.452','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6a0a68dc914b7dda','38',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('58',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-09 22:15:24.669','2027-01-09 22:15:24.669','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-09 22:15:24.710','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','39',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, `kept_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'1f726f772d39','20','2027-02-08 22:15:03.765',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d37','19','2027-01-09 22:25:03.741',X'00000000000000133aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d39','20','2027-01-09 22:25:03.765',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(18,X'72656c6561736564','53','2027-01-09 22:25:12.252',X'0000000000000035f22ddd77e3f7f2cd9875e746f30e4ed04b9d3eb54b8ad430777f6d91bc96b232','1970-01-01 00:00:00.000'),
(18,X'7265706c61636564','50','2027-01-09 22:25:12.091',X'0000000000000032cdde7567a454b3756384daa0f8597217f00ab2d148d60c0db4d167de374b665e','1970-01-01 00:00:00.000'),
(18,X'73757065727365646564','52','2027-01-09 22:25:12.229',X'00000000000000344c476666741ca1ee6185916fa196e17774dadd9e058be1ad8ffdb8fe1d8378ba','1970-01-01 00:00:00.000');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('9',6,'2027-01-09 22:15:03.081'),
('39',14,'2027-01-09 22:15:07.574');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-09 22:15:04.801',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('58','2027-01-09 22:15:24.710',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-09 22:00:00','3'),
(X'32732894b100d8c8','2027-01-09 22:00:00','1'),
(X'499abd3446e4421e','2027-01-09 22:00:00','1'),
(X'6a0a68dc914b7dda','2027-01-09 22:00:00','1'),
(X'710eeb26377cdb19','2027-01-09 22:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-09 22:00:00','1'),
(X'adf02c67c84e5897','2027-01-09 22:00:00','4'),
(X'c96ac4c05b655bef','2027-01-09 22:00:00','1'),
(X'cf01883e02f652ad','2027-01-09 22:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'6a0a68dc914b7dda',X'98d3e4459782b7da10c25adf8a280682','1'),
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',15,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-09 22:15:08.768','2027-01-09 22:15:09.207','46',NULL,NULL,NULL),
(X'32732894b100d8c8',15,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-09 22:15:08.709','2027-01-09 22:15:08.709','42',NULL,NULL,NULL),
(X'499abd3446e4421e',14,NULL,'','0','0','2027-01-09 22:15:07.400','2027-01-09 22:15:07.400','39',NULL,NULL,NULL),
(X'6a0a68dc914b7dda',19,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-09 22:15:12.452','2027-01-09 22:15:12.452','55',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-09 22:15:01.705','2027-01-09 22:15:01.705','2','2027-01-09 22:15:02.857','2027-01-09 22:15:02.857','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',8,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-09 22:15:04.419','2027-01-09 22:15:04.419','26',NULL,NULL,NULL),
(X'adf02c67c84e5897',10,NULL,'down','3','1','2027-01-09 22:15:05.137','2027-01-09 22:15:06.590','33',NULL,NULL,NULL),
(X'c96ac4c05b655bef',6,NULL,'','0','0','2027-01-09 22:15:02.965','2027-01-09 22:15:02.965','9',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-09 22:15:02.081','2027-01-09 22:15:02.179','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('38','2027-01-13 22:15:07.312');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-09 22:15:01.675','2027-01-09 22:15:01.705','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-09 22:15:01.905','2027-01-09 22:15:01.928','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-09 22:15:02.044','2027-01-09 22:15:02.081','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-09 22:15:02.152','2027-01-09 22:15:02.179','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('10',1,'8',0,X'77c3b6726b65722d31','2027-01-09 22:15:03.382','2027-01-09 22:15:03.418',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('26',1,'13',0,X'77c3b6726b65722d31','2027-01-09 22:15:04.406','2027-01-09 22:15:04.419','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',8,X'c9e417c37e9db90f29c3acaccf798d09'),
('30',1,'14',0,X'6f7574616765','2027-01-09 22:15:04.928','2027-01-09 22:15:04.945',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'19',0,X'6f7574616765','2027-01-09 22:15:06.451','2027-01-09 22:15:06.470',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'15',0,X'6f7574616765','2027-01-09 22:15:04.985','2027-01-09 22:15:04.999',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'17',0,X'6f7574616765','2027-01-09 22:15:05.115','2027-01-09 22:15:05.137',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',1,'16',0,X'6f7574616765','2027-01-09 22:15:05.024','2027-01-09 22:15:05.040',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',2,'18',0,X'6f7574616765','2027-01-09 22:15:05.161','2027-01-09 22:15:05.176',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',1,'20',0,X'6f7574616765','2027-01-09 22:15:06.543','2027-01-09 22:15:06.563',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',2,'21',0,X'6f7574616765','2027-01-09 22:15:06.578','2027-01-09 22:15:06.590',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('42',1,'25',0,X'77c3b6726b65722d31','2027-01-09 22:15:08.690','2027-01-09 22:15:08.709','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('43',1,'26',0,X'77c3b6726b65722d31','2027-01-09 22:15:08.755','2027-01-09 22:15:08.768','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('44',1,'27',0,X'77c3b6726b65722d31','2027-01-09 22:15:08.809','2027-01-09 22:15:08.820','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('46',1,'29',0,X'6465706c6f796564','2027-01-09 22:15:09.180','2027-01-09 22:15:09.207','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('48',1,'30',1,X'6372617368696e67','2027-01-09 22:15:09.667','2027-01-09 22:15:10.737','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('48',2,'31',1,X'6372617368696e67','2027-01-09 22:15:10.760','2027-01-09 22:15:11.946','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('49',1,'33',0,X'77c3b6726b65722d31','2027-01-09 22:15:12.060','2027-01-09 22:15:12.113',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,18,X'ac249c5754cc9ea26989727281e05998'),
('55',1,'38',0,X'77c3b6726b65722d31','2027-01-09 22:15:12.427','2027-01-09 22:15:12.452','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',19,X'98d3e4459782b7da10c25adf8a280682'),
('58',1,'39',0,X'77c3b6726b65722d31','2027-01-09 22:15:24.686','2027-01-09 22:15:24.710','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `join_closed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-09 22:15:01.479','2027-01-09 22:15:01.479','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-09 22:15:01.611','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-09 22:15:01.540','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-09 22:15:01.883','2027-01-09 22:15:01.883','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-09 22:15:01.928',NULL,X'77c3b6726b65722d31','2027-01-09 22:15:01.905','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-09 22:15:02.022','2027-01-09 22:15:02.022','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-09 22:15:02.385',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-09 22:15:02.129','2027-01-09 22:15:02.129','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-09 22:15:02.385',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-09 22:15:02.385','2027-01-09 22:15:02.385','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-09 22:15:02.744',NULL,X'7265706169726572','2027-01-09 22:15:02.713','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,'task_5_1799532902022',NULL,NULL),
('22',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-09 22:15:03.819','2027-01-09 22:15:03.819','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-09 22:15:03.977',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('31',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-09 22:15:05.099','2027-01-09 22:15:04.875','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-09 22:15:06.515',NULL,NULL,NULL,'17','33',NULL,'down',NULL,5,NULL,NULL,0,NULL,'15',NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('34',12,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-09 22:15:06.920','2027-01-09 22:15:06.920','1',1,NULL,NULL,NULL,1,'2027-01-09 22:15:06.961',NULL,X'7374657073','2027-01-09 22:15:06.944','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499870,NULL,NULL,NULL),
('36',12,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-09 22:15:07.222','2027-01-09 22:15:07.222','1',1,NULL,NULL,NULL,1,'2027-01-09 22:15:07.262',NULL,X'7374657073','2027-01-09 22:15:07.236','23',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'37','2',NULL,NULL,499870,NULL,NULL,NULL),
('40',14,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:07.505','2027-01-09 22:15:07.505','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-09 22:15:08.526',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-09 22:15:08.505',499870,NULL,NULL,NULL),
('42',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-09 22:15:08.677','2027-01-09 22:15:08.677','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-09 22:15:09.088',NULL,NULL,NULL,'25','45','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('43',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-09 22:15:08.730','2027-01-09 22:15:08.730','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-09 22:15:09.088',NULL,NULL,NULL,'26','46','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'26',NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('45',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-09 22:15:09.088','2027-01-09 22:15:09.088','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'42',NULL,1,'2027-01-09 22:15:09.150',NULL,X'6465706c6f796564','2027-01-09 22:15:09.126','28',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,'task_42_1799532908677',NULL,NULL),
('49',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-09 22:15:12.026','2027-01-09 22:15:12.026','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-09 22:15:12.113',NULL,NULL,NULL,'33',NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,'50',NULL),
('50',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-09 22:15:12.091','2027-01-09 22:15:12.091','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-09 22:15:12.158',NULL,X'76657273696f6e73','2027-01-09 22:15:12.142','34',NULL,NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL),
('54',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'636f6d706c65746564',1,5,NULL,'2027-01-09 22:15:12.336','2027-01-09 22:15:12.336','',4230,NULL,NULL,NULL,1,'2027-01-09 22:15:12.378',NULL,X'77c3b6726b65722d31','2027-01-09 22:15:12.358','37',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499870,NULL,NULL,NULL);
CREATE TABLE `hold_events` ( `thread_key` binary(16) NOT NULL, `at` datetime(3) NOT NULL, `dead_task_id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `actor` varbinary(420) NOT NULL, `reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`thread_key`,`at`,`dead_task_id`,`step`), KEY `hold_events_by_age` (`queue_id`,`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO hold_events VALUES
(X'98d3e4459782b7da10c25adf8a280682','2027-01-09 22:15:12.561','0',3,19,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL),
(X'98d3e4459782b7da10c25adf8a280682','2027-01-09 22:15:12.598','0',4,19,X'6b65793a7265636f72646564',NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09','2027-01-09 22:15:04.419','26',3,8,X'73797374656d','Task 26 died.',NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb','2027-01-09 22:15:04.505','0',3,8,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL);
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-10 22:15:03.790',X'5cb90e7305a752de8ddaac85c6d0cfef27582bcd9b386bc428482a57035169cee9a7eb70c1bc56316748567be593dc06ada5f39145143172bdcf53cc1684e68a4cbd12890b4f86be8f906dcbe2f50208e6594f0155d21afadb63008cdf63b5897b9edbe788dfbbc4c2eea6406cacca233997c245a1976d2cc21eef7c213a495199f261459b4fb90426836d2b11224cced6a23de01f4b26cd381a74040c89cfac6a50cd3e6f03810132b20681382aefadb735fd955c2b6a149720ccba7ac95b26e0aa5cd1e823548edf9a3f97fc0e3b9fc05347b19e3984297231fe09a33b20573878a5aa69766c8945991eb00fb248d840a8b1df47c08c48a7c7270fc2fc5be6a9935447ebce10646b1506590cee35eacb95f83d5175808765f1dcb00cdd2831a8de3a57e9543d6c7e77b0dbfb060bfce0d65db7');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'c288427f7439ab9843def8b8b5883d4cdaa6ed9488a3183b42db3950d931e17e');
CREATE TABLE `join_counts` ( `join_id` bigint(20) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `removed` bigint(20) NOT NULL, `in_dlq` bigint(20) NOT NULL, `deleted_dead` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`join_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_counts VALUES
('2',0,'1','1','0','0','0','0');
CREATE TABLE `join_tasks` ( `join_id` bigint(20) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_tasks VALUES
('1','34'),
('2','36'),
('2','37');
CREATE TABLE `joins` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_id` int(10) unsigned NOT NULL, `name` varbinary(400) DEFAULT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL, `wait_for_dead` tinyint(4) NOT NULL, `final_queue_id` int(10) unsigned NOT NULL, `final_task` text NOT NULL, `final_payload` mediumtext NOT NULL, `returns_count` bigint(20) unsigned NOT NULL DEFAULT 0, `created_at` datetime(3) NOT NULL, `closed_at` datetime(3) DEFAULT NULL, `task_id` bigint(20) DEFAULT NULL, `counts` varchar(200) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `needs_completion` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `joins_by_state` (`state`,`id`), KEY `joins_by_end` (`queue_id`,`closed_at`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO joins VALUES
('1',12,X'656e646564','closed',1,13,'{\"type\":\"ended\"}','','0','2027-01-09 22:15:06.916','2027-01-09 22:15:07.148','35','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}',1),
('2',12,X'67726f776e','open',1,13,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-09 22:15:07.220',NULL,NULL,NULL,1);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-09 22:15:00.823');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, `place` bigint(20) NOT NULL DEFAULT 0, `fills` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_in_ring` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`place`,`lane`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(7,X'74656e616e742d31',5,'2027-01-09 22:15:04.299','0',X'','0','1842721694003200','0'),
(16,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-09 22:15:09.579','0',X'6e6f6e65','1799540109550','1842721699409920','0');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=40 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000c','10','12',1,X'77c3b6726b65722d31','2027-01-09 22:15:03.583','2027-01-09 23:15:03.583',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000018','12','24',7,X'77c3b6726b65722d31','2027-01-09 22:15:04.270','2027-01-09 23:15:04.270',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','9','11',1,X'77c3b6726b65722d31','2027-01-09 22:15:03.470','2027-01-09 23:15:03.505','{\"done\":0.5}','2027-01-09 22:15:03.510',NULL,3600000,NULL,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c','35','51',18,X'77c3b6726b65722d31','2027-01-09 22:15:12.203','2027-01-09 23:15:12.203',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','32','48',17,X'6372617368696e67','2027-01-09 22:15:11.962','2027-01-09 23:15:11.962',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=77 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(62,'1764800000000','IndexTypes1764800000000'),
(63,'1764801000000','NameQueuesInMarkers1764801000000'),
(64,'1764802000000','KeepMissedWork1764802000000'),
(65,'1764803000000','RaiseFloor1764803000000'),
(66,'1764804000000','CompleteOldRows1764804000000'),
(67,'1764805000000','PlaceLanes1764805000000'),
(68,'1764806000000','SupersedeTasks1764806000000'),
(69,'1764807000000','IndexAuditLog1764807000000'),
(70,'1764808000000','TrackUnfinishedWork1764808000000'),
(71,'1764809000000','DropUnreadParts1764809000000'),
(72,'1764810000000','MergeToldAlerts1764810000000'),
(73,'1764811000000','IndexDeadKeys1764811000000'),
(74,'1764812000000','CreateThreadHistory1764812000000'),
(75,'1764813000000','CreatePayloads1764813000000'),
(76,'1764814000000','CreateAuditMentions1764814000000');
CREATE TABLE `missing_commits` ( `mark` binary(16) NOT NULL, `committed_at` datetime(3) NOT NULL, `changed_at` datetime(3) NOT NULL, PRIMARY KEY (`mark`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO missing_commits VALUES
(X'43d26bd0d611a5fcde1db9a51f7e782c','2027-01-09 22:15:24.723','2027-01-09 22:15:24.820');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('5',1,X'0000000000000000',1,1,'45'),
('5',2,X'162d05f926383cec',1,1,'46'),
('5',30,X'162d05f926383cec',0,0,'3'),
('5',30,X'32732894b100d8c8',0,0,'1'),
('5',31,X'162d05f926383cec',0,0,'2'),
('5',31,X'32732894b100d8c8',0,0,'1'),
('5',33,X'0000000000000000',0,2,'0');
CREATE TABLE `operation_creations` ( `id` tinyint(4) NOT NULL, `count` bigint(20) unsigned NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO operation_creations VALUES
(1,'3');
CREATE TABLE `operation_queues` ( `operation_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, PRIMARY KEY (`operation_id`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_queues VALUES
('1',4,'repairs'),
('3',1,'orders'),
('4',14,'ledger'),
('5',15,'deployed');
CREATE TABLE `operation_tasks` ( `operation_id` bigint(20) NOT NULL, `place` int(10) unsigned NOT NULL, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_id` varbinary(255) DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_group` binary(8) DEFAULT NULL, `outcome` tinyint(3) unsigned NOT NULL, `code` tinyint(3) unsigned DEFAULT NULL, `new_id` bigint(20) DEFAULT NULL, `new_group` binary(8) DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, `previous` text DEFAULT NULL, PRIMARY KEY (`operation_id`,`place`), KEY `operation_tasks_by_outcome` (`operation_id`,`outcome`,`place`), KEY `operation_tasks_by_task` (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_tasks VALUES
('1',1,'5',4,X'7265706169726564','2027-01-09 22:15:02.081',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-09 22:15:02.179',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('3',1,'22',1,X'63616e63656c6c6564','2027-01-09 22:15:03.819',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('4',1,'39',14,NULL,'2027-01-09 22:15:07.368',NULL,6,NULL,NULL,NULL,NULL,NULL),
('5',1,'42',15,NULL,'2027-01-09 22:15:08.709',X'32732894b100d8c8',3,NULL,'45',NULL,NULL,NULL),
('5',2,'43',15,NULL,'2027-01-09 22:15:08.768',X'162d05f926383cec',4,NULL,'46',X'162d05f926383cec',NULL,NULL),
('5',3,'44',15,NULL,'2027-01-09 22:15:08.820',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=6 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-09 22:15:02.385','2027-01-09 22:15:02.264','2027-01-09 22:15:02.549',NULL,'{}'),
('3','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-09 22:15:03.898','2027-01-09 22:15:04.061','2027-01-09 22:15:04.061','{}'),
('4','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-09 22:15:07.439','2027-01-09 22:15:07.706','2027-01-09 22:15:07.706','{\"queuePatterns\":[\"*\"]}'),
('5','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-09 22:15:09.088','2027-01-09 22:15:08.981',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$e6ZTKkxPCW9iAHdjMLVgRA$WCfeqbZzhzFxDm5sqxd3bOBrleaHQ13m8ua3nzVW7hs','admin','2027-01-09 22:14:57.804',1,'[\"*\"]',1,NULL,NULL,'2027-01-09 22:15:00.855',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$+iIfnRG1w+/KxMiGR/BJNw$PQxumbOoXCAq7YYgPsKKU0b2ZvshJraTYcfnhH75sdw','viewer','2027-01-09 22:15:00.552',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(16,X'4b756e64652fc3bc20f09fa7b5','2027-01-09 22:15:09.550','2027-01-10 00:15:09.550',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-09 22:15:09.509','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `payloads` ( `id` bigint(20) NOT NULL, `payload` mediumtext NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO payloads VALUES
('54','{\"type\":\"completed\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('55','{\"type\":\"dead\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('57','{\"type\":\"waiting\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 7fw/H6uTVAk80Op2EKFDqucM+Dg=','vm:28705',1,'0','2027-01-09 22:14:57.819',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'4fe0f883b22fb6a17a1f1e5b23feec3f59ed431f33d3a719e396db93be53a5cd','AFlGFb_mZ1Dqvk8jv6NNvEmye643NuqmwO9sxr20oPI','wHX9HTCfBKNuGPeUadyfJ5laL7sGfnEz88aegGSa9CE','rtxMQHPjjHKWdpAzIzOT4LHhnBlpQwt99uBsoZzXgN8',X'2f717565756573','2027-01-09 22:25:01.191');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(11,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_NHfJUpke9w1A3jPHajpb+tDSDrOHIsbGN2R8LUoHG+o=','whsec_ujUBhYd0n+LlKZjdEae4b0Ljai1KaKg+Z1RuqMesalw=','2027-01-10 22:15:06.666',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, `keeps_dead_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=20 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-09 22:15:01.277','2027-01-09 22:15:01.277',NULL,0,0,0,'2592000000'),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-09 22:15:01.313','2027-01-09 22:15:01.983','2027-01-09 22:15:01.983',0,0,0,'2592000000'),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:01.346','2027-01-09 22:15:01.346',NULL,0,0,0,'2592000000'),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:01.381','2027-01-09 22:15:01.381',NULL,0,0,0,'2592000000'),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:01.409','2027-01-09 22:15:01.409',NULL,0,0,0,'2592000000'),
(6,'audited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:02.899','2027-01-09 22:15:02.899',NULL,0,0,0,'2592000000'),
(7,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:04.112','2027-01-09 22:15:04.112',NULL,1,0,0,'2592000000'),
(8,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:04.349','2027-01-09 22:15:04.349',NULL,1,0,0,'2592000000'),
(9,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:04.557','2027-01-09 22:15:04.557',NULL,0,0,0,'2592000000'),
(10,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:04.822','2027-01-09 22:15:04.822',NULL,0,0,0,'2592000000'),
(11,'pushed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,2,'2027-01-09 22:15:06.632','2027-01-09 22:15:06.678',NULL,0,0,0,'2592000000'),
(12,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:06.818','2027-01-09 22:15:06.818',NULL,0,0,0,'2592000000'),
(13,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:06.840','2027-01-09 22:15:06.840',NULL,0,0,0,'2592000000'),
(14,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:07.334','2027-01-09 22:15:07.334',NULL,0,0,0,'2592000000'),
(15,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:08.649','2027-01-09 22:15:08.649',NULL,0,0,0,'2592000000'),
(16,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:09.481','2027-01-09 22:15:09.481',NULL,1,2,2,'2592000000'),
(17,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:09.633','2027-01-09 22:15:09.633',NULL,0,0,0,'2592000000'),
(18,'versions','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:11.999','2027-01-09 22:15:11.999',NULL,0,0,0,'2592000000'),
(19,'documents','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-09 22:15:12.314','2027-01-09 22:15:12.314',NULL,0,0,0,'2592000000');
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(7,X'',1.9998680555555555,'2027-01-09 22:15:04.270',NULL,'2',NULL),
(16,X'',0,'2027-01-09 22:15:09.595',NULL,'0',NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-09 22:15:01.611','{\"streak\":{\"count\":2,\"sinceMs\":1799532901705},\"latest\":[{\"taskId\":\"10\",\"atMs\":1799532903418},{\"taskId\":\"2\",\"atMs\":1799532901705}],\"errors\":[{\"taskId\":\"10\",\"atMs\":1799532903418,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799532903418,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"10\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799532901705,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799532901705,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"2\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(2,NULL,NULL,NULL,'2027-01-09 22:15:07.480'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799532901928},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799532901928}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799532901928,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799532901928,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"3\"]],\"unkeptDeaths\":1,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799532901928,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-09 22:15:07.480'),
(4,'2027-01-09 22:15:02.744','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799532902179},{\"taskId\":\"5\",\"atMs\":1799532902081}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799532902179,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799532902081,\"minutes\":[[29992215,2]],\"keys\":[[\"\",2,\"6\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(5,NULL,NULL,NULL,'2027-01-09 22:15:07.480'),
(6,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799532902965},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799532902965}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(7,'2027-01-09 22:15:04.182',NULL,NULL,'2027-01-09 22:15:07.480'),
(8,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799532904419},\"latest\":[{\"taskId\":\"26\",\"atMs\":1799532904419}],\"errors\":[{\"taskId\":\"26\",\"atMs\":1799532904419,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799532904419,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"26\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(9,NULL,NULL,NULL,'2027-01-09 22:15:07.480'),
(10,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799532904945},\"latest\":[{\"taskId\":\"33\",\"atMs\":1799532906590},{\"taskId\":\"33\",\"atMs\":1799532906563},{\"taskId\":\"30\",\"atMs\":1799532906470},{\"taskId\":\"32\",\"atMs\":1799532905176},{\"taskId\":\"31\",\"atMs\":1799532905137},{\"taskId\":\"32\",\"atMs\":1799532905040},{\"taskId\":\"31\",\"atMs\":1799532904999},{\"taskId\":\"30\",\"atMs\":1799532904945}],\"errors\":[{\"taskId\":\"33\",\"atMs\":1799532906590,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799532904945,\"minutes\":[[29992215,8]],\"keys\":[[\"\",8,\"33\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(11,NULL,NULL,NULL,'2027-01-09 22:15:07.480'),
(12,'2027-01-09 22:15:07.262',NULL,NULL,'2027-01-09 22:15:07.480'),
(13,NULL,NULL,NULL,'2027-01-09 22:15:07.480'),
(14,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799532907400},\"latest\":[{\"taskId\":\"39\",\"atMs\":1799532907400}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-09 22:15:07.480'),
(15,'2027-01-09 22:15:09.150','{\"streak\":{\"count\":1,\"sinceMs\":1799532909207},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799532909207},{\"taskId\":\"44\",\"atMs\":1799532908820},{\"taskId\":\"43\",\"atMs\":1799532908768},{\"taskId\":\"42\",\"atMs\":1799532908709}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799532909207,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799532908768,\"minutes\":[[29992215,3]],\"keys\":[[\"\",3,\"46\"]],\"unkeptDeaths\":0,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"42\",\"atMs\":1799532908709,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799532908709,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"42\"]],\"unkeptDeaths\":0,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(17,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799532910737},\"latest\":[{\"taskId\":\"48\",\"atMs\":1799532911946},{\"taskId\":\"48\",\"atMs\":1799532910737}],\"errors\":[{\"taskId\":\"48\",\"atMs\":1799532911946,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799532910737,\"minutes\":[[29992215,2]],\"keys\":[[\"\",2,\"48\"]],\"unkeptDeaths\":0,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL),
(18,'2027-01-09 22:15:12.158','{\"streak\":null,\"latest\":[{\"taskId\":\"49\",\"atMs\":1799532912113}],\"errors\":[{\"taskId\":\"49\",\"atMs\":1799532912113,\"key\":\"21449bc56359d634\",\"group\":\"0ea4e4aabf758b69\",\"count\":1,\"firstAtMs\":1799532912113,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"49\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(19,'2027-01-09 22:15:12.378','{\"streak\":{\"count\":1,\"sinceMs\":1799532912452},\"latest\":[{\"taskId\":\"55\",\"atMs\":1799532912452}],\"errors\":[{\"taskId\":\"55\",\"atMs\":1799532912452,\"key\":\"c7ee9ef30861065e\",\"group\":\"6a0a68dc914b7dda\",\"count\":1,\"firstAtMs\":1799532912452,\"minutes\":[[29992215,1]],\"keys\":[[\"\",1,\"55\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-09 22:15:04.732','1',1,'29');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `catches_up_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',9,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-10 00:00:00.000','2027-01-10 00:00:00.000','0',NULL,NULL,'2027-01-09 22:15:04.607','2027-01-09 22:15:04.607',NULL),
(2,'nightly',9,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-10 01:30:00.000','2027-01-10 01:30:00.000','1','29',NULL,'2027-01-09 22:15:04.640','2027-01-09 22:15:04.640',NULL),
(3,'defaults',9,'{\"specs\":[{\"cron\":\"0 10 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"task\":{\"type\":\"defaults\",\"threadId\":null}}','null',4,0,NULL,1,'2027-01-10 10:00:00.000','2027-01-10 10:00:00.000','0',NULL,NULL,'2027-01-09 22:15:04.704','2027-01-09 22:15:04.704','3600000');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, `payloads_from` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764813000000','2027-01-09 22:14:57.630');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'cfaf892e2c000d1b27132a3f84e85d216a8b43a33026b406a37be41648e4d05f',X'61646d696e','2027-01-09 22:15:00.862','2027-01-09 22:15:00.862','2027-01-10 22:15:00.862',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, `unrecorded_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'5e0f2a7c66c43569e4d6b2719ec45069','2027-01-09 22:14:59.016',NULL);
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-09 22:15:01.084',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-09 22:15:00.582',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-09 22:15:00.901',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-09 22:15:00.901',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-09 22:15:00.582',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-09 20:15:24.812','2027-01-09 21:15:24.812',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-09 22:15:00',44,5,19,14,'20','3','8',1,20,3,2,1,0,0,0,0,0,0,0,0,0,0,0,0,20,4,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 2x13 1x14 2x15 2x17 3x20 1x21 3x23 4x25 1x26 1x28 1x52 1x61 1x78 2x116 1x328','1x11 1x12 2x13 1x14 1x15 3x17 4x20 1x21 2x23 3x27 2x31 2x37 1x71',1,1),
(0,10,'2027-01-09 22:15:10',13,3,5,2,'24','5','8',0,7,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,1,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 2x18 1x19 2x22 1x26 1x34 1x38 1x51 1x92','1x16 1x20 2x25 1x27 1x53 1x1070 1x1186',0,0),
(0,10,'2027-01-09 22:15:20',0,0,0,0,'24','5','8',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(0,300,'2027-01-09 22:15:00',57,8,24,16,'24','5','8',1,27,7,2,1,0,0,0,0,0,0,0,0,0,0,0,0,25,5,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x6 2x13 2x14 2x15 2x17 2x18 4x20 1x21 5x23 4x25 2x26 1x28 1x34 1x38 2x52 1x61 1x78 1x92 2x116 1x328','1x11 1x12 2x13 1x14 1x15 4x17 5x20 1x21 2x23 2x25 4x27 2x31 2x37 1x53 1x71 1x1070 1x1186',1,1),
(1,10,'2027-01-09 22:15:00',14,1,2,1,'9','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15 1x17 1x20 1x26 1x61','1x30 1x36 1x71',0,0),
(1,10,'2027-01-09 22:15:10',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,10,'2027-01-09 22:15:20',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-09 22:15:00',14,1,2,1,'9','2','1',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15 1x17 1x20 1x26 1x61','1x30 1x36 1x71',0,0),
(2,10,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-09 22:15:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-09 22:15:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x22','1x23',0,0),
(3,300,'2027-01-09 22:15:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x22','1x23',0,0),
(4,10,'2027-01-09 22:15:00',5,1,2,2,'2','0','0',0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x23 1x328','1x27 1x31 1x37',0,0),
(4,10,'2027-01-09 22:15:10',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,10,'2027-01-09 22:15:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-09 22:15:00',5,1,2,2,'2','0','0',0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x23 1x328','1x27 1x31 1x37',0,0),
(6,10,'2027-01-09 22:15:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19','1x21',0,0),
(6,300,'2027-01-09 22:15:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19','1x21',0,0),
(7,10,'2027-01-09 22:15:00',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24 1x52','1x26',0,0),
(7,10,'2027-01-09 22:15:10',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,10,'2027-01-09 22:15:20',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-09 22:15:00',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24 1x52','1x26',0,0),
(8,10,'2027-01-09 22:15:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','1x13',0,0),
(8,10,'2027-01-09 22:15:10',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-09 22:15:20',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-09 22:15:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','1x13',0,0),
(9,10,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-09 22:15:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-09 22:15:00',4,0,8,4,'0','0','3',1,4,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 1x15 1x16 1x21 1x28 1x78 2x116','1x12 1x14 1x15 2x17 2x20 1x22',0,0),
(10,10,'2027-01-09 22:15:10',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-09 22:15:20',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,300,'2027-01-09 22:15:00',4,0,8,4,'0','0','3',1,4,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 1x15 1x16 1x21 1x28 1x78 2x116','1x12 1x14 1x15 2x17 2x20 1x22',0,0),
(12,10,'2027-01-09 22:15:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x24','1x17 1x26',0,0),
(12,10,'2027-01-09 22:15:10',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,10,'2027-01-09 22:15:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-09 22:15:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x24','1x17 1x26',0,0),
(13,10,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-09 22:15:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,300,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-09 22:15:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x19',1,1),
(14,10,'2027-01-09 22:15:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,300,'2027-01-09 22:15:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13','1x19',1,1),
(15,10,'2027-01-09 22:15:00',3,0,3,3,'0','0','3',0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13 1x19 1x25','1x11 1x13 1x19',0,0),
(15,10,'2027-01-09 22:15:10',2,1,1,1,'0','0','2',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x38 1x92','1x24 1x27',0,0),
(15,10,'2027-01-09 22:15:20',0,0,0,0,'0','0','2',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-09 22:15:00',5,1,4,4,'0','0','2',0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x13 1x19 1x25 1x38 1x92','1x11 1x13 1x19 1x24 1x27',0,0),
(16,10,'2027-01-09 22:15:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,300,'2027-01-09 22:15:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,10,'2027-01-09 22:15:10',1,0,2,0,'0','1','0',0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x18 1x22','1x1070 1x1186',0,0),
(17,10,'2027-01-09 22:15:20',0,0,0,0,'0','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,300,'2027-01-09 22:15:00',1,0,2,0,'0','1','0',0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x18 1x22','1x1070 1x1186',0,0),
(18,10,'2027-01-09 22:15:10',5,1,1,0,'2','1','0',0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x19 1x34 1x51','1x16 1x53',0,0),
(18,10,'2027-01-09 22:15:20',0,0,0,0,'2','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(18,300,'2027-01-09 22:15:00',5,1,1,0,'2','1','0',0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x19 1x34 1x51','1x16 1x53',0,0),
(19,10,'2027-01-09 22:15:10',4,1,1,1,'1','0','1',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x22 1x26','1x20 1x25',0,0),
(19,10,'2027-01-09 22:15:20',0,0,0,0,'1','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(19,300,'2027-01-09 22:15:00',4,1,1,1,'1','0','1',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x22 1x26','1x20 1x25',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','48','2027-01-09 22:15:11.967');
CREATE TABLE `task_events` ( `id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) NOT NULL, `type` varbinary(400) DEFAULT NULL, `at` datetime(3) NOT NULL, `actor` varbinary(420) DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `kept_from` datetime(3) DEFAULT NULL, `enqueued_at` datetime(3) DEFAULT NULL, `priority` tinyint(3) unsigned DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `tags` text DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`,`step`), KEY `task_events_by_age` (`queue_id`,`kept_from`), KEY `task_events_by_thread` (`thread_key`,`at`,`id`,`step`,`queue_id`,`kind`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_events VALUES
('2',0,1,1,X'a9eb9e67047d4908b767e46925e8377a',X'636861726765','2027-01-09 22:15:01.705',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:01.660',5,NULL,NULL,NULL,NULL,NULL),
('3',0,3,3,X'9866b3a21fef1730f935fb797560d1f2',NULL,'2027-01-09 22:15:01.928',X'73797374656d','Attempt 1 of 5 failed.','4',NULL,'2027-01-09 22:15:01.883',5,NULL,NULL,NULL,NULL,NULL),
('5',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-09 22:15:02.081',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:02.022',5,NULL,NULL,NULL,NULL,NULL),
('5',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-09 22:15:02.385',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','7',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('6',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-09 22:15:02.179',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:02.129',5,NULL,NULL,NULL,NULL,NULL),
('6',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-09 22:15:02.385',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','8',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('22',0,5,1,X'efe829fd8db91a4256e8c6db1e0ad776',X'6f62736f6c657465','2027-01-09 22:15:03.977',X'6b65793a7265636f72646564',NULL,NULL,NULL,'2027-01-09 22:15:03.819',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('26',0,1,8,X'c9e417c37e9db90f29c3acaccf798d09',NULL,'2027-01-09 22:15:04.419',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:04.381',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('30',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'637265617465','2027-01-09 22:15:06.470',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-09 22:15:04.850',5,NULL,NULL,NULL,NULL,NULL),
('31',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-09 22:15:05.137',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-09 22:15:04.875',5,NULL,NULL,NULL,NULL,NULL),
('31',1,10,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-09 22:15:06.515',X'6b65793a7265636f72646564',NULL,'33',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('32',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'73686970','2027-01-09 22:15:05.176',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-09 22:15:04.908',5,NULL,NULL,NULL,NULL,NULL),
('33',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-09 22:15:06.590',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-09 22:15:06.515',5,NULL,NULL,NULL,NULL,'31'),
('49',0,6,18,X'ac249c5754cc9ea26989727281e05998',NULL,'2027-01-09 22:15:12.113',X'73797374656d',NULL,'50',NULL,'2027-01-09 22:15:12.026',5,NULL,NULL,NULL,NULL,NULL),
('55',0,1,19,X'98d3e4459782b7da10c25adf8a280682',X'64656164','2027-01-09 22:15:12.452',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:12.401',5,NULL,NULL,NULL,NULL,NULL),
('56',0,8,19,X'98d3e4459782b7da10c25adf8a280682',X'64656c65746564','2027-01-09 22:15:12.496',X'6b65793a7265636f72646564',NULL,NULL,'2027-01-09 22:15:12.496','2027-01-09 22:15:12.474',5,NULL,NULL,NULL,NULL,NULL),
('58',0,1,5,X'f9d9d25db101abaeb58068769d09a3c8',NULL,'2027-01-09 22:15:24.710',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-09 22:15:24.669',5,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('11','{\"lines\":[{\"at\":\"2027-01-09T22:15:03.537Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','21'),
(X'6575','22'),
(X'6575','26'),
(X'6772c3b6c39f65','21');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `released` tinyint(4) NOT NULL DEFAULT 0, `passes_place` tinyint(4) NOT NULL DEFAULT 0, `outdated_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=59 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-09 22:15:01.928',2,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:01.928','2027-01-09 22:15:01.928','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-09T22:15:01.928Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799532901883',NULL,0,0,NULL),
('8','2027-01-09 22:15:02.385',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-09 22:15:02.385','2027-01-09 22:15:02.385','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799532902129',NULL,0,0,NULL),
('10','2027-01-09 23:15:03.418',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-09 23:15:03.418','2027-01-09 22:15:03.365','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('11',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-09 22:15:03.444','2027-01-09 22:15:03.444','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('12',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-09 22:15:03.563','2027-01-09 22:15:03.563','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-09 22:15:03.610','2027-01-09 22:15:03.610','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('14',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-09 22:15:03.628','2027-01-09 22:15:03.628','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('15','2027-01-09 22:15:03.642',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-09 22:15:03.642','2027-01-09 22:15:03.642','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('16',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-09 22:15:03.656','2027-01-09 22:15:03.656','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('17',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-09 22:15:03.676','2027-01-09 22:15:03.676','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('18',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-10 00:15:03.699','2027-01-09 22:15:03.699','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('19','2027-01-09 22:15:03.741',1,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:03.741','2027-01-09 22:15:03.741','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('20','2027-01-09 22:15:03.765',1,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:03.765','2027-01-09 22:15:03.765','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('21','2027-01-09 22:15:03.791',1,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:03.791','2027-01-09 22:15:03.791','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('24',NULL,7,NULL,NULL,NULL,1,5,NULL,'2027-01-09 22:15:04.218','2027-01-09 22:15:04.218','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('25','2027-01-09 22:15:04.300',7,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:04.300','2027-01-09 22:15:04.300','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('27',NULL,8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-09 22:15:04.461','2027-01-09 22:15:04.461','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('28',NULL,8,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-09 22:15:04.478','2027-01-09 22:15:04.478','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('29','2027-01-09 22:15:04.739',9,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-09 22:15:04.739','2027-01-09 22:15:04.739','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-09T22:15:04.732Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('35','2027-01-09 22:15:07.136',13,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-09 22:15:07.136','2027-01-09 22:15:07.136','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799532906916}',NULL,0,NULL,NULL,0,0,NULL),
('37','2027-01-09 22:15:07.279',12,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:07.279','2027-01-09 22:15:07.279','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'36','2',NULL,NULL,0,NULL,NULL,0,0,NULL),
('38','2027-01-09 22:15:07.312',12,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-09 22:15:07.312','2027-01-09 22:15:07.312','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-13 22:15:07.312',0,NULL,NULL,0,0,NULL),
('41','2027-01-09 22:15:08.616',14,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:08.616','2027-01-09 22:15:08.616','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('47','2027-01-09 22:15:09.580',16,NULL,NULL,NULL,0,5,NULL,'2027-01-09 22:15:09.580','2027-01-09 22:15:09.580','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('48',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-09 22:15:11.948','2027-01-09 22:15:09.649','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL,NULL,0,0,NULL),
('51',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,1,5,NULL,'2027-01-09 22:15:12.184','2027-01-09 22:15:12.184','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,'52',0,1,NULL),
('52',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,0,5,NULL,'2027-01-09 22:15:12.229','2027-01-09 22:15:12.229','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('53','2027-01-09 22:15:12.252',18,X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',NULL,0,5,NULL,'2027-01-09 22:15:12.252','2027-01-09 22:15:12.252','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,1,0,NULL),
('57','2027-01-09 22:15:12.525',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'77616974696e67',0,5,NULL,'2027-01-09 22:15:12.525','2027-01-09 22:15:12.525','',4228,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,8,'task 26 died: HTTP_503',X'73797374656d','2027-01-09 22:15:04.419',NULL,'26',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,8,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-09 22:15:04.505',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'15',2,'2027-01-09 22:15:03.656','2027-01-09 22:15:03.642','2',0,NULL,NULL),
(X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',0,'57',1,'2027-01-09 22:15:12.525','2027-01-09 22:15:12.525','2',0,NULL,NULL),
(X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',0,'53',1,'2027-01-09 22:15:12.252','2027-01-09 22:15:12.251','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'10',2,'2027-01-09 22:15:03.365','2027-01-09 22:15:03.365','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'11',4,'2027-01-09 22:15:03.676','2027-01-09 22:15:03.444','4',0,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',0,'51',2,'2027-01-09 22:15:12.229','2027-01-09 22:15:12.184','2',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'48',1,'2027-01-09 22:15:09.649','2027-01-09 22:15:09.649','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'29',1,'2027-01-09 22:15:04.739','2027-01-09 22:15:04.739','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'27',1,'2027-01-09 22:15:04.461','2027-01-09 22:15:04.461','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-09 22:15:02.385','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'38',1,'2027-01-09 22:15:07.312','2027-01-09 22:15:07.312','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'28',1,'2027-01-09 22:15:04.478','2027-01-09 22:15:04.478','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, `queue_ids` varchar(255) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'013b5f61b14582de9786d59af0fd9319','2027-01-09 22:15:20.360',NULL,NULL,''),
(X'01651c4e0ebbdb84c5a949e4ea0bec9b','2027-01-09 22:15:23.878',NULL,NULL,''),
(X'01f0705b4cbcd15a2ad3f43bdae5bd4b','2027-01-09 22:15:04.118',NULL,NULL,NULL),
(X'02cd95aa22dae242eedaf99159bd7a35','2027-01-09 22:15:04.748',NULL,NULL,'9'),
(X'03551741a517b07495dc9a29c672578d','2027-01-09 22:15:12.434','38',1,''),
(X'03ad1ca2025c05b8a4035c22de1b1f75','2027-01-09 22:15:04.968',NULL,NULL,'10'),
(X'04556264e19c89e858200aebba570dbe','2027-01-09 22:15:11.290',NULL,NULL,''),
(X'060e11c5a710a13ee2f541982c19334b','2027-01-09 22:15:12.128',NULL,NULL,'18'),
(X'06f8868690e85a41485d84834cc46337','2027-01-09 22:15:09.135','28',1,''),
(X'08fca71f8f0f7bd0809d617c5489969c','2027-01-09 22:15:03.432',NULL,NULL,'1'),
(X'095dae0c4c33836d6e4c802386d17f86','2027-01-09 22:15:06.760',NULL,NULL,NULL),
(X'0c08eb703bf3abaf9f13d00dd874f296','2027-01-09 22:15:05.121','17',1,''),
(X'0d18503e11be1bcad61e63ad54221fe4','2027-01-09 22:15:04.069',NULL,NULL,''),
(X'0f50d2dffc323ba44a09529fc8958efe','2027-01-09 22:15:09.224',NULL,NULL,''),
(X'10f227a108f874c0c13a5e7231b8380c','2027-01-09 22:15:02.978',NULL,NULL,''),
(X'12ac615e9c02c7010bb638bace4f2b1f','2027-01-09 22:15:06.850',NULL,NULL,NULL),
(X'1308eca2c3c1a9dc810d3fa6a3a5dfea','2027-01-09 22:15:12.298',NULL,NULL,''),
(X'169cda22ea82571103aa05dd59bb20b2','2027-01-09 22:15:07.240','23',1,''),
(X'1804c660932524e8b0ecbc6c571bba9b','2027-01-09 22:15:03.681','17',1,''),
(X'18276cc201397d8b298e626ba7c5b066','2027-01-09 22:15:24.671','58',1,'5'),
(X'1a47ddf58d9b929bde27fa40d216fb42','2027-01-09 22:15:04.164','11',1,''),
(X'1a7fe6075769833c58de416e500f12ae','2027-01-09 22:15:03.039',NULL,NULL,NULL),
(X'1aa9e7d66be7311ef15e56aaa38db9e2','2027-01-09 22:15:12.001',NULL,NULL,NULL),
(X'1c5c47ff582da6f05f497c5aeabc5b34','2027-01-09 22:15:08.944',NULL,NULL,''),
(X'1c764bfbc7130b32250dbef0ad9df8ee','2027-01-09 22:15:05.163','18',1,''),
(X'1c850ad98bf6c9b121ba0d697ab8d3ef','2027-01-09 22:15:02.766',NULL,NULL,'4'),
(X'1d7f58f798362e1d54095c7a3e50f55c','2027-01-09 22:15:07.694',NULL,NULL,''),
(X'1d8531044cfd0483b93856b0a33873e5','2027-01-09 22:15:04.222','24',1,'7'),
(X'1f462af94abbc529c6946324ec34aff1','2027-01-09 22:15:08.813','27',1,''),
(X'202a5c9ed22a7a6b355e2c8862a287bc','2027-01-09 22:15:09.334',NULL,NULL,''),
(X'20a38b49451e511e4cd839766fca3ab2','2027-01-09 22:15:03.658','16',1,''),
(X'234ea1fef644f9c41831216c6b1460c7','2027-01-09 22:15:08.760','26',1,''),
(X'235636c8650266d78f2259e031e89d63','2027-01-09 22:15:07.320',NULL,NULL,'12'),
(X'27d26441067c399c7641381934b8b899','2027-01-09 22:15:01.412',NULL,NULL,NULL),
(X'28bc57b34f85a3027dd246b42f0b3754','2027-01-09 22:15:08.698','25',1,''),
(X'28f4e0bf66d1019f6bd7bc85ef86b178','2027-01-09 22:15:02.277',NULL,NULL,''),
(X'2904136a4d589dff84dcec4e0850d828','2027-01-09 22:15:12.295',NULL,NULL,'18'),
(X'293b80747eefdf945392aef7aa9414be','2027-01-09 22:15:03.630','14',1,''),
(X'2964fe2fba1aff9e69e17fefdc8dd8ad','2027-01-09 22:15:04.561',NULL,NULL,NULL),
(X'29b4fcd0888d7d9592e9aa87e0e0367c','2027-01-09 22:15:03.924',NULL,NULL,''),
(X'2aae1c8a2961e3b74d0a42b6a2a86ddb','2027-01-09 22:15:04.853','30',1,'10'),
(X'2ab53d00df5677b4e90ee8f6962d28be','2027-01-09 22:15:04.534',NULL,NULL,NULL),
(X'2af2bd1fc085159371d90b63b0d49746','2027-01-09 22:15:06.458','19',1,''),
(X'2b306374ceff74bb9ffca2a8144ab3a6','2027-01-09 22:15:05.149',NULL,NULL,'10'),
(X'2b92f59ce6e729288bcb4e22354b5ef1','2027-01-09 22:15:07.283',NULL,NULL,''),
(X'2bd3972ae2004a9bc123c440a199c23b','2027-01-09 22:15:03.391','8',1,''),
(X'2c23f1260744b4dbd56ac266d789689f','2027-01-09 22:15:12.476','56',1,'19'),
(X'2c6b350962798c5d4a8eb5b263e315c6','2027-01-09 22:15:09.534',NULL,NULL,'16'),
(X'2f06fcd68e5a5d59501994ca381babf1','2027-01-09 22:15:06.948','22',1,''),
(X'2f127a23e02e7f2033c39998de7ca811','2027-01-09 22:15:09.224',NULL,NULL,''),
(X'2f424bbad24f88a21cea1b21858ad266','2027-01-09 22:15:04.354',NULL,NULL,NULL),
(X'2ff1d542626f4d492d2252d8772c4800','2027-01-09 22:15:05.123',NULL,NULL,''),
(X'309f36bd1c31554655fa73bfc56095bf','2027-01-09 22:15:18.901',NULL,NULL,''),
(X'3186b3ff9207331407ff9f4fafdc0bc6','2027-01-09 22:15:04.387',NULL,NULL,'8'),
(X'33abc374c5bff38e6220af9159ee0d16','2027-01-09 22:15:04.336',NULL,NULL,''),
(X'345c2e11d32af9ec3876b0903e45af06','2027-01-09 22:15:01.651',NULL,NULL,''),
(X'35816f81b9686a83950299c90ec671f0','2027-01-09 22:15:12.363','37',1,''),
(X'3602d44bebcef8d40918d41c3655d340','2027-01-09 22:15:03.238',NULL,NULL,''),
(X'36886970a7224fb8bcb687fec57f3776','2027-01-09 22:15:08.899',NULL,NULL,''),
(X'38c7da7a880992e8dc3b31e362c3f2ff','2027-01-09 22:15:06.567',NULL,NULL,'10'),
(X'39c25c9e87ea7cf971808f1558d058ac','2027-01-09 22:15:03.827',NULL,NULL,'1'),
(X'3a5866b74dba4cf341baabe80f3780c4','2027-01-09 22:15:03.645','15',1,'1'),
(X'3adf7a928c6fc43aff06e1ec3786b8b9','2027-01-09 22:15:18.900',NULL,NULL,''),
(X'3afb5b458d66f2186b49bc56987076d4','2027-01-09 22:15:20.139',NULL,NULL,''),
(X'3b91848364c33e45709d1e062daa9a51','2027-01-09 22:15:06.604',NULL,NULL,''),
(X'3c145785c8d5bd75e385cbaa760c488a','2027-01-09 22:15:00.419',NULL,NULL,NULL),
(X'3cd7993e52407b61da17e7fa6ca72654','2027-01-09 22:15:07.709',NULL,NULL,''),
(X'426a79a62a726938f66bb73aa3b8b3cd','2027-01-09 22:15:09.033',NULL,NULL,NULL),
(X'43d26bd0d611a5fcde1db9a51f7e782c','2027-01-09 22:15:24.723',NULL,NULL,''),
(X'43e24825bd6cc6433ce97c80c9d0ffd4','2027-01-09 22:15:18.913',NULL,NULL,''),
(X'44c08cc26a9cf6b6999ab63bf2ab1412','2027-01-09 22:15:12.101',NULL,NULL,''),
(X'4507a3b9535878aa719c1acab200f27c','2027-01-09 22:15:01.192',NULL,NULL,NULL),
(X'456ad33953ad4b82ec846a9913f109da','2027-01-09 22:15:04.134',NULL,NULL,'7'),
(X'464713259b801efcd798fcf3a6eabb28','2027-01-09 22:15:06.964',NULL,NULL,''),
(X'46e94329b51aaf8c51062af0b5c343f3','2027-01-09 22:15:00.559',NULL,NULL,NULL),
(X'47aea4a47d6dc1405ad85f1025c10b39','2027-01-09 22:15:09.310',NULL,NULL,''),
(X'47b5899c2a092f7d72d41c2f478fc81b','2027-01-09 22:15:07.346',NULL,NULL,NULL),
(X'4876fdc5507935ff044f116bfdb91927','2027-01-09 22:15:09.183','29',1,''),
(X'49849110d474e3dcebf84ffa810d5c13','2027-01-09 22:15:12.610',NULL,NULL,'19'),
(X'4d02acc1bcec89e85596c1dc44ee6652','2027-01-09 22:14:58.817',NULL,NULL,NULL),
(X'4d8a1532fb3042121e600934b624ce5b','2027-01-09 22:15:03.746',NULL,NULL,'1'),
(X'4ee9a7cff230a5f88f82fb9547cce33c','2027-01-09 22:15:07.226',NULL,NULL,'12'),
(X'4f148de3e6466eda14c18b95c92ea7e7','2027-01-09 22:15:08.654',NULL,NULL,NULL),
(X'4fdc2f863ba10d6098d940851f883868','2027-01-09 22:15:03.590','10',1,''),
(X'52b67d1410ecaca319cbda9e76c35049','2027-01-09 22:15:07.491',NULL,NULL,NULL),
(X'5477edafe27ae837498af0753607b45f','2027-01-09 22:15:01.286',NULL,NULL,NULL),
(X'57270a025c17ee45b9941a0003e37367','2027-01-09 22:15:04.005',NULL,NULL,''),
(X'5ad3d993ea63e409dbafc739be47f8a0','2027-01-09 22:15:03.114',NULL,NULL,''),
(X'5b3fe12732241c74fd33eeeacf903761','2027-01-09 22:15:06.533',NULL,NULL,'10'),
(X'5b4ed1ab3baaf0a8b54a19a9ce487376','2027-01-09 22:15:06.132',NULL,NULL,''),
(X'5c2345812f5f4d732797acb38c5e5a41','2027-01-09 22:15:04.204',NULL,NULL,''),
(X'5c97f2de09e2e96988215da2ade0350f','2027-01-09 22:15:02.159',NULL,NULL,''),
(X'5f978bb512ea7428ae08eee4b2523e9a','2027-01-09 22:15:06.550','20',1,''),
(X'615d6bf065422af83eeb19edb9d3e03d','2027-01-09 22:15:07.373',NULL,NULL,'14'),
(X'6212a2d7f5ece87430ac777a2852e846','2027-01-09 22:15:06.489',NULL,NULL,''),
(X'623dc6bccc2e3e7d20c2722d4b06ae12','2027-01-09 22:15:00.871',NULL,NULL,NULL),
(X'6257135951c5ae138eee3ba828591d28','2027-01-09 22:15:03.373','10',1,'1'),
(X'637890d7dca1017f7e65408a8e266950','2027-01-09 22:15:00.390',NULL,NULL,NULL),
(X'6388add31f183c3e058404812e233f14','2027-01-09 22:15:04.613',NULL,NULL,NULL),
(X'639898f33545c57eb60c31caaa9d86df','2027-01-09 22:15:11.956',NULL,NULL,'17'),
(X'64b76dbf6249c3c1bef0266aba97ec5c','2027-01-09 22:15:12.207','35',1,''),
(X'65fb8ac8c34b6b542a67f284c690f55b','2027-01-09 22:15:08.774',NULL,NULL,''),
(X'677c2a6cad1c1bc3b5d9451fb59bf12f','2027-01-09 22:15:04.878','31',1,''),
(X'6846a071b30363019d4cb1de3f831a0d','2027-01-09 22:15:01.886','3',1,'3'),
(X'6ce7672505e6f556a4907faf45cd9777','2027-01-09 22:15:01.354',NULL,NULL,NULL),
(X'6d3796267725a9303ffc29f3bcae4286','2027-01-09 22:15:02.558',NULL,NULL,''),
(X'7021f8f6acc1fe748b1b406ec1eb8b3e','2027-01-09 22:15:10.752',NULL,NULL,'17'),
(X'74f296c9fa26de332be39c9a9c486f2c','2027-01-09 22:15:04.806',NULL,NULL,NULL),
(X'77640d065f90b165438da5d0bd5d5761','2027-01-09 22:15:02.204',NULL,NULL,''),
(X'786ae76894058885982bf0b62b12c747','2027-01-09 22:15:11.974','32',1,''),
(X'7ac5b3aaf884c0a9b8a195ce23c1747c','2027-01-09 22:15:12.144','34',1,''),
(X'7b45be179d79447484b6876d93f0fcd9','2027-01-09 22:15:06.824',NULL,NULL,NULL),
(X'7cd94abe0f607e97d4d7b26814d28ca5','2027-01-09 22:15:03.512',NULL,NULL,''),
(X'7dea59176d96097e08d9e4ad2ec8b7d0','2027-01-09 22:15:01.086',NULL,NULL,NULL),
(X'7f036eb1f575a1b43f8560009f55ffcb','2027-01-09 22:15:12.527','57',1,'19'),
(X'7f51b4bd60ee2abcea705c4658a20817','2027-01-09 22:15:09.583','47',1,'16'),
(X'822e14984e669a9d301f9123fca46255','2027-01-09 22:15:12.578',NULL,NULL,''),
(X'844e3db2935724ea9c3bd02a6047c49e','2027-01-09 22:15:13.292',NULL,NULL,''),
(X'848038240b4f894a28e3c5f85124c363','2027-01-09 22:15:08.720',NULL,NULL,''),
(X'84dccf873e5909471655fee416f1bb69','2027-01-09 22:15:02.950','7',1,''),
(X'86addf7096fcb6bc10caadb305d34b6f','2027-01-09 22:15:03.703','18',1,''),
(X'86b76c55688af87f61c8fd0d64afeff8','2027-01-09 22:15:02.026','5',1,'4'),
(X'8755b7af102ec789dbe742d12b22731a','2027-01-09 22:15:12.040',NULL,NULL,'18'),
(X'88c38c3202cd8f497e942fd17ebaed8f','2027-01-09 22:15:04.987','15',1,''),
(X'88e343485972f4bcfcafa6deb2e6c4e3','2027-01-09 22:15:09.483',NULL,NULL,NULL),
(X'897a5d38e06019b55d940e85f6006619','2027-01-09 22:15:00.589',NULL,NULL,NULL),
(X'8b586d9830d499a8c6b40eb64c86de2c','2027-01-09 22:15:03.810',NULL,NULL,'1'),
(X'8baaacf420af7f82225cf136478d5a93','2027-01-09 22:15:04.282','12',1,''),
(X'8c6f67a2b8bf014779aabbbf904643e5','2027-01-09 22:15:07.595',NULL,NULL,''),
(X'8cdf0d8bf7dd07a12f7c6e165415e359','2027-01-09 22:15:09.170',NULL,NULL,''),
(X'8e977a22b95acf2f0e0f26fb279f985d','2027-01-09 22:15:06.581','21',1,''),
(X'8f484a757404dfdd93ab613cd4a964f1','2027-01-09 22:15:02.111',NULL,NULL,''),
(X'8f81b1d4559bb8f4dbc9eee45e9c8a02','2027-01-09 22:15:06.682',NULL,NULL,NULL),
(X'8fac07b653bd5458a0a917b132bc8517','2027-01-09 22:15:12.316',NULL,NULL,NULL),
(X'90a37c23a8cb6afb5ab5f519ada8fea4','2027-01-09 22:15:07.289',NULL,NULL,'12'),
(X'926403e500edd2ce4fb4f9f326a934f2','2027-01-09 22:15:04.409','13',1,''),
(X'92bbcd3e174b2740e67d4f45bcc142ee','2027-01-09 22:15:05.009',NULL,NULL,'10'),
(X'94893cc7382649c22e0b3c753e37bce3','2027-01-09 22:15:12.273','36',1,''),
(X'95faade8d660ff6abac220906b3cfc9b','2027-01-09 22:15:04.463','27',1,''),
(X'962eaba60081f263c9bb9c9ff1390016','2027-01-09 22:15:10.167',NULL,NULL,''),
(X'98d6db096ad3cd471e448f7511c7e479','2027-01-09 22:15:06.637',NULL,NULL,NULL),
(X'9a484fd67aee5a18bbe29aac0b62e947','2027-01-09 22:15:02.333',NULL,NULL,NULL),
(X'9b2197afc3c7b640777be4fa8c2b3325','2027-01-09 22:15:03.896',NULL,NULL,''),
(X'9d013f0038f0772785c2f900c58f1748','2027-01-09 22:15:02.724','6',1,''),
(X'9da419c213a6c20f2e48e8c492c6df46','2027-01-09 22:15:12.507',NULL,NULL,''),
(X'9dbb6e42aae3923cce8977e9b3b15606','2027-01-09 22:15:05.191',NULL,NULL,'10'),
(X'9f055f7bca2ff3322ebb865b743ee4f0','2027-01-09 22:15:09.116',NULL,NULL,'15'),
(X'a07b471e8e93c75e341cc424862765b3','2027-01-09 22:15:01.989',NULL,NULL,NULL),
(X'a115ccec6fc8702141e95280c725efe8','2027-01-09 22:15:08.886',NULL,NULL,''),
(X'a18c6d02d72039eb28f555cd12cbb66d','2027-01-09 22:15:09.651','48',1,'17'),
(X'a3b9dde205e73c6e32197ecaf61fdc46','2027-01-09 22:15:02.055','4',1,''),
(X'a7a4090fae144646ec2aef74c0b0e50f','2027-01-09 22:15:08.732','43',1,'15'),
(X'a9a20c80593f2a9379c53829ca55821e','2027-01-09 22:15:03.546',NULL,NULL,''),
(X'aacd52cccdb40a8f9e6d76cbd7529574','2027-01-09 22:15:09.611',NULL,NULL,''),
(X'ab61d09423c9c76205b5cd023de5c5c8','2027-01-09 22:15:05.050',NULL,NULL,'10'),
(X'ac1598fc2e526a5a408da2b5f77919a1','2027-01-09 22:15:12.408','55',1,'19'),
(X'ac2eaa931b50acaab19764d7e87f4c61','2027-01-09 22:15:12.190',NULL,NULL,'18'),
(X'ada549a8e9d5772c2cd62ae2ad17e733','2027-01-09 22:15:04.931','14',1,''),
(X'ae6ae2a0f4413f9377a863a2d0d5c76a','2027-01-09 22:15:12.255',NULL,NULL,'18'),
(X'aee3491cf7641f4750bb13f54a70dd30','2027-01-09 22:15:03.570','12',1,'1'),
(X'af755cfa4c5a7066566a28d36bc28b7c','2027-01-09 22:15:12.340','54',1,'19'),
(X'b084e6127f0f0bbacd28ec0eb63011ab','2027-01-09 22:15:06.935',NULL,NULL,'12'),
(X'b16c29aff41a0c960bf5ba8fd2e99e73','2027-01-09 22:15:07.518',NULL,NULL,'14'),
(X'b335b2406d48cb92ffc755c0ab1c1a96','2027-01-09 22:15:13.863',NULL,NULL,''),
(X'b339e8e4112e0ab39d9f08f1d744b2c5','2027-01-09 22:15:04.714',NULL,NULL,NULL),
(X'b4262a10884de9b257da2654f523fcf8','2027-01-09 22:15:03.770',NULL,NULL,'1'),
(X'b472f72a5f547dd88432285a0804bec9','2027-01-09 22:15:06.805',NULL,NULL,NULL),
(X'b4bb3fdde2c3be7fdb256487a13eb81b','2027-01-09 22:15:03.273',NULL,NULL,''),
(X'b65934647e7a4315461863366bc2c714','2027-01-09 22:15:03.480','9',1,''),
(X'b95832b86fa5506233deb78ed6788fe3','2027-01-09 22:15:01.553','1',1,''),
(X'bab4cc35f9bdea07d09c2cf01c40f5bb','2027-01-09 22:15:04.282',NULL,NULL,''),
(X'be164d5fa20aca09716f6395c51ec42f','2027-01-09 22:15:10.764','31',1,''),
(X'bf72ca62682adce14dc0ea59cf377d14','2027-01-09 22:15:03.141',NULL,NULL,''),
(X'bf890a814e454eb48e887d028829d35b','2027-01-09 22:15:04.649',NULL,NULL,NULL),
(X'c01585a581ee47517240380afc731b0d','2027-01-09 22:14:57.819',NULL,NULL,NULL),
(X'c09957f0893db38eb25ba5902586adbb','2027-01-09 22:15:24.692','39',1,''),
(X'c2234246748314aa29918b3baa6c794c','2027-01-09 22:15:08.280',NULL,NULL,''),
(X'c27216c7f6c7483f2583e53625449e36','2027-01-09 22:15:03.614','13',1,''),
(X'c27f7ee07a57f5d423fa92f8cd54658c','2027-01-09 22:15:04.913','32',1,''),
(X'c2996ec14bed9e873aeee7ba1024bc36','2027-01-09 22:15:07.409',NULL,NULL,''),
(X'c323f3884580633802aa3154038fb9c9','2027-01-09 22:15:02.881',NULL,NULL,NULL),
(X'c44336eab8b929ae74303121faa09cfd','2027-01-09 22:15:02.123',NULL,NULL,''),
(X'c7432acba8c1c88495d0373607d23bd0','2027-01-09 22:15:09.165',NULL,NULL,''),
(X'c83e3e4d0b820680b1b5223abfa2d4c7','2027-01-09 22:15:05.277',NULL,NULL,''),
(X'cba3a0df22021186323489b1aeda6f35','2027-01-09 22:15:02.928','9',1,'6'),
(X'cbe3ae8a51c599fef335fa7e0d8f93d2','2027-01-09 22:15:01.863',NULL,NULL,''),
(X'cc4094d0c7a94ad9fcc80b4b74220310','2027-01-09 22:15:01.663','2',1,'1'),
(X'cd129f6ebb2857add5903e4b8c1c6e35','2027-01-09 22:15:08.792','44',1,'15'),
(X'cd213636045d5b822af328cbf3c9e5cb','2027-01-09 22:15:09.560',NULL,NULL,'16'),
(X'ceaff471e403a3df7c73ba139fe61580','2027-01-09 22:15:09.287',NULL,NULL,''),
(X'd129f4b3ee4fc4a9c1cd3fd5eefdd150','2027-01-09 22:15:12.162',NULL,NULL,''),
(X'd18ad5649f7d72481a4143c1a792bc12','2027-01-09 22:15:06.776',NULL,NULL,NULL),
(X'd1c842a0ceda2fd4f260116c8b073118','2027-01-09 22:15:01.960',NULL,NULL,'2'),
(X'd25c1102ab561cb2dfcd29a5b8f4140e','2027-01-09 22:15:08.536',NULL,NULL,''),
(X'd479466d229f8764292366e9d8821420','2027-01-09 22:15:01.913','3',1,''),
(X'd5c08ff18f969fa8a2af1a22c913728c','2027-01-09 22:15:02.904',NULL,NULL,NULL),
(X'd6af08d09dce2955caa868ca3357949c','2027-01-09 22:15:01.052',NULL,NULL,NULL),
(X'd6d214bcbc0b4d93da2d3c785ed2c2b8','2027-01-09 22:15:08.855',NULL,NULL,''),
(X'd9219fb48bccd440a302a533c54a8e6e','2027-01-09 22:15:03.945',NULL,NULL,NULL),
(X'da532fe135eb440ae7aa0c341f93bbf4','2027-01-09 22:15:04.480','28',1,'8'),
(X'db2d3863c905d5d55005e3b78d37ed07','2027-01-09 22:14:59.019',NULL,NULL,''),
(X'db6e0dc5b56096cee697caa5b50e2a6b','2027-01-09 22:15:08.956',NULL,NULL,''),
(X'dc8a9a4dc76aeae0ba2acae7c67794df','2027-01-09 22:15:18.852',NULL,NULL,''),
(X'e13ea79455a09cb14b949ab1752f8da6','2027-01-09 22:15:09.669','30',1,''),
(X'e173c3cb4126dc9a4c31a55438cb2e87','2027-01-09 22:15:00.385',NULL,NULL,''),
(X'e30b0ababb3b482860a34fa24ce6a7db','2027-01-09 22:15:01.684','2',1,''),
(X'e386ebeefebb12a750ef420365e0c39b','2027-01-09 22:15:07.384','24',1,''),
(X'e64d3d7834a28ff7c2b3ab32d810bd3a','2027-01-09 22:15:20.380',NULL,NULL,''),
(X'e6b3456281a736443f09a8ad058804f0','2027-01-09 22:15:04.826',NULL,NULL,NULL),
(X'e728638959d2e11a05d8f8b1ba2ef664','2027-01-09 22:15:01.384',NULL,NULL,NULL),
(X'e768f07361fc344f8a4e923cb99dda47','2027-01-09 22:15:05.027','16',1,''),
(X'e7df14315bf2e801011d9ad63621c5d1','2027-01-09 22:15:07.140',NULL,NULL,''),
(X'e94b0bcb2f417960bd3705a03aab75cb','2027-01-09 22:15:10.292',NULL,NULL,''),
(X'e95ed47cb684aae2bca2fb1cf1137af4','2027-01-09 22:15:20.370',NULL,NULL,''),
(X'e9eb35afe599f3ff7da3fe0d7eb51f46','2027-01-09 22:15:07.536',NULL,NULL,''),
(X'ea27ab073099671ba38c43d6a16df9a2','2027-01-09 22:15:03.450','11',1,'1'),
(X'eab46f9c907a538dcde28b2dac908d75','2027-01-09 22:15:12.062','33',1,''),
(X'eab68f3908757f32518e5fbc5b3b583f','2027-01-09 22:15:08.622','41',1,'14'),
(X'ec47f01171be859c29c3ea068b7b94ee','2027-01-09 22:15:10.431',NULL,NULL,''),
(X'eccf7b08500cbba55d01b969aea004e4','2027-01-09 22:15:02.802',NULL,NULL,''),
(X'ed5ff378f7eb4f708f5e712bde41954b','2027-01-09 22:15:02.132','6',1,'4'),
(X'edb72324362cf22a3c98516d7cd72308','2027-01-09 22:15:08.679','42',1,'15'),
(X'efce65848c2b360c348f62ac03abcef3','2027-01-09 22:15:12.386',NULL,NULL,''),
(X'f1a52d1663bface1a0dbc648d5a8b702','2027-01-09 22:15:00.905',NULL,NULL,NULL),
(X'f22b6f34616452e72c405390c3589e0f','2027-01-09 22:15:01.498','1',1,'1'),
(X'f30fa3bd5b03c1d67ffb4ffa776ae831','2027-01-09 22:15:09.635',NULL,NULL,NULL),
(X'f44e43c5ab4bd61ef46dc1158038c9ac','2027-01-09 22:15:07.150',NULL,NULL,'13'),
(X'f4b91653dc83016567a2ac4ca87e76ce','2027-01-09 22:15:08.831',NULL,NULL,''),
(X'f4e12559d314625b5947cde1c0b11589','2027-01-09 22:15:06.736',NULL,NULL,NULL),
(X'f5c613f923681214ef5627ad2d06a6bb','2027-01-09 22:15:13.164',NULL,NULL,''),
(X'f6b112c96fe13a235080b62ac0f2db39','2027-01-09 22:15:04.514',NULL,NULL,''),
(X'f78888073c07e4f8eca39529123e1918','2027-01-09 22:15:12.462',NULL,NULL,''),
(X'f7c67c4ddea4ea4055c9323b8bf1a78d','2027-01-09 22:15:00.827',NULL,NULL,NULL),
(X'f8566003303413a6de1bbd19a535e10a','2027-01-09 22:15:04.785',NULL,NULL,NULL),
(X'f8c0e2f4a7b88fe815e2ac4b8cc85a44','2027-01-09 22:15:13.893',NULL,NULL,''),
(X'f8cd9920f126cfdf55b09d5a1d6639bf','2027-01-09 22:15:03.121',NULL,NULL,''),
(X'f8f83c830e8ac6092184e44de21a73f5','2027-01-09 22:15:02.423',NULL,NULL,'4'),
(X'f937242cfbd13d84af39feefdc635576','2027-01-09 22:15:04.306',NULL,NULL,'7'),
(X'f94e0ecf4117b972d9fee3b15e6e76e5','2027-01-09 22:15:10.436',NULL,NULL,''),
(X'fc540e20e235fca1c90ac00535f62ae5','2027-01-09 22:15:02.158','5',1,''),
(X'fd3574a7f4d3ff5323eb9527c07ac139','2027-01-09 22:15:12.235',NULL,NULL,''),
(X'fe4af6d646f8777ea898c77646804d2c','2027-01-09 22:15:10.445',NULL,NULL,''),
(X'fe73dde47d1adb371f241f4d8ceaf03c','2027-01-09 22:15:04.444',NULL,NULL,''),
(X'fe85bbf1c01e4d13f717bedc2ae0919e','2027-01-09 22:15:01.317',NULL,NULL,NULL),
(X'ff213e085b93724d13d6ace3e992e2ba','2027-01-09 22:15:10.171',NULL,NULL,'');
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-09 22:15:00.000',X'7265706169726572',1,0),
(4,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,1),
(7,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',1,0),
(8,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,1),
(10,'2027-01-09 22:15:00.000',X'6f7574616765',0,8),
(12,'2027-01-09 22:15:00.000',X'7374657073',2,0),
(14,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,1),
(15,'2027-01-09 22:15:00.000',X'6465706c6f796564',1,1),
(15,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,3),
(17,'2027-01-09 22:15:00.000',X'6372617368696e67',0,2),
(18,'2027-01-09 22:15:00.000',X'76657273696f6e73',1,0),
(18,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',0,1),
(19,'2027-01-09 22:15:00.000',X'77c3b6726b65722d31',1,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',17,'2027-01-09 22:15:12.296',NULL),
(X'637573746f6d657273',16,'2027-01-09 22:15:10.289',NULL),
(X'6465706c6f796564',15,'2027-01-09 22:15:09.283',NULL),
(X'6c696d69746564',7,'2027-01-09 22:15:05.276',NULL),
(X'6f7574616765',10,'2027-01-09 22:15:07.280',NULL),
(X'707573683a766d3a3137363230',11,'2027-01-09 22:15:07.280',NULL),
(X'7265706169726572',4,'2027-01-09 22:15:03.270',NULL),
(X'7374657073',12,'2027-01-09 22:15:07.280',NULL),
(X'76657273696f6e73',18,'2027-01-09 22:15:12.296',NULL),
(X'77c3b6726b65722d31',1,'2027-01-09 22:15:04.270',NULL),
(X'77c3b6726b65722d31',3,'2027-01-09 22:15:02.269',NULL),
(X'77c3b6726b65722d31',4,'2027-01-09 22:15:02.269',NULL),
(X'77c3b6726b65722d31',6,'2027-01-09 22:15:03.270',NULL),
(X'77c3b6726b65722d31',7,'2027-01-09 22:15:05.276',NULL),
(X'77c3b6726b65722d31',8,'2027-01-09 22:15:05.276',NULL),
(X'77c3b6726b65722d31',14,'2027-01-09 22:15:08.277',NULL),
(X'77c3b6726b65722d31',15,'2027-01-09 22:15:09.283',NULL),
(X'77c3b6726b65722d31',18,'2027-01-09 22:15:12.296',NULL),
(X'77c3b6726b65722d31',19,'2027-01-09 22:15:13.292',NULL);
