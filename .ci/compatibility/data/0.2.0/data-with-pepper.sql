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
	('echo', '01a2ab3f-31d5-7000-8ffa-731250adcdaa'),
	('long', '01a2ab3f-3257-7000-b6d5-7efe62fd6f5a'),
	('sleeping', '01a2ab3f-326f-7000-b151-de978e737c0c'),
	('listening', '01a2ab3f-3281-7000-b44b-0080992d5b00'),
	('parent', '01a2ab3f-32ac-7000-81fc-a3ceaa700339'),
	('cancelled-parent', '01a2ab3f-32df-7000-b0b4-b01cdd291db7'),
	('retrying', '01a2ab3f-332c-7000-ae9d-b108f998d974'),
	('dead', '01a2ab3f-3364-7000-a0d8-fa6b4b3261b4'),
	('redriven', '01a2ab3f-339a-7000-b2f3-887a08fcd677'),
	('limited', '01a2ab3f-33f9-7000-8780-0b24099aca3b'),
	('retained', '01a2ab3f-34aa-7000-85cf-5c47ae0828df'),
	('dispatched-event', '01a2ab3f-34f3-7000-91ed-aa3da12c3837'),
	('ready', '01a2ab3f-4955-7000-8716-3cd9259c6edc'),
	('paused', '01a2ab3f-4b52-7000-9710-dd5796f7dcdb'),
	('scoped', '01a2ab3f-4b6f-7000-a135-f4b89fdc6a63'),
	('options-00', '01a2ab3f-4b91-7000-8873-a84b19b21dcb'),
	('options-00.120', '01a2ab3f-4be1-7000-bf5b-8f8b5f82fa1a'),
	('options-00.000100', '01a2ab3f-4c22-7000-aa50-09ba54bfdc2a'),
	('options-00.123456789', '01a2ab3f-4c3c-7000-b7c7-4794f24cd432'),
	('reset', '01a2ab3f-4c6d-7000-a6fd-907b0117a2d8'),
	('preserve', '01a2ab3f-4c8a-7000-9575-16890f53e0ab'),
	('throttle', '01a2ab3f-4cab-7000-b6d8-d9afd424a8c1'),
	('delayed', '01a2ab3f-4cbb-7000-844b-1bfee943a847'),
	('superseding', '01a2ab3f-4cd2-7000-8943-a35e62bbaa3c'),
	('throttle-slot', '01a2ab3f-4d5c-7000-901e-810b87c0e519'),
	('throttle-slot-key', '01a2ab3f-4d66-7000-ad57-2401d8e99c70'),
	('debounce-slot', '01a2ab3f-4d78-7000-9e02-b0cccc2646c3'),
	('debounce-slot-key', '01a2ab3f-4d8a-7000-9cbd-44a1ffe58e75'),
	('pending-event', '01a2ab3f-4da4-7000-81c2-f64eaf22a188'),
	('owned', '01a2ab3f-4eca-7000-9318-9d126a9460b2'),
	('behind', '01a2ab3f-4ed5-7000-8ad0-ba6e9d0637cd'),
	('follow-up', '01a2ab3f-4ee9-7000-8b8a-da7cd96ad4b2'),
	('latest', '01a2ab3f-4efb-7000-91be-39cae9598543'),
	('redrive', '01a2ab3f-4e28-7000-92a0-86c61853dd4d');
INSERT INTO workhorse.checkpoint VALUES
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.556605+00'),
	('01a2ab3f-3257-7000-b6d5-7efe62fd6f5a', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.569662+00'),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.57807+00'),
	('01a2ab3f-3281-7000-b44b-0080992d5b00', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.597608+00'),
	('01a2ab3f-326f-7000-b151-de978e737c0c', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.619208+00'),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'child', 0, NULL, '01a2ab3f-339d-7000-a1a7-dacde9022320', '2026-12-25 03:29:35.650787+00'),
	('01a2ab3f-332c-7000-ae9d-b108f998d974', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.686397+00'),
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'child', 0, NULL, '01a2ab3f-3380-7000-8c06-d2f69a3e034a', '2026-12-25 03:29:35.69513+00'),
	('01a2ab3f-3364-7000-a0d8-fa6b4b3261b4', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.706339+00'),
	('01a2ab3f-339d-7000-a1a7-dacde9022320', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.75826+00'),
	('01a2ab3f-3380-7000-8c06-d2f69a3e034a', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.815483+00'),
	('01a2ab3f-339a-7000-b2f3-887a08fcd677', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.865884+00'),
	('01a2ab3f-33f9-7000-8780-0b24099aca3b', 'first', 1, '"release"', NULL, '2026-12-25 03:29:35.937491+00'),
	('01a2ab3f-3549-7000-b375-61e5931c88b0', 'first', 1, '"release"', NULL, '2026-12-25 03:29:36.102713+00'),
	('01a2ab3f-3598-7000-9fa9-df4f201bab95', 'first', 1, '"release"', NULL, '2026-12-25 03:29:36.188237+00'),
	('01a2ab3f-3580-7000-b5b7-7c35aae95fdb', 'first', 1, '"release"', NULL, '2026-12-25 03:29:36.190316+00'),
	('01a2ab3f-35a3-7000-b748-7e897b2e201c', 'first', 1, '"release"', NULL, '2026-12-25 03:29:36.255539+00');
INSERT INTO workhorse.databasechangelog VALUES
	('schema', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:29:30.646181', 1, 'EXECUTED', '9:bcdfe40f74b2569b04f7f648e2de5e33', 'sql', '', NULL, '4.33.0', NULL, NULL, '8169370868');
INSERT INTO workhorse.databasechangeloglock VALUES
	(1, false, NULL, NULL);
INSERT INTO workhorse.event VALUES
	('01a2ab3f-34f3-7000-91ed-aa3da12c3837', 'ordered', '{"order": "dispatched-event", "country": "de"}', '2026-12-25 03:29:36.003662+00', '\x3d1e9b9571f25e641360bf529b866e0ddb20626f6d41b3295b9a59a88534fc59', 'dis…t', 16, 'subscriber', '2026-12-25 03:29:36.025005+00', NULL),
	('01a2ab3f-4da4-7000-81c2-f64eaf22a188', 'ordered', '{"order": "pending-event", "country": "de"}', '2026-12-25 03:29:42.332524+00', '\xa8ca1fb376c519399526cce7bd0f459ece75fc9c2ca862c6dc1c3f07c44ab8fe', 'pe…t', 13, NULL, NULL, NULL);
INSERT INTO workhorse.follow_up OVERRIDING SYSTEM VALUE VALUES
	(6, '01a2ab3f-3549-7000-b375-61e5931c88b0', 'cancel-children');
INSERT INTO workhorse.job VALUES
	('01a2ab3f-31d5-7000-8ffa-731250adcdaa', 'default', 'echo', '{"name": "echo"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.278164+00', '\xacd77fdd8ebb92ba7de4f0adee0b3d8e1980479848fd3793a97b4927034f318c', 'idempotency', 'default', '••••', 4, '\xc9b812c4da46cab9c40c34fcca37e5db2e88e79825c43f20831028be70754cf4', 86400000, '2026-12-26 03:29:35.278164+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3257-7000-b6d5-7efe62fd6f5a', 'default', 'long', '{"name": "long"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.333268+00', '\x9133346053225465cd9e06cca85427ff698c504bf69be3669f57564281a18281', 'idempotency', 'default', '••••', 4, '\x7a53abf07155d735084e25d2aeb63064584f3790aba804cb86a32fe554d194f4', 86400000, '2026-12-26 03:29:35.333268+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-326f-7000-b151-de978e737c0c', 'default', 'sleeping', '{"name": "sleeping"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.356548+00', '\x0cc5dadc5ecffa35cfde86f6cbc9619f685544a2f7f1818a5fb39949f1a13776', 'idempotency', 'default', '••••••••', 8, '\xb0ebfbb9a88ec6159d65936b899eeee1d40c16134b966e17b985ce0f048b884a', 86400000, '2026-12-26 03:29:35.356548+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3281-7000-b44b-0080992d5b00', 'default', 'listening', '{"name": "listening"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.390915+00', '\xa00deca143fd3e83efc96bba32a6949b174a3df00209e67a5e8581a9a41a4675', 'idempotency', 'default', '•••••••••', 9, '\x4545a505ee7f4d10216708d61954663bcac384a38d7f5439828ee07b5c7b3723', 86400000, '2026-12-26 03:29:35.390915+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'default', 'parent', '{"name": "parent"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.434755+00', '\x7fa9c4dc826035570764392392a1d697c32194ae803eebf97c224ad853371703', 'idempotency', 'default', '••••••', 6, '\xd8a92b003bb38d6d0410874c7e89f34359abdb124632a4b2070135d243751ed1', 86400000, '2026-12-26 03:29:35.434755+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'default', 'parent', '{"name": "cancelled-parent"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.498087+00', '\x765551bb44a36057f11c51d50890da2e5784083794fce82df92ae9e7395947ee', 'idempotency', 'default', 'can…t', 16, '\xe578d526f61b0bbab5e51816f7768592d3b3d414f999f3d8780e363938aa4427', 86400000, '2026-12-26 03:29:35.498087+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-332c-7000-ae9d-b108f998d974', 'default', 'failing', '{"name": "retrying"}', 0, NULL, NULL, NULL, '{"given": ["retryPolicy"], "maxAttempts": "25", "retryPolicy": "fixed:PT1H"}', '2026-12-25 03:29:35.547454+00', '\x9e45cbb9ebeedc954523303dc288ef7e4f3ccd806fdf5c270e87dff7955c5950', 'idempotency', 'default', '••••••••', 8, '\x6b01dca73d7eedc8eb942aa2c7db5933a31a5422b3c16d8e30f83d2d4fdceaee', 86400000, '2026-12-26 03:29:35.547454+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3364-7000-a0d8-fa6b4b3261b4', 'default', 'failing', '{"name": "dead"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.633271+00', '\x33694f7aaeed794a2381bb7222fb9f0e38f33ddcff620b0de50f855c8f3881f4', 'idempotency', 'default', '••••', 4, '\x8ec21360ab1e2588301eda28bcbc686be9b7aeb03fa788e7fabbcd28958440fc', 86400000, '2026-12-26 03:29:35.633271+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-339d-7000-a1a7-dacde9022320', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.650787+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, '01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'child', true, 1, NULL, NULL),
	('01a2ab3f-3380-7000-8c06-d2f69a3e034a', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.69513+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, '01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'child', true, 1, NULL, NULL),
	('01a2ab3f-339a-7000-b2f3-887a08fcd677', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.730954+00', '\x302044de6f1e38d9a35fe1ee2c2f7bfc66fae9b679f32305d3c2b2edc69a63e4', 'idempotency', 'default', '••••••••', 8, '\x4a21ab772671370e0ed3b0b9ee4f5f8c382fa294f0636e2f375ed38ca79baba6', 86400000, '2026-12-26 03:29:35.730954+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-33f9-7000-8780-0b24099aca3b', 'limited', 'long', '{"name": "limited"}', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.850149+00', '\xaae0eeae053668fbcef83c069e74de45f19b2670278dba70a0031c1e458b2d1d', 'idempotency', 'default', '•••••••', 7, '\x6278851f70da8261c5ec614643ddce85b87f7452d4a62589757f5af6fef9cdf0', 86400000, '2026-12-26 03:29:35.850149+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-34aa-7000-85cf-5c47ae0828df', 'default', 'echo', '{"name": "retained"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:35.938984+00', '\x9ffc3dec83ba9755441e614feb53566a9700d942cdd7c7b76980ae83c7f5f60d', 'dedupe', NULL, '••••••••', 8, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-34f3-7000-880d-958f51028b97', 'default', 'subscriber', '{"order": "dispatched-event"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:36.025005+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"id": "01a2ab3f-34f3-7000-91ed-aa3da12c3837", "name": "ordered", "emittedAt": "2026-12-25T03:29:36.003662Z"}', NULL),
	('01a2ab3f-3580-7000-b5b7-7c35aae95fdb', 'ordered', 'sleeping', '"ahead"', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:36.134738+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-35a3-7000-b748-7e897b2e201c', 'default', 'long', '"followed"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:36.182741+00', NULL, 'debounce', 'default', '••••••••', 8, '\xc5fbd8ab26c56fa5d91b310d32f742d15e7932143bd3f20cebb4cea7240057ce', 3600000, '2026-12-25 03:29:36.204494+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4955-7000-8716-3cd9259c6edc', 'default', 'echo', '{"name": "ready"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:41.619353+00', '\x220f02ff16965f070a544c86e090fe7c521779137e418405e477f9669dfa25f7', 'idempotency', 'default', '•••••', 5, '\x0e009209efed18a39fd269629caf64427da74a98a62cb52309b691f9da4624de', 86400000, '2026-12-26 03:29:41.619353+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4b52-7000-9710-dd5796f7dcdb', 'paused', 'echo', '{"name": "paused"}', 0, NULL, NULL, NULL, '{"given": ["queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:41.739312+00', '\xc6c63d49add08ac85397bd408772b547d1022661911610ed18d663a30d4e979d', 'idempotency', 'default', '••••••', 6, '\x940ca87f5a882898aefa5c4a27d38804d030e8c2b294e8def8d61a745142ad89', 86400000, '2026-12-26 03:29:41.739312+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4b6f-7000-a135-f4b89fdc6a63', 'default', 'echo', '{"name": "scoped"}', 0, NULL, NULL, NULL, '{"given": ["ttl"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:41.758679+00', '\xc045c1832196d8c6843cb91811245266e42646b00ad9d7ef53b3325b7c6b1a3e', 'idempotency', 'redrive', '•••', 3, '\xd2f44153a3c67454dd868d70e2d561cc019fc1a72e9525d1f9a890a34c97eec0', 3600000, '2026-12-25 04:29:41.758679+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4b91-7000-8873-a84b19b21dcb', 'limited', 'echo', '{"name": "options-00"}', 70, 'a', '2020-01-01 00:00:00+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:41.833749+00', '\xc4ff2245afefc412f23a47fa523c47f1ed701bc0075233d6d4ea1082068c8cd8', 'idempotency', 'default', '••', 2, '\x942f5f9cf356afd72f2db908bb8b33d0f1219bed763ff9678caa7b25da28c098', 86400000, '2026-12-26 03:29:41.833749+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4be1-7000-bf5b-8f8b5f82fa1a', 'limited', 'echo', '{"name": "options-00.120"}', 70, 'a', '2020-01-01 00:00:00.12+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.120Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:41.898633+00', '\x7ce9c8b899c87a10d204fa7db9f64d98fc4381af257d9d42d99ca8e7ffde66c6', 'idempotency', 'default', '••••••', 6, '\xbdae89b87a6af0ab42d38e438e350b6feb3f3067cf55c20f9f2024ff4b1b3249', 86400000, '2026-12-26 03:29:41.898633+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3549-7000-b375-61e5931c88b0', 'default', 'long', '"superseded"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:36.075213+00', NULL, 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3f-4cd2-7000-8943-a35e62bbaa3c', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3598-7000-9fa9-df4f201bab95', 'default', 'long', '"outdated"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:36.153671+00', NULL, 'dedupe', NULL, '••••••', 6, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3f-4efb-7000-91be-39cae9598543', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4c22-7000-aa50-09ba54bfdc2a', 'limited', 'echo', '{"name": "options-00.000100"}', 70, 'a', '2020-01-01 00:00:00.0001+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.000100Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:41.938738+00', '\x4d089d33f3c243f1feac5d804e46485aace4658342a4d580476253e0a29b0fd3', 'idempotency', 'default', '•••••••••', 9, '\x0835adca9e958d5ff30823c23ec2e391ea4fea50cd358d30be97c730228b77d7', 86400000, '2026-12-26 03:29:41.938738+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4c3c-7000-b7c7-4794f24cd432', 'limited', 'echo', '{"name": "options-00.123456789"}', 70, 'a', '2020-01-01 00:00:00.123456+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.123456Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:41.993653+00', '\x06d30dc460d8fe694068b2340b8947d2bf3201f4d547eed3eb1026e4f9fe1c62', 'idempotency', 'default', '00…9', 12, '\x71414cc5ea899e54b64f9c73a55466c428fcca2105fd16dc6988561cab6cc3e7', 86400000, '2026-12-26 03:29:41.993653+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4c6d-7000-a6fd-907b0117a2d8', 'default', 'echo', '{"name": "reset"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.002304+00', '\x5549c73d0db41a32ae4d46839f181f0dc573b7b2476f4c95adb3fa6b7629bede', 'debounce', 'default', '•••••', 5, '\xd1ab8837f4f2e5d8ca5de61396cdf555c6741112ce58b78dbc2aa32a55726b5a', 3600000, '2026-12-25 04:29:42.002304+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4c8a-7000-9575-16890f53e0ab', 'default', 'echo', '{"name": "preserve"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.051339+00', '\xf15d4a84a21e8d1d93cbea72f6e0df97d8ebfa1ebc18526e9a46e37cd1437bf5', 'debounce', 'default', '••••••••', 8, '\xbc48fb94c3caf6c463567bf0b7b625964c74483506bec29b5f6f4e32d568d6f6', 3600000, '2026-12-25 04:29:42.051339+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4cab-7000-b6d8-d9afd424a8c1', 'default', 'echo', '{"name": "throttle"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.073979+00', '\x9b34fc03a97ed7cc842519a1dcdc8cff9f6fb9e45befb7a31fea9bd8434a5f3a', 'throttle', 'default', '••••••••', 8, '\x72c680d0960490477e686eb0ae2f7fccc3ef78d9b0fc5fd99471a2658c0f6616', 3600000, '2026-12-25 04:29:42.073979+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4cbb-7000-844b-1bfee943a847', 'default', 'echo', '{"name": "delayed"}', 0, NULL, NULL, NULL, '{"delay": "3600000", "given": ["delay"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.094096+00', '\xf2ba127fdafbe93d051f407b2b1c73b32732ebe102ce03b114e3dedcfe9289c6', 'dedupe', NULL, '•••••••', 7, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4cd2-7000-8943-a35e62bbaa3c', 'default', 'long', '{"name": "superseding"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.209968+00', '\x452c150d8d34af014bc79f13e78a4283f598de7c3a1b8c27c4556c1c6d33b056', 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4d5c-7000-901e-810b87c0e519', 'default', 'echo', '{"name": "throttle-slot"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.244862+00', '\x5ac57c5a6de97840606f10f1435cc9c2e38a2ba25cc9709efdc46e21a312611e', 'throttle-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4d66-7000-ad57-2401d8e99c70', 'default', 'echo', '{"name": "throttle-slot-key"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.253868+00', '\x1dbb8cf7c76248c444199c2fd8207b9d7c84bd2c788f6cf469ecd20b4f7617e8', 'throttle-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4d78-7000-9e02-b0cccc2646c3', 'default', 'echo', '{"name": "debounce-slot"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.280465+00', '\xdc003ec22df399aadf2a5ebcddb9d61eacb099f9e84ac3144c9936fc3582c2f9', 'debounce-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4d8a-7000-9cbd-44a1ffe58e75', 'default', 'echo', '{"name": "debounce-slot-key"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.295865+00', '\x37bee08b5708fa4d64bd5eb11f4332d515658e6ebb7d6bc9ec28ad205fdcb81a', 'debounce-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4e28-7000-92a0-86c61853dd4d', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.463057+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, '01a2ab3f-339a-7000-b2f3-887a08fcd677', '\x53ff433ef5eadae5d3b2dbdd7a9314a998f1187c39e06d328001a06a830e4c9d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4eca-7000-9318-9d126a9460b2', 'default', 'echo', '{"name": "owned"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.607234+00', '\x696825ce4e90d9c0b57cac07318f22b607d6f0ad4044a8f51722e33e926ce434', 'idempotency', 'default', '•••••', 5, '\xf9fb73063b996261a5318c03988583b8bba945981005e9da4590bf046b9ad26d', 86400000, '2026-12-26 03:29:42.607234+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4ed5-7000-8ad0-ba6e9d0637cd', 'ordered', 'echo', '{"name": "behind"}', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.626926+00', '\x0c64b0af83c1003028588a853df91b247bbf6a30f8067845f070d47b512e13f7', 'idempotency', 'default', '••••••', 6, '\xcdb0f0ab1093682a7976cbc24ba04d253567bee4288f3a0de53a7395532e1ad0', 86400000, '2026-12-26 03:29:42.626926+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4ee9-7000-8b8a-da7cd96ad4b2', 'default', 'long', '{"name": "follow-up"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.645413+00', '\xad4b39d6de0934be3103da0f97d2c74c3a779435d84e20c0fc2303c0f9dd1b11', 'debounce', 'default', '••••••••', 8, '\xcefa249ca931f2e33fa09d86e40f0a08139c7208198859413809447f8ea1a16b', 3600000, '2026-12-25 04:29:42.645413+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-4efb-7000-91be-39cae9598543', 'default', 'long', '{"name": "latest"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:42.693921+00', '\x9183677b702a3d2c938e0866e4f86c199c5c4bc01b097c385b512e8d4a898816', 'dedupe', NULL, '••••••', 6, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.job_event OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ab3f-3364-7000-a0d8-fa6b4b3261b4', '2026-12-25 03:29:35.990385+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(2, '01a2ab3f-339a-7000-b2f3-887a08fcd677', '2026-12-25 03:29:35.990385+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(3, '01a2ab3f-332c-7000-ae9d-b108f998d974', '2026-12-25 03:29:35.990385+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(4, '01a2ab3f-35a3-7000-b748-7e897b2e201c', '2026-12-25 03:29:36.204494+00', 'run-now', NULL, '{"by": "operator", "reason": "test"}'),
	(5, '01a2ab3f-3549-7000-b375-61e5931c88b0', '2026-12-25 03:29:42.209968+00', 'superseded', 1, '{"as": "01a2ab3f-4cd2-7000-8943-a35e62bbaa3c", "message": "superseded by reinvoke"}'),
	(6, '01a2ab3f-32df-7000-b0b4-b01cdd291db7', '2026-12-25 03:29:42.407672+00', 'cancelled', NULL, '{"by": "operator", "reason": "test", "interrupt": false}'),
	(7, '01a2ab3f-3380-7000-8c06-d2f69a3e034a', '2026-12-25 03:29:42.420913+00', 'cancelled', NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3f-32df-7000-b0b4-b01cdd291db7", "interrupt": false}'),
	(8, '01a2ab3f-339a-7000-b2f3-887a08fcd677', '2026-12-25 03:29:42.463057+00', 'redriven', NULL, '{"as": "01a2ab3f-4e28-7000-92a0-86c61853dd4d", "by": "operator", "reason": "test"}');
INSERT INTO workhorse.job_outcome VALUES
	('01a2ab3f-31d5-7000-8ffa-731250adcdaa', 'succeeded', 1, '{"name": "echo"}', NULL, '2026-12-25 03:29:35.295173+00', '2026-12-25 03:29:35.617509+00', NULL, DEFAULT),
	('01a2ab3f-3364-7000-a0d8-fa6b4b3261b4', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}', '2026-12-25 03:29:35.635197+00', '2026-12-25 03:29:35.990385+00', NULL, DEFAULT),
	('01a2ab3f-339a-7000-b2f3-887a08fcd677', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}', '2026-12-25 03:29:35.722714+00', '2026-12-25 03:29:35.990385+00', NULL, DEFAULT),
	('01a2ab3f-34aa-7000-85cf-5c47ae0828df', 'succeeded', 1, '{"name": "retained"}', NULL, '2026-12-25 03:29:35.918801+00', '2026-12-25 03:29:35.990385+00', NULL, DEFAULT),
	('01a2ab3f-34f3-7000-880d-958f51028b97', 'succeeded', 1, '{"order": "dispatched-event"}', NULL, '2026-12-25 03:29:36.035429+00', '2026-12-25 03:29:36.058497+00', NULL, DEFAULT),
	('01a2ab3f-3549-7000-b375-61e5931c88b0', 'superseded', 1, NULL, '{"type": "superseded", "message": "superseded by reinvoke"}', '2026-12-25 03:29:36.081307+00', '2026-12-25 03:29:42.209968+00', NULL, DEFAULT),
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'cancelled', 1, NULL, '{"by": "operator", "reason": "test", "interrupt": false}', NULL, '2026-12-25 03:29:42.407672+00', NULL, DEFAULT),
	('01a2ab3f-3380-7000-8c06-d2f69a3e034a', 'cancelled', 1, NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3f-32df-7000-b0b4-b01cdd291db7", "interrupt": false}', NULL, '2026-12-25 03:29:42.420913+00', NULL, DEFAULT);
INSERT INTO workhorse.job_progress VALUES
	('01a2ab3f-3257-7000-b6d5-7efe62fd6f5a', 1798169375371545, '50', '2026-12-25 03:29:35.677963+00'),
	('01a2ab3f-3281-7000-b44b-0080992d5b00', 1798169375391569, '50', '2026-12-25 03:29:35.678202+00'),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 1798169375444611, '50', '2026-12-25 03:29:35.678214+00'),
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 1798169375505050, '50', '2026-12-25 03:29:35.67822+00'),
	('01a2ab3f-326f-7000-b151-de978e737c0c', 1798169375371545, '50', '2026-12-25 03:29:35.737372+00'),
	('01a2ab3f-3380-7000-8c06-d2f69a3e034a', 1798169375722714, '50', '2026-12-25 03:29:35.89665+00'),
	('01a2ab3f-339d-7000-a1a7-dacde9022320', 1798169375669823, '50', '2026-12-25 03:29:35.896682+00'),
	('01a2ab3f-332c-7000-ae9d-b108f998d974', 1798169375589070, '50', '2026-12-25 03:29:35.94401+00'),
	('01a2ab3f-3364-7000-a0d8-fa6b4b3261b4', 1798169375635197, '50', '2026-12-25 03:29:35.944035+00'),
	('01a2ab3f-339a-7000-b2f3-887a08fcd677', 1798169375722714, '50', '2026-12-25 03:29:35.94404+00'),
	('01a2ab3f-3580-7000-b5b7-7c35aae95fdb', 1798169376167923, '50', '2026-12-25 03:29:36.201907+00'),
	('01a2ab3f-33f9-7000-8780-0b24099aca3b', 1798169375889988, '50', '2026-12-25 03:29:36.251305+00'),
	('01a2ab3f-3549-7000-b375-61e5931c88b0', 1798169376081307, '50', '2026-12-25 03:29:36.251342+00'),
	('01a2ab3f-3598-7000-9fa9-df4f201bab95', 1798169376160138, '50', '2026-12-25 03:29:36.251349+00');
INSERT INTO workhorse.job_run VALUES
	('01a2ab3f-3257-7000-b6d5-7efe62fd6f5a', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:35.328616+00', 1, 1798169375371545, '64ba73f8-cdc6-42be-baab-522a0549cd27', '2026-12-25 03:29:35.371545+00', '2026-12-25 03:30:05.371545+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-326f-7000-b151-de978e737c0c', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:29:35.744833+00', 1, 1798169375371545, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3f-33f9-7000-8780-0b24099aca3b', 'limited', 'long', 'running', 0, 'a', '2026-12-25 03:29:35.744612+00', 1, 1798169375889988, '64ba73f8-cdc6-42be-baab-522a0549cd27', '2026-12-25 03:29:35.889988+00', '2026-12-25 03:30:05.889988+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-3281-7000-b44b-0080992d5b00', 'default', 'listening', 'waiting', 0, NULL, '2027-12-25 03:29:35.910899+00', 1, 1798169375391569, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3f-339d-7000-a1a7-dacde9022320', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:29:35.910899+00', 1, 1798169375669823, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'default', 'parent', 'waiting', 0, NULL, '2027-12-25 03:29:35.969189+00', 1, 1798169375444611, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3f-332c-7000-ae9d-b108f998d974', 'default', 'failing', 'scheduled', 0, NULL, '2026-12-25 04:29:35.990385+00', 1, 1798169375589070, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-3580-7000-b5b7-7c35aae95fdb', 'ordered', 'sleeping', 'waiting', 0, 'a', '2026-12-25 04:29:36.209774+00', 1, 1798169376167923, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, true),
	('01a2ab3f-35a3-7000-b748-7e897b2e201c', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:36.204494+00', 1, 1798169376223069, '64ba73f8-cdc6-42be-baab-522a0549cd27', '2026-12-25 03:29:36.223069+00', '2026-12-25 03:30:06.223069+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4955-7000-8716-3cd9259c6edc', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:41.550428+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4b52-7000-9710-dd5796f7dcdb', 'paused', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:41.728122+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4b6f-7000-a135-f4b89fdc6a63', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:41.758679+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4b91-7000-8873-a84b19b21dcb', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4be1-7000-bf5b-8f8b5f82fa1a', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.12+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4c22-7000-aa50-09ba54bfdc2a', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.0001+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4c3c-7000-b7c7-4794f24cd432', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.123456+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4c6d-7000-a6fd-907b0117a2d8', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:42.002304+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-3598-7000-9fa9-df4f201bab95', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:36.153671+00', 1, 1798169376160138, '64ba73f8-cdc6-42be-baab-522a0549cd27', '2026-12-25 03:29:36.160138+00', '2026-12-25 03:30:06.160138+00', NULL, false, false, 0, NULL, '01a2ab3f-4efb-7000-91be-39cae9598543', false),
	('01a2ab3f-4c8a-7000-9575-16890f53e0ab', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:42.051339+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4cab-7000-b6d8-d9afd424a8c1', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:42.062043+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4cbb-7000-844b-1bfee943a847', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:42.092782+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4cd2-7000-8943-a35e62bbaa3c', 'default', 'long', 'ready', 0, NULL, '2026-12-25 03:29:42.209968+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4d5c-7000-901e-810b87c0e519', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:42.244862+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4d66-7000-ad57-2401d8e99c70', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:42.253868+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4d78-7000-9e02-b0cccc2646c3', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4d8a-7000-9cbd-44a1ffe58e75', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4e28-7000-92a0-86c61853dd4d', 'default', 'failing', 'ready', 0, NULL, '2026-12-25 03:29:42.463057+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4eca-7000-9318-9d126a9460b2', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:42.607234+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4ed5-7000-8ad0-ba6e9d0637cd', 'ordered', 'echo', 'ready', 0, 'a', '2026-12-25 03:29:42.625187+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4ee9-7000-8b8a-da7cd96ad4b2', 'default', 'long', 'scheduled', 0, NULL, '2026-12-25 04:29:42.645413+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-4efb-7000-91be-39cae9598543', 'default', 'long', 'waiting', 0, NULL, '2026-12-25 03:29:42.693921+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, '01a2ab3f-3598-7000-9fa9-df4f201bab95', NULL, false);
INSERT INTO workhorse.job_statistics VALUES
	(1, '2026-12-25 03:29:42.864632+00', '{"jobs": [{"jobs": 8, "queue": "default", "state": "ready"}, {"jobs": 3, "queue": "default", "state": "running"}, {"jobs": 7, "queue": "default", "state": "scheduled"}, {"jobs": 5, "queue": "default", "state": "waiting"}, {"jobs": 4, "queue": "limited", "state": "ready"}, {"jobs": 1, "queue": "limited", "state": "running"}, {"jobs": 1, "queue": "ordered", "state": "ready"}, {"jobs": 1, "queue": "ordered", "state": "waiting"}, {"jobs": 1, "queue": "paused", "state": "ready"}], "keys": [{"keys": 2, "key_mode": "debounce-slot"}, {"keys": 19, "key_mode": "idempotency"}, {"keys": 2, "key_mode": "throttle-slot"}, {"keys": 3, "key_mode": "debounce"}, {"keys": 4, "key_mode": "dedupe"}, {"keys": 1, "key_mode": "throttle"}], "nodes": [{"nodes": 1}], "unhandled": [{"jobs": 1, "type": "echo", "queue": "paused"}], "deadLetters": [{"jobs": 1, "type": "failing", "queue": "default"}], "oldestReady": [{"queue": "default", "ready_since": "2026-12-25T03:29:41.550428+00:00"}, {"queue": "paused", "ready_since": "2026-12-25T03:29:41.728122+00:00"}, {"queue": "limited", "ready_since": "2020-01-01T00:00:00+00:00"}, {"queue": "ordered", "ready_since": "2026-12-25T03:29:42.625187+00:00"}]}');
INSERT INTO workhorse.job_wait VALUES
	('01a2ab3f-326f-7000-b151-de978e737c0c', 'nap', 'sleep', 2, 1798169375371545, '2026-12-25 03:29:35.744833+00', '2026-12-25 04:29:35.744833+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3281-7000-b44b-0080992d5b00', 'payment', 'event', 2, 1798169375391569, '2026-12-25 03:29:35.910899+00', NULL, NULL, 'paid', '{"/order": 7}', '2026-12-25 03:29:35.390915+00', NULL, NULL, NULL),
	('01a2ab3f-3380-7000-8c06-d2f69a3e034a', 'nap', 'sleep', 2, 1798169375722714, '2026-12-25 03:29:35.910899+00', '2026-12-25 04:29:35.910899+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-339d-7000-a1a7-dacde9022320', 'nap', 'sleep', 2, 1798169375669823, '2026-12-25 03:29:35.910899+00', '2026-12-25 04:29:35.910899+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-32ac-7000-81fc-a3ceaa700339', 'child', 'child', 0, 1798169375444611, '2026-12-25 03:29:35.969189+00', NULL, '01a2ab3f-339d-7000-a1a7-dacde9022320', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-32df-7000-b0b4-b01cdd291db7', 'child', 'child', 0, 1798169375505050, '2026-12-25 03:29:35.969189+00', NULL, '01a2ab3f-3380-7000-8c06-d2f69a3e034a', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-3580-7000-b5b7-7c35aae95fdb', 'nap', 'sleep', 2, 1798169376167923, '2026-12-25 03:29:36.209774+00', '2026-12-25 04:29:36.209774+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.key_secret VALUES
	(1, '\x275c32bf688c7fed867aa2b7cd4d77a8c9144aed2f6721e4e52829437bd3eedc', '\x11a014081fde178340ba02a7bdba81619b6108fddb6f5b4ea89c49f28f0ee3a6');
INSERT INTO workhorse.queue_control VALUES
	('paused', '2026-12-25 03:29:42.383682+00', 'operator', 'test');
INSERT INTO workhorse.recurring_job VALUES
	('hourly', 'echo', 'default', '"hourly"', 0, NULL, '{}', '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '0 0 * * * *', NULL, 'UTC', false, true, NULL, NULL, '2026-12-25 04:00:00+00', NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO workhorse.start_rate VALUES
	('limited', '', '2026-12-25 03:30:11.890322+00'),
	('limited', 'a', '2026-12-25 03:30:47.894244+00');
INSERT INTO workhorse.subscription VALUES
	('ordered', 'subscriber', 'default', '{"/country": "de"}', '{order}', '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:34.42942+00', NULL, NULL, NULL);
INSERT INTO workhorse.worker VALUES
	('64ba73f8-cdc6-42be-baab-522a0549cd27', 'release', '{limited,default,ordered}', '{echo,subscriber,long,failing,sleeping,listening,parent}', '{}', '{}', 14, '2026-12-25 03:29:34.618279+00', '2026-12-25 03:30:04.618279+00');
SELECT pg_catalog.setval('workhorse.follow_up_id_seq', 6, true);
SELECT pg_catalog.setval('workhorse.job_event_id_seq', 8, true);
