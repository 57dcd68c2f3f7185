CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_ZKvzhPi4puZabCRDzpeDWV/pEOEhVqL55fvy3rMpBm4=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 02:26:23.584',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_9DvHCaNJ/Y1qjH/YVJBSv44ViWWzE0DYS7UnIBJhTUU=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 02:26:23.584',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_sxovQTU5i6zsw7PSBvCb7QfNqfOd5Uo3frKy5qzIEKs=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 02:26:23.584',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-14 06:26:13.194','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('620034ca6cd2','Workers',X'b4ad9477526ca1fec9e701efc5eabaa502ed24b423d7a4563c0c5bc46ba91c85','[\"work\"]','[\"orders\"]','2027-01-10 02:26:03.936','2027-02-20 18:26:03.665',NULL,X'874a320dba24f9f038fe639641b583d3333ae6d3f80a9bd4db69e2fd7a2eda28','2027-01-11 02:26:03.982',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-10 02:25:59.565',NULL,'2027-01-10 02:26:03.930',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, `is_indexed` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`), KEY `audit_log_by_queue` (`queue`,`at`), KEY `audit_log_unindexed` (`is_indexed`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=53 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-10 02:25:59.578',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL,1),
('2','2027-01-10 02:25:59.578',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL,1),
('3','2027-01-10 02:26:03.947',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a363230303334636136636432',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-20T18:26:03.665Z\"}','3b531732-01ed-4cc3-944c-7bf0c1c7fa07',X'3132372e302e302e31',1),
('4','2027-01-10 02:26:03.996',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a363230303334636136636432',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-11T02:26:03.982Z\"}','c9cdedf1-3025-418f-8d83-696be96871ec',X'3132372e302e302e31',1),
('5','2027-01-10 02:26:04.297',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','30b37cb6-5d52-4e67-83f0-00b892a7708a',X'3132372e302e302e31',1),
('6','2027-01-10 02:26:04.692',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a316564313937663539363637363430356636613332353435',NULL,NULL,NULL,NULL,'e8e62d04-085e-4ef8-b307-2f864bd46a9d',X'3132372e302e302e31',1),
('7','2027-01-10 02:26:04.947',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'0bdb5d49-4100-47ec-b70f-e9e6b4930734',X'3132372e302e302e31',1),
('8','2027-01-10 02:26:05.351',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','90f38476-7ffe-400c-b727-8d774fa49434',X'3132372e302e302e31',1),
('9','2027-01-10 02:26:05.426',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','ff5e3dc3-f356-450b-89b5-a11e73338b34',X'3132372e302e302e31',1),
('10','2027-01-10 02:26:05.479',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c4a21335-09ad-48a9-8e9e-dea78794dde9',X'3132372e302e302e31',1),
('11','2027-01-10 02:26:05.513',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','0507ea8b-92aa-4335-9c0f-7466f512ad25',X'3132372e302e302e31',1),
('12','2027-01-10 02:26:05.542',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','113ec4ea-f816-41c0-8ebf-5cb6cc1749b8',X'3132372e302e302e31',1),
('13','2027-01-10 02:26:06.645',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0c2fe28d-22ae-4aef-bdd7-62eb289151f9',X'3132372e302e302e31',1),
('14','2027-01-10 02:26:07.101',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','654026ae-5e59-498a-82bc-514efc6cd4a2',X'3132372e302e302e31',1),
('15','2027-01-10 02:26:07.884',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','a0cb4f9a-6442-45c3-8100-4b29a83330ca',X'3132372e302e302e31',1),
('16','2027-01-10 02:26:07.928',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a61756469746564','audited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ef1993ac-c7a3-4e5c-91e7-93e9eb6021c1',X'3132372e302e302e31',1),
('17','2027-01-10 02:26:08.134',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.delete',X'6f7065726174696f6e3a32','audited','long ago',NULL,'{\"action\":\"delete\",\"filter\":{\"queue\":\"audited\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','aa703524-d9a5-4880-b385-d01a24759a34',X'3132372e302e302e31',1),
('18','2027-01-10 02:26:09.336',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a33','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','764c46fd-c657-4c53-a54c-76951db4f58f',X'3132372e302e302e31',1),
('19','2027-01-10 02:26:09.719',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','daf78f46-32ab-4a38-a015-be1f13d55933',X'3132372e302e302e31',1),
('20','2027-01-10 02:26:10.088',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','1dec1fbf-e8b5-4ccd-8172-8f079c0c410d',X'3132372e302e302e31',1),
('21','2027-01-10 02:26:10.384',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T02:26:10.364Z\",\"heldBy\":\"key:recorded\"}','aaea91fc-8c4c-4806-81aa-1803db4ca619',X'3132372e302e302e31',1),
('22','2027-01-10 02:26:10.416',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-10T02:26:10.411Z\"}','daa05fbd-67ef-4162-8ff2-35b3b1881768',X'3132372e302e302e31',1),
('23','2027-01-10 02:26:10.466',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','bcfa262f-8724-4d2e-aa88-9f54dd7e5e09',X'3132372e302e302e31',1),
('24','2027-01-10 02:26:10.555',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','b2bd48a2-80a6-4914-ba7b-f72f1b9c5908',X'3132372e302e302e31',1),
('25','2027-01-10 02:26:10.640',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','1e8f6c78-134c-4950-8ad6-0f1dda6a55b1',X'3132372e302e302e31',1),
('26','2027-01-10 02:26:10.785',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a64656661756c7473','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"catchUpBeyondWindow\":true,\"task\":{\"type\":\"defaults\",\"threadId\":null},\"specs\":[{\"cron\":\"0 14 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','af1bb30e-90ee-4520-a760-0b7d9fa5f6b6',X'3132372e302e302e31',1),
('27','2027-01-10 02:26:10.856',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-10T02:26:10.826Z\",\"taskId\":\"29\"}','5e9b1922-1f52-463b-82a5-c8b80031bde5',X'3132372e302e302e31',1),
('28','2027-01-10 02:26:10.925',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','43a3cdcd-a004-4e5a-b211-3554a0716418',X'3132372e302e302e31',1),
('29','2027-01-10 02:26:10.960',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','d7532fb4-c78f-4561-bef2-cd0d3ec2a0bb',X'3132372e302e302e31',1),
('30','2027-01-10 02:26:10.984',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b9d95bc8-c4a3-4c70-9a44-040a10f26f35',X'3132372e302e302e31',1),
('31','2027-01-10 02:26:12.804',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3331','outage',NULL,NULL,'{\"newIds\":[\"33\"],\"tasks\":1,\"ids\":[\"31\"]}','779d470a-9f4a-4491-9c3b-8f8df19be0ed',X'3132372e302e302e31',1),
('32','2027-01-10 02:26:13.018',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','f6234e87-055c-473a-bddc-439949f5aa6b',X'3132372e302e302e31',1),
('33','2027-01-10 02:26:13.138',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'7df1d864-e34b-4824-a588-2c1ee95ec5da',X'3132372e302e302e31',1),
('34','2027-01-10 02:26:13.233',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-14T06:26:13.194Z\"}','fa8edaf0-ae5a-40ee-a56a-d30437cca4a9',X'3132372e302e302e31',1),
('35','2027-01-10 02:26:13.287',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','adad0190-64b6-4941-9df1-52c9debca2d9',X'3132372e302e302e31',1),
('36','2027-01-10 02:26:13.347',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','d0db5638-0746-4b51-a890-d8414aa8295c',X'3132372e302e302e31',1),
('37','2027-01-10 02:26:13.401',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','5ac88594-8293-4911-8da1-e0d35730838b',X'3132372e302e302e31',1),
('38','2027-01-10 02:26:13.451',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ec481f45-f078-4f88-8705-ffa4af794504',X'3132372e302e302e31',1),
('39','2027-01-10 02:26:13.496',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','64d4facc-ff04-4d31-be13-9d7f1727e72d',X'3132372e302e302e31',1),
('40','2027-01-10 02:26:14.459',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2686d439-eaf5-45e0-bb42-8c8b4c6acafa',X'3132372e302e302e31',1),
('41','2027-01-10 02:26:14.777',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a34','ledger',NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','4636e375-5e59-4bfd-9d17-0618b75968cf',X'3132372e302e302e31',1),
('42','2027-01-10 02:26:16.242',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b6d5e4a1-b58c-447b-82eb-802f1a6f14e4',X'3132372e302e302e31',1),
('43','2027-01-10 02:26:16.817',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a35','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','964c4f1c-2fe2-445e-86d5-08e9c42b08ea',X'3132372e302e302e31',1),
('44','2027-01-10 02:26:17.411',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d4a48b5e-d779-4420-9536-794e3d7494f0',X'3132372e302e302e31',1),
('45','2027-01-10 02:26:17.486',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T02:26:17.464Z\",\"until\":null}}','895b08c7-c248-4571-ab79-aee1096e5540',X'3132372e302e302e31',1),
('46','2027-01-10 02:26:17.531',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T02:26:17.464Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T02:26:17.514Z\",\"until\":\"2027-01-10T04:26:17.514Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T02:26:17.464Z\",\"until\":null}}','c301e31e-b2f6-4673-8d7f-1917e3e27ec4',X'3132372e302e302e31',1),
('47','2027-01-10 02:26:17.763',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','be5042b5-3436-4773-833d-b71ec4205eb9',X'3132372e302e302e31',1),
('48','2027-01-10 02:26:20.294',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a76657273696f6e73','versions',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','cdafbf88-3b32-44ba-8ac5-25cc906bb923',X'3132372e302e302e31',1),
('49','2027-01-10 02:26:20.738',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a646f63756d656e7473','documents',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4613e0d6-02f3-4f5b-8463-d9d05436ad88',X'3132372e302e302e31',1),
('50','2027-01-10 02:26:20.944',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'7461736b3a3536','documents',NULL,'{\"states\":{\"ENQUEUED\":1}}','{\"tasks\":1,\"ids\":[\"56\"]}','60e05fbf-6051-4e31-8a28-761519c3fc45',X'3132372e302e302e31',1),
('51','2027-01-10 02:26:21.002',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a646f63756d656e74','documents','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T02:26:20.993Z\",\"heldBy\":\"key:recorded\"}','13c71f79-d818-433e-b924-87cfe15f5914',X'3132372e302e302e31',1),
('52','2027-01-10 02:26:21.046',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.release',X'7468726561643a646f63756d656e74','documents',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T02:26:20.993Z\",\"heldBy\":\"key:recorded\"}',NULL,'071349cf-8685-49fa-949d-f52acbca9ae8',X'3132372e302e302e31',1);
CREATE TABLE `audit_mentions` ( `mention` varbinary(110) NOT NULL, `at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`mention`,`at`,`id`), KEY `audit_mentions_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_mentions VALUES
(X'7461736b3a3239','2027-01-10 02:26:10.856','27'),
(X'7461736b3a3331','2027-01-10 02:26:12.804','31'),
(X'7461736b3a3333','2027-01-10 02:26:12.804','31');
CREATE TABLE `audited_tasks` ( `task_id` bigint(20) NOT NULL, `operation_id` bigint(20) NOT NULL, `at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`,`operation_id`), KEY `audited_tasks_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audited_tasks VALUES
('9','2','2026-12-10 02:26:08.398');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('23','2027-01-10 02:27:09.850','{\"id\":\"23\",\"queueId\":7,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799547969738,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799547969738,\"endedAtMs\":1799547969820,\"error\":null,\"resultError\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799547969784,\"expiresAtMs\":1799551569784,\"heardAtMs\":1799547969784,\"progress\":null},\"successorId\":null,\"supersededBy\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(8,'{\"state\":\"open\",\"sinceMs\":1799547970411,\"probedAtMs\":1799547970411,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
('dead-tasks',6,'1'),
('dead-tasks',8,'1'),
('dead-tasks',10,'2'),
('dead-tasks',14,'2'),
('dead-tasks',15,'3'),
('dead-tasks',19,'1'),
('operations',1,'3'),
('operations',4,'3'),
('operations',6,'3'),
('operations',14,'3'),
('operations',15,'3'),
('queues',8,'1'),
('queues',16,'2'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',6,'2'),
('tasks',8,'1'),
('tasks',14,'2'),
('tasks',15,'2'),
('tasks',18,'2'),
('tasks',19,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'11','2','4','1','1','2027-01-10 02:26:09.457178'),
(2,0,'1','0','0','0','0','2027-01-10 02:26:06.559216'),
(3,0,'0','0','0','0','0','2027-01-10 02:26:06.559216'),
(4,0,'2','0','1','0','1','2027-01-10 02:26:09.067850'),
(5,1,'0','0','0','1','0','2027-01-10 02:26:33.233334'),
(6,0,'0','0','0','0','0','2027-01-10 02:26:08.261979'),
(7,0,'2','1','0','0','0','2027-01-10 02:26:10.010501'),
(8,0,'2','0','2','1','0','2027-01-10 02:26:10.393420'),
(9,0,'1','0','0','0','0','2027-01-10 02:26:10.857086'),
(10,0,'0','0','0','3','0','2027-01-10 02:26:12.961203'),
(12,0,'2','0','0','0','2','2027-01-10 02:26:14.426868'),
(13,0,'1','0','0','0','0','2027-01-10 02:26:14.005446'),
(14,0,'1','0','0','0','0','2027-01-10 02:26:16.164087'),
(15,0,'0','0','0','3','0','2027-01-10 02:26:16.634585'),
(15,1,'0','0','0','-1','1','2027-01-10 02:26:17.075358'),
(16,0,'1','0','0','0','0','2027-01-10 02:26:17.579585'),
(17,0,'1','0','0','0','0','2027-01-10 02:26:19.043219'),
(17,1,'0','1','0','0','0','2027-01-10 02:26:20.271446'),
(18,1,'3','1','1','0','1','2027-01-10 02:26:20.714182'),
(19,1,'1','0','0','1','1','2027-01-10 02:26:21.049748');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`), KEY `dead_tasks_by_key` (`queue_id`,`limit_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-10 02:26:05.943','2027-01-10 02:26:05.943','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:06.015','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('26',8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-10 02:26:10.132','2027-01-10 02:26:10.132','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:10.228','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','13',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL,NULL),
('30',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-10 02:26:12.661','2027-01-10 02:26:11.017','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:12.711',NULL,'down',X'adf02c67c84e5897','19',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('32',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-10 02:26:11.448','2027-01-10 02:26:11.092','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:11.617',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('33',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-10 02:26:12.862','2027-01-10 02:26:12.773','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'31',NULL,'2027-01-10 02:26:12.930',NULL,'down',X'adf02c67c84e5897','21',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_31_1799547971050',NULL),
('44',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 02:26:16.559','2027-01-10 02:26:16.559','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:16.611','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','27',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('46',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 02:26:16.917','2027-01-10 02:26:16.917','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'43',NULL,'2027-01-10 02:26:17.059','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','29',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_43_1799547976387',NULL),
('55',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'64656164',1,5,NULL,'2027-01-10 02:26:20.835','2027-01-10 02:26:20.835','',4225,NULL,NULL,NULL,'2027-01-10 02:26:20.878','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6a0a68dc914b7dda','38',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('58',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-10 02:26:33.133','2027-01-10 02:26:33.133','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 02:26:33.207','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','39',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, `kept_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'1f726f772d39','20','2027-02-09 02:26:09.155',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d37','19','2027-01-10 02:36:09.124',X'00000000000000133aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d39','20','2027-01-10 02:36:09.155',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(18,X'72656c6561736564','53','2027-01-10 02:36:20.652',X'0000000000000035f22ddd77e3f7f2cd9875e746f30e4ed04b9d3eb54b8ad430777f6d91bc96b232','1970-01-01 00:00:00.000'),
(18,X'7265706c61636564','50','2027-01-10 02:36:20.446',X'0000000000000032cdde7567a454b3756384daa0f8597217f00ab2d148d60c0db4d167de374b665e','1970-01-01 00:00:00.000'),
(18,X'73757065727365646564','52','2027-01-10 02:36:20.615',X'00000000000000344c476666741ca1ee6185916fa196e17774dadd9e058be1ad8ffdb8fe1d8378ba','1970-01-01 00:00:00.000');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('9',6,'2027-01-10 02:26:08.240'),
('39',14,'2027-01-10 02:26:14.955');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-10 02:26:10.951',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('58','2027-01-10 02:26:33.207',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-10 02:00:00','3'),
(X'32732894b100d8c8','2027-01-10 02:00:00','1'),
(X'499abd3446e4421e','2027-01-10 02:00:00','1'),
(X'6a0a68dc914b7dda','2027-01-10 02:00:00','1'),
(X'710eeb26377cdb19','2027-01-10 02:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-10 02:00:00','1'),
(X'adf02c67c84e5897','2027-01-10 02:00:00','4'),
(X'c96ac4c05b655bef','2027-01-10 02:00:00','1'),
(X'cf01883e02f652ad','2027-01-10 02:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'6a0a68dc914b7dda',X'98d3e4459782b7da10c25adf8a280682','1'),
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',15,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-10 02:26:16.512','2027-01-10 02:26:17.059','46',NULL,NULL,NULL),
(X'32732894b100d8c8',15,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-10 02:26:16.339','2027-01-10 02:26:16.339','42',NULL,NULL,NULL),
(X'499abd3446e4421e',14,NULL,'','0','0','2027-01-10 02:26:14.564','2027-01-10 02:26:14.564','39',NULL,NULL,NULL),
(X'6a0a68dc914b7dda',19,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 02:26:20.878','2027-01-10 02:26:20.878','55',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 02:26:06.015','2027-01-10 02:26:06.015','2','2027-01-10 02:26:07.875','2027-01-10 02:26:07.875','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',8,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 02:26:10.228','2027-01-10 02:26:10.228','26',NULL,NULL,NULL),
(X'adf02c67c84e5897',10,NULL,'down','3','1','2027-01-10 02:26:11.500','2027-01-10 02:26:12.930','33',NULL,NULL,NULL),
(X'c96ac4c05b655bef',6,NULL,'','0','0','2027-01-10 02:26:08.026','2027-01-10 02:26:08.026','9',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-10 02:26:06.803','2027-01-10 02:26:06.939','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('38','2027-01-14 02:26:14.414');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-10 02:26:05.981','2027-01-10 02:26:06.015','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-10 02:26:06.324','2027-01-10 02:26:06.428','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-10 02:26:06.767','2027-01-10 02:26:06.803','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-10 02:26:06.917','2027-01-10 02:26:06.939','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('10',1,'8',0,X'77c3b6726b65722d31','2027-01-10 02:26:08.573','2027-01-10 02:26:08.630',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('26',1,'13',0,X'77c3b6726b65722d31','2027-01-10 02:26:10.184','2027-01-10 02:26:10.228','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',8,X'c9e417c37e9db90f29c3acaccf798d09'),
('30',1,'14',0,X'6f7574616765','2027-01-10 02:26:11.118','2027-01-10 02:26:11.161',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'19',0,X'6f7574616765','2027-01-10 02:26:12.677','2027-01-10 02:26:12.711',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'15',0,X'6f7574616765','2027-01-10 02:26:11.232','2027-01-10 02:26:11.261',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'17',0,X'6f7574616765','2027-01-10 02:26:11.380','2027-01-10 02:26:11.500',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',1,'16',0,X'6f7574616765','2027-01-10 02:26:11.304','2027-01-10 02:26:11.348',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',2,'18',0,X'6f7574616765','2027-01-10 02:26:11.585','2027-01-10 02:26:11.617',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',1,'20',0,X'6f7574616765','2027-01-10 02:26:12.826','2027-01-10 02:26:12.862',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',2,'21',0,X'6f7574616765','2027-01-10 02:26:12.900','2027-01-10 02:26:12.930',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('42',1,'25',0,X'77c3b6726b65722d31','2027-01-10 02:26:16.303','2027-01-10 02:26:16.339','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('43',1,'26',0,X'77c3b6726b65722d31','2027-01-10 02:26:16.464','2027-01-10 02:26:16.512','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('44',1,'27',0,X'77c3b6726b65722d31','2027-01-10 02:26:16.579','2027-01-10 02:26:16.611','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('46',1,'29',0,X'6465706c6f796564','2027-01-10 02:26:17.030','2027-01-10 02:26:17.059','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('48',1,'30',1,X'6372617368696e67','2027-01-10 02:26:17.824','2027-01-10 02:26:19.028','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('48',2,'31',1,X'6372617368696e67','2027-01-10 02:26:19.051','2027-01-10 02:26:20.241','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('49',1,'33',0,X'77c3b6726b65722d31','2027-01-10 02:26:20.388','2027-01-10 02:26:20.467',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,18,X'ac249c5754cc9ea26989727281e05998'),
('55',1,'38',0,X'77c3b6726b65722d31','2027-01-10 02:26:20.853','2027-01-10 02:26:20.878','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',19,X'98d3e4459782b7da10c25adf8a280682'),
('58',1,'39',0,X'77c3b6726b65722d31','2027-01-10 02:26:33.173','2027-01-10 02:26:33.207','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `join_closed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-10 02:26:05.658','2027-01-10 02:26:05.658','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-10 02:26:05.872','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-10 02:26:05.763','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-10 02:26:06.299','2027-01-10 02:26:06.299','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-10 02:26:06.428',NULL,X'77c3b6726b65722d31','2027-01-10 02:26:06.324','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-10 02:26:06.726','2027-01-10 02:26:06.726','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 02:26:07.192',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-10 02:26:06.871','2027-01-10 02:26:06.871','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 02:26:07.192',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-10 02:26:07.192','2027-01-10 02:26:07.192','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-10 02:26:07.739',NULL,X'7265706169726572','2027-01-10 02:26:07.724','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,'task_5_1799547966726',NULL,NULL),
('22',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-10 02:26:09.232','2027-01-10 02:26:09.232','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 02:26:09.411',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('31',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-10 02:26:11.361','2027-01-10 02:26:11.050','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 02:26:12.773',NULL,NULL,NULL,'17','33',NULL,'down',NULL,5,NULL,NULL,0,NULL,'15',NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('34',12,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-10 02:26:13.706','2027-01-10 02:26:13.706','1',1,NULL,NULL,NULL,1,'2027-01-10 02:26:13.834',NULL,X'7374657073','2027-01-10 02:26:13.797','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499874,NULL,NULL,NULL),
('36',12,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-10 02:26:14.134','2027-01-10 02:26:14.134','1',1,NULL,NULL,NULL,1,'2027-01-10 02:26:14.244',NULL,X'7374657073','2027-01-10 02:26:14.194','23',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'37','2',NULL,NULL,499874,NULL,NULL,NULL),
('40',14,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:14.810','2027-01-10 02:26:14.810','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 02:26:16.009',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-10 02:26:15.810',499874,NULL,NULL,NULL),
('42',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-10 02:26:16.276','2027-01-10 02:26:16.276','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 02:26:16.917',NULL,NULL,NULL,'25','45','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('43',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 02:26:16.387','2027-01-10 02:26:16.387','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 02:26:16.917',NULL,NULL,NULL,'26','46','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'26',NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('45',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-10 02:26:16.917','2027-01-10 02:26:16.917','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'42',NULL,1,'2027-01-10 02:26:16.989',NULL,X'6465706c6f796564','2027-01-10 02:26:16.962','28',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,'task_42_1799547976276',NULL,NULL),
('49',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-10 02:26:20.318','2027-01-10 02:26:20.318','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 02:26:20.467',NULL,NULL,NULL,'33',NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,'50',NULL),
('50',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-10 02:26:20.446','2027-01-10 02:26:20.446','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-10 02:26:20.537',NULL,X'76657273696f6e73','2027-01-10 02:26:20.516','34',NULL,NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL),
('54',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'636f6d706c65746564',1,5,NULL,'2027-01-10 02:26:20.766','2027-01-10 02:26:20.766','',4230,NULL,NULL,NULL,1,'2027-01-10 02:26:20.820',NULL,X'77c3b6726b65722d31','2027-01-10 02:26:20.793','37',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499874,NULL,NULL,NULL);
CREATE TABLE `hold_events` ( `thread_key` binary(16) NOT NULL, `at` datetime(3) NOT NULL, `dead_task_id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `actor` varbinary(420) NOT NULL, `reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`thread_key`,`at`,`dead_task_id`,`step`), KEY `hold_events_by_age` (`queue_id`,`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO hold_events VALUES
(X'98d3e4459782b7da10c25adf8a280682','2027-01-10 02:26:20.993','0',3,19,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL),
(X'98d3e4459782b7da10c25adf8a280682','2027-01-10 02:26:21.030','0',4,19,X'6b65793a7265636f72646564',NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09','2027-01-10 02:26:10.228','26',3,8,X'73797374656d','Task 26 died.',NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb','2027-01-10 02:26:10.364','0',3,8,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL);
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-11 02:26:09.184',X'2f244625bc67460bd18e9251b72658ee70c6e01e9ba4e78b42f6ed0fb0ef6849850627f9f6e60184caa7f3217d1fb83f96b03d34e30fdae7804f8c704304fc5ff4c477fb4c2a39e54a6c6cc0d0cbd6b1eab75a486213800d799e6e151abb0a4d9ab1023bc57819d266eff554cce4dc879f29a6c7ea93400ffbfd2c0d4c557637ba530a30ee93d890e11c2b16bf242f44106b6f42e77d559bf64392c704296c9f62bd93e32e8ecfd48664052926cf27f80369392724ec3d4d87d298e658fb5ea38b122eec5fd6d1874cca081bb36db4fe99148fbdb22ce736e18760eadb708578bd10eedae497913f143871c1a9c4d6eb3bd97d05bb49895d1e2f9d6359031ebc91fb5e55ffa0e19eef449aebf6c7a71346134ba06af24954aa1eb90b53933041a77273f0668e085524c9f660083dcfd602ae5651');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'84354eb77b2a3d207ffcbb8722d46e3840c188abb377edf43c033d9396f085ee');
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
('1',12,X'656e646564','closed',1,13,'{\"type\":\"ended\"}','','0','2027-01-10 02:26:13.676','2027-01-10 02:26:14.005','35','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}',1),
('2',12,X'67726f776e','open',1,13,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-10 02:26:14.117',NULL,NULL,NULL,1);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-10 02:26:04.633');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, `place` bigint(20) NOT NULL DEFAULT 0, `fills` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_in_ring` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`place`,`lane`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(7,X'74656e616e742d31',5,'2027-01-10 02:26:09.992','0',X'','0','1842737121272832','0'),
(16,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-10 02:26:17.563','0',X'6e6f6e65','1799555177514','1842737129025536','0');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=40 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000c','10','12',1,X'77c3b6726b65722d31','2027-01-10 02:26:08.892','2027-01-10 03:26:08.892',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000018','12','24',7,X'77c3b6726b65722d31','2027-01-10 02:26:09.951','2027-01-10 03:26:09.951',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','9','11',1,X'77c3b6726b65722d31','2027-01-10 02:26:08.716','2027-01-10 03:26:08.768','{\"done\":0.5}','2027-01-10 02:26:08.776',NULL,3600000,NULL,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c','35','51',18,X'77c3b6726b65722d31','2027-01-10 02:26:20.580','2027-01-10 03:26:20.580',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','32','48',17,X'6372617368696e67','2027-01-10 02:26:20.257','2027-01-10 03:26:20.257',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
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
(X'4f5611e9e02c8f040cc25231f4636b0b','2027-01-10 02:26:33.233','2027-01-10 02:26:33.368');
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
('1',1,'5',4,X'7265706169726564','2027-01-10 02:26:06.803',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-10 02:26:06.939',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('3',1,'22',1,X'63616e63656c6c6564','2027-01-10 02:26:09.232',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('4',1,'39',14,NULL,'2027-01-10 02:26:14.512',NULL,6,NULL,NULL,NULL,NULL,NULL),
('5',1,'42',15,NULL,'2027-01-10 02:26:16.339',X'32732894b100d8c8',3,NULL,'45',NULL,NULL,NULL),
('5',2,'43',15,NULL,'2027-01-10 02:26:16.512',X'162d05f926383cec',4,NULL,'46',X'162d05f926383cec',NULL,NULL),
('5',3,'44',15,NULL,'2027-01-10 02:26:16.611',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=6 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-10 02:26:07.192','2027-01-10 02:26:07.042','2027-01-10 02:26:07.417',NULL,'{}'),
('3','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-10 02:26:09.283','2027-01-10 02:26:09.579','2027-01-10 02:26:09.579','{}'),
('4','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-10 02:26:14.670','2027-01-10 02:26:15.200','2027-01-10 02:26:15.200','{\"queuePatterns\":[\"*\"]}'),
('5','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-10 02:26:16.917','2027-01-10 02:26:16.771',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$znXEg3i5HAUAIP2FZ3ssVA$kCiPxdny94yxuzThbDpnP1XKaMx7HOICVR2Zo/+teLM','admin','2027-01-10 02:25:59.553',1,'[\"*\"]',1,NULL,NULL,'2027-01-10 02:26:04.671',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$gOzspyvSYFHVtE4cCpuSXA$J5nhXfw8StYOT+iK7gEmZK4WEotycSjmxCq6rCEDsDI','viewer','2027-01-10 02:26:04.253',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(16,X'4b756e64652fc3bc20f09fa7b5','2027-01-10 02:26:17.514','2027-01-10 04:26:17.514',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-10 02:26:17.464','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `payloads` ( `id` bigint(20) NOT NULL, `payload` mediumtext NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO payloads VALUES
('54','{\"type\":\"completed\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('55','{\"type\":\"dead\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('57','{\"type\":\"waiting\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 S8hq6ipHfwS3s/nT+jJVQIm66YM=','vm:15768',1,'0','2027-01-10 02:25:59.579',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'a17b2f9cadd9ee89e9107ad50c282bb6af7af414c7eba8c26972d2968c9651b2','RGH5g5Ob80f3aWXAn3Ks_HLY5nx4gc9b5N4iyt05HAI','9T6FUJZzjj3XbHO_JU8e32WyxNu5V9H9YihlSER9DPg','Hedm_iLz4bhGBcb-is_XcI1TFIfDvWDRdVQtFRdMk34',X'2f717565756573','2027-01-10 02:36:05.176');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(11,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_d+VezXhNn1zDT8Z+4VKMZBikUtK2s1EbKpYITZeolS0=','whsec_TyMprocCYN5nVU2MRg+ToPv0K48lKeNOhaUsidfKjLg=','2027-01-11 02:26:13.104',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, `keeps_dead_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=20 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-10 02:26:05.348','2027-01-10 02:26:05.348',NULL,0,0,0,'2592000000'),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-10 02:26:05.423','2027-01-10 02:26:06.634','2027-01-10 02:26:06.634',0,0,0,'2592000000'),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:05.475','2027-01-10 02:26:05.475',NULL,0,0,0,'2592000000'),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:05.509','2027-01-10 02:26:05.509',NULL,0,0,0,'2592000000'),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:05.541','2027-01-10 02:26:05.541',NULL,0,0,0,'2592000000'),
(6,'audited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:07.926','2027-01-10 02:26:07.926',NULL,0,0,0,'2592000000'),
(7,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:09.716','2027-01-10 02:26:09.716',NULL,1,0,0,'2592000000'),
(8,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:10.083','2027-01-10 02:26:10.083',NULL,1,0,0,'2592000000'),
(9,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:10.465','2027-01-10 02:26:10.465',NULL,0,0,0,'2592000000'),
(10,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:10.980','2027-01-10 02:26:10.980',NULL,0,0,0,'2592000000'),
(11,'pushed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,2,'2027-01-10 02:26:13.017','2027-01-10 02:26:13.134',NULL,0,0,0,'2592000000'),
(12,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:13.445','2027-01-10 02:26:13.445',NULL,0,0,0,'2592000000'),
(13,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:13.487','2027-01-10 02:26:13.487',NULL,0,0,0,'2592000000'),
(14,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:14.454','2027-01-10 02:26:14.454',NULL,0,0,0,'2592000000'),
(15,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:16.241','2027-01-10 02:26:16.241',NULL,0,0,0,'2592000000'),
(16,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:17.403','2027-01-10 02:26:17.403',NULL,1,2,2,'2592000000'),
(17,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:17.761','2027-01-10 02:26:17.761',NULL,0,0,0,'2592000000'),
(18,'versions','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:20.292','2027-01-10 02:26:20.292',NULL,0,0,0,'2592000000'),
(19,'documents','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 02:26:20.736','2027-01-10 02:26:20.736',NULL,0,0,0,'2592000000');
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(7,X'',1.9998067129629629,'2027-01-10 02:26:09.951',NULL,'2',NULL),
(16,X'',0,'2027-01-10 02:26:17.623',NULL,'0',NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-10 02:26:05.872','{\"streak\":{\"count\":2,\"sinceMs\":1799547966015},\"latest\":[{\"taskId\":\"10\",\"atMs\":1799547968630},{\"taskId\":\"2\",\"atMs\":1799547966015}],\"errors\":[{\"taskId\":\"10\",\"atMs\":1799547968630,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799547968630,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"10\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799547966015,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799547966015,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"2\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(2,NULL,NULL,NULL,'2027-01-10 02:26:14.760'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799547966428},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799547966428}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799547966428,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799547966428,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"3\"]],\"unkeptDeaths\":1,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799547966428,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-10 02:26:14.760'),
(4,'2027-01-10 02:26:07.739','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799547966939},{\"taskId\":\"5\",\"atMs\":1799547966803}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799547966939,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799547966803,\"minutes\":[[29992466,2]],\"keys\":[[\"\",2,\"6\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(5,NULL,NULL,NULL,'2027-01-10 02:26:14.760'),
(6,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799547968026},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799547968026}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(7,'2027-01-10 02:26:09.820',NULL,NULL,'2027-01-10 02:26:14.760'),
(8,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799547970228},\"latest\":[{\"taskId\":\"26\",\"atMs\":1799547970228}],\"errors\":[{\"taskId\":\"26\",\"atMs\":1799547970228,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799547970228,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"26\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(9,NULL,NULL,NULL,'2027-01-10 02:26:14.760'),
(10,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799547971161},\"latest\":[{\"taskId\":\"33\",\"atMs\":1799547972930},{\"taskId\":\"33\",\"atMs\":1799547972862},{\"taskId\":\"30\",\"atMs\":1799547972711},{\"taskId\":\"32\",\"atMs\":1799547971617},{\"taskId\":\"31\",\"atMs\":1799547971500},{\"taskId\":\"32\",\"atMs\":1799547971348},{\"taskId\":\"31\",\"atMs\":1799547971261},{\"taskId\":\"30\",\"atMs\":1799547971161}],\"errors\":[{\"taskId\":\"33\",\"atMs\":1799547972930,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799547971161,\"minutes\":[[29992466,8]],\"keys\":[[\"\",8,\"33\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(11,NULL,NULL,NULL,'2027-01-10 02:26:14.760'),
(12,'2027-01-10 02:26:14.244',NULL,NULL,'2027-01-10 02:26:14.760'),
(13,NULL,NULL,NULL,'2027-01-10 02:26:14.760'),
(14,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799547974564},\"latest\":[{\"taskId\":\"39\",\"atMs\":1799547974564}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-10 02:26:14.760'),
(15,'2027-01-10 02:26:16.989','{\"streak\":{\"count\":1,\"sinceMs\":1799547977059},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799547977059},{\"taskId\":\"44\",\"atMs\":1799547976611},{\"taskId\":\"43\",\"atMs\":1799547976512},{\"taskId\":\"42\",\"atMs\":1799547976339}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799547977059,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799547976512,\"minutes\":[[29992466,3]],\"keys\":[[\"\",3,\"46\"]],\"unkeptDeaths\":0,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"42\",\"atMs\":1799547976339,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799547976339,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"42\"]],\"unkeptDeaths\":0,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(17,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799547979028},\"latest\":[{\"taskId\":\"48\",\"atMs\":1799547980241},{\"taskId\":\"48\",\"atMs\":1799547979028}],\"errors\":[{\"taskId\":\"48\",\"atMs\":1799547980241,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799547979028,\"minutes\":[[29992466,2]],\"keys\":[[\"\",2,\"48\"]],\"unkeptDeaths\":0,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL),
(18,'2027-01-10 02:26:20.537','{\"streak\":null,\"latest\":[{\"taskId\":\"49\",\"atMs\":1799547980467}],\"errors\":[{\"taskId\":\"49\",\"atMs\":1799547980467,\"key\":\"21449bc56359d634\",\"group\":\"0ea4e4aabf758b69\",\"count\":1,\"firstAtMs\":1799547980467,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"49\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(19,'2027-01-10 02:26:20.820','{\"streak\":{\"count\":1,\"sinceMs\":1799547980878},\"latest\":[{\"taskId\":\"55\",\"atMs\":1799547980878}],\"errors\":[{\"taskId\":\"55\",\"atMs\":1799547980878,\"key\":\"c7ee9ef30861065e\",\"group\":\"6a0a68dc914b7dda\",\"count\":1,\"firstAtMs\":1799547980878,\"minutes\":[[29992466,1]],\"keys\":[[\"\",1,\"55\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-10 02:26:10.826','1',1,'29');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `catches_up_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',9,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-10 06:00:00.000','2027-01-10 06:00:00.000','0',NULL,NULL,'2027-01-10 02:26:10.549','2027-01-10 02:26:10.549',NULL),
(2,'nightly',9,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-11 01:30:00.000','2027-01-11 01:30:00.000','1','29',NULL,'2027-01-10 02:26:10.636','2027-01-10 02:26:10.636',NULL),
(3,'defaults',9,'{\"specs\":[{\"cron\":\"0 14 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"task\":{\"type\":\"defaults\",\"threadId\":null}}','null',4,0,NULL,1,'2027-01-10 14:00:00.000','2027-01-10 14:00:00.000','0',NULL,NULL,'2027-01-10 02:26:10.777','2027-01-10 02:26:10.777','3600000');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, `payloads_from` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764813000000','2027-01-10 02:25:59.260');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'1ed197f596676405f6a32545b636a54a2bccc7b55374c0dff117337c72ece071',X'61646d696e','2027-01-10 02:26:04.684','2027-01-10 02:26:04.684','2027-01-11 02:26:04.684',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, `unrecorded_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'5e0f2a7c319b1f4269115bcd47078293','2027-01-10 02:26:21.711',NULL);
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-10 02:26:04.987',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-10 02:26:04.340',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-10 02:26:04.729',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-10 02:26:04.729',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-10 02:26:04.340',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-10 00:26:33.365','2027-01-10 01:26:33.365',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-10 02:26:00',3,1,1,1,'0','1','1',0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x25 1x38 1x105','1x34 1x109',0,0),
(0,10,'2027-01-10 02:26:10',39,4,16,11,'21','3','6',0,5,12,4,1,0,0,0,0,0,0,0,0,0,0,0,0,5,13,2,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x19 1x24 2x27 1x36 1x38 3x41 2x46 2x53 1x60 1x68 1x91 1x101 1x137 1x182 1x212 1x532','1x15 1x22 2x29 1x30 2x34 6x37 1x43 2x44 1x50 1x57 1x104 1x120',1,1),
(0,10,'2027-01-10 02:26:20',15,3,7,4,'24','5','8',0,7,5,1,0,0,0,0,0,0,0,0,0,0,0,0,0,5,3,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x18 2x20 1x21 1x22 1x27 1x34 1x45 2x70 1x77 1x113','1x21 1x25 2x27 1x29 1x32 1x48 1x79 2x1204',0,0),
(0,10,'2027-01-10 02:26:30',0,0,0,0,'24','5','8',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(0,300,'2027-01-10 02:25:00',57,8,24,16,'24','5','8',0,13,18,6,1,0,0,0,0,0,0,0,0,0,0,0,0,10,17,3,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x16 1x18 3x20 1x21 1x22 2x25 3x27 1x34 1x36 2x38 3x41 3x46 2x53 1x60 1x68 2x70 1x77 1x91 1x101 1x105 1x113 1x137 1x182 1x212 1x532','1x15 1x21 1x22 1x25 2x27 3x29 1x30 4x34 6x37 1x43 2x44 2x50 1x57 1x79 2x109 1x120 2x1204',1,1),
(1,10,'2027-01-10 02:26:00',2,1,1,1,'0','0','1',0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x38 1x105','1x34 1x109',0,0),
(1,10,'2027-01-10 02:26:10',12,0,1,0,'9','2','1',0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x36 2x41','1x57',0,0),
(1,10,'2027-01-10 02:26:20',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,10,'2027-01-10 02:26:30',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-10 02:25:00',14,1,2,1,'9','2','1',0,0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x36 1x38 2x41 1x105','1x34 1x57 1x109',0,0),
(2,10,'2027-01-10 02:26:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-10 02:26:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-10 02:25:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-10 02:26:00',1,0,0,0,'0','1','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','',0,0),
(3,10,'2027-01-10 02:26:10',0,0,1,1,'0','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'','1x104',0,0),
(3,300,'2027-01-10 02:25:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x25','1x104',0,0),
(4,10,'2027-01-10 02:26:10',5,1,2,2,'2','0','0',0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x41 1x46 1x532','1x15 1x22 1x36',0,0),
(4,10,'2027-01-10 02:26:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,10,'2027-01-10 02:26:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-10 02:25:00',5,1,2,2,'2','0','0',0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x41 1x46 1x532','1x15 1x22 1x36',0,0),
(6,10,'2027-01-10 02:26:10',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x27','1x37',0,0),
(6,300,'2027-01-10 02:25:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x27','1x37',0,0),
(7,10,'2027-01-10 02:26:10',3,1,0,0,'1','1','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x46 1x68','1x36',0,0),
(7,10,'2027-01-10 02:26:20',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,10,'2027-01-10 02:26:30',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-10 02:25:00',3,1,0,0,'1','1','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x46 1x68','1x36',0,0),
(8,10,'2027-01-10 02:26:10',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x52','1x44',0,0),
(8,10,'2027-01-10 02:26:20',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-10 02:26:30',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-10 02:25:00',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x52','1x44',0,0),
(9,10,'2027-01-10 02:26:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-10 02:26:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-10 02:25:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-10 02:26:10',4,0,8,4,'0','0','3',0,2,2,4,0,0,0,0,0,0,0,0,0,0,0,0,0,2,5,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x19 1x38 1x53 1x101 1x137 1x182 1x212','1x29 1x30 2x34 1x36 1x43 1x44 1x120',0,0),
(10,10,'2027-01-10 02:26:20',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-10 02:26:30',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,300,'2027-01-10 02:25:00',4,0,8,4,'0','0','3',0,2,2,4,0,0,0,0,0,0,0,0,0,0,0,0,0,2,5,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x16 1x19 1x38 1x53 1x101 1x137 1x182 1x212','1x29 1x30 2x34 1x36 1x43 1x44 1x120',0,0),
(12,10,'2027-01-10 02:26:10',4,2,0,0,'2','0','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x60 1x91','1x37 1x50',0,0),
(12,10,'2027-01-10 02:26:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,10,'2027-01-10 02:26:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-10 02:25:00',4,2,0,0,'2','0','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x60 1x91','1x37 1x50',0,0),
(13,10,'2027-01-10 02:26:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-10 02:26:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,300,'2027-01-10 02:25:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-10 02:26:10',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24','1x28',1,1),
(14,10,'2027-01-10 02:26:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,300,'2027-01-10 02:25:00',3,0,1,1,'1','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x24','1x28',1,1),
(15,10,'2027-01-10 02:26:10',1,0,1,1,'1','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x27','1x36',0,0),
(15,10,'2027-01-10 02:26:20',4,1,3,3,'0','0','2',0,1,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x45 1x77 1x113','1x27 1x29 1x32 1x48',0,0),
(15,10,'2027-01-10 02:26:30',0,0,0,0,'0','0','2',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-10 02:25:00',5,1,4,4,'0','0','2',0,2,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x27 1x45 1x77 1x113','1x27 1x29 1x32 1x36 1x48',0,0),
(16,10,'2027-01-10 02:26:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,300,'2027-01-10 02:25:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,10,'2027-01-10 02:26:20',1,0,2,0,'0','1','0',0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x22 1x34','2x1204',0,0),
(17,10,'2027-01-10 02:26:30',0,0,0,0,'0','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,300,'2027-01-10 02:25:00',1,0,2,0,'0','1','0',0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x14 1x22 1x34','2x1204',0,0),
(18,10,'2027-01-10 02:26:20',5,1,1,0,'2','1','0',0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19 1x21 2x70','1x21 1x79',0,0),
(18,10,'2027-01-10 02:26:30',0,0,0,0,'2','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(18,300,'2027-01-10 02:25:00',5,1,1,0,'2','1','0',0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x19 1x21 2x70','1x21 1x79',0,0),
(19,10,'2027-01-10 02:26:20',4,1,1,1,'1','0','1',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x27','1x25 1x27',0,0),
(19,10,'2027-01-10 02:26:30',0,0,0,0,'1','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(19,300,'2027-01-10 02:25:00',4,1,1,1,'1','0','1',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x18 1x27','1x25 1x27',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','48','2027-01-10 02:26:20.263');
CREATE TABLE `task_events` ( `id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) NOT NULL, `type` varbinary(400) DEFAULT NULL, `at` datetime(3) NOT NULL, `actor` varbinary(420) DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `kept_from` datetime(3) DEFAULT NULL, `enqueued_at` datetime(3) DEFAULT NULL, `priority` tinyint(3) unsigned DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `tags` text DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`,`step`), KEY `task_events_by_age` (`queue_id`,`kept_from`), KEY `task_events_by_thread` (`thread_key`,`at`,`id`,`step`,`queue_id`,`kind`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_events VALUES
('2',0,1,1,X'a9eb9e67047d4908b767e46925e8377a',X'636861726765','2027-01-10 02:26:06.015',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:05.943',5,NULL,NULL,NULL,NULL,NULL),
('3',0,3,3,X'9866b3a21fef1730f935fb797560d1f2',NULL,'2027-01-10 02:26:06.428',X'73797374656d','Attempt 1 of 5 failed.','4',NULL,'2027-01-10 02:26:06.299',5,NULL,NULL,NULL,NULL,NULL),
('5',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-10 02:26:06.803',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:06.726',5,NULL,NULL,NULL,NULL,NULL),
('5',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-10 02:26:07.192',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','7',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('6',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-10 02:26:06.939',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:06.871',5,NULL,NULL,NULL,NULL,NULL),
('6',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-10 02:26:07.192',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','8',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('22',0,5,1,X'efe829fd8db91a4256e8c6db1e0ad776',X'6f62736f6c657465','2027-01-10 02:26:09.411',X'6b65793a7265636f72646564',NULL,NULL,NULL,'2027-01-10 02:26:09.232',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('26',0,1,8,X'c9e417c37e9db90f29c3acaccf798d09',NULL,'2027-01-10 02:26:10.228',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:10.132',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('30',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'637265617465','2027-01-10 02:26:12.711',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 02:26:11.017',5,NULL,NULL,NULL,NULL,NULL),
('31',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 02:26:11.500',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 02:26:11.050',5,NULL,NULL,NULL,NULL,NULL),
('31',1,10,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 02:26:12.773',X'6b65793a7265636f72646564',NULL,'33',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('32',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'73686970','2027-01-10 02:26:11.617',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 02:26:11.092',5,NULL,NULL,NULL,NULL,NULL),
('33',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 02:26:12.930',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 02:26:12.773',5,NULL,NULL,NULL,NULL,'31'),
('49',0,6,18,X'ac249c5754cc9ea26989727281e05998',NULL,'2027-01-10 02:26:20.467',X'73797374656d',NULL,'50',NULL,'2027-01-10 02:26:20.318',5,NULL,NULL,NULL,NULL,NULL),
('55',0,1,19,X'98d3e4459782b7da10c25adf8a280682',X'64656164','2027-01-10 02:26:20.878',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:20.835',5,NULL,NULL,NULL,NULL,NULL),
('56',0,8,19,X'98d3e4459782b7da10c25adf8a280682',X'64656c65746564','2027-01-10 02:26:20.931',X'6b65793a7265636f72646564',NULL,NULL,'2027-01-10 02:26:20.931','2027-01-10 02:26:20.907',5,NULL,NULL,NULL,NULL,NULL),
('58',0,1,5,X'f9d9d25db101abaeb58068769d09a3c8',NULL,'2027-01-10 02:26:33.207',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 02:26:33.133',5,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('11','{\"lines\":[{\"at\":\"2027-01-10T02:26:08.810Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','21'),
(X'6575','22'),
(X'6575','26'),
(X'6772c3b6c39f65','21');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `released` tinyint(4) NOT NULL DEFAULT 0, `passes_place` tinyint(4) NOT NULL DEFAULT 0, `outdated_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=59 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-10 02:26:06.428',2,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:06.428','2027-01-10 02:26:06.428','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-10T02:26:06.428Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799547966299',NULL,0,0,NULL),
('8','2027-01-10 02:26:07.192',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-10 02:26:07.192','2027-01-10 02:26:07.192','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799547966871',NULL,0,0,NULL),
('10','2027-01-10 03:26:08.630',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-10 03:26:08.630','2027-01-10 02:26:08.532','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('11',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-10 02:26:08.680','2027-01-10 02:26:08.680','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('12',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-10 02:26:08.851','2027-01-10 02:26:08.851','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 02:26:08.922','2027-01-10 02:26:08.922','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('14',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 02:26:08.956','2027-01-10 02:26:08.956','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('15','2027-01-10 02:26:08.984',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 02:26:08.984','2027-01-10 02:26:08.984','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('16',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 02:26:09.016','2027-01-10 02:26:09.016','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('17',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-10 02:26:09.059','2027-01-10 02:26:09.059','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('18',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-10 04:26:09.084','2027-01-10 02:26:09.084','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('19','2027-01-10 02:26:09.124',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:09.124','2027-01-10 02:26:09.124','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('20','2027-01-10 02:26:09.155',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:09.155','2027-01-10 02:26:09.155','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('21','2027-01-10 02:26:09.185',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:09.185','2027-01-10 02:26:09.185','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('24',NULL,7,NULL,NULL,NULL,1,5,NULL,'2027-01-10 02:26:09.883','2027-01-10 02:26:09.883','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('25','2027-01-10 02:26:09.993',7,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:09.993','2027-01-10 02:26:09.993','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('27',NULL,8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-10 02:26:10.283','2027-01-10 02:26:10.283','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('28',NULL,8,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-10 02:26:10.312','2027-01-10 02:26:10.312','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('29','2027-01-10 02:26:10.845',9,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-10 02:26:10.845','2027-01-10 02:26:10.845','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-10T02:26:10.826Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('35','2027-01-10 02:26:13.985',13,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-10 02:26:13.985','2027-01-10 02:26:13.985','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799547973676}',NULL,0,NULL,NULL,0,0,NULL),
('37','2027-01-10 02:26:14.272',12,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:14.272','2027-01-10 02:26:14.272','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'36','2',NULL,NULL,0,NULL,NULL,0,0,NULL),
('38','2027-01-10 02:26:14.414',12,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-10 02:26:14.414','2027-01-10 02:26:14.414','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-14 02:26:14.414',0,NULL,NULL,0,0,NULL),
('41','2027-01-10 02:26:16.159',14,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:16.159','2027-01-10 02:26:16.159','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('47','2027-01-10 02:26:17.564',16,NULL,NULL,NULL,0,5,NULL,'2027-01-10 02:26:17.564','2027-01-10 02:26:17.564','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('48',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-10 02:26:20.243','2027-01-10 02:26:17.790','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL,NULL,0,0,NULL),
('51',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,1,5,NULL,'2027-01-10 02:26:20.559','2027-01-10 02:26:20.559','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,'52',0,1,NULL),
('52',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,0,5,NULL,'2027-01-10 02:26:20.615','2027-01-10 02:26:20.615','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('53','2027-01-10 02:26:20.652',18,X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',NULL,0,5,NULL,'2027-01-10 02:26:20.652','2027-01-10 02:26:20.652','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,1,0,NULL),
('57','2027-01-10 02:26:20.956',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'77616974696e67',0,5,NULL,'2027-01-10 02:26:20.956','2027-01-10 02:26:20.956','',4228,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,8,'task 26 died: HTTP_503',X'73797374656d','2027-01-10 02:26:10.228',NULL,'26',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,8,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-10 02:26:10.364',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'15',2,'2027-01-10 02:26:09.016','2027-01-10 02:26:08.983','2',0,NULL,NULL),
(X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',0,'57',1,'2027-01-10 02:26:20.956','2027-01-10 02:26:20.956','2',0,NULL,NULL),
(X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',0,'53',1,'2027-01-10 02:26:20.652','2027-01-10 02:26:20.652','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'10',2,'2027-01-10 02:26:08.532','2027-01-10 02:26:08.532','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'11',4,'2027-01-10 02:26:09.059','2027-01-10 02:26:08.680','4',0,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',0,'51',2,'2027-01-10 02:26:20.615','2027-01-10 02:26:20.559','2',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'48',1,'2027-01-10 02:26:17.790','2027-01-10 02:26:17.790','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'29',1,'2027-01-10 02:26:10.845','2027-01-10 02:26:10.845','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'27',1,'2027-01-10 02:26:10.283','2027-01-10 02:26:10.282','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-10 02:26:07.192','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'38',1,'2027-01-10 02:26:14.414','2027-01-10 02:26:14.414','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'28',1,'2027-01-10 02:26:10.312','2027-01-10 02:26:10.312','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, `queue_ids` varchar(255) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'0281323cae6d923f2844c64c564a1580','2027-01-10 02:26:13.139',NULL,NULL,NULL),
(X'03bd591ec582efc73985130e524a50c0','2027-01-10 02:26:12.905','21',1,''),
(X'04864fecdc9561dbbe317fe3bcdb0195','2027-01-10 02:26:17.769',NULL,NULL,NULL),
(X'0590e60dc34bc516c81c4dd1c7b91fbe','2027-01-10 02:26:16.966','28',1,''),
(X'07ec6cf07ff72d2937ef589a2b6a503c','2027-01-10 02:26:17.832','30',1,''),
(X'08ae129c4b9bf3f05df8a14714b72f56','2027-01-10 02:26:20.822',NULL,NULL,''),
(X'092f65c63c340cdd63551d703e79eea5','2027-01-10 02:26:05.016',NULL,NULL,NULL),
(X'0a3fd3d216351e780b7effe0670d9abc','2027-01-10 02:26:21.050',NULL,NULL,'19'),
(X'0aaeea8eda5034669db6945f485cb7b3','2027-01-10 02:26:10.147',NULL,NULL,'8'),
(X'0f5d56fa3373bb732ab3f3c7f3330240','2027-01-10 02:26:09.457',NULL,NULL,''),
(X'0f77270e0bb80108a854cd07245829b1','2027-01-10 02:26:06.847',NULL,NULL,''),
(X'10088fc9324fc183ee1953e89b5d2267','2027-01-10 02:26:21.718',NULL,NULL,''),
(X'1165a0355a4960570a7db57f3ee1e29c','2027-01-10 02:26:11.095','32',1,''),
(X'12cf53222317f3cec6c272a3f7f5bfdc','2027-01-10 02:26:05.514',NULL,NULL,NULL),
(X'140dff6a4f5caff81b82368b9cdd129d','2027-01-10 02:26:06.559',NULL,NULL,'2'),
(X'17facfbc9c5058d042d6f5106f490a21','2027-01-10 02:26:07.645',NULL,NULL,''),
(X'18ac9b40e12522ff63c9270b0b72d658','2027-01-10 02:26:09.721',NULL,NULL,NULL),
(X'1997682cf291bde5c98f8cc7fbff8ce1','2027-01-10 02:26:09.964','12',1,''),
(X'1b0f23a887f7519a22628bec4cb003a0','2027-01-10 02:26:11.639',NULL,NULL,'10'),
(X'201e498f8d7b0c84137db29f1837ade8','2027-01-10 02:26:17.078',NULL,NULL,''),
(X'214bd17f19ed8e11c036e516448188eb','2027-01-10 02:26:10.925',NULL,NULL,NULL),
(X'21bb5c92e7f7a87d73afb545f657ce83','2027-01-10 02:26:10.092',NULL,NULL,NULL),
(X'21bf0afa347c91acd9a5fd12c7fa48d4','2027-01-10 02:26:20.456',NULL,NULL,''),
(X'21cb1d74c009cb709378197fc22a49b2','2027-01-10 02:26:04.697',NULL,NULL,NULL),
(X'24cbb9eef459ee54b7a5cbb155f29378','2027-01-10 02:26:10.058',NULL,NULL,''),
(X'25fdf7b3104492e6f55dc77cdbb8ef54','2027-01-10 02:26:10.795',NULL,NULL,NULL),
(X'280d6cba0efec5222e092273b4f5d71d','2027-01-10 02:26:11.235','15',1,''),
(X'292e644240a5cf99b2d16d1cc0d5bca2','2027-01-10 02:26:01.788',NULL,NULL,''),
(X'294e1c4091c5c39bfdf0ba4b5adc5d4b','2027-01-10 02:26:14.544','24',1,''),
(X'2a1a7ea4143997538132857598891a71','2027-01-10 02:26:16.528',NULL,NULL,''),
(X'2bf36dc5054bcd1c9d395a5ac8419a48','2027-01-10 02:26:13.510',NULL,NULL,NULL),
(X'2c2039c81a1374d9be911dd078f5a5fe','2027-01-10 02:26:07.728','6',1,''),
(X'2dcaef6e83147cb91ea23fdb9190fd5e','2027-01-10 02:26:20.655',NULL,NULL,'18'),
(X'307d62f464ad2f07bd98adc4905fcc4c','2027-01-10 02:26:08.859','12',1,'1'),
(X'309613112e2f77503c845a78b227a9fb','2027-01-10 02:26:09.594',NULL,NULL,''),
(X'30cd43ceb9de94a4317feb280f083df2','2027-01-10 02:26:08.825',NULL,NULL,''),
(X'30e5577cad433f11fd05cd9b4a586a4e','2027-01-10 02:26:07.117',NULL,NULL,NULL),
(X'3165931dd7200104c2a9f4e4b9124db7','2027-01-10 02:26:17.003',NULL,NULL,''),
(X'335ee5f059d80fe3db092d5f40c330f5','2027-01-10 02:26:20.623',NULL,NULL,''),
(X'33a89cd5b8f68e0176fa153dde3a483a','2027-01-10 02:26:21.714',NULL,NULL,''),
(X'3468c63976daba54bfdd29e6f71ab165','2027-01-10 02:26:06.335','3',1,''),
(X'35ac0c29247c34fafc9864add58fec29','2027-01-10 02:26:08.398',NULL,NULL,''),
(X'3ad033331358557150e47fd5bbc4341a','2027-01-10 02:26:03.948',NULL,NULL,NULL),
(X'3c14c50c11effecd7c9f5c7d587d0d23','2027-01-10 02:26:16.357',NULL,NULL,''),
(X'3dacf3eb9ff71a80373ef0fe980c4ef0','2027-01-10 02:26:07.495',NULL,NULL,''),
(X'3f494bd4ffc30e1e8f8b031794c95ee5','2027-01-10 02:26:09.343',NULL,NULL,NULL),
(X'40a4cb575690f3952bf85d41f7323608','2027-01-10 02:26:21.404',NULL,NULL,''),
(X'4119db2a1a96171831b66a1c216d9583','2027-01-10 02:26:13.459',NULL,NULL,NULL),
(X'412176ce9bd23c25aca7da449aeaadb2','2027-01-10 02:26:21.509',NULL,NULL,''),
(X'41580a97e4b9758185c4cb52d9ffa58c','2027-01-10 02:26:06.628',NULL,NULL,''),
(X'425fd85b8bbdd2fcb9ec6d2e9ee0fcc8','2027-01-10 02:26:06.925','5',1,''),
(X'42e991698e1aa80e4bc14355676e7c89','2027-01-10 02:26:13.295',NULL,NULL,NULL),
(X'42ff6acfc836a9bed7d0a08678ee2c7b','2027-01-10 02:26:20.910','56',1,'19'),
(X'43ffe8986403421f6e818506af4745b1','2027-01-10 02:26:14.160',NULL,NULL,'12'),
(X'462a14f08ceb87a1260848701f16c730','2027-01-10 02:26:07.902',NULL,NULL,NULL),
(X'46629c2eb824f78874694e5c2f12191c','2027-01-10 02:26:16.567','44',1,'15'),
(X'46f1f8d13603ed6f8caea62eede29bff','2027-01-10 02:26:13.755',NULL,NULL,''),
(X'49f42c182112535f0011a435514769f0','2027-01-10 02:26:08.992','15',1,'1'),
(X'4a12451dfecb09a4f5e0f63d40aa3008','2027-01-10 02:26:03.939',NULL,NULL,''),
(X'4c8273212482c640affaf1c8a30405c5','2027-01-10 02:26:20.569',NULL,NULL,'18'),
(X'4c87744bded135852c130c063f38b97f','2027-01-10 02:26:21.516',NULL,NULL,''),
(X'4db5347173f3fed62c581644ea86c457','2027-01-10 02:26:09.067','17',1,''),
(X'4f5611e9e02c8f040cc25231f4636b0b','2027-01-10 02:26:33.233',NULL,NULL,''),
(X'4f85058e927788c3a642f25c78e7d677','2027-01-10 02:26:13.233',NULL,NULL,NULL),
(X'5267c37f0fc7b4ec74e79ecc4c9d4662','2027-01-10 02:26:16.704',NULL,NULL,''),
(X'52f02285953d47b092a9c2dad3c13ecb','2027-01-10 02:26:14.431',NULL,NULL,''),
(X'53b8e8d73af4c42873d06baa4bf064f1','2027-01-10 02:26:20.837','55',1,'19'),
(X'55d5ff42c1709156fff9c2ed321f2834','2027-01-10 02:26:20.959','57',1,'19'),
(X'562ebdff6795ed382c233df6d3eee8e0','2027-01-10 02:26:08.722','9',1,''),
(X'5692258c2af82a38f3d80ab148a33999','2027-01-10 02:26:21.497',NULL,NULL,''),
(X'56e4cef80c472619ea3bfc268a43d9dc','2027-01-10 02:26:14.522',NULL,NULL,'14'),
(X'57b8bf5174b0fa11530b0fa4280c66db','2027-01-10 02:26:26.428',NULL,NULL,''),
(X'57be4f37afa8e54b2ec135a5b880f860','2027-01-10 02:26:10.987',NULL,NULL,NULL),
(X'581c7e3f5d5c102b6f0abb6458cdc8f3','2027-01-10 02:26:12.961',NULL,NULL,''),
(X'5ad7d9de3d6e8af983d87fe2058439bc','2027-01-10 02:26:21.719',NULL,NULL,''),
(X'5b0a7fff31c97020bf1e3bca0eb2cec7','2027-01-10 02:26:14.670',NULL,NULL,''),
(X'5bff33ff12a0c36253863edabc50e48e','2027-01-10 02:26:14.384',NULL,NULL,'12'),
(X'5d171dc108b852e56d032ba26b1db361','2027-01-10 02:26:17.129',NULL,NULL,''),
(X'5d9d8499d8ab9bea0d9fb1139b483a17','2027-01-10 02:26:07.242',NULL,NULL,'4'),
(X'5ea85ba5a6327a17acd3686511068f00','2027-01-10 02:26:21.004',NULL,NULL,''),
(X'5eff14ce5b461549261a21c704ddd2b8','2027-01-10 02:26:09.852',NULL,NULL,''),
(X'5f2676aa398e286e816f28fb833e6f51','2027-01-10 02:26:24.169',NULL,NULL,''),
(X'61d57d2de1d9e40dd055af676a24c151','2027-01-10 02:26:13.865',NULL,NULL,''),
(X'6228eb4441c0ce822813c63691cd2d3e','2027-01-10 02:26:04.735',NULL,NULL,NULL),
(X'6298844054ec6560fbaa801f6194800b','2027-01-10 02:26:20.774','54',1,'19'),
(X'633adad591f9c702cc5242d03868420e','2027-01-10 02:26:11.542',NULL,NULL,'10'),
(X'6400b1ae236295c9320617ceb7721908','2027-01-10 02:26:07.772',NULL,NULL,'4'),
(X'66c6cd3feb4025f9826d34e30dce178d','2027-01-10 02:26:06.735','5',1,'4'),
(X'6764b9e601fad13ad1063a3f651fa3dd','2027-01-10 02:26:07.456',NULL,NULL,''),
(X'678120e1f047505346dc9da1b97944ef','2027-01-10 02:26:14.427',NULL,NULL,'12'),
(X'687d3842ab29976334561a38ca29cf8b','2027-01-10 02:26:10.568',NULL,NULL,NULL),
(X'693badc5c0f14fd8db371123b7c47dcd','2027-01-10 02:26:14.401',NULL,NULL,''),
(X'6adbd33095adc2a23575deaf7a24f1a8','2027-01-10 02:26:06.517',NULL,NULL,''),
(X'6cf0197cdd3d6fc3ddcfa3e320409059','2027-01-10 02:26:08.149',NULL,NULL,NULL),
(X'6e416623e1ba88837ea624b0c8f93884','2027-01-10 02:26:07.966','9',1,'6'),
(X'6f71210b36c9f571c673783585353e9b','2027-01-10 02:26:08.688','11',1,'1'),
(X'72ffc07ece2ef8403df1f265f65551c8','2027-01-10 02:26:15.007',NULL,NULL,''),
(X'754980d2388069a335a6132dcbd32fc9','2027-01-10 02:26:20.542',NULL,NULL,''),
(X'75590c90a33317ff140ef0da8a5041db','2027-01-10 02:26:17.800','48',1,'17'),
(X'766ecd20d4a7c79a336d509df43858cd','2027-01-10 02:26:10.190','13',1,''),
(X'76b9c7f7d843cd238ca46f88acf6d950','2027-01-10 02:26:05.543',NULL,NULL,NULL),
(X'7730ede4214b461c93e79798ac5bb7cf','2027-01-10 02:26:17.579','47',1,'16'),
(X'78030ae2b2437e550b6de1153d5ccc2b','2027-01-10 02:26:31.439',NULL,NULL,''),
(X'78535b21b54b8729aa7266fdb0ab26e8','2027-01-10 02:26:12.684','19',1,''),
(X'7964deda987e571119008737c903b016','2027-01-10 02:26:16.676',NULL,NULL,''),
(X'7a7ad1de59d75de54908770f976ab389','2027-01-10 02:26:20.944',NULL,NULL,''),
(X'7b8564563ed762d93f3958686cdefd73','2027-01-10 02:26:20.249',NULL,NULL,'17'),
(X'7c09f06aa04d03f9e3d57500790029a9','2027-01-10 02:26:16.440',NULL,NULL,''),
(X'7d355306d7888bc2173fc95010c63bf8','2027-01-10 02:26:14.452',NULL,NULL,''),
(X'7f3bf34bf655a9fc141bf38b4834e320','2027-01-10 02:26:11.469',NULL,NULL,''),
(X'8053602ed8c0b2218007059f9e5b3c91','2027-01-10 02:26:06.667',NULL,NULL,''),
(X'8272aff2718a33c0cdb1eb9bdfea1391','2027-01-10 02:26:20.714',NULL,NULL,'18'),
(X'82ca80132f591ea99da2c04cb2f8688f','2027-01-10 02:26:04.638',NULL,NULL,NULL),
(X'840a0d255c00683f2ec00297041d8d98','2027-01-10 02:26:10.857',NULL,NULL,'9'),
(X'8572ad6fc1a9bba4bec99fa016bda31f','2027-01-10 02:26:12.734',NULL,NULL,''),
(X'864616e561877ffa079be87abab84535','2027-01-10 02:26:15.190',NULL,NULL,''),
(X'86a36671d93ce45fe8cf04ed92b62340','2027-01-10 02:26:08.578','8',1,''),
(X'877542163dd6228b329d70128bdc9c10','2027-01-10 02:26:24.157',NULL,NULL,''),
(X'89b83c6b703cc7ed8efb9096684d5864','2027-01-10 02:25:59.579',NULL,NULL,NULL),
(X'8c14b2bd5be33ec489b4e12a8c544513','2027-01-10 02:26:03.996',NULL,NULL,NULL),
(X'8c224afeab8ddab1fd43ebb6333330fb','2027-01-10 02:26:09.802','11',1,''),
(X'8c3219862959a5dbd78258ffef5e2f91','2027-01-10 02:26:16.163','41',1,'14'),
(X'8d9ca4458c1fffe20e009b34a5dcca0e','2027-01-10 02:26:20.502',NULL,NULL,'18'),
(X'8e35a138eb76b3fd486943c5fd537632','2027-01-10 02:26:07.931',NULL,NULL,NULL),
(X'8eb3eb726e8697d1d844084a75adaa7a','2027-01-10 02:26:06.267',NULL,NULL,''),
(X'8fe64af94bc3dc1e2ab8fd22060b8f1f','2027-01-10 02:26:11.201',NULL,NULL,'10'),
(X'90e7eb9b155f4d8e4a21ce51f2ac127b','2027-01-10 02:26:10.472',NULL,NULL,NULL),
(X'918f263e4fb602c0d72eae9646b414f2','2027-01-10 02:26:09.238',NULL,NULL,'1'),
(X'92d540c57175235c17367c3876e27777','2027-01-10 02:26:08.409',NULL,NULL,''),
(X'938ed0b7f6806290d1811a2e1cf95958','2027-01-10 02:26:24.188',NULL,NULL,''),
(X'94692f5f49face6e714e57852f0de708','2027-01-10 02:26:16.312','25',1,''),
(X'948d816a1e88fc5a0e7450eaad6c11c1','2027-01-10 02:26:11.125','14',1,''),
(X'958422ef75aa46b5a268afd4ac91620d','2027-01-10 02:26:33.180','39',1,''),
(X'95a56de8c6a5e709d9afc1658c55942f','2027-01-10 02:26:11.571',NULL,NULL,''),
(X'97708037043bfe6c843cd9f640b155aa','2027-01-10 02:26:09.090','18',1,''),
(X'97827883dacffb84d6980727cfb60079','2027-01-10 02:26:31.429',NULL,NULL,''),
(X'9930f7c18c1a11a9655731501c8fda93','2027-01-10 02:26:17.713',NULL,NULL,''),
(X'996043d014595beefa54fec6451a1bb5','2027-01-10 02:26:20.523','34',1,''),
(X'998b22711dc35f96db311992f6b8cb4d','2027-01-10 02:26:10.393',NULL,NULL,''),
(X'9a21b7c1ced2c42e28f2f7625c65e791','2027-01-10 02:26:06.621',NULL,NULL,''),
(X'9adb8ef472d41878bffb002b1d2e92f0','2027-01-10 02:26:20.800','37',1,''),
(X'9b6b46cfc12fab8745c78b420accf7bd','2027-01-10 02:26:16.018',NULL,NULL,''),
(X'9bfd611a51a232828184fdc1486f8b86','2027-01-10 02:26:19.056','31',1,''),
(X'9c758701e5ac18cea86fe5b968cae619','2027-01-10 02:26:21.432',NULL,NULL,''),
(X'9c87e2e7353bc955300b7b585b8761e8','2027-01-10 02:26:16.245',NULL,NULL,NULL),
(X'9cc44c5fb3f28daa7d61be0887344a9d','2027-01-10 02:26:11.426',NULL,NULL,''),
(X'a6978cc9d91a630277ed4d6efc4a006d','2027-01-10 02:26:11.366',NULL,NULL,'10'),
(X'a72171880e623368d39bc1c79e19f356','2027-01-10 02:26:04.947',NULL,NULL,NULL),
(X'a75f5349516ae5799282696c312a42b0','2027-01-10 02:26:12.654',NULL,NULL,''),
(X'a7a39de6c8075e29caf93707131774be','2027-01-10 02:26:10.261',NULL,NULL,''),
(X'a93dcbda55b3823911470ce6c45808ce','2027-01-10 02:26:20.591','35',1,''),
(X'a96e64d4d0c455268042e8cebf6c53cf','2027-01-10 02:26:16.492','26',1,''),
(X'aa8c183c4b50f29229110e290ebc4dda','2027-01-10 02:26:13.024',NULL,NULL,NULL),
(X'aab125b9b6731ac9e5e8671802969504','2027-01-10 02:26:05.689','1',1,'1'),
(X'ac5361d26fafaf207ce2a4c4e8224778','2027-01-10 02:26:14.861',NULL,NULL,''),
(X'acce958eed2ee53de39ce6ba8acab533','2027-01-10 02:26:12.807',NULL,NULL,'10'),
(X'adba68e5b4822607a83b9ae4ae9d566d','2027-01-10 02:26:17.532',NULL,NULL,'16'),
(X'ae769a0c5ed4608fdd44507e3a64ef35','2027-01-10 02:26:10.420',NULL,NULL,NULL),
(X'af3daacba11e370426c743071ee7ff6e','2027-01-10 02:26:16.640',NULL,NULL,''),
(X'af4c8ebe6c1967c95c6515ee8e130fe2','2027-01-10 02:26:09.164',NULL,NULL,'1'),
(X'b27616189b7ddeaf252f5a7739e72ebd','2027-01-10 02:26:06.302','3',1,'3'),
(X'b369932e18e2b6133c5ba313986dab61','2027-01-10 02:26:12.541',NULL,NULL,''),
(X'b3d087feef565e695a01940bc7f13bd1','2027-01-10 02:26:14.829',NULL,NULL,'14'),
(X'b76daf24617e8e2fed99f817fe9e74d6','2027-01-10 02:26:10.656',NULL,NULL,NULL),
(X'b86ec6f25dc3d8300ae1258351dbb534','2027-01-10 02:26:14.591',NULL,NULL,''),
(X'bbce119c43d1d53d2de2e0504c9726c8','2027-01-10 02:26:10.960',NULL,NULL,NULL),
(X'bc33e195a5ba697de3e783b07ca82ab2','2027-01-10 02:26:11.592','18',1,''),
(X'bc8d5d0d5f522327b94e2f8431a30dae','2027-01-10 02:26:05.918',NULL,NULL,''),
(X'bcc87971e696871771a6917f1a9384ff','2027-01-10 02:26:06.881','6',1,'4'),
(X'bd37bc139f9a9402540f734ae853f424','2027-01-10 02:26:08.934','13',1,''),
(X'bd69c5e34e2a9ca7c2b3252d2aa11fd0','2027-01-10 02:26:15.205',NULL,NULL,''),
(X'bd6f3239b717d2e2ffd0dbd5c0095a9a','2027-01-10 02:26:16.585','27',1,''),
(X'be7fd2fca662e8f1754ea74a086f017e','2027-01-10 02:26:10.318','28',1,'8'),
(X'bed8d4eed798bb855c472086c3d6ad99','2027-01-10 02:26:11.026','30',1,'10'),
(X'c2403cd1ce233a989da6b004decbb92e','2027-01-10 02:26:09.208',NULL,NULL,'1'),
(X'c25c7ffeee0a6888ae2324d5dff46f92','2027-01-10 02:26:06.969',NULL,NULL,''),
(X'c2dce65da8c22e0ed512b2371ffb985e','2027-01-10 02:26:01.342',NULL,NULL,NULL),
(X'c4a3865199c2d4f537d944003312e499','2027-01-10 02:26:08.779',NULL,NULL,''),
(X'c52a235b1424c7ded0b1ab46b711152d','2027-01-10 02:26:17.413',NULL,NULL,NULL),
(X'c66429a38e14fe84ff87a5ec1086baa6','2027-01-10 02:26:20.295',NULL,NULL,NULL),
(X'c6802e9a07f7c6677e6855d634d10499','2027-01-10 02:26:20.399','33',1,''),
(X'c7599139315cef4f7bc8754188188208','2027-01-10 02:26:10.467',NULL,NULL,''),
(X'c8b797ae843317d1ad87132d6d2d928a','2027-01-10 02:26:12.835','20',1,''),
(X'c8c0c5d6f8a6b27a1aa6bed03cbcd62a','2027-01-10 02:26:17.742',NULL,NULL,''),
(X'c8ea93c89ab04027fdc1356cbb78b345','2027-01-10 02:26:20.271','32',1,''),
(X'c924edef78c942fdd3d53fe869371d35','2027-01-10 02:26:17.486',NULL,NULL,'16'),
(X'cb30898a9572db94462f1b48bf2d8903','2027-01-10 02:26:09.668',NULL,NULL,''),
(X'cba4768113b1a4c770259c4a3bb492a0','2027-01-10 02:26:09.889','24',1,'7'),
(X'cbe74ba089834bfe0ee57c64cb59df5b','2027-01-10 02:26:13.808','22',1,''),
(X'cdbb2827bd1fe5458b73917c0d937641','2027-01-10 02:26:13.349',NULL,NULL,NULL),
(X'ce248cf900367ea5a60c74d529674c3f','2027-01-10 02:26:10.010',NULL,NULL,'7'),
(X'cedf9d67d42e58f4eb1916568a0b0e6a','2027-01-10 02:26:05.180',NULL,NULL,NULL),
(X'd14a4e8e99323082f62a90fb04a3ccba','2027-01-10 02:26:20.861','38',1,''),
(X'd210cfcd916c1c91344e83845d64455d','2027-01-10 02:26:08.965','14',1,''),
(X'd222f2c83878af1d83ddc338f70fa13b','2027-01-10 02:26:06.777','4',1,''),
(X'd44173f53dfafc79baa64128f9d6b89a','2027-01-10 02:26:16.281','42',1,'15'),
(X'd4da082b6a2241a3248e2f0f88110c27','2027-01-10 02:26:11.279',NULL,NULL,'10'),
(X'd5253a9d2f4931182cb79d68b4191c22','2027-01-10 02:26:20.718',NULL,NULL,''),
(X'd6045d85bcb98052d4d271de9bbf0891','2027-01-10 02:26:14.786',NULL,NULL,NULL),
(X'd6bb8cd14a58585bb4ae2d9a993fdb98','2027-01-10 02:26:20.896',NULL,NULL,''),
(X'd7d2a2085d0e59b0510730f4db70e6f9','2027-01-10 02:26:14.005',NULL,NULL,'13'),
(X'd90f06a6747baa46ed220b4308b8934f','2027-01-10 02:26:16.532',NULL,NULL,''),
(X'da3cf433dbdc37e7d1801f5c038adda7','2027-01-10 02:26:08.267',NULL,NULL,''),
(X'db17c2a4dd113f7a68a906e01a2282ee','2027-01-10 02:26:33.145','58',1,'5'),
(X'db78daedbbb1c9fd3c310ae34d9d6392','2027-01-10 02:26:08.652',NULL,NULL,'1'),
(X'dbed8aa97c23a73c59de4161c26b3a23','2027-01-10 02:26:09.023','16',1,''),
(X'dc385053e01683da4eefeafbc9311686','2027-01-10 02:26:16.822',NULL,NULL,NULL),
(X'dca12193d7ab6e08c8f889a989ba8928','2027-01-10 02:26:08.049',NULL,NULL,''),
(X'dd596d191933e30db5c697f430f10c39','2027-01-10 02:26:14.461',NULL,NULL,NULL),
(X'dd9d0e6028fe7e1e28ec9013da548941','2027-01-10 02:26:17.708',NULL,NULL,''),
(X'dfcebaf106ce2b40d42d642c25601df6','2027-01-10 02:26:23.559',NULL,NULL,''),
(X'e01c9a095cf3d122e4ca9e73516e9ae6','2027-01-10 02:26:09.746',NULL,NULL,'7'),
(X'e0c388dcd4dbe73e433d7811e7ee0e95','2027-01-10 02:26:10.293','27',1,''),
(X'e0c9760e76c87418c1251280cefa9617','2027-01-10 02:26:12.874',NULL,NULL,'10'),
(X'e12130afa42b72cfec5487094ff681ca','2027-01-10 02:26:20.740',NULL,NULL,NULL),
(X'e14d98dad58e385ada7991fafed2d2c1','2027-01-10 02:26:16.396','43',1,'15'),
(X'e2003384d8e15dba81f937f0b9a97249','2027-01-10 02:26:06.656',NULL,NULL,NULL),
(X'e2f128355609c701b4c09aecbf3f6d42','2027-01-10 02:26:05.436',NULL,NULL,NULL),
(X'e4444f19380afa02ece699bd6321a6f6','2027-01-10 02:26:10.657',NULL,NULL,''),
(X'e4fbb448fb514ef8a2443e438e2bb044','2027-01-10 02:26:13.709',NULL,NULL,''),
(X'e524fceaaeab8f443ffb0628d4c318c3','2027-01-10 02:26:11.057','31',1,''),
(X'e8e646a629580462deaea63e49dc55e2','2027-01-10 02:26:13.716',NULL,NULL,''),
(X'e95ce93deed51348b570c265a4f18aed','2027-01-10 02:26:11.659',NULL,NULL,''),
(X'e96c611bfbf829641d9b8774e7bdd7d2','2027-01-10 02:26:08.658',NULL,NULL,''),
(X'eb9ba27eac612a18a9dd008ff860a03c','2027-01-10 02:26:11.565',NULL,NULL,''),
(X'ec42b85c9b70d565ee1aa772274d3692','2027-01-10 02:26:20.678','36',1,''),
(X'ee131ea01e025143688b2bbc8d2eb5a8','2027-01-10 02:26:31.406',NULL,NULL,''),
(X'ef4bc502d53466e1664b38638268ed92','2027-01-10 02:26:04.355',NULL,NULL,NULL),
(X'ef7ae69fa56908b8deb564d8864f4fa6','2027-01-10 02:26:17.035','29',1,''),
(X'efabfc634b4079844c5c386d494ad1d2','2027-01-10 02:26:08.541','10',1,'1'),
(X'f04555774b9159494af496792bff7da4','2027-01-10 02:26:19.043',NULL,NULL,'17'),
(X'f1b264199df78c23078601f251dc3ec8','2027-01-10 02:26:05.794','1',1,''),
(X'f1ec1f6b7a9c8cf151a0ade040418010','2027-01-10 02:26:08.000','7',1,''),
(X'f218a9c262be81dcf5434955369dc30a','2027-01-10 02:26:05.360',NULL,NULL,NULL),
(X'f2626179d9f509f9b5a5eade8201a9f1','2027-01-10 02:26:20.371',NULL,NULL,'18'),
(X'f26f8938ae7fb01513cdcf7e0f89d94c','2027-01-10 02:26:16.634',NULL,NULL,''),
(X'f4f44700595d415dcafb58f441659b97','2027-01-10 02:26:09.138',NULL,NULL,'1'),
(X'f62334f53ae8f064b73744ca81b8cd33','2027-01-10 02:26:04.297',NULL,NULL,NULL),
(X'f673f9f812d6a66b12b27bb27044aab4','2027-01-10 02:26:05.953','2',1,'1'),
(X'f853ff10add5c794ccf99b5c9fca52d7','2027-01-10 02:26:13.748',NULL,NULL,'12'),
(X'f8c5254089abeda97a08db9dd7d19949','2027-01-10 02:26:08.901','10',1,''),
(X'f8fc829dd1761c3986aa9e70f637ec34','2027-01-10 02:26:05.484',NULL,NULL,NULL),
(X'f8fd85d15d1c3e25360d342afbeb0b98','2027-01-10 02:26:11.314','16',1,''),
(X'f91f3e72a2ce40b68103dd397fee2d0e','2027-01-10 02:26:16.953',NULL,NULL,'15'),
(X'fac149599c85731c0e57e8ebdcda3728','2027-01-10 02:26:14.197','23',1,''),
(X'fb03da9a508d5fcc2be1a8fa2aa6fc47','2027-01-10 02:26:18.694',NULL,NULL,''),
(X'fdb6c7abfcbc7eed7e150923645b27c4','2027-01-10 02:26:13.407',NULL,NULL,NULL),
(X'fde21c544436aa2b5d926ffd6a6a0e32','2027-01-10 02:26:11.387','17',1,''),
(X'fee95f5a087609e34cd586604254659b','2027-01-10 02:26:19.696',NULL,NULL,''),
(X'ff123dfdf2e2d550e2d6f6ac5f0e7b85','2027-01-10 02:26:05.988','2',1,'');
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-10 02:26:00.000',X'7265706169726572',1,0),
(4,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,1),
(7,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',1,0),
(8,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,1),
(10,'2027-01-10 02:26:00.000',X'6f7574616765',0,8),
(12,'2027-01-10 02:26:00.000',X'7374657073',2,0),
(14,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,1),
(15,'2027-01-10 02:26:00.000',X'6465706c6f796564',1,1),
(15,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,3),
(17,'2027-01-10 02:26:00.000',X'6372617368696e67',0,2),
(18,'2027-01-10 02:26:00.000',X'76657273696f6e73',1,0),
(18,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',0,1),
(19,'2027-01-10 02:26:00.000',X'77c3b6726b65722d31',1,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',17,'2027-01-10 02:26:20.701',NULL),
(X'637573746f6d657273',16,'2027-01-10 02:26:18.687',NULL),
(X'6465706c6f796564',15,'2027-01-10 02:26:17.700',NULL),
(X'6c696d69746564',7,'2027-01-10 02:26:10.649',NULL),
(X'6f7574616765',10,'2027-01-10 02:26:13.662',NULL),
(X'707573683a766d3a3234333330',11,'2027-01-10 02:26:13.662',NULL),
(X'7265706169726572',4,'2027-01-10 02:26:08.651',NULL),
(X'7374657073',12,'2027-01-10 02:26:14.666',NULL),
(X'76657273696f6e73',18,'2027-01-10 02:26:20.701',NULL),
(X'77c3b6726b65722d31',1,'2027-01-10 02:26:09.653',NULL),
(X'77c3b6726b65722d31',3,'2027-01-10 02:26:06.653',NULL),
(X'77c3b6726b65722d31',4,'2027-01-10 02:26:07.637',NULL),
(X'77c3b6726b65722d31',6,'2027-01-10 02:26:08.651',NULL),
(X'77c3b6726b65722d31',7,'2027-01-10 02:26:10.649',NULL),
(X'77c3b6726b65722d31',8,'2027-01-10 02:26:10.649',NULL),
(X'77c3b6726b65722d31',14,'2027-01-10 02:26:14.666',NULL),
(X'77c3b6726b65722d31',15,'2027-01-10 02:26:16.671',NULL),
(X'77c3b6726b65722d31',18,'2027-01-10 02:26:20.701',NULL),
(X'77c3b6726b65722d31',19,'2027-01-10 02:26:21.705',NULL);
