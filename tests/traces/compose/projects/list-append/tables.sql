CREATE TABLE lists (key integer PRIMARY KEY, items bigint[] NOT NULL);
