FLUSH PRIVILEGES;
CREATE DATABASE shop;
USE shop;
CREATE TABLE crossings (id VARCHAR(20) PRIMARY KEY, fare INT NOT NULL, capacity INT NOT NULL, seats_left INT NOT NULL);
INSERT INTO crossings VALUES ('morning', 2400, 7, 7), ('evening', 1900, 6, 6);
CREATE TABLE bookings (
  id CHAR(16) PRIMARY KEY,
  form_token VARCHAR(40) NOT NULL UNIQUE,
  email VARCHAR(80) NOT NULL,
  crossing VARCHAR(20) NOT NULL,
  seats INT NOT NULL,
  amount INT NOT NULL,
  status ENUM('sold_out', 'held', 'declined', 'processing', 'paid', 'cancelled') NOT NULL,
  hold_until DATETIME,
  intent VARCHAR(60),
  action_url VARCHAR(200)
);
CREATE TABLE tickets (
  id CHAR(16) PRIMARY KEY,
  booking CHAR(16) NOT NULL,
  returned BOOL NOT NULL DEFAULT FALSE,
  KEY (booking)
);
CREATE TABLE refunds (
  ticket CHAR(16) PRIMARY KEY,
  intent VARCHAR(60) NOT NULL,
  amount INT NOT NULL,
  attempt INT NOT NULL DEFAULT 1,
  bank_id VARCHAR(60),
  created_at DATETIME NOT NULL DEFAULT NOW()
);
CREATE TABLE events (id VARCHAR(60) PRIMARY KEY);
CREATE TABLE journal (id INT AUTO_INCREMENT PRIMARY KEY, action VARCHAR(120) NOT NULL);

CREATE DATABASE diary;
CREATE TABLE diary.notes (email VARCHAR(80) PRIMARY KEY, bookings TEXT NOT NULL);

CREATE USER shop IDENTIFIED BY 'word';
GRANT ALL ON shop.* TO shop;
GRANT ALL ON diary.* TO shop;
