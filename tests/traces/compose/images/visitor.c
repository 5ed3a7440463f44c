// For the image with musl: two threads each ask the shop for its page, until they get it.
#include <netdb.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

static int has_page(char* page, size_t size) {
  const struct addrinfo wanted = {.ai_socktype = SOCK_STREAM};
  struct addrinfo* shop = NULL;
  if (getaddrinfo("web", "80", &wanted, &shop) != 0) {
    return 0;
  }
  const struct timeval timeout = {.tv_sec = 10};
  const char request[] = "GET / HTTP/1.0\r\n\r\n";
  const int end = socket(shop->ai_family, SOCK_STREAM, 0);
  setsockopt(end, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  memset(page, 0, size);
  if (connect(end, shop->ai_addr, shop->ai_addrlen) == 0) {
    send(end, request, strlen(request), MSG_NOSIGNAL);
    recv(end, page, size - 1, MSG_WAITALL);
  }
  close(end);
  freeaddrinfo(shop);
  return strstr(page, "all answer") != NULL;
}

static void* visit(void* unused) {
  char page[4096];
  while (!has_page(page, sizeof page)) {
    sleep(1);
  }
  printf("user %d reads: %s", getuid(), strstr(page, "all answer"));
  sleep(5);
  return unused;
}

int main(void) {
  pthread_t other;
  pthread_create(&other, NULL, visit, NULL);
  visit(NULL);
  return pthread_join(other, NULL);
}
