// Uses the host `server` for ever. It prints "ok ..." for what works, and "wrong: ..." for a broken
// promise.
//
// usage: protocols redis|memcached|beanstalkd|nginx|mosquitto
#include <cstdio>
#include <map>
#include <vector>

#include "tests/simnet/subjects/clients/connection.h"

namespace {

using namespace std::string_literals;

std::string next_number() {
  static int last = 0;
  return std::to_string(++last);
}

void worked(const std::string& what) {
  std::puts(("ok " + what).c_str());
  usleep(500'000);
}

void expect(bool kept, const std::string& otherwise) {
  if (!kept) {
    std::puts(("wrong: " + otherwise).c_str());
    pause();
  }
}

void redis() {
  static std::vector<std::string> stored;
  Connection server("server", "6379");
  for (const std::string& key : stored) {
    const std::string answer = server.ask("EXISTS " + key);
    Connection::require(answer.starts_with(':'));  // not while it is loading
    expect(answer == ":1", "server has lost " + key);
  }
  for (;;) {
    const std::string key = "key-" + next_number();
    Connection::require(server.ask("SET " + key + " value") == "+OK");
    worked(stored.emplace_back(key));
  }
}

// The two connections are served by different threads.
void memcached() {
  Connection one("server", "11211");
  Connection other("server", "11211");
  for (;;) {
    const std::string key = "key-" + next_number();
    Connection::require(one.ask("set " + key + " 0 0 1\r\na") == "STORED");
    one.write("append " + key + " 0 0 1\r\nb\r\n");  // which meets the deletion
    Connection::require(other.ask("delete " + key) == "DELETED");
    one.line();
    expect(one.ask("get " + key) == "END", "server still has " + key);
    worked(key);
  }
}

void beanstalkd() {
  static std::map<std::string, std::string> stored;  // ids, by content
  Connection server("server", "11300");
  for (const auto& [job, id] : stored) {
    // By its length: a job whose end was not synced comes back with zeros and no end of line.
    expect(server.ask("peek " + id) == "FOUND " + id + " " + std::to_string(job.size()) &&
               server.read(job.size() + 2) == job + "\r\n",
           "server has lost " + job);
  }
  for (;;) {
    const std::string job = "job-" + next_number();
    const std::string answer =
        server.ask("put 0 0 60 " + std::to_string(job.size()) + "\r\n" + job);
    Connection::require(answer.starts_with("INSERTED "));
    stored[job] = answer.substr(answer.find(' ') + 1);
    worked(job);
  }
}

// Each upload replaces the file, which is longer than a window of TCP. An upload that got no answer
// may still arrive, so each connection has a file of its own.
void nginx() {
  Connection server("server", "8080");
  const std::string head = " /file-" + next_number() + " HTTP/1.1\r\nHost: server\r\n";
  const auto body_of = [&](const std::string& request) {
    server.write(request);
    Connection::require(server.line().starts_with("HTTP/1.1 2"));
    std::size_t length = 0;
    for (std::string line; !(line = server.line()).empty();) {
      std::sscanf(line.c_str(), "Content-Length: %zu", &length);
    }
    return server.read(length);
  };
  for (;;) {
    const std::string version = "version-" + next_number();
    std::string content;
    while (content.size() < 100'000) {
      content += version + " " + std::to_string(content.size()) + std::string(200, '.');
    }
    body_of("PUT" + head + "Content-Length: " + std::to_string(content.size()) + "\r\n\r\n" +
            content);
    expect(body_of("GET" + head + "\r\n") == content,
           "server sends something else than " + version);
    worked(version);
  }
}

// MQTT 3.1.1, with packets of less than 128 bytes.
void mosquitto() {
  const auto sized = [](char first, const std::string& rest) {
    return std::string{first, static_cast<char>(rest.size())} + rest;
  };
  const auto packet = [](Connection& from) { return from.read(from.read(2)[1]); };
  Connection writer("server", "1883");
  Connection reader("server", "1883");
  for (Connection* each : {&writer, &reader}) {
    each->write(sized('\x10', sized(0, "MQTT") + "\4\2\0\0"s + sized(0, next_number())));
    packet(*each);
  }
  const std::string topic = sized(0, "topic-" + next_number());
  reader.write(sized('\x82', "\0\1"s + topic + '\0'));
  packet(reader);
  for (;;) {
    const std::string message = "message-" + next_number();
    for (const char publish : {'\x34', '\x3c'}) {  // with QoS 2, and again as a duplicate
      writer.write(sized(publish, topic + "\0\1"s + message));
      packet(writer);
    }
    writer.write(sized('\x62', "\0\1"s));  // PUBREL
    packet(writer);
    expect(packet(reader) == topic + message, "server delivers something else than " + message);
    worked(message);
  }
}

}  // namespace

int main(int, char** arguments) {
  const std::map<std::string, void (*)()> sessions{{"redis", redis},
                                                   {"memcached", memcached},
                                                   {"beanstalkd", beanstalkd},
                                                   {"nginx", nginx},
                                                   {"mosquitto", mosquitto}};
  for (;;) {
    sleep(1);
    try {
      sessions.at(arguments[1])();
    } catch (const Broken&) {
      std::puts("no connection");
    }
  }
}
