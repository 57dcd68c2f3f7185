CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_e0fBXYFoMpSQsop6xbXnu7JTX7bz9lk3RbsKbELCiJg=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-03 04:47:37.526',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_X50aBBNfLuCnrF+8VMx9Qtik4lqscOjfmB7vJcHI9wY=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-03 04:47:37.526',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]'),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_rqIN/YUEz5lfpx5ZWQIB45+12xb4Pi3fZW8XnB0g2mw=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-03 04:47:37.526',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[]');
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-07 08:47:27.406','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('30de95164db8','Workers',X'896db63f14697a00174b262e16a32f66b0a6fff8224560df64b99838e1060406','[\"work\"]','[\"orders\"]','2027-01-03 04:47:23.385','2027-02-13 20:47:23.338',NULL,X'25901540eb649ca76f9d037f7ef8b09d0b59f41b78ae7302cffd99b1e774c1f9','2027-01-04 04:47:23.407',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-03 04:47:21.865',NULL,'2027-01-03 04:47:23.382',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=51 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-03 04:47:21.877',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2027-01-03 04:47:21.878',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2027-01-03 04:47:23.388',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a333064653935313634646238',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-13T20:47:23.338Z\"}','861ffc6e-e9cd-4171-8c85-6ca59d34773c',X'3132372e302e302e31'),
('4','2027-01-03 04:47:23.409',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a333064653935313634646238',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-04T04:47:23.407Z\"}','6f5e1742-58eb-4245-8b22-e351ca3a8b22',X'3132372e302e302e31'),
('5','2027-01-03 04:47:23.485',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','b9421c62-15cb-4fda-bbed-0264b9453076',X'3132372e302e302e31'),
('6','2027-01-03 04:47:23.705',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a353763316665663530356232356238663730326339643537',NULL,NULL,NULL,NULL,'c230dbb6-d6fd-4ef4-9037-b7e210a90fdb',X'3132372e302e302e31'),
('7','2027-01-03 04:47:23.815',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'a0edcb61-ec20-42a9-a7f3-df03824a2c7d',X'3132372e302e302e31'),
('8','2027-01-03 04:47:23.924',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','a8e59e71-2f4b-44ab-9c95-85ef07d26a97',X'3132372e302e302e31'),
('9','2027-01-03 04:47:23.947',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','50c5bd5b-e84d-462e-b762-f90018e8b388',X'3132372e302e302e31'),
('10','2027-01-03 04:47:23.964',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','da37fc47-41f7-4530-a615-1b4497ef905f',X'3132372e302e302e31'),
('11','2027-01-03 04:47:23.977',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','bf23d610-563c-4287-a222-52c9887fe840',X'3132372e302e302e31'),
('12','2027-01-03 04:47:23.990',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','39ec2c2f-d887-4290-a5f9-d126a675408c',X'3132372e302e302e31'),
('13','2027-01-03 04:47:24.445',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','885dee06-1c92-472a-8c1f-39275dbf506b',X'3132372e302e302e31'),
('14','2027-01-03 04:47:24.609',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','623cc5c7-944c-4346-ac54-bb407661a50c',X'3132372e302e302e31'),
('15','2027-01-03 04:47:24.839',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','2f763919-ff7c-46ab-ada1-4176f8328e4c',X'3132372e302e302e31'),
('16','2027-01-03 04:47:25.077',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','cf0db92c-29b0-40b5-8c30-5d75373df5e3',X'3132372e302e302e31'),
('17','2027-01-03 04:47:25.223',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','674da176-3f1d-4508-a72a-0c1ea9338fb3',X'3132372e302e302e31'),
('18','2027-01-03 04:47:25.354',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','45fb478d-a908-477c-8100-2901e80e26f1',X'3132372e302e302e31'),
('19','2027-01-03 04:47:25.455',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-03T04:47:25.450Z\",\"heldBy\":\"key:recorded\"}','50ce32e9-2a89-4a42-a858-2c8f06ddf73f',X'3132372e302e302e31'),
('20','2027-01-03 04:47:25.469',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-03T04:47:25.468Z\"}','8448c86f-1626-4dfb-b7c3-d53853cdd28e',X'3132372e302e302e31'),
('21','2027-01-03 04:47:25.489',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','be59a092-bb24-466f-a676-4eca22cba0fa',X'3132372e302e302e31'),
('22','2027-01-03 04:47:25.536',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','94037845-a2ca-490d-b2fc-47c02af45c1e',X'3132372e302e302e31'),
('23','2027-01-03 04:47:25.568',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','65ab1758-73c9-4551-89f9-557377c88e3d',X'3132372e302e302e31'),
('24','2027-01-03 04:47:25.615',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-03T04:47:25.604Z\",\"taskId\":\"27\"}','678f1157-6d78-48ea-9a2c-39fb937b2be9',X'3132372e302e302e31'),
('25','2027-01-03 04:47:25.631',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','82dd74d6-ae90-474c-9a00-19d5c0292593',X'3132372e302e302e31'),
('26','2027-01-03 04:47:25.640',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','e4c658aa-54b2-4c2a-8c1e-2faaafd2ec4a',X'3132372e302e302e31'),
('27','2027-01-03 04:47:25.652',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b63f3a5d-9178-44df-9c52-5c9290c79d0a',X'3132372e302e302e31'),
('28','2027-01-03 04:47:25.654',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"lookahead\",\"floor\":1764770000000}',NULL,NULL),
('29','2027-01-03 04:47:27.264',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','f8506306-b69c-457a-8619-e61e6793851b',X'3132372e302e302e31'),
('30','2027-01-03 04:47:27.352',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','4c662031-1a32-4174-8002-7919622c1bd9',X'3132372e302e302e31'),
('31','2027-01-03 04:47:27.354',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"push\",\"floor\":1764771000000}',NULL,NULL),
('32','2027-01-03 04:47:27.384',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'9579be87-7062-4b22-9049-befc7bb1c854',X'3132372e302e302e31'),
('33','2027-01-03 04:47:27.416',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-07T08:47:27.406Z\"}','02e45d00-38b4-48b2-8f5c-5f66fc6e873d',X'3132372e302e302e31'),
('34','2027-01-03 04:47:27.434',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','bc8047f2-e388-4679-8f30-44bcf78ea03f',X'3132372e302e302e31'),
('35','2027-01-03 04:47:27.447',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','bf89845c-31ba-4807-9b55-286dad499c1b',X'3132372e302e302e31'),
('36','2027-01-03 04:47:27.456',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','852e7429-563c-4177-8ae6-07ac3ee1187a',X'3132372e302e302e31'),
('37','2027-01-03 04:47:27.470',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','62d1e419-232f-4a5b-886f-fd207facaad9',X'3132372e302e302e31'),
('38','2027-01-03 04:47:27.484',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','11573450-5998-42aa-9bf4-232740997d65',X'3132372e302e302e31'),
('39','2027-01-03 04:47:27.589',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"joins\",\"floor\":1764785000000}',NULL,NULL),
('40','2027-01-03 04:47:27.962',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"expiry\",\"floor\":1764786000000}',NULL,NULL),
('41','2027-01-03 04:47:27.975',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','4f040453-d11e-49b7-b1ea-47b509839fd1',X'3132372e302e302e31'),
('42','2027-01-03 04:47:27.978',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"maxLive\",\"floor\":1764789000000}',NULL,NULL),
('43','2027-01-03 04:47:28.061',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a33',NULL,NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','fde0fc05-2cc0-45c7-8c8e-9538d07f48a3',X'3132372e302e302e31'),
('44','2027-01-03 04:47:29.173',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2805da72-483e-49b9-9590-fc25db2aba68',X'3132372e302e302e31'),
('45','2027-01-03 04:47:29.356',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a34','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','a598d958-4b38-4bc5-a7b0-35f9855f358e',X'3132372e302e302e31'),
('46','2027-01-03 04:47:29.633',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ec849bda-8423-4ffc-bb9d-eb814eed9e8a',X'3132372e302e302e31'),
('47','2027-01-03 04:47:29.661',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-03T04:47:29.650Z\",\"until\":null}}','6b96412d-0627-418d-bcec-d4995f3c67fd',X'3132372e302e302e31'),
('48','2027-01-03 04:47:29.661',X'73797374656d','system',NULL,X'73797374656d','schema.raise-floor',X'736368656d61',NULL,'This feature was used for the first time. Releases that do not know it can no longer run.',NULL,'{\"feature\":\"overrides\",\"floor\":1764797000000}',NULL,NULL),
('49','2027-01-03 04:47:29.677',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-03T04:47:29.650Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-03T04:47:29.673Z\",\"until\":\"2027-01-03T06:47:29.673Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-03T04:47:29.650Z\",\"until\":null}}','de57f35a-3e53-4cd3-9ef6-1cc79dffae7c',X'3132372e302e302e31'),
('50','2027-01-03 04:47:29.742',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','8e07d13e-3cec-464e-9fc2-d5e18c264d80',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2027-01-03 04:48:25.278','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798951645235,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798951645235,\"endedAtMs\":1798951645267,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798951645256,\"expiresAtMs\":1798955245256,\"heardAtMs\":1798951645256,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798951645468,\"probedAtMs\":1798951645468,\"reason\":\"maintenance\"}','2');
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
(1,0,'10','2','4','1','1','2027-01-03 04:47:25.110285'),
(2,0,'1','0','0','0','0','2027-01-03 04:47:24.429445'),
(3,0,'0','0','0','0','0','2027-01-03 04:47:24.429445'),
(4,0,'2','0','1','0','1','2027-01-03 04:47:25.009653'),
(5,0,'0','0','0','1','0','2027-01-03 04:47:38.179597'),
(6,0,'2','1','0','0','0','2027-01-03 04:47:25.314796'),
(7,0,'2','0','2','1','0','2027-01-03 04:47:25.456892'),
(8,0,'1','0','0','0','0','2027-01-03 04:47:25.615431'),
(9,0,'0','0','0','3','0','2027-01-03 04:47:27.326456'),
(11,0,'2','0','0','0','2','2027-01-03 04:47:27.962307'),
(12,0,'1','0','0','0','0','2027-01-03 04:47:27.777240'),
(13,0,'1','0','0','0','0','2027-01-03 04:47:29.147773'),
(14,0,'0','0','0','3','0','2027-01-03 04:47:29.288293'),
(14,1,'0','0','0','-1','1','2027-01-03 04:47:29.457037'),
(15,0,'1','0','0','0','0','2027-01-03 04:47:29.686166'),
(16,0,'1','1','0','0','0','2027-01-03 04:47:32.121283');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-03 04:47:24.142','2027-01-03 04:47:24.142','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:24.170','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-03 04:47:25.371','2027-01-03 04:47:25.371','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:25.399','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-03 04:47:27.201','2027-01-03 04:47:25.669','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:27.226',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-03 04:47:25.863','2027-01-03 04:47:25.685','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:25.883',NULL,'down',X'adf02c67c84e5897','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-03 04:47:27.284','2027-01-03 04:47:27.254','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2027-01-03 04:47:27.315',NULL,'down',X'adf02c67c84e5897','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_29_1798951645679'),
('42',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-03 04:47:29.262','2027-01-03 04:47:29.262','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:29.280','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','26',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL),
('44',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-03 04:47:29.386','2027-01-03 04:47:29.386','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'41',NULL,'2027-01-03 04:47:29.443','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','28',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_41_1798951649221'),
('47',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-03 04:47:38.137','2027-01-03 04:47:38.137','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-03 04:47:38.163','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','32',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2027-01-03 04:57:25.027',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('37',13,'2027-01-03 04:47:28.121');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-03 04:47:25.639',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('47','2027-01-03 04:47:38.163',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-03 04:00:00','3'),
(X'32732894b100d8c8','2027-01-03 04:00:00','1'),
(X'499abd3446e4421e','2027-01-03 04:00:00','1'),
(X'710eeb26377cdb19','2027-01-03 04:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-03 04:00:00','1'),
(X'adf02c67c84e5897','2027-01-03 04:00:00','4'),
(X'cf01883e02f652ad','2027-01-03 04:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',14,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-03 04:47:29.249','2027-01-03 04:47:29.443','44',NULL,NULL,NULL),
(X'32732894b100d8c8',14,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-03 04:47:29.208','2027-01-03 04:47:29.208','40',NULL,NULL,NULL),
(X'499abd3446e4421e',13,NULL,'','0','0','2027-01-03 04:47:28.012','2027-01-03 04:47:28.012','37',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-03 04:47:24.170','2027-01-03 04:47:24.170','2','2027-01-03 04:47:24.837','2027-01-03 04:47:24.837','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-03 04:47:25.399','2027-01-03 04:47:25.399','24',NULL,NULL,NULL),
(X'adf02c67c84e5897',9,NULL,'down','3','1','2027-01-03 04:47:25.857','2027-01-03 04:47:27.315','31',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-03 04:47:24.487','2027-01-03 04:47:24.548','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2027-01-07 04:47:27.957');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-03 04:47:24.151','2027-01-03 04:47:24.170','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-03 04:47:24.398','2027-01-03 04:47:24.414','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-03 04:47:24.478','2027-01-03 04:47:24.487','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-03 04:47:24.534','2027-01-03 04:47:24.548','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2027-01-03 04:47:24.861','2027-01-03 04:47:24.873',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2027-01-03 04:47:25.386','2027-01-03 04:47:25.399','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2027-01-03 04:47:25.692','2027-01-03 04:47:25.701',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2027-01-03 04:47:27.205','2027-01-03 04:47:27.226',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2027-01-03 04:47:25.721','2027-01-03 04:47:25.733',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2027-01-03 04:47:25.843','2027-01-03 04:47:25.857',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2027-01-03 04:47:25.751','2027-01-03 04:47:25.763',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2027-01-03 04:47:25.875','2027-01-03 04:47:25.883',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2027-01-03 04:47:27.274','2027-01-03 04:47:27.284',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2027-01-03 04:47:27.300','2027-01-03 04:47:27.315',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('40',1,'24',0,X'77c3b6726b65722d31','2027-01-03 04:47:29.197','2027-01-03 04:47:29.208','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('41',1,'25',0,X'77c3b6726b65722d31','2027-01-03 04:47:29.232','2027-01-03 04:47:29.249','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('42',1,'26',0,X'77c3b6726b65722d31','2027-01-03 04:47:29.274','2027-01-03 04:47:29.280','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('44',1,'28',0,X'6465706c6f796564','2027-01-03 04:47:29.433','2027-01-03 04:47:29.443','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,14,NULL),
('46',1,'29',1,X'6372617368696e67','2027-01-03 04:47:29.771','2027-01-03 04:47:30.851','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('46',2,'30',1,X'6372617368696e67','2027-01-03 04:47:30.867','2027-01-03 04:47:32.101','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('47',1,'32',0,X'77c3b6726b65722d31','2027-01-03 04:47:38.150','2027-01-03 04:47:38.163','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-03 04:47:24.020','2027-01-03 04:47:24.020','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-03 04:47:24.109','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-03 04:47:24.062','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499708,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-03 04:47:24.381','2027-01-03 04:47:24.381','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-03 04:47:24.414',NULL,X'77c3b6726b65722d31','2027-01-03 04:47:24.398','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499708,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-03 04:47:24.461','2027-01-03 04:47:24.461','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-03 04:47:24.648',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499708,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-03 04:47:24.510','2027-01-03 04:47:24.510','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-03 04:47:24.648',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499708,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-03 04:47:24.648','2027-01-03 04:47:24.648','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-03 04:47:24.783',NULL,X'7265706169726572','2027-01-03 04:47:24.771','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499708,'task_5_1798951644461'),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-03 04:47:25.054','2027-01-03 04:47:25.054','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-03 04:47:25.101',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499708,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-03 04:47:25.833','2027-01-03 04:47:25.679','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-03 04:47:27.254',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL,499708,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-03 04:47:27.581','2027-01-03 04:47:27.581','1',1,NULL,NULL,NULL,1,'2027-01-03 04:47:27.636',NULL,X'7374657073','2027-01-03 04:47:27.615','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499708,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-03 04:47:27.905','2027-01-03 04:47:27.905','1',1,NULL,NULL,NULL,1,'2027-01-03 04:47:27.934',NULL,X'7374657073','2027-01-03 04:47:27.917','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL,499708,NULL),
('38',13,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:28.068','2027-01-03 04:47:28.068','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-03 04:47:29.110',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-03 04:47:29.068',499708,NULL),
('40',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-03 04:47:29.186','2027-01-03 04:47:29.186','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-03 04:47:29.386',NULL,NULL,NULL,'24','43','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'24',NULL,NULL,NULL,NULL,NULL,499708,NULL),
('41',14,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-03 04:47:29.221','2027-01-03 04:47:29.221','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-03 04:47:29.386',NULL,NULL,NULL,'25','44','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499708,NULL),
('43',14,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-03 04:47:29.386','2027-01-03 04:47:29.386','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'40',NULL,1,'2027-01-03 04:47:29.418',NULL,X'6465706c6f796564','2027-01-03 04:47:29.405','27',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499708,'task_40_1798951649186');
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-04 04:47:25.041',X'31a7ca6794af9a16a12d61759be9d6990cff4968cad53087f38cee6ccb708f7e63d757cdd6dcf56a7bbcf0d34b0a373881b82151c44798af2a1080a7220809df1c7973a3fdad7d7e392b13a7e9be5964ef4fb8db479853d602c531cc18963a740f2361c00332c07fc1d93ce236840b63fc43a40b876fa2e7f03bb183b5c18dd4565f35e90da232cf383829db809e3f1a03bbb1255f7e9f19328f349ca137634a58992d7d9be0e2f1972f218a36ff57d8febc59d4fbb74e113fb6c7e2a61b495cbd44c38fc444a42801013b70681cdb8405b0005fd9084fed3e71489e98cd16eb4276b4ee0b2a46ecea45cf50fa59faeead2732ddb3253665439ee38e77b2be552913463bc07f0839473133164fa77aae9c8ccf56cdc5f7012a0c07b11783d409af5b33f103d9f7806ec87ea45c15c00e293e2240');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'0023d3e186e7f432954a0f2f80b127f6a2c3fc106b2f05135459649538e7f5c4');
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
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2027-01-03 04:47:27.577','2027-01-03 04:47:27.776','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-03 04:47:27.900',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-03 04:47:23.687');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_by_wait` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2027-01-03 04:47:25.311','23',X'','0'),
(15,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-03 04:47:29.684','45',X'6e6f6e65','1798958849673');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=33 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2027-01-03 04:47:24.952','2027-01-03 05:47:24.952',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2027-01-03 04:47:25.302','2027-01-03 05:47:25.302',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2027-01-03 04:47:24.896','2027-01-03 05:47:24.912','{\"done\":0.5}','2027-01-03 04:47:24.913',NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','31','46',16,X'6372617368696e67','2027-01-03 04:47:32.110','2027-01-03 05:47:32.110',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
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
(X'0db943788607dd2197fbd406f5bac798','2027-01-03 04:47:38.179','2027-01-03 04:47:38.346');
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
('1',1,'5',4,X'7265706169726564','2027-01-03 04:47:24.487',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-03 04:47:24.548',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2027-01-03 04:47:25.054',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('3',1,'37',13,NULL,'2027-01-03 04:47:27.989',NULL,6,NULL,NULL,NULL,NULL,NULL),
('4',1,'40',14,NULL,'2027-01-03 04:47:29.208',X'32732894b100d8c8',3,NULL,'43',NULL,NULL,NULL),
('4',2,'41',14,NULL,'2027-01-03 04:47:29.249',X'162d05f926383cec',4,NULL,'44',X'162d05f926383cec',NULL,NULL),
('4',3,'42',14,NULL,'2027-01-03 04:47:29.280',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-03 04:47:24.648','2027-01-03 04:47:24.585','2027-01-03 04:47:24.707',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-03 04:47:25.070','2027-01-03 04:47:25.141','2027-01-03 04:47:25.141','{}'),
('3','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-03 04:47:28.033','2027-01-03 04:47:28.221','2027-01-03 04:47:28.221','{\"queuePatterns\":[\"*\"]}'),
('4','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-03 04:47:29.386','2027-01-03 04:47:29.331',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$uwdugWNxTKk9YRvaaXGpNg$txBG3cDWCYWznXyhE3GzL06iGE+M2FXUc9tJ0gDAxTs','admin','2027-01-03 04:47:21.855',1,'[\"*\"]',1,NULL,NULL,'2027-01-03 04:47:23.701',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$zHRZMiJerJq1fNb2y5w6jg$ztwLeZjlXT5qfGOcFwhZ52USrayFBvO+y5M1laMrRZ0','viewer','2027-01-03 04:47:23.478',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(15,X'4b756e64652fc3bc20f09fa7b5','2027-01-03 04:47:29.673','2027-01-03 06:47:29.673',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-03 04:47:29.650','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 AxMR0mYY6Vy2wj49U8mNYDzb7W0=','vm:19450',1,'0','2027-01-03 04:47:21.878',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'9587d1503d2376884e34bb9f551e5182936fe20152a2cccd19528f2321060755','vKcfG462ZVn4sY0bkw0ZmkIIt9L4aMrESBfuvYv8bbY','LvmgOtgs5wof147bq3aX-8yVXj2gpnWxUKOObMx2VcQ','4aI-UqWAaUYlQJd5wHqSM7HVa5WfDjkxYlZOvgSo2nE',X'2f717565756573','2027-01-03 04:57:23.890');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_bfDcgZrCNNg5qov0RPnOJLRdMIGYkvTiBNJ4YdNXbWc=','whsec_QbEB4tH4qDSmpVVjtso0LWkwjvL+PVUIeBTH8MD7krk=','2027-01-04 04:47:27.375',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-03 04:47:23.922','2027-01-03 04:47:23.922',NULL,0,0,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-03 04:47:23.945','2027-01-03 04:47:24.442','2027-01-03 04:47:24.442',0,0,0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:23.963','2027-01-03 04:47:23.963',NULL,0,0,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:23.976','2027-01-03 04:47:23.976',NULL,0,0,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:23.989','2027-01-03 04:47:23.989',NULL,0,0,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:25.222','2027-01-03 04:47:25.222',NULL,1,0,0),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:25.353','2027-01-03 04:47:25.353',NULL,1,0,0),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:25.488','2027-01-03 04:47:25.488',NULL,0,0,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2027-01-03 04:47:25.650','2027-01-03 04:47:25.650',NULL,0,0,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2027-01-03 04:47:27.346','2027-01-03 04:47:27.380',NULL,0,0,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:27.469','2027-01-03 04:47:27.469',NULL,0,0,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:27.483','2027-01-03 04:47:27.483',NULL,0,0,0),
(13,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"onExpiry\":\"cancel\"}',0,NULL,1,'2027-01-03 04:47:27.973','2027-01-03 04:47:27.973',NULL,0,0,0),
(14,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:29.169','2027-01-03 04:47:29.169',NULL,0,0,0),
(15,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:29.632','2027-01-03 04:47:29.632',NULL,1,2,2),
(16,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-03 04:47:29.735','2027-01-03 04:47:29.735',NULL,0,0,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `yields` text DEFAULT NULL, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9999467592592592,'2027-01-03 04:47:25.302',NULL,'2',NULL,NULL),
(15,X'',0,'2027-01-03 04:47:29.693',NULL,'0',NULL,NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-03 04:47:24.109','{\"streak\":{\"count\":2,\"sinceMs\":1798951644170},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798951644873},{\"taskId\":\"2\",\"atMs\":1798951644170}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798951644873,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1798951644873,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798951644170,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1798951644170,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-03 04:47:28.054'),
(2,NULL,NULL,NULL,'2027-01-03 04:47:28.054'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798951644414},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798951644414}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798951644414,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1798951644414,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798951644414,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-03 04:47:28.054'),
(4,'2027-01-03 04:47:24.783','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798951644548},{\"taskId\":\"5\",\"atMs\":1798951644487}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798951644548,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1798951644487,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-03 04:47:28.054'),
(5,NULL,NULL,NULL,'2027-01-03 04:47:28.054'),
(6,'2027-01-03 04:47:25.267',NULL,NULL,'2027-01-03 04:47:28.054'),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798951645399},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798951645399}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798951645399,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1798951645399,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]','2027-01-03 04:47:28.054'),
(8,NULL,NULL,NULL,'2027-01-03 04:47:28.054'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798951645701},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798951647315},{\"taskId\":\"31\",\"atMs\":1798951647284},{\"taskId\":\"28\",\"atMs\":1798951647226},{\"taskId\":\"30\",\"atMs\":1798951645883},{\"taskId\":\"29\",\"atMs\":1798951645857},{\"taskId\":\"30\",\"atMs\":1798951645763},{\"taskId\":\"29\",\"atMs\":1798951645733},{\"taskId\":\"28\",\"atMs\":1798951645701}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798951647315,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1798951645701,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-03 04:47:28.054'),
(10,NULL,NULL,NULL,'2027-01-03 04:47:28.054'),
(11,'2027-01-03 04:47:27.934',NULL,NULL,'2027-01-03 04:47:28.054'),
(12,NULL,NULL,NULL,'2027-01-03 04:47:28.054'),
(13,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798951648012},\"latest\":[{\"taskId\":\"37\",\"atMs\":1798951648012}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-03 04:47:28.054'),
(14,'2027-01-03 04:47:29.418','{\"streak\":{\"count\":1,\"sinceMs\":1798951649443},\"latest\":[{\"taskId\":\"44\",\"atMs\":1798951649443},{\"taskId\":\"42\",\"atMs\":1798951649280},{\"taskId\":\"41\",\"atMs\":1798951649249},{\"taskId\":\"40\",\"atMs\":1798951649208}],\"errors\":[{\"taskId\":\"44\",\"atMs\":1798951649443,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1798951649249,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"40\",\"atMs\":1798951649208,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1798951649208,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(16,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1798951650851},\"latest\":[{\"taskId\":\"46\",\"atMs\":1798951652101},{\"taskId\":\"46\",\"atMs\":1798951650851}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1798951652101,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1798951650851,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-03 04:47:25.604','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-03 06:00:00.000','2027-01-03 06:00:00.000','0',NULL,NULL,'2027-01-03 04:47:25.531','2027-01-03 04:47:25.531'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-04 01:30:00.000','2027-01-04 01:30:00.000','1','27',NULL,'2027-01-03 04:47:25.565','2027-01-03 04:47:25.565');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764797000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'57c1fef505b25b8f702c9d578cfc03d300a9fcd49c83ad25e1c843a94d2642a0',X'61646d696e','2027-01-03 04:47:23.704','2027-01-03 04:47:23.704','2027-01-04 04:47:23.704',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'eb9b5baf343d1e2e867a10cdff1bb98d','2027-01-03 04:47:22.624');
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-03 04:47:23.829',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-03 04:47:23.507',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-03 04:47:23.765',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-03 04:47:23.765',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-03 04:47:23.507',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-03 02:47:38.283','2027-01-03 03:47:38.283',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-03 04:47:20',31,3,14,9,'15','3','5',4,12,3,1,0,0,0,0,0,0,0,0,0,0,0,0,4,12,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x4 1x9 2x10 1x11 2x12 2x15 3x17 1x20 1x21 1x23 1x24 2x42 1x66 1x123','1x8 2x9 1x10 1x11 4x12 1x13 2x14 1x15 1x16 1x19 1x21 1x47',0,0),
(0,10,'2027-01-03 04:47:30',15,3,7,5,'20','4','7',2,7,2,0,0,0,0,0,0,0,0,0,0,0,0,0,2,6,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 1x10 3x11 2x12 1x15 1x19 1x34 1x47','1x6 1x10 1x11 2x13 2x17 1x21 1x1080 1x1234',1,1),
(0,300,'2027-01-03 04:45:00',46,6,21,14,'20','4','7',6,19,5,1,0,0,0,0,0,0,0,0,0,0,0,0,6,18,1,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x4 1x7 1x9 3x10 4x11 4x12 3x15 3x17 2x20 1x21 1x23 1x24 1x34 2x42 1x47 1x66 1x123','1x6 1x8 2x9 2x10 2x11 4x12 3x13 2x14 1x15 3x17 1x19 2x21 1x47 1x1080 1x1234',1,1),
(1,10,'2027-01-03 04:47:20',13,1,2,1,'8','2','1',2,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x10 1x11 1x12 1x42','1x12 1x19 1x47',0,0),
(1,10,'2027-01-03 04:47:30',0,0,0,0,'8','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-03 04:45:00',13,1,2,1,'8','2','1',2,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x9 1x10 1x11 1x12 1x42','1x12 1x19 1x47',0,0),
(2,10,'2027-01-03 04:47:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-03 04:47:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-03 04:45:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-03 04:47:20',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17','1x16',0,0),
(3,300,'2027-01-03 04:45:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17','1x16',0,0),
(4,10,'2027-01-03 04:47:20',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x24 1x123','1x9 1x12 1x14',0,0),
(4,10,'2027-01-03 04:47:30',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-03 04:45:00',5,1,2,2,'2','0','0',0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x24 1x123','1x9 1x12 1x14',0,0),
(6,10,'2027-01-03 04:47:20',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15 1x21','1x11',0,0),
(6,10,'2027-01-03 04:47:30',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(6,300,'2027-01-03 04:45:00',3,1,0,0,'1','1','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15 1x21','1x11',0,0),
(7,10,'2027-01-03 04:47:20',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15','1x13',0,0),
(7,10,'2027-01-03 04:47:30',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-03 04:45:00',3,0,1,1,'2','0','1',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x15','1x13',0,0),
(8,10,'2027-01-03 04:47:20',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-03 04:47:30',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-03 04:45:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-03 04:47:20',4,0,8,4,'0','0','3',2,4,2,0,0,0,0,0,0,0,0,0,0,0,0,0,3,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x4 1x10 1x12 1x16 1x20 1x23 1x42 1x66','1x8 1x9 1x10 2x12 1x14 1x15 1x21',0,0),
(9,10,'2027-01-03 04:47:30',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-03 04:45:00',4,0,8,4,'0','0','3',2,4,2,0,0,0,0,0,0,0,0,0,0,0,0,0,3,5,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x4 1x10 1x12 1x16 1x20 1x23 1x42 1x66','1x8 1x9 1x10 2x12 1x14 1x15 1x21',0,0),
(11,10,'2027-01-03 04:47:30',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12 1x34','1x17 1x21',0,0),
(11,300,'2027-01-03 04:45:00',4,2,0,0,'2','0','0',0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x12 1x34','1x17 1x21',0,0),
(12,10,'2027-01-03 04:47:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-03 04:45:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-03 04:47:30',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10','1x13',1,1),
(13,300,'2027-01-03 04:45:00',3,0,1,1,'1','0','0',1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x10','1x13',1,1),
(14,10,'2027-01-03 04:47:30',5,1,4,4,'0','0','2',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x11 1x12 1x19 1x47','1x6 1x10 1x11 1x13 1x17',0,0),
(14,300,'2027-01-03 04:45:00',5,1,4,4,'0','0','2',0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x11 1x12 1x19 1x47','1x6 1x10 1x11 1x13 1x17',0,0),
(15,10,'2027-01-03 04:47:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-03 04:45:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-03 04:47:30',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 1x11 1x15','1x1080 1x1234',0,0),
(16,300,'2027-01-03 04:45:00',1,0,2,0,'0','1','0',1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x7 1x11 1x15','1x1080 1x1234',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','46','2027-01-03 04:47:32.118');
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2027-01-03T04:47:24.929Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-03 04:47:24.414',2,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:24.414','2027-01-03 04:47:24.414','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-03T04:47:24.414Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1798951644381'),
('8','2027-01-03 04:47:24.648',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-03 04:47:24.648','2027-01-03 04:47:24.648','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1798951644510'),
('9','2027-01-03 05:47:24.873',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-03 05:47:24.873','2027-01-03 04:47:24.850','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-03 04:47:24.884','2027-01-03 04:47:24.884','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-03 04:47:24.942','2027-01-03 04:47:24.942','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-03 04:47:24.965','2027-01-03 04:47:24.965','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-03 04:47:24.975','2027-01-03 04:47:24.975','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('14','2027-01-03 04:47:24.986',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-03 04:47:24.986','2027-01-03 04:47:24.986','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-03 04:47:24.994','2027-01-03 04:47:24.994','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-03 04:47:25.003','2027-01-03 04:47:25.003','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-03 06:47:25.016','2027-01-03 04:47:25.016','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('18','2027-01-03 04:47:25.027',1,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:25.027','2027-01-03 04:47:25.027','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('19','2027-01-03 04:47:25.042',1,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:25.042','2027-01-03 04:47:25.042','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2027-01-03 04:47:25.287','2027-01-03 04:47:25.287','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('23','2027-01-03 04:47:25.311',6,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:25.311','2027-01-03 04:47:25.311','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-03 04:47:25.419','2027-01-03 04:47:25.419','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-03 04:47:25.431','2027-01-03 04:47:25.431','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('27','2027-01-03 04:47:25.610',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-03 04:47:25.610','2027-01-03 04:47:25.610','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-03T04:47:25.604Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('33','2027-01-03 04:47:27.773',12,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-03 04:47:27.773','2027-01-03 04:47:27.773','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1798951647577}',NULL,0,NULL),
('35','2027-01-03 04:47:27.940',11,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:27.940','2027-01-03 04:47:27.940','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL,0,NULL),
('36','2027-01-03 04:47:27.957',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-03 04:47:27.957','2027-01-03 04:47:27.957','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-07 04:47:27.957',0,NULL),
('39','2027-01-03 04:47:29.144',13,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:29.144','2027-01-03 04:47:29.144','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('45','2027-01-03 04:47:29.684',15,NULL,NULL,NULL,0,5,NULL,'2027-01-03 04:47:29.684','2027-01-03 04:47:29.684','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL),
('46',NULL,16,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-03 04:47:32.103','2027-01-03 04:47:29.760','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2027-01-03 04:47:25.399',NULL,'24',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-03 04:47:25.450',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2027-01-03 04:47:24.994','2027-01-03 04:47:24.986','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2027-01-03 04:47:24.850','2027-01-03 04:47:24.850','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2027-01-03 04:47:25.003','2027-01-03 04:47:24.884','4',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'46',1,'2027-01-03 04:47:29.760','2027-01-03 04:47:29.760','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2027-01-03 04:47:25.610','2027-01-03 04:47:25.610','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2027-01-03 04:47:25.419','2027-01-03 04:47:25.419','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-03 04:47:24.647','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2027-01-03 04:47:27.957','2027-01-03 04:47:27.957','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2027-01-03 04:47:25.431','2027-01-03 04:47:25.430','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'00eb565409db5ab010f208734828c8eb','2027-01-03 04:47:27.761',NULL,NULL),
(X'01029fa797b3b39cf69efc70f8a17d9d','2027-01-03 04:47:24.402','3',1),
(X'010a2928ed6431a46be1fffca3f1a23c','2027-01-03 04:47:24.612',NULL,NULL),
(X'027190620792cc0b5fcedfd0459a9c51','2027-01-03 04:47:29.686','45',1),
(X'071242535903aeaec2d1d34f3b48f520','2027-01-03 04:47:27.384',NULL,NULL),
(X'07cd55a305d00e90c172baa75f1136e8','2027-01-03 04:47:25.110',NULL,NULL),
(X'09aa20e849a13296d38af556beb8ef73','2027-01-03 04:47:24.793',NULL,NULL),
(X'0aa5295fba4183883eee797f5390baef','2027-01-03 04:47:27.354',NULL,NULL),
(X'0be2e48f8a8f2ab3c9fa18fbfc8b794e','2027-01-03 04:47:23.815',NULL,NULL),
(X'0d7f5e4beb013a1dfda3175277330f8c','2027-01-03 04:47:28.080',NULL,NULL),
(X'0db943788607dd2197fbd406f5bac798','2027-01-03 04:47:38.179',NULL,NULL),
(X'0f9430d984fa90291f7a505b5feca5fd','2027-01-03 04:47:25.490',NULL,NULL),
(X'11021ca2bf6e90d93bbf5d056947279b','2027-01-03 04:47:27.978',NULL,NULL),
(X'1128e7a14eb099b9013af0cd49583f73','2027-01-03 04:47:24.498',NULL,NULL),
(X'11647ca1b5b9adf865348459a791041a','2027-01-03 04:47:29.275','26',1),
(X'118089b63d03bb32f82c8017537f003f','2027-01-03 04:47:29.521',NULL,NULL),
(X'130af16c3de9fdb8b8e02724e3bc1da8','2027-01-03 04:47:23.978',NULL,NULL),
(X'135d90870ebe18848dc5f2f9b84b8937','2027-01-03 04:47:24.812',NULL,NULL),
(X'1381f19fb1fdb3543eb8da162f2db89c','2027-01-03 04:47:29.225','41',1),
(X'1635ee41b43d68f4626362a0496e76e2','2027-01-03 04:47:27.571',NULL,NULL),
(X'1758959c794d2860291c1bf9a9dd2b67','2027-01-03 04:47:27.993',NULL,NULL),
(X'19904b5b64b9a32df991c36e621c0e42','2027-01-03 04:47:29.187','40',1),
(X'1991b8d59258533d8501e1af252540fd','2027-01-03 04:47:29.253',NULL,NULL),
(X'1b1fe61f29f556c11e56031463eb4445','2027-01-03 04:47:29.774','29',1),
(X'1bdd63c39ce48fe4ded9d4052d0d4435','2027-01-03 04:47:25.237',NULL,NULL),
(X'1c775fe50f51dc05cfe5414ab302aba8','2027-01-03 04:47:27.461',NULL,NULL),
(X'218951ed7526b93b349b6cc75cad216e','2027-01-03 04:47:23.991',NULL,NULL),
(X'21a2a422063e2f09f93ba236d00bbc19','2027-01-03 04:47:27.237',NULL,NULL),
(X'23c6bbca88c71ee3b75c70f317427208','2027-01-03 04:47:23.485',NULL,NULL),
(X'248b5f4ead8faaa36be9e35d9f4a8fcb','2027-01-03 04:47:25.670','28',1),
(X'2587456251e1a9f48208c723e131bacc','2027-01-03 04:47:28.224',NULL,NULL),
(X'26c854220741d6696d021a88a06015ac','2027-01-03 04:47:25.680','29',1),
(X'26de7e4b4574f31b2bc97fb119583a78','2027-01-03 04:47:29.534',NULL,NULL),
(X'2b5f06f7a07b5c051fe34c5afa4f204d','2027-01-03 04:47:29.723',NULL,NULL),
(X'2d49b5d879a5facecb03469b406bd037','2027-01-03 04:47:25.726','14',1),
(X'2d4fb48e9fbb629038c6f8bc96ced0ae','2027-01-03 04:47:32.581',NULL,NULL),
(X'2f196f88d368d7e31a8f1aa7dc04ad51','2027-01-03 04:47:24.958','9',1),
(X'2f26dcaa2b7834b1de07827297fded7e','2027-01-03 04:47:25.745',NULL,NULL),
(X'2fc1708a335fac73bbfb88904eecd365','2027-01-03 04:47:23.523',NULL,NULL),
(X'3355be8d6b8f949cfae9e0528485d6bc','2027-01-03 04:47:29.358',NULL,NULL),
(X'33bd5fd43caec56c43bc6ce13513b6e0','2027-01-03 04:47:23.707',NULL,NULL),
(X'341692b5a215b93a9bfd4eccd4ba2d2e','2027-01-03 04:47:25.631',NULL,NULL),
(X'342a6649734d756bb3e5400f490687f7','2027-01-03 04:47:29.313',NULL,NULL),
(X'3530d955741ddc3455ab0e861cd3b8ef','2027-01-03 04:47:29.199','24',1),
(X'354211b4d57b3b77047dac95dda2e261','2027-01-03 04:47:26.516',NULL,NULL),
(X'35f2b8e4a37c9d169d30bfa470778001','2027-01-03 04:47:24.030','1',1),
(X'362833042c84451ee99cda21b07fd53b','2027-01-03 04:47:27.919','22',1),
(X'3642578c2460e743c5a5d6514ddf4071','2027-01-03 04:47:23.392',NULL,NULL),
(X'37050f0283b4c6760798a65ef288691e','2027-01-03 04:47:23.926',NULL,NULL),
(X'3a1b9cb72888f324383fab45034e919a','2027-01-03 04:47:27.277','19',1),
(X'3a3769950a3c164a85412f419cdec9bb','2027-01-03 04:47:25.144',NULL,NULL),
(X'3bf67a273f3e8e6c579c515e4225a024','2027-01-03 04:47:24.988','14',1),
(X'3c76c6fc969294711eb79f975777e1c3','2027-01-03 04:47:24.773','6',1),
(X'3c78e8d982978a840a632b14b8270611','2027-01-03 04:47:27.416',NULL,NULL),
(X'3c855f2a2c1c772a978fa323e2d78a11','2027-01-03 04:47:25.863',NULL,NULL),
(X'3df4947f396cc11be408e5c4bf5dbc10','2027-01-03 04:47:25.845','16',1),
(X'3e23fb177164f4bc2cfa341728d5b967','2027-01-03 04:47:24.429',NULL,NULL),
(X'40c0ec417ecd94e422d3fad5873f52cd','2027-01-03 04:47:27.302','20',1),
(X'424c86b650c3e80c98061e4a13e49bb7','2027-01-03 04:47:25.408',NULL,NULL),
(X'42accdccadc9b81c48961e4aa244d179','2027-01-03 04:47:25.304','11',1),
(X'43e0d646374545f4147750c6815cd485','2027-01-03 04:47:24.077','1',1),
(X'47a720555c4e8b90a227f855842a3d66','2027-01-03 04:47:24.934',NULL,NULL),
(X'47ba2d9c20d327072ddb819bea472955','2027-01-03 04:47:24.465','5',1),
(X'487c29bae9a36daa6a8bda5e06fe87f8','2027-01-03 04:47:28.001','23',1),
(X'4adc95ebe236d8d3927d2de2c0f585cf','2027-01-03 04:47:29.677',NULL,NULL),
(X'4b584504971a304fe199758df5afdab4','2027-01-03 04:47:25.373',NULL,NULL),
(X'4b5aa6e4a449bf975f3fe61270250d9a','2027-01-03 04:47:27.488',NULL,NULL),
(X'4badd3d70c302e68b5b6f85dfec8d484','2027-01-03 04:47:25.433','26',1),
(X'4c992bb71f9983d3846cb12f13ffe353','2027-01-03 04:47:28.207',NULL,NULL),
(X'4cebaf5a25edb73a92b6a63fccb270f6','2027-01-03 04:47:24.888','10',1),
(X'4eb0b8cbd67a6a8879b23d9a5fd13e93','2027-01-03 04:47:23.688',NULL,NULL),
(X'4f3f1744d36afe68631d5d54a7227532','2027-01-03 04:47:29.468',NULL,NULL),
(X'4f90ee51c084f6222b667f3e42339c02','2027-01-03 04:47:25.421','25',1),
(X'50741e7ea381aa07f5184368d1820bed','2027-01-03 04:47:29.115',NULL,NULL),
(X'5085f940c052e325320c565c0ac42624','2027-01-03 04:47:25.342',NULL,NULL),
(X'53c9216080da3f388e09bbf4a7c74d93','2027-01-03 04:47:24.514','6',1),
(X'55a9a494796c991ef2bed7e4c9126e4d','2027-01-03 04:47:29.407','27',1),
(X'5672b424b15bc44e4176a290f38af61c','2027-01-03 04:47:27.326',NULL,NULL),
(X'574e429dc30cd29df101c361de02076b','2027-01-03 04:47:25.223',NULL,NULL),
(X'58525f90c9fc40cce214193fdffeec84','2027-01-03 04:47:29.238','25',1),
(X'5855aed4f19f581e7d989db40e1d863c','2027-01-03 04:47:23.385',NULL,NULL),
(X'59c7e5d90f2aa22d7d473aba4a352447','2027-01-03 04:47:21.878',NULL,NULL),
(X'5a89da7a2fb1f2290ac4d1488d17a565','2027-01-03 04:47:27.264',NULL,NULL),
(X'5d437476923a3a09b1c22a2e0069c560','2027-01-03 04:47:32.583',NULL,NULL),
(X'5ed6dfe2b08986537a66048a6ebf36ed','2027-01-03 04:47:25.009','16',1),
(X'614a30fd0917e33a8306dc6d48bb0e52','2027-01-03 04:47:25.526',NULL,NULL),
(X'63decba43af928f8039b1c933ef4a052','2027-01-03 04:47:27.649',NULL,NULL),
(X'64a6e81d681588031af8d0376e4755b1','2027-01-03 04:47:27.758',NULL,NULL),
(X'690395a3c088b5bdf21af564de7ec8cf','2027-01-03 04:47:32.121','31',1),
(X'694f7cd0ce8074480aed7bb657ff59a8','2027-01-03 04:47:27.620','21',1),
(X'6a7b6c94c03a363a8dbb465a3243a45e','2027-01-03 04:47:24.480','4',1),
(X'6a932f883acab81d2c277e8b1ed218f3','2027-01-03 04:47:37.628',NULL,NULL),
(X'6bb304eacd00bbd4705643057d39e693','2027-01-03 04:47:29.457',NULL,NULL),
(X'6c1948d9e18438775d9635706293fe2b','2027-01-03 04:47:27.471',NULL,NULL),
(X'6e42cb8d7730476ee04a0525bcd7e040','2027-01-03 04:47:25.573',NULL,NULL),
(X'72e4a0a2c32c19e99a5a3028b7b59416','2027-01-03 04:47:23.891',NULL,NULL),
(X'74251540cf871c81629b094dbb09ce81','2027-01-03 04:47:24.157','2',1),
(X'74896169a7c9caf45b95e57fd6bb4114','2027-01-03 04:47:29.745',NULL,NULL),
(X'7499334fb58f0582e33e97c91f0e37f8','2027-01-03 04:47:37.635',NULL,NULL),
(X'74d9462e7fd319d8768f8896e3be2434','2027-01-03 04:47:28.100',NULL,NULL),
(X'75e733b8366e8b1165f15bc6454b412b','2027-01-03 04:47:28.132',NULL,NULL),
(X'784e26adf65bd925f8e264155790c6b5','2027-01-03 04:47:24.998','15',1),
(X'7ca3960c8783e51d937db47172d30930','2027-01-03 04:47:23.410',NULL,NULL),
(X'7dec4ed822cf1b0aeec1f18f0aec8d89','2027-01-03 04:47:32.564',NULL,NULL),
(X'801f45ac2f33aa891c1741fe4233da83','2027-01-03 04:47:27.447',NULL,NULL),
(X'80fd8e8b6ee62e4649db69b12b60d0ff','2027-01-03 04:47:25.890',NULL,NULL),
(X'80ffb221730dc7c5d18457334c581b16','2027-01-03 04:47:24.511',NULL,NULL),
(X'81cf7a27948693b5d431e6fbb33b2a78','2027-01-03 04:47:24.968','12',1),
(X'81edeecd007855b5d1cb5fa67baa148d','2027-01-03 04:47:29.435','28',1),
(X'86dda45cbe8f5418ce406d12c0b87a54','2027-01-03 04:47:25.289','22',1),
(X'8774528e22696523de4e4080e13c0739','2027-01-03 04:47:32.542',NULL,NULL),
(X'8d1fb5e14aba76282d987367773cf305','2027-01-03 04:47:28.525',NULL,NULL),
(X'8e315a06c56be1222f1aa82dc26f45fa','2027-01-03 04:47:24.539','5',1),
(X'9007d197089b61d0456c92f0ac6f1c69','2027-01-03 04:47:27.643',NULL,NULL),
(X'9089f79c12997c1d120b83013b160814','2027-01-03 04:47:30.521',NULL,NULL),
(X'90d2a7cead9e3dcf953dc48a349af8f2','2027-01-03 04:47:25.470',NULL,NULL),
(X'91c16a7bacc80f782a5c748f6845951d','2027-01-03 04:47:27.589',NULL,NULL),
(X'937b200c6de9a5da3b73cc763039772d','2027-01-03 04:47:27.207','18',1),
(X'95136771e75aff7cde5732c0e30eb471','2027-01-03 04:47:24.660',NULL,NULL),
(X'966a1b33f4bf084e3d7d264c23f34f28','2027-01-03 04:47:23.948',NULL,NULL),
(X'98fb010258ba733207c7169c878d61b6','2027-01-03 04:47:37.631',NULL,NULL),
(X'9d622de63d0d05389d603c959b335feb','2027-01-03 04:47:24.563',NULL,NULL),
(X'9e00a39109f253c936b8603bdb76da35','2027-01-03 04:47:25.694','13',1),
(X'a01170114b665d66ae45609f1b404c18','2027-01-03 04:47:25.543',NULL,NULL),
(X'a01e982642cfd48f517d5141bacfcc51','2027-01-03 04:47:32.105',NULL,NULL),
(X'a02d2fd571f8394b517eed7eb3b5cf4a','2027-01-03 04:47:23.966',NULL,NULL),
(X'a150b17274a0fcd6333d0152bc1f5437','2027-01-03 04:47:25.259','10',1),
(X'a203bafb878fb61edf346e1550888811','2027-01-03 04:47:29.288',NULL,NULL),
(X'a233ae2e74802c7723ea3b2fc03e09b1','2027-01-03 04:47:25.045',NULL,NULL),
(X'a480dbc41503ab49bedb0e1a5bdb2d8e','2027-01-03 04:47:24.900','8',1),
(X'a5940221f1d82611497970c23960dd59','2027-01-03 04:47:25.057',NULL,NULL),
(X'a62ec330c1ee2207b44cda830697d134','2027-01-03 04:47:23.767',NULL,NULL),
(X'a6b275b3a385f5f7c2c2768c43d686b0','2027-01-03 04:47:25.769',NULL,NULL),
(X'a8c6d24c7163322be1d4a864cbecba65','2027-01-03 04:47:24.944','11',1),
(X'a8f20cc0364f064caf66038c772d4dd8','2027-01-03 04:47:27.912',NULL,NULL),
(X'a96cb74cf1d3ee4f283a4ab55dee0a43','2027-01-03 04:47:24.551',NULL,NULL),
(X'a97cac20e232f2e3a330c8f62aac578b','2027-01-03 04:47:32.550',NULL,NULL),
(X'a9c4a71809206d88fb9366db91288e36','2027-01-03 04:47:25.713',NULL,NULL),
(X'aa4717f81f40b1d1c96fc95cf52bc581','2027-01-03 04:47:25.641',NULL,NULL),
(X'acf5000a665086e8e8057ae02fb5b567','2027-01-03 04:47:29.147','39',1),
(X'ad3b6a4a083a3975cb7e29913904187e','2027-01-03 04:47:27.949',NULL,NULL),
(X'afab2b3ec8f385612e1aed621d7a225f','2027-01-03 04:47:27.292',NULL,NULL),
(X'b0860cb66b2c6d5b0d6132a9ea9f2d10','2027-01-03 04:47:32.558',NULL,NULL),
(X'b1e950db82051849fce373bba987b67e','2027-01-03 04:47:25.569',NULL,NULL),
(X'b34b70d013d71a9ee97259be7c2cd25e','2027-01-03 04:47:25.391','12',1),
(X'b34e7c4c92d654ca334add04cc8220d6','2027-01-03 04:47:31.519',NULL,NULL),
(X'b78b49e397df632d02c3811cb4dc0358','2027-01-03 04:47:32.577',NULL,NULL),
(X'b93700e189d3b8517f4586355b0dd426','2027-01-03 04:47:38.140','47',1),
(X'b9a5bf3c983be1cf3b5e6cdc1d9f9763','2027-01-03 04:47:24.144','2',1),
(X'bbd57d9235abee5ed62e6c9796d51755','2027-01-03 04:47:32.540',NULL,NULL),
(X'bef4b00736a631587055059cbb4ece87','2027-01-03 04:47:24.852','9',1),
(X'bf45c89fc94c1861d743d234e5d8a114','2027-01-03 04:47:32.561',NULL,NULL),
(X'c060a2a6d5f278137300eca999ffdc1a','2027-01-03 04:47:25.017','17',1),
(X'c1c61f0a46db4816941a343e9570736c','2027-01-03 04:47:28.063',NULL,NULL),
(X'c2297d29b590763fec27dacbece8fc91','2027-01-03 04:47:25.031',NULL,NULL),
(X'c5d962f68fd98d3009fdcb7bcad21618','2027-01-03 04:47:27.436',NULL,NULL),
(X'c76613a8126a94ce0190b779f59a0bb2','2027-01-03 04:47:24.877',NULL,NULL),
(X'c82aa40e00ee5d3c8aa1bb2300ccb47a','2027-01-03 04:47:25.878','17',1),
(X'c82e7f4bb60dbe2f1854d7eb7ad06f6c','2027-01-03 04:47:29.400',NULL,NULL),
(X'c9902b323500beb4fe9a42ecbde786cf','2027-01-03 04:47:25.757','15',1),
(X'c9e52e0ffa9d03d275ca6665142c3936','2027-01-03 04:47:25.686','30',1),
(X'cabe09e060e3f437a8a45653f474aca3','2027-01-03 04:47:24.977','13',1),
(X'cdc0cc50964c6d69e5b813337a878607','2027-01-03 04:47:25.654',NULL,NULL),
(X'cde1283d5e8d55d3c1cc18cf1a1eac06','2027-01-03 04:47:25.279',NULL,NULL),
(X'd45fa7955641c6d53a744d76b9afafdd','2027-01-03 04:47:25.314',NULL,NULL),
(X'd5619c69ba31b67cc3f5737145c56707','2027-01-03 04:47:24.385','3',1),
(X'd635dd9acc644543d908f253d6e80fe8','2027-01-03 04:47:29.263','42',1),
(X'd71daf3e9db8ef79873fb7fdc2d76ac5','2027-01-03 04:47:24.365',NULL,NULL),
(X'dba68d7f6478b915c32470ed43776940','2027-01-03 04:47:37.508',NULL,NULL),
(X'dbb75ef44be3969df671737cad465ff9','2027-01-03 04:47:22.484',NULL,NULL),
(X'dc38aa19d3887d5b849abcdab83563cc','2027-01-03 04:47:38.152','32',1),
(X'dc875d3940b5f4e0973eab3caebab0fc','2027-01-03 04:47:32.571',NULL,NULL),
(X'df0144a85cf995dfb769efea2280e850','2027-01-03 04:47:25.457',NULL,NULL),
(X'df0907b077fac2733a8cb0c3ca1a646d','2027-01-03 04:47:24.844',NULL,NULL),
(X'e04a5aa2e099417fae262f82de53437f','2027-01-03 04:47:26.539',NULL,NULL),
(X'e13b03e1b5a3ffefea49c8ca32f0ce89','2027-01-03 04:47:24.863','7',1),
(X'e4117c3ef59d0396f2887c6aaec34205','2027-01-03 04:47:25.078',NULL,NULL),
(X'e4305b45b9980829c1d9f73ad68ea67b','2027-01-03 04:47:32.552',NULL,NULL),
(X'e47f1a7fd651322eb0a1d0008fc716fa','2027-01-03 04:47:30.859',NULL,NULL),
(X'e58cd8422a8b2bda16d40446618ec876','2027-01-03 04:47:24.446',NULL,NULL),
(X'e770c094c4b775a5558cf43c848dc059','2027-01-03 04:47:23.831',NULL,NULL),
(X'e88570bcd683c8f71d606f6f914b25b3','2027-01-03 04:47:24.914',NULL,NULL),
(X'e93835bbfcf963e74f738b415624a7b4','2027-01-03 04:47:27.754',NULL,NULL),
(X'ec267140154854c4506426991001b318','2027-01-03 04:47:22.626',NULL,NULL),
(X'ee4c9d34a7313a54cbf8f5443d3817bb','2027-01-03 04:47:29.424',NULL,NULL),
(X'efc237465c5ed9d81d38c2522d1048c5','2027-01-03 04:47:30.875','30',1),
(X'f07e0d76fb2b2515e11bc192952548de','2027-01-03 04:47:29.214',NULL,NULL),
(X'f0ae4a4d23ab9c06f2d3745e2acbd719','2027-01-03 04:47:27.962',NULL,NULL),
(X'f25a8c8a28df7b30f752643290bc4a61','2027-01-03 04:47:25.358',NULL,NULL),
(X'f361d4ee95c7ac0aa3d4f00283389d68','2027-01-03 04:47:24.129',NULL,NULL),
(X'f4b8975742bf4717c45d468ecef8c40b','2027-01-03 04:47:28.018',NULL,NULL),
(X'f50dba6ec1c43367e9bf5812f96032e0','2027-01-03 04:47:27.777',NULL,NULL),
(X'f5e05e1e30468b1926bf29e647b584f7','2027-01-03 04:47:29.634',NULL,NULL),
(X'f7e5965a6cedbbaa2d4614417eb69930','2027-01-03 04:47:24.709',NULL,NULL),
(X'f8e73499d35723f118b3030194c73862','2027-01-03 04:47:29.661',NULL,NULL),
(X'fc1199557280e5a0e41c773c5a97bdc7','2027-01-03 04:47:25.615',NULL,NULL),
(X'fe7c9865f5b9e6a702454a715edb1c68','2027-01-03 04:47:27.580',NULL,NULL),
(X'ff490ec34f002560103709cdb21ee944','2027-01-03 04:47:29.174',NULL,NULL),
(X'ffc49970e3327ba4541b96ee01eded8f','2027-01-03 04:47:29.765','46',1);
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-03 04:47:00.000',X'7265706169726572',1,0),
(4,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',1,0),
(7,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',0,1),
(9,'2027-01-03 04:47:00.000',X'6f7574616765',0,8),
(11,'2027-01-03 04:47:00.000',X'7374657073',2,0),
(13,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',0,1),
(14,'2027-01-03 04:47:00.000',X'6465706c6f796564',1,1),
(14,'2027-01-03 04:47:00.000',X'77c3b6726b65722d31',0,3),
(16,'2027-01-03 04:47:00.000',X'6372617368696e67',0,2);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',16,'2027-01-03 04:47:32.536',NULL),
(X'637573746f6d657273',15,'2027-01-03 04:47:30.520',NULL),
(X'6465706c6f796564',14,'2027-01-03 04:47:29.520',NULL),
(X'6c696d69746564',6,'2027-01-03 04:47:25.525',NULL),
(X'6f7574616765',9,'2027-01-03 04:47:27.538',NULL),
(X'707573683a766d3a3132303736',10,'2027-01-03 04:47:27.538',NULL),
(X'7265706169726572',4,'2027-01-03 04:47:25.525',NULL),
(X'7374657073',11,'2027-01-03 04:47:28.521',NULL),
(X'77c3b6726b65722d31',1,'2027-01-03 04:47:25.525',NULL),
(X'77c3b6726b65722d31',3,'2027-01-03 04:47:24.504',NULL),
(X'77c3b6726b65722d31',4,'2027-01-03 04:47:25.525',NULL),
(X'77c3b6726b65722d31',6,'2027-01-03 04:47:25.525',NULL),
(X'77c3b6726b65722d31',7,'2027-01-03 04:47:25.525',NULL),
(X'77c3b6726b65722d31',13,'2027-01-03 04:47:28.521',NULL),
(X'77c3b6726b65722d31',14,'2027-01-03 04:47:29.520',NULL);
