--liquibase formatted sql

--changeset shop:1
create table shipment (number text primary key);
