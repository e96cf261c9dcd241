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
	('echo', '01a2ab3e-eb81-7000-a6d8-0013704e8886'),
	('long', '01a2ab3e-ec25-7000-9d8d-c4399f664458'),
	('sleeping', '01a2ab3e-ec34-7000-a0f5-0302428abab9'),
	('listening', '01a2ab3e-ec4e-7000-a49a-81abbd798d7e'),
	('parent', '01a2ab3e-ec81-7000-8764-e76fab674c6f'),
	('cancelled-parent', '01a2ab3e-eca0-7000-a339-ef3840d062d1'),
	('retrying', '01a2ab3e-ecf1-7000-8617-734ab0feb0f3'),
	('dead', '01a2ab3e-ecfd-7000-acaf-f10f81ff2082'),
	('redriven', '01a2ab3e-ed0b-7000-abd2-ec22c699a798'),
	('limited', '01a2ab3e-ed37-7000-9b31-a90b029529c4'),
	('retained', '01a2ab3e-edbc-7000-a457-6fe15f1ec87a'),
	('dispatched-event', '01a2ab3e-ee4a-7000-b25d-e1677b3833b8'),
	('ready', '01a2ab3f-025a-7000-b4dd-102a34e652c5'),
	('paused', '01a2ab3f-0314-7000-829a-62d5a834e784'),
	('scoped', '01a2ab3f-0320-7000-bcd2-1eb32da7b20c'),
	('options-00', '01a2ab3f-0330-7000-b026-826af4daaedb'),
	('options-00.120', '01a2ab3f-0353-7000-830c-9df8d9dd269a'),
	('options-00.000100', '01a2ab3f-0378-7000-a6bd-78927890b755'),
	('options-00.123456789', '01a2ab3f-0388-7000-bb08-f73dc731d4fd'),
	('reset', '01a2ab3f-039d-7000-968a-7d56faea0c07'),
	('preserve', '01a2ab3f-03b6-7000-b0ed-31fa660903c8'),
	('throttle', '01a2ab3f-03c8-7000-b4ca-70ee07927273'),
	('delayed', '01a2ab3f-03dc-7000-ac5f-6a22b7677729'),
	('superseding', '01a2ab3f-03e9-7000-bcf1-70a3641a3131'),
	('throttle-slot', '01a2ab3f-0435-7000-a8ec-6313f67ae717'),
	('throttle-slot-key', '01a2ab3f-0447-7000-9f0b-1843504f528f'),
	('debounce-slot', '01a2ab3f-0455-7000-a44a-267697e06301'),
	('debounce-slot-key', '01a2ab3f-0465-7000-b718-83fcf6195d3c'),
	('pending-event', '01a2ab3f-047b-7000-a18e-37c775db9ace'),
	('owned', '01a2ab3f-050f-7000-b180-adf06335f1ba'),
	('behind', '01a2ab3f-0516-7000-9fed-73fbbe613777'),
	('follow-up', '01a2ab3f-051b-7000-a236-bced6e012242'),
	('latest', '01a2ab3f-052f-7000-b8ce-0713ebd4d47e'),
	('redrive', '01a2ab3f-04c7-7000-8527-c7eb46f337f6');
INSERT INTO workhorse.checkpoint VALUES
	('01a2ab3e-ec25-7000-9d8d-c4399f664458', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.63272+00'),
	('01a2ab3e-ecf1-7000-8617-734ab0feb0f3', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.642454+00'),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.644473+00'),
	('01a2ab3e-ecfd-7000-acaf-f10f81ff2082', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.657085+00'),
	('01a2ab3e-ec4e-7000-a49a-81abbd798d7e', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.658239+00'),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.661029+00'),
	('01a2ab3e-ec34-7000-a0f5-0302428abab9', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.664194+00'),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 'child', 0, NULL, '01a2ab3e-ed8a-7000-99e6-f8673d5799e1', '2026-12-25 03:29:17.719979+00'),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 'child', 0, NULL, '01a2ab3e-ed80-7000-9989-47bda00f1313', '2026-12-25 03:29:17.765837+00'),
	('01a2ab3e-ed0b-7000-abd2-ec22c699a798', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.773825+00'),
	('01a2ab3e-ed8a-7000-99e6-f8673d5799e1', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.844645+00'),
	('01a2ab3e-ed80-7000-9989-47bda00f1313', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.870656+00'),
	('01a2ab3e-ed37-7000-9b31-a90b029529c4', 'first', 1, '"release"', NULL, '2026-12-25 03:29:17.937026+00'),
	('01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', 'first', 1, '"release"', NULL, '2026-12-25 03:29:18.117217+00'),
	('01a2ab3e-ef26-7000-99cd-492fc6e7e28f', 'first', 1, '"release"', NULL, '2026-12-25 03:29:18.1465+00'),
	('01a2ab3e-ef0a-7000-bdfe-cea29f5d662d', 'first', 1, '"release"', NULL, '2026-12-25 03:29:18.168233+00'),
	('01a2ab3e-ef36-7000-a29d-541fe67e3d16', 'first', 1, '"release"', NULL, '2026-12-25 03:29:18.203827+00');
INSERT INTO workhorse.databasechangelog VALUES
	('schema', 'workhorse', 'dev/workhorse/db/changelog.sql', '2026-12-25 03:29:13.991839', 1, 'EXECUTED', '9:bcdfe40f74b2569b04f7f648e2de5e33', 'sql', '', NULL, '4.33.0', NULL, NULL, '8169354077');
INSERT INTO workhorse.databasechangeloglock VALUES
	(1, false, NULL, NULL);
INSERT INTO workhorse.event VALUES
	('01a2ab3e-ee4a-7000-b25d-e1677b3833b8', 'ordered', '{"order": "dispatched-event", "country": "de"}', '2026-12-25 03:29:17.998817+00', '\x4bc71efe5f74234aab717a95d8fc86b12af71bd536d9891e1247b6ba6b3821b9', 'dis…t', 16, 'subscriber', '2026-12-25 03:29:18.00635+00', NULL),
	('01a2ab3f-047b-7000-a18e-37c775db9ace', 'ordered', '{"order": "pending-event", "country": "de"}', '2026-12-25 03:29:23.594138+00', '\x9d67c6d65ea4f583cf3d8d1ac9e8ff5ebf92f8a6207014f98ea8f28f803717cd', 'pe…t', 13, NULL, NULL, NULL);
INSERT INTO workhorse.follow_up OVERRIDING SYSTEM VALUE VALUES
	(6, '01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', 'cancel-children');
INSERT INTO workhorse.job VALUES
	('01a2ab3e-eb81-7000-a6d8-0013704e8886', 'default', 'echo', '{"name": "echo"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.300483+00', '\x3a48cc7a16abb993ec8e39d513019bdfc491def7ca7877634ed3394176ccf322', 'idempotency', 'default', '••••', 4, '\xc9b812c4da46cab9c40c34fcca37e5db2e88e79825c43f20831028be70754cf4', 86400000, '2026-12-26 03:29:17.300483+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec25-7000-9d8d-c4399f664458', 'default', 'long', '{"name": "long"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.351216+00', '\xf8df3bbd1c3d1c3d144a4b533874703fbf25801022036eca34a11446d3018581', 'idempotency', 'default', '••••', 4, '\x7a53abf07155d735084e25d2aeb63064584f3790aba804cb86a32fe554d194f4', 86400000, '2026-12-26 03:29:17.351216+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec34-7000-a0f5-0302428abab9', 'default', 'sleeping', '{"name": "sleeping"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.386125+00', '\x8cc3f1aff28d4c0d98c9234423c02b5947555054a5a0e811476e877235f5bf3a', 'idempotency', 'default', '••••••••', 8, '\xb0ebfbb9a88ec6159d65936b899eeee1d40c16134b966e17b985ce0f048b884a', 86400000, '2026-12-26 03:29:17.386125+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec4e-7000-a49a-81abbd798d7e', 'default', 'listening', '{"name": "listening"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.416271+00', '\x9df12f98e72d00e0689fdaae8defc5156d0bc82069952efc6ea9987b366c83b2', 'idempotency', 'default', '•••••••••', 9, '\x4545a505ee7f4d10216708d61954663bcac384a38d7f5439828ee07b5c7b3723', 86400000, '2026-12-26 03:29:17.416271+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 'default', 'parent', '{"name": "parent"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.470558+00', '\x25bdc49b5e3adcb918c8ebcdebc860f66ff89e8c9a565d8eff9da7811ca589b1', 'idempotency', 'default', '••••••', 6, '\xd8a92b003bb38d6d0410874c7e89f34359abdb124632a4b2070135d243751ed1', 86400000, '2026-12-26 03:29:17.470558+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 'default', 'parent', '{"name": "cancelled-parent"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.526101+00', '\xd77218384860e2b83b8a1c87df36e9d18d266c5f4f3e65d1296a08116e004ddc', 'idempotency', 'default', 'can…t', 16, '\xe578d526f61b0bbab5e51816f7768592d3b3d414f999f3d8780e363938aa4427', 86400000, '2026-12-26 03:29:17.526101+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ecf1-7000-8617-734ab0feb0f3', 'default', 'failing', '{"name": "retrying"}', 0, NULL, NULL, NULL, '{"given": ["retryPolicy"], "maxAttempts": "25", "retryPolicy": "fixed:PT1H"}', '2026-12-25 03:29:17.555611+00', '\x46a7e4a212177a9e3c26f175ea925c38ddf4cb6ddd4996a172ed2c78e365b384', 'idempotency', 'default', '••••••••', 8, '\x6b01dca73d7eedc8eb942aa2c7db5933a31a5422b3c16d8e30f83d2d4fdceaee', 86400000, '2026-12-26 03:29:17.555611+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ecfd-7000-acaf-f10f81ff2082', 'default', 'failing', '{"name": "dead"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.567901+00', '\x0e2c0f0fcef7d541c370426cffe3a59d3b13353cacd2a3f5b6e486eb2e7bece6', 'idempotency', 'default', '••••', 4, '\x8ec21360ab1e2588301eda28bcbc686be9b7aeb03fa788e7fabbcd28958440fc', 86400000, '2026-12-26 03:29:17.567901+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ed0b-7000-abd2-ec22c699a798', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.603074+00', '\x89c3f7270201a460902ab382b96708f5a91633455481b883098651e1e19cfc05', 'idempotency', 'default', '••••••••', 8, '\x4a21ab772671370e0ed3b0b9ee4f5f8c382fa294f0636e2f375ed38ca79baba6', 86400000, '2026-12-26 03:29:17.603074+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ed8a-7000-99e6-f8673d5799e1', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.719979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, '01a2ab3e-ec81-7000-8764-e76fab674c6f', 'child', true, 1, NULL, NULL),
	('01a2ab3e-ed37-7000-9b31-a90b029529c4', 'limited', 'long', '{"name": "limited"}', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.72145+00', '\x7481b89e1b41b2d25a69384f7a7616981bc5a8bcb7a462ef04374bc1014ce6ee', 'idempotency', 'default', '•••••••', 7, '\x6278851f70da8261c5ec614643ddce85b87f7452d4a62589757f5af6fef9cdf0', 86400000, '2026-12-26 03:29:17.72145+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ed80-7000-9989-47bda00f1313', 'default', 'sleeping', '"child"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.765837+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, '01a2ab3e-eca0-7000-a339-ef3840d062d1', 'child', true, 1, NULL, NULL),
	('01a2ab3e-edbc-7000-a457-6fe15f1ec87a', 'default', 'echo', '{"name": "retained"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:17.841457+00', '\x091f48fc32cb3ca4a4e36c99837f49cfa1678252a566bf055fe043af4af3c3f5', 'dedupe', NULL, '••••••••', 8, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ee4a-7000-8556-75cb2307bb33', 'default', 'subscriber', '{"order": "dispatched-event"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:18.00635+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"id": "01a2ab3e-ee4a-7000-b25d-e1677b3833b8", "name": "ordered", "emittedAt": "2026-12-25T03:29:17.998817Z"}', NULL),
	('01a2ab3e-ef0a-7000-bdfe-cea29f5d662d', 'ordered', 'sleeping', '"ahead"', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:18.101364+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ef36-7000-a29d-541fe67e3d16', 'default', 'long', '"followed"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:18.142021+00', NULL, 'debounce', 'default', '••••••••', 8, '\xc5fbd8ab26c56fa5d91b310d32f742d15e7932143bd3f20cebb4cea7240057ce', 3600000, '2026-12-25 03:29:18.150914+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-025a-7000-b4dd-102a34e652c5', 'default', 'echo', '{"name": "ready"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.183395+00', '\x67852900bfc18ece3d02413c2ea419f8676564764865ea3f0b9d3c9b3b895931', 'idempotency', 'default', '•••••', 5, '\x0e009209efed18a39fd269629caf64427da74a98a62cb52309b691f9da4624de', 86400000, '2026-12-26 03:29:23.183395+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0314-7000-829a-62d5a834e784', 'paused', 'echo', '{"name": "paused"}', 0, NULL, NULL, NULL, '{"given": ["queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.224911+00', '\x514dfc380a3e67c980294281ffffa5fead26de6893eae703fde5e9de6d9e350b', 'idempotency', 'default', '••••••', 6, '\x940ca87f5a882898aefa5c4a27d38804d030e8c2b294e8def8d61a745142ad89', 86400000, '2026-12-26 03:29:23.224911+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0320-7000-bcd2-1eb32da7b20c', 'default', 'echo', '{"name": "scoped"}', 0, NULL, NULL, NULL, '{"given": ["ttl"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.235908+00', '\x9c591b3f4a386d3b0fcec7eb15d54bfff7bea1cc3baae617e5c36fb7fd7e6d8e', 'idempotency', 'redrive', '•••', 3, '\xd2f44153a3c67454dd868d70e2d561cc019fc1a72e9525d1f9a890a34c97eec0', 3600000, '2026-12-25 04:29:23.235908+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0330-7000-b026-826af4daaedb', 'limited', 'echo', '{"name": "options-00"}', 70, 'a', '2020-01-01 00:00:00+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:23.276277+00', '\x927b05d4be08b489a1d0913c7c259b64aaad52694b948773a2d50444b8563c33', 'idempotency', 'default', '••', 2, '\x942f5f9cf356afd72f2db908bb8b33d0f1219bed763ff9678caa7b25da28c098', 86400000, '2026-12-26 03:29:23.276277+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0353-7000-830c-9df8d9dd269a', 'limited', 'echo', '{"name": "options-00.120"}', 70, 'a', '2020-01-01 00:00:00.12+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.120Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:23.306579+00', '\xc7e5c232b6dcaa9b4e53bc6b6b46685873491774417e1b5797ad13c08ead5060', 'idempotency', 'default', '••••••', 6, '\xbdae89b87a6af0ab42d38e438e350b6feb3f3067cf55c20f9f2024ff4b1b3249', 86400000, '2026-12-26 03:29:23.306579+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0378-7000-a6bd-78927890b755', 'limited', 'echo', '{"name": "options-00.000100"}', 70, 'a', '2020-01-01 00:00:00.0001+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.000100Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:23.330809+00', '\xf700c6a2c4853bb1674907b746e33a2ec924c1cf1ba78a696ae73e51e785289d', 'idempotency', 'default', '•••••••••', 9, '\x0835adca9e958d5ff30823c23ec2e391ea4fea50cd358d30be97c730228b77d7', 86400000, '2026-12-26 03:29:23.330809+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', 'default', 'long', '"superseded"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:18.042408+00', NULL, 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3f-03e9-7000-bcf1-70a3641a3131', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ef26-7000-99cd-492fc6e7e28f', 'default', 'long', '"outdated"', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:18.119539+00', NULL, 'dedupe', NULL, '••••••', 6, NULL, NULL, NULL, 0, NULL, NULL, NULL, '01a2ab3f-052f-7000-b8ce-0713ebd4d47e', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0388-7000-bb08-f73dc731d4fd', 'limited', 'echo', '{"name": "options-00.123456789"}', 70, 'a', '2020-01-01 00:00:00.123456+00', '{a,b}', '{"given": ["concurrencyKey", "deadline", "executionTimeout", "maxAttempts", "priority", "queue", "retryPolicy", "runAt", "tags"], "deadline": "2100-01-01T00:00:00.123456Z", "maxAttempts": "7", "retryPolicy": "exponential:PT1S:PT1H", "executionTimeout": "3600000"}', '2026-12-25 03:29:23.349429+00', '\x253397276a3d83bb265f98938f75fb7b821886fdd7b181e57c0ccd4566ce3fbd', 'idempotency', 'default', '00…9', 12, '\x71414cc5ea899e54b64f9c73a55466c428fcca2105fd16dc6988561cab6cc3e7', 86400000, '2026-12-26 03:29:23.349429+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-039d-7000-968a-7d56faea0c07', 'default', 'echo', '{"name": "reset"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.372134+00', '\x5edb83a02266be22a03b1a141162ec3743471357c44c0256fd8129b3a09ba35b', 'debounce', 'default', '•••••', 5, '\xd1ab8837f4f2e5d8ca5de61396cdf555c6741112ce58b78dbc2aa32a55726b5a', 3600000, '2026-12-25 04:29:23.372134+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-03b6-7000-b0ed-31fa660903c8', 'default', 'echo', '{"name": "preserve"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.391938+00', '\x0f9920338b26c35d8f15c2ef1d3611a489f6350b8e322c917de82e5ecc51c296', 'debounce', 'default', '••••••••', 8, '\xbc48fb94c3caf6c463567bf0b7b625964c74483506bec29b5f6f4e32d568d6f6', 3600000, '2026-12-25 04:29:23.391938+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-03c8-7000-b4ca-70ee07927273', 'default', 'echo', '{"name": "throttle"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.403366+00', '\x99badcf90bced91af5e958e568714e468410f3ce492f4574d413e38198b43151', 'throttle', 'default', '••••••••', 8, '\x72c680d0960490477e686eb0ae2f7fccc3ef78d9b0fc5fd99471a2658c0f6616', 3600000, '2026-12-25 04:29:23.403366+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-03dc-7000-ac5f-6a22b7677729', 'default', 'echo', '{"name": "delayed"}', 0, NULL, NULL, NULL, '{"delay": "3600000", "given": ["delay"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.422878+00', '\xa63ffcbdaac3374df37d2267253d9501ae742b553ba2e4aea318d3723abed2b8', 'dedupe', NULL, '•••••••', 7, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-03e9-7000-bcf1-70a3641a3131', 'default', 'long', '{"name": "superseding"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.49512+00', '\x169dcd85a9c6dca32144efb122f7688ae128f8caf64b8f4e8fcc355bd35e5c58', 'dedupe', NULL, '••••••••••', 10, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0435-7000-a8ec-6313f67ae717', 'default', 'echo', '{"name": "throttle-slot"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.515109+00', '\x0ffd345d154ad372b9b8886795c628df722dbd568ee91902604166b5b821348a', 'throttle-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0447-7000-9f0b-1843504f528f', 'default', 'echo', '{"name": "throttle-slot-key"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.538657+00', '\xf3f878b1ab5b5371757ffa07e3bf214d9804ea2016e23e34331cd488499d0927', 'throttle-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0455-7000-a44a-267697e06301', 'default', 'echo', '{"name": "debounce-slot"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.55029+00', '\xf35722c8c7309d41f8aa387c21e997091100f44860d4a8c1a71123ba4cb0c352', 'debounce-slot', NULL, NULL, NULL, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0465-7000-b718-83fcf6195d3c', 'default', 'echo', '{"name": "debounce-slot-key"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.565748+00', '\x4b75938831a311d515b892b590ab3c38a80172164c6688b961573b422a7be62e', 'debounce-slot', NULL, '•', 1, NULL, 3600000, '2026-12-25 04:00:00+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-04c7-7000-8527-c7eb46f337f6', 'default', 'failing', '{"name": "redriven"}', 0, NULL, NULL, NULL, '{"given": ["maxAttempts"], "maxAttempts": "1", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.66528+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, '01a2ab3e-ed0b-7000-abd2-ec22c699a798', '\x4f279d57dcfad950d2c173991485c4a2083fbe703bc4a58b1c8f73e727d35787', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-050f-7000-b180-adf06335f1ba', 'default', 'echo', '{"name": "owned"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.731648+00', '\x88a7255d40f87a7e2141bd43fcf73ad3fbbfa269d7fa6333e9caf429c0a7d90a', 'idempotency', 'default', '•••••', 5, '\xf9fb73063b996261a5318c03988583b8bba945981005e9da4590bf046b9ad26d', 86400000, '2026-12-26 03:29:23.731648+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-0516-7000-9fed-73fbbe613777', 'ordered', 'echo', '{"name": "behind"}', 0, 'a', NULL, NULL, '{"given": ["concurrencyKey", "queue"], "maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.737633+00', '\x23603ac784b57bd752b30c3d10c0becac06aea8daed0f3b9929b24c6cd32f6c8', 'idempotency', 'default', '••••••', 6, '\xcdb0f0ab1093682a7976cbc24ba04d253567bee4288f3a0de53a7395532e1ad0', 86400000, '2026-12-26 03:29:23.737633+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-051b-7000-a236-bced6e012242', 'default', 'long', '{"name": "follow-up"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.750543+00', '\x3956537222be5a79274f2d90f528d0124eb83f512ab2465033e1a460a8a4e9cf', 'debounce', 'default', '••••••••', 8, '\xcefa249ca931f2e33fa09d86e40f0a08139c7208198859413809447f8ea1a16b', 3600000, '2026-12-25 04:29:23.750543+00', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3f-052f-7000-b8ce-0713ebd4d47e', 'default', 'long', '{"name": "latest"}', 0, NULL, NULL, NULL, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:23.778981+00', '\x05b5f0059d730d8cb0578d4a393f72294892ab75c734ceb265989034c5975747', 'dedupe', NULL, '••••••', 6, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.job_event OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2ab3e-ed0b-7000-abd2-ec22c699a798', '2026-12-25 03:29:17.905215+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(2, '01a2ab3e-ecf1-7000-8617-734ab0feb0f3', '2026-12-25 03:29:17.905215+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(3, '01a2ab3e-ecfd-7000-acaf-f10f81ff2082', '2026-12-25 03:29:17.96172+00', 'attempt-failed', 1, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}'),
	(4, '01a2ab3e-ef36-7000-a29d-541fe67e3d16', '2026-12-25 03:29:18.150914+00', 'run-now', NULL, '{"by": "operator", "reason": "test"}'),
	(5, '01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', '2026-12-25 03:29:23.49512+00', 'superseded', 1, '{"as": "01a2ab3f-03e9-7000-bcf1-70a3641a3131", "message": "superseded by reinvoke"}'),
	(6, '01a2ab3e-eca0-7000-a339-ef3840d062d1', '2026-12-25 03:29:23.641285+00', 'cancelled', NULL, '{"by": "operator", "reason": "test", "interrupt": false}'),
	(7, '01a2ab3e-ed80-7000-9989-47bda00f1313', '2026-12-25 03:29:23.647249+00', 'cancelled', NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-eca0-7000-a339-ef3840d062d1", "interrupt": false}'),
	(8, '01a2ab3e-ed0b-7000-abd2-ec22c699a798', '2026-12-25 03:29:23.66528+00', 'redriven', NULL, '{"as": "01a2ab3f-04c7-7000-8527-c7eb46f337f6", "by": "operator", "reason": "test"}');
INSERT INTO workhorse.job_outcome VALUES
	('01a2ab3e-eb81-7000-a6d8-0013704e8886', 'succeeded', 1, '{"name": "echo"}', NULL, '2026-12-25 03:29:17.323371+00', '2026-12-25 03:29:17.743517+00', NULL, DEFAULT),
	('01a2ab3e-ed0b-7000-abd2-ec22c699a798', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}', '2026-12-25 03:29:17.65612+00', '2026-12-25 03:29:17.905215+00', NULL, DEFAULT),
	('01a2ab3e-edbc-7000-a457-6fe15f1ec87a', 'succeeded', 1, '{"name": "retained"}', NULL, '2026-12-25 03:29:17.798329+00', '2026-12-25 03:29:17.905215+00', NULL, DEFAULT),
	('01a2ab3e-ecfd-7000-acaf-f10f81ff2082', 'failed', 1, NULL, '{"type": "java.lang.IllegalStateException", "stack": "java.lang.IllegalStateException", "message": "The bank is closed"}', '2026-12-25 03:29:17.584846+00', '2026-12-25 03:29:17.96172+00', NULL, DEFAULT),
	('01a2ab3e-ee4a-7000-8556-75cb2307bb33', 'succeeded', 1, '{"order": "dispatched-event"}', NULL, '2026-12-25 03:29:18.023154+00', '2026-12-25 03:29:18.065497+00', NULL, DEFAULT),
	('01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', 'superseded', 1, NULL, '{"type": "superseded", "message": "superseded by reinvoke"}', '2026-12-25 03:29:18.067058+00', '2026-12-25 03:29:23.49512+00', NULL, DEFAULT),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 'cancelled', 1, NULL, '{"by": "operator", "reason": "test", "interrupt": false}', NULL, '2026-12-25 03:29:23.641285+00', NULL, DEFAULT),
	('01a2ab3e-ed80-7000-9989-47bda00f1313', 'cancelled', 1, NULL, '{"by": "workhorse", "reason": "with its parent 01a2ab3e-eca0-7000-a339-ef3840d062d1", "interrupt": false}', NULL, '2026-12-25 03:29:23.647249+00', NULL, DEFAULT);
INSERT INTO workhorse.job_progress VALUES
	('01a2ab3e-ec25-7000-9d8d-c4399f664458', 1798169357376614, '50', '2026-12-25 03:29:17.680831+00'),
	('01a2ab3e-ec4e-7000-a49a-81abbd798d7e', 1798169357462500, '50', '2026-12-25 03:29:17.681008+00'),
	('01a2ab3e-ecfd-7000-acaf-f10f81ff2082', 1798169357584846, '50', '2026-12-25 03:29:17.681019+00'),
	('01a2ab3e-ec34-7000-a0f5-0302428abab9', 1798169357397563, '50', '2026-12-25 03:29:17.850792+00'),
	('01a2ab3e-ecf1-7000-8617-734ab0feb0f3', 1798169357563620, '50', '2026-12-25 03:29:17.850903+00'),
	('01a2ab3e-ed0b-7000-abd2-ec22c699a798', 1798169357656120, '50', '2026-12-25 03:29:17.850911+00'),
	('01a2ab3e-ed80-7000-9989-47bda00f1313', 1798169357798329, '50', '2026-12-25 03:29:17.945531+00'),
	('01a2ab3e-ed8a-7000-99e6-f8673d5799e1', 1798169357747101, '50', '2026-12-25 03:29:17.945566+00'),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 1798169357462500, '50', '2026-12-25 03:29:17.974998+00'),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 1798169357513041, '50', '2026-12-25 03:29:17.975029+00'),
	('01a2ab3e-ef0a-7000-bdfe-cea29f5d662d', 1798169358141657, '50', '2026-12-25 03:29:18.191191+00'),
	('01a2ab3e-ed37-7000-9b31-a90b029529c4', 1798169357768807, '50', '2026-12-25 03:29:18.257427+00'),
	('01a2ab3e-eed9-7000-8dbf-64e97bbafa0b', 1798169358067058, '50', '2026-12-25 03:29:18.257458+00'),
	('01a2ab3e-ef26-7000-99cd-492fc6e7e28f', 1798169358130795, '50', '2026-12-25 03:29:18.257463+00'),
	('01a2ab3e-ef36-7000-a29d-541fe67e3d16', 1798169358178841, '50', '2026-12-25 03:29:18.257467+00');
INSERT INTO workhorse.job_run VALUES
	('01a2ab3e-ec25-7000-9d8d-c4399f664458', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:17.351216+00', 1, 1798169357376614, '0d5b09c6-c33c-4ef0-b1c8-6db3768dcc9f', '2026-12-25 03:29:17.376614+00', '2026-12-25 03:29:47.376614+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3e-ed37-7000-9b31-a90b029529c4', 'limited', 'long', 'running', 0, 'a', '2026-12-25 03:29:17.713602+00', 1, 1798169357768807, '0d5b09c6-c33c-4ef0-b1c8-6db3768dcc9f', '2026-12-25 03:29:17.768807+00', '2026-12-25 03:29:47.768807+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3e-ec34-7000-a0f5-0302428abab9', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:29:17.876337+00', 1, 1798169357397563, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3e-ec4e-7000-a49a-81abbd798d7e', 'default', 'listening', 'waiting', 0, NULL, '2027-12-25 03:29:17.876337+00', 1, 1798169357462500, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3e-ecf1-7000-8617-734ab0feb0f3', 'default', 'failing', 'scheduled', 0, NULL, '2026-12-25 04:29:17.905215+00', 1, 1798169357563620, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3e-ed8a-7000-99e6-f8673d5799e1', 'default', 'sleeping', 'waiting', 0, NULL, '2026-12-25 04:29:17.953995+00', 1, 1798169357747101, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 'default', 'parent', 'waiting', 0, NULL, '2027-12-25 03:29:17.982854+00', 1, 1798169357462500, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, false),
	('01a2ab3e-ef36-7000-a29d-541fe67e3d16', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:18.150914+00', 1, 1798169358178841, '0d5b09c6-c33c-4ef0-b1c8-6db3768dcc9f', '2026-12-25 03:29:18.178841+00', '2026-12-25 03:29:48.178841+00', NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3e-ef0a-7000-bdfe-cea29f5d662d', 'ordered', 'sleeping', 'waiting', 0, 'a', '2026-12-25 04:29:18.201002+00', 1, 1798169358141657, NULL, NULL, NULL, NULL, true, false, 0, NULL, NULL, true),
	('01a2ab3f-025a-7000-b4dd-102a34e652c5', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.147337+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0314-7000-829a-62d5a834e784', 'paused', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.224911+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0320-7000-bcd2-1eb32da7b20c', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.235908+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0330-7000-b026-826af4daaedb', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0353-7000-830c-9df8d9dd269a', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.12+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0378-7000-a6bd-78927890b755', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.0001+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0388-7000-bb08-f73dc731d4fd', 'limited', 'echo', 'ready', 70, 'a', '2020-01-01 00:00:00.123456+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-039d-7000-968a-7d56faea0c07', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:23.372134+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3e-ef26-7000-99cd-492fc6e7e28f', 'default', 'long', 'running', 0, NULL, '2026-12-25 03:29:18.119539+00', 1, 1798169358130795, '0d5b09c6-c33c-4ef0-b1c8-6db3768dcc9f', '2026-12-25 03:29:18.130795+00', '2026-12-25 03:29:48.130795+00', NULL, false, false, 0, NULL, '01a2ab3f-052f-7000-b8ce-0713ebd4d47e', false),
	('01a2ab3f-03b6-7000-b0ed-31fa660903c8', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:23.391938+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-03c8-7000-b4ca-70ee07927273', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.403366+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-03dc-7000-ac5f-6a22b7677729', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:29:23.422878+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-03e9-7000-bcf1-70a3641a3131', 'default', 'long', 'ready', 0, NULL, '2026-12-25 03:29:23.49512+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0435-7000-a8ec-6313f67ae717', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.515109+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0447-7000-9f0b-1843504f528f', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.538657+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0455-7000-a44a-267697e06301', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0465-7000-b718-83fcf6195d3c', 'default', 'echo', 'scheduled', 0, NULL, '2026-12-25 04:00:00+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-04c7-7000-8527-c7eb46f337f6', 'default', 'failing', 'ready', 0, NULL, '2026-12-25 03:29:23.66528+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-050f-7000-b180-adf06335f1ba', 'default', 'echo', 'ready', 0, NULL, '2026-12-25 03:29:23.731648+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-0516-7000-9fed-73fbbe613777', 'ordered', 'echo', 'ready', 0, 'a', '2026-12-25 03:29:23.737633+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-051b-7000-a236-bced6e012242', 'default', 'long', 'scheduled', 0, NULL, '2026-12-25 04:29:23.750543+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, NULL, NULL, false),
	('01a2ab3f-052f-7000-b8ce-0713ebd4d47e', 'default', 'long', 'waiting', 0, NULL, '2026-12-25 03:29:23.778981+00', 0, 0, NULL, NULL, NULL, NULL, false, false, 0, '01a2ab3e-ef26-7000-99cd-492fc6e7e28f', NULL, false);
INSERT INTO workhorse.job_statistics VALUES
	(1, '2026-12-25 03:29:23.870744+00', '{"jobs": [{"jobs": 8, "queue": "default", "state": "ready"}, {"jobs": 3, "queue": "default", "state": "running"}, {"jobs": 7, "queue": "default", "state": "scheduled"}, {"jobs": 5, "queue": "default", "state": "waiting"}, {"jobs": 4, "queue": "limited", "state": "ready"}, {"jobs": 1, "queue": "limited", "state": "running"}, {"jobs": 1, "queue": "ordered", "state": "ready"}, {"jobs": 1, "queue": "ordered", "state": "waiting"}, {"jobs": 1, "queue": "paused", "state": "ready"}], "keys": [{"keys": 2, "key_mode": "debounce-slot"}, {"keys": 19, "key_mode": "idempotency"}, {"keys": 2, "key_mode": "throttle-slot"}, {"keys": 3, "key_mode": "debounce"}, {"keys": 4, "key_mode": "dedupe"}, {"keys": 1, "key_mode": "throttle"}], "nodes": [{"nodes": 1}], "unhandled": [{"jobs": 1, "type": "echo", "queue": "paused"}], "deadLetters": [{"jobs": 1, "type": "failing", "queue": "default"}], "oldestReady": [{"queue": "default", "ready_since": "2026-12-25T03:29:23.147337+00:00"}, {"queue": "paused", "ready_since": "2026-12-25T03:29:23.224911+00:00"}, {"queue": "limited", "ready_since": "2020-01-01T00:00:00+00:00"}, {"queue": "ordered", "ready_since": "2026-12-25T03:29:23.737633+00:00"}]}');
INSERT INTO workhorse.job_wait VALUES
	('01a2ab3e-ec34-7000-a0f5-0302428abab9', 'nap', 'sleep', 2, 1798169357397563, '2026-12-25 03:29:17.876337+00', '2026-12-25 04:29:17.876337+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec4e-7000-a49a-81abbd798d7e', 'payment', 'event', 2, 1798169357462500, '2026-12-25 03:29:17.876337+00', NULL, NULL, 'paid', '{"/order": 7}', '2026-12-25 03:29:17.416271+00', NULL, NULL, NULL),
	('01a2ab3e-ed80-7000-9989-47bda00f1313', 'nap', 'sleep', 2, 1798169357798329, '2026-12-25 03:29:17.953995+00', '2026-12-25 04:29:17.953995+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ed8a-7000-99e6-f8673d5799e1', 'nap', 'sleep', 2, 1798169357747101, '2026-12-25 03:29:17.953995+00', '2026-12-25 04:29:17.953995+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ec81-7000-8764-e76fab674c6f', 'child', 'child', 0, 1798169357462500, '2026-12-25 03:29:17.982854+00', NULL, '01a2ab3e-ed8a-7000-99e6-f8673d5799e1', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-eca0-7000-a339-ef3840d062d1', 'child', 'child', 0, 1798169357513041, '2026-12-25 03:29:17.982854+00', NULL, '01a2ab3e-ed80-7000-9989-47bda00f1313', NULL, NULL, NULL, NULL, NULL, NULL),
	('01a2ab3e-ef0a-7000-bdfe-cea29f5d662d', 'nap', 'sleep', 2, 1798169358141657, '2026-12-25 03:29:18.201002+00', '2026-12-25 04:29:18.201002+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO workhorse.key_secret VALUES
	(1, '\x536565291ec4046f171139df65240bb8e941bb3cb4484acf8c7249e6d02d4eba', '\xfdbf687e24e0b86281ed0ac4e4185cc8deccb27132c8a8f7ba18f75a9a64349e');
INSERT INTO workhorse.queue_control VALUES
	('paused', '2026-12-25 03:29:23.624872+00', 'operator', 'test');
INSERT INTO workhorse.recurring_job VALUES
	('hourly', 'echo', 'default', '"hourly"', 0, NULL, '{}', '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '0 0 * * * *', NULL, 'UTC', false, true, NULL, NULL, '2026-12-25 04:00:00+00', NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO workhorse.start_rate VALUES
	('limited', '', '2026-12-25 03:29:53.769152+00'),
	('limited', 'a', '2026-12-25 03:30:29.769305+00');
INSERT INTO workhorse.subscription VALUES
	('ordered', 'subscriber', 'default', '{"/country": "de"}', '{order}', '{"maxAttempts": "25", "retryPolicy": "polynomial"}', '2026-12-25 03:29:16.588596+00', NULL, NULL, NULL);
INSERT INTO workhorse.worker VALUES
	('0d5b09c6-c33c-4ef0-b1c8-6db3768dcc9f', 'release', '{limited,ordered,default}', '{echo,subscriber,long,failing,sleeping,listening,parent}', '{}', '{}', 14, '2026-12-25 03:29:16.685309+00', '2026-12-25 03:29:46.685309+00');
SELECT pg_catalog.setval('workhorse.follow_up_id_seq', 6, true);
SELECT pg_catalog.setval('workhorse.job_event_id_seq', 8, true);
