CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_BdG7tNhCL54VTeEdAvU+lV1ZHCn8mQa7mJBxwZ1v31A=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-08 02:34:33.573',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_16fkhqyvDk9LbKgtLbbLVJ46EEpcSEHSInR7DHPxRUQ=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-08 02:34:33.573',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_9R31qU6BY9rb1F5k2abH1lZ2P2SBHV9RKhmQBTgr3ew=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-08 02:34:33.573',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-12 06:34:18.628','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('a4e7d1dd202b','Workers',X'1e93d4f371db818e55f27d10055b41de345856a868eda5aba3a940d87161518b','[\"work\"]','[\"orders\"]','2027-01-08 02:34:13.465','2027-02-18 18:34:13.437',NULL,X'156f5e7e5e6747e02d107e631d88ae7279d53332d39106ee13344f6d6fd11f2d','2027-01-09 02:34:13.479',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-08 02:34:11.911',NULL,'2027-01-08 02:34:13.464',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`), KEY `audit_log_by_queue` (`queue`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=49 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-08 02:34:11.913',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-08 02:34:11.914',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-08 02:34:13.468',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a613465376431646432303262',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-18T18:34:13.437Z\"}','10e9d2bd-ea03-4c9c-8e44-1b7311e98c91',X'3132372e302e302e31'),
('4','2027-01-08 02:34:13.482',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a613465376431646432303262',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-09T02:34:13.479Z\"}','26065940-9ae0-4e42-a9b1-27f7087fb928',X'3132372e302e302e31'),
('5','2027-01-08 02:34:13.533',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','0159275e-2459-4f7f-99eb-ad0fb737dce0',X'3132372e302e302e31'),
('6','2027-01-08 02:34:13.674',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a656335646532653736366534393561366465333465623164',NULL,NULL,NULL,NULL,'6bf03777-c3e1-4509-afe8-72bb72e94309',X'3132372e302e302e31'),
('7','2027-01-08 02:34:13.717',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'d591f427-1633-42b9-8337-f7c86212d0fe',X'3132372e302e302e31'),
('8','2027-01-08 02:34:13.908',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','2e898efe-43c0-4416-bc86-00b63d02c07e',X'3132372e302e302e31'),
('9','2027-01-08 02:34:13.971',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','b60e36db-18bb-46cd-b569-5f37bfe3ae8d',X'3132372e302e302e31'),
('10','2027-01-08 02:34:14.083',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b38d9a09-cdf3-47bb-b6df-d1ac6f763f06',X'3132372e302e302e31'),
('11','2027-01-08 02:34:14.124',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','de3ee45a-dbfc-4a13-97e1-8c9ae948f67d',X'3132372e302e302e31'),
('12','2027-01-08 02:34:14.154',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','6aa548ef-9e62-4a55-9456-e33886298e43',X'3132372e302e302e31'),
('13','2027-01-08 02:34:14.822',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0ef2b612-18dd-46e8-9ed3-feceb0f9bf68',X'3132372e302e302e31'),
('14','2027-01-08 02:34:15.000',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','0a1a0961-fc1d-4a20-8dbe-877e882596a0',X'3132372e302e302e31'),
('15','2027-01-08 02:34:15.332',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','a5863a9b-9f01-4635-9085-589f8e6bc383',X'3132372e302e302e31'),
('16','2027-01-08 02:34:15.347',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a61756469746564','audited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','1af48007-2d5d-48de-b563-5e6019e4a6cf',X'3132372e302e302e31'),
('17','2027-01-08 02:34:15.444',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.delete',X'6f7065726174696f6e3a32','audited','long ago',NULL,'{\"action\":\"delete\",\"filter\":{\"queue\":\"audited\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','0ce2d950-4a9a-478a-9342-f73eb9f9e55b',X'3132372e302e302e31'),
('18','2027-01-08 02:34:15.893',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a33','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','44e819b5-57bf-48f7-89f5-6c05128ecf8e',X'3132372e302e302e31'),
('19','2027-01-08 02:34:16.087',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','a26f7e43-759f-457b-bedd-58a348e687a5',X'3132372e302e302e31'),
('20','2027-01-08 02:34:16.343',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c592929e-374c-438c-aa48-f91561b67d6d',X'3132372e302e302e31'),
('21','2027-01-08 02:34:16.463',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-08T02:34:16.458Z\",\"heldBy\":\"key:recorded\"}','1b7e53bc-dd2c-451e-8082-e1493c4f66fd',X'3132372e302e302e31'),
('22','2027-01-08 02:34:16.483',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-08T02:34:16.482Z\"}','03e94dcd-3709-43e2-86f8-08d269ea785f',X'3132372e302e302e31'),
('23','2027-01-08 02:34:16.516',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','59c08f99-ff24-4e2d-a07e-3c492c59b01d',X'3132372e302e302e31'),
('24','2027-01-08 02:34:16.564',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','9e0d8132-8a80-4332-9733-33398be2872f',X'3132372e302e302e31'),
('25','2027-01-08 02:34:16.619',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','b0aeee62-0628-4d23-8192-36731822b9b0',X'3132372e302e302e31'),
('26','2027-01-08 02:34:16.689',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a64656661756c7473','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"catchUpBeyondWindow\":true,\"task\":{\"type\":\"defaults\",\"threadId\":null},\"specs\":[{\"cron\":\"0 14 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','bc1390a0-de5d-4603-a4ad-8c3fd014cfa3',X'3132372e302e302e31'),
('27','2027-01-08 02:34:16.723',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-08T02:34:16.705Z\",\"taskId\":\"29\"}','27516de1-f1bc-4c03-b2df-f80763672bd1',X'3132372e302e302e31'),
('28','2027-01-08 02:34:16.755',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','dc1ea632-d6ee-48be-a1ec-4da890458829',X'3132372e302e302e31'),
('29','2027-01-08 02:34:16.780',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','a573ccb7-afe0-478d-b418-01fa8c07c98f',X'3132372e302e302e31'),
('30','2027-01-08 02:34:16.788',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2200a1db-b5d2-434d-b9c9-a925262d893e',X'3132372e302e302e31'),
('31','2027-01-08 02:34:18.437',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3331','outage',NULL,NULL,'{\"newIds\":[\"33\"],\"tasks\":1,\"ids\":[\"31\"]}','5aff4934-3c9f-4fa9-859f-a34fe545d5e8',X'3132372e302e302e31'),
('32','2027-01-08 02:34:18.548',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','16dbac89-112f-407c-836d-7b8e304b79be',X'3132372e302e302e31'),
('33','2027-01-08 02:34:18.589',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'aca1601b-7a71-4941-8375-d7ce8189c292',X'3132372e302e302e31'),
('34','2027-01-08 02:34:18.649',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-12T06:34:18.628Z\"}','0bd273d0-b0b6-4301-b91e-c9e7ab76bf5e',X'3132372e302e302e31'),
('35','2027-01-08 02:34:18.664',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','49da55c4-cd89-4677-aff8-7bd7d1ec57f0',X'3132372e302e302e31'),
('36','2027-01-08 02:34:18.673',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','0f041e2c-6c76-4bf8-96ec-fe47eebfe44d',X'3132372e302e302e31'),
('37','2027-01-08 02:34:18.716',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','63f427e8-9fbd-44ee-911c-466f3b1e2939',X'3132372e302e302e31'),
('38','2027-01-08 02:34:18.742',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','7984e6f6-70b6-48aa-9291-6e44c61af40d',X'3132372e302e302e31'),
('39','2027-01-08 02:34:18.758',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e79bfb42-6e27-4762-865f-ded8c40b229b',X'3132372e302e302e31'),
('40','2027-01-08 02:34:19.191',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','fb2438cc-9431-4ef9-84a0-83debd12cf9a',X'3132372e302e302e31'),
('41','2027-01-08 02:34:19.235',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a34','ledger',NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','e89c2fb1-482c-46bf-a66d-365d76875873',X'3132372e302e302e31'),
('42','2027-01-08 02:34:20.405',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','f2590ee6-8239-46eb-839f-0acc74398b9f',X'3132372e302e302e31'),
('43','2027-01-08 02:34:20.563',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a35','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','e5e84202-65ae-44d7-8ec6-6573c7a77884',X'3132372e302e302e31'),
('44','2027-01-08 02:34:20.824',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','55250380-5242-459d-a359-294ddbcca37c',X'3132372e302e302e31'),
('45','2027-01-08 02:34:20.838',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-08T02:34:20.833Z\",\"until\":null}}','e9e59e59-dda2-4969-8125-dabe50b1c48c',X'3132372e302e302e31'),
('46','2027-01-08 02:34:20.862',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-08T02:34:20.833Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-08T02:34:20.855Z\",\"until\":\"2027-01-08T04:34:20.855Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-08T02:34:20.833Z\",\"until\":null}}','f2b8ba2d-1469-4371-98c6-7ca46ebd1757',X'3132372e302e302e31'),
('47','2027-01-08 02:34:20.914',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2e894993-b6d6-42bf-8221-ec1634f76237',X'3132372e302e302e31'),
('48','2027-01-08 02:34:23.369',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a76657273696f6e73','versions',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','be917c58-4c3f-4130-9bc8-3ab00ff4dbda',X'3132372e302e302e31');
CREATE TABLE `audited_tasks` ( `task_id` bigint(20) NOT NULL, `operation_id` bigint(20) NOT NULL, `at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`,`operation_id`), KEY `audited_tasks_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audited_tasks VALUES
('9','2','2026-12-08 02:34:15.516');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('23','2027-01-08 02:35:16.253','{\"id\":\"23\",\"queueId\":7,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799375656098,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799375656098,\"endedAtMs\":1799375656246,\"error\":null,\"resultError\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799375656119,\"expiresAtMs\":1799379256119,\"heardAtMs\":1799375656119,\"progress\":null},\"successorId\":null,\"supersededBy\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(8,'{\"state\":\"open\",\"sinceMs\":1799375656482,\"probedAtMs\":1799375656482,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
('dead-tasks',6,'1'),
('dead-tasks',8,'1'),
('dead-tasks',10,'3'),
('dead-tasks',14,'2'),
('dead-tasks',15,'4'),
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
('tasks',18,'2');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,0,'11','2','4','1','1','2027-01-08 02:34:15.917366'),
(2,0,'1','0','0','0','0','2027-01-08 02:34:14.791555'),
(3,0,'0','0','0','0','0','2027-01-08 02:34:14.791555'),
(4,0,'2','0','1','0','1','2027-01-08 02:34:15.804667'),
(5,0,'0','0','0','1','0','2027-01-08 02:34:35.582145'),
(6,0,'0','0','0','0','0','2027-01-08 02:34:15.479384'),
(7,0,'2','1','0','0','0','2027-01-08 02:34:16.317574'),
(8,0,'2','0','2','1','0','2027-01-08 02:34:16.464843'),
(9,0,'1','0','0','0','0','2027-01-08 02:34:16.723588'),
(10,0,'0','0','0','3','0','2027-01-08 02:34:18.534206'),
(12,0,'2','0','0','0','2','2027-01-08 02:34:19.182649'),
(13,0,'1','0','0','0','0','2027-01-08 02:34:18.903868'),
(14,0,'1','0','0','0','0','2027-01-08 02:34:20.391983'),
(15,0,'0','0','0','2','1','2027-01-08 02:34:20.621869'),
(16,0,'1','0','0','0','0','2027-01-08 02:34:20.870204'),
(17,0,'1','1','0','0','0','2027-01-08 02:34:23.362711'),
(18,0,'3','1','1','0','1','2027-01-08 02:34:23.519624');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-08 02:34:14.424','2027-01-08 02:34:14.424','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:14.456','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('26',8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-08 02:34:16.356','2027-01-08 02:34:16.356','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:16.372','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','13',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('30',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-08 02:34:18.365','2027-01-08 02:34:16.802','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:18.402',NULL,'down',X'adf02c67c84e5897','19',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('32',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-08 02:34:17.006','2027-01-08 02:34:16.841','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:17.137',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('33',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-08 02:34:18.477','2027-01-08 02:34:18.432','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'31',NULL,'2027-01-08 02:34:18.526',NULL,'down',X'adf02c67c84e5897','21',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_31_1799375656811'),
('44',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-08 02:34:20.502','2027-01-08 02:34:20.502','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:20.528','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','27',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('46',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-08 02:34:20.594','2027-01-08 02:34:20.594','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'43',NULL,'2027-01-08 02:34:20.617','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','29',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_43_1799375660450'),
('54',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-08 02:34:35.555','2027-01-08 02:34:35.555','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-08 02:34:35.574','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','37',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, `kept_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'1f726f772d39','20','2027-02-07 02:34:15.854',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d37','19','2027-01-08 02:44:15.830',X'00000000000000133aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d39','20','2027-01-08 02:44:15.854',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(18,X'72656c6561736564','53','2027-01-08 02:44:23.501',X'0000000000000035f22ddd77e3f7f2cd9875e746f30e4ed04b9d3eb54b8ad430777f6d91bc96b232','1970-01-01 00:00:00.000'),
(18,X'7265706c61636564','50','2027-01-08 02:44:23.393',X'0000000000000032cdde7567a454b3756384daa0f8597217f00ab2d148d60c0db4d167de374b665e','1970-01-01 00:00:00.000'),
(18,X'73757065727365646564','52','2027-01-08 02:44:23.494',X'00000000000000344c476666741ca1ee6185916fa196e17774dadd9e058be1ad8ffdb8fe1d8378ba','1970-01-01 00:00:00.000');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('9',6,'2027-01-08 02:34:15.469'),
('39',14,'2027-01-08 02:34:19.325');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-08 02:34:16.777',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL DEFAULT '', PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('54','2027-01-08 02:34:35.574',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8',NULL,'');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-08 02:00:00','3'),
(X'32732894b100d8c8','2027-01-08 02:00:00','1'),
(X'499abd3446e4421e','2027-01-08 02:00:00','1'),
(X'710eeb26377cdb19','2027-01-08 02:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-08 02:00:00','1'),
(X'adf02c67c84e5897','2027-01-08 02:00:00','4'),
(X'c96ac4c05b655bef','2027-01-08 02:00:00','1'),
(X'cf01883e02f652ad','2027-01-08 02:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',15,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-08 02:34:20.476','2027-01-08 02:34:20.617','46',NULL,NULL,NULL),
(X'32732894b100d8c8',15,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-08 02:34:20.438','2027-01-08 02:34:20.438','42',NULL,NULL,NULL),
(X'499abd3446e4421e',14,NULL,'','0','0','2027-01-08 02:34:19.213','2027-01-08 02:34:19.213','39',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-08 02:34:14.456','2027-01-08 02:34:14.456','2','2027-01-08 02:34:15.327','2027-01-08 02:34:15.327','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',8,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-08 02:34:16.372','2027-01-08 02:34:16.372','26',NULL,NULL,NULL),
(X'adf02c67c84e5897',10,NULL,'down','3','1','2027-01-08 02:34:17.008','2027-01-08 02:34:18.526','33',NULL,NULL,NULL),
(X'c96ac4c05b655bef',6,NULL,'','0','0','2027-01-08 02:34:15.384','2027-01-08 02:34:15.384','9',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-08 02:34:14.858','2027-01-08 02:34:14.914','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('38','2027-01-12 02:34:19.179');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-08 02:34:14.442','2027-01-08 02:34:14.456','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-08 02:34:14.764','2027-01-08 02:34:14.775','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-08 02:34:14.849','2027-01-08 02:34:14.858','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-08 02:34:14.886','2027-01-08 02:34:14.914','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('10',1,'8',0,X'77c3b6726b65722d31','2027-01-08 02:34:15.600','2027-01-08 02:34:15.619',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('26',1,'13',0,X'77c3b6726b65722d31','2027-01-08 02:34:16.364','2027-01-08 02:34:16.372','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',8,X'c9e417c37e9db90f29c3acaccf798d09'),
('30',1,'14',0,X'6f7574616765','2027-01-08 02:34:16.859','2027-01-08 02:34:16.865',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'19',0,X'6f7574616765','2027-01-08 02:34:18.371','2027-01-08 02:34:18.402',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'15',0,X'6f7574616765','2027-01-08 02:34:16.884','2027-01-08 02:34:16.890',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'17',0,X'6f7574616765','2027-01-08 02:34:16.993','2027-01-08 02:34:17.008',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',1,'16',0,X'6f7574616765','2027-01-08 02:34:16.900','2027-01-08 02:34:16.906',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',2,'18',0,X'6f7574616765','2027-01-08 02:34:17.113','2027-01-08 02:34:17.137',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',1,'20',0,X'6f7574616765','2027-01-08 02:34:18.444','2027-01-08 02:34:18.477',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',2,'21',0,X'6f7574616765','2027-01-08 02:34:18.517','2027-01-08 02:34:18.526',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('42',1,'25',0,X'77c3b6726b65722d31','2027-01-08 02:34:20.427','2027-01-08 02:34:20.438','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('43',1,'26',0,X'77c3b6726b65722d31','2027-01-08 02:34:20.467','2027-01-08 02:34:20.476','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('44',1,'27',0,X'77c3b6726b65722d31','2027-01-08 02:34:20.516','2027-01-08 02:34:20.528','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('46',1,'29',0,X'6465706c6f796564','2027-01-08 02:34:20.613','2027-01-08 02:34:20.617','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('48',1,'30',1,X'6372617368696e67','2027-01-08 02:34:20.926','2027-01-08 02:34:22.140','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('48',2,'31',1,X'6372617368696e67','2027-01-08 02:34:22.153','2027-01-08 02:34:23.339','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('49',1,'33',0,X'77c3b6726b65722d31','2027-01-08 02:34:23.382','2027-01-08 02:34:23.407',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,18,X'ac249c5754cc9ea26989727281e05998'),
('54',1,'37',0,X'77c3b6726b65722d31','2027-01-08 02:34:35.566','2027-01-08 02:34:35.574','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-08 02:34:14.314','2027-01-08 02:34:14.314','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-08 02:34:14.398','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-08 02:34:14.369','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-08 02:34:14.753','2027-01-08 02:34:14.753','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-08 02:34:14.775',NULL,X'77c3b6726b65722d31','2027-01-08 02:34:14.764','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-08 02:34:14.840','2027-01-08 02:34:14.840','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-08 02:34:15.087',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-08 02:34:14.875','2027-01-08 02:34:14.875','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-08 02:34:15.087',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-08 02:34:15.087','2027-01-08 02:34:15.087','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-08 02:34:15.244',NULL,X'7265706169726572','2027-01-08 02:34:15.222','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499826,'task_5_1799375654840',NULL),
('22',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-08 02:34:15.879','2027-01-08 02:34:15.879','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-08 02:34:15.910',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('31',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-08 02:34:16.990','2027-01-08 02:34:16.811','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-08 02:34:18.432',NULL,NULL,NULL,'17','33',NULL,'down',NULL,5,NULL,NULL,0,NULL,'15',NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('34',12,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-08 02:34:18.792','2027-01-08 02:34:18.792','1',1,NULL,NULL,NULL,1,'2027-01-08 02:34:18.857',NULL,X'7374657073','2027-01-08 02:34:18.836','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499826,NULL,NULL),
('36',12,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-08 02:34:19.108','2027-01-08 02:34:19.108','1',1,NULL,NULL,NULL,1,'2027-01-08 02:34:19.154',NULL,X'7374657073','2027-01-08 02:34:19.129','23',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'37','2',NULL,NULL,499826,NULL,NULL),
('40',14,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:19.243','2027-01-08 02:34:19.243','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-08 02:34:20.287',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-08 02:34:20.243',499826,NULL,NULL),
('42',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-08 02:34:20.417','2027-01-08 02:34:20.417','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-08 02:34:20.594',NULL,NULL,NULL,'25','45','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('43',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-08 02:34:20.450','2027-01-08 02:34:20.450','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-08 02:34:20.594',NULL,NULL,NULL,'26','46','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'26',NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL),
('45',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-08 02:34:20.594','2027-01-08 02:34:20.594','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'42',NULL,1,'2027-01-08 02:34:20.607',NULL,X'6465706c6f796564','2027-01-08 02:34:20.602','28',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499826,'task_42_1799375660417',NULL),
('49',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-08 02:34:23.375','2027-01-08 02:34:23.375','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-08 02:34:23.407',NULL,NULL,NULL,'33',NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,499826,NULL,'50'),
('50',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-08 02:34:23.393','2027-01-08 02:34:23.393','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-08 02:34:23.471',NULL,X'76657273696f6e73','2027-01-08 02:34:23.456','34',NULL,NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499826,NULL,NULL);
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-09 02:34:15.869',X'5e0448c712f57a39cdd6f0acf94222d1b28607e4824b52ebac02a3c2b627ca154515e500999ea61bffb373b7aaaa53477eea6233ead2aa8938cc1d36af2d070e9a0efedcc1d0b2cf219810b29374daea85109de533d757dc7f60eb3e697ab411f3fe6f265c6feb1dc33fd6dbc0cdec6e78cdc1791a5104185808fdcd27d70a92ef9e5a8634596d3961cc86d79517a0b80bbe64424e8374df0198542529c702c503339cf10350c345542dc5cd9134ad66760495e6c7879fa78c11e6dcec1b3ac2e75ea2ff83df04b8ce7852ad76851394566186dfcd73b0a6bce09fa3479b7b485832637662bb283928abd3ba758f3bd5508c21e1921d73af1e4faae4221e17f50eac4f0150e2e5208127f32222c2e67294531d7c59ec13392a97eaf39439dca00c4fa187a1203673e4e96fd9f24f3042a8b00ecb');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'f4b208ef0fe5a3e36c5a3d594cc9dc74ec6ca5fb61f25ab8da844fffe19a28e5');
CREATE TABLE `join_counts` ( `join_id` bigint(20) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `removed` bigint(20) NOT NULL, `in_dlq` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_counts VALUES
('2',0,'1','1','0','0','0');
CREATE TABLE `join_tasks` ( `join_id` bigint(20) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_tasks VALUES
('1','34'),
('2','36'),
('2','37');
CREATE TABLE `joins` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_id` int(10) unsigned NOT NULL, `name` varbinary(400) DEFAULT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL, `wait_for_dead` tinyint(4) NOT NULL, `final_queue_id` int(10) unsigned NOT NULL, `final_task` text NOT NULL, `final_payload` mediumtext NOT NULL, `returns_count` bigint(20) unsigned NOT NULL DEFAULT 0, `created_at` datetime(3) NOT NULL, `closed_at` datetime(3) DEFAULT NULL, `task_id` bigint(20) DEFAULT NULL, `counts` varchar(200) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `joins_by_state` (`state`,`id`), KEY `joins_by_end` (`queue_id`,`closed_at`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO joins VALUES
('1',12,X'656e646564','closed',1,13,'{\"type\":\"ended\"}','','0','2027-01-08 02:34:18.791','2027-01-08 02:34:18.903','35','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',12,X'67726f776e','open',1,13,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-08 02:34:19.105',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-08 02:34:13.624');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, `place` bigint(20) NOT NULL DEFAULT 0, `fills` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`), KEY `lanes_in_ring` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`place`,`lane`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(7,X'74656e616e742d31',5,'2027-01-08 02:34:16.314','4226746879',X'','0','1842560672066560','0'),
(16,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-08 02:34:20.868','2123222544',X'6e6f6e65','1799382860855','1842560676729856','0');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=38 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000c','10','12',1,X'77c3b6726b65722d31','2027-01-08 02:34:15.705','2027-01-08 03:34:15.705',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000018','12','24',7,X'77c3b6726b65722d31','2027-01-08 02:34:16.302','2027-01-08 03:34:16.302',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','9','11',1,X'77c3b6726b65722d31','2027-01-08 02:34:15.657','2027-01-08 03:34:15.674','{\"done\":0.5}','2027-01-08 02:34:15.675',NULL,3600000,NULL,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c','35','51',18,X'77c3b6726b65722d31','2027-01-08 02:34:23.487','2027-01-08 03:34:23.487',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','32','48',17,X'6372617368696e67','2027-01-08 02:34:23.349','2027-01-08 03:34:23.349',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=70 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(69,'1764807000000','IndexAuditLog1764807000000');
CREATE TABLE `missing_commits` ( `mark` binary(16) NOT NULL, `committed_at` datetime(3) NOT NULL, `changed_at` datetime(3) NOT NULL, PRIMARY KEY (`mark`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO missing_commits VALUES
(X'711911330672a1879fc16fe4f14b559c','2027-01-08 02:34:35.582','2027-01-08 02:34:35.720');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('5',1,X'0000000000000000',0,1,'45'),
('5',2,X'162d05f926383cec',0,1,'46'),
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
('1',1,'5',4,X'7265706169726564','2027-01-08 02:34:14.858',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-08 02:34:14.914',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('3',1,'22',1,X'63616e63656c6c6564','2027-01-08 02:34:15.879',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('4',1,'39',14,NULL,'2027-01-08 02:34:19.197',NULL,6,NULL,NULL,NULL,NULL,NULL),
('5',1,'42',15,NULL,'2027-01-08 02:34:20.438',X'32732894b100d8c8',3,NULL,'45',NULL,NULL,NULL),
('5',2,'43',15,NULL,'2027-01-08 02:34:20.476',X'162d05f926383cec',4,NULL,'46',X'162d05f926383cec',NULL,NULL),
('5',3,'44',15,NULL,'2027-01-08 02:34:20.528',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=6 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-08 02:34:15.087','2027-01-08 02:34:14.939','2027-01-08 02:34:15.145',NULL,'{}'),
('3','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-08 02:34:15.887','2027-01-08 02:34:15.998','2027-01-08 02:34:15.998','{}'),
('4','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-08 02:34:19.223','2027-01-08 02:34:19.390','2027-01-08 02:34:19.390','{\"queuePatterns\":[\"*\"]}'),
('5','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-08 02:34:20.594','2027-01-08 02:34:20.553',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$dCxrkB47dWbsxoqOUl/vpw$g845DyvRleFikdN7J7yGx5jU3qtfQ2qZnpH5ilBdGoE','admin','2027-01-08 02:34:11.908',1,'[\"*\"]',1,NULL,NULL,'2027-01-08 02:34:13.667',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$ICAjeFyLmH66IMWX/6M1rA$r9PjwNRtYoLd4tDsjVlDB/7T9OsFDD8qqv4Bqtlodhs','viewer','2027-01-08 02:34:13.518',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(16,X'4b756e64652fc3bc20f09fa7b5','2027-01-08 02:34:20.855','2027-01-08 04:34:20.855',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-08 02:34:20.833','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 bmrMhPYfUZiYdk9XxMyWviD2YQU=','vm:28729',1,'0','2027-01-08 02:34:11.914',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'0464974cbad3a8c774156346bd478bcc6c9e1437e0257b2864ba508b72ac1b47','OuATSua_eOjrrTEcNGLd3y3tmNRDVgq25Gxx1tx9ang','75M3CtLL8BrZAq05YhYfrL_xPnWOHHKwOaxjB4JeYRQ','HD27Mf2I__848IBbmcpIwwSR483kcFSL__dirCdMZ7k',X'2f717565756573','2027-01-08 02:44:13.827');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(11,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_Sx6Wm0Hh9lfcdKGeazkhNUsCFu+Z1MYdDlj+hvTXUN8=','whsec_LEJBBiYQ7EoL7oUnKNmOWP42xgU1WviuJGnzAP4lals=','2027-01-09 02:34:18.567',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, `keeps_dead_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-08 02:34:13.906','2027-01-08 02:34:13.906',NULL,0,0,0,'2592000000'),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-08 02:34:13.954','2027-01-08 02:34:14.820','2027-01-08 02:34:14.820',0,0,0,'2592000000'),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:14.057','2027-01-08 02:34:14.057',NULL,0,0,0,'2592000000'),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:14.121','2027-01-08 02:34:14.121',NULL,0,0,0,'2592000000'),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:14.151','2027-01-08 02:34:14.151',NULL,0,0,0,'2592000000'),
(6,'audited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:15.347','2027-01-08 02:34:15.347',NULL,0,0,0,'2592000000'),
(7,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:16.087','2027-01-08 02:34:16.087',NULL,1,0,0,'2592000000'),
(8,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:16.339','2027-01-08 02:34:16.339',NULL,1,0,0,'2592000000'),
(9,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:16.515','2027-01-08 02:34:16.515',NULL,0,0,0,'2592000000'),
(10,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:16.787','2027-01-08 02:34:16.787',NULL,0,0,0,'2592000000'),
(11,'pushed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,2,'2027-01-08 02:34:18.546','2027-01-08 02:34:18.588',NULL,0,0,0,'2592000000'),
(12,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:18.738','2027-01-08 02:34:18.738',NULL,0,0,0,'2592000000'),
(13,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:18.757','2027-01-08 02:34:18.757',NULL,0,0,0,'2592000000'),
(14,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:19.191','2027-01-08 02:34:19.191',NULL,0,0,0,'2592000000'),
(15,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:20.404','2027-01-08 02:34:20.404',NULL,0,0,0,'2592000000'),
(16,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:20.823','2027-01-08 02:34:20.823',NULL,1,2,2,'2592000000'),
(17,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:20.914','2027-01-08 02:34:20.914',NULL,0,0,0,'2592000000'),
(18,'versions','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-08 02:34:23.368','2027-01-08 02:34:23.368',NULL,0,0,0,'2592000000');
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(7,X'',1.9997881944444444,'2027-01-08 02:34:16.302',NULL,'2',NULL),
(16,X'',0,'2027-01-08 02:34:20.882',NULL,'0',NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-08 02:34:14.398','{\"streak\":{\"count\":2,\"sinceMs\":1799375654456},\"latest\":[{\"taskId\":\"10\",\"atMs\":1799375655619},{\"taskId\":\"2\",\"atMs\":1799375654456}],\"errors\":[{\"taskId\":\"10\",\"atMs\":1799375655619,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799375655619,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799375654456,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799375654456,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(2,NULL,NULL,NULL,'2027-01-08 02:34:19.233'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799375654775},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799375654775}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799375654775,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799375654775,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799375654775,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-08 02:34:19.233'),
(4,'2027-01-08 02:34:15.244','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799375654914},{\"taskId\":\"5\",\"atMs\":1799375654858}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799375654914,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799375654858,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(5,NULL,NULL,NULL,'2027-01-08 02:34:19.233'),
(6,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799375655384},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799375655384}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(7,'2027-01-08 02:34:16.246',NULL,NULL,'2027-01-08 02:34:19.233'),
(8,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799375656372},\"latest\":[{\"taskId\":\"26\",\"atMs\":1799375656372}],\"errors\":[{\"taskId\":\"26\",\"atMs\":1799375656372,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799375656372,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(9,NULL,NULL,NULL,'2027-01-08 02:34:19.233'),
(10,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799375656865},\"latest\":[{\"taskId\":\"33\",\"atMs\":1799375658526},{\"taskId\":\"33\",\"atMs\":1799375658477},{\"taskId\":\"30\",\"atMs\":1799375658402},{\"taskId\":\"32\",\"atMs\":1799375657137},{\"taskId\":\"31\",\"atMs\":1799375657008},{\"taskId\":\"32\",\"atMs\":1799375656906},{\"taskId\":\"31\",\"atMs\":1799375656890},{\"taskId\":\"30\",\"atMs\":1799375656865}],\"errors\":[{\"taskId\":\"33\",\"atMs\":1799375658526,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799375656865,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(11,NULL,NULL,NULL,'2027-01-08 02:34:19.233'),
(12,'2027-01-08 02:34:19.154',NULL,NULL,'2027-01-08 02:34:19.233'),
(13,NULL,NULL,NULL,'2027-01-08 02:34:19.233'),
(14,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799375659213},\"latest\":[{\"taskId\":\"39\",\"atMs\":1799375659213}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-08 02:34:19.233'),
(15,'2027-01-08 02:34:20.607','{\"streak\":{\"count\":1,\"sinceMs\":1799375660617},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799375660617},{\"taskId\":\"44\",\"atMs\":1799375660528},{\"taskId\":\"43\",\"atMs\":1799375660476},{\"taskId\":\"42\",\"atMs\":1799375660438}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799375660617,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799375660476,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"42\",\"atMs\":1799375660438,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799375660438,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(17,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799375662140},\"latest\":[{\"taskId\":\"48\",\"atMs\":1799375663339},{\"taskId\":\"48\",\"atMs\":1799375662140}],\"errors\":[{\"taskId\":\"48\",\"atMs\":1799375663339,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799375662140,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL),
(18,'2027-01-08 02:34:23.471','{\"streak\":null,\"latest\":[{\"taskId\":\"49\",\"atMs\":1799375663407}],\"errors\":[{\"taskId\":\"49\",\"atMs\":1799375663407,\"key\":\"21449bc56359d634\",\"group\":\"0ea4e4aabf758b69\",\"count\":1,\"firstAtMs\":1799375663407,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-08 02:34:16.705','1',1,'29');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `catches_up_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',9,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-08 06:00:00.000','2027-01-08 06:00:00.000','0',NULL,NULL,'2027-01-08 02:34:16.564','2027-01-08 02:34:16.564',NULL),
(2,'nightly',9,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-09 01:30:00.000','2027-01-09 01:30:00.000','1','29',NULL,'2027-01-08 02:34:16.615','2027-01-08 02:34:16.615',NULL),
(3,'defaults',9,'{\"specs\":[{\"cron\":\"0 14 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"task\":{\"type\":\"defaults\",\"threadId\":null}}','null',4,0,NULL,1,'2027-01-08 14:00:00.000','2027-01-08 14:00:00.000','0',NULL,NULL,'2027-01-08 02:34:16.688','2027-01-08 02:34:16.688','3600000');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764801000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'ec5de2e766e495a6de34eb1db3b08876af998d51974057eff84aeac87ed4b915',X'61646d696e','2027-01-08 02:34:13.674','2027-01-08 02:34:13.674','2027-01-09 02:34:13.674',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'587a8102c987d20f511fada4f8065ca3','2027-01-08 02:34:12.732');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-08 02:34:13.723',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-08 02:34:13.557',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-08 02:34:13.687',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-08 02:34:13.687',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-08 02:34:13.557',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-08 00:34:35.718','2027-01-08 01:34:35.718',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-08 02:34:10',32,3,12,8,'17','3','4',5,6,5,2,0,0,0,0,0,0,0,0,0,0,0,0,5,9,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 1x7 1x8 1x9 1x10 2x11 1x13 1x14 1x18 1x21 1x40 3x59 1x73 1x107 1x135','3x6 1x8 1x9 1x11 1x13 1x14 1x15 1x19 1x22 1x24 2x29 1x127',0,0),
(0,10,'2027-01-08 02:34:20',21,4,11,7,'23','5','7',9,6,3,0,0,0,0,0,0,0,0,0,0,0,0,0,5,6,2,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x5 2x6 2x7 3x8 1x10 2x12 1x14 1x17 1x19 1x21 1x40 1x44 1x63','1x4 1x5 2x9 1x10 1x11 1x12 1x15 1x21 2x25 1x31 1x33 1x1186 1x1214',1,1),
(0,10,'2027-01-08 02:34:30',0,0,0,0,'23','5','7',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(0,300,'2027-01-08 02:30:00',53,7,23,15,'23','5','7',14,12,8,2,0,0,0,0,0,0,0,0,0,0,0,0,10,15,2,1,0,2,0,0,0,0,0,0,0,0,0,0,'1x3 1x5 2x6 3x7 4x8 1x9 2x10 2x11 2x12 1x13 2x14 1x17 1x18 1x19 2x21 2x40 1x44 3x59 1x63 1x73 1x107 1x135','1x4 1x5 3x6 1x8 3x9 1x10 2x11 1x12 1x13 1x14 2x15 1x19 1x21 1x22 3x25 2x29 1x31 1x33 1x127 1x1186 1x1214',1,1),
(1,10,'2027-01-08 02:34:10',14,1,2,1,'9','2','1',2,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x10 1x13 1x18 1x55','1x14 1x19 1x29',0,0),
(1,10,'2027-01-08 02:34:20',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,10,'2027-01-08 02:34:30',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-08 02:30:00',14,1,2,1,'9','2','1',2,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x7 1x10 1x13 1x18 1x55','1x14 1x19 1x29',0,0),
(2,10,'2027-01-08 02:34:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-08 02:34:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-08 02:34:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-08 02:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-08 02:34:10',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x11',0,0),
(3,300,'2027-01-08 02:30:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x11','1x11',0,0),
(4,10,'2027-01-08 02:34:10',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x11 1x135','1x9 1x22 1x28',0,0),
(4,10,'2027-01-08 02:34:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,10,'2027-01-08 02:34:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-08 02:30:00',5,1,2,2,'2','0','0',1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x11 1x135','1x9 1x22 1x28',0,0),
(6,10,'2027-01-08 02:34:10',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14','1x13',0,0),
(6,300,'2027-01-08 02:30:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14','1x13',0,0),
(7,10,'2027-01-08 02:34:10',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x21 1x40','1x127',0,0),
(7,10,'2027-01-08 02:34:20',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,10,'2027-01-08 02:34:30',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-08 02:30:00',3,1,0,0,'1','1','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x21 1x40','1x127',0,0),
(8,10,'2027-01-08 02:34:10',3,0,1,1,'2','0','1',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8','1x8',0,0),
(8,10,'2027-01-08 02:34:20',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-08 02:34:30',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-08 02:30:00',3,0,1,1,'2','0','1',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8','1x8',0,0),
(9,10,'2027-01-08 02:34:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-08 02:34:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-08 02:34:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-08 02:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-08 02:34:10',3,0,5,2,'1','0','2',1,0,3,1,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 2x59 1x73 1x107','3x6 1x15 1x24',0,0),
(10,10,'2027-01-08 02:34:20',1,0,3,2,'0','0','3',1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6 1x12 1x40','1x9 1x31 1x33',0,0),
(10,10,'2027-01-08 02:34:30',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,300,'2027-01-08 02:30:00',4,0,8,4,'0','0','3',2,1,4,1,0,0,0,0,0,0,0,0,0,0,0,0,4,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x3 1x6 1x12 1x40 2x59 1x73 1x107','3x6 1x9 1x15 1x24 1x31 1x33',0,0),
(12,10,'2027-01-08 02:34:20',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x21 1x44','1x21 1x25',0,0),
(12,10,'2027-01-08 02:34:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-08 02:30:00',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x21 1x44','1x21 1x25',0,0),
(13,10,'2027-01-08 02:34:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-08 02:34:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,300,'2027-01-08 02:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-08 02:34:20',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6','1x10',1,1),
(14,10,'2027-01-08 02:34:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,300,'2027-01-08 02:30:00',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x6','1x10',1,1),
(15,10,'2027-01-08 02:34:20',5,1,4,4,'0','0','2',2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x10 1x14 1x17 1x19','1x4 1x5 1x9 1x11 1x12',0,0),
(15,10,'2027-01-08 02:34:30',0,0,0,0,'0','0','2',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-08 02:30:00',5,1,4,4,'0','0','2',2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x10 1x14 1x17 1x19','1x4 1x5 1x9 1x11 1x12',0,0),
(16,10,'2027-01-08 02:34:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-08 02:34:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,300,'2027-01-08 02:30:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,10,'2027-01-08 02:34:20',1,0,2,0,'0','1','0',2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 1x8 1x12','1x1186 1x1214',0,0),
(17,10,'2027-01-08 02:34:30',0,0,0,0,'0','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,300,'2027-01-08 02:30:00',1,0,2,0,'0','1','0',2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 1x8 1x12','1x1186 1x1214',0,0),
(18,10,'2027-01-08 02:34:20',5,1,1,0,'2','1','0',3,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x5 1x7 1x8 1x63','1x15 1x25',0,0),
(18,10,'2027-01-08 02:34:30',0,0,0,0,'2','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(18,300,'2027-01-08 02:30:00',5,1,1,0,'2','1','0',3,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x5 1x7 1x8 1x63','1x15 1x25',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','48','2027-01-08 02:34:23.355');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('11','{\"lines\":[{\"at\":\"2027-01-08T02:34:15.682Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','21'),
(X'6575','22'),
(X'6575','26'),
(X'6772c3b6c39f65','21');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `released` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=55 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-08 02:34:14.775',2,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:14.775','2027-01-08 02:34:14.775','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-08T02:34:14.775Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799375654753',NULL,0),
('8','2027-01-08 02:34:15.087',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-08 02:34:15.087','2027-01-08 02:34:15.087','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799375654875',NULL,0),
('10','2027-01-08 03:34:15.619',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-08 03:34:15.619','2027-01-08 02:34:15.590','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('11',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-08 02:34:15.650','2027-01-08 02:34:15.650','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('12',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-08 02:34:15.692','2027-01-08 02:34:15.692','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-08 02:34:15.714','2027-01-08 02:34:15.714','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('14',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-08 02:34:15.743','2027-01-08 02:34:15.743','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('15','2027-01-08 02:34:15.775',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-08 02:34:15.775','2027-01-08 02:34:15.775','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('16',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-08 02:34:15.796','2027-01-08 02:34:15.796','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('17',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-08 02:34:15.802','2027-01-08 02:34:15.802','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('18',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-08 04:34:15.816','2027-01-08 02:34:15.816','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('19','2027-01-08 02:34:15.830',1,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:15.830','2027-01-08 02:34:15.830','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('20','2027-01-08 02:34:15.854',1,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:15.854','2027-01-08 02:34:15.854','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('21','2027-01-08 02:34:15.870',1,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:15.870','2027-01-08 02:34:15.870','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('24',NULL,7,NULL,NULL,NULL,1,5,NULL,'2027-01-08 02:34:16.262','2027-01-08 02:34:16.262','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('25','2027-01-08 02:34:16.315',7,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:16.315','2027-01-08 02:34:16.315','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('27',NULL,8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-08 02:34:16.405','2027-01-08 02:34:16.405','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('28',NULL,8,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-08 02:34:16.429','2027-01-08 02:34:16.429','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('29','2027-01-08 02:34:16.714',9,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-08 02:34:16.714','2027-01-08 02:34:16.714','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-08T02:34:16.705Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('35','2027-01-08 02:34:18.901',13,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-08 02:34:18.901','2027-01-08 02:34:18.901','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799375658791}',NULL,0,NULL,NULL,0),
('37','2027-01-08 02:34:19.168',12,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:19.168','2027-01-08 02:34:19.168','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'36','2',NULL,NULL,0,NULL,NULL,0),
('38','2027-01-08 02:34:19.179',12,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-08 02:34:19.179','2027-01-08 02:34:19.179','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-12 02:34:19.179',0,NULL,NULL,0),
('41','2027-01-08 02:34:20.387',14,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:20.387','2027-01-08 02:34:20.387','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('47','2027-01-08 02:34:20.869',16,NULL,NULL,NULL,0,5,NULL,'2027-01-08 02:34:20.869','2027-01-08 02:34:20.869','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('48',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-08 02:34:23.341','2027-01-08 02:34:20.919','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL,NULL,0),
('51',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,1,5,NULL,'2027-01-08 02:34:23.482','2027-01-08 02:34:23.482','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,'52',0),
('52',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,0,5,NULL,'2027-01-08 02:34:23.494','2027-01-08 02:34:23.494','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0),
('53','2027-01-08 02:34:23.501',18,X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',NULL,0,5,NULL,'2027-01-08 02:34:23.501','2027-01-08 02:34:23.501','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,1);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,8,'task 26 died: HTTP_503',X'73797374656d','2027-01-08 02:34:16.372',NULL,'26',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,8,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-08 02:34:16.458',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'15',2,'2027-01-08 02:34:15.796','2027-01-08 02:34:15.775','2',0,NULL,NULL),
(X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',0,'53',1,'2027-01-08 02:34:23.501','2027-01-08 02:34:23.501','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'10',2,'2027-01-08 02:34:15.590','2027-01-08 02:34:15.590','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'11',4,'2027-01-08 02:34:15.802','2027-01-08 02:34:15.650','4',0,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',0,'51',2,'2027-01-08 02:34:23.494','2027-01-08 02:34:23.482','2',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'48',1,'2027-01-08 02:34:20.919','2027-01-08 02:34:20.919','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'29',1,'2027-01-08 02:34:16.714','2027-01-08 02:34:16.714','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'27',1,'2027-01-08 02:34:16.405','2027-01-08 02:34:16.405','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-08 02:34:15.087','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'38',1,'2027-01-08 02:34:19.179','2027-01-08 02:34:19.179','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'28',1,'2027-01-08 02:34:16.429','2027-01-08 02:34:16.428','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, `queue_ids` varchar(255) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'02559d8ae8b3b15486a9c972fe128ec7','2027-01-08 02:34:20.529',NULL,NULL,''),
(X'02b75ee205e732cf53308a01d10552aa','2027-01-08 02:34:15.481',NULL,NULL,''),
(X'02ec67b07b641f846850f72f45d4012e','2027-01-08 02:34:18.448','20',1,''),
(X'0380688115de1134d48b02d7ca3cd9fe','2027-01-08 02:34:15.881',NULL,NULL,'1'),
(X'0387b4482b417cfcc47951fcead5b8f9','2027-01-08 02:34:35.569','37',1,''),
(X'0397c5ba5acb0809cd873d0b0b5c39d5','2027-01-08 02:34:23.565',NULL,NULL,''),
(X'05227fe93d111e0c516be3f46582a67d','2027-01-08 02:34:32.641',NULL,NULL,''),
(X'055e222b54e85f2ee66339969a79d309','2027-01-08 02:34:17.424',NULL,NULL,''),
(X'06f10577168c3922bbb6e89fb9370b7a','2027-01-08 02:34:16.317',NULL,NULL,'7'),
(X'06f88891c99c04c96b5380d07b92377a','2027-01-08 02:34:18.742',NULL,NULL,NULL),
(X'09d14f0b4c6244a989eb5a95158ac85a','2027-01-08 02:34:13.975',NULL,NULL,NULL),
(X'0a0e7397445030a66265d5230cd9c5e2','2027-01-08 02:34:18.666',NULL,NULL,NULL),
(X'0c78c7a70628d71811cfb72b3ead5dd1','2027-01-08 02:34:16.893',NULL,NULL,'10'),
(X'0c904f79c482f0abdf05dbcf5fa37cca','2027-01-08 02:34:23.503',NULL,NULL,'18'),
(X'0cd73cf778024828596f5f710a0ec8b6','2027-01-08 02:34:15.653',NULL,NULL,''),
(X'0dc9353d589f3fbeb6f1131c3b613354','2027-01-08 02:34:18.378','19',1,''),
(X'10338532031b54216d5df58e118e6d79','2027-01-08 02:34:13.690',NULL,NULL,NULL),
(X'127441a5fc3336f9c7e4189aee33b804','2027-01-08 02:34:18.534',NULL,NULL,''),
(X'13b7bc02a04a80e09c7395bd179adef8','2027-01-08 02:34:16.813','31',1,''),
(X'13c5fc68a7f20795e597ace68f2d33fc','2027-01-08 02:34:15.697','12',1,'1'),
(X'141afbfe1d303bf03984efd9173e736f','2027-01-08 02:34:20.430','25',1,''),
(X'143a4ffb5ec021226f53416f50686b1e','2027-01-08 02:34:16.517',NULL,NULL,NULL),
(X'14839c4facf77303204a125574764db7','2027-01-08 02:34:14.578',NULL,NULL,''),
(X'14c3eba8079b074634586b6313e265e2','2027-01-08 02:34:12.735',NULL,NULL,''),
(X'1654dcefd7f3243b3e1ea7cee9122256','2027-01-08 02:34:13.482',NULL,NULL,NULL),
(X'176a8ea8c1ca2570e935f7fa9e1009b2','2027-01-08 02:34:35.558','54',1,'5'),
(X'176b122d1f7db97d3cf3ddb345055398','2027-01-08 02:34:21.686',NULL,NULL,''),
(X'19b64da97be8ca7663ef1a55b6083d4b','2027-01-08 02:34:15.718','13',1,''),
(X'19e384f33e6769c9cc209e34c1308b65','2027-01-08 02:34:33.536',NULL,NULL,''),
(X'1bb7513582196a40c91d9e758a3a88e1','2027-01-08 02:34:23.696',NULL,NULL,''),
(X'1bfb42841a331b1f0d1a2c1c92ae328f','2027-01-08 02:34:20.610',NULL,NULL,''),
(X'1c5b15ec8d542fe945c02bdadb9f46e3','2027-01-08 02:34:23.484',NULL,NULL,'18'),
(X'1da820835b9a94098777b874cf09ba0c','2027-01-08 02:34:13.625',NULL,NULL,NULL),
(X'1e80a41fe4f76e7c5dd9002bee0733eb','2027-01-08 02:34:14.868',NULL,NULL,''),
(X'1eb445edf6bb8600eedb76b7400a2124','2027-01-08 02:34:19.391',NULL,NULL,''),
(X'1f11e0cf7aa43defe22524e47e953430','2027-01-08 02:34:18.414',NULL,NULL,''),
(X'1f9a2679fd754d6cfb07f362fec4079c','2027-01-08 02:34:33.644',NULL,NULL,''),
(X'1fa91c42f884c3c8d58f45604cef0906','2027-01-08 02:34:14.445','2',1,''),
(X'1fec185addbccf189dcfcf404a1a125f','2027-01-08 02:34:16.860','14',1,''),
(X'2022d203a06da1b5d2a31f594e3da223','2027-01-08 02:34:20.290',NULL,NULL,''),
(X'241d10d931ccd022642f2ce3a2cb6161','2027-01-08 02:34:20.486',NULL,NULL,''),
(X'277b7d8690224d5ac3c1e979055ead17','2027-01-08 02:34:23.698',NULL,NULL,''),
(X'27d0e566229b4e9156e42e7dfc5ec826','2027-01-08 02:34:22.697',NULL,NULL,''),
(X'281e68cdbcad225657c8fae1a032d1ed','2027-01-08 02:34:19.332',NULL,NULL,''),
(X'2a15824196051a0322b91d67e28bd0f9','2027-01-08 02:34:13.724',NULL,NULL,NULL),
(X'2abf2b7d7651e97a7dd7c4fb75a03189','2027-01-08 02:34:15.797','16',1,''),
(X'2ac339b801e01768d4e06233bb68772b','2027-01-08 02:34:22.661',NULL,NULL,''),
(X'2b7f54afcf1d6e101e632cfb0420e57e','2027-01-08 02:34:32.690',NULL,NULL,''),
(X'2b9d0778fcaa6e52a792b160c329b373','2027-01-08 02:34:20.690',NULL,NULL,''),
(X'2e175c4acd214faf72f6348871477906','2027-01-08 02:34:13.717',NULL,NULL,NULL),
(X'2e405fd796d19e4c26aafb72fa4ea21e','2027-01-08 02:34:16.384',NULL,NULL,''),
(X'2ebb30ba96a03609eb703586b8f7cfd7','2027-01-08 02:34:16.908',NULL,NULL,'10'),
(X'2f44d6bb713b686f77034fdf8a0f9275','2027-01-08 02:34:14.336','1',1,'1'),
(X'2fa064183667ebabcdbf7a0ae371b502','2027-01-08 02:34:15.652','11',1,'1'),
(X'31967d692304a53e0854081fde7b6650','2027-01-08 02:34:18.589',NULL,NULL,NULL),
(X'31fc51c0c175b274bf48d8d7a0e8166d','2027-01-08 02:34:17.141',NULL,NULL,'10'),
(X'341f5bd8c4c43bc4d38fbd78b2893b0c','2027-01-08 02:34:19.182',NULL,NULL,'12'),
(X'3504233b100991ace09a3c7093885277','2027-01-08 02:34:16.885','15',1,''),
(X'36c2d94286e984c5ced65b80e53ca439','2027-01-08 02:34:13.540',NULL,NULL,NULL),
(X'381c55975b6fafe4cf95a7ae71f26a89','2027-01-08 02:34:33.648',NULL,NULL,''),
(X'3848661d2cc758422221ae3ce71ca86c','2027-01-08 02:34:15.685',NULL,NULL,''),
(X'3898a1240a5c79db7577d2dd6d6b856d','2027-01-08 02:34:18.718',NULL,NULL,NULL),
(X'3b0cffed40ba8a63f4b3bc08c3af8deb','2027-01-08 02:34:23.383','33',1,''),
(X'3b81a85fe8146642807f2f4820e2eac0','2027-01-08 02:34:16.304','12',1,''),
(X'3cf8adac8f5e02902e10e519acae2c0a','2027-01-08 02:34:13.835',NULL,NULL,NULL),
(X'3e2ece698be1bfadf11a8c8a70662a6c','2027-01-08 02:34:15.520',NULL,NULL,''),
(X'3f3ebe086c66ad1ea2e73fccd19bdeab','2027-01-08 02:34:28.729',NULL,NULL,''),
(X'3f83e8c677362ce3ca067e699de83b12','2027-01-08 02:34:16.433','28',1,'8'),
(X'3fc965d47aa09def1639e825915b7622','2027-01-08 02:34:14.655',NULL,NULL,''),
(X'425aa84abdc7e11e397775bcf2b1ce86','2027-01-08 02:34:14.754','3',1,'3'),
(X'429a2fa962302dce2d012b063cab059f','2027-01-08 02:34:16.464',NULL,NULL,''),
(X'43b1665e8503ccaf91e5cfff048b8d48','2027-01-08 02:34:22.688',NULL,NULL,''),
(X'44ff8b456b7e023dc6423fcf25f3fddd','2027-01-08 02:34:19.199',NULL,NULL,'14'),
(X'460ee477442555bd2d21caee1c407e93','2027-01-08 02:34:19.204','24',1,''),
(X'4781b9bda42aa43b957ea95bfda29d07','2027-01-08 02:34:14.767','3',1,''),
(X'48d9ee8b3bda7238c4990abce3313d7e','2027-01-08 02:34:16.018',NULL,NULL,''),
(X'4a3dbfea0ee98385b7da6689b9371c0d','2027-01-08 02:34:15.254',NULL,NULL,'4'),
(X'4aafab825488b7afca55ae50283b07e7','2027-01-08 02:34:16.264','24',1,'7'),
(X'4bf0c118601f9423d8a0673b2c673a4e','2027-01-08 02:34:15.591','10',1,'1'),
(X'4f4f59ca9d2119cfcf7e87924fa2a500','2027-01-08 02:34:15.758','14',1,''),
(X'51c74feec8225f54cc66f51bccfd36fc','2027-01-08 02:34:15.337',NULL,NULL,NULL),
(X'51e494803a3b11fa3a455e44932b28be','2027-01-08 02:34:32.654',NULL,NULL,''),
(X'5464db57e9b3067238bf671a410132e7','2027-01-08 02:34:16.414','27',1,''),
(X'548c094994db91efe971231461fa3305','2027-01-08 02:34:15.845',NULL,NULL,'1'),
(X'557d1af70be607ee9945b2b4e1d4b3b2','2027-01-08 02:34:14.922',NULL,NULL,''),
(X'5633220a917e005070dc735ca3cd65a6','2027-01-08 02:34:22.151',NULL,NULL,'17'),
(X'56e172365b8dd88b66f49c36faea95ad','2027-01-08 02:34:18.860',NULL,NULL,''),
(X'5ad324dc9cd7a0b6cd339ce141ec8c39','2027-01-08 02:34:23.395',NULL,NULL,''),
(X'5af01adaf28e159400102f62c40f31d3','2027-01-08 02:34:23.369',NULL,NULL,NULL),
(X'5db7f8f941e431c38b43ab4e77eed221','2027-01-08 02:34:20.862',NULL,NULL,'16'),
(X'5e908d7249e9113d7752a3a7458a51db','2027-01-08 02:34:15.358','9',1,'6'),
(X'60408d091ba6124e034c59a8f2cc00c2','2027-01-08 02:34:28.732',NULL,NULL,''),
(X'627b7e743e6a9fc78a3b3811f51935b1','2027-01-08 02:34:16.457',NULL,NULL,''),
(X'64c866b8393f701752679fe285be3ead','2027-01-08 02:34:23.379',NULL,NULL,'18'),
(X'6750cd295465fa2070c8107bf3021856','2027-01-08 02:34:20.391','41',1,'14'),
(X'67a3e654b42e0110a9cb6a30f9ebbf25','2027-01-08 02:34:23.343',NULL,NULL,'17'),
(X'687b0afb3a86cf735743d918a210ed7b','2027-01-08 02:34:15.894',NULL,NULL,NULL),
(X'6c2fca4f75af78bb211c503cadea6f05','2027-01-08 02:34:20.658',NULL,NULL,''),
(X'6ccb508678466a7481144b4817ae5ca1','2027-01-08 02:34:23.701',NULL,NULL,''),
(X'6f3d5155136571b5eebc4ca57f99d6f6','2027-01-08 02:34:15.447',NULL,NULL,NULL),
(X'70113b4728e9166c6a278583e509ea2b','2027-01-08 02:34:18.759',NULL,NULL,NULL),
(X'711911330672a1879fc16fe4f14b559c','2027-01-08 02:34:35.582',NULL,NULL,''),
(X'72830dbe1dbe936e1365d79d469734f1','2027-01-08 02:34:20.531',NULL,NULL,''),
(X'72b9272bda596b3bd1f2092c7234f5ac','2027-01-08 02:34:14.373','1',1,''),
(X'72cda79945a451389490a77f72917ee5','2027-01-08 02:34:20.470','26',1,''),
(X'731022e0422b8481553b3f081e6c0a1a','2027-01-08 02:34:18.840','22',1,''),
(X'73c193f29ce65cc16b7b4c9c7805b76c','2027-01-08 02:34:15.374','7',1,''),
(X'73c8f56db68caf9bd96753fc784b83a1','2027-01-08 02:34:19.688',NULL,NULL,''),
(X'75477b0f6e6bd8d6c49cd033085dc32e','2027-01-08 02:34:18.686',NULL,NULL,''),
(X'76ccb1a3d2aaaa45a1281415bc03b16a','2027-01-08 02:34:20.622',NULL,NULL,''),
(X'770996a9da557f1386798c30b39368f3','2027-01-08 02:34:15.676',NULL,NULL,''),
(X'78ccf116b98c9b50aa6cb42b0fd9881c','2027-01-08 02:34:23.489','35',1,''),
(X'7a9992cedd26620181e7a62982c698f9','2027-01-08 02:34:17.115','18',1,''),
(X'7ac0a5a89a76956e202fb62554707c0d','2027-01-08 02:34:16.357',NULL,NULL,'8'),
(X'7b8a4cbefd40150b8c86a3ffd95ab24a','2027-01-08 02:34:14.130',NULL,NULL,NULL),
(X'7bcdd4befc8772cc2cb15273ca697c35','2027-01-08 02:34:17.057',NULL,NULL,'10'),
(X'7c254ffc2101d4fac9fa8709e5ccd6c2','2027-01-08 02:34:16.780',NULL,NULL,NULL),
(X'7d918cac076caf131ee5d331f79a4a8a','2027-01-08 02:34:20.870','47',1,'16'),
(X'7db70b3deccfb762f3da679f3bbde3bb','2027-01-08 02:34:14.851','4',1,''),
(X'7dec690c1c24c89a986e47bb120fe584','2027-01-08 02:34:19.250',NULL,NULL,''),
(X'7ecbf190b94dac41c79b0334ab737ded','2027-01-08 02:34:18.674',NULL,NULL,NULL),
(X'80c8eab52b1b427f539746751886b977','2027-01-08 02:34:16.755',NULL,NULL,NULL),
(X'81bf3cc924af15a5587c58dcadeede26','2027-01-08 02:34:15.873',NULL,NULL,'1'),
(X'81f5811b0f7acc601cc7e08bbf5acd7c','2027-01-08 02:34:15.395',NULL,NULL,''),
(X'83235cd8e23c3e58304f6e1a9cdbbdab','2027-01-08 02:34:16.880',NULL,NULL,'10'),
(X'86abf4ac229e8e7ac8950907f9527040','2027-01-08 02:34:32.681',NULL,NULL,''),
(X'8a6b8462ef7e06d5e94ad973b81d03be','2027-01-08 02:34:16.901','16',1,''),
(X'8a8bd3485a96cd87d49cf3ac9cb2bd96','2027-01-08 02:34:20.914',NULL,NULL,NULL),
(X'8ab6fb309e258bb14ff09daafdada0c8','2027-01-08 02:34:16.660',NULL,NULL,''),
(X'8ac1b9fbac083240ee2ad0bc23b53a36','2027-01-08 02:34:15.634',NULL,NULL,'1'),
(X'8c62eec2a6ec26364407dc8835ca4800','2027-01-08 02:34:16.200','11',1,''),
(X'8e896ef3ae4ad11b2b0f5176b03a95fc','2027-01-08 02:34:19.244',NULL,NULL,'14'),
(X'8ee9ccf20da50fa291377db858201b81','2027-01-08 02:34:20.493',NULL,NULL,''),
(X'8ffc4ca0cdd4f14ab363c69700f1161f','2027-01-08 02:34:13.465',NULL,NULL,''),
(X'90adf9d84fc59131211290bbc4819b97','2027-01-08 02:34:23.475',NULL,NULL,''),
(X'919dc83dc93f0007cd0664c6a166753f','2027-01-08 02:34:20.603','28',1,''),
(X'94575b4e98eb261d15b6fed4f2904879','2027-01-08 02:34:16.100',NULL,NULL,'7'),
(X'955a81f191a5c424a38f4d34d95c08cb','2027-01-08 02:34:23.458','34',1,''),
(X'95b6322de73fd9d2b57d716a2cadbb4f','2027-01-08 02:34:16.693',NULL,NULL,NULL),
(X'966265ac7d3f5a8170fa80f55dfbd089','2027-01-08 02:34:14.155',NULL,NULL,NULL),
(X'96fe21dcb1f6894de1ac16f76f9b5d1f','2027-01-08 02:34:20.921','48',1,'17'),
(X'9947d142d20a2951a12144283067cd4d','2027-01-08 02:34:14.826',NULL,NULL,NULL),
(X'99e6d0d5fc054bf3a27f5daed22a76cc','2027-01-08 02:34:23.416',NULL,NULL,'18'),
(X'9b6736b2cc5d86ff983bb204214effff','2027-01-08 02:34:18.795',NULL,NULL,'12'),
(X'9c2134cd2e4734ff183d5d8043a9fc76','2027-01-08 02:34:20.417','42',1,'15'),
(X'9cc7a488083dc41788ce82b7408163b6','2027-01-08 02:34:16.723',NULL,NULL,'9'),
(X'a0ce8b4494f4eabd273d53549bf992e6','2027-01-08 02:34:18.649',NULL,NULL,NULL),
(X'a215342cf56d88a1062c3ba2d17af4e7','2027-01-08 02:34:16.331',NULL,NULL,''),
(X'a2eb1f72f63c8c7d37e6898e381566cd','2027-01-08 02:34:28.547',NULL,NULL,''),
(X'a327242334021d9c927c4debaa1d066e','2027-01-08 02:34:12.627',NULL,NULL,NULL),
(X'a43fe2047649480dc2450144603bab60','2027-01-08 02:34:20.838',NULL,NULL,'16'),
(X'a566ee32f9bdb9c1a076c817ade3bedf','2027-01-08 02:34:14.877','6',1,'4'),
(X'a5fb066bbe119989f66af5bc4579855a','2027-01-08 02:34:16.803','30',1,'10'),
(X'a71a8c227d7d470c93ca2b74079c9b5f','2027-01-08 02:34:20.454','43',1,'15'),
(X'ab9e47fa283655a6aabbd53b1803debe','2027-01-08 02:34:18.549',NULL,NULL,NULL),
(X'ac060b7da7cca16696cd4b616b155503','2027-01-08 02:34:15.005',NULL,NULL,NULL),
(X'ad14b6c80ed9280af1e06e078fdda48d','2027-01-08 02:34:20.405',NULL,NULL,NULL),
(X'ae578bf49bddf2744f271dff621c24a8','2027-01-08 02:34:14.426','2',1,'1'),
(X'b3028c067585afdc3f556ffcd27c044c','2027-01-08 02:34:22.694',NULL,NULL,''),
(X'b393803886d24190acb59e4344cc7810','2027-01-08 02:34:15.097',NULL,NULL,'4'),
(X'b803ef7be811ee367095c1c6acc85bf5','2027-01-08 02:34:23.512','36',1,''),
(X'b89914c20b0e51542011353d3874ad31','2027-01-08 02:34:19.387',NULL,NULL,''),
(X'b8f2bb88599533ca1ff8e6a4be0e6ce1','2027-01-08 02:34:19.216',NULL,NULL,''),
(X'bb2987965c78312f0ae9bdd66ce97841','2027-01-08 02:34:20.825',NULL,NULL,NULL),
(X'bd13f1cb7aa70827fb3469c9cabef9cc','2027-01-08 02:34:16.254',NULL,NULL,''),
(X'be65e577dacc2de03636c761d6d1aef8','2027-01-08 02:34:17.688',NULL,NULL,''),
(X'c26132d4ad9a8a7571763976fa1ac25c','2027-01-08 02:34:15.294',NULL,NULL,''),
(X'c2bf36eda3188a39ca26f1a4bb32a66b','2027-01-08 02:34:20.600',NULL,NULL,'15'),
(X'c38b7676938c3f4abc63027959ccf896','2027-01-08 02:34:15.707','10',1,''),
(X'c3f9a3b1475acd965228a5a739639187','2027-01-08 02:34:20.446',NULL,NULL,''),
(X'c4d4718947d419a5a04771b14466242c','2027-01-08 02:34:23.519',NULL,NULL,'18'),
(X'c7a9312a0a57323af40b5988fe223bab','2027-01-08 02:34:15.228','6',1,''),
(X'c89faf23e25be35935ab612ddf895c9d','2027-01-08 02:34:14.410',NULL,NULL,''),
(X'c8cc07acb772d91a3164896b0ea0566d','2027-01-08 02:34:33.667',NULL,NULL,''),
(X'ca44dc9b77a998a966b4d6092bcac179','2027-01-08 02:34:13.676',NULL,NULL,NULL),
(X'cab82e0785ee72ca471fe36e0fcc42f0','2027-01-08 02:34:16.088',NULL,NULL,NULL),
(X'cae38cd868f134a0d46498ba4b3b7732','2027-01-08 02:34:13.469',NULL,NULL,NULL),
(X'cb19e3184f03da8f690b0b95254b0a10','2027-01-08 02:34:16.365','13',1,''),
(X'cc5b7fcbc1c8e35b2456be4041403dc5','2027-01-08 02:34:15.150',NULL,NULL,''),
(X'ce7abd24fc920b7dff891b2fb15562ae','2027-01-08 02:34:16.575',NULL,NULL,NULL),
(X'cf694337414c760226f2d16e5f58d8d6','2027-01-08 02:34:27.645',NULL,NULL,''),
(X'd31f138c1ec23d583ec39dd06a0783f5','2027-01-08 02:34:18.505',NULL,NULL,'10'),
(X'd41a155467001ee39fb4965a55351a70','2027-01-08 02:34:13.558',NULL,NULL,NULL),
(X'd4d0c66955985dd6c4c2f6c5d800f04d','2027-01-08 02:34:15.781','15',1,'1'),
(X'd4f9c80917a16f7202c5cde36fc445c1','2027-01-08 02:34:18.528',NULL,NULL,''),
(X'd51b6e657636e90e4f9a94274f51c519','2027-01-08 02:34:15.804','17',1,''),
(X'd539eced43c02896b062febc8497b514','2027-01-08 02:34:15.917',NULL,NULL,''),
(X'd53ea41fd977583dc53395b6c2bf5eb0','2027-01-08 02:34:11.914',NULL,NULL,NULL),
(X'd902c0ecff4ad6c227ccd9851c0eae60','2027-01-08 02:34:28.720',NULL,NULL,''),
(X'da8e4657cfc986544e3d0f69548216b1','2027-01-08 02:34:15.348',NULL,NULL,NULL),
(X'dc367a0d909540ea172d622c2de5f86c','2027-01-08 02:34:14.791',NULL,NULL,'2'),
(X'dc7376df416f01d3859d7ba6cccce96c','2027-01-08 02:34:16.791',NULL,NULL,NULL),
(X'dd708d326513fac05d5f52e9ccbc8879','2027-01-08 02:34:20.614','29',1,''),
(X'dfc30a92c87e8d6c055808d5b7a282b5','2027-01-08 02:34:20.564',NULL,NULL,NULL),
(X'e24b20ba2ef3994cda7eb782b3dd61ce','2027-01-08 02:34:19.174',NULL,NULL,'12'),
(X'e278d296efdb5af4f29f22d3b0368439','2027-01-08 02:34:20.503','44',1,'15'),
(X'e75413e92ef5d82859dfef643daa0736','2027-01-08 02:34:20.927','30',1,''),
(X'eaa9e8cb26dadc5572d28b9d500998dc','2027-01-08 02:34:13.912',NULL,NULL,NULL),
(X'ead6dfe0e1a7830f168d6657fb4927d6','2027-01-08 02:34:23.700',NULL,NULL,''),
(X'eb802b94be1abe0e6edf7c36d21570da','2027-01-08 02:34:19.236',NULL,NULL,NULL),
(X'ec216d6f733e735e6049cc43951f1825','2027-01-08 02:34:16.484',NULL,NULL,NULL),
(X'ec605d3ff8e7959ccef51fb203ea0b1e','2027-01-08 02:34:17.715',NULL,NULL,''),
(X'ece6a37b6b868380db229dedb8799aa3','2027-01-08 02:34:19.137','23',1,''),
(X'ed6b26839d3efb1e73176144b78a0701','2027-01-08 02:34:16.851','32',1,''),
(X'edadaabf132e9d0af075e09219533b47','2027-01-08 02:34:16.998','17',1,''),
(X'ee32d385b9458d5245f64484a1ecc30f','2027-01-08 02:34:23.362','32',1,''),
(X'ef956ee8b9d1962a71965ceaa0f354ba','2027-01-08 02:34:22.154','31',1,''),
(X'f00360702a20b2b5580879ba18ef0262','2027-01-08 02:34:14.895','5',1,''),
(X'f0227023f785949d70f2ce81393e4666','2027-01-08 02:34:15.818','18',1,''),
(X'f0f8dbb8d08df909bfc52acacb0bd4bc','2027-01-08 02:34:20.544',NULL,NULL,''),
(X'f1bb890f1f2fd2a95b67d8c40b6b19c3','2027-01-08 02:34:18.520','21',1,''),
(X'f25b9d2e0718c91799ebe53672e59b13','2027-01-08 02:34:18.438',NULL,NULL,'10'),
(X'f26c289ebfbecf694b82f07f1ce8a4c1','2027-01-08 02:34:14.841','5',1,'4'),
(X'f3cfff5b1e5bff6291a648dce5d6de31','2027-01-08 02:34:21.476',NULL,NULL,''),
(X'f3e2e73f1ee826d7dc23055ebb4e6f66','2027-01-08 02:34:16.636',NULL,NULL,NULL),
(X'f46d0c6ddfe831064437c2dbd6b9c0e9','2027-01-08 02:34:20.520','27',1,''),
(X'f4812e866c3ae76bebc73ab55c9b2006','2027-01-08 02:34:15.602','8',1,''),
(X'f4831b472488130933a2496392495f9f','2027-01-08 02:34:14.091',NULL,NULL,NULL),
(X'f4a55aaf0b875b3a52d6dac6f1ac6955','2027-01-08 02:34:15.662','9',1,''),
(X'f6b815f421f76eed29ccc1ea463860ff','2027-01-08 02:34:18.904',NULL,NULL,'13'),
(X'f7e051a51a2001075b946a4047117f21','2027-01-08 02:34:19.117',NULL,NULL,'12'),
(X'f80ade71df068c0eee0edcbb2cfb32b7','2027-01-08 02:34:15.855',NULL,NULL,'1'),
(X'f9a24b812613c6b9ae6f66f2ef11ebd9','2027-01-08 02:34:16.343',NULL,NULL,NULL),
(X'f9fb421aa07946ef4f129083214ea15f','2027-01-08 02:34:19.192',NULL,NULL,NULL),
(X'fb632152bb6f587a59a37c3bb7f19d03','2027-01-08 02:34:23.497',NULL,NULL,''),
(X'fe6d204606098d0ebae25a3d622a7687','2027-01-08 02:34:20.888',NULL,NULL,'');
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-08 02:34:00.000',X'7265706169726572',1,0),
(4,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,1),
(7,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',1,0),
(8,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,1),
(10,'2027-01-08 02:34:00.000',X'6f7574616765',0,8),
(12,'2027-01-08 02:34:00.000',X'7374657073',2,0),
(14,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,1),
(15,'2027-01-08 02:34:00.000',X'6465706c6f796564',1,1),
(15,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,3),
(17,'2027-01-08 02:34:00.000',X'6372617368696e67',0,2),
(18,'2027-01-08 02:34:00.000',X'76657273696f6e73',1,0),
(18,'2027-01-08 02:34:00.000',X'77c3b6726b65722d31',0,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',17,'2027-01-08 02:34:23.694',NULL),
(X'637573746f6d657273',16,'2027-01-08 02:34:21.685',NULL),
(X'6465706c6f796564',15,'2027-01-08 02:34:20.686',NULL),
(X'6c696d69746564',7,'2027-01-08 02:34:16.656',NULL),
(X'6f7574616765',10,'2027-01-08 02:34:18.683',NULL),
(X'707573683a766d3a3238313030',11,'2027-01-08 02:34:18.683',NULL),
(X'7265706169726572',4,'2027-01-08 02:34:15.653',NULL),
(X'7374657073',12,'2027-01-08 02:34:19.682',NULL),
(X'76657273696f6e73',18,'2027-01-08 02:34:23.694',NULL),
(X'77c3b6726b65722d31',1,'2027-01-08 02:34:16.656',NULL),
(X'77c3b6726b65722d31',3,'2027-01-08 02:34:15.653',NULL),
(X'77c3b6726b65722d31',4,'2027-01-08 02:34:15.653',NULL),
(X'77c3b6726b65722d31',6,'2027-01-08 02:34:15.653',NULL),
(X'77c3b6726b65722d31',7,'2027-01-08 02:34:16.656',NULL),
(X'77c3b6726b65722d31',8,'2027-01-08 02:34:16.656',NULL),
(X'77c3b6726b65722d31',14,'2027-01-08 02:34:19.682',NULL),
(X'77c3b6726b65722d31',15,'2027-01-08 02:34:20.686',NULL),
(X'77c3b6726b65722d31',18,'2027-01-08 02:34:23.694',NULL);
