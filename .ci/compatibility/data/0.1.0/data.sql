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
	('echo', '01a2ab3e-2808-7000-9a73-31689b14b39e'),
	('long', '01a2ab3e-28f0-7000-b7a6-e9b8328dcfa2'),
	('sleeping', '01a2ab3e-28f7-7000-8cd4-4d0fd6c69146'),
	('listening', '01a2ab3e-2913-7000-a127-f1c1dc57b172'),
	('parent', '01a2ab3e-2923-7000-96cc-47a87470bceb'),
	('cancelled-parent', '01a2ab3e-2946-7000-bc84-5cfe94cd51f5'),
	('retrying', '01a2ab3e-2976-7000-9cfc-2b3e76478103'),
	('dead', '01a2ab3e-29b6-7000-9c90-a8a1476ae746'),
	('redriven', '01a2ab3e-29d2-7000-adf1-0323af2f27fa'),
	('limited', '01a2ab3e-2a01-7000-8d50-1ae6b26b2a1a'),
	('retained', '01a2ab3e-2a3d-7000-b4a9-493127348b72'),
	('dispatched-event', '01a2ab3e-2c25-7000-b49f-972383f2c572'),
	('ready', '01a2ab3e-4ed9-7000-93f4-aa36ea3a9eee'),
	('paused', '01a2ab3e-4fbe-7000-ab56-4e2dbd607770'),
	('scoped', '01a2ab3e-4ffd-7000-9914-87522a474087'),
	('options-00', '01a2ab3e-5011-7000-bcdf-52067e45c1b3'),
	('options-00.120', '01a2ab3e-5021-7000-a646-9349dc7b856a'),
	('options-00.000100', '01a2ab3e-5036-7000-8c58-9bab146d7db0'),
	('options-00.123456789', '01a2ab3e-504b-7000-822a-4973c70abe84'),
	('reset', '01a2ab3e-5055-7000-a84d-c54be2b70112'),
	('preserve', '01a2ab3e-50d9-7000-b1c5-d055dbc07d6d'),
	('throttle', '01a2ab3e-50ee-7000-992c-3673f79fec26'),
	('delayed', '01a2ab3e-5104-7000-a5bc-145e4fbfa2cf'),
	('superseding', '01a2ab3e-5176-7000-b238-661d2edad5b9'),
	('throttle-slot', '01a2ab3e-5194-7000-8ece-959c3929610b'),
	('throttle-slot-key', '01a2ab3e-51bf-7000-a4da-5af9d6a51f81'),
	('debounce-slot', '01a2ab3e-51d6-7000-8964-202a84314bb6'),
	('debounce-slot-key', '01a2ab3e-51f5-7000-a1b1-6d9a64f46c3b'),
	('pending-event', '01a2ab3e-5210-7000-afe2-be9722e7c7f9'),
	('redrive', '01a2ab3e-52ad-7000-9d4c-300823c756b9');
INSERT INTO workhorse.checkpoint VALUES
	('01a2ab3e-2913-7000-a127-f1c1dc57b172', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.788548+00'),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.819037+00'),
	('01a2ab3e-28f0-7000-b7a6-e9b8328dcfa2', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.826+00'),
	('01a2ab3e-29b6-7000-9c90-a8a1476ae746', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.831238+00'),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.834859+00'),
	('01a2ab3e-29d2-7000-adf1-0323af2f27fa', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.836465+00'),
	('01a2ab3e-2976-7000-9cfc-2b3e76478103', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.84981+00'),
	('01a2ab3e-28f7-7000-8cd4-4d0fd6c69146', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.852671+00'),
	('01a2ab3e-2a01-7000-8d50-1ae6b26b2a1a', 'first', 1, '"release"', NULL, '2026-12-25 03:28:27.93076+00'),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 'child', 0, NULL, '01a2ab3e-2b89-7000-8d65-e49d7682b438', '2026-12-25 03:28:28.051222+00'),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'child', 0, NULL, '01a2ab3e-2b7d-7000-89b1-addc6758988f', '2026-12-25 03:28:28.117534+00'),
	('01a2ab3e-2b89-7000-8d65-e49d7682b438', 'first', 1, '"release"', NULL, '2026-12-25 03:28:28.14877+00'),
	('01a2ab3e-2b7d-7000-89b1-addc6758988f', 'first', 1, '"release"', NULL, '2026-12-25 03:28:28.19345+00'),
	('01a2ab3e-2cba-7000-8b43-05e13810c550', 'first', 1, '"release"', NULL, '2026-12-25 03:28:28.375161+00');
INSERT INTO workhorse.databasechangelog VALUES
	('clock', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 1, 'EXECUTED', '9:13b05c46cb751f74ecf4d841746f4ee1', 'sql', 'The one clock that every statement reads; its own function so that tests can move it.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 2, 'EXECUTED', '9:335725de4e0f3dabc8f2f61918f5cb6a', 'sql', 'The accepted definition of a job and the key it holds. Written once, deleted by retention.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job-run', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 3, 'EXECUTED', '9:757587c02816469962e261750a2e17a4', 'sql', 'The only hot table: one narrow row for each live job. Kept free of payloads so that claims and heartbeats touch few bytes.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job-outcome', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 4, 'EXECUTED', '9:ef69df9e2606edb7fdfec5d2b18f744f', 'sql', 'How a job ended. Appended once.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job-event', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 5, 'EXECUTED', '9:d3ea1e604ac38ddfc13a3992496ecf17', 'sql', 'What was out of the ordinary in the life of a job. The ordinary path is read off the other tables.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('durable-steps', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 6, 'EXECUTED', '9:e2a9d3a198b6d2f60b97b465e2936d06', 'sql', 'What the handlers of live jobs have done, so that it is not done again, and what suspended ones wait for.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job-progress', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 7, 'EXECUTED', '9:8efa31f8042479563d2bd84600570ed0', 'sql', 'The latest progress of jobs whose handlers tell it.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('follow-up', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 8, 'EXECUTED', '9:4b11b1f990a83ffc0292b21684a3d2c3', 'sql', 'What is to be done for jobs soon, by any node, because whoever found out must not wait for a locked row.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('worker', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 9, 'EXECUTED', '9:c99b88bab26b003e244b6d7b2c5b8d00', 'sql', 'The nodes that run jobs, each with one row that its heartbeat renews.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('queue-control', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 10, 'EXECUTED', '9:772aaaeb31ecc8324ac8dfb068a82252', 'sql', 'What people have said about queues. A queue without a row is not paused.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('queue-rate', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 11, 'EXECUTED', '9:23ee5a2f4ff1da9c58e107f4fa818bc9', 'sql', 'The token bucket of each queue whose starts are limited.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('event', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 12, 'EXECUTED', '9:7ff701f4a7a4e51f501ab3c69910e036', 'sql', 'What was emitted, until every subscriber has its job, and for as long as its key is remembered after that.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('subscription', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 13, 'EXECUTED', '9:4862bb7b267a249a40b1ef34625b44a7', 'sql', 'Who gets a job for which event. Written by the application that declares the handler, ended by people.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('matches', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 14, 'EXECUTED', '9:43b949bfc873dae8781c5f577fb29c3d', 'sql', 'Whether a payload has all the values of a filter, by JSON pointer. The one place that says what a match is.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('event-name-idx', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 15, 'EXECUTED', '9:778eb4396b3e3baed73f5b838d1b28f7', 'sql', 'Finds the events that a suspended job may have waited for.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('job-statistics', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 16, 'EXECUTED', '9:e07e98eecfaa52a268c098d690c0fef6', 'sql', 'Counts over all jobs, taken by one node for all of them.', NULL, '4.33.0', NULL, NULL, '8169302891'),
	('schema-version', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:28:22.65793', 17, 'EXECUTED', '9:d12b20d20db81315da7f31767773726f', 'sql', 'Lets a node tell whether the schema is the one it works with, whoever applied it.', NULL, '4.33.0', NULL, NULL, '8169302891');
INSERT INTO workhorse.databasechangeloglock VALUES
	(1, false, NULL, NULL);
INSERT INTO workhorse.event VALUES
	('01a2ab3e-2c25-7000-b49f-972383f2c572', 'ordered', '{"order": "dispatched-event", "country": "de"}', '2026-12-25 03:28:28.246084+00', '\xa2516e3bc8c3c3a2e3db9f7fa951d4233fe5c72d5d5257a6eb6de897e1b7b290', 'dis…t', 16, 'subscriber', '2026-12-25 03:28:28.305883+00', NULL),
	('01a2ab3e-5210-7000-afe2-be9722e7c7f9', 'ordered', '{"order": "pending-event", "country": "de"}', '2026-12-25 03:28:37.921854+00', '\x3d54ab539e7d448e85ae9b8bbcf5681fc646700729bc25ddc98b471d08a64591', 'pe…t', 13, NULL, NULL, NULL);
INSERT INTO workhorse.follow_up OVERRIDING SYSTEM VALUE VALUES
	(5, '01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'wake'),
	(6, '01a2ab3e-2cba-7000-8b43-05e13810c550', 'cancel-children');
INSERT INTO workhorse.job VALUES
	('01a2ab3e-2808-7000-9a73-31689b14b39e', 'default', 'echo', '{"name": "echo"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.345541+00', '\x99918310607b244be5d6b7da5bc2625a33b611cc3312b0c70dbdd37acd453596', 'idempotency', 'default', '••••', 4, '\x8327a0704423d49ab5964faa6c8a0587769f35b4f5ad6f60667ac6b232a98be1', 86400000, '2026-12-26 03:28:27.345541+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-28f0-7000-b7a6-e9b8328dcfa2', 'default', 'long', '{"name": "long"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.380296+00', '\x23501cc6a8aa14fb17cad1bc751400dec8e84d5017ac5ec163174443e0e7cb1e', 'idempotency', 'default', '••••', 4, '\x044e11115f418016f04b61df1aaeda58792920bfd5f57231bbc926e2566383ac', 86400000, '2026-12-26 03:28:27.380296+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-28f7-7000-8cd4-4d0fd6c69146', 'default', 'sleeping', '{"name": "sleeping"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.399512+00', '\xa2ea7c8169899e024291eccd7f0898fa8298f01eeaa9259fdacaee2679986a6b', 'idempotency', 'default', '••••••••', 8, '\x93eafb36b1c8e2782d1a7ae30715b2f0407e40d394967eeb60962ca27ffc5687', 86400000, '2026-12-26 03:28:27.399512+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2913-7000-a127-f1c1dc57b172', 'default', 'listening', '{"name": "listening"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.415022+00', '\x1d3dc82bdf61107dae16ee4fa721910e6608779f8b784800fe16db9b9fa6c3e2', 'idempotency', 'default', '•••••••••', 9, '\x1cfce710a2d4ac6c0ac3caf4ef80c3602651762729d60472c8f4a3a9d84c5841', 86400000, '2026-12-26 03:28:27.415022+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 'default', 'parent', '{"name": "parent"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.4404+00', '\x326560e6d94f3304b724d6ceaa813685fdc6e39ba2f62fb32f436bc831c9eee7', 'idempotency', 'default', '••••••', 6, '\xfdc3b8fcb164b5acd2307307d77c1e9b418a265e59148eddded2494f24aa95d4', 86400000, '2026-12-26 03:28:27.4404+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'default', 'parent', '{"name": "cancelled-parent"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:27.491883+00', '\xcb8d9d2ca43484007b46ba5640d6ced2483046be6b6e114b3fdeae76ee3dbae1', 'idempotency', 'default', 'can…t', 16, '\xd7960d5d4d3e985dc6b82b9e13cbdc8fc8bcc9c57faaaa3a24972762fa0ef019', 86400000, '2026-12-26 03:28:27.491883+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2976-7000-9cfc-2b3e76478103', 'default', 'failing', '{"name": "retrying"}', 0, NULL, NULL, NULL, 25, 'fixed:PT1H', NULL, NULL, '{retryPolicy}', '2026-12-25 03:28:27.534428+00', '\x457cd2bff4f8901e450a00e944ca695725d6b773dd0413b65f461249e9a3283f', 'idempotency', 'default', '••••••••', 8, '\xe2b2df82809b247681bafe4cc6ed100690de68a58af3dd336f8a9f10b03bd2c5', 86400000, '2026-12-26 03:28:27.534428+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-29b6-7000-9c90-a8a1476ae746', 'default', 'failing', '{"name": "dead"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:28:27.588775+00', '\x179d52039ffce4f3162be24c7042aecac12c900edbed35917edd14f16bb2cd3b', 'idempotency', 'default', '••••', 4, '\x0e65c9048c4515d10e626d253a6ab296136bdef3cc040bc5454be2233e770097', 86400000, '2026-12-26 03:28:27.588775+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-29d2-7000-adf1-0323af2f27fa', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:28:27.604563+00', '\x12bee52d403294653c6c818a0dd5f41834c6696576db86628403aa4b2ccadc8e', 'idempotency', 'default', '••••••••', 8, '\xa05b9417da4d734f8e3ed4c05585d2093b927d7f01752064685e01677dba883e', 86400000, '2026-12-26 03:28:27.604563+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2a01-7000-8d50-1ae6b26b2a1a', 'limited', 'long', '{"name": "limited"}', 0, 'a', NULL, NULL, 25, 'polynomial', NULL, NULL, '{concurrencyKey,queue}', '2026-12-25 03:28:27.671432+00', '\x0043fc0ce82cbaa0f9a769098a8055248466806c5cfa23168a37cb34be6418b4', 'idempotency', 'default', '•••••••', 7, '\x4d8f752759f40044e06d6194b1976e1a9aa10f30099f9573b0026e4ad9579252', 86400000, '2026-12-26 03:28:27.671432+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2b89-7000-8d65-e49d7682b438', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:28.051222+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3e-2923-7000-96cc-47a87470bceb', 'child', true, 1, NULL),
	('01a2ab3e-2a3d-7000-b4a9-493127348b72', 'default', 'echo', '{"name": "retained"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:28.086532+00', '\x65a23f5cbdcf0bfe0d5ca86405bc457125a8f8b3a7bc2cbfd518bea904363e58', 'dedupe', NULL, '••••••••', 8, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2b7d-7000-89b1-addc6758988f', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:28.117534+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'child', true, 1, NULL),
	('01a2ab3e-2c25-7000-8554-91ce4b40b5af', 'default', 'subscriber', '{"order": "dispatched-event"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:28.305883+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"id": "01a2ab3e-2c25-7000-b49f-972383f2c572", "name": "ordered", "emittedAt": "2026-12-25T03:28:28.246084Z"}'),
	('01a2ab3e-4ed9-7000-93f4-aa36ea3a9eee', 'default', 'echo', '{"name": "ready"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.286321+00', '\x11b2f064d861b96fae694e2b342ca578b404076a34dd9e1939db57b7525f4940', 'idempotency', 'default', '•••••', 5, '\x2ac1f5afd4805e6cdce9a29df6f3e50730463a0b80cf6691f1d443abe99f61c1', 86400000, '2026-12-26 03:28:37.286321+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-4fbe-7000-ab56-4e2dbd607770', 'paused', 'echo', '{"name": "paused"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, '{queue}', '2026-12-25 03:28:37.366005+00', '\x94ae0105751ec4f6a4676802e9022a0fad9a372c9781fd24be821b9a94ac2d9e', 'idempotency', 'default', '••••••', 6, '\xa61c3e2b1d52ca02c5dc8d256027e4dd45e2910a4c6e8f8cd4aa4ec3d82576d7', 86400000, '2026-12-26 03:28:37.366005+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-4ffd-7000-9914-87522a474087', 'default', 'echo', '{"name": "scoped"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, '{ttl}', '2026-12-25 03:28:37.385148+00', '\x41f36d3a53865899a671d8c9c13d3bf8d9507195893b5da3e68723814b207854', 'idempotency', 'redrive', '•••', 3, '\xc76ce43c5f6409ca7e5c46f362be4b4fde8f0b4c70b106a52c84521de63debb5', 3600000, '2026-12-25 04:28:37.385148+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5011-7000-bcdf-52067e45c1b3', 'limited', 'echo', '{"name": "options-00"}', 70, 'a', '2020-01-01 00:00:00+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:28:37.405133+00', '\x12e3013e0e5adb111f49ab41638165e29fb779509b3dde6228b32a39b333798c', 'idempotency', 'default', '••', 2, '\x44ef53a4b4ee4ae9398ae31673a94316649e0e15e375a3ab04c65163a08b7d15', 86400000, '2026-12-26 03:28:37.405133+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5021-7000-a646-9349dc7b856a', 'limited', 'echo', '{"name": "options-00.120"}', 70, 'a', '2020-01-01 00:00:00.12+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.12+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:28:37.420973+00', '\x742842698d194c1cf1019ba62e8b569499467bf6c122708bbefeaf752963b134', 'idempotency', 'default', '••••••', 6, '\x05d0638b02d9ddb91ceab26f461ee4ebbb81a3253637183e9273a2274e5ec9db', 86400000, '2026-12-26 03:28:37.420973+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5036-7000-8c58-9bab146d7db0', 'limited', 'echo', '{"name": "options-00.000100"}', 70, 'a', '2020-01-01 00:00:00.0001+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.0001+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:28:37.450273+00', '\x3fba0b73e9eae7b712e0a826613cff61dfb3547accf5f26a1bc6df5d76023c88', 'idempotency', 'default', '•••••••••', 9, '\x343ef204654596835c8c75b2a4f1cec1da6d16933c19209d6d4e8006673e3c40', 86400000, '2026-12-26 03:28:37.450273+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-504b-7000-822a-4973c70abe84', 'limited', 'echo', '{"name": "options-00.123456789"}', 70, 'a', '2020-01-01 00:00:00.123456+00', '{a,b}', 7, 'exponential:PT1S:PT1H', '2100-01-01 00:00:00.123456+00', 3600000, '{concurrencyKey,deadline,executionTimeout,maxAttempts,priority,queue,retryPolicy,runAt,tags}', '2026-12-25 03:28:37.4549+00', '\x38634066f4657fe633b6d9478cda8390da22b24a335eedbdc60067b27ba0885b', 'idempotency', 'default', '00…9', 12, '\x8524c3b037a774c709868512e1b8c246875ed86eb778ba3a74a7b5a4e63faa9d', 86400000, '2026-12-26 03:28:37.4549+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5055-7000-a84d-c54be2b70112', 'default', 'echo', '{"name": "reset"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.58793+00', '\xb74435f7c92f962a93f4fd10cffb620389547e0a1cecf00a708c57c848789315', 'debounce', 'default', '•••••', 5, '\x1d86cfabc962cbbe20ec2c7e579666bb044be3c4c25ca6f6eeda781f20f1a3e8', 3600000, '2026-12-25 04:28:37.58793+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-50d9-7000-b1c5-d055dbc07d6d', 'default', 'echo', '{"name": "preserve"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.61266+00', '\x8609db4f9205bdbad1ee76b0a3d2daf518bf546f1b3cd30edb067462fd71672a', 'debounce', 'default', '••••••••', 8, '\x636f1767300374dc91e18fee1fe82bfc07584788ef5ee428c2d3f76f9a113a11', 3600000, '2026-12-25 04:28:37.61266+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-50ee-7000-992c-3673f79fec26', 'default', 'echo', '{"name": "throttle"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.625873+00', '\x103c93ada7e00e5ed26a5f9c09ab8d49a7c6afe524fe591ea5d4e0ecc9c74821', 'throttle', 'default', '••••••••', 8, '\xe5511b7a92674c9b79446bcdcbdbcaecac20316ea046404902e8e1418b149ee2', 3600000, '2026-12-25 04:28:37.625873+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5104-7000-a5bc-145e4fbfa2cf', 'default', 'echo', '{"name": "delayed"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.737181+00', '\x9c55bc8868ccdf0903aaf98b9f964707019743fe7b84fcb0676bde7c58e51328', 'dedupe', NULL, '•••••••', 7, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2cba-7000-8b43-05e13810c550', 'default', 'long', '"superseded"', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:28.362927+00', NULL, 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5176-7000-b238-661d2edad5b9', 'default', 'long', '{"name": "superseding"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.775682+00', '\xd98095f459067e41bfe547717441d3a4de11b91e5829be46e93de1765b405027', 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-5194-7000-8ece-959c3929610b', 'default', 'echo', '{"name": "throttle-slot"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.814592+00', '\x94d49cbaadb141d79f24550827a393cd01dd073606f9a13e7973316ce837a07b', 'throttle-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-51bf-7000-a4da-5af9d6a51f81', 'default', 'echo', '{"name": "throttle-slot-key"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.843945+00', '\x7eb3ae9d971c62f62d2ec03b6f260755a021679588005c7b257af21510b1ff05', 'throttle-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-51d6-7000-8964-202a84314bb6', 'default', 'echo', '{"name": "debounce-slot"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.870432+00', '\x0ceff9c871a57a77d7a8ad089f85c24839f0fe03b9f4f5a89ce3272b1d684a33', 'debounce-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-51f5-7000-a1b1-6d9a64f46c3b', 'default', 'echo', '{"name": "debounce-slot-key"}', 0, NULL, NULL, NULL, 25, 'polynomial', NULL, NULL, NULL, '2026-12-25 03:28:37.889041+00', '\x0d45dd37198911d0758832366c252972364ee850bbf6dfa53f4c22087b6ca5dd', 'debounce-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-52ad-7000-9d4c-300823c756b9', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, 1, 'polynomial', NULL, NULL, '{maxAttempts}', '2026-12-25 03:28:38.069837+00', '\x9b842fdd3d8176cd5ef6988b6f363c49cfd7ab651b2636c31d6ec0deed5e77df', 'idempotency', 'redrive', '•••••', 5, '\x30316132616233652d323964322d373030302d616466312d303332336166326632376661', 1209600000, '2027-01-08 03:28:38.069837+00', 0, NULL, '01a2ab3e-29d2-7000-adf1-0323af2f27fa', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.job_event OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ab3e-29b6-7000-9c90-a8a1476ae746', '2026-12-25 03:28:28.244268+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(2, '01a2ab3e-29d2-7000-adf1-0323af2f27fa', '2026-12-25 03:28:28.244268+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(3, '01a2ab3e-2976-7000-9cfc-2b3e76478103', '2026-12-25 03:28:28.244268+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}'),
	(4, '01a2ab3e-2cba-7000-8b43-05e13810c550', '2026-12-25 03:28:37.775682+00', 'superseded', 1, '{"as": "01a2ab3e-5176-7000-b238-661d2edad5b9", "message": "superseded by reinvoke"}'),
	(5, '01a2ab3e-2946-7000-bc84-5cfe94cd51f5', '2026-12-25 03:28:38.028963+00', 'cancelled', NULL, '{"by": "operator", "reason": "test", "interrupt": false}'),
	(6, '01a2ab3e-2b7d-7000-89b1-addc6758988f', '2026-12-25 03:28:38.039631+00', 'cancelled', NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-2946-7000-bc84-5cfe94cd51f5", "interrupt": false}'),
	(7, '01a2ab3e-29d2-7000-adf1-0323af2f27fa', '2026-12-25 03:28:38.069837+00', 'redriven', NULL, '{"as": "01a2ab3e-52ad-7000-9d4c-300823c756b9", "by": "operator", "reason": "test"}');
INSERT INTO workhorse.job_outcome VALUES
	('01a2ab3e-2808-7000-9a73-31689b14b39e', 'succeeded', 1, '{"name": "echo"}', NULL, '2026-12-25 03:28:27.358627+00', '2026-12-25 03:28:27.933153+00', NULL),
	('01a2ab3e-29b6-7000-9c90-a8a1476ae746', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}', '2026-12-25 03:28:27.610564+00', '2026-12-25 03:28:28.244268+00', NULL),
	('01a2ab3e-29d2-7000-adf1-0323af2f27fa', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException\n", "message": "The bank is closed"}', '2026-12-25 03:28:27.610564+00', '2026-12-25 03:28:28.244268+00', NULL),
	('01a2ab3e-2a3d-7000-b4a9-493127348b72', 'succeeded', 1, '{"name": "retained"}', NULL, '2026-12-25 03:28:28.135453+00', '2026-12-25 03:28:28.244268+00', NULL),
	('01a2ab3e-2c25-7000-8554-91ce4b40b5af', 'succeeded', 1, '{"order": "dispatched-event"}', NULL, '2026-12-25 03:28:28.32118+00', '2026-12-25 03:28:28.341759+00', NULL),
	('01a2ab3e-2cba-7000-8b43-05e13810c550', 'failed', 1, NULL, '{"type": "superseded", "message": "superseded by reinvoke"}', '2026-12-25 03:28:28.370259+00', '2026-12-25 03:28:37.775682+00', NULL),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'cancelled', 1, NULL, '{"by": "operator", "reason": "test", "interrupt": false}', NULL, '2026-12-25 03:28:38.028963+00', NULL),
	('01a2ab3e-2b7d-7000-89b1-addc6758988f', 'cancelled', 1, NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-2946-7000-bc84-5cfe94cd51f5", "interrupt": false}', NULL, '2026-12-25 03:28:38.039631+00', NULL);
INSERT INTO workhorse.job_progress VALUES
	('01a2ab3e-28f0-7000-b7a6-e9b8328dcfa2', 1, '50', '2026-12-25 03:28:27.991277+00'),
	('01a2ab3e-2913-7000-a127-f1c1dc57b172', 1, '50', '2026-12-25 03:28:27.991662+00'),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 1, '50', '2026-12-25 03:28:27.991677+00'),
	('01a2ab3e-28f7-7000-8cd4-4d0fd6c69146', 1, '50', '2026-12-25 03:28:28.08948+00'),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 1, '50', '2026-12-25 03:28:28.20327+00'),
	('01a2ab3e-2976-7000-9cfc-2b3e76478103', 1, '50', '2026-12-25 03:28:28.203307+00'),
	('01a2ab3e-29b6-7000-9c90-a8a1476ae746', 1, '50', '2026-12-25 03:28:28.203338+00'),
	('01a2ab3e-29d2-7000-adf1-0323af2f27fa', 1, '50', '2026-12-25 03:28:28.203345+00'),
	('01a2ab3e-2b89-7000-8d65-e49d7682b438', 1, '50', '2026-12-25 03:28:28.203351+00'),
	('01a2ab3e-2b7d-7000-89b1-addc6758988f', 1, '50', '2026-12-25 03:28:28.266636+00');
INSERT INTO workhorse.job_run VALUES
	('01a2ab3e-28f0-7000-b7a6-e9b8328dcfa2', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:28:27.380296+00', 1, 1, '79952266-7cd1-4589-affd-b6a4d3ca2736', '2026-12-25 03:28:27.439033+00', '2026-12-25 03:28:57.439033+00', NULL, false),
	('01a2ab3e-2a01-7000-8d50-1ae6b26b2a1a', 'limited', 'long', 'running', 0, 'a', '2026-12-25 03:28:27.671432+00', 1, 1, '79952266-7cd1-4589-affd-b6a4d3ca2736', '2026-12-25 03:28:27.793302+00', '2026-12-25 03:28:57.793302+00', NULL, false),
	('01a2ab3e-28f7-7000-8cd4-4d0fd6c69146', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:28:28.130547+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-2913-7000-a127-f1c1dc57b172', 'default', 'listening', 'waiting', 0, NULL, '2027-12-25 03:28:28.222011+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 'default', 'parent', 'waiting', 0, NULL, '2027-12-25 03:28:28.222011+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-2b89-7000-8d65-e49d7682b438', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:28:28.222011+00', 1, 1, NULL, NULL, NULL, NULL, true),
	('01a2ab3e-2976-7000-9cfc-2b3e76478103', 'default', 'failing', 'scheduled', 0, NULL, '2026-12-25 04:28:28.244268+00', 1, 1, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-4ed9-7000-93f4-aa36ea3a9eee', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.286321+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-4fbe-7000-ab56-4e2dbd607770', 'paused', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.366005+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-4ffd-7000-9914-87522a474087', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.385148+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5011-7000-bcdf-52067e45c1b3', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5021-7000-a646-9349dc7b856a', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.12+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5036-7000-8c58-9bab146d7db0', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.0001+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-504b-7000-822a-4973c70abe84', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.123456+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5055-7000-a84d-c54be2b70112', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:28:37.58793+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-50d9-7000-b1c5-d055dbc07d6d', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:28:37.61266+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-50ee-7000-992c-3673f79fec26', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.625873+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5104-7000-a5bc-145e4fbfa2cf', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:28:37.737181+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5176-7000-b238-661d2edad5b9', 'default', 'long', 'ready', 0, NULL, '2026-12-25 03:28:37.775682+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-5194-7000-8ece-959c3929610b', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.814592+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-51bf-7000-a4da-5af9d6a51f81', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:28:37.843945+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-51d6-7000-8964-202a84314bb6', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-51f5-7000-a1b1-6d9a64f46c3b', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false),
	('01a2ab3e-52ad-7000-9d4c-300823c756b9', 'default', 'failing', 'ready', 0, NULL, '2026-12-25 03:28:38.069837+00', 0, 0, NULL, NULL, NULL, NULL, false);
INSERT INTO workhorse.job_statistics VALUES
	(1, '2026-12-25 03:28:38.202807+00', '{"jobs": [{"jobs": 7, "queue": "default", "state": "ready"}, {"jobs": 1, "queue": "default", "state": "running"}, {"jobs": 6, "queue": "default", "state": "scheduled"}, {"jobs": 4, "queue": "default", "state": "waiting"}, {"jobs": 4, "queue": "limited", "state": "ready"}, {"jobs": 1, "queue": "limited", "state": "running"}, {"jobs": 1, "queue": "paused", "state": "ready"}], "keys": {"dedupe": 3, "debounce": 2, "throttle": 1, "idempotency": 18, "debounce-slot": 2, "throttle-slot": 2}, "unhandled": [{"jobs": 1, "type": "echo", "queue": "paused"}], "oldestReady": {"paused": "2026-12-25T03:28:37.366005Z", "default": "2026-12-25T03:28:37.286321Z", "limited": "2020-01-01T00:00:00Z"}}');
INSERT INTO workhorse.job_wait VALUES
	('01a2ab3e-28f7-7000-8cd4-4d0fd6c69146', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:28.130547+00', '2026-12-25 04:28:28.130547+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2913-7000-a127-f1c1dc57b172', 'payment', 'event', 2, 1, '2026-12-25 03:28:28.222011+00', NULL, NULL, 'paid', '{"/order": 7}', '2026-12-25 03:28:27.415022+00', NULL, NULL, NULL),
	('01a2ab3e-2923-7000-96cc-47a87470bceb', 'child', 'child', 0, 1, '2026-12-25 03:28:28.222011+00', NULL, '01a2ab3e-2b89-7000-8d65-e49d7682b438', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2946-7000-bc84-5cfe94cd51f5', 'child', 'child', 0, 1, '2026-12-25 03:28:28.222011+00', NULL, '01a2ab3e-2b7d-7000-89b1-addc6758988f', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2b89-7000-8d65-e49d7682b438', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:28.222011+00', '2026-12-25 04:28:28.222011+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-2b7d-7000-89b1-addc6758988f', 'nap', 'sleep', 2, 1, '2026-12-25 03:28:28.279397+00', '2026-12-25 04:28:28.279397+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.queue_control VALUES
	('paused', '2026-12-25 03:28:37.997216+00', 'operator', 'test');
INSERT INTO workhorse.queue_rate VALUES
	('limited', 99, '2026-12-25 03:28:27.725838+00');
INSERT INTO workhorse.subscription VALUES
	('ordered', 'subscriber', 'default', '{"/country": "de"}', '{order}', 25, 'polynomial', '2026-12-25 03:28:26.731762+00', NULL, NULL, NULL);
INSERT INTO workhorse.worker VALUES
	('79952266-7cd1-4589-affd-b6a4d3ca2736', 'release', '{default,limited}', '{failing,long,sleeping,parent,listening,subscriber,echo}', 12, '2026-12-25 03:28:26.873638+00', '2026-12-25 03:28:56.873638+00');
SELECT pg_catalog.setval('workhorse.follow_up_id_seq', 6, true);
SELECT pg_catalog.setval('workhorse.job_event_id_seq', 7, true);
