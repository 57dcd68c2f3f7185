CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `told_newer_kinds` mediumtext DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_vzEZBae01DR7i6HeqW5EuaZWgcr2zzsIz/uuhzdqNvg=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 06:40:26.418',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_RAJ4eLiB5VRoUh5PsuhWGSivdwqaKTNWxtfMsZ2jTkM=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 06:40:26.418',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_Tis2tv8o4Hv5tq0DYG5OzF0uIG3wXd9XzuX9H8aNUqU=','{\"lastMessageAtMs\":null,\"alerts\":[]}','2027-01-10 06:40:26.418',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2027-01-14 10:40:12.036','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('01cbbe399df9','Workers',X'ce798fd36bb1220d509ff9abc20d3ccd46f06908f95f8d722a9e6d6c0d12bda6','[\"work\"]','[\"orders\"]','2027-01-10 06:40:01.683','2027-02-20 22:40:01.430',NULL,X'8655f9b4beea22d00e02b37ec7dfd2a8b02033ff8ae9e4ea020fdc11fd2af7cd','2027-01-11 06:40:01.762',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2027-01-10 06:39:57.977',NULL,'2027-01-10 06:40:01.683',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, `is_indexed` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`), KEY `audit_log_by_queue` (`queue`,`at`), KEY `audit_log_unindexed` (`is_indexed`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=53 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2027-01-10 06:39:57.988',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL,1),
('2','2027-01-10 06:39:57.990',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL,1),
('3','2027-01-10 06:40:01.700',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a303163626265333939646639',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-20T22:40:01.430Z\"}','7105dcd5-65bc-4457-bdef-ddf1599aa4c1',X'3132372e302e302e31',1),
('4','2027-01-10 06:40:01.769',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a303163626265333939646639',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2027-01-11T06:40:01.762Z\"}','c6a62d8d-ec39-469b-9ce5-9474106bccd6',X'3132372e302e302e31',1),
('5','2027-01-10 06:40:02.005',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','54803ecf-1a74-4a49-9e85-8b03b0ec899d',X'3132372e302e302e31',1),
('6','2027-01-10 06:40:02.354',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a613966353964353436666334326464656336656265376266',NULL,NULL,NULL,NULL,'fc533d57-b54e-48b4-bf32-8ee0a2a12678',X'3132372e302e302e31',1),
('7','2027-01-10 06:40:02.622',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'dd55e3f1-a9f0-45f7-80a5-d550ffee0a4d',X'3132372e302e302e31',1),
('8','2027-01-10 06:40:02.997',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','9865f17f-ef4d-450e-a542-bc645409ea6b',X'3132372e302e302e31',1),
('9','2027-01-10 06:40:03.071',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','1ec5c4df-73c5-4cde-a793-7cb62498f86d',X'3132372e302e302e31',1),
('10','2027-01-10 06:40:03.166',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','33525f27-23b2-41bb-94d0-176803c7d012',X'3132372e302e302e31',1),
('11','2027-01-10 06:40:03.238',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','0553e15f-877a-4452-b699-ac34113f3356',X'3132372e302e302e31',1),
('12','2027-01-10 06:40:03.321',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','dcd6f474-b4cb-48f6-affe-963258002fab',X'3132372e302e302e31',1),
('13','2027-01-10 06:40:04.463',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','f88a1452-20a2-41d0-9d87-07929523dd85',X'3132372e302e302e31',1),
('14','2027-01-10 06:40:05.157',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','2cedd2df-5b46-4f78-8a66-4af3ea466039',X'3132372e302e302e31',1),
('15','2027-01-10 06:40:06.052',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a37313065656232363337376364623139','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','443cd920-479c-4bc3-9695-452556f8a991',X'3132372e302e302e31',1),
('16','2027-01-10 06:40:06.120',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a61756469746564','audited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','1785841e-f18d-4ffd-afaf-a5bbc3222f4e',X'3132372e302e302e31',1),
('17','2027-01-10 06:40:06.328',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.delete',X'6f7065726174696f6e3a32','audited','long ago',NULL,'{\"action\":\"delete\",\"filter\":{\"queue\":\"audited\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','b25e1599-f2aa-4aae-86b4-db46de907361',X'3132372e302e302e31',1),
('18','2027-01-10 06:40:07.759',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a33','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','8cc11972-8f4e-42b0-85ff-10653604397f',X'3132372e302e302e31',1),
('19','2027-01-10 06:40:08.224',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','170e59fd-7ab8-470e-a601-c0f096228661',X'3132372e302e302e31',1),
('20','2027-01-10 06:40:08.718',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','15a76252-fba6-4f58-854e-b9685c35b0a3',X'3132372e302e302e31',1),
('21','2027-01-10 06:40:09.034',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T06:40:09.018Z\",\"heldBy\":\"key:recorded\"}','a0f48716-350a-4e79-8659-e40446d01654',X'3132372e302e302e31',1),
('22','2027-01-10 06:40:09.077',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2027-01-10T06:40:09.069Z\"}','b708333c-76fa-4774-9036-bf9d01b97ba0',X'3132372e302e302e31',1),
('23','2027-01-10 06:40:09.153',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','b6902bc5-6eec-4214-9d2b-565aea09a40f',X'3132372e302e302e31',1),
('24','2027-01-10 06:40:09.312',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','923f0731-8453-4127-96e5-66d67ca4439f',X'3132372e302e302e31',1),
('25','2027-01-10 06:40:09.484',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','18fc4730-9dc5-49f6-9023-be0b4a58479d',X'3132372e302e302e31',1),
('26','2027-01-10 06:40:09.597',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a64656661756c7473','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"catchUpBeyondWindow\":true,\"task\":{\"type\":\"defaults\",\"threadId\":null},\"specs\":[{\"cron\":\"0 18 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','d7d6d988-6abe-44ea-b98f-57ea407e5b93',X'3132372e302e302e31',1),
('27','2027-01-10 06:40:09.658',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2027-01-10T06:40:09.627Z\",\"taskId\":\"29\"}','6b00ea54-780c-4f75-a9bf-d386adb98204',X'3132372e302e302e31',1),
('28','2027-01-10 06:40:09.716',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','5e9eb362-8803-4dc8-b86b-977a1d3aa76d',X'3132372e302e302e31',1),
('29','2027-01-10 06:40:09.748',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','cb9f456f-0825-4893-9049-036362176461',X'3132372e302e302e31',1),
('30','2027-01-10 06:40:09.776',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','63488199-96b6-4b05-8124-c2c5b98ace5d',X'3132372e302e302e31',1),
('31','2027-01-10 06:40:11.606',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3331','outage',NULL,NULL,'{\"newIds\":[\"33\"],\"tasks\":1,\"ids\":[\"31\"]}','8e6ef5e7-4913-4d2f-9104-20d9f115f39e',X'3132372e302e302e31',1),
('32','2027-01-10 06:40:11.865',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','e7abf69a-de4b-424c-a83b-c0fa87498167',X'3132372e302e302e31',1),
('33','2027-01-10 06:40:11.975',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'a2690057-b8e9-4c31-beef-5a77f0ea5302',X'3132372e302e302e31',1),
('34','2027-01-10 06:40:12.067',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2027-01-14T10:40:12.036Z\"}','08c4a12c-9370-4ebd-86f0-07d3d7479bd5',X'3132372e302e302e31',1),
('35','2027-01-10 06:40:12.123',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','e7b2462e-7ba8-45d5-a14e-608e584c1ce1',X'3132372e302e302e31',1),
('36','2027-01-10 06:40:12.177',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','a29a7514-044e-4549-86ed-951e1ed028f7',X'3132372e302e302e31',1),
('37','2027-01-10 06:40:12.237',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','50e2beb5-a900-41cd-ae31-637fb992b515',X'3132372e302e302e31',1),
('38','2027-01-10 06:40:12.276',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c2c71ce6-7811-4de8-a08d-801886fe1a0d',X'3132372e302e302e31',1),
('39','2027-01-10 06:40:12.346',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','d3920f00-1981-4529-a0f1-b9c79b962507',X'3132372e302e302e31',1),
('40','2027-01-10 06:40:13.109',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c6564676572','ledger',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','aff995d5-f03d-4c3c-a1b5-b2ab62f22621',X'3132372e302e302e31',1),
('41','2027-01-10 06:40:13.331',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'6f7065726174696f6e3a34','ledger',NULL,NULL,'{\"action\":\"erase\",\"filter\":{\"tag\":\"customer:4711\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','18aaa8d2-a37b-44b8-bd5d-181de8c699c1',X'3132372e302e302e31',1),
('42','2027-01-10 06:40:14.648',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6465706c6f796564','deployed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2d3d2a33-64c1-4a4a-b9d8-5f2e2b8e47af',X'3132372e302e302e31',1),
('43','2027-01-10 06:40:14.960',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a35','deployed',NULL,NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"deployed\"},\"canaryPerGroup\":1,\"total\":3,\"ratePerSecond\":null,\"canary\":null}','27cb3aba-fd91-47dd-845a-9489985f44aa',X'3132372e302e302e31',1),
('44','2027-01-10 06:40:15.576',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a637573746f6d657273','customers',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c577d37c-9f0e-4c2f-9b0f-5e92bcf4c194',X'3132372e302e302e31',1),
('45','2027-01-10 06:40:15.625',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.set-limits',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":null}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T06:40:15.614Z\",\"until\":null}}','4ada8a84-f57e-4b13-9e85-a6a2aab5073f',X'3132372e302e302e31',1),
('46','2027-01-10 06:40:15.677',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','limit-key.pause',X'71756575653a637573746f6d657273','customers','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":null,\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T06:40:15.614Z\",\"until\":null}}','{\"queue\":\"customers\",\"limitKey\":\"Kunde/ü 🧵\",\"pause\":{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T06:40:15.665Z\",\"until\":\"2027-01-10T08:40:15.665Z\"},\"limits\":{\"maxInProgress\":2,\"rate\":{\"tasks\":100,\"perMs\":3600000,\"burst\":100},\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"setBy\":\"key:recorded\",\"since\":\"2027-01-10T06:40:15.614Z\",\"until\":null}}','754ec158-f45c-4bb1-a293-33e204c70338',X'3132372e302e302e31',1),
('47','2027-01-10 06:40:15.756',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6372617368696e67','crashing',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','df6e1828-c007-4ab9-99b4-1a284e117b52',X'3132372e302e302e31',1),
('48','2027-01-10 06:40:18.265',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a76657273696f6e73','versions',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','a4aa5b32-76ec-4f2d-937d-e1a31620fff0',X'3132372e302e302e31',1),
('49','2027-01-10 06:40:19.331',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a646f63756d656e7473','documents',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000,\"keepDead\":true},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','e7d7bad4-d0a4-4c15-b054-964dbb99595c',X'3132372e302e302e31',1),
('50','2027-01-10 06:40:20.009',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.delete',X'7461736b3a3536','documents',NULL,'{\"states\":{\"ENQUEUED\":1}}','{\"tasks\":1,\"ids\":[\"56\"]}','9eca4501-8b09-40fd-bd5c-c50c8ce03128',X'3132372e302e302e31',1),
('51','2027-01-10 06:40:20.149',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a646f63756d656e74','documents','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T06:40:20.129Z\",\"heldBy\":\"key:recorded\"}','89e811c4-66c9-4b62-9104-2b47757dc449',X'3132372e302e302e31',1),
('52','2027-01-10 06:40:20.248',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.release',X'7468726561643a646f63756d656e74','documents',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2027-01-10T06:40:20.129Z\",\"heldBy\":\"key:recorded\"}',NULL,'05d74f74-5f43-4ae6-b5b3-852f95304908',X'3132372e302e302e31',1);
CREATE TABLE `audit_mentions` ( `mention` varbinary(110) NOT NULL, `at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`mention`,`at`,`id`), KEY `audit_mentions_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_mentions VALUES
(X'7461736b3a3239','2027-01-10 06:40:09.658','27'),
(X'7461736b3a3331','2027-01-10 06:40:11.606','31'),
(X'7461736b3a3333','2027-01-10 06:40:11.606','31');
CREATE TABLE `audited_tasks` ( `task_id` bigint(20) NOT NULL, `operation_id` bigint(20) NOT NULL, `at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`,`operation_id`), KEY `audited_tasks_by_time` (`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audited_tasks VALUES
('9','2','2026-12-10 06:40:06.491');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('23','2027-01-10 06:41:08.363','{\"id\":\"23\",\"queueId\":7,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"hasExpired\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1799563208260,\"eligibleAtMs\":null,\"enqueuedAtMs\":1799563208260,\"endedAtMs\":1799563208349,\"error\":null,\"resultError\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1799563208304,\"expiresAtMs\":1799566808304,\"heardAtMs\":1799563208304,\"progress\":null},\"successorId\":null,\"supersededBy\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null,\"inheritedKey\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(8,'{\"state\":\"open\",\"sinceMs\":1799563209069,\"probedAtMs\":1799563209069,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'2'),
('dead-tasks',6,'1'),
('dead-tasks',8,'1'),
('dead-tasks',10,'3'),
('dead-tasks',14,'2'),
('dead-tasks',15,'2'),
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
(1,0,'11','2','4','1','1','2027-01-10 06:40:07.900874'),
(2,0,'1','0','0','0','0','2027-01-10 06:40:04.241281'),
(3,0,'0','0','0','0','0','2027-01-10 06:40:04.241281'),
(4,0,'2','0','1','0','1','2027-01-10 06:40:07.241066'),
(5,0,'0','0','0','1','0','2027-01-10 06:40:32.416761'),
(6,0,'0','0','0','0','0','2027-01-10 06:40:06.399853'),
(7,0,'2','1','0','0','0','2027-01-10 06:40:08.632949'),
(8,0,'2','0','2','1','0','2027-01-10 06:40:09.047248'),
(9,0,'1','0','0','0','0','2027-01-10 06:40:09.658552'),
(10,0,'0','0','0','3','0','2027-01-10 06:40:11.802164'),
(12,0,'2','0','0','0','2','2027-01-10 06:40:13.087775'),
(13,0,'1','0','0','0','0','2027-01-10 06:40:12.759977'),
(14,0,'1','0','0','1','0','2027-01-10 06:40:13.387831'),
(14,1,'0','0','0','-1','0','2027-01-10 06:40:14.611568'),
(15,0,'1','1','0','-2','1','2027-01-10 06:40:15.184007'),
(15,1,'-1','-1','0','4','0','2027-01-10 06:40:15.208507'),
(16,1,'1','0','0','0','0','2027-01-10 06:40:15.696465'),
(17,0,'0','1','0','0','0','2027-01-10 06:40:18.226217'),
(17,1,'1','0','0','0','0','2027-01-10 06:40:16.997219'),
(18,0,'3','1','1','0','1','2027-01-10 06:40:19.230306'),
(19,0,'1','0','0','1','1','2027-01-10 06:40:20.255568');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`), KEY `dead_tasks_by_key` (`queue_id`,`limit_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-10 06:40:03.733','2027-01-10 06:40:03.733','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:03.856','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'710eeb26377cdb19','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('26',8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2027-01-10 06:40:08.765','2027-01-10 06:40:08.765','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:08.854','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'ab21c2a326aa23f4','13',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL,NULL,NULL),
('30',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2027-01-10 06:40:11.433','2027-01-10 06:40:09.808','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:11.508',NULL,'down',X'adf02c67c84e5897','19',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('32',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2027-01-10 06:40:10.220','2027-01-10 06:40:09.866','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:10.277',NULL,'down',X'adf02c67c84e5897','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('33',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-10 06:40:11.680','2027-01-10 06:40:11.574','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'31',NULL,'2027-01-10 06:40:11.778',NULL,'down',X'adf02c67c84e5897','21',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_31_1799563209836',NULL),
('44',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 06:40:14.825','2027-01-10 06:40:14.825','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:14.869','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','27',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('46',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 06:40:15.036','2027-01-10 06:40:15.036','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'43',NULL,'2027-01-10 06:40:15.193','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'162d05f926383cec','29',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'task_43_1799563214734',NULL),
('55',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'64656164',1,5,NULL,'2027-01-10 06:40:19.754','2027-01-10 06:40:19.754','',4225,NULL,NULL,NULL,'2027-01-10 06:40:19.852','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6a0a68dc914b7dda','38',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL),
('58',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2027-01-10 06:40:32.337','2027-01-10 06:40:32.337','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2027-01-10 06:40:32.399','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'9be832451890303d','39',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, `kept_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'1f726f772d39','20','2027-02-09 06:40:07.578',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d37','19','2027-01-10 06:50:07.458',X'00000000000000133aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(1,X'696e766f6963652d39','20','2027-01-10 06:50:07.578',X'00000000000000143aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3',NULL),
(18,X'72656c6561736564','53','2027-01-10 06:50:19.076',X'0000000000000035f22ddd77e3f7f2cd9875e746f30e4ed04b9d3eb54b8ad430777f6d91bc96b232','1970-01-01 00:00:00.000'),
(18,X'7265706c61636564','50','2027-01-10 06:50:18.511',X'0000000000000032cdde7567a454b3756384daa0f8597217f00ab2d148d60c0db4d167de374b665e','1970-01-01 00:00:00.000'),
(18,X'73757065727365646564','52','2027-01-10 06:50:18.946',X'00000000000000344c476666741ca1ee6185916fa196e17774dadd9e058be1ad8ffdb8fe1d8378ba','1970-01-01 00:00:00.000');
CREATE TABLE `deleted_tasks` ( `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `deleted_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `deleted_tasks_by_age` (`deleted_at`), KEY `deleted_tasks_by_queue` (`queue_id`,`deleted_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deleted_tasks VALUES
('9',6,'2027-01-10 06:40:06.372'),
('39',14,'2027-01-10 06:40:13.435');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2027-01-10 06:40:09.744',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('58','2027-01-10 06:40:32.399',1,1,X'9be832451890303d',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'162d05f926383cec','2027-01-10 06:00:00','3'),
(X'32732894b100d8c8','2027-01-10 06:00:00','1'),
(X'499abd3446e4421e','2027-01-10 06:00:00','1'),
(X'6a0a68dc914b7dda','2027-01-10 06:00:00','1'),
(X'710eeb26377cdb19','2027-01-10 06:00:00','1'),
(X'ab21c2a326aa23f4','2027-01-10 06:00:00','1'),
(X'adf02c67c84e5897','2027-01-10 06:00:00','4'),
(X'c96ac4c05b655bef','2027-01-10 06:00:00','1'),
(X'cf01883e02f652ad','2027-01-10 06:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'6a0a68dc914b7dda',X'98d3e4459782b7da10c25adf8a280682','1'),
(X'710eeb26377cdb19',X'a9eb9e67047d4908b767e46925e8377a','1'),
(X'ab21c2a326aa23f4',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'adf02c67c84e5897',X'f2b6937f4394ff0201fccc94a7f16f7c','3');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`), KEY `error_groups_by_sample` (`sample_task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'162d05f926383cec',15,'Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>','2','0','2027-01-10 06:40:14.798','2027-01-10 06:40:15.193','46',NULL,NULL,NULL),
(X'32732894b100d8c8',15,'Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-10 06:40:14.701','2027-01-10 06:40:14.701','42',NULL,NULL,NULL),
(X'499abd3446e4421e',14,NULL,'','0','0','2027-01-10 06:40:13.210','2027-01-10 06:40:13.210','39',NULL,NULL,NULL),
(X'6a0a68dc914b7dda',19,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 06:40:19.852','2027-01-10 06:40:19.852','55',NULL,NULL,NULL),
(X'710eeb26377cdb19',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 06:40:03.856','2027-01-10 06:40:03.856','2','2027-01-10 06:40:06.047','2027-01-10 06:40:06.047','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'ab21c2a326aa23f4',8,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2027-01-10 06:40:08.854','2027-01-10 06:40:08.854','26',NULL,NULL,NULL),
(X'adf02c67c84e5897',10,NULL,'down','3','1','2027-01-10 06:40:10.192','2027-01-10 06:40:11.778','33',NULL,NULL,NULL),
(X'c96ac4c05b655bef',6,NULL,'','0','0','2027-01-10 06:40:06.238','2027-01-10 06:40:06.238','9',NULL,NULL,NULL),
(X'cf01883e02f652ad',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2027-01-10 06:40:04.665','2027-01-10 06:40:04.867','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('38','2027-01-14 06:40:13.077');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2027-01-10 06:40:03.776','2027-01-10 06:40:03.856','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2027-01-10 06:40:04.097','2027-01-10 06:40:04.172','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2027-01-10 06:40:04.624','2027-01-10 06:40:04.665','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2027-01-10 06:40:04.809','2027-01-10 06:40:04.867','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('10',1,'8',0,X'77c3b6726b65722d31','2027-01-10 06:40:06.634','2027-01-10 06:40:06.694',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('26',1,'13',0,X'77c3b6726b65722d31','2027-01-10 06:40:08.812','2027-01-10 06:40:08.854','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',8,X'c9e417c37e9db90f29c3acaccf798d09'),
('30',1,'14',0,X'6f7574616765','2027-01-10 06:40:09.894','2027-01-10 06:40:09.933',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'19',0,X'6f7574616765','2027-01-10 06:40:11.449','2027-01-10 06:40:11.508',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'15',0,X'6f7574616765','2027-01-10 06:40:09.989','2027-01-10 06:40:10.029',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'17',0,X'6f7574616765','2027-01-10 06:40:10.164','2027-01-10 06:40:10.192',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',1,'16',0,X'6f7574616765','2027-01-10 06:40:10.084','2027-01-10 06:40:10.120',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('32',2,'18',0,X'6f7574616765','2027-01-10 06:40:10.234','2027-01-10 06:40:10.277',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',1,'20',0,X'6f7574616765','2027-01-10 06:40:11.634','2027-01-10 06:40:11.680',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('33',2,'21',0,X'6f7574616765','2027-01-10 06:40:11.718','2027-01-10 06:40:11.778',NULL,'down',NULL,10,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('42',1,'25',0,X'77c3b6726b65722d31','2027-01-10 06:40:14.685','2027-01-10 06:40:14.701','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('43',1,'26',0,X'77c3b6726b65722d31','2027-01-10 06:40:14.764','2027-01-10 06:40:14.798','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('44',1,'27',0,X'77c3b6726b65722d31','2027-01-10 06:40:14.846','2027-01-10 06:40:14.869','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('46',1,'29',0,X'6465706c6f796564','2027-01-10 06:40:15.180','2027-01-10 06:40:15.193','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,15,NULL),
('48',1,'30',1,X'6372617368696e67','2027-01-10 06:40:15.820','2027-01-10 06:40:16.985','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('48',2,'31',1,X'6372617368696e67','2027-01-10 06:40:17.024','2027-01-10 06:40:18.189','KEEPALIVE_LAPSED','The keepalive timeout passed without a word from the worker.',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a'),
('49',1,'33',0,X'77c3b6726b65722d31','2027-01-10 06:40:18.361','2027-01-10 06:40:18.570',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,18,X'ac249c5754cc9ea26989727281e05998'),
('55',1,'38',0,X'77c3b6726b65722d31','2027-01-10 06:40:19.802','2027-01-10 06:40:19.852','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',19,X'98d3e4459782b7da10c25adf8a280682'),
('58',1,'39',0,X'77c3b6726b65722d31','2027-01-10 06:40:32.368','2027-01-10 06:40:32.399','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `finished_hour` mediumint(8) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `join_closed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`), KEY `finished_tasks_by_thread` (`finished_hour`,`thread_key`,`state`,`finished_at`,`id`,`queue_id`), KEY `finished_tasks_by_queue` (`queue_id`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2027-01-10 06:40:03.422','2027-01-10 06:40:03.422','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-10 06:40:03.646','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2027-01-10 06:40:03.531','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2027-01-10 06:40:04.055','2027-01-10 06:40:04.055','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2027-01-10 06:40:04.172',NULL,X'77c3b6726b65722d31','2027-01-10 06:40:04.097','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-10 06:40:04.580','2027-01-10 06:40:04.580','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 06:40:05.296',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2027-01-10 06:40:04.762','2027-01-10 06:40:04.762','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 06:40:05.296',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2027-01-10 06:40:05.296','2027-01-10 06:40:05.296','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2027-01-10 06:40:05.872',NULL,X'7265706169726572','2027-01-10 06:40:05.846','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,'task_5_1799563204580',NULL,NULL),
('22',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2027-01-10 06:40:07.684','2027-01-10 06:40:07.684','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 06:40:07.848',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('31',10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2027-01-10 06:40:10.129','2027-01-10 06:40:09.836','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 06:40:11.574',NULL,NULL,NULL,'17','33',NULL,'down',NULL,5,NULL,NULL,0,NULL,'15',NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('34',12,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2027-01-10 06:40:12.502','2027-01-10 06:40:12.502','1',1,NULL,NULL,NULL,1,'2027-01-10 06:40:12.571',NULL,X'7374657073','2027-01-10 06:40:12.534','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL,499878,NULL,NULL,NULL),
('36',12,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2027-01-10 06:40:12.935','2027-01-10 06:40:12.935','1',1,NULL,NULL,NULL,1,'2027-01-10 06:40:13.017',NULL,X'7374657073','2027-01-10 06:40:12.966','23',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'37','2',NULL,NULL,499878,NULL,NULL,NULL),
('40',14,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:13.375','2027-01-10 06:40:13.375','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 06:40:14.550',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-10 06:40:14.375',499878,NULL,NULL,NULL),
('42',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-10 06:40:14.665','2027-01-10 06:40:14.665','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 06:40:15.036',NULL,NULL,NULL,'25','45','Fixed','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'25',NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('43',15,NULL,NULL,X'42726f6b656e',1,5,NULL,'2027-01-10 06:40:14.734','2027-01-10 06:40:14.734','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2027-01-10 06:40:15.036',NULL,NULL,NULL,'26','46','Broken','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'26',NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('45',15,NULL,NULL,X'4669786564',1,5,NULL,'2027-01-10 06:40:15.036','2027-01-10 06:40:15.036','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'42',NULL,1,'2027-01-10 06:40:15.130',NULL,X'6465706c6f796564','2027-01-10 06:40:15.076','28',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,'task_42_1799563214665',NULL,NULL),
('49',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-10 06:40:18.312','2027-01-10 06:40:18.312','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2027-01-10 06:40:18.570',NULL,NULL,NULL,'33',NULL,NULL,NULL,NULL,5,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,'50',NULL),
('50',18,X'ac249c5754cc9ea26989727281e05998',X'7265706c61636564',NULL,1,5,NULL,'2027-01-10 06:40:18.511','2027-01-10 06:40:18.511','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2027-01-10 06:40:18.714',NULL,X'76657273696f6e73','2027-01-10 06:40:18.658','34',NULL,NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL),
('54',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'636f6d706c65746564',1,5,NULL,'2027-01-10 06:40:19.568','2027-01-10 06:40:19.568','',4230,NULL,NULL,NULL,1,'2027-01-10 06:40:19.698',NULL,X'77c3b6726b65722d31','2027-01-10 06:40:19.645','37',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,499878,NULL,NULL,NULL);
CREATE TABLE `hold_events` ( `thread_key` binary(16) NOT NULL, `at` datetime(3) NOT NULL, `dead_task_id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `actor` varbinary(420) NOT NULL, `reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`thread_key`,`at`,`dead_task_id`,`step`), KEY `hold_events_by_age` (`queue_id`,`at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO hold_events VALUES
(X'98d3e4459782b7da10c25adf8a280682','2027-01-10 06:40:20.129','0',3,19,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL),
(X'98d3e4459782b7da10c25adf8a280682','2027-01-10 06:40:20.222','0',4,19,X'6b65793a7265636f72646564',NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09','2027-01-10 06:40:08.854','26',3,8,X'73797374656d','Task 26 died.',NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb','2027-01-10 06:40:09.018','0',3,8,X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL);
CREATE TABLE `id_spans` ( `last_id` bigint(20) NOT NULL, `first_id` bigint(20) NOT NULL, `earliest_at` datetime(3) DEFAULT NULL, `latest_at` datetime(3) DEFAULT NULL, `earliest_join_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`last_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO id_spans VALUES
('0','0',NULL,NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2027-01-11 06:40:07.627',X'abbcfdbd02ccb4e5cd68cb48323d42238b4a409914ceacd9c90801449c788dfa1f33ad5b10d05989f15ad33a421a620c68ce1bfab71288fc6ad57b88b51feab0b34ea1a1e8d94358f12dd7cc5662a9b7a9b03ca1641f82abbc1d4fccdcd346b8fa6bbb3306159c7fb204405512bac66a42971ef07f1511538eb84ac1896aeec7500ff416d5feea5c3c2b1c071e84ec2ebce8148a27b04027edfa7eaaca1e952746569d2711c6a6e66fffe8faa1ea221cd0604eb8c95b567cb9fdd2386ab4c2fadcc5f3b3d5b0aae2a7fc9235c438576e3eab258e5647c6593ec67fe73e63df1d9a2d7cb6aba076ca7df564db1fcdaeee0b842ce68941de2c84dd1bd79bde202c143c4556fa472a01a8703c7d1d9cd011822569dadad943f2a319d11bd5e9644a794a8884cfcf2f3ce26da8de9a1c0a94e37c18dd');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'8fb1b322c12f3fa8328bd7aaa600d1d8fc54f761216703e16da0a434960689e6');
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
('1',12,X'656e646564','closed',1,13,'{\"type\":\"ended\"}','','0','2027-01-10 06:40:12.498','2027-01-10 06:40:12.758','35','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}',1),
('2',12,X'67726f776e','open',1,13,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2027-01-10 06:40:12.926',NULL,NULL,NULL,1);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2027-01-10 06:40:02.289');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, `wait_rate` varbinary(40) NOT NULL DEFAULT '', `wait_until_ms` bigint(20) NOT NULL DEFAULT 0, `place` bigint(20) NOT NULL DEFAULT 0, `fills` bigint(20) NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`), KEY `lanes_in_ring` (`queue_id`,`wait_rate`,`wait_until_ms`,`ready_priority`,`place`,`lane`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(7,X'74656e616e742d31',5,'2027-01-10 06:40:08.624','0',X'','0','1842752725632000','0'),
(16,X'4b756e64652fc3bc20f09fa7b5',5,'2027-01-10 06:40:15.693','0',X'6e6f6e65','1799570415665','1842752732870656','0');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=40 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000c','10','12',1,X'77c3b6726b65722d31','2027-01-10 06:40:07.052','2027-01-10 07:40:07.052',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000018','12','24',7,X'77c3b6726b65722d31','2027-01-10 06:40:08.551','2027-01-10 07:40:08.551',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','9','11',1,X'77c3b6726b65722d31','2027-01-10 06:40:06.836','2027-01-10 07:40:06.916','{\"done\":0.5}','2027-01-10 06:40:06.924',NULL,3600000,NULL,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c','35','51',18,X'77c3b6726b65722d31','2027-01-10 06:40:18.841','2027-01-10 07:40:18.841',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a','32','48',17,X'6372617368696e67','2027-01-10 06:40:18.203','2027-01-10 07:40:18.203',NULL,NULL,NULL,3600000,NULL,NULL,NULL);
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
(X'ecd07a43bfeb35d530d8960edebfe3b6','2027-01-10 06:40:32.417','2027-01-10 06:40:32.552');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',0,1,'7'),
('5',1,X'0000000000000000',0,1,'45'),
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
('1',1,'5',4,X'7265706169726564','2027-01-10 06:40:04.665',X'cf01883e02f652ad',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2027-01-10 06:40:04.867',X'cf01883e02f652ad',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('3',1,'22',1,X'63616e63656c6c6564','2027-01-10 06:40:07.684',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL),
('4',1,'39',14,NULL,'2027-01-10 06:40:13.129',NULL,6,NULL,NULL,NULL,NULL,NULL),
('5',1,'42',15,NULL,'2027-01-10 06:40:14.701',X'32732894b100d8c8',3,NULL,'45',NULL,NULL,NULL),
('5',2,'43',15,NULL,'2027-01-10 06:40:14.798',X'162d05f926383cec',4,NULL,'46',X'162d05f926383cec',NULL,NULL),
('5',3,'44',15,NULL,'2027-01-10 06:40:14.869',X'162d05f926383cec',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=6 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2027-01-10 06:40:05.296','2027-01-10 06:40:04.986','2027-01-10 06:40:05.618',NULL,'{}'),
('3','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-10 06:40:07.731','2027-01-10 06:40:08.060','2027-01-10 06:40:08.060','{}'),
('4','erase','completed',0,'{\"tag\":\"customer:4711\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2027-01-10 06:40:13.271','2027-01-10 06:40:13.608','2027-01-10 06:40:13.608','{\"queuePatterns\":[\"*\"]}'),
('5','recover','paused',0,'{\"queue\":\"deployed\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,3,2,0,0,'0','2027-01-10 06:40:15.036','2027-01-10 06:40:14.930',NULL,NULL,'{\"canaryPerGroup\":1}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, `own_queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$/wtvybHWg1YhXcMFWiS5Ew$m218UTdDKvyWqcqIfgDSYXWM1a6a+c7jPcKtXdxqnNw','admin','2027-01-10 06:39:57.969',1,'[\"*\"]',1,NULL,NULL,'2027-01-10 06:40:02.345',NULL,NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$75SSRhRWKpjFMZRx3KUBsw$QRl3aI8LtN07chu0LwLcDnHQmEWBZP24i/J8ORQ6QpI','viewer','2027-01-10 06:40:01.994',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `overrides` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `paused_until` datetime(3) DEFAULT NULL, `paused_by` varbinary(420) DEFAULT NULL, `pause_reason` varchar(500) DEFAULT NULL, `max_in_progress` int(10) unsigned DEFAULT NULL, `rate_tasks` int(10) unsigned DEFAULT NULL, `rate_per_ms` int(10) unsigned DEFAULT NULL, `rate_burst` int(10) unsigned DEFAULT NULL, `limited_at` datetime(3) DEFAULT NULL, `limited_until` datetime(3) DEFAULT NULL, `limited_by` varbinary(420) DEFAULT NULL, `limit_reason` varchar(500) DEFAULT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `overrides_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO overrides VALUES
(16,X'4b756e64652fc3bc20f09fa7b5','2027-01-10 06:40:15.665','2027-01-10 08:40:15.665',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>',2,100,3600000,100,'2027-01-10 06:40:15.614','9999-12-31 23:59:59.999',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','9999-12-31 23:59:59.999');
CREATE TABLE `payloads` ( `id` bigint(20) NOT NULL, `payload` mediumtext NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO payloads VALUES
('54','{\"type\":\"completed\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('55','{\"type\":\"dead\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}'),
('57','{\"type\":\"waiting\",\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}');
CREATE TABLE `primary_server` ( `id` tinyint(4) NOT NULL, `server` varchar(100) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `name` varchar(300) DEFAULT NULL, `term` int(10) unsigned NOT NULL DEFAULT 0, `first_id` bigint(20) NOT NULL DEFAULT 0, `kept_until` datetime(3) DEFAULT NULL, `lost_since` datetime(3) DEFAULT NULL, `loss_noticed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO primary_server VALUES
(1,'1 iWtdm8nGg11JfGuv3rrnGfCxZq0=','vm:25893',1,'0','2027-01-10 06:39:57.990',NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'fdc0e64b8f604f2707c483438b987a66163e2f5465f8bd168cf9aacbb7db6434','l3TAnjgFYpnEo4mD45zZpng9iSWTzJxEIKVZADE3h5Y','JahXbtGASWXxlziSQDrST6ySkWzzXij3_trw8BwxA0c','HEUprPFgAx3vpyfzL_7aauSwTbCehFEqj2fRPRnO-EA',X'2f717565756573','2027-01-10 06:50:02.835');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(11,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_GL890ocNxNPv8+3uCaNjDHWcGYw9f5BYc1HipiSd/i8=','whsec_aPUjopVabBL8CZSbb1Mbf1j47u648Q05mQgqQEqenLY=','2027-01-11 06:40:11.939',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, `overridden` tinyint(4) NOT NULL DEFAULT 0, `overrides_version` int(10) unsigned NOT NULL DEFAULT 0, `keeps_dead_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=20 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2027-01-10 06:40:02.989','2027-01-10 06:40:02.989',NULL,0,0,0,'2592000000'),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2027-01-10 06:40:03.068','2027-01-10 06:40:04.434','2027-01-10 06:40:04.434',0,0,0,'2592000000'),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:03.160','2027-01-10 06:40:03.160',NULL,0,0,0,'2592000000'),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:03.229','2027-01-10 06:40:03.229',NULL,0,0,0,'2592000000'),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:03.318','2027-01-10 06:40:03.318',NULL,0,0,0,'2592000000'),
(6,'audited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:06.114','2027-01-10 06:40:06.114',NULL,0,0,0,'2592000000'),
(7,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:08.222','2027-01-10 06:40:08.222',NULL,1,0,0,'2592000000'),
(8,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:08.713','2027-01-10 06:40:08.713',NULL,1,0,0,'2592000000'),
(9,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:09.144','2027-01-10 06:40:09.144',NULL,0,0,0,'2592000000'),
(10,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:09.774','2027-01-10 06:40:09.774',NULL,0,0,0,'2592000000'),
(11,'pushed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,2,'2027-01-10 06:40:11.863','2027-01-10 06:40:11.962',NULL,0,0,0,'2592000000'),
(12,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:12.273','2027-01-10 06:40:12.273',NULL,0,0,0,'2592000000'),
(13,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:12.337','2027-01-10 06:40:12.337',NULL,0,0,0,'2592000000'),
(14,'ledger','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"cancel\",\"limits\":{\"maxLive\":1},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:13.107','2027-01-10 06:40:13.107',NULL,0,0,0,'2592000000'),
(15,'deployed','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:14.647','2027-01-10 06:40:14.647',NULL,0,0,0,'2592000000'),
(16,'customers','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:15.573','2027-01-10 06:40:15.573',NULL,1,2,2,'2592000000'),
(17,'crashing','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:15.749','2027-01-10 06:40:15.749',NULL,0,0,0,'2592000000'),
(18,'versions','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:18.263','2027-01-10 06:40:18.263',NULL,0,0,0,'2592000000'),
(19,'documents','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2027-01-10 06:40:19.303','2027-01-10 06:40:19.303',NULL,0,0,0,'2592000000');
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, `turns` mediumtext DEFAULT NULL, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(7,X'',1.9997141203703703,'2027-01-10 06:40:08.551',NULL,'2',NULL),
(16,X'',0,'2027-01-10 06:40:15.711',NULL,'0',NULL);
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, `erased_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2027-01-10 06:40:03.646','{\"streak\":{\"count\":2,\"sinceMs\":1799563203856},\"latest\":[{\"taskId\":\"10\",\"atMs\":1799563206694},{\"taskId\":\"2\",\"atMs\":1799563203856}],\"errors\":[{\"taskId\":\"10\",\"atMs\":1799563206694,\"key\":\"21449bc56359d634\",\"group\":\"27c26b1ad0ba1196\",\"count\":1,\"firstAtMs\":1799563206694,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"10\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1799563203856,\"key\":\"c7ee9ef30861065e\",\"group\":\"710eeb26377cdb19\",\"count\":1,\"firstAtMs\":1799563203856,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"2\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(2,NULL,NULL,NULL,'2027-01-10 06:40:13.301'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799563204172},\"latest\":[{\"taskId\":\"3\",\"atMs\":1799563204172}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1799563204172,\"key\":\"c7ee9ef30861065e\",\"group\":\"08aebc035684fe8b\",\"count\":1,\"firstAtMs\":1799563204172,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"3\"]],\"unkeptDeaths\":1,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1799563204172,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]','2027-01-10 06:40:13.301'),
(4,'2027-01-10 06:40:05.872','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1799563204867},{\"taskId\":\"5\",\"atMs\":1799563204665}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1799563204867,\"key\":\"c7ee9ef30861065e\",\"group\":\"cf01883e02f652ad\",\"count\":2,\"firstAtMs\":1799563204665,\"minutes\":[[29992720,2]],\"keys\":[[\"\",2,\"6\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(5,NULL,NULL,NULL,'2027-01-10 06:40:13.301'),
(6,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799563206238},\"latest\":[{\"taskId\":\"9\",\"atMs\":1799563206238}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(7,'2027-01-10 06:40:08.349',NULL,NULL,'2027-01-10 06:40:13.301'),
(8,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799563208854},\"latest\":[{\"taskId\":\"26\",\"atMs\":1799563208854}],\"errors\":[{\"taskId\":\"26\",\"atMs\":1799563208854,\"key\":\"c7ee9ef30861065e\",\"group\":\"ab21c2a326aa23f4\",\"count\":1,\"firstAtMs\":1799563208854,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"26\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(9,NULL,NULL,NULL,'2027-01-10 06:40:13.301'),
(10,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1799563209933},\"latest\":[{\"taskId\":\"33\",\"atMs\":1799563211778},{\"taskId\":\"33\",\"atMs\":1799563211680},{\"taskId\":\"30\",\"atMs\":1799563211508},{\"taskId\":\"32\",\"atMs\":1799563210277},{\"taskId\":\"31\",\"atMs\":1799563210192},{\"taskId\":\"32\",\"atMs\":1799563210120},{\"taskId\":\"31\",\"atMs\":1799563210029},{\"taskId\":\"30\",\"atMs\":1799563209933}],\"errors\":[{\"taskId\":\"33\",\"atMs\":1799563211778,\"key\":\"fc11aaa3c3b7a78c\",\"group\":\"adf02c67c84e5897\",\"count\":8,\"firstAtMs\":1799563209933,\"minutes\":[[29992720,8]],\"keys\":[[\"\",8,\"33\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(11,NULL,NULL,NULL,'2027-01-10 06:40:13.301'),
(12,'2027-01-10 06:40:13.017',NULL,NULL,'2027-01-10 06:40:13.301'),
(13,NULL,NULL,NULL,'2027-01-10 06:40:13.301'),
(14,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1799563213210},\"latest\":[{\"taskId\":\"39\",\"atMs\":1799563213210}],\"errors\":[],\"unkeptDeath\":null}','[]','2027-01-10 06:40:13.301'),
(15,'2027-01-10 06:40:15.130','{\"streak\":{\"count\":1,\"sinceMs\":1799563215193},\"latest\":[{\"taskId\":\"46\",\"atMs\":1799563215193},{\"taskId\":\"44\",\"atMs\":1799563214869},{\"taskId\":\"43\",\"atMs\":1799563214798},{\"taskId\":\"42\",\"atMs\":1799563214701}],\"errors\":[{\"taskId\":\"46\",\"atMs\":1799563215193,\"key\":\"accf9b4a520d6f6a\",\"group\":\"162d05f926383cec\",\"count\":3,\"firstAtMs\":1799563214798,\"minutes\":[[29992720,3]],\"keys\":[[\"\",3,\"46\"]],\"unkeptDeaths\":0,\"type\":\"Broken\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"42\",\"atMs\":1799563214701,\"key\":\"a20f8d87955ef4b1\",\"group\":\"32732894b100d8c8\",\"count\":1,\"firstAtMs\":1799563214701,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"42\"]],\"unkeptDeaths\":0,\"type\":\"Fixed\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(17,NULL,'{\"streak\":{\"count\":2,\"sinceMs\":1799563216985},\"latest\":[{\"taskId\":\"48\",\"atMs\":1799563218189},{\"taskId\":\"48\",\"atMs\":1799563216985}],\"errors\":[{\"taskId\":\"48\",\"atMs\":1799563218189,\"key\":\"1ce7b32279b25018\",\"group\":\"1665abf936029ed3\",\"count\":2,\"firstAtMs\":1799563216985,\"minutes\":[[29992720,2]],\"keys\":[[\"\",2,\"48\"]],\"unkeptDeaths\":0,\"type\":\"KEEPALIVE_LAPSED\",\"message\":\"The keepalive timeout passed without a word from the worker.\"}],\"unkeptDeath\":null}','[]',NULL),
(18,'2027-01-10 06:40:18.714','{\"streak\":null,\"latest\":[{\"taskId\":\"49\",\"atMs\":1799563218570}],\"errors\":[{\"taskId\":\"49\",\"atMs\":1799563218570,\"key\":\"21449bc56359d634\",\"group\":\"0ea4e4aabf758b69\",\"count\":1,\"firstAtMs\":1799563218570,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"49\"]],\"unkeptDeaths\":0,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]',NULL),
(19,'2027-01-10 06:40:19.698','{\"streak\":{\"count\":1,\"sinceMs\":1799563219852},\"latest\":[{\"taskId\":\"55\",\"atMs\":1799563219852}],\"errors\":[{\"taskId\":\"55\",\"atMs\":1799563219852,\"key\":\"c7ee9ef30861065e\",\"group\":\"6a0a68dc914b7dda\",\"count\":1,\"firstAtMs\":1799563219852,\"minutes\":[[29992720,1]],\"keys\":[[\"\",1,\"55\"]],\"unkeptDeaths\":0,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\",\"headline\":\"503 · Grüße 🧵 \'single\' \\\"double\\\" \\\\\"}],\"unkeptDeath\":null}','[]',NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2027-01-10 06:40:09.627','1',1,'29');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `catches_up_beyond_ms` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',9,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-10 12:00:00.000','2027-01-10 12:00:00.000','0',NULL,NULL,'2027-01-10 06:40:09.282','2027-01-10 06:40:09.282',NULL),
(2,'nightly',9,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUpWindowMs\":172800000,\"catchUp\":\"all\",\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2027-01-11 01:30:00.000','2027-01-11 01:30:00.000','1','29',NULL,'2027-01-10 06:40:09.479','2027-01-10 06:40:09.479',NULL),
(3,'defaults',9,'{\"specs\":[{\"cron\":\"0 18 * * *\",\"timeZone\":\"UTC\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"skip\",\"catchUp\":\"all\",\"catchUpWindowMs\":3600000,\"task\":{\"type\":\"defaults\",\"threadId\":null}}','null',4,0,NULL,1,'2027-01-10 18:00:00.000','2027-01-10 18:00:00.000','0',NULL,NULL,'2027-01-10 06:40:09.595','2027-01-10 06:40:09.595','3600000');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, `payloads_from` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764813000000','2027-01-10 06:39:57.689');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'a9f59d546fc42ddec6ebe7bf2b73a4f560e5b7554511b4817bec58cda3c8ba27',X'61646d696e','2027-01-10 06:40:02.351','2027-01-10 06:40:02.351','2027-01-11 06:40:02.351',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `shard_blocks` ( `id` tinyint(3) unsigned NOT NULL, `holder` binary(16) NOT NULL, `renewed_at` datetime(3) NOT NULL, `unrecorded_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO shard_blocks VALUES
(0,X'5e0f2a7c82b2cdb74d2471c4c101d4af','2027-01-10 06:40:19.540',NULL);
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2027-01-10 06:40:02.674',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2027-01-10 06:40:02.048',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2027-01-10 06:40:02.423',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2027-01-10 06:40:02.423',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2027-01-10 06:40:02.048',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2027-01-10 04:40:32.545','2027-01-10 05:40:32.545',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, `expired` int(10) unsigned NOT NULL DEFAULT 0, `refused` int(10) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2027-01-10 06:40:00',28,3,7,6,'15','3','2',0,1,9,2,1,0,0,0,0,0,0,0,0,0,0,0,0,2,7,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x30 3x43 3x45 3x47 1x109 1x147 1x550','1x26 1x30 2x42 1x45 1x58 1x60 2x80 1x115',0,0),
(0,10,'2027-01-10 06:40:10',25,4,16,9,'23','5','7',0,6,13,4,0,0,0,0,0,0,0,0,0,0,0,0,0,5,12,1,0,2,0,0,0,0,0,0,0,0,0,0,'1x12 1x14 1x16 1x20 1x21 2x31 1x32 2x35 3x40 1x49 1x51 2x62 1x71 1x86 2x147 1x153 1x218','1x13 1x16 1x23 1x28 1x30 1x34 2x37 2x40 1x43 1x46 2x54 2x59 1x60 1x209 2x1165',1,1),
(0,10,'2027-01-10 06:40:20',4,1,1,1,'24','5','8',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x48 1x77','1x50 1x53',0,0),
(0,300,'2027-01-10 06:40:00',57,8,24,16,'24','5','8',0,7,24,6,1,0,0,0,0,0,0,0,0,0,0,0,0,7,21,2,0,2,0,0,0,0,0,0,0,0,0,0,'1x12 1x14 1x16 1x20 1x21 3x31 1x32 2x35 3x40 3x43 3x45 5x49 1x51 2x62 1x71 1x77 1x86 1x109 3x147 1x153 1x218 1x550','1x13 1x16 1x23 1x26 1x28 2x30 1x34 2x37 2x40 3x43 2x46 1x50 3x54 3x59 2x60 2x80 1x115 1x209 2x1165',1,1),
(1,10,'2027-01-10 06:40:00',14,1,2,1,'9','2','1',0,0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,'2x43 1x45 1x47 1x109','1x60 1x80 1x115',0,0),
(1,10,'2027-01-10 06:40:10',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,10,'2027-01-10 06:40:20',0,0,0,0,'9','2','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(1,300,'2027-01-10 06:40:00',14,1,2,1,'9','2','1',0,0,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,'2x43 1x45 1x47 1x109','1x60 1x80 1x115',0,0),
(2,10,'2027-01-10 06:40:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-10 06:40:10',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,10,'2027-01-10 06:40:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(2,300,'2027-01-10 06:40:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(3,10,'2027-01-10 06:40:00',1,0,1,1,'0','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x42','1x75',0,0),
(3,300,'2027-01-10 06:40:00',1,0,1,1,'0','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x42','1x75',0,0),
(4,10,'2027-01-10 06:40:00',5,1,2,2,'2','0','0',0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x44 1x47 1x550','1x26 1x41 1x58',0,0),
(4,10,'2027-01-10 06:40:10',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,10,'2027-01-10 06:40:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(4,300,'2027-01-10 06:40:00',5,1,2,2,'2','0','0',0,0,2,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x44 1x47 1x550','1x26 1x41 1x58',0,0),
(6,10,'2027-01-10 06:40:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x30','1x30',0,0),
(6,300,'2027-01-10 06:40:00',1,0,1,1,'0','0','0',0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x30','1x30',0,0),
(7,10,'2027-01-10 06:40:00',3,1,0,0,'1','1','0',0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x44 1x147','1x45',0,0),
(7,10,'2027-01-10 06:40:10',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,10,'2027-01-10 06:40:20',0,0,0,0,'1','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(7,300,'2027-01-10 06:40:00',3,1,0,0,'1','1','0',0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x44 1x147','1x45',0,0),
(8,10,'2027-01-10 06:40:00',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x47','1x42',0,0),
(8,10,'2027-01-10 06:40:10',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,10,'2027-01-10 06:40:20',0,0,0,0,'2','0','1',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(8,300,'2027-01-10 06:40:00',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x47','1x42',0,0),
(9,10,'2027-01-10 06:40:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,10,'2027-01-10 06:40:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(9,300,'2027-01-10 06:40:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,10,'2027-01-10 06:40:10',4,0,8,4,'0','0','3',0,2,4,2,0,0,0,0,0,0,0,0,0,0,0,0,0,1,7,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x16 1x35 1x38 1x60 1x86 1x153 1x218','1x28 1x36 2x40 1x43 1x46 1x59 1x60',0,0),
(10,10,'2027-01-10 06:40:20',0,0,0,0,'0','0','3',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(10,300,'2027-01-10 06:40:00',4,0,8,4,'0','0','3',0,2,4,2,0,0,0,0,0,0,0,0,0,0,0,0,0,1,7,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x14 1x16 1x35 1x38 1x60 1x86 1x153 1x218','1x28 1x36 2x40 1x43 1x46 1x59 1x60',0,0),
(12,10,'2027-01-10 06:40:10',4,2,0,0,'2','0','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x31 1x32','1x37 1x51',0,0),
(12,10,'2027-01-10 06:40:20',0,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(12,300,'2027-01-10 06:40:00',4,2,0,0,'2','0','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x31 1x32','1x37 1x51',0,0),
(13,10,'2027-01-10 06:40:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,10,'2027-01-10 06:40:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(13,300,'2027-01-10 06:40:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,10,'2027-01-10 06:40:10',3,0,1,1,'1','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x51','1x30',1,1),
(14,10,'2027-01-10 06:40:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(14,300,'2027-01-10 06:40:00',3,0,1,1,'1','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x51','1x30',1,1),
(15,10,'2027-01-10 06:40:10',5,1,4,4,'0','0','2',0,3,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x21 1x30 1x40 1x144','1x13 1x16 1x23 1x34 1x54',0,0),
(15,10,'2027-01-10 06:40:20',0,0,0,0,'0','0','2',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(15,300,'2027-01-10 06:40:00',5,1,4,4,'0','0','2',0,3,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x20 1x21 1x30 1x40 1x144','1x13 1x16 1x23 1x34 1x54',0,0),
(16,10,'2027-01-10 06:40:10',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,10,'2027-01-10 06:40:20',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(16,300,'2027-01-10 06:40:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,10,'2027-01-10 06:40:10',1,0,2,0,'0','1','0',0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x12 1x35 1x38','2x1165',0,0),
(17,10,'2027-01-10 06:40:20',0,0,0,0,'0','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(17,300,'2027-01-10 06:40:00',1,0,2,0,'0','1','0',0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,'1x12 1x35 1x38','2x1165',0,0),
(18,10,'2027-01-10 06:40:10',5,1,1,0,'2','1','0',0,0,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x49 1x62 1x71 1x147','1x56 1x209',0,0),
(18,10,'2027-01-10 06:40:20',0,0,0,0,'2','1','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL,0,0),
(18,300,'2027-01-10 06:40:00',5,1,1,0,'2','1','0',0,0,3,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,'1x49 1x62 1x71 1x147','1x56 1x209',0,0),
(19,10,'2027-01-10 06:40:20',4,1,1,1,'1','0','1',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x48 1x77','1x50 1x53',0,0),
(19,300,'2027-01-10 06:40:00',4,1,1,1,'1','0','1',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x48 1x77','1x50 1x53',0,0);
CREATE TABLE `suspect_holders` ( `worker_id` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `locked_at` datetime(3) NOT NULL, PRIMARY KEY (`worker_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO suspect_holders VALUES
(X'6372617368696e67','48','2027-01-10 06:40:18.219');
CREATE TABLE `task_events` ( `id` bigint(20) NOT NULL, `step` tinyint(3) unsigned NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) NOT NULL, `type` varbinary(400) DEFAULT NULL, `at` datetime(3) NOT NULL, `actor` varbinary(420) DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `kept_from` datetime(3) DEFAULT NULL, `enqueued_at` datetime(3) DEFAULT NULL, `priority` tinyint(3) unsigned DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `tags` text DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`,`step`), KEY `task_events_by_age` (`queue_id`,`kept_from`), KEY `task_events_by_thread` (`thread_key`,`at`,`id`,`step`,`queue_id`,`kind`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_events VALUES
('2',0,1,1,X'a9eb9e67047d4908b767e46925e8377a',X'636861726765','2027-01-10 06:40:03.856',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:03.733',5,NULL,NULL,NULL,NULL,NULL),
('3',0,3,3,X'9866b3a21fef1730f935fb797560d1f2',NULL,'2027-01-10 06:40:04.172',X'73797374656d','Attempt 1 of 5 failed.','4',NULL,'2027-01-10 06:40:04.055',5,NULL,NULL,NULL,NULL,NULL),
('5',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-10 06:40:04.665',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:04.580',5,NULL,NULL,NULL,NULL,NULL),
('5',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'6669727374','2027-01-10 06:40:05.296',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','7',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('6',0,1,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-10 06:40:04.867',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:04.762',5,NULL,NULL,NULL,NULL,NULL),
('6',1,10,4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7365636f6e64','2027-01-10 06:40:05.296',X'6b65793a7265636f72646564','Grüße 🧵 \'single\' \"double\" \\ \n <b>','8',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('22',0,5,1,X'efe829fd8db91a4256e8c6db1e0ad776',X'6f62736f6c657465','2027-01-10 06:40:07.848',X'6b65793a7265636f72646564',NULL,NULL,NULL,'2027-01-10 06:40:07.684',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('26',0,1,8,X'c9e417c37e9db90f29c3acaccf798d09',NULL,'2027-01-10 06:40:08.854',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:08.765',5,NULL,'[\"eu\"]',NULL,NULL,NULL),
('30',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'637265617465','2027-01-10 06:40:11.508',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 06:40:09.808',5,NULL,NULL,NULL,NULL,NULL),
('31',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 06:40:10.192',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 06:40:09.836',5,NULL,NULL,NULL,NULL,NULL),
('31',1,10,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 06:40:11.574',X'6b65793a7265636f72646564',NULL,'33',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('32',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'73686970','2027-01-10 06:40:10.277',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 06:40:09.866',5,NULL,NULL,NULL,NULL,NULL),
('33',0,1,10,X'f2b6937f4394ff0201fccc94a7f16f7c',X'706179','2027-01-10 06:40:11.778',X'73797374656d','Attempt 2 of 2 failed.',NULL,NULL,'2027-01-10 06:40:11.574',5,NULL,NULL,NULL,NULL,'31'),
('49',0,6,18,X'ac249c5754cc9ea26989727281e05998',NULL,'2027-01-10 06:40:18.570',X'73797374656d',NULL,'50',NULL,'2027-01-10 06:40:18.312',5,NULL,NULL,NULL,NULL,NULL),
('55',0,1,19,X'98d3e4459782b7da10c25adf8a280682',X'64656164','2027-01-10 06:40:19.852',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:19.754',5,NULL,NULL,NULL,NULL,NULL),
('56',0,8,19,X'98d3e4459782b7da10c25adf8a280682',X'64656c65746564','2027-01-10 06:40:19.976',X'6b65793a7265636f72646564',NULL,NULL,'2027-01-10 06:40:19.976','2027-01-10 06:40:19.912',5,NULL,NULL,NULL,NULL,NULL),
('58',0,1,5,X'f9d9d25db101abaeb58068769d09a3c8',NULL,'2027-01-10 06:40:32.399',X'73797374656d','Attempt 1 of 5 failed.',NULL,NULL,'2027-01-10 06:40:32.337',5,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('11','{\"lines\":[{\"at\":\"2027-01-10T06:40:06.958Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','21'),
(X'6575','22'),
(X'6575','26'),
(X'6772c3b6c39f65','21');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, `lapses` tinyint(3) unsigned NOT NULL DEFAULT 0, `idempotency_key` varchar(48) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `superseded_by` bigint(20) DEFAULT NULL, `released` tinyint(4) NOT NULL DEFAULT 0, `passes_place` tinyint(4) NOT NULL DEFAULT 0, `outdated_by` bigint(20) DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`,`limit_key`), KEY `tasks_by_type` (`queue_id`,`type`,`lane`,`ready_priority`,`ready_at`,`id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=59 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2027-01-10 06:40:04.172',2,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:04.172','2027-01-10 06:40:04.172','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2027-01-10T06:40:04.172Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_3_1799563204055',NULL,0,0,NULL),
('8','2027-01-10 06:40:05.296',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2027-01-10 06:40:05.296','2027-01-10 06:40:05.296','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,'task_6_1799563204762',NULL,0,0,NULL),
('10','2027-01-10 07:40:06.694',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2027-01-10 07:40:06.694','2027-01-10 06:40:06.587','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('11',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2027-01-10 06:40:06.794','2027-01-10 06:40:06.794','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('12',NULL,1,NULL,NULL,NULL,1,5,NULL,'2027-01-10 06:40:07.007','2027-01-10 06:40:07.007','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 06:40:07.088','2027-01-10 06:40:07.088','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('14',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 06:40:07.130','2027-01-10 06:40:07.130','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('15','2027-01-10 06:40:07.158',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 06:40:07.158','2027-01-10 06:40:07.158','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('16',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2027-01-10 06:40:07.200','2027-01-10 06:40:07.200','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('17',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2027-01-10 06:40:07.236','2027-01-10 06:40:07.236','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('18',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2027-01-10 08:40:07.270','2027-01-10 06:40:07.270','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('19','2027-01-10 06:40:07.458',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:07.458','2027-01-10 06:40:07.458','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('20','2027-01-10 06:40:07.578',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:07.578','2027-01-10 06:40:07.578','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('21','2027-01-10 06:40:07.632',1,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:07.632','2027-01-10 06:40:07.632','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('24',NULL,7,NULL,NULL,NULL,1,5,NULL,'2027-01-10 06:40:08.404','2027-01-10 06:40:08.404','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('25','2027-01-10 06:40:08.625',7,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:08.625','2027-01-10 06:40:08.625','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('27',NULL,8,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2027-01-10 06:40:08.922','2027-01-10 06:40:08.922','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('28',NULL,8,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2027-01-10 06:40:08.963','2027-01-10 06:40:08.963','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('29','2027-01-10 06:40:09.639',9,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2027-01-10 06:40:09.639','2027-01-10 06:40:09.639','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2027-01-10T06:40:09.627Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('35','2027-01-10 06:40:12.751',13,NULL,NULL,X'656e646564',0,5,NULL,'2027-01-10 06:40:12.751','2027-01-10 06:40:12.751','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0},\"createdAtMs\":1799563212498}',NULL,0,NULL,NULL,0,0,NULL),
('37','2027-01-10 06:40:13.034',12,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:13.034','2027-01-10 06:40:13.034','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'36','2',NULL,NULL,0,NULL,NULL,0,0,NULL),
('38','2027-01-10 06:40:13.077',12,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2027-01-10 06:40:13.077','2027-01-10 06:40:13.077','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2027-01-14 06:40:13.077',0,NULL,NULL,0,0,NULL),
('41','2027-01-10 06:40:14.608',14,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:14.608','2027-01-10 06:40:14.608','{\"id\":1541815603606036481,\"price\":19.90}',40,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('47','2027-01-10 06:40:15.694',16,NULL,NULL,NULL,0,5,NULL,'2027-01-10 06:40:15.694','2027-01-10 06:40:15.694','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'4b756e64652fc3bc20f09fa7b5',X'4b756e64652fc3bc20f09fa7b5',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('48',NULL,17,X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',NULL,3,5,NULL,'2027-01-10 06:40:18.191','2027-01-10 06:40:15.785','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,2,NULL,NULL,0,0,NULL),
('51',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,1,5,NULL,'2027-01-10 06:40:18.770','2027-01-10 06:40:18.770','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,'52',0,1,NULL),
('52',NULL,18,X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',NULL,0,5,NULL,'2027-01-10 06:40:18.946','2027-01-10 06:40:18.946','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL),
('53','2027-01-10 06:40:19.076',18,X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',NULL,0,5,NULL,'2027-01-10 06:40:19.076','2027-01-10 06:40:19.076','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,1,0,NULL),
('57','2027-01-10 06:40:20.044',19,X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',X'77616974696e67',0,5,NULL,'2027-01-10 06:40:20.044','2027-01-10 06:40:20.044','',4228,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL,0,NULL,NULL,0,0,NULL);
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,8,'task 26 died: HTTP_503',X'73797374656d','2027-01-10 06:40:08.854',NULL,'26',X'ab21c2a326aa23f4'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,8,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2027-01-10 06:40:09.018',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'15',2,'2027-01-10 06:40:07.200','2027-01-10 06:40:07.157','2',0,NULL,NULL),
(X'98d3e4459782b7da10c25adf8a280682',X'646f63756d656e74',0,'57',1,'2027-01-10 06:40:20.044','2027-01-10 06:40:20.038','2',0,NULL,NULL),
(X'9def67225064e3f4bbbe5fa8756a0937',X'72656c6561736564',0,'53',1,'2027-01-10 06:40:19.076','2027-01-10 06:40:19.075','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'10',2,'2027-01-10 06:40:06.587','2027-01-10 06:40:06.586','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'11',4,'2027-01-10 06:40:07.236','2027-01-10 06:40:06.794','4',0,NULL,NULL),
(X'ac9f285e8a80749101e9636faeae830c',X'73757065727365646564',0,'51',2,'2027-01-10 06:40:18.946','2027-01-10 06:40:18.769','2',0,NULL,NULL),
(X'c1c7e1e8b6d0a98560babfbab2130f3a',X'73757370656374',0,'48',1,'2027-01-10 06:40:15.785','2027-01-10 06:40:15.784','3',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'29',1,'2027-01-10 06:40:09.639','2027-01-10 06:40:09.638','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'27',1,'2027-01-10 06:40:08.922','2027-01-10 06:40:08.922','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2027-01-10 06:40:05.295','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'38',1,'2027-01-10 06:40:13.077','2027-01-10 06:40:13.077','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'28',1,'2027-01-10 06:40:08.963','2027-01-10 06:40:08.963','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, `queue_ids` varchar(255) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'0127a7071125fbf73f0001c2bb8124cd','2027-01-10 06:40:14.804',NULL,NULL,''),
(X'02228097da7b13dce2c7627939fe5e8f','2027-01-10 06:40:10.046',NULL,NULL,'10'),
(X'02d588c8b3cc2508f102222358c8b47b','2027-01-10 06:40:07.291','18',1,''),
(X'02e510df0a4acd1847e216bcfbe6dfce','2027-01-10 06:40:03.327',NULL,NULL,NULL),
(X'02fda6d867dd5f20fd9276282d3bb22c','2027-01-10 06:40:06.122',NULL,NULL,NULL),
(X'0427a60b9401fe8110aff663057bccc0','2027-01-10 06:40:18.502',NULL,NULL,''),
(X'04c52121d02a98c83049279c229947df','2027-01-10 06:40:19.150','36',1,''),
(X'04dae58b59186b0c6e09224351d3a144','2027-01-10 06:40:10.475',NULL,NULL,''),
(X'052390b869bd249c7008631017e89b52','2027-01-10 06:40:05.174',NULL,NULL,NULL),
(X'05b81434805164f04914a22e745f9211','2027-01-10 06:40:03.074',NULL,NULL,NULL),
(X'061198bc72ccda56952c962564805cce','2027-01-10 06:40:12.128',NULL,NULL,NULL),
(X'06d2bc915543fda7e65ddad550550fdb','2027-01-10 06:40:14.828','44',1,'15'),
(X'08bd5d2fc6a6c111e46a55a505afc29a','2027-01-10 06:40:09.600',NULL,NULL,NULL),
(X'09397ef7a44e231ec7e06ddf790db530','2027-01-10 06:40:08.226',NULL,NULL,NULL),
(X'0ab99f3ad91efc843ba84d7f90720b3e','2027-01-10 06:40:11.869',NULL,NULL,NULL),
(X'0c666e547f83352f5b105a8669de32c5','2027-01-10 06:40:08.633',NULL,NULL,'7'),
(X'0d4e554d279d7d1e4a839acb46782c9a','2027-01-10 06:40:07.901',NULL,NULL,''),
(X'0d5c78824789aa696583796e9f7908eb','2027-01-10 06:40:14.877',NULL,NULL,''),
(X'0dad8f9b2df3b4e8a60bbae8f41a75e5','2027-01-10 06:40:20.521',NULL,NULL,''),
(X'0daee421091263f70b0f09066c30d158','2027-01-10 06:40:09.967',NULL,NULL,'10'),
(X'0e73391aab8dbb7202cfe6605629a205','2027-01-10 06:40:09.995','15',1,''),
(X'0ee73abb8076cd8b9c10618b2c9d7448','2027-01-10 06:40:06.965',NULL,NULL,''),
(X'0ffd36ccc6216dfaf26a098b9af966ea','2027-01-10 06:40:07.169','15',1,'1'),
(X'1013096a0814c2ff2092c6e9e30b4ef6','2027-01-10 06:40:14.850','27',1,''),
(X'1029cf3898da08bd544c6bad02c53192','2027-01-10 06:40:03.245',NULL,NULL,NULL),
(X'16361c7cb52839b46a4928136fc324c9','2027-01-10 06:40:02.068',NULL,NULL,NULL),
(X'17c4b5b47a3d0829acb8f33fa1a9790f','2027-01-10 06:40:09.418',NULL,NULL,''),
(X'18e852ab83d22c312d9ba900a2dec2bf','2027-01-10 06:40:15.791','48',1,'17'),
(X'199558e0334bf3a27c92296a7c2f5c16','2027-01-10 06:40:18.619',NULL,NULL,'18'),
(X'19e6a09b2534407766f01c109f9360ba','2027-01-10 06:40:19.230',NULL,NULL,'18'),
(X'1a9e924eb6b7621e38f7dea4525f2a98','2027-01-10 06:40:19.572',NULL,NULL,''),
(X'1b062b83263275749bb306caaff5efff','2027-01-10 06:40:07.500',NULL,NULL,'1'),
(X'1bf8bb136ae657d4bf4b01e81bd3cd02','2027-01-10 06:40:07.207','16',1,''),
(X'1c0dbc2a627667f1a26b51335b8fa647','2027-01-10 06:40:07.097','13',1,''),
(X'1e33f8349d3144cc7c13e50e8fcec813','2027-01-10 06:40:20.052','57',1,'19'),
(X'1e60ff9c264c851885c6a949537ed727','2027-01-10 06:40:02.006',NULL,NULL,NULL),
(X'217dd78a5fe3e97fe0aef99970ff4886','2027-01-10 06:40:12.382',NULL,NULL,''),
(X'2424455455839126ef0db2817e234c14','2027-01-10 06:40:18.389','33',1,''),
(X'24a8e4a894ec784baeac09cac3f08950','2027-01-10 06:40:15.280',NULL,NULL,''),
(X'25e61aaaf2122dea2274060a58a5a427','2027-01-10 06:40:18.225','32',1,''),
(X'28220198cf42b798bcd4a54c1c4ecd58','2027-01-10 06:40:04.057','3',1,'3'),
(X'2905342aef1e703c904f5b18d85be184','2027-01-10 06:40:15.209',NULL,NULL,''),
(X'2a9f8fa53fe8ef7e977b5ba0b5eb5d4b','2027-01-10 06:40:13.184','24',1,''),
(X'2bc13b2740b96452fbcf0490f00bac83','2027-01-10 06:40:14.352',NULL,NULL,''),
(X'2bc9fa67607c366b4908239d18ff37e4','2027-01-10 06:40:05.388',NULL,NULL,'4'),
(X'2df87802bcbbbc33550a9b4357b51c67','2027-01-10 06:40:18.785',NULL,NULL,'18'),
(X'2fc3565e980260f23ba3101a638e5be2','2027-01-10 06:40:09.450',NULL,NULL,''),
(X'3050f12de06071fb3ad2e1e0c3df6649','2027-01-10 06:40:29.364',NULL,NULL,''),
(X'30c5a32b70082314546819b3aa5c43f5','2027-01-10 06:40:11.728','21',1,''),
(X'32f69d2b9873106e9f6c1e14ef89c9e6','2027-01-10 06:40:19.874',NULL,NULL,''),
(X'336ca8c9b926f1e7340f71aac57c9b9a','2027-01-10 06:40:18.739',NULL,NULL,''),
(X'34839f7c3b6c7e240b179fc8a16946a2','2027-01-10 06:40:08.322','11',1,''),
(X'3632c838f4804185099b8d2c5b96ef16','2027-01-10 06:40:08.894',NULL,NULL,''),
(X'37169d9c50d2ce4abf72189656fe4bc2','2027-01-10 06:40:12.492',NULL,NULL,''),
(X'380700eafc2eb13a4e6a8befce000c87','2027-01-10 06:40:09.047',NULL,NULL,''),
(X'3893044a64bfe00dc62b93e2efc40ff6','2027-01-10 06:40:14.745','43',1,'15'),
(X'3894b2d704ffb0b063b71942691dcb68','2027-01-10 06:40:16.831',NULL,NULL,''),
(X'3bcb5dc3f0246e97736f0769eb2ac4a7','2027-01-10 06:40:08.973','28',1,'8'),
(X'3c423f6e66a29b4b1b9a91e72b6d0e98','2027-01-10 06:40:07.767',NULL,NULL,NULL),
(X'3cf464ba0e079a81762f7b347c35b706','2027-01-10 06:40:12.514',NULL,NULL,'12'),
(X'3db70f6477ede80423adc59df8057e25','2027-01-10 06:40:20.514',NULL,NULL,''),
(X'3e9fad1d1f87e7a24d2d92190a987756','2027-01-10 06:40:10.308',NULL,NULL,''),
(X'401887d8d5a8cefe2a7cae0309795280','2027-01-10 06:40:09.435',NULL,NULL,''),
(X'43b56ce1703420580452b40987b844be','2027-01-10 06:40:06.181','9',1,'6'),
(X'44730d19bfbf38082c87f59b34aa825b','2027-01-10 06:40:19.716',NULL,NULL,''),
(X'45bfcedf8546c7dc8a56ac57abcac719','2027-01-10 06:40:19.102',NULL,NULL,'18'),
(X'4730b7c16dab09c50273decc50775a93','2027-01-10 06:40:14.775','26',1,''),
(X'477c48a385babe476e45813489b2a33e','2027-01-10 06:40:14.667','42',1,'15'),
(X'49a285a032e169975f20d7f1bf50f36f','2027-01-10 06:40:29.267',NULL,NULL,''),
(X'4a6a8e98eece7ff3a11ebba5b8ff05d6','2027-01-10 06:40:20.010',NULL,NULL,''),
(X'4bddfc3174d6398724200684cce5b075','2027-01-10 06:40:14.963',NULL,NULL,NULL),
(X'4c3fdc905eacffaa944412ea4509ebef','2027-01-10 06:40:08.415','24',1,'7'),
(X'4c62e1ba3d8d908fabf0bd3a7d802baf','2027-01-10 06:40:05.386',NULL,NULL,''),
(X'4e5b84fd36c16641b58c1388d24dfc1f','2027-01-10 06:40:06.645','8',1,''),
(X'4e915bc0629658ff789488acb2ddd6c4','2027-01-10 06:40:14.611','41',1,'14'),
(X'4ee56606ce7d178725c9b9eb0afd93c6','2027-01-10 06:39:59.217',NULL,NULL,NULL),
(X'50b9393f0145fb17bb9957ab13f96efb','2027-01-10 06:40:18.268',NULL,NULL,NULL),
(X'526c6e9e1976b34efe9bafeae05b8a0e','2027-01-10 06:40:04.354',NULL,NULL,''),
(X'52ede0687390e940a6012837d69b68f9','2027-01-10 06:40:32.341','58',1,'5'),
(X'53f08d38d7efeb3ab4033caf02ef5ffb','2027-01-10 06:40:04.900',NULL,NULL,''),
(X'550d9641d00c07d05fe9456975ebc844','2027-01-10 06:40:15.183','29',1,''),
(X'56838a1f0ebd2779b420deca4b9e0293','2027-01-10 06:40:15.158',NULL,NULL,''),
(X'56d66ee55a0434ae7867c6e8023c20a4','2027-01-10 06:40:15.185',NULL,NULL,''),
(X'56e43ebfebb798ef225f641961c9ba46','2027-01-10 06:40:10.090','16',1,''),
(X'57104fd41f9299deb5339ee281dbddd2','2027-01-10 06:40:09.290',NULL,NULL,''),
(X'5856f8fd6493b4f3d5eeec49cb217adf','2027-01-10 06:40:15.365',NULL,NULL,''),
(X'5859423fa12bbbc98a99cc288c548daa','2027-01-10 06:40:05.172',NULL,NULL,''),
(X'58cbccc321e47ee6988f4dcd341464cd','2027-01-10 06:40:03.003',NULL,NULL,NULL),
(X'58e8495fb3575cdbfb1510890c287530','2027-01-10 06:40:01.693',NULL,NULL,''),
(X'5928d7c5a7bca799f837b173c8e57387','2027-01-10 06:40:14.649',NULL,NULL,NULL),
(X'5ba30975eeb4a7b6d568ccada0bffa1f','2027-01-10 06:40:08.577','12',1,''),
(X'5da3b660a0213db7cc88d0daddbc12b1','2027-01-10 06:40:09.777',NULL,NULL,NULL),
(X'5e484007f46622d4b436b012cda08fda','2027-01-10 06:40:06.266',NULL,NULL,''),
(X'6006c3e7b5dcccc2598c797fcc1686dd','2027-01-10 06:40:13.595',NULL,NULL,''),
(X'60dcee77ad0fd80c948ed1b545ef12f7','2027-01-10 06:40:06.331',NULL,NULL,NULL),
(X'611afd7cb05354623d505b2256e5fae0','2027-01-10 06:40:11.462','19',1,''),
(X'618b89da93fd82a16728f91365eadc42','2027-01-10 06:40:24.438',NULL,NULL,''),
(X'61ca73a25b3c79a1720535c05fb899d6','2027-01-10 06:40:09.658',NULL,NULL,'9'),
(X'62785e6076ea4a06bfce4a916532bda1','2027-01-10 06:40:03.464','1',1,'1'),
(X'62d6de11f200b2383bcbcf6b72b994f4','2027-01-10 06:40:11.531',NULL,NULL,''),
(X'6329c69977ec7f0b090a27ed5a725409','2027-01-10 06:40:15.509',NULL,NULL,''),
(X'63d02ff9b95847a9678f6bffd00e331f','2027-01-10 06:40:08.367',NULL,NULL,''),
(X'64966d92d096f2d04e0aace27d9c419f','2027-01-10 06:40:04.241',NULL,NULL,'2'),
(X'680c8c56e6fed89587723e6e21a70fc5','2027-01-10 06:40:06.928',NULL,NULL,''),
(X'68fbd32c64b07fefc589e077b1f06725','2027-01-10 06:40:07.590',NULL,NULL,'1'),
(X'692804ee16bbdae50ac136e86b4d665b','2027-01-10 06:40:05.910',NULL,NULL,'4'),
(X'6bf919d34c178ecff2e7a29ac549d396','2027-01-10 06:40:19.342',NULL,NULL,''),
(X'6c00bbc490272f3f92c844fb942a59f3','2027-01-10 06:40:06.732',NULL,NULL,'1'),
(X'6c360a9652151fe1d67063279325e8d3','2027-01-10 06:40:15.092','28',1,''),
(X'6d89bc363c7ba921f6c1595fa3829cdd','2027-01-10 06:40:16.388',NULL,NULL,''),
(X'6e309fa8f4b9cb1a5d9de53f810b6b61','2027-01-10 06:40:09.870','32',1,''),
(X'6ead78ff54fc8e93ebc5814497f043b1','2027-01-10 06:40:06.404',NULL,NULL,''),
(X'6ed54a678cc93ff7b9c8094501c4a813','2027-01-10 06:40:20.158',NULL,NULL,''),
(X'71cb2e744a3fcf85633fc8f1ed3948cd','2027-01-10 06:40:07.692',NULL,NULL,'1'),
(X'72727b6bde353b4b7c54aee7835fcb9f','2027-01-10 06:40:08.690',NULL,NULL,''),
(X'7313d781603334bf67c733c2de2e86be','2027-01-10 06:40:18.668','34',1,''),
(X'739158fbf7abcdbf5fcf7e06e0f4fed0','2027-01-10 06:40:15.626',NULL,NULL,'16'),
(X'74f242d7c8ab0a09ff62132313514d3e','2027-01-10 06:40:19.592','54',1,'19'),
(X'78b9f40c67ca08e4acd5dd5edf9254b4','2027-01-10 06:40:26.825',NULL,NULL,''),
(X'791d2d420e39fd9498be24e80df0c55e','2027-01-10 06:40:02.369',NULL,NULL,NULL),
(X'7976a5faba27dd1f58442ab6b6bcc47d','2027-01-10 06:40:24.299',NULL,NULL,''),
(X'7a3b753da5253ec1fee9e28e1854d5b6','2027-01-10 06:40:13.228',NULL,NULL,''),
(X'7a4f03065bd0c7ca0cc4273821fd6422','2027-01-10 06:40:13.388',NULL,NULL,'14'),
(X'7aa1c863a2c75ecaec19bf85d467d336','2027-01-10 06:40:11.975',NULL,NULL,NULL),
(X'7c09f6cf10491014d0df362b3fcb6f1d','2027-01-10 06:39:57.990',NULL,NULL,NULL),
(X'7eb5fedfeb56d05fcb73abdd354d1270','2027-01-10 06:40:14.687','25',1,''),
(X'7f19f632757b5ae73f13b154f06e503d','2027-01-10 06:40:15.696','47',1,'16'),
(X'80305bd16a207fbf4de356821323fae3','2027-01-10 06:40:12.541','22',1,''),
(X'80542ab97db56aedd02a0eefe95e9d4f','2027-01-10 06:40:16.501',NULL,NULL,''),
(X'807820ab34d1e4658b34f7745b57749f','2027-01-10 06:40:16.857',NULL,NULL,''),
(X'813d20f936d78f8f53793c4556496301','2027-01-10 06:40:09.156',NULL,NULL,NULL),
(X'814832d3d3209ba3d0dbee723ff9ccbd','2027-01-10 06:40:11.639','20',1,''),
(X'81f5bd937ad82e459925fbba14de70ff','2027-01-10 06:40:02.838',NULL,NULL,NULL),
(X'82260bf7a3c4ff3ba4becd3bed55c564','2027-01-10 06:40:10.341',NULL,NULL,''),
(X'82aa4043a88392d69e6a02ea89accec9','2027-01-10 06:40:13.339',NULL,NULL,NULL),
(X'82ad9f70ecf164c59b4be0ce61ed88b1','2027-01-10 06:40:07.240','17',1,''),
(X'8314ed737fdc9227ccf8588dbed541be','2027-01-10 06:40:02.623',NULL,NULL,NULL),
(X'834416a92d14c4fe9e69385f90eb8ed4','2027-01-10 06:40:19.545',NULL,NULL,''),
(X'846658d163cb0d6194bd2dcb506425dc','2027-01-10 06:40:07.656',NULL,NULL,'1'),
(X'84d41d696149014ed3e9d7afff927c29','2027-01-10 06:40:06.498',NULL,NULL,''),
(X'862114e7a3d7787434c1207bc67b72f2','2027-01-10 06:40:11.802',NULL,NULL,''),
(X'872949cb2a661dc4496a0c0ee271c277','2027-01-10 06:40:10.241','18',1,''),
(X'877681ffbd808570d4153813a92187c5','2027-01-10 06:40:32.370','39',1,''),
(X'8956aa57c6dcc24d33621a8a85ab4779','2027-01-10 06:40:13.618',NULL,NULL,''),
(X'8b892213365744b555edb0200e43db10','2027-01-10 06:40:04.593','5',1,'4'),
(X'8bb8c24b7a88c0c1b078e537b2016542','2027-01-10 06:40:09.749',NULL,NULL,NULL),
(X'8c12b29356eebdb88ad01e81c41c22bc','2027-01-10 06:40:19.923','56',1,'19'),
(X'8d317ac0b8144e509189464816531c48','2027-01-10 06:40:04.023',NULL,NULL,''),
(X'8e05ba780ac571364b8969f018d118e2','2027-01-10 06:40:10.137',NULL,NULL,'10'),
(X'93c7da05f2372fbd47bdd0238dbc6e5a','2027-01-10 06:40:04.226',NULL,NULL,''),
(X'98921f690526f2d9930b03df26693740','2027-01-10 06:40:07.139','14',1,''),
(X'99fa041fe49f8b03f82187f4b4389360','2027-01-10 06:40:03.789','2',1,''),
(X'9a00e80b26e08a8eb96bd8c06e4d514b','2027-01-10 06:40:04.461',NULL,NULL,''),
(X'9bd3274e3789b9c3999886ec6d53be14','2027-01-10 06:40:13.088',NULL,NULL,'12'),
(X'9e5e39d2e234446b0fb4af7801f8a503','2027-01-10 06:40:04.631','4',1,''),
(X'9f65363d7b053deffd6cc3f2155037c2','2027-01-10 06:40:18.983',NULL,NULL,''),
(X'a442e2e9c91f6ccc1ea27124a9acfd26','2027-01-10 06:40:15.677',NULL,NULL,'16'),
(X'a4ca77376550144374fa4dd7086adbe1','2027-01-10 06:40:12.067',NULL,NULL,NULL),
(X'a58a19adf771c431d13e73676cf8a36f','2027-01-10 06:40:10.167','17',1,''),
(X'a5a57f46a3c8c00a2a972cef74413722','2027-01-10 06:40:08.779',NULL,NULL,'8'),
(X'a70bd09b92488a48116c1fee9c230ca3','2027-01-10 06:40:04.719',NULL,NULL,''),
(X'a7a9ec930c5d44a87d89b25425c44ad3','2027-01-10 06:40:06.069',NULL,NULL,NULL),
(X'a928ca89961c639bc6310e8986996c83','2027-01-10 06:40:07.213',NULL,NULL,''),
(X'a9890b60d17be4bc83d13e4a88c2cfe3','2027-01-10 06:40:07.477',NULL,NULL,''),
(X'aa3b6cb9c1de6e1803b26326a5e42046','2027-01-10 06:40:04.493',NULL,NULL,NULL),
(X'aabc3f039ffc4b6c9788cd35691f9ecb','2027-01-10 06:40:08.724',NULL,NULL,NULL),
(X'aacab2431e99eba60e1f95f5ad11a249','2027-01-10 06:40:18.532',NULL,NULL,''),
(X'aba0b5178b508c148913c2df951fb8e3','2027-01-10 06:40:05.966',NULL,NULL,''),
(X'abaac2f428c14527bc108f41123bb0cc','2027-01-10 06:40:06.857','9',1,''),
(X'ad2d181ef4f6b0f2bd290da16de0bb4e','2027-01-10 06:40:15.578',NULL,NULL,NULL),
(X'ae190500af33b3264f06466f56e16826','2027-01-10 06:40:03.560','1',1,''),
(X'ae191ea85656a99b9397605ad4ebbd3c','2027-01-10 06:40:11.696',NULL,NULL,'10'),
(X'ae94a24575b5c9b671e8d9e3855ccc5c','2027-01-10 06:40:11.608',NULL,NULL,'10'),
(X'b1d03536ceb163b4a24532e7a8d401a9','2027-01-10 06:40:26.798',NULL,NULL,''),
(X'b39320c526c9b2e041b276534235cd0b','2027-01-10 06:40:14.711',NULL,NULL,''),
(X'b40a75a5b37e95af4939289e1326bb70','2027-01-10 06:40:19.765','55',1,'19'),
(X'b542d174b08a21086e84eeaa541f2c4a','2027-01-10 06:40:02.432',NULL,NULL,NULL),
(X'b6c7c63c355b5fc48584a90c048990b4','2027-01-10 06:40:03.709',NULL,NULL,''),
(X'b7d7ea4325b761faac7474dfae959dad','2027-01-10 06:40:01.770',NULL,NULL,NULL),
(X'ba1aeb212548cba53548c6439eee9257','2027-01-10 06:40:10.215',NULL,NULL,'10'),
(X'ba506b877989200b4c7fa12a49a3a4e7','2027-01-10 06:40:19.460',NULL,NULL,''),
(X'bb401c0b7ee33f7812f938ab2b9893b2','2027-01-10 06:40:03.747','2',1,'1'),
(X'bbd01682d639b736fe3b93cb4f905fbc','2027-01-10 06:40:04.499',NULL,NULL,''),
(X'bc519ad008f8d90a7d2be980646eb587','2027-01-10 06:40:20.256',NULL,NULL,'19'),
(X'bd6090c7170044a8a31d57fd0f6580b1','2027-01-10 06:40:14.275',NULL,NULL,''),
(X'be37d201f7c2bd88a4034978d8fe6143','2027-01-10 06:40:12.285',NULL,NULL,NULL),
(X'be619a87971eacb512b76b6adcbe3d58','2027-01-10 06:40:12.582',NULL,NULL,''),
(X'bf08baff6a1cdcb9d593dad9c4f1f2af','2027-01-10 06:40:19.595',NULL,NULL,''),
(X'c0efc3180abc64a7d83fa9af10cc25d4','2027-01-10 06:40:12.360',NULL,NULL,NULL),
(X'c140c7398e413164319e83c1f72f7dba','2027-01-10 06:40:05.635',NULL,NULL,''),
(X'c1eac170dc4a95ade5687ddbb8d58aa8','2027-01-10 06:40:08.265',NULL,NULL,'7'),
(X'c1f4e0b7e3972bdc154ff1021d77785e','2027-01-10 06:40:18.865','35',1,''),
(X'c24d3758a388f8098c14dd926bc7e30f','2027-01-10 06:40:13.486',NULL,NULL,''),
(X'c2741a8ff90e54ac9bcd6cdd7424e87c','2027-01-10 06:40:26.810',NULL,NULL,''),
(X'c335879deb0691caaac2ae7062684f11','2027-01-10 06:40:06.597','10',1,'1'),
(X'c3925f46f6a6dcd07753018804a10efd','2027-01-10 06:40:02.293',NULL,NULL,NULL),
(X'c5321522f278a1a58c23924ad32c441d','2027-01-10 06:40:09.849','31',1,''),
(X'c5654fbf76576769adb94edb0db0af39','2027-01-10 06:40:07.062','10',1,''),
(X'c6e79690aeabcacaae1fb3ba5a0dc070','2027-01-10 06:40:14.895',NULL,NULL,''),
(X'c92e0a4f5579e7e3bbb5792b1e6e0eb1','2027-01-10 06:40:13.113',NULL,NULL,NULL),
(X'c944a60531f4cc51c2f8ce8c8e4df956','2027-01-10 06:40:09.080',NULL,NULL,NULL),
(X'ca5dc9442909abd43a3140f23e4ec16b','2027-01-10 06:40:04.109','3',1,''),
(X'cab0c1eaeecd6a0483e93fa1379c41c5','2027-01-10 06:40:06.804','11',1,'1'),
(X'cc22e28d9e11ced8172663549d97fd47','2027-01-10 06:40:13.045',NULL,NULL,'12'),
(X'cd9c95979828e13d027ff9e4dd11299a','2027-01-10 06:40:12.760',NULL,NULL,'13'),
(X'ce6099a1b5ec0233b7a97cdf9190e642','2027-01-10 06:40:15.723',NULL,NULL,''),
(X'cf2f3df5bae94a7fe965882a418b19ba','2027-01-10 06:40:15.059',NULL,NULL,'15'),
(X'cf6c3f18f962a6c1969dd417e5501560','2027-01-10 06:40:16.997',NULL,NULL,'17'),
(X'd009cb887ffa50787b4f99ba93f71e8f','2027-01-10 06:40:13.473',NULL,NULL,''),
(X'd062d8f00dba39b288f106f48faa5c0e','2027-01-10 06:40:09.717',NULL,NULL,NULL),
(X'd0a9a244bc8e247a14a26b0c7fb1fb8d','2027-01-10 06:40:05.853','6',1,''),
(X'd0cf9c2779ff4809106b6d87fafe1773','2027-01-10 06:40:12.941',NULL,NULL,'12'),
(X'd21eb8182032ef3d143214520120a931','2027-01-10 06:40:19.325',NULL,NULL,''),
(X'd260b164fd0fbc98878ae870d6e50fc0','2027-01-10 06:40:13.344',NULL,NULL,''),
(X'd32d2cb56a2657ed7aa2e5119e13af41','2027-01-10 06:40:04.775','6',1,'4'),
(X'd5fb8fc97d922c474758c5f7c98a7541','2027-01-10 06:40:09.908','14',1,''),
(X'd610b1a1cf9225e48b87d3354c31427c','2027-01-10 06:40:08.455',NULL,NULL,''),
(X'd731c2e51248199771ab87ed0568edb1','2027-01-10 06:40:12.183',NULL,NULL,NULL),
(X'd80cd39798529b18b3af646afbe88176','2027-01-10 06:40:06.217','7',1,''),
(X'd82a2b434279794f4e4da7a4e0851d52','2027-01-10 06:40:09.814','30',1,'10'),
(X'db1e53660754607dc5f74ff6b0479a40','2027-01-10 06:40:09.292',NULL,NULL,''),
(X'db9c2aa685a954af25b9c9b8b24a6682','2027-01-10 06:39:59.467',NULL,NULL,''),
(X'dbbc3f84e05597dff768fe936c989d6d','2027-01-10 06:40:12.240',NULL,NULL,NULL),
(X'dc7d97b9b5ccc1068fd65cc6f0f1fa20','2027-01-10 06:40:19.808','38',1,''),
(X'dc963746a85e4160b1f66d5545dfa2d3','2027-01-10 06:40:07.018','12',1,'1'),
(X'dd3a8a49cda4998ba48eb31bc65ba31c','2027-01-10 06:40:15.351',NULL,NULL,''),
(X'ddc6b60b969bf356edbec83151ef5e08','2027-01-10 06:40:09.401',NULL,NULL,NULL),
(X'deb7d732495b3077f5eab673ffee6fea','2027-01-10 06:40:08.821','13',1,''),
(X'dee43f59985758e4a78a12d095833a95','2027-01-10 06:40:19.355',NULL,NULL,NULL),
(X'e14f53e7a60ecc1a3b2dd0b620caeab1','2027-01-10 06:40:08.933','27',1,''),
(X'e1bf4c4a4b672999b6413eeea58eb6db','2027-01-10 06:40:17.029','31',1,''),
(X'e3154c7931650d5adc2c95245beaf8fb','2027-01-10 06:40:10.304',NULL,NULL,'10'),
(X'e4474a106d4a3b14fa42cce8d5fa5af3','2027-01-10 06:40:02.678',NULL,NULL,NULL),
(X'e4d8b3ee5c1c3734ab347ec1419365b3','2027-01-10 06:40:04.821','5',1,''),
(X'e61de5f43df7d4da6d8f39577c9cdaaf','2027-01-10 06:40:13.143',NULL,NULL,'14'),
(X'ea3721749691710f073a6ff5b4e67e2a','2027-01-10 06:40:15.822','30',1,''),
(X'ea5452a4442d9a110369863ca1678f58','2027-01-10 06:40:03.175',NULL,NULL,NULL),
(X'eaf70278335ade6c887b037f41d7757d','2027-01-10 06:40:18.336',NULL,NULL,'18'),
(X'eb4ff2d6366b4c9052fd0f2003eba4f1','2027-01-10 06:40:19.556',NULL,NULL,''),
(X'ec13710bf9c16e600cfb3d83d51fd03a','2027-01-10 06:40:08.085',NULL,NULL,''),
(X'ecd07a43bfeb35d530d8960edebfe3b6','2027-01-10 06:40:32.417',NULL,NULL,''),
(X'effc2a6f2cae2e7094439234c9dc5ab2','2027-01-10 06:40:06.386',NULL,NULL,''),
(X'f12bd6c957c40535ac08ec42b98ffa54','2027-01-10 06:40:18.193',NULL,NULL,'17'),
(X'f20df6fbe6b3b07b013de1e09638482a','2027-01-10 06:40:17.503',NULL,NULL,''),
(X'f41d434532557f24abf1a94df64c6d5d','2027-01-10 06:40:14.553',NULL,NULL,''),
(X'f52a0f444a2a4da278590f270da12b5f','2027-01-10 06:40:12.973','23',1,''),
(X'f59d2aa7d38af9f724ab092e746e2a7d','2027-01-10 06:40:01.701',NULL,NULL,NULL),
(X'f5a5f11957e2860ad73b3a489beeb00d','2027-01-10 06:40:26.377',NULL,NULL,''),
(X'f6313a05467714f098f04a2594fad29f','2027-01-10 06:40:19.663','37',1,''),
(X'f7382d3d612f41a6f4c547d251a4a2bb','2027-01-10 06:40:09.494',NULL,NULL,NULL),
(X'f77a3be8b8701b2c028ad584b9c6ad3e','2027-01-10 06:40:15.760',NULL,NULL,NULL),
(X'f7e261585ab711f50874d43066eafac9','2027-01-10 06:40:09.471',NULL,NULL,''),
(X'fbe08075eb231237483c702ff0948f59','2027-01-10 06:40:29.404',NULL,NULL,''),
(X'fee05572cbed3bc33a20303401d5410a','2027-01-10 06:40:16.845',NULL,NULL,''),
(X'ff85f103e65bdfd06b2252c713888a28','2027-01-10 06:40:29.337',NULL,NULL,'');
CREATE TABLE `worker_attempts` ( `queue_id` int(10) unsigned NOT NULL, `minute_at` datetime(3) NOT NULL, `worker_id` varbinary(400) NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, PRIMARY KEY (`queue_id`,`minute_at`,`worker_id`), KEY `worker_attempts_by_worker` (`worker_id`), KEY `worker_attempts_by_age` (`minute_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO worker_attempts VALUES
(1,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',1,2),
(3,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,1),
(4,'2027-01-10 06:40:00.000',X'7265706169726572',1,0),
(4,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,2),
(6,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,1),
(7,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',1,0),
(8,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,1),
(10,'2027-01-10 06:40:00.000',X'6f7574616765',0,8),
(12,'2027-01-10 06:40:00.000',X'7374657073',2,0),
(14,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,1),
(15,'2027-01-10 06:40:00.000',X'6465706c6f796564',1,1),
(15,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,3),
(17,'2027-01-10 06:40:00.000',X'6372617368696e67',0,2),
(18,'2027-01-10 06:40:00.000',X'76657273696f6e73',1,0),
(18,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',0,1),
(19,'2027-01-10 06:40:00.000',X'77c3b6726b65722d31',1,1);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6372617368696e67',17,'2027-01-10 06:40:18.499',NULL),
(X'637573746f6d657273',16,'2027-01-10 06:40:16.498',NULL),
(X'6465706c6f796564',15,'2027-01-10 06:40:15.497',NULL),
(X'6c696d69746564',7,'2027-01-10 06:40:09.466',NULL),
(X'6f7574616765',10,'2027-01-10 06:40:12.486',NULL),
(X'707573683a766d3a3130313030',11,'2027-01-10 06:40:12.486',NULL),
(X'7265706169726572',4,'2027-01-10 06:40:06.382',NULL),
(X'7374657073',12,'2027-01-10 06:40:13.485',NULL),
(X'76657273696f6e73',18,'2027-01-10 06:40:19.504',NULL),
(X'77c3b6726b65722d31',1,'2027-01-10 06:40:07.462',NULL),
(X'77c3b6726b65722d31',3,'2027-01-10 06:40:04.415',NULL),
(X'77c3b6726b65722d31',4,'2027-01-10 06:40:05.384',NULL),
(X'77c3b6726b65722d31',6,'2027-01-10 06:40:06.382',NULL),
(X'77c3b6726b65722d31',7,'2027-01-10 06:40:09.466',NULL),
(X'77c3b6726b65722d31',8,'2027-01-10 06:40:09.466',NULL),
(X'77c3b6726b65722d31',14,'2027-01-10 06:40:13.485',NULL),
(X'77c3b6726b65722d31',15,'2027-01-10 06:40:15.497',NULL),
(X'77c3b6726b65722d31',18,'2027-01-10 06:40:19.504',NULL),
(X'77c3b6726b65722d31',19,'2027-01-10 06:40:20.512',NULL);
