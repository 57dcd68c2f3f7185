CREATE TABLE `alert_channels` ( `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `settings` text NOT NULL, `url` text NOT NULL, `secret` varchar(255) DEFAULT NULL, `told` mediumtext DEFAULT NULL, `checked_at` datetime(3) DEFAULT NULL, `message_id` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `message` mediumtext DEFAULT NULL, `attempts` int(10) unsigned NOT NULL DEFAULT 0, `retry_at` datetime(3) DEFAULT NULL, `leased_until` datetime(3) DEFAULT NULL, `last_sent_at` datetime(3) DEFAULT NULL, `error` text DEFAULT NULL, `failing_since` datetime(3) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`name`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_channels VALUES
('email','{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"]}','smtp://ops:recorded-password@mail.invalid','whsec_4gbE6zNwn3jB1zHUqWZXmF24o9vGSCAw/MiQMsqZsCc=',NULL,'2026-12-26 22:57:44.541',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('slack','{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://slack.invalid/services/recorded-path','whsec_vYWljjyS3/MLkCmgZxkE1XsrpyOBCBik0IYaZmcWlhk=',NULL,'2026-12-26 22:57:44.541',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('webhook','{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[]}','http://shop.invalid/alerts?token=recorded-query','whsec_4cKcMZe3EWxslfW6W5M1tpMPGtMkKVRWDGuOPs7Hv/k=',NULL,'2026-12-26 22:57:44.541',NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `alert_silences` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_pattern` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `kind` varchar(50) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `ends_at` datetime(3) NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varchar(120) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO alert_silences VALUES
('1','*',NULL,'2026-12-31 02:57:43.029','Grüße 🧵 \'single\' \"double\" \\ \n <b>','key:recorded');
CREATE TABLE `api_keys` ( `id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `name` varchar(100) NOT NULL, `secret_hash` binary(32) NOT NULL, `scopes` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_patterns` text CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `last_used_at` datetime(3) DEFAULT NULL, `previous_secret_hash` binary(32) DEFAULT NULL, `previous_ends_at` datetime(3) DEFAULT NULL, `shares_threads` tinyint(4) NOT NULL DEFAULT 1, PRIMARY KEY (`id`), KEY `api_keys_by_age` (`created_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO api_keys VALUES
('42c9be47fdcd','Workers',X'35ab9a9e7cdfb06fc839eaa84779c6ecf504e28b8501fe078de4270c7e94ed0b','[\"work\"]','[\"orders\"]','2026-12-26 22:57:36.576','2027-02-06 14:57:36.133',NULL,X'7008bb96a0c66888dbcd4778646601f54089a581ec75e7101bbe334f05916041','2026-12-27 22:57:36.671',1),
('recorded','first key',X'74e7e5bb9d22d6db26bf76946d40fff3ea9f0346b884fd0694920fccfad15e33','[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"]','[\"*\"]','2026-12-26 22:57:33.503',NULL,'2026-12-26 22:57:36.563',NULL,NULL,1);
CREATE TABLE `audit_log` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `actor` varbinary(420) NOT NULL, `actor_type` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `actor_id` varchar(32) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `actor_name` varbinary(400) NOT NULL, `action` varchar(40) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `target` varbinary(420) NOT NULL, `queue` varchar(100) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `reason` varchar(500) DEFAULT NULL, `before_state` mediumtext DEFAULT NULL, `after_state` mediumtext DEFAULT NULL, `request_id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `address` varbinary(45) DEFAULT NULL, PRIMARY KEY (`id`), KEY `audit_log_by_time` (`at`), KEY `audit_log_by_actor` (`actor`,`at`), KEY `audit_log_by_action` (`action`,`at`), KEY `audit_log_by_target` (`target`,`at`) ) ENGINE=InnoDB AUTO_INCREMENT=37 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO audit_log VALUES
('1','2026-12-26 22:57:33.506',X'73797374656d','system',NULL,X'73797374656d','operator.create',X'6f70657261746f723a31',NULL,NULL,NULL,'{\"username\":\"admin\",\"role\":\"admin\",\"queues\":[\"*\"]}',NULL,NULL),
('2','2026-12-26 22:57:33.506',X'73797374656d','system',NULL,X'73797374656d','api-key.create',X'6170692d6b65793a7265636f72646564',NULL,NULL,NULL,'{\"name\":\"first key\",\"scopes\":[\"enqueue\",\"work\",\"read\",\"operate\",\"admin\"],\"queues\":[\"*\"]}',NULL,NULL),
('3','2026-12-26 22:57:36.623',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.create',X'6170692d6b65793a343263396265343766646364',NULL,NULL,NULL,'{\"name\":\"Workers\",\"scopes\":[\"work\"],\"queues\":[\"orders\"],\"sharesThreads\":true,\"expiresAt\":\"2027-02-06T14:57:36.133Z\"}','cab86746-340f-43ac-8ccd-fbbd695dcfd0',X'3132372e302e302e31'),
('4','2026-12-26 22:57:36.680',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','api-key.rotate',X'6170692d6b65793a343263396265343766646364',NULL,NULL,NULL,'{\"name\":\"Workers\",\"previousSecretEndsAt\":\"2026-12-27T22:57:36.671Z\"}','70f754a5-db2b-4de5-b36a-2a533755d940',X'3132372e302e302e31'),
('5','2026-12-26 22:57:36.832',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','operator.create',X'6f70657261746f723a32',NULL,NULL,NULL,'{\"username\":\"viewer\",\"role\":\"viewer\",\"queues\":[\"ord*\"],\"enabled\":true}','85e356a5-327d-4de3-9628-f1fa80e634f9',X'3132372e302e302e31'),
('6','2026-12-26 22:57:37.150',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','session.begin',X'73657373696f6e3a616131666461396133376661343063336539653534386431',NULL,NULL,NULL,NULL,'b8080cec-6e10-4401-9f52-520969985636',X'3132372e302e302e31'),
('7','2026-12-26 22:57:37.455',X'6f70657261746f723a766965776572','operator',NULL,X'766965776572','session.refuse',X'73657373696f6e',NULL,NULL,NULL,NULL,'80575778-10f0-43c1-b98d-73f17da4bcd7',X'3132372e302e302e31'),
('8','2026-12-26 22:57:37.819',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7264657273','orders',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','860db468-6c53-4247-81cf-7b30fa22d1e7',X'3132372e302e302e31'),
('9','2026-12-26 22:57:37.857',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7061726b6564','parked',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"queue\",\"description\":\"\"}','1031db9b-6148-4155-a8ad-9192a0b7f01a',X'3132372e302e302e31'),
('10','2026-12-26 22:57:37.916',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a666f7277617264696e67','forwarding',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2247ee9c-8723-4f14-b4ae-b2f7c0eb97ec',X'3132372e302e302e31'),
('11','2026-12-26 22:57:37.952',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a72657061697273','repairs',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','9b52cb24-d740-4664-acea-dc22c3473de4',X'3132372e302e302e31'),
('12','2026-12-26 22:57:38.001',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c617374','last',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','de71f10e-6cf6-4fe5-8140-368b0fb338ec',X'3132372e302e302e31'),
('13','2026-12-26 22:57:38.524',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.pause',X'71756575653a7061726b6564','parked','Grüße 🧵 \'single\' \"double\" \\ \n <b>','{\"paused\":false,\"reason\":null}','{\"paused\":true,\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','e9fd2038-44c8-4a71-983d-28894171b14a',X'3132372e302e302e31'),
('14','2026-12-26 22:57:38.783',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'6f7065726174696f6e3a31','repairs','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"action\":\"restart\",\"filter\":{\"queue\":\"repairs\"},\"total\":2,\"ratePerSecond\":null,\"canary\":null}','84c9ca63-e726-4e59-a2fd-380e174a8b36',X'3132372e302e302e31'),
('15','2026-12-26 22:57:39.225',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task-group.update',X'646561642d7461736b2d67726f75703a38383163326436396138386465346439','orders',NULL,'{\"status\":\"open\",\"note\":null}','{\"status\":\"resolved\",\"note\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','619df2e2-e360-417d-a7f4-51ba3d5fa5ba',X'3132372e302e302e31'),
('16','2026-12-26 22:57:39.853',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','task.cancel',X'6f7065726174696f6e3a32','orders',NULL,NULL,'{\"action\":\"cancel\",\"filter\":{\"queue\":\"orders\",\"type\":\"obsolete\"},\"total\":1,\"ratePerSecond\":null,\"canary\":null}','2079986a-a5a4-4e7a-963c-80c858352441',X'3132372e302e302e31'),
('17','2026-12-26 22:57:40.036',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6c696d69746564','limited',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','c4cb93f4-dcba-471e-8987-029e6a84a577',X'3132372e302e302e31'),
('18','2026-12-26 22:57:40.266',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a737472696374','strict',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','26577bef-b773-403e-a9b0-ade135d29a0f',X'3132372e302e302e31'),
('19','2026-12-26 22:57:40.463',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','thread.hold',X'7468726561643a68656c64','strict','Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"reason\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"until\":null,\"heldAt\":\"2026-12-26T22:57:40.450Z\",\"heldBy\":\"key:recorded\"}','7e64bf38-b7cc-45b4-a2d1-04f6554afcfc',X'3132372e302e302e31'),
('20','2026-12-26 22:57:40.483',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.open-breaker',X'71756575653a737472696374','strict','maintenance','{\"state\":\"closed\",\"since\":null}','{\"state\":\"open\",\"since\":\"2026-12-26T22:57:40.483Z\"}','3229a596-0ff4-477d-9142-3c8c2a797bb1',X'3132372e302e302e31'),
('21','2026-12-26 22:57:40.534',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7265706f727473','reports',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ac3892c9-2618-494e-9b53-2e98b419dcc8',X'3132372e302e302e31'),
('22','2026-12-26 22:57:40.627',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a696e74657276616c','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"},\"specs\":[{\"everyMs\":21600000,\"anchor\":\"1970-01-01T00:00:00.000Z\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','d16eee36-8d44-470d-b031-8cff32409598',X'3132372e302e302e31'),
('23','2026-12-26 22:57:40.692',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.put',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"queue\":\"reports\",\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"},\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"paused\":false,\"note\":null}','bc9c9743-dd9e-4431-a847-f0647fd56d6d',X'3132372e302e302e31'),
('24','2026-12-26 22:57:40.780',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','schedule.trigger',X'7363686564756c653a6e696768746c79','reports',NULL,NULL,'{\"dueAt\":\"2026-12-26T22:57:40.767Z\",\"taskId\":\"27\"}','a7f986ea-dae4-4ea9-b1dc-f155a9aa429d',X'3132372e302e302e31'),
('25','2026-12-26 22:57:40.826',X'6f70657261746f723a61646d696e','operator','1',X'61646d696e','view.save',X'766965773a31',NULL,NULL,NULL,'{\"name\":\"Orders\",\"shared\":true}','ffe8f09c-6148-4277-88db-559dbc489a5a',X'3132372e302e302e31'),
('26','2026-12-26 22:57:40.870',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','deploy.create',X'6465706c6f793a31','orders',NULL,NULL,'{\"note\":\"version 7\"}','437ed03a-9d85-4a1a-bf3d-cfd4a71a7517',X'3132372e302e302e31'),
('27','2026-12-26 22:57:40.900',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a6f7574616765','outage',NULL,NULL,'{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":10,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','523439ec-ae51-49e2-8aa2-4e1ec1682020',X'3132372e302e302e31'),
('28','2026-12-26 22:57:42.655',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','dead-task.restart',X'7461736b3a3239','outage',NULL,NULL,'{\"newIds\":[\"31\"],\"tasks\":1,\"ids\":[\"29\"]}','59374e51-f97a-4cab-b427-ba0730f3061b',X'3132372e302e302e31'),
('29','2026-12-26 22:57:42.874',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a707573686564','pushed',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}},\"threadScope\":\"installation\",\"description\":\"\"}','92fb18aa-9c49-4727-823a-9097ebd18191',X'3132372e302e302e31'),
('30','2026-12-26 22:57:42.949',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.rotate-push-secret',X'71756575653a707573686564','pushed',NULL,NULL,NULL,'25418013-7dad-490d-981d-1bf6b9869eca',X'3132372e302e302e31'),
('31','2026-12-26 22:57:43.051',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-silence.create',X'616c6572742d73696c656e63653a31',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,'{\"queue\":\"*\",\"kind\":null,\"until\":\"2026-12-31T02:57:43.029Z\"}','991ca8cc-cecd-4bf3-a5de-5583f7f0d7eb',X'3132372e302e302e31'),
('32','2026-12-26 22:57:43.100',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a776562686f6f6b',NULL,NULL,NULL,'{\"type\":\"webhook\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','d17f01e1-6bfb-49a8-aa3e-4598088d938d',X'3132372e302e302e31'),
('33','2026-12-26 22:57:43.137',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a736c61636b',NULL,NULL,NULL,'{\"type\":\"slack\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":null,\"to\":[],\"url\":\"(hidden)\"}','a71dd4e2-19ab-49da-8f33-98ad6c1cb46e',X'3132372e302e302e31'),
('34','2026-12-26 22:57:43.216',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','alert-channel.put',X'616c6572742d6368616e6e656c3a656d61696c',NULL,NULL,NULL,'{\"type\":\"email\",\"minSeverity\":\"warning\",\"queues\":[\"none-*\"],\"from\":\"a@mail.invalid\",\"to\":[\"b@mail.invalid\"],\"url\":\"(hidden)\"}','83c0a03e-fa0e-4d06-8be1-6a3728a5bad2',X'3132372e302e302e31'),
('35','2026-12-26 22:57:43.249',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a7374657073','steps',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','2a727a52-ede9-411c-ad8b-ddaa91351c67',X'3132372e302e302e31'),
('36','2026-12-26 22:57:43.290',X'6b65793a7265636f72646564','api-key','recorded',X'6669727374206b6579','queue.put',X'71756575653a73756d6d6172696573','summaries',NULL,NULL,'{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"ttlMs\":null,\"onExpiry\":\"die\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"lookahead\":0,\"push\":null,\"threadScope\":\"installation\",\"description\":\"\"}','ee93ec8f-9b63-4200-8d5e-8c55300a3894',X'3132372e302e302e31');
CREATE TABLE `awaited_endings` ( `id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `record` mediumtext NOT NULL, `payload` mediumtext NOT NULL, `result` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `awaited_endings_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO awaited_endings VALUES
('21','2026-12-26 22:58:40.152','{\"id\":\"21\",\"queueId\":6,\"queue\":\"limited\",\"threadKey\":null,\"threadId\":null,\"type\":null,\"state\":\"COMPLETED\",\"phase\":null,\"isReserved\":false,\"isPossiblyRun\":false,\"attempt\":1,\"maxAttempts\":5,\"refundedAttempts\":0,\"scheduledAtMs\":1798325860066,\"eligibleAtMs\":null,\"enqueuedAtMs\":1798325860066,\"endedAtMs\":1798325860129,\"error\":null,\"errorGroup\":null,\"lease\":null,\"completion\":{\"workerId\":\"wörker-1\",\"startedAtMs\":1798325860106,\"expiresAtMs\":1798329460106,\"heardAtMs\":1798325860106,\"progress\":null},\"successorId\":null,\"readyPriority\":5,\"backoff\":null,\"traceparent\":null,\"restartedFrom\":null,\"deadLetter\":null,\"schedule\":null,\"priority\":5,\"limitKey\":null,\"tags\":null,\"followsFrom\":null,\"joinId\":null,\"endedJoin\":null,\"expiresAtMs\":null}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}','7');
CREATE TABLE `breakers` ( `queue_id` int(10) unsigned NOT NULL, `state` text DEFAULT NULL, `turns` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO breakers VALUES
(7,'{\"state\":\"open\",\"sinceMs\":1798325860483,\"probedAtMs\":1798325860483,\"reason\":\"maintenance\"}','2');
CREATE TABLE `change_marks` ( `kind` varchar(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `version` bigint(20) NOT NULL, PRIMARY KEY (`kind`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO change_marks VALUES
('dead-tasks',1,'2'),
('dead-tasks',4,'1'),
('dead-tasks',7,'1'),
('dead-tasks',9,'2'),
('operations',1,'3'),
('operations',4,'3'),
('queues',7,'1'),
('tasks',1,'2'),
('tasks',4,'2'),
('tasks',7,'1');
CREATE TABLE `counters` ( `queue_id` int(10) unsigned NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `waiting` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `touched_at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6), PRIMARY KEY (`queue_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO counters VALUES
(1,144,'10','2','4','1','1','2026-12-26 22:57:39.911282'),
(2,144,'1','0','0','0','0','2026-12-26 22:57:38.486912'),
(3,144,'0','0','0','0','0','2026-12-26 22:57:38.486912'),
(4,144,'2','0','1','0','1','2026-12-26 22:57:39.676956'),
(5,144,'0','0','0','1','0','2026-12-26 22:57:49.969666'),
(6,144,'2','1','0','0','0','2026-12-26 22:57:40.248835'),
(7,144,'2','0','2','1','0','2026-12-26 22:57:40.465744'),
(8,144,'1','0','0','0','0','2026-12-26 22:57:40.780947'),
(9,144,'0','0','0','3','0','2026-12-26 22:57:42.826058'),
(11,144,'2','0','0','0','2','2026-12-26 22:57:43.853579'),
(12,144,'1','0','0','0','0','2026-12-26 22:57:43.600431');
CREATE TABLE `dead_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_group` binary(8) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `dead_tasks_by_queue` (`queue_id`,`died_at`,`id`), KEY `dead_tasks_by_death` (`died_at`,`id`), KEY `dead_tasks_by_thread` (`thread_key`,`died_at`,`id`), KEY `dead_tasks_by_group` (`error_group`,`died_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dead_tasks VALUES
('2',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-26 22:57:38.263','2026-12-26 22:57:38.263','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-26 22:57:38.352','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'881c2d69a88de4d9','2',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('24',7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,1,5,NULL,'2026-12-26 22:57:40.294','2026-12-26 22:57:40.294','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-26 22:57:40.354','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6fc4c26aa3f33c1b','12',NULL,5,NULL,'[\"eu\"]',0,NULL,NULL,NULL,NULL),
('28',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'637265617465',2,2,NULL,'2026-12-26 22:57:42.554','2026-12-26 22:57:40.946','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-26 22:57:42.591',NULL,'down',X'85e87448902721ba','18',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('30',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'73686970',2,2,NULL,'2026-12-26 22:57:41.268','2026-12-26 22:57:41.003','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-26 22:57:41.358',NULL,'down',X'85e87448902721ba','17',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('31',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-26 22:57:42.729','2026-12-26 22:57:42.642','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'29',NULL,'2026-12-26 22:57:42.818',NULL,'down',X'85e87448902721ba','20',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL),
('37',5,X'f9d9d25db101abaeb58068769d09a3c8',X'6c617374',NULL,1,5,NULL,'2026-12-26 22:57:49.903','2026-12-26 22:57:49.903','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,'2026-12-26 22:57:49.955','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'2e3b6d847967e323','23',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL);
CREATE TABLE `dedup_keys` ( `queue_id` int(10) unsigned NOT NULL, `dedup_key` varbinary(400) NOT NULL, `task_id` bigint(20) NOT NULL, `expires_at` datetime(3) NOT NULL, `digest` binary(40) DEFAULT NULL, PRIMARY KEY (`queue_id`,`dedup_key`), KEY `dedup_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO dedup_keys VALUES
(1,X'696e766f6963652d37','18','2026-12-26 23:07:39.729',X'00000000000000123aca4e1b545f6db241d4668e19c91fbb3465d01de7bb860398bf4600d04867a3');
CREATE TABLE `deploys` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `at` datetime(3) NOT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `note` varchar(100) NOT NULL, PRIMARY KEY (`id`), KEY `deploys_by_time` (`at`,`id`,`queue_id`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO deploys VALUES
('1','2026-12-26 22:57:40.850',1,'version 7');
CREATE TABLE `error_group_changes` ( `task_id` bigint(20) NOT NULL, `died_at` datetime(3) NOT NULL, `step` tinyint(4) NOT NULL, `times` smallint(6) NOT NULL, `error_group` binary(8) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, PRIMARY KEY (`task_id`,`died_at`,`step`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_changes VALUES
('37','2026-12-26 22:57:49.955',1,1,X'2e3b6d847967e323',5,X'f9d9d25db101abaeb58068769d09a3c8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>');
CREATE TABLE `error_group_folds` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_folds VALUES
(1);
CREATE TABLE `error_group_hours` ( `error_group` binary(8) NOT NULL, `hour_at` datetime NOT NULL, `deaths` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`hour_at`), KEY `error_group_hours_by_age` (`hour_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_hours VALUES
(X'6fc4c26aa3f33c1b','2026-12-26 22:00:00','1'),
(X'85e87448902721ba','2026-12-26 22:00:00','4'),
(X'881c2d69a88de4d9','2026-12-26 22:00:00','1'),
(X'c2a31f77a8b10133','2026-12-26 22:00:00','2');
CREATE TABLE `error_group_threads` ( `error_group` binary(8) NOT NULL, `thread_key` binary(16) NOT NULL, `dead` bigint(20) NOT NULL, PRIMARY KEY (`error_group`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_group_threads VALUES
(X'6fc4c26aa3f33c1b',X'c9e417c37e9db90f29c3acaccf798d09','1'),
(X'85e87448902721ba',X'f2b6937f4394ff0201fccc94a7f16f7c','3'),
(X'881c2d69a88de4d9',X'a9eb9e67047d4908b767e46925e8377a','1');
CREATE TABLE `error_groups` ( `error_group` binary(8) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `error_type` varchar(200) DEFAULT NULL, `message` varchar(500) NOT NULL, `dead` bigint(20) NOT NULL, `threads` bigint(20) NOT NULL, `first_seen_at` datetime(3) NOT NULL, `last_seen_at` datetime(3) NOT NULL, `sample_task_id` bigint(20) NOT NULL, `resolved_at` datetime(3) DEFAULT NULL, `changed_at` datetime(3) DEFAULT NULL, `note` varchar(500) DEFAULT NULL, PRIMARY KEY (`error_group`), KEY `error_groups_by_size` (`dead`,`last_seen_at`,`error_group`,`queue_id`), KEY `error_groups_by_queue` (`queue_id`,`dead`,`last_seen_at`,`error_group`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO error_groups VALUES
(X'6fc4c26aa3f33c1b',7,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-26 22:57:40.354','2026-12-26 22:57:40.354','24',NULL,NULL,NULL),
(X'85e87448902721ba',9,NULL,'down','3','1','2026-12-26 22:57:41.285','2026-12-26 22:57:42.818','31',NULL,NULL,NULL),
(X'881c2d69a88de4d9',1,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','1','1','2026-12-26 22:57:38.352','2026-12-26 22:57:38.352','2','2026-12-26 22:57:39.221','2026-12-26 22:57:39.221','Grüße 🧵 \'single\' \"double\" \\ \n <b>'),
(X'c2a31f77a8b10133',4,'HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','0','0','2026-12-26 22:57:38.610','2026-12-26 22:57:38.693','6',NULL,NULL,NULL);
CREATE TABLE `expiry_checks` ( `task_id` bigint(20) NOT NULL, `check_at` datetime(3) NOT NULL, PRIMARY KEY (`task_id`), KEY `expiry_checks_by_time` (`check_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO expiry_checks VALUES
('36','2026-12-30 22:57:43.846');
CREATE TABLE `failed_attempts` ( `task_id` bigint(20) NOT NULL, `attempt` smallint(5) unsigned NOT NULL, `token` bigint(20) NOT NULL, `lapsed` tinyint(4) NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `ended_at` datetime(3) NOT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text NOT NULL, `error_stack` text DEFAULT NULL, `queue_id` int(10) unsigned DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, PRIMARY KEY (`task_id`,`attempt`), KEY `failed_attempts_by_thread` (`thread_key`,`ended_at`,`task_id`,`attempt`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO failed_attempts VALUES
('2',1,'2',0,X'77c3b6726b65722d31','2026-12-26 22:57:38.306','2026-12-26 22:57:38.352','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',1,X'a9eb9e67047d4908b767e46925e8377a'),
('3',1,'3',0,X'77c3b6726b65722d31','2026-12-26 22:57:38.446','2026-12-26 22:57:38.465','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',3,X'9866b3a21fef1730f935fb797560d1f2'),
('5',1,'4',0,X'77c3b6726b65722d31','2026-12-26 22:57:38.586','2026-12-26 22:57:38.610','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('6',1,'5',0,X'77c3b6726b65722d31','2026-12-26 22:57:38.672','2026-12-26 22:57:38.693','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',4,X'e53b2772d0ee4295f644db6f8ed919e7'),
('9',1,'7',0,X'77c3b6726b65722d31','2026-12-26 22:57:39.269','2026-12-26 22:57:39.280',NULL,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841'),
('24',1,'12',0,X'77c3b6726b65722d31','2026-12-26 22:57:40.332','2026-12-26 22:57:40.354','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',7,X'c9e417c37e9db90f29c3acaccf798d09'),
('28',1,'13',0,X'6f7574616765','2026-12-26 22:57:41.024','2026-12-26 22:57:41.054',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('28',2,'18',0,X'6f7574616765','2026-12-26 22:57:42.562','2026-12-26 22:57:42.591',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',1,'14',0,X'6f7574616765','2026-12-26 22:57:41.084','2026-12-26 22:57:41.110',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('29',2,'16',0,X'6f7574616765','2026-12-26 22:57:41.260','2026-12-26 22:57:41.285',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',1,'15',0,X'6f7574616765','2026-12-26 22:57:41.144','2026-12-26 22:57:41.168',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('30',2,'17',0,X'6f7574616765','2026-12-26 22:57:41.331','2026-12-26 22:57:41.358',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',1,'19',0,X'6f7574616765','2026-12-26 22:57:42.677','2026-12-26 22:57:42.729',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('31',2,'20',0,X'6f7574616765','2026-12-26 22:57:42.774','2026-12-26 22:57:42.818',NULL,'down',NULL,9,X'f2b6937f4394ff0201fccc94a7f16f7c'),
('37',1,'23',0,X'77c3b6726b65722d31','2026-12-26 22:57:49.930','2026-12-26 22:57:49.955','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>','at charge',5,X'f9d9d25db101abaeb58068769d09a3c8');
CREATE TABLE `finished_tasks` ( `id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `state` tinyint(3) unsigned NOT NULL, `finished_at` datetime(3) NOT NULL, `result` text DEFAULT NULL, `worker_id` varbinary(400) DEFAULT NULL, `started_at` datetime(3) DEFAULT NULL, `settled_token` bigint(20) DEFAULT NULL, `successor_id` bigint(20) DEFAULT NULL, `error_type` varchar(200) DEFAULT NULL, `error_message` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) DEFAULT NULL, `first_token` bigint(20) DEFAULT NULL, `follows_from` bigint(20) DEFAULT NULL, `follow_up_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `finished_tasks_by_end` (`queue_id`,`state`,`finished_at`,`id`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO finished_tasks VALUES
('1',1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'636861726765',1,5,NULL,'2026-12-26 22:57:38.054','2026-12-26 22:57:38.054','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,1,'2026-12-26 22:57:38.194','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',X'77c3b6726b65722d31','2026-12-26 22:57:38.116','1',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('3',3,X'9866b3a21fef1730f935fb797560d1f2',X'666f72776172646564',NULL,1,5,NULL,'2026-12-26 22:57:38.415','2026-12-26 22:57:38.415','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,3,'2026-12-26 22:57:38.465',NULL,X'77c3b6726b65722d31','2026-12-26 22:57:38.446','3','4','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('5',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-26 22:57:38.559','2026-12-26 22:57:38.559','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-26 22:57:38.856',NULL,NULL,NULL,'4','7','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'4',NULL,NULL,NULL,NULL,NULL),
('6',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',1,5,NULL,'2026-12-26 22:57:38.634','2026-12-26 22:57:38.634','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-26 22:57:38.856',NULL,NULL,NULL,'5','8','HTTP_503','The bank answered 503: Grüße 🧵 \'single\' \"double\" \\ \n <b>',NULL,5,NULL,NULL,0,NULL,'5',NULL,NULL,NULL,NULL,NULL),
('7',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'6669727374',1,5,NULL,'2026-12-26 22:57:38.856','2026-12-26 22:57:38.856','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'5',NULL,1,'2026-12-26 22:57:39.102',NULL,X'7265706169726572','2026-12-26 22:57:39.086','6',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('20',1,X'efe829fd8db91a4256e8c6db1e0ad776',X'63616e63656c6c6564',X'6f62736f6c657465',0,5,NULL,'2026-12-26 22:57:39.802','2026-12-26 22:57:39.802','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,4,'2026-12-26 22:57:39.891',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'[\"eu\"]',0,0,NULL,NULL,NULL,NULL,NULL,NULL),
('29',9,X'f2b6937f4394ff0201fccc94a7f16f7c',X'6f7574616765',X'706179',2,2,NULL,'2026-12-26 22:57:41.210','2026-12-26 22:57:40.971','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,2,'2026-12-26 22:57:42.642',NULL,NULL,NULL,'16','31',NULL,'down',NULL,5,NULL,NULL,0,NULL,'14',NULL,NULL,NULL,NULL,NULL),
('32',11,X'a1ce84d46bf301e618519cd087079b9b',X'656e646564',NULL,1,5,NULL,'2026-12-26 22:57:43.354','2026-12-26 22:57:43.354','1',1,NULL,NULL,NULL,1,'2026-12-26 22:57:43.401',NULL,X'7374657073','2026-12-26 22:57:43.371','21',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,NULL,'1',NULL,NULL),
('34',11,X'f5b08d930f25abe96f244b89ce4442a9',X'67726f776e',NULL,1,5,NULL,'2026-12-26 22:57:43.729','2026-12-26 22:57:43.729','1',1,NULL,NULL,NULL,1,'2026-12-26 22:57:43.807',NULL,X'7374657073','2026-12-26 22:57:43.756','22',NULL,NULL,NULL,NULL,5,NULL,NULL,0,NULL,NULL,NULL,'35','2',NULL,NULL);
CREATE TABLE `idempotency_keys` ( `digest` binary(16) NOT NULL, `expires_at` datetime(3) NOT NULL, `result` mediumblob DEFAULT NULL, PRIMARY KEY (`digest`), KEY `idempotency_keys_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO idempotency_keys VALUES
(X'c03688332d2ece4b1d729102db8b4a85','2026-12-27 22:57:39.765',X'62d2d7c2b45ecaf5c3f7282604d6633740de479bf58228bf692a7cef949f27119cc1bda6d492c28c2259598bb817805de472f9065eabb15334fc02c2f394c5a7ece64c915a9c327537bd5081453e2b519a6a40ebe1acbcb9bb73566f7204cc55b23e360c26ade865d58290c763db25ff097a9a7caeb2a7c56ce1b61a88e69b4250c1769639673428fe8acc4ef83a74944579b2b05143b33a28c3f63f5ca74e8614e03e5c71d4cfd28247b0e42572fa90ee6d8f04da28d789b8b293fe7c3b433bfb5cb09561e55766c1375be34fb278c4bc92a536a4f73ad9721384b573d8266a7cd4370000188e7812cb735da990aa8bf2829a9637067d4b289ef8c844727d77cb5b611ddc9bd2d7db6ecb511690d60793f828fcfba0f868cef2');
CREATE TABLE `installation_keys` ( `purpose` varchar(20) NOT NULL, `secret` binary(32) NOT NULL, PRIMARY KEY (`purpose`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO installation_keys VALUES
('cursor',X'cfab0a254f3d1e5bdec5b0c87d3477d8ed7423d3b77529a9225927cd41adff18');
CREATE TABLE `join_counts` ( `join_id` bigint(20) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `live` bigint(20) NOT NULL, `completed` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `removed` bigint(20) NOT NULL, `in_dlq` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_counts VALUES
('2',144,'1','1','0','0','0');
CREATE TABLE `join_tasks` ( `join_id` bigint(20) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`join_id`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO join_tasks VALUES
('1','32'),
('2','34'),
('2','35');
CREATE TABLE `joins` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `queue_id` int(10) unsigned NOT NULL, `name` varbinary(400) DEFAULT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL, `wait_for_dead` tinyint(4) NOT NULL, `final_queue_id` int(10) unsigned NOT NULL, `final_task` text NOT NULL, `final_payload` mediumtext NOT NULL, `returns_count` bigint(20) unsigned NOT NULL DEFAULT 0, `created_at` datetime(3) NOT NULL, `closed_at` datetime(3) DEFAULT NULL, `task_id` bigint(20) DEFAULT NULL, `counts` varchar(200) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, PRIMARY KEY (`id`), KEY `joins_by_state` (`state`,`id`), KEY `joins_by_end` (`queue_id`,`closed_at`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO joins VALUES
('1',11,X'656e646564','closed',1,12,'{\"type\":\"ended\"}','','0','2026-12-26 22:57:43.353','2026-12-26 22:57:43.600','33','{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}'),
('2',11,X'67726f776e','open',1,12,'{\"type\":\"grown\"}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}','0','2026-12-26 22:57:43.725',NULL,NULL,NULL);
CREATE TABLE `known_addresses` ( `subject` binary(32) NOT NULL, `seen_at` datetime(3) NOT NULL, PRIMARY KEY (`subject`), KEY `known_addresses_by_age` (`seen_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO known_addresses VALUES
(X'7512ada9b80727f4d793ba19d14ec875ed166b7e5c5eadae78cb0929314c33b0','2026-12-26 22:57:37.120');
CREATE TABLE `lanes` ( `queue_id` int(10) unsigned NOT NULL, `lane` varbinary(255) NOT NULL, `ready_priority` tinyint(3) unsigned NOT NULL, `ready_at` datetime(3) NOT NULL, `id` bigint(20) NOT NULL, PRIMARY KEY (`queue_id`,`lane`), KEY `lanes_by_position` (`queue_id`,`ready_priority`,`ready_at`,`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO lanes VALUES
(6,X'74656e616e742d31',5,'2026-12-26 22:57:40.235','23');
CREATE TABLE `leases` ( `slot` binary(16) NOT NULL, `token` bigint(20) NOT NULL AUTO_INCREMENT, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `worker_id` varbinary(400) NOT NULL, `started_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `progress` text DEFAULT NULL, `heard_at` datetime(3) DEFAULT NULL, `limit_key` varbinary(255) DEFAULT NULL, `timeout_ms` int(10) unsigned DEFAULT NULL, `dequeue_digest` binary(8) DEFAULT NULL, `reserved_ids` text CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL, `reserved_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`slot`), KEY `leases_by_token` (`token`), KEY `leases_by_expiry` (`expires_at`), KEY `leases_by_queue` (`queue_id`,`limit_key`) ) ENGINE=InnoDB AUTO_INCREMENT=24 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO leases VALUES
(X'0000000000000000000000000000000b','9','11',1,X'77c3b6726b65722d31','2026-12-26 22:57:39.521','2026-12-26 23:57:39.521',NULL,NULL,NULL,3600000,NULL,NULL,NULL),
(X'00000000000000000000000000000016','11','22',6,X'77c3b6726b65722d31','2026-12-26 22:57:40.217','2026-12-26 23:57:40.217',NULL,NULL,X'74656e616e742d31',3600000,NULL,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a','8','10',1,X'77c3b6726b65722d31','2026-12-26 22:57:39.351','2026-12-26 23:57:39.390','{\"done\":0.5}','2026-12-26 22:57:39.393',NULL,3600000,NULL,NULL,NULL);
CREATE TABLE `migration_lock` ( `id` tinyint(4) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO migration_lock VALUES
(1);
CREATE TABLE `migrations` ( `id` int(11) NOT NULL AUTO_INCREMENT, `timestamp` bigint(20) NOT NULL, `name` varchar(255) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
(47,'1764786000000','CreateExpiryChecks1764786000000');
CREATE TABLE `operation_counts` ( `operation_id` bigint(20) NOT NULL, `kind` tinyint(3) unsigned NOT NULL, `error_group` binary(8) NOT NULL, `slot` smallint(5) unsigned NOT NULL, `count` int(10) unsigned NOT NULL, `sample_id` bigint(20) NOT NULL, PRIMARY KEY (`operation_id`,`kind`,`error_group`,`slot`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_counts VALUES
('1',1,X'0000000000000000',144,1,'7');
CREATE TABLE `operation_creations` ( `id` tinyint(4) NOT NULL, `count` bigint(20) unsigned NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO operation_creations VALUES
(1,'2');
CREATE TABLE `operation_queues` ( `operation_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, PRIMARY KEY (`operation_id`,`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_queues VALUES
('1',4,'repairs'),
('2',1,'orders');
CREATE TABLE `operation_tasks` ( `operation_id` bigint(20) NOT NULL, `place` int(10) unsigned NOT NULL, `task_id` bigint(20) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_id` varbinary(255) DEFAULT NULL, `died_at` datetime(3) NOT NULL, `error_group` binary(8) DEFAULT NULL, `outcome` tinyint(3) unsigned NOT NULL, `code` tinyint(3) unsigned DEFAULT NULL, `new_id` bigint(20) DEFAULT NULL, `new_group` binary(8) DEFAULT NULL, `thread_key` binary(16) DEFAULT NULL, `previous` text DEFAULT NULL, PRIMARY KEY (`operation_id`,`place`), KEY `operation_tasks_by_outcome` (`operation_id`,`outcome`,`place`), KEY `operation_tasks_by_task` (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operation_tasks VALUES
('1',1,'5',4,X'7265706169726564','2026-12-26 22:57:38.610',X'c2a31f77a8b10133',3,NULL,'7',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('1',2,'6',4,X'7265706169726564','2026-12-26 22:57:38.693',X'c2a31f77a8b10133',2,NULL,'8',NULL,X'e53b2772d0ee4295f644db6f8ed919e7',NULL),
('2',1,'20',1,X'63616e63656c6c6564','2026-12-26 22:57:39.802',NULL,9,NULL,NULL,NULL,X'efe829fd8db91a4256e8c6db1e0ad776',NULL);
CREATE TABLE `operations` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `action` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `attention` tinyint(3) unsigned NOT NULL, `filter` text NOT NULL, `reason` varchar(500) DEFAULT NULL, `created_by` varbinary(400) NOT NULL, `rate_per_second` int(10) unsigned DEFAULT NULL, `canary` int(10) unsigned DEFAULT NULL, `is_past_canary` tinyint(4) NOT NULL, `undo_state` varchar(10) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `undo_place` int(10) unsigned DEFAULT NULL, `total` int(10) unsigned NOT NULL, `done` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `undone` int(10) unsigned NOT NULL, `paced_until_us` bigint(20) NOT NULL, `last_restart_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `finished_at` datetime(3) DEFAULT NULL, `verified_at` datetime(3) DEFAULT NULL, `parameters` text DEFAULT NULL, PRIMARY KEY (`id`), KEY `operations_by_attention` (`attention`,`id`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operations VALUES
('1','restart','completed',1,'{\"queue\":\"repairs\"}','Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,2,2,0,0,'0','2026-12-26 22:57:38.856','2026-12-26 22:57:38.756','2026-12-26 22:57:38.988',NULL,'{}'),
('2','cancel','completed',0,'{\"queue\":\"orders\",\"type\":\"obsolete\"}',NULL,X'6b65793a7265636f72646564',NULL,NULL,0,NULL,NULL,1,1,0,0,'0',NULL,'2026-12-26 22:57:39.838','2026-12-26 22:57:39.979','2026-12-26 22:57:39.979','{}');
CREATE TABLE `operators` ( `username` varbinary(400) NOT NULL, `password_hash` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `role` varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `created_at` datetime(3) NOT NULL, `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `queue_patterns` varchar(6000) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '["*"]', `enabled` tinyint(4) NOT NULL DEFAULT 1, `issuer` varbinary(255) DEFAULT NULL, `subject` varbinary(255) DEFAULT NULL, `last_signed_in_at` datetime(3) DEFAULT NULL, `password_changed_at` datetime(3) DEFAULT NULL, PRIMARY KEY (`username`), UNIQUE KEY `operators_by_id` (`id`), UNIQUE KEY `operators_by_subject` (`issuer`,`subject`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO operators VALUES
(X'61646d696e','$argon2id$v=19$m=19456,t=2,p=1$svTqIfF//Vfs0VV9T8MxHQ$pF7jtgTuRFyLorfXyvfGm7SJJ7EPwH/YOxtAOGwBXJs','admin','2026-12-26 22:57:33.484',1,'[\"*\"]',1,NULL,NULL,'2026-12-26 22:57:37.145',NULL),
(X'766965776572','$argon2id$v=19$m=19456,t=2,p=1$Y8vRiSI+RLCXfajwgQYjQw$eRm3QPUc5+OncxO+SlsReKhCAGdyU6M/CPhl+eSZDQI','viewer','2026-12-26 22:57:36.816',2,'[\"ord*\"]',1,NULL,NULL,NULL,NULL);
CREATE TABLE `provider_sign_ins` ( `token_hash` binary(32) NOT NULL, `state` varchar(100) NOT NULL, `nonce` varchar(100) NOT NULL, `verifier` varchar(100) NOT NULL, `return_to` varbinary(8000) NOT NULL, `expires_at` datetime(3) NOT NULL, PRIMARY KEY (`token_hash`), KEY `provider_sign_ins_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin;
INSERT INTO provider_sign_ins VALUES
(X'3b6ba827e04f629e33fe6430ed3b76fa8f57378353e9619b3b504441a94e25d3','kxhkkU155yL9M69v0Xufvtbn6DwB3YVo_uZETHRlkHs','IknN-KS4y5MubNbphaBS7eWkVOJaOuKOssu9DE3_WI8','ZpGPLtG041le56vGToFsdBvLBSqljvb9xUV9dBrAhxI',X'2f717565756573','2026-12-26 23:07:37.720');
CREATE TABLE `push_targets` ( `queue_id` int(10) unsigned NOT NULL, `url` text NOT NULL, `headers` mediumtext NOT NULL, `secret` varchar(255) DEFAULT NULL, `previous_secret` varchar(255) DEFAULT NULL, `previous_until` datetime(3) DEFAULT NULL, `refusal` text DEFAULT NULL, `refused_since` datetime(3) DEFAULT NULL, `refused_at` datetime(3) DEFAULT NULL, `short_ids_until` datetime(3) DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO push_targets VALUES
(10,'http://shop.invalid/tasks?token=recorded-query','{\"authorization\":\"Bearer recorded-token\"}','whsec_8ZoCJO9Fm6XMiRxEg0fOb/OIPslFGVxaV4WkqvZZsfo=','whsec_fUwgGokwT8JeFGR47xQqYSdZHDaSG4l4muk7MYRs8dk=','2026-12-27 22:57:42.931',NULL,NULL,NULL,NULL);
CREATE TABLE `queues` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `configuration` text NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `pause_reason` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, `paused_at` datetime(3) DEFAULT NULL, `had_limits` tinyint(4) NOT NULL DEFAULT 0, PRIMARY KEY (`id`), UNIQUE KEY `queues_by_name` (`name`) ) ENGINE=InnoDB AUTO_INCREMENT=13 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO queues VALUES
(1,'orders','{\"maxAttempts\":5,\"backoff\":{\"type\":\"fixed\",\"initialMs\":3600000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',0,NULL,1,'2026-12-26 22:57:37.807','2026-12-26 22:57:37.807',NULL,0),
(2,'parked','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"fair\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"queue\",\"description\":\"\"}',1,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',1,'2026-12-26 22:57:37.855','2026-12-26 22:57:38.521','2026-12-26 22:57:38.521',0),
(3,'forwarding','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"forward\",\"queue\":\"parked\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:37.911','2026-12-26 22:57:37.911',NULL,0),
(4,'repairs','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:37.950','2026-12-26 22:57:37.950',NULL,0),
(5,'last','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:37.992','2026-12-26 22:57:37.992',NULL,0),
(6,'limited','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":0,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{\"rate\":{\"tasks\":100,\"perMs\":86400000,\"burst\":100},\"perKey\":{\"maxInProgress\":1}},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:40.035','2026-12-26 22:57:40.035',NULL,1),
(7,'strict','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"block\",\"onDeath\":\"hold\",\"limits\":{},\"breaker\":{\"minAttempts\":20,\"failureRatio\":0.5,\"windowMs\":10000,\"probeEveryMs\":5000,\"rampMs\":0,\"refundAttempts\":true,\"errorTypes\":[]},\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:40.262','2026-12-26 22:57:40.262',NULL,1),
(8,'reports','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:40.530','2026-12-26 22:57:40.530',NULL,0),
(9,'outage','{\"maxAttempts\":2,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\",\"lookahead\":10}',0,NULL,1,'2026-12-26 22:57:40.893','2026-12-26 22:57:40.893',NULL,0),
(10,'pushed','{\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"threadScope\":\"installation\",\"description\":\"\",\"push\":{\"url\":\"http://shop.invalid/tasks?(hidden)\",\"timeoutMs\":30000,\"graceMs\":5000,\"concurrency\":10,\"headers\":{\"authorization\":\"(hidden)\"}}}',0,NULL,2,'2026-12-26 22:57:42.861','2026-12-26 22:57:42.932',NULL,0),
(11,'steps','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:43.242','2026-12-26 22:57:43.242',NULL,0),
(12,'summaries','{\"maxAttempts\":5,\"backoff\":{\"type\":\"exponential\",\"initialMs\":1000,\"factor\":2,\"jitter\":0,\"maxMs\":3600000},\"keepaliveTimeoutMs\":3600000,\"maxRunMs\":0,\"deadLetter\":{\"mode\":\"retain\"},\"retention\":{\"completedMs\":86400000,\"deadMs\":2592000000},\"dedupWindowMs\":600000,\"ordering\":\"scheduled\",\"retryOrder\":\"compete\",\"onDeath\":\"advance\",\"limits\":{},\"breaker\":null,\"inheritPriority\":false,\"threadScope\":\"installation\",\"description\":\"\"}',0,NULL,1,'2026-12-26 22:57:43.286','2026-12-26 22:57:43.286',NULL,0);
CREATE TABLE `rate_buckets` ( `queue_id` int(10) unsigned NOT NULL, `limit_key` varbinary(255) NOT NULL, `missing_tokens` double NOT NULL, `counted_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `claims` bigint(20) unsigned NOT NULL DEFAULT 0, PRIMARY KEY (`queue_id`,`limit_key`), KEY `rate_buckets_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO rate_buckets VALUES
(6,X'',1.9998715277777777,'2026-12-26 22:57:40.217',NULL,'1'),
(7,X'',0,'2026-12-26 22:57:40.326',NULL,'0');
CREATE TABLE `recent_attempts` ( `queue_id` int(10) unsigned NOT NULL, `last_completed_at` datetime(3) DEFAULT NULL, `failures` text DEFAULT NULL, `responses` text DEFAULT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO recent_attempts VALUES
(1,'2026-12-26 22:57:38.194','{\"streak\":{\"count\":2,\"sinceMs\":1798325858352},\"latest\":[{\"taskId\":\"9\",\"atMs\":1798325859280},{\"taskId\":\"2\",\"atMs\":1798325858352}],\"errors\":[{\"taskId\":\"9\",\"atMs\":1798325859280,\"key\":\"9e3ef5d21c88e484\",\"count\":1,\"firstAtMs\":1798325859280,\"type\":null,\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"},{\"taskId\":\"2\",\"atMs\":1798325858352,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798325858352,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]'),
(3,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798325858465},\"latest\":[{\"taskId\":\"3\",\"atMs\":1798325858465}],\"errors\":[{\"taskId\":\"3\",\"atMs\":1798325858465,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798325858465,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":{\"taskId\":\"3\",\"atMs\":1798325858465,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}}','[]'),
(4,'2026-12-26 22:57:39.102','{\"streak\":null,\"latest\":[{\"taskId\":\"6\",\"atMs\":1798325858693},{\"taskId\":\"5\",\"atMs\":1798325858610}],\"errors\":[{\"taskId\":\"6\",\"atMs\":1798325858693,\"key\":\"fc4dfc4622d3456f\",\"count\":2,\"firstAtMs\":1798325858610,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]'),
(6,'2026-12-26 22:57:40.129',NULL,NULL),
(7,NULL,'{\"streak\":{\"count\":1,\"sinceMs\":1798325860354},\"latest\":[{\"taskId\":\"24\",\"atMs\":1798325860354}],\"errors\":[{\"taskId\":\"24\",\"atMs\":1798325860354,\"key\":\"fc4dfc4622d3456f\",\"count\":1,\"firstAtMs\":1798325860354,\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ <b>\"}],\"unkeptDeath\":null}','[]'),
(9,NULL,'{\"streak\":{\"count\":8,\"sinceMs\":1798325861054},\"latest\":[{\"taskId\":\"31\",\"atMs\":1798325862818},{\"taskId\":\"31\",\"atMs\":1798325862729},{\"taskId\":\"28\",\"atMs\":1798325862591},{\"taskId\":\"30\",\"atMs\":1798325861358},{\"taskId\":\"29\",\"atMs\":1798325861285},{\"taskId\":\"30\",\"atMs\":1798325861168},{\"taskId\":\"29\",\"atMs\":1798325861110},{\"taskId\":\"28\",\"atMs\":1798325861054}],\"errors\":[{\"taskId\":\"31\",\"atMs\":1798325862818,\"key\":\"9e0de4683b7f9b21\",\"count\":8,\"firstAtMs\":1798325861054,\"type\":null,\"message\":\"down\"}],\"unkeptDeath\":null}','[]'),
(11,'2026-12-26 22:57:43.807',NULL,NULL);
CREATE TABLE `saved_views` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `operator_id` int(10) unsigned NOT NULL, `name` varbinary(400) NOT NULL, `filter` varchar(1000) NOT NULL, `shared` tinyint(4) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `saved_views_by_operator` (`operator_id`,`name`), KEY `saved_views_by_sharing` (`shared`) ) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO saved_views VALUES
('1',1,X'4f7264657273','queue:orders',1);
CREATE TABLE `schedule_runs` ( `schedule_id` int(10) unsigned NOT NULL, `due_at` datetime(3) NOT NULL, `number` bigint(20) unsigned NOT NULL, `outcome` tinyint(4) NOT NULL, `task_id` bigint(20) DEFAULT NULL, PRIMARY KEY (`schedule_id`,`due_at`), UNIQUE KEY `schedule_runs_by_number` (`schedule_id`,`number`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedule_runs VALUES
(2,'2026-12-26 22:57:40.767','1',1,'27');
CREATE TABLE `schedules` ( `id` int(10) unsigned NOT NULL AUTO_INCREMENT, `name` varchar(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL, `queue_id` int(10) unsigned NOT NULL, `configuration` text NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `paused` tinyint(4) NOT NULL DEFAULT 0, `note` varchar(500) DEFAULT NULL, `version` int(10) unsigned NOT NULL DEFAULT 1, `tick_at` datetime(3) DEFAULT NULL, `run_at` datetime(3) DEFAULT NULL, `runs` bigint(20) unsigned NOT NULL DEFAULT 0, `last_task_id` bigint(20) DEFAULT NULL, `previous_task_id` bigint(20) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `updated_at` datetime(3) NOT NULL, PRIMARY KEY (`id`), UNIQUE KEY `schedules_by_name` (`name`), KEY `schedules_by_run` (`run_at`,`id`), KEY `schedules_by_queue` (`queue_id`,`name`) ) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schedules VALUES
(1,'interval',8,'{\"specs\":[{\"everyMs\":21600000,\"anchor\":0}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"interval\",\"threadId\":\"interval\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-27 00:00:00.000','2026-12-27 00:00:00.000','0',NULL,NULL,'2026-12-26 22:57:40.626','2026-12-26 22:57:40.626'),
(2,'nightly',8,'{\"specs\":[{\"cron\":\"30 2 * * *\",\"timeZone\":\"Europe/Berlin\"}],\"startAt\":null,\"endAt\":null,\"jitterMs\":0,\"overlap\":\"queue\",\"catchUp\":\"all\",\"catchUpWindowMs\":172800000,\"task\":{\"type\":\"nightly\",\"threadId\":\"nightly\"}}','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,0,NULL,1,'2026-12-27 01:30:00.000','2026-12-27 01:30:00.000','1','27',NULL,'2026-12-26 22:57:40.687','2026-12-26 22:57:40.687');
CREATE TABLE `schema_floor` ( `id` tinyint(4) NOT NULL, `floor` bigint(20) NOT NULL, PRIMARY KEY (`id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO schema_floor VALUES
(1,'1764786000000');
CREATE TABLE `sessions` ( `token_hash` binary(32) NOT NULL, `username` varbinary(400) NOT NULL, `created_at` datetime(3) NOT NULL, `last_used_at` datetime(3) NOT NULL, `expires_at` datetime(3) NOT NULL, `address` varbinary(45) DEFAULT NULL, `user_agent` varbinary(400) DEFAULT NULL, `id_token` blob DEFAULT NULL, PRIMARY KEY (`token_hash`), KEY `sessions_by_expiry` (`expires_at`), KEY `sessions_by_operator` (`username`,`created_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sessions VALUES
(X'aa1fda9a37fa40c3e9e548d1b790cbffe5d4a2b0c4aecdbb8422b2480aa8c02e',X'61646d696e','2026-12-26 22:57:37.149','2026-12-26 22:57:37.149','2026-12-27 22:57:37.149',X'3132372e302e302e31',NULL,NULL);
CREATE TABLE `sign_in_attempts` ( `subject` binary(32) NOT NULL, `began_at` datetime(3) NOT NULL, `attempts` int(10) unsigned NOT NULL, PRIMARY KEY (`subject`), KEY `sign_in_attempts_by_age` (`began_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO sign_in_attempts VALUES
(X'083ae6e52714705f2af4a60a3c1e880aec71543cd2136cb968567a7a1b00f8e5','2026-12-26 22:57:37.472',1),
(X'5c271028813a515e5c9b100f5a07134f3019de5e58845f1f04871dbee29f9858','2026-12-26 22:57:36.855',0),
(X'91919c22024d9bcd8d75c4343699407a9a37061ffe594fa3257040c259705a81','2026-12-26 22:57:37.305',1),
(X'a2997f844a5739339ce984218cc1ee75489e6869d733f3102442ed9c1f6bf515','2026-12-26 22:57:37.305',1),
(X'b5a3dd9dc948bc986bc3a40013a1d6d34f043ff82dbb2cd2be57fe5f5e926cb2','2026-12-26 22:57:36.855',1);
CREATE TABLE `slow_queues` ( `queue_id` int(10) unsigned NOT NULL, `slow_since` datetime(3) NOT NULL, `seen_at` datetime(3) NOT NULL, `read_ms` double NOT NULL, PRIMARY KEY (`queue_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO slow_queues VALUES
(1,'2026-12-26 20:57:50.333','2026-12-26 21:57:50.333',20);
CREATE TABLE `statistics` ( `queue_id` int(10) unsigned NOT NULL, `width_s` smallint(5) unsigned NOT NULL, `bucket_at` datetime NOT NULL, `enqueued` int(10) unsigned NOT NULL, `completed` int(10) unsigned NOT NULL, `failed` int(10) unsigned NOT NULL, `died` int(10) unsigned NOT NULL, `depth` bigint(20) NOT NULL, `in_progress` bigint(20) NOT NULL, `dead` bigint(20) NOT NULL, `wait_0` int(10) unsigned NOT NULL, `wait_1` int(10) unsigned NOT NULL, `wait_2` int(10) unsigned NOT NULL, `wait_3` int(10) unsigned NOT NULL, `wait_4` int(10) unsigned NOT NULL, `wait_5` int(10) unsigned NOT NULL, `wait_6` int(10) unsigned NOT NULL, `wait_7` int(10) unsigned NOT NULL, `wait_8` int(10) unsigned NOT NULL, `wait_9` int(10) unsigned NOT NULL, `wait_10` int(10) unsigned NOT NULL, `wait_11` int(10) unsigned NOT NULL, `wait_12` int(10) unsigned NOT NULL, `wait_13` int(10) unsigned NOT NULL, `wait_14` int(10) unsigned NOT NULL, `wait_15` int(10) unsigned NOT NULL, `run_0` int(10) unsigned NOT NULL, `run_1` int(10) unsigned NOT NULL, `run_2` int(10) unsigned NOT NULL, `run_3` int(10) unsigned NOT NULL, `run_4` int(10) unsigned NOT NULL, `run_5` int(10) unsigned NOT NULL, `run_6` int(10) unsigned NOT NULL, `run_7` int(10) unsigned NOT NULL, `run_8` int(10) unsigned NOT NULL, `run_9` int(10) unsigned NOT NULL, `run_10` int(10) unsigned NOT NULL, `run_11` int(10) unsigned NOT NULL, `run_12` int(10) unsigned NOT NULL, `run_13` int(10) unsigned NOT NULL, `run_14` int(10) unsigned NOT NULL, `run_15` int(10) unsigned NOT NULL, `wait_sketch` text DEFAULT NULL, `run_sketch` text DEFAULT NULL, PRIMARY KEY (`queue_id`,`width_s`,`bucket_at`), KEY `statistics_by_age` (`width_s`,`bucket_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO statistics VALUES
(0,10,'2026-12-26 22:57:30',10,2,5,4,'3','1','1',0,3,4,1,0,0,0,0,0,0,0,0,0,0,0,0,0,5,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'3x27 1x31 1x38 1x43 1x62 1x230','1x11 1x16 1x19 1x21 1x24 1x46 1x78'),
(0,10,'2026-12-26 22:57:40',26,3,9,5,'18','3','5',1,2,9,2,0,0,0,0,0,0,0,0,0,0,0,0,0,9,3,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x17 1x27 1x35 2x40 1x41 1x45 1x50 1x51 1x63 1x78 1x113 1x141','2x23 2x25 2x27 1x29 2x30 1x44 2x52'),
(0,300,'2026-12-26 22:55:00',36,5,14,9,'18','3','5',1,5,13,3,0,0,0,0,0,0,0,0,0,0,0,0,0,14,5,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x17 4x27 1x31 1x35 3x40 2x43 1x45 1x50 1x51 2x63 1x78 1x113 1x141 1x230','1x11 1x16 1x19 1x21 2x23 3x25 2x27 1x29 2x30 2x46 2x52 1x78'),
(1,10,'2026-12-26 22:57:30',4,1,2,1,'1','1','1',0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x26 1x43 1x62','1x11 1x46 1x78'),
(1,10,'2026-12-26 22:57:40',9,0,0,0,'8','2','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x51',''),
(1,300,'2026-12-26 22:55:00',13,1,2,1,'8','2','1',0,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'2x26 1x43 1x51 1x62','1x11 1x46 1x78'),
(2,10,'2026-12-26 22:57:30',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(2,10,'2026-12-26 22:57:40',0,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(2,300,'2026-12-26 22:55:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(3,10,'2026-12-26 22:57:30',1,0,1,1,'0','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x31','1x19'),
(3,300,'2026-12-26 22:55:00',1,0,1,1,'0','0','0',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x31','1x19'),
(4,10,'2026-12-26 22:57:30',4,1,2,2,'1','0','0',0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x27 1x38 1x230','1x16 1x21 1x24'),
(4,10,'2026-12-26 22:57:40',1,0,0,0,'2','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(4,300,'2026-12-26 22:55:00',5,1,2,2,'2','0','0',0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x27 1x38 1x230','1x16 1x21 1x24'),
(6,10,'2026-12-26 22:57:40',3,1,0,0,'1','1','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x40 1x41','1x23'),
(6,300,'2026-12-26 22:55:00',3,1,0,0,'1','1','0',0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x40 1x41','1x23'),
(7,10,'2026-12-26 22:57:40',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x38','1x22'),
(7,300,'2026-12-26 22:55:00',3,0,1,1,'2','0','1',0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x38','1x22'),
(8,10,'2026-12-26 22:57:40',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(8,300,'2026-12-26 22:55:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(9,10,'2026-12-26 22:57:40',4,0,8,4,'0','0','3',1,0,5,2,0,0,0,0,0,0,0,0,0,0,0,0,0,6,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x35 1x45 1x50 1x63 1x78 1x113 1x141','2x25 2x27 1x29 1x30 1x44 1x52'),
(9,300,'2026-12-26 22:55:00',4,0,8,4,'0','0','3',1,0,5,2,0,0,0,0,0,0,0,0,0,0,0,0,0,6,2,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x8 1x35 1x45 1x50 1x63 1x78 1x113 1x141','2x25 2x27 1x29 1x30 1x44 1x52'),
(11,10,'2026-12-26 22:57:40',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x27','1x30 1x51'),
(11,300,'2026-12-26 22:55:00',4,2,0,0,'2','0','0',0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,'1x17 1x27','1x30 1x51'),
(12,10,'2026-12-26 22:57:40',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL),
(12,300,'2026-12-26 22:55:00',1,0,0,0,'1','0','0',0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,NULL,NULL);
CREATE TABLE `task_logs` ( `task_id` bigint(20) NOT NULL, `log` mediumtext NOT NULL, PRIMARY KEY (`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO task_logs VALUES
('10','{\"lines\":[{\"at\":\"2026-12-26T22:57:39.413Z\",\"attempt\":1,\"level\":\"info\",\"message\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}],\"dropped\":0}');
CREATE TABLE `task_tags` ( `tag` varbinary(100) NOT NULL, `task_id` bigint(20) NOT NULL, PRIMARY KEY (`tag`,`task_id`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO task_tags VALUES
(X'6575','19'),
(X'6575','20'),
(X'6575','24'),
(X'6772c3b6c39f65','19');
CREATE TABLE `tasks` ( `id` bigint(20) NOT NULL AUTO_INCREMENT, `ready_at` datetime(3) DEFAULT NULL, `queue_id` int(10) unsigned NOT NULL, `thread_key` binary(16) DEFAULT NULL, `thread_id` varbinary(255) DEFAULT NULL, `type` varbinary(400) DEFAULT NULL, `attempt` smallint(5) unsigned NOT NULL, `max_attempts` smallint(5) unsigned NOT NULL, `backoff` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `scheduled_at` datetime(3) NOT NULL, `enqueued_at` datetime(3) NOT NULL, `payload` mediumtext NOT NULL, `payload_bytes` int(10) unsigned NOT NULL, `traceparent` varchar(55) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `restarted_from` bigint(20) DEFAULT NULL, `dead_letter` text DEFAULT NULL, `schedule` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL, `priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `limit_key` varbinary(255) DEFAULT NULL, `lane` varbinary(255) NOT NULL DEFAULT '', `ready_priority` tinyint(3) unsigned NOT NULL DEFAULT 5, `tags` text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL, `refunded_attempts` smallint(5) unsigned NOT NULL DEFAULT 0, `awaited` tinyint(4) NOT NULL DEFAULT 0, `possibly_run` tinyint(4) NOT NULL DEFAULT 0, `follows_from` bigint(20) DEFAULT NULL, `join_id` bigint(20) DEFAULT NULL, `ended_join` text DEFAULT NULL, `expiry` datetime(3) DEFAULT NULL, PRIMARY KEY (`id`), KEY `tasks_line` (`thread_key`,`scheduled_at`,`id`), KEY `tasks_ready` (`queue_id`,`lane`,`ready_priority`,`ready_at`,`id`,`attempt`) ) ENGINE=InnoDB AUTO_INCREMENT=38 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO tasks VALUES
('4','2026-12-26 22:57:38.465',2,NULL,NULL,NULL,0,5,NULL,'2026-12-26 22:57:38.465','2026-12-26 22:57:38.465','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,'{\"taskId\":\"3\",\"queue\":\"forwarding\",\"threadId\":\"forwarded\",\"attempt\":1,\"diedAt\":\"2026-12-26T22:57:38.465Z\",\"error\":{\"type\":\"HTTP_503\",\"message\":\"The bank answered 503: Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}}',NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('8','2026-12-26 22:57:38.856',4,X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',X'7365636f6e64',0,5,NULL,'2026-12-26 22:57:38.856','2026-12-26 22:57:38.856','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,'6',NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('9','2026-12-26 23:57:39.280',1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,1,3,NULL,'2026-12-26 23:57:39.280','2026-12-26 22:57:39.243','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('10',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',X'73686970',1,5,NULL,'2026-12-26 22:57:39.325','2026-12-26 22:57:39.325','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('11',NULL,1,NULL,NULL,NULL,1,5,NULL,'2026-12-26 22:57:39.470','2026-12-26 22:57:39.470','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('12',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-26 22:57:39.557','2026-12-26 22:57:39.557','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('13',NULL,1,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-26 22:57:39.587','2026-12-26 22:57:39.587','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('14','2026-12-26 22:57:39.632',1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-26 22:57:39.632','2026-12-26 22:57:39.632','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('15',NULL,1,X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',NULL,0,5,'{\"type\":\"exponential\",\"initialMs\":5,\"factor\":2,\"jitter\":0,\"maxMs\":3600000}','2026-12-26 22:57:39.650','2026-12-26 22:57:39.650','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('16',NULL,4,X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',NULL,0,5,NULL,'2026-12-26 22:57:39.667','2026-12-26 22:57:39.667','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('17',NULL,1,X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',NULL,0,5,NULL,'2026-12-27 00:57:39.693','2026-12-26 22:57:39.693','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('18','2026-12-26 22:57:39.729',1,NULL,NULL,NULL,0,5,NULL,'2026-12-26 22:57:39.729','2026-12-26 22:57:39.729','\"once\"',6,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('19','2026-12-26 22:57:39.774',1,NULL,NULL,NULL,0,5,NULL,'2026-12-26 22:57:39.774','2026-12-26 22:57:39.774','\"once\"',6,NULL,NULL,NULL,NULL,2,NULL,X'',2,'[\"eu\",\"größe\"]',0,0,0,NULL,NULL,NULL,NULL),
('22',NULL,6,NULL,NULL,NULL,1,5,NULL,'2026-12-26 22:57:40.176','2026-12-26 22:57:40.176','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('23','2026-12-26 22:57:40.235',6,NULL,NULL,NULL,0,5,NULL,'2026-12-26 22:57:40.235','2026-12-26 22:57:40.235','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,X'74656e616e742d31',X'74656e616e742d31',5,NULL,0,1,0,NULL,NULL,NULL,NULL),
('25',NULL,7,X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',NULL,0,5,NULL,'2026-12-26 22:57:40.384','2026-12-26 22:57:40.384','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('26',NULL,7,X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',NULL,0,5,NULL,'2026-12-26 22:57:40.407','2026-12-26 22:57:40.407','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('27','2026-12-26 22:57:40.773',8,X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',X'6e696768746c79',0,5,NULL,'2026-12-26 22:57:40.773','2026-12-26 22:57:40.773','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,'{\"name\":\"nightly\",\"dueAt\":\"2026-12-26T22:57:40.767Z\"}',5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,NULL),
('33','2026-12-26 22:57:43.587',12,NULL,NULL,X'656e646564',0,5,NULL,'2026-12-26 22:57:43.587','2026-12-26 22:57:43.587','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\"}',53,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,'{\"id\":\"1\",\"name\":\"ended\",\"counts\":{\"live\":0,\"completed\":1,\"dead\":0,\"removed\":0}}',NULL),
('35','2026-12-26 22:57:43.814',11,NULL,NULL,NULL,0,5,NULL,'2026-12-26 22:57:43.814','2026-12-26 22:57:43.814','2',1,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,'34','2',NULL,NULL),
('36','2026-12-26 22:57:43.846',11,X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',NULL,0,5,NULL,'2026-12-26 22:57:43.846','2026-12-26 22:57:43.846','{\"text\":\"Grüße 🧵 \'single\' \\\"double\\\" \\\\ \\n <b>\",\"price\":1.5}',65,NULL,NULL,NULL,NULL,5,NULL,X'',5,NULL,0,0,0,NULL,NULL,NULL,'2026-12-30 22:57:43.846');
CREATE TABLE `thread_holds` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `queue_id` int(10) unsigned NOT NULL, `reason` varchar(500) NOT NULL, `held_by` varbinary(420) NOT NULL, `held_at` datetime(3) NOT NULL, `expires_at` datetime(3) DEFAULT NULL, `dead_task_id` bigint(20) DEFAULT NULL, `error_group` binary(8) DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `thread_holds_by_age` (`held_at`,`thread_key`), KEY `thread_holds_by_queue` (`queue_id`,`held_at`,`dead_task_id`), KEY `thread_holds_by_expiry` (`expires_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO thread_holds VALUES
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,7,'task 24 died: HTTP_503',X'73797374656d','2026-12-26 22:57:40.354',NULL,'24',X'6fc4c26aa3f33c1b'),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,7,'Grüße 🧵 \'single\' \"double\" \\ \n <b>',X'6b65793a7265636f72646564','2026-12-26 22:57:40.450',NULL,NULL,NULL);
CREATE TABLE `threads` ( `thread_key` binary(16) NOT NULL, `thread_id` varbinary(255) NOT NULL, `scope_queue_id` int(10) unsigned NOT NULL, `front_task_id` bigint(20) NOT NULL, `size` int(10) unsigned NOT NULL, `last_arrival_at` datetime(3) DEFAULT NULL, `created_at` datetime(3) NOT NULL, `decisions` bigint(20) unsigned NOT NULL DEFAULT 0, `pinned` tinyint(4) NOT NULL DEFAULT 0, `line_start` datetime(3) DEFAULT NULL, `line_decisions` bigint(20) unsigned DEFAULT NULL, PRIMARY KEY (`thread_key`), KEY `threads_by_id` (`thread_id`,`scope_queue_id`), KEY `threads_by_age` (`created_at`,`thread_key`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO threads VALUES
(X'96db3af23a4e946b375cc138a38b7096',X'4b6f6e746f2fc3bc20f09fa7b5',0,'14',2,'2026-12-26 22:57:39.650','2026-12-26 22:57:39.632','2',0,NULL,NULL),
(X'a0d7e2dab20a7bbc70330045cd13c841',X'72657472696564',0,'9',2,'2026-12-26 22:57:39.243','2026-12-26 22:57:39.243','3',0,NULL,NULL),
(X'a9eb9e67047d4908b767e46925e8377a',X'6163636f756e742d31',0,'10',4,'2026-12-26 22:57:39.667','2026-12-26 22:57:39.324','4',0,NULL,NULL),
(X'c1dd02620649ef04f15f7f128b90ecb6',X'6e696768746c79',0,'27',1,'2026-12-26 22:57:40.773','2026-12-26 22:57:40.773','1',0,NULL,NULL),
(X'c9e417c37e9db90f29c3acaccf798d09',X'6661696c6564',0,'25',1,'2026-12-26 22:57:40.384','2026-12-26 22:57:40.384','1',0,NULL,NULL),
(X'e53b2772d0ee4295f644db6f8ed919e7',X'7265706169726564',0,'8',1,NULL,'2026-12-26 22:57:38.856','1',0,NULL,NULL),
(X'e8c41353cc0de54270a0a19bf730d7c6',X'6578706972696e67',0,'36',1,'2026-12-26 22:57:43.846','2026-12-26 22:57:43.846','1',0,NULL,NULL),
(X'ed546e503f97ad029f32a5e0a4eaf3bb',X'68656c64',0,'26',1,'2026-12-26 22:57:40.407','2026-12-26 22:57:40.407','2',0,NULL,NULL);
CREATE TABLE `transaction_marks` ( `mark` binary(16) NOT NULL, `made_at` datetime(3) NOT NULL, `first_id` bigint(20) unsigned DEFAULT NULL, `id_step` int(10) unsigned DEFAULT NULL, PRIMARY KEY (`mark`), KEY `transaction_marks_by_age` (`made_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO transaction_marks VALUES
(X'024842ff44c241ed4b92c7aa1b972916','2026-12-26 22:57:44.547',NULL,NULL),
(X'02e86cb4c90af8306ef1732583ba1f25','2026-12-26 22:57:42.702','19',1),
(X'0310634f5f5c68cf146d3551766a0e38','2026-12-26 22:57:40.465',NULL,NULL),
(X'06225bd94e99e6b58dc51d0384803105','2026-12-26 22:57:49.514',NULL,NULL),
(X'071bc0f9eafed9d3679d368b318a67de','2026-12-26 22:57:39.656',NULL,NULL),
(X'0a4bbca41a807e3083459b84319951cc','2026-12-26 22:57:49.615',NULL,NULL),
(X'0a9c9e4ed31d006eae394a8d01c9354a','2026-12-26 22:57:44.836',NULL,NULL),
(X'0b8a73539c228ec584d33e9dbd593add','2026-12-26 22:57:44.639',NULL,NULL),
(X'0c90be0ed89fb3f538cc471775c4a95f','2026-12-26 22:57:43.828',NULL,NULL),
(X'0d671d22ab397e05b5cbd605554bd76c','2026-12-26 22:57:44.614',NULL,NULL),
(X'0e3a2d6e906a9ee49f31c94ab58f39b7','2026-12-26 22:57:40.068',NULL,NULL),
(X'0e79986ce248e8af8096c63453980db1','2026-12-26 22:57:39.193',NULL,NULL),
(X'0fcf442c9061434869d33ea2c17f82f0','2026-12-26 22:57:39.676','16',1),
(X'108de9a6a41d82d52a9f20da7f70e326','2026-12-26 22:57:37.315',NULL,NULL),
(X'11411b16bf71e9782aef3776ee8db93a','2026-12-26 22:57:41.209',NULL,NULL),
(X'15738738dda947aeb1cd46499845bcb3','2026-12-26 22:57:42.755',NULL,NULL),
(X'16b46fbfce0a16f89576f98eceb7badb','2026-12-26 22:57:40.695',NULL,NULL),
(X'187c6ed9f0a2e5df30b434aa1711a395','2026-12-26 22:57:49.497',NULL,NULL),
(X'195beff9e9c5bb5827d05efb6e0360ec','2026-12-26 22:57:44.848',NULL,NULL),
(X'19a29eb81b0c986e323481256631c34f','2026-12-26 22:57:44.487',NULL,NULL),
(X'1a51655c1b060e7ef140d57bc57e838a','2026-12-26 22:57:40.946','28',1),
(X'1c32cda4bb84923fb8a47fd8649e59ef','2026-12-26 22:57:42.599',NULL,NULL),
(X'1d488d2ec1c119118db7434c38465690','2026-12-26 22:57:39.491','11',1),
(X'1fd5527d490fe0e0b42153ccfa65966b','2026-12-26 22:57:37.120',NULL,NULL),
(X'2096776ed7b194ba530b3dd2ecb6dbee','2026-12-26 22:57:39.532','9',1),
(X'2143a23efb8c5f5d65cd38c09fb084ff','2026-12-26 22:57:39.613',NULL,NULL),
(X'21c615b3a3764ccabacd776453631545','2026-12-26 22:57:39.813',NULL,NULL),
(X'2644fc558df9e60382d55f872a3e4400','2026-12-26 22:57:49.624',NULL,NULL),
(X'26825a8be582cfe99c407913c4a58532','2026-12-26 22:57:39.638',NULL,NULL),
(X'26988debd592c12d30e0c5a4cc784101','2026-12-26 22:57:43.600',NULL,NULL),
(X'269d78a6a0d891f778ced0f301eabde4','2026-12-26 22:57:37.455',NULL,NULL),
(X'2804feb86abebbea7eb235bd0dedde74','2026-12-26 22:57:39.532',NULL,NULL),
(X'28307ce9db5d1ceb961ee1d3dcd58b70','2026-12-26 22:57:41.311',NULL,NULL),
(X'298df2445f0680dc9b9d747e1f402159','2026-12-26 22:57:49.649',NULL,NULL),
(X'29a2ba311c01619ee5cd3dc7cf4797bb','2026-12-26 22:57:39.699','17',1),
(X'2b8158eac440a55491481bb5de68886f','2026-12-26 22:57:41.118',NULL,NULL),
(X'2d7436b653dc952d6bb66aa0b035cdbf','2026-12-26 22:57:49.905','37',1),
(X'2d7cd03c6964ee93ebb4efe0d630d8bc','2026-12-26 22:57:43.221',NULL,NULL),
(X'2eaefd7d3a259bc1064c45d8dcc8e69d','2026-12-26 22:57:36.604',NULL,NULL),
(X'2f8091900798fcd627db5e4f012fe07e','2026-12-26 22:57:40.826',NULL,NULL),
(X'3065c1012f1df82852c32f324f4f78e4','2026-12-26 22:57:43.853',NULL,NULL),
(X'3129261b97cc6a558ff2c77a1924b606','2026-12-26 22:57:39.131',NULL,NULL),
(X'31b8e7ae906a6b620e4d257f59d82712','2026-12-26 22:57:39.596',NULL,NULL),
(X'342a7f68da7dffee4ad30a5fc5f2080d','2026-12-26 22:57:43.172',NULL,NULL),
(X'353343c21e1f6532de2c84be4931f7b1','2026-12-26 22:57:39.452',NULL,NULL),
(X'366cf2ad7443c4d9cb6daa20e895ce65','2026-12-26 22:57:44.154',NULL,NULL),
(X'3944c7e63c5f01c686cba5c72d05be77','2026-12-26 22:57:42.165',NULL,NULL),
(X'39bccdd2417f49aed5c5cf3138cb8383','2026-12-26 22:57:37.163',NULL,NULL),
(X'3ce9f14eb1ca7ac4aa14659d640c12dc','2026-12-26 22:57:49.634',NULL,NULL),
(X'409e1b7b7512c72356bd6f59734f28e2','2026-12-26 22:57:38.076','1',1),
(X'40bb907ee2271cc52999ff1deaff0e17','2026-12-26 22:57:44.655',NULL,NULL),
(X'417946c8fe05468f61a0f1db77d6c335','2026-12-26 22:57:40.041',NULL,NULL),
(X'425ce5fe3d98cc80dc6aca286afdb268','2026-12-26 22:57:39.245','9',1),
(X'438266169474178dbb84e867185bfeab','2026-12-26 22:57:39.330','10',1),
(X'4516de0fdff72f473402990b27d6a569','2026-12-26 22:57:38.525',NULL,NULL),
(X'4535833740954f9d04c97b5b90323f7f','2026-12-26 22:57:44.564',NULL,NULL),
(X'48082cb8bc1e83d3171f6b86e2ac745b','2026-12-26 22:57:40.870',NULL,NULL),
(X'492df3704ce96fec3bd36c316ddc7e80','2026-12-26 22:57:36.832',NULL,NULL),
(X'49504e55711706dd504f7bd1b0dc531a','2026-12-26 22:57:43.764','22',1),
(X'49676af0b9fdc115f1dca2ed875d34a0','2026-12-26 22:57:38.312','2',1),
(X'4a5d7bc83cac5940ac5f7aa27457f9d9','2026-12-26 22:57:43.217',NULL,NULL),
(X'4af11c7317ec5c2cce6b852f24e711c6','2026-12-26 22:57:40.270',NULL,NULL),
(X'4f7d4001f48f86b0a84fb54418e563d6','2026-12-26 22:57:39.540',NULL,NULL),
(X'5042086d6e9f1d0b38832ea82cd0a719','2026-12-26 22:57:49.472',NULL,NULL),
(X'50f507f8173583d0e6835127bd6848e6','2026-12-26 22:57:44.508',NULL,NULL),
(X'513b4d90e53342f86d643d273077231b','2026-12-26 22:57:49.607',NULL,NULL),
(X'536465fa84c592ba80851f162427fb24','2026-12-26 22:57:41.335','17',1),
(X'56181f038c17f071f6ec26be510194c4','2026-12-26 22:57:38.639','6',1),
(X'574a960cfc0baa12f34eab98e9b71ac3','2026-12-26 22:57:39.854',NULL,NULL),
(X'58a136370a9716be54bf362b0ec6c4df','2026-12-26 22:57:40.486',NULL,NULL),
(X'595f349b0157ac54434fbb77443b2a39','2026-12-26 22:57:38.893',NULL,NULL),
(X'599000d75729a523a8b4b7373b2db94f','2026-12-26 22:57:40.638',NULL,NULL),
(X'5ba3089eb01afb6c9bc54768969f02cf','2026-12-26 22:57:44.493',NULL,NULL),
(X'5ca1cc34d907a0f05c568124a9201baa','2026-12-26 22:57:38.588','4',1),
(X'5e1c12f6de2afa096a45f698e86e99c2','2026-12-26 22:57:41.069',NULL,NULL),
(X'5fb92cb290346a928c6ec925715348a8','2026-12-26 22:57:39.652','15',1),
(X'609facbf6dd790268868be455aac0a07','2026-12-26 22:57:40.333','12',1),
(X'63e2aa661467127c8c6bdbf18d105629','2026-12-26 22:57:41.151','15',1),
(X'665b95dd94f63b81143c19bc63a14bac','2026-12-26 22:57:37.877',NULL,NULL),
(X'67567edebda6d88aedb7f377e4256124','2026-12-26 22:57:49.936','23',1),
(X'6aa311170808a9bd72f33fc7eb3fdc59','2026-12-26 22:57:43.294',NULL,NULL),
(X'6b60bd0be5c9f34fb729806ccbcb17e3','2026-12-26 22:57:39.360','8',1),
(X'6b90aa7aa4fd95f08aa9dae65fff91bf','2026-12-26 22:57:39.563','12',1),
(X'6d4dde82f84061745ce273686ce502d1','2026-12-26 22:57:44.517',NULL,NULL),
(X'6f0ffdf7c6bd87c72fe4a01f5d23775d','2026-12-26 22:57:38.703',NULL,NULL),
(X'70732ddc3c3b0bb1f5846832edc24f8b','2026-12-26 22:57:39.986',NULL,NULL),
(X'71033859fc93a5b90aa295d602a4d3c3','2026-12-26 22:57:41.364',NULL,NULL),
(X'7458e582f2255094ff9a2c854faa6d8f','2026-12-26 22:57:39.634','14',1),
(X'7550c3e0ce6f7c07de7675f57caa1289','2026-12-26 22:57:40.370',NULL,NULL),
(X'7694f2ae608aff340fcda3e96ab02217','2026-12-26 22:57:39.228',NULL,NULL),
(X'788d2deddd7ebee8d5d649bfc652776f','2026-12-26 22:57:44.435',NULL,NULL),
(X'788e6a8c024bd13452e00e3c3a4345d5','2026-12-26 22:57:49.598',NULL,NULL),
(X'792bfc8b76b39578655d28052a6ab02e','2026-12-26 22:57:44.493',NULL,NULL),
(X'79b08d8ddb61f6524635f35d541ea055','2026-12-26 22:57:40.540',NULL,NULL),
(X'7d4d4ae3cdfb024dc47ea026729452dd','2026-12-26 22:57:49.565',NULL,NULL),
(X'7dde9660ca97181fb0c0ea72b95a03c3','2026-12-26 22:57:42.655',NULL,NULL),
(X'7e096a9ce8e46b0ef3f34ba66eb43826','2026-12-26 22:57:37.822',NULL,NULL),
(X'810fc9d4e8b4dc325a33c48102226cfe','2026-12-26 22:57:43.256',NULL,NULL),
(X'82b261191e664caac3301000618ac6cd','2026-12-26 22:57:39.418',NULL,NULL),
(X'82df089f3e603766d167473025aa4a57','2026-12-26 22:57:40.974','29',1),
(X'83e09a9109d04cbf46884ba32217b94b','2026-12-26 22:57:49.531',NULL,NULL),
(X'85ea73635e94f0336b6ef43beb24b7e6','2026-12-26 22:57:49.540',NULL,NULL),
(X'86b33ecf58649327d9b9b1787b5e3511','2026-12-26 22:57:38.136','1',1),
(X'8787f94ef50316db26d488aea4942369','2026-12-26 22:57:40.302',NULL,NULL),
(X'89cbd12b4df6db5bf57d2c81ac74f8a8','2026-12-26 22:57:39.572',NULL,NULL),
(X'8a0200a37ae41c8ebe110c60778bd492','2026-12-26 22:57:49.507',NULL,NULL),
(X'8a4040a667b9b2b4614ed67ab2dda628','2026-12-26 22:57:43.104',NULL,NULL),
(X'8b2fabc6fdd2f1dc773137bd8297ac40','2026-12-26 22:57:43.165',NULL,NULL),
(X'8c5a3f82a86a48d39ccd131d98282568','2026-12-26 22:57:43.378','21',1),
(X'90296f3e73fbeb144bc658579ba2500a','2026-12-26 22:57:38.678','5',1),
(X'907600504c82c2f49628783a098b7dce','2026-12-26 22:57:33.506',NULL,NULL),
(X'91212abe94e845b5623b052571ffb108','2026-12-26 22:57:40.153',NULL,NULL),
(X'91f4db29f38ffc27c03094f7c3d16721','2026-12-26 22:57:49.970',NULL,NULL),
(X'933b2844fffc908c4e4b64ef6b706b76','2026-12-26 22:57:49.501',NULL,NULL),
(X'937bb7b17ef2020184e5a849a943d365','2026-12-26 22:57:44.477',NULL,NULL),
(X'9792a3abd7f97ff6c127d90163bd9096','2026-12-26 22:57:41.094','14',1),
(X'985eefa95aa1db35c0afd937cd176b6c','2026-12-26 22:57:41.031','13',1),
(X'992ef0d551df7c61ab9ac0b3d942a834','2026-12-26 22:57:38.487',NULL,NULL),
(X'9b2e2dc68583dcb65b42840b91f47805','2026-12-26 22:57:41.143',NULL,NULL),
(X'9f4a8ae7f11455a798746b3a7e6164f5','2026-12-26 22:57:39.088','6',1),
(X'a16dc6abedb1333ea2d964ea05b755ae','2026-12-26 22:57:44.579',NULL,NULL),
(X'a1f6673987c9915241aeae2cd7e4f2ca','2026-12-26 22:57:39.512',NULL,NULL),
(X'a384815184391c495d8d7fde7dfdb7d0','2026-12-26 22:57:40.150',NULL,NULL),
(X'a75a5f274a0c3f820f71909c8f314428','2026-12-26 22:57:38.620',NULL,NULL),
(X'a8871c29d2eb4bfef1414bcad76c8142','2026-12-26 22:57:44.534',NULL,NULL),
(X'ac80237c366dcd9b3ddf03a60c649272','2026-12-26 22:57:40.219','11',1),
(X'ae34d2092369ec0603ce972abb16965f','2026-12-26 22:57:38.448','3',1),
(X'b0dbe3017725b401d67707b417f0bcd1','2026-12-26 22:57:40.416','26',1),
(X'b21af986cab3ff1365c2e317cb23baaf','2026-12-26 22:57:38.252',NULL,NULL),
(X'b367bdf92c8dda4024b9d83353e2e4f0','2026-12-26 22:57:49.589',NULL,NULL),
(X'b4ad5a53fd9274257b8c9ea180682718','2026-12-26 22:57:42.563','18',1),
(X'b57bbf83fc4510baeb50e8270df00f20','2026-12-26 22:57:43.360',NULL,NULL),
(X'b5cef327230211b850b2eaab8619f110','2026-12-26 22:57:41.201',NULL,NULL),
(X'b5de1c661dc5a482834f4f8ed896b8e9','2026-12-26 22:57:36.680',NULL,NULL),
(X'b6839f3a34111ea38122cbb68916a311','2026-12-26 22:57:44.818',NULL,NULL),
(X'b7c141c7a75e0a2548794c1ec3c2bf5b','2026-12-26 22:57:38.388',NULL,NULL),
(X'bc60ecb54b77c5e0fd93139cd96cb26b','2026-12-26 22:57:42.879',NULL,NULL),
(X'bde1c233f0334fba04166cc7d7739a9c','2026-12-26 22:57:49.515',NULL,NULL),
(X'bef2c37f75168564f0b4fa1d34fa7fdd','2026-12-26 22:57:38.569','5',1),
(X'bfae724b11ad22f12a08c85351682084','2026-12-26 22:57:36.623',NULL,NULL),
(X'bfe6863dda462b1376024142f2fd2a01','2026-12-26 22:57:41.180',NULL,NULL),
(X'c095a9a34dc3819c13b91369c8d45102','2026-12-26 22:57:39.134',NULL,NULL),
(X'c0c9f66379f8636157e1136257569874','2026-12-26 22:57:40.781',NULL,NULL),
(X'c0fbb214cfeade0790e05de6694a0c00','2026-12-26 22:57:41.390',NULL,NULL),
(X'c11ebed0ac875d674859ddb491681893','2026-12-26 22:57:38.996',NULL,NULL),
(X'c25d55bda9542a558e8b892b285c8d9b','2026-12-26 22:57:42.149',NULL,NULL),
(X'c391b91bfc1ba70ee5f3fe25d305ac79','2026-12-26 22:57:39.652',NULL,NULL),
(X'c5ec088a62d0d5c599219d057bf0e41f','2026-12-26 22:57:43.420',NULL,NULL),
(X'c6f590c09360d7a55a59ff98610b5cab','2026-12-26 22:57:38.277','2',1),
(X'c8195699f548346092a60a46de5f1ea3','2026-12-26 22:57:41.261','16',1),
(X'c992d84fad7f9318c0e3f56af313c97c','2026-12-26 22:57:41.008','30',1),
(X'cae94cc944171dd264494c77b608b6f5','2026-12-26 22:57:39.185',NULL,NULL),
(X'cb9e3d9872944d752ccec48408e43b5c','2026-12-26 22:57:40.178','22',1),
(X'ce5e8dade0626b6282eacc206d155df4','2026-12-26 22:57:40.248',NULL,NULL),
(X'ce9168953fcaeaab987d1cbb7406788f','2026-12-26 22:57:39.785',NULL,NULL),
(X'cf0597aedf45c53a62971d93907d542c','2026-12-26 22:57:38.003',NULL,NULL),
(X'cf130cecf2d35dcb1001f84e1ea0bade','2026-12-26 22:57:39.735',NULL,NULL),
(X'cfd94ec357787a95cd8350d1dbee733c','2026-12-26 22:57:43.051',NULL,NULL),
(X'd3ec09069962b96d75bb8bb40a5b241b','2026-12-26 22:57:39.270','7',1),
(X'd4b67050df7541671bd6f20d29d5c2fc','2026-12-26 22:57:38.795',NULL,NULL),
(X'd4b9016836f9fc9bf03fd6e78bace07b','2026-12-26 22:57:43.739',NULL,NULL),
(X'd5415827d7a07209fb2f652d59155592','2026-12-26 22:57:42.949',NULL,NULL),
(X'd6821dee8f0e0b60ef1578b8fa6438b6','2026-12-26 22:57:49.576',NULL,NULL),
(X'db800a4aebadf5d85b5d48758f0a13ad','2026-12-26 22:57:49.481',NULL,NULL),
(X'dd76810fb6c8448269b2c7c7dbb689e9','2026-12-26 22:57:40.905',NULL,NULL),
(X'dec09449c36a42984ddcac8083b22aa0','2026-12-26 22:57:37.728',NULL,NULL),
(X'e182f43431c53a610e18dd8cdea004f5','2026-12-26 22:57:39.305',NULL,NULL),
(X'e2c7cdca72c4ea2b0ab21ecbb4e590c4','2026-12-26 22:57:37.480',NULL,NULL),
(X'e322a639b0feba58efa8ec26ec750c40','2026-12-26 22:57:40.108','10',1),
(X'e32a4e657aa0ef08e64c9e06f7024905','2026-12-26 22:57:39.557',NULL,NULL),
(X'eacaf0917450b1248ac332e952b7eeb6','2026-12-26 22:57:39.493',NULL,NULL),
(X'eb07dc29c4eea9cadbe2760397c9a1d5','2026-12-26 22:57:36.858',NULL,NULL),
(X'ebca227402f258b4248286a5f1a86fe4','2026-12-26 22:57:37.922',NULL,NULL),
(X'ecbfe1d51b7476d2e90d79c649b60e6d','2026-12-26 22:57:38.418','3',1),
(X'ef85fdca283530be4e27805edd61de75','2026-12-26 22:57:37.955',NULL,NULL),
(X'f0dc49b3aea949e215dea35ffd3d0f99','2026-12-26 22:57:39.632',NULL,NULL),
(X'f24ece3a43a2b5a5c3d35048397e776c','2026-12-26 22:57:39.394',NULL,NULL),
(X'f34aefbdbc64e519ec9c899037c1ed4b','2026-12-26 22:57:42.959',NULL,NULL),
(X'f5bd30b44939180e1478e72ab5406d21','2026-12-26 22:57:39.607','13',1),
(X'f73e226ae3e346133b7f6fd8723ef2ed','2026-12-26 22:57:39.679',NULL,NULL),
(X'f76c12aabc50f4481714d4a1c71cedeb','2026-12-26 22:57:42.826',NULL,NULL),
(X'f838058e6d84eb9c79489fe89426a9a0','2026-12-26 22:57:39.663',NULL,NULL),
(X'f9f48fa3e363b7c497c49e258d37ca69','2026-12-26 22:57:40.385','25',1),
(X'fae144e4c3016453cb0744f74de15b7e','2026-12-26 22:57:42.788','20',1),
(X'fb201bded2eb63b85dd071dacc6f48a4','2026-12-26 22:57:39.913',NULL,NULL),
(X'fb3dc7f103b2dacc44472bd4446afcfc','2026-12-26 22:57:44.648',NULL,NULL),
(X'fe30408a97df295c3d19881d77d4e76a','2026-12-26 22:57:43.000',NULL,NULL);
CREATE TABLE `workers` ( `worker_id` varbinary(400) NOT NULL, `queue_id` int(10) unsigned NOT NULL, `last_call_at` datetime(3) NOT NULL, `types` mediumtext DEFAULT NULL, PRIMARY KEY (`worker_id`,`queue_id`), KEY `workers_by_queue` (`queue_id`,`last_call_at`), KEY `workers_by_last_call` (`last_call_at`) ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO workers VALUES
(X'6f7574616765',9,'2026-12-26 22:57:43.144',NULL),
(X'707573683a766d3a3239383836',10,'2026-12-26 22:57:43.144',NULL),
(X'7265706169726572',4,'2026-12-26 22:57:39.132',NULL),
(X'7374657073',11,'2026-12-26 22:57:44.146',NULL),
(X'77c3b6726b65722d31',1,'2026-12-26 22:57:40.135',NULL),
(X'77c3b6726b65722d31',3,'2026-12-26 22:57:39.132',NULL),
(X'77c3b6726b65722d31',4,'2026-12-26 22:57:39.132',NULL),
(X'77c3b6726b65722d31',6,'2026-12-26 22:57:41.139',NULL),
(X'77c3b6726b65722d31',7,'2026-12-26 22:57:41.139',NULL);
