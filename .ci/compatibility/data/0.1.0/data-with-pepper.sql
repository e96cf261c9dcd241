SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
INSERT INTO public.answer VALUES
	('echo', '01a2ab3e-84e3-7000-932e-9eee89dde177'),
	('long', '01a2ab3e-8560-7000-8baa-e44ea6f11763'),
	('sleeping', '01a2ab3e-8583-7000-9bf7-ba4695e7db61'),
	('listening', '01a2ab3e-859c-7000-a724-f7872054c003'),
	('parent', '01a2ab3e-85c3-7000-bc2e-8156dc9c10db'),
	('cancelled-parent', '01a2ab3e-8604-7000-9ea5-e35e8607b81a'),
	('retrying', '01a2ab3e-861c-7000-a952-5d8358028fe6'),
	('dead', '01a2ab3e-8637-7000-ab4e-2e3ab49571aa'),
	('redriven', '01a2ab3e-8658-7000-9861-b45c2a9f4957'),
	('limited', '01a2ab3e-8670-7000-a139-d7f3eba7606d'),
	('retained', '01a2ab3e-8695-7000-a2ee-52d048b8ca44'),
	('dispatched-event', '01a2ab3e-8834-7000-9e4e-613e0b1db2a6'),
	('ready', '01a2ab3e-a87b-7000-ab54-e504c087ed49'),
	('paused', '01a2ab3e-a90a-7000-8ca2-6bf4bac9f026'),
	('scoped', '01a2ab3e-a925-7000-8b3b-f3117741654f'),
	('options-00', '01a2ab3e-a93b-7000-868e-cdda14fb19b3'),
	('options-00.120', '01a2ab3e-a951-7000-9ffc-1178683cf4d9'),
	('options-00.000100', '01a2ab3e-a968-7000-bad5-944e2215c3f5'),
	('options-00.123456789', '01a2ab3e-a977-7000-b280-d4934f36eb07'),
	('reset', '01a2ab3e-a996-7000-b4e1-7aaf947d6954'),
	('preserve', '01a2ab3e-a9f5-7000-8224-946eae62818e'),
	('throttle', '01a2ab3e-aa0e-7000-97ba-9aa595dc03c9'),
	('delayed', '01a2ab3e-aa16-7000-ad4e-e7b170c7c88d'),
	('superseding', '01a2ab3e-aa72-7000-b0cf-11da933700cc'),
	('throttle-slot', '01a2ab3e-aa98-7000-a138-8c5ec820fbe5'),
	('throttle-slot-key', '01a2ab3e-aab8-7000-8bc6-c5a727c5c326'),
	('debounce-slot', '01a2ab3e-aac2-7000-aea1-8830e356b1fd'),
	('debounce-slot-key', '01a2ab3e-aadd-7000-8894-26fa25a1a325'),
	('pending-event', '01a2ab3e-ab02-7000-9ad5-c1cbfc3952ab'),
	('redrive', '01a2ab3e-abad-7000-a769-2292af6d9392');
INSERT INTO workhorse.checkpoint VALUES
	('01a2ab3e-8583-7000-9bf7-ba4695e7db61', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.41267+00'),
	('01a2ab3e-8560-7000-8baa-e44ea6f11763', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.420385+00'),
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.430847+00'),
	('01a2ab3e-8670-7000-a139-d7f3eba7606d', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.441738+00'),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.452402+00'),
	('01a2ab3e-8637-7000-ab4e-2e3ab49571aa', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.489867+00'),
	('01a2ab3e-861c-7000-a952-5d8358028fe6', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.490409+00'),
	('01a2ab3e-8658-7000-9861-b45c2a9f4957', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.520561+00'),
	('01a2ab3e-859c-7000-a724-f7872054c003', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.533783+00'),
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'child', 0, NULL, '01a2ab3e-8773-7000-9294-fde3fd723720', '2026-12-25 03:28:51.574226+00'),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'child', 0, NULL, '01a2ab3e-875e-7000-a031-dede13cbd4ea', '2026-12-25 03:28:51.615738+00'),
	('01a2ab3e-875e-7000-a031-dede13cbd4ea', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.675121+00'),
	('01a2ab3e-8773-7000-9294-fde3fd723720', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.675936+00'),
	('01a2ab3e-88ac-7000-80bf-a018470a8f70', 'first', 1, '"release"', NULL, '2026-12-25 03:28:51.944809+00');
INSERT INTO workhorse.databasechangelog VALUES
	('clock', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 1, 'EXECUTED', '9:13b05c46cb751f74ecf4d841746f4ee1', 'sql', 'The one clock that every statement reads; its own function so that tests can move it.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 2, 'EXECUTED', '9:335725de4e0f3dabc8f2f61918f5cb6a', 'sql', 'The accepted definition of a job and the key it holds. Written once, deleted by retention.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job-run', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 3, 'EXECUTED', '9:757587c02816469962e261750a2e17a4', 'sql', 'The only hot table: one narrow row for each live job. Kept free of payloads so that claims and heartbeats touch few bytes.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job-outcome', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 4, 'EXECUTED', '9:ef69df9e2606edb7fdfec5d2b18f744f', 'sql', 'How a job ended. Appended once.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job-event', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 5, 'EXECUTED', '9:d3ea1e604ac38ddfc13a3992496ecf17', 'sql', 'What was out of the ordinary in the life of a job. The ordinary path is read off the other tables.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('durable-steps', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 6, 'EXECUTED', '9:e2a9d3a198b6d2f60b97b465e2936d06', 'sql', 'What the handlers of live jobs have done, so that it is not done again, and what suspended ones wait for.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job-progress', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 7, 'EXECUTED', '9:8efa31f8042479563d2bd84600570ed0', 'sql', 'The latest progress of jobs whose handlers tell it.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('follow-up', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 8, 'EXECUTED', '9:4b11b1f990a83ffc0292b21684a3d2c3', 'sql', 'What is to be done for jobs soon, by any node, because whoever found out must not wait for a locked row.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('worker', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 9, 'EXECUTED', '9:c99b88bab26b003e244b6d7b2c5b8d00', 'sql', 'The nodes that run jobs, each with one row that its heartbeat renews.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('queue-control', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 10, 'EXECUTED', '9:772aaaeb31ecc8324ac8dfb068a82252', 'sql', 'What people have said about queues. A queue without a row is not paused.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('queue-rate', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 11, 'EXECUTED', '9:23ee5a2f4ff1da9c58e107f4fa818bc9', 'sql', 'The token bucket of each queue whose starts are limited.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('event', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 12, 'EXECUTED', '9:7ff701f4a7a4e51f501ab3c69910e036', 'sql', 'What was emitted, until every subscriber has its job, and for as long as its key is remembered after that.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('subscription', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 13, 'EXECUTED', '9:4862bb7b267a249a40b1ef34625b44a7', 'sql', 'Who gets a job for which event. Written by the application that declares the handler, ended by people.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('matches', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 14, 'EXECUTED', '9:43b949bfc873dae8781c5f577fb29c3d', 'sql', 'Whether a payload has all the values of a filter, by JSON pointer. The one place that says what a match is.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('event-name-idx', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 15, 'EXECUTED', '9:778eb4396b3e3baed73f5b838d1b28f7', 'sql', 'Finds the events that a suspended job may have waited for.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('job-statistics', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 16, 'EXECUTED', '9:e07e98eecfaa52a268c098d690c0fef6', 'sql', 'Counts over all jobs, taken by one node for all of them.', NULL, '4.33.0', NULL, NULL, '8169325194'),
	('schema-version', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:44.592296', 17, 'EXECUTED', '9:d12b20d20db81315da7f31767773726f', 'sql', 'Lets a node tell whether the schema is the one it works with, whoever applied it.', NULL, '4.33.0', NULL, NULL, '8169325194');
INSERT INTO workhorse.databasechangeloglock VALUES
	(1, false, NULL, NULL);
INSERT INTO workhorse.event VALUES
	('01a2ab3e-8834-7000-9e4e-613e0b1db2a6', 'ordered', '{"order": "dispatched-event", "country": "de"}', '2026-12-25 03:28:51.776415+00', '\x3d1e9b9571f25e641360bf529b866e0ddb20626f6d41b3295b9a59a88534fc59', 'dis…t', 16, 'subscriber', '2026-12-25 03:28:51.8098+00', NULL),
	('01a2ab3e-ab02-7000-9ad5-c1cbfc3952ab', 'ordered', '{"order": "pending-event", "country": "de"}', '2026-12-25 03:29:00.701085+00', '\xa8ca1fb376c519399526cce7bd0f459ece75fc9c2ca862c6dc1c3f07c44ab8fe', 'pe…t', 13, NULL, NULL, NULL);
INSERT INTO workhorse.follow_up OVERRIDING SYSTEM VALUE VALUES
	(6, '01a2ab3e-88ac-7000-80bf-a018470a8f70', 'cancel-children');
INSERT INTO workhorse.job VALUES
	('01a2ab3e-84e3-7000-932e-9eee89dde177', 'default', 'echo', '{"name": "echo"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.011197+00', '\xacd77fdd8ebb92ba7de4f0adee0b3d8e1980479848fd3793a97b4927034f318c', 'idempotency', 'default', '••••', 4, '\x8327a0704423d49ab5964faa6c8a0587769f35b4f5ad6f60667ac6b232a98be1', 86400000, '2026-12-26 03:28:51.011197+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8560-7000-8baa-e44ea6f11763', 'default', 'long', '{"name": "long"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.072125+00', '\x9133346053225465cd9e06cca85427ff698c504bf69be3669f57564281a18281', 'idempotency', 'default', '••••', 4, '\x044e11115f418016f04b61df1aaeda58792920bfd5f57231bbc926e2566383ac', 86400000, '2026-12-26 03:28:51.072125+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8583-7000-9bf7-ba4695e7db61', 'default', 'sleeping', '{"name": "sleeping"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.087452+00', '\x0cc5dadc5ecffa35cfde86f6cbc9619f685544a2f7f1818a5fb39949f1a13776', 'idempotency', 'default', '••••••••', 8, '\x93eafb36b1c8e2782d1a7ae30715b2f0407e40d394967eeb60962ca27ffc5687', 86400000, '2026-12-26 03:28:51.087452+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-859c-7000-a724-f7872054c003', 'default', 'listening', '{"name": "listening"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.137286+00', '\xa00deca143fd3e83efc96bba32a6949b174a3df00209e67a5e8581a9a41a4675', 'idempotency', 'default', '•••••••••', 9, '\x1cfce710a2d4ac6c0ac3caf4ef80c3602651762729d60472c8f4a3a9d84c5841', 86400000, '2026-12-26 03:28:51.137286+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'default', 'parent', '{"name": "parent"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.174749+00', '\x7fa9c4dc826035570764392392a1d697c32194ae803eebf97c224ad853371703', 'idempotency', 'default', '••••••', 6, '\xfdc3b8fcb164b5acd2307307d77c1e9b418a265e59148eddded2494f24aa95d4', 86400000, '2026-12-26 03:28:51.174749+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'default', 'parent', '{"name": "cancelled-parent"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.209042+00', '\x765551bb44a36057f11c51d50890da2e5784083794fce82df92ae9e7395947ee', 'idempotency', 'default', 'can…t', 16, '\xd7960d5d4d3e985dc6b82b9e13cbdc8fc8bcc9c57faaaa3a24972762fa0ef019', 86400000, '2026-12-26 03:28:51.209042+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-861c-7000-a952-5d8358028fe6', 'default', 'failing', '{"name": "retrying"}', 0, NULL, NULL, NULL, 25, 'fixed:PT1H', NULL, NULL, '{retryPolicy}', '2026-12-25 03:28:51.242464+00', '\x9e45cbb9ebeedc954523303dc288ef7e4f3ccd806fdf5c270e87dff7955c5950', 'idempotency', 'default', '••••••••', 8, '\xe2b2df82809b247681bafe4cc6ed100690de68a58af3dd336f8a9f10b03bd2c5', 86400000, '2026-12-26 03:28:51.242464+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8637-7000-ab4e-2e3ab49571aa', 'default', 'failing', '{"name": "dead"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:28:51.274899+00', '\x33694f7aaeed794a2381bb7222fb9f0e38f33ddcff620b0de50f855c8f3881f4', 'idempotency', 'default', '••••', 4, '\x0e65c9048c4515d10e626d253a6ab296136bdef3cc040bc5454be2233e770097', 86400000, '2026-12-26 03:28:51.274899+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8658-7000-9861-b45c2a9f4957', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:28:51.297392+00', '\x302044de6f1e38d9a35fe1ee2c2f7bfc66fae9b679f32305d3c2b2edc69a63e4', 'idempotency', 'default', '••••••••', 8, '\xa05b9417da4d734f8e3ed4c05585d2093b927d7f01752064685e01677dba883e', 86400000, '2026-12-26 03:28:51.297392+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8670-7000-a139-d7f3eba7606d', 'limited', 'long', '{"name": "limited"}', 0, 'a', NULL, NULL, 25, 'polynomial', NULL, NULL, '{concurrencyKey,queue}', '2026-12-25 03:28:51.324537+00', '\xaae0eeae053668fbcef83c069e74de45f19b2670278dba70a0031c1e458b2d1d', 'idempotency', 'default', '•••••••', 7, '\x4d8f752759f40044e06d6194b1976e1a9aa10f30099f9573b0026e4ad9579252', 86400000, '2026-12-26 03:28:51.324537+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8773-7000-9294-fde3fd723720', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.574226+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'child', true, 1, NULL),
	('01a2ab3e-875e-7000-a031-dede13cbd4ea', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.615738+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'child', true, 1, NULL),
	('01a2ab3e-8695-7000-a2ee-52d048b8ca44', 'default', 'echo', '{"name": "retained"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.72671+00', '\x9ffc3dec83ba9755441e614feb53566a9700d942cdd7c7b76980ae83c7f5f60d', 'dedupe', NULL, '••••••••', 8, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8834-7000-8208-ec8d52f837ad', 'default', 'subscriber', '{"order": "dispatched-event"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.8098+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"id": "01a2ab3e-8834-7000-9e4e-613e0b1db2a6", "name": "ordered", "emittedAt": "2026-12-25T03:28:51.776415Z"}'),
	('01a2ab3e-a87b-7000-ab54-e504c087ed49', 'default', 'echo', '{"name": "ready"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.163092+00', '\x220f02ff16965f070a544c86e090fe7c521779137e418405e477f9669dfa25f7', 'idempotency', 'default', '•••••', 5, '\x2ac1f5afd4805e6cdce9a29df6f3e50730463a0b80cf6691f1d443abe99f61c1', 86400000, '2026-12-26 03:29:00.163092+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a90a-7000-8ca2-6bf4bac9f026', 'paused', 'echo', '{"name": "paused"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, '{queue}', '2026-12-25 03:29:00.190101+00', '\xc6c63d49add08ac85397bd408772b547d1022661911610ed18d663a30d4e979d', 'idempotency', 'default', '••••••', 6, '\xa61c3e2b1d52ca02c5dc8d256027e4dd45e2910a4c6e8f8cd4aa4ec3d82576d7', 86400000, '2026-12-26 03:29:00.190101+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a925-7000-8b3b-f3117741654f', 'default', 'echo', '{"name": "scoped"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, '{ttl}', '2026-12-25 03:29:00.211247+00', '\xc045c1832196d8c6843cb91811245266e42646b00ad9d7ef53b3325b7c6b1a3e', 'idempotency', 'redrive', '•••', 3, '\xc76ce43c5f6409ca7e5c46f362be4b4fde8f0b4c70b106a52c84521de63debb5', 3600000, '2026-12-25 04:29:00.211247+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a93b-7000-868e-cdda14fb19b3', 'limited', 'echo', '{"name": "options-00"}', 70, 'a', '2020-01-01 00:00:00+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:29:00.235045+00', '\xc4ff2245afefc412f23a47fa523c47f1ed701bc0075233d6d4ea1082068c8cd8', 'idempotency', 'default', '••', 2, '\x44ef53a4b4ee4ae9398ae31673a94316649e0e15e375a3ab04c65163a08b7d15', 86400000, '2026-12-26 03:29:00.235045+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a951-7000-9ffc-1178683cf4d9', 'limited', 'echo', '{"name": "options-00.120"}', 70, 'a', '2020-01-01 00:00:00.12+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.12+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:29:00.2463+00', '\x7ce9c8b899c87a10d204fa7db9f64d98fc4381af257d9d42d99ca8e7ffde66c6', 'idempotency', 'default', '••••••', 6, '\x05d0638b02d9ddb91ceab26f461ee4ebbb81a3253637183e9273a2274e5ec9db', 86400000, '2026-12-26 03:29:00.2463+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a968-7000-bad5-944e2215c3f5', 'limited', 'echo', '{"name": "options-00.000100"}', 70, 'a', '2020-01-01 00:00:00.0001+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.0001+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:29:00.277408+00', '\x4d089d33f3c243f1feac5d804e46485aace4658342a4d580476253e0a29b0fd3', 'idempotency', 'default', '•••••••••', 9, '\x343ef204654596835c8c75b2a4f1cec1da6d16933c19209d6d4e8006673e3c40', 86400000, '2026-12-26 03:29:00.277408+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a977-7000-b280-d4934f36eb07', 'limited', 'echo', '{"name": "options-00.123456789"}', 70, 'a', '2020-01-01 00:00:00.123456+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.123456+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:29:00.302236+00', '\x06d30dc460d8fe694068b2340b8947d2bf3201f4d547eed3eb1026e4f9fe1c62', 'idempotency', 'default', '00…9', 12, '\x8524c3b037a774c709868512e1b8c246875ed86eb778ba3a74a7b5a4e63faa9d', 86400000, '2026-12-26 03:29:00.302236+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a996-7000-b4e1-7aaf947d6954', 'default', 'echo', '{"name": "reset"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.401488+00', '\x5549c73d0db41a32ae4d46839f181f0dc573b7b2476f4c95adb3fa6b7629bede', 'debounce', 'default', '•••••', 5, '\x1d86cfabc962cbbe20ec2c7e579666bb044be3c4c25ca6f6eeda781f20f1a3e8', 3600000, '2026-12-25 04:29:00.401488+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-a9f5-7000-8224-946eae62818e', 'default', 'echo', '{"name": "preserve"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.418918+00', '\xf15d4a84a21e8d1d93cbea72f6e0df97d8ebfa1ebc18526e9a46e37cd1437bf5', 'debounce', 'default', '••••••••', 8, '\x636f1767300374dc91e18fee1fe82bfc07584788ef5ee428c2d3f76f9a113a11', 3600000, '2026-12-25 04:29:00.418918+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aa0e-7000-97ba-9aa595dc03c9', 'default', 'echo', '{"name": "throttle"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.435141+00', '\x9b34fc03a97ed7cc842519a1dcdc8cff9f6fb9e45befb7a31fea9bd8434a5f3a', 'throttle', 'default', '••••••••', 8, '\xe5511b7a92674c9b79446bcdcbdbcaecac20316ea046404902e8e1418b149ee2', 3600000, '2026-12-25 04:29:00.435141+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aa16-7000-ad4e-e7b170c7c88d', 'default', 'echo', '{"name": "delayed"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.525897+00', '\xf2ba127fdafbe93d051f407b2b1c73b32732ebe102ce03b114e3dedcfe9289c6', 'dedupe', NULL, '•••••••', 7, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-88ac-7000-80bf-a018470a8f70', 'default', 'long', '"superseded"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:51.934313+00', NULL, 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aa72-7000-b0cf-11da933700cc', 'default', 'long', '{"name": "superseding"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.555589+00', '\x452c150d8d34af014bc79f13e78a4283f598de7c3a1b8c27c4556c1c6d33b056', 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aa98-7000-a138-8c5ec820fbe5', 'default', 'echo', '{"name": "throttle-slot"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.594919+00', '\x5ac57c5a6de97840606f10f1435cc9c2e38a2ba25cc9709efdc46e21a312611e', 'throttle-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aab8-7000-8bc6-c5a727c5c326', 'default', 'echo', '{"name": "throttle-slot-key"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.606922+00', '\x1dbb8cf7c76248c444199c2fd8207b9d7c84bd2c788f6cf469ecd20b4f7617e8', 'throttle-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aac2-7000-aea1-8830e356b1fd', 'default', 'echo', '{"name": "debounce-slot"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.630871+00', '\xdc003ec22df399aadf2a5ebcddb9d61eacb099f9e84ac3144c9936fc3582c2f9', 'debounce-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-aadd-7000-8894-26fa25a1a325', 'default', 'echo', '{"name": "debounce-slot-key"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:29:00.66139+00', '\x37bee08b5708fa4d64bd5eb11f4332d515658e6ebb7d6bc9ec28ad205fdcb81a', 'debounce-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-abad-7000-a769-2292af6d9392', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:29:00.851178+00', '\x53ff433ef5eadae5d3b2dbdd7a9314a998f1187c39e06d328001a06a830e4c9d', 'idempotency', 'redrive', '•••••', 5, '\x30316132616233652d383635382d373030302d393836312d623435633261396634393537', 1209600000, '2027-01-08 03:29:00.851178+00', 0, NULL, '01a2ab3e-8658-7000-9861-b45c2a9f4957', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.job_event OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ab3e-8637-7000-ab4e-2e3ab49571aa', '2026-12-25 03:28:51.76554+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(2, '01a2ab3e-8658-7000-9861-b45c2a9f4957', '2026-12-25 03:28:51.76554+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(3, '01a2ab3e-861c-7000-a952-5d8358028fe6', '2026-12-25 03:28:51.76554+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(4, '01a2ab3e-88ac-7000-80bf-a018470a8f70', '2026-12-25 03:29:00.555589+00', 'superseded', 1, '{"as": "01a2ab3e-aa72-7000-b0cf-11da933700cc", "message": "superseded by reinvoke"}'),
	(5, '01a2ab3e-8604-7000-9ea5-e35e8607b81a', '2026-12-25 03:29:00.81102+00', 'cancelled', NULL, '{"by": "operator", "reason": "test", "interrupt": false}'),
	(6, '01a2ab3e-875e-7000-a031-dede13cbd4ea', '2026-12-25 03:29:00.8292+00', 'cancelled', NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-8604-7000-9ea5-e35e8607b81a", "interrupt": false}'),
	(7, '01a2ab3e-8658-7000-9861-b45c2a9f4957', '2026-12-25 03:29:00.851178+00', 'redriven', NULL, '{"as": "01a2ab3e-abad-7000-a769-2292af6d9392", "by": "operator", "reason": "test"}');
INSERT INTO workhorse.job_outcome VALUES
	('01a2ab3e-84e3-7000-932e-9eee89dde177', 'succeeded', 1, '{"name": "echo"}', NULL, '2026-12-25 03:28:51.047627+00', '2026-12-25 03:28:51.642127+00', NULL),
	('01a2ab3e-8637-7000-ab4e-2e3ab49571aa', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}', '2026-12-25 03:28:51.277837+00', '2026-12-25 03:28:51.76554+00', NULL),
	('01a2ab3e-8658-7000-9861-b45c2a9f4957', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}', '2026-12-25 03:28:51.307187+00', '2026-12-25 03:28:51.76554+00', NULL),
	('01a2ab3e-8695-7000-a2ee-52d048b8ca44', 'succeeded', 1, '{"name": "retained"}', NULL, '2026-12-25 03:28:51.756281+00', '2026-12-25 03:28:51.804506+00', NULL),
	('01a2ab3e-8834-7000-8208-ec8d52f837ad', 'succeeded', 1, '{"order": "dispatched-event"}', NULL, '2026-12-25 03:28:51.846662+00', '2026-12-25 03:28:51.888698+00', NULL),
	('01a2ab3e-88ac-7000-80bf-a018470a8f70', 'failed', 1, NULL, '{"type": "superseded", "message": "superseded by reinvoke"}', '2026-12-25 03:28:51.939268+00', '2026-12-25 03:29:00.555589+00', NULL),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'cancelled', 1, NULL, '{"by": "operator", "reason": "test", "interrupt": false}', NULL, '2026-12-25 03:29:00.81102+00', NULL),
	('01a2ab3e-875e-7000-a031-dede13cbd4ea', 'cancelled', 1, NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-8604-7000-9ea5-e35e8607b81a", "interrupt": false}', NULL, '2026-12-25 03:29:00.8292+00', NULL);
INSERT INTO workhorse.job_progress VALUES
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 1, '50', '2026-12-25 03:28:51.505193+00'),
	('01a2ab3e-8583-7000-9bf7-ba4695e7db61', 1, '50', '2026-12-25 03:28:51.71116+00'),
	('01a2ab3e-859c-7000-a724-f7872054c003', 1, '50', '2026-12-25 03:28:51.711236+00'),
	('01a2ab3e-861c-7000-a952-5d8358028fe6', 1, '50', '2026-12-25 03:28:51.711244+00'),
	('01a2ab3e-8637-7000-ab4e-2e3ab49571aa', 1, '50', '2026-12-25 03:28:51.711252+00'),
	('01a2ab3e-8658-7000-9861-b45c2a9f4957', 1, '50', '2026-12-25 03:28:51.711258+00'),
	('01a2ab3e-875e-7000-a031-dede13cbd4ea', 1, '50', '2026-12-25 03:28:51.711281+00'),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 1, '50', '2026-12-25 03:28:51.779797+00'),
	('01a2ab3e-8773-7000-9294-fde3fd723720', 1, '50', '2026-12-25 03:28:51.779824+00');
INSERT INTO workhorse.job_run VALUES
	('01a2ab3e-8560-7000-8baa-e44ea6f11763', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:28:51.072125+00', 1, 1, 'c6ecf15a-fb46-4b2e-ab3b-8a5d92cba704', '2026-12-25 03:28:51.115925+00', '2026-12-25 03:29:21.115925+00', NULL, false),
	('01a2ab3e-8670-7000-a139-d7f3eba7606d', 'limited', 'long', 'running', 0, 'a', '2026-12-25 03:28:51.324537+00', 1, 1, 'c6ecf15a-fb46-4b2e-ab3b-8a5d92cba704', '2026-12-25 03:28:51.385398+00', '2026-12-25 03:29:21.385398+00', NULL, false),
	('01a2ab3e-8583-7000-9bf7-ba4695e7db61', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:28:51.730917+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-859c-7000-a724-f7872054c003', 'default', 'listening', 'waiting', 0, NULL, '2027-12-25 03:28:51.730917+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'default', 'parent', 'waiting', 0, NULL, '2027-12-25 03:28:51.730917+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-861c-7000-a952-5d8358028fe6', 'default', 'failing', 'scheduled', 0, NULL, '2026-12-25 04:28:51.76554+00', 1, 1, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-8773-7000-9294-fde3fd723720', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:28:51.786672+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-a87b-7000-ab54-e504c087ed49', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.163092+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a90a-7000-8ca2-6bf4bac9f026', 'paused', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.190101+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a925-7000-8b3b-f3117741654f', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.211247+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a93b-7000-868e-cdda14fb19b3', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a951-7000-9ffc-1178683cf4d9', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.12+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a968-7000-bad5-944e2215c3f5', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.0001+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a977-7000-b280-d4934f36eb07', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.123456+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a996-7000-b4e1-7aaf947d6954', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:00.401488+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-a9f5-7000-8224-946eae62818e', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:00.418918+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aa0e-7000-97ba-9aa595dc03c9', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.435141+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aa16-7000-ad4e-e7b170c7c88d', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:00.525897+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aa72-7000-b0cf-11da933700cc', 'default', 'long', 'ready', 0, NULL, '2026-12-25 03:29:00.555589+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aa98-7000-a138-8c5ec820fbe5', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.594919+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aab8-7000-8bc6-c5a727c5c326', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:00.606922+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aac2-7000-aea1-8830e356b1fd', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-aadd-7000-8894-26fa25a1a325', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-abad-7000-a769-2292af6d9392', 'default', 'failing', 'ready', 0, NULL, '2026-12-25 03:29:00.851178+00', 0, 0, NULL, NULL, NULL, NULL, false);
INSERT INTO workhorse.job_statistics VALUES
	(1, '2026-12-25 03:29:01.004629+00', '{"jobs": [{"jobs": 7, "queue": "default", "state": "ready"}, {"jobs": 1, "queue": "default", "state": "running"}, {"jobs": 6, "queue": "default", "state": "scheduled"}, {"jobs": 4, "queue": "default", "state": "waiting"}, {"jobs": 4, "queue": "limited", "state": "ready"}, {"jobs": 1, "queue": "limited", "state": "running"}, {"jobs": 1, "queue": "paused", "state": "ready"}], "keys": {"dedupe": 3, "debounce": 2, "throttle": 1, "idempotency": 18, "debounce-slot": 2, "throttle-slot": 2}, "unhandled": [{"jobs": 1, "type": "echo", "queue": "paused"}], "oldestReady": {"paused": "2026-12-25T03:29:00.190101Z", "default": "2026-12-25T03:29:00.163092Z", "limited": "2020-01-01T00:00:00Z"}}');
INSERT INTO workhorse.job_wait VALUES
	('01a2ab3e-8583-7000-9bf7-ba4695e7db61', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:51.730917+00', '2026-12-25 04:28:51.730917+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-859c-7000-a724-f7872054c003', 'payment', 'event', 2, 1, '2026-12-25 03:28:51.730917+00', NULL, NULL, 'paid', '{"/order": 7}', '2026-12-25 03:28:51.137286+00', NULL, NULL, NULL),
	('01a2ab3e-85c3-7000-bc2e-8156dc9c10db', 'child', 'child', 0, 1, '2026-12-25 03:28:51.730917+00', NULL, '01a2ab3e-8773-7000-9294-fde3fd723720', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-875e-7000-a031-dede13cbd4ea', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:51.730917+00', '2026-12-25 04:28:51.730917+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8604-7000-9ea5-e35e8607b81a', 'child', 'child', 0, 1, '2026-12-25 03:28:51.786672+00', NULL, '01a2ab3e-875e-7000-a031-dede13cbd4ea', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-8773-7000-9294-fde3fd723720', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:51.786672+00', '2026-12-25 04:28:51.786672+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.queue_control VALUES
	('paused', '2026-12-25 03:29:00.775976+00', 'operator', 'test');
INSERT INTO workhorse.queue_rate VALUES
	('limited', 99, '2026-12-25 03:28:51.355105+00');
INSERT INTO workhorse.subscription VALUES
	('ordered', 'subscriber', 'default', '{"/country": "de"}', '{order}', 25, 'polynomial', '2026-12-25 03:28:49.908995+00', NULL, NULL, NULL);
INSERT INTO workhorse.worker VALUES
	('c6ecf15a-fb46-4b2e-ab3b-8a5d92cba704', 'release', '{default,limited}', '{sleeping,long,failing,echo,subscriber,listening,parent}', 12, '2026-12-25 03:28:50.066317+00', '2026-12-25 03:29:20.066317+00');
SELECT pg_catalog.setval('workhorse.follow_up_id_seq', 6, true);
SELECT pg_catalog.setval('workhorse.job_event_id_seq', 7, true);
