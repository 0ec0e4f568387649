/*
 * Delays IPv4 packets, for kernels without netem. Creates the TUN device "delay", prints "ready", and hands each packet
 * that is routed to the device back to the kernel later, in order. Exits at the end of its input.
 *
 * Each input line replaces the settings: DELAY JITTER [SLOW_DELAY LOSS_PERCENT PORT...]
 * Times are one-way, in microseconds. TCP packets from or to one of the ports get the slow delay and the loss.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { PORTS = 65536, PACKET_BYTES_MAX = 65536, MICROS = 1000000, LANES = 2 };

struct packet {
  struct packet *next;
  long due;
  size_t size;
  unsigned char bytes[];
};

struct lane {
  struct packet *head;
  struct packet *tail;
  long delay;
  long loss_percent;
};

static struct lane lanes[LANES];
static long jitter;
static bool is_slow[PORTS];

static long now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * MICROS + time.tv_nsec / 1000;
}

static void set_option(const char *name, const char *value) {
  char path[128];
  snprintf(path, sizeof path, "/proc/sys/net/ipv4/conf/%s", name);
  FILE *file = fopen(path, "w");
  if (file == NULL || fputs(value, file) < 0 || fclose(file) != 0) err(1, "%s", path);
}

static int open_device(void) {
  struct ifreq request = {.ifr_name = "delay", .ifr_flags = IFF_TUN | IFF_NO_PI};
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) err(1, "/dev/net/tun");
  /* The packets come back with a source address of this host. */
  set_option("delay/accept_local", "1");
  set_option("delay/route_localnet", "1");
  set_option("delay/forwarding", "1");
  set_option("delay/rp_filter", "0");
  set_option("all/rp_filter", "0");
  return device;
}

static bool read_settings(void) {
  char line[4096];
  char *rest = fgets(line, sizeof line, stdin);
  if (rest == NULL) return false;
  lanes[0].delay = strtol(rest, &rest, 10);
  jitter = strtol(rest, &rest, 10);
  lanes[1].delay = strtol(rest, &rest, 10);
  lanes[1].loss_percent = strtol(rest, &rest, 10);
  memset(is_slow, 0, sizeof is_slow);
  for (long port; (port = strtol(rest, &rest, 10)) > 0 && port < PORTS;) is_slow[port] = true;
  return true;
}

static void receive(int device) {
  static unsigned char bytes[PACKET_BYTES_MAX];
  for (ssize_t size; (size = read(device, bytes, sizeof bytes)) > 0;) {
    const unsigned char *tcp = bytes + 4 * (bytes[0] & 15);
    struct lane *lane = &lanes[is_slow[tcp[0] << 8 | tcp[1]] || is_slow[tcp[2] << 8 | tcp[3]]];
    if (random() % 100 < lane->loss_percent) continue;
    struct packet *packet = malloc(sizeof *packet + (size_t)size);
    if (packet == NULL) err(1, "malloc");
    *packet = (struct packet){.due = now() + lane->delay + random() % (jitter + 1), .size = (size_t)size};
    memcpy(packet->bytes, bytes, packet->size);
    *(lane->head == NULL ? &lane->head : &lane->tail->next) = packet;
    lane->tail = packet;
  }
}

/* Returns the microseconds until the next packet is due, at most a second. */
static long deliver(int device) {
  long wait = MICROS;
  for (struct lane *lane = lanes; lane < lanes + LANES; lane++) {
    while (lane->head != NULL && lane->head->due <= now()) {
      struct packet *packet = lane->head;
      lane->head = packet->next;
      if (write(device, packet->bytes, packet->size) < 0) warn("write");
      free(packet);
    }
    long left = lane->head == NULL ? wait : lane->head->due - now();
    wait = left < wait ? left : wait;
  }
  return wait < 0 ? 0 : wait;
}

int main(void) {
  struct pollfd sources[] = {{.fd = open_device(), .events = POLLIN}, {.fd = STDIN_FILENO, .events = POLLIN}};
  prctl(PR_SET_TIMERSLACK, 1);
  setvbuf(stdin, NULL, _IONBF, 0);
  puts("ready");
  fflush(stdout);
  do {
    receive(sources[0].fd);
    long wait = deliver(sources[0].fd);
    ppoll(sources, 2, &(struct timespec){wait / MICROS, wait % MICROS * 1000}, NULL);
  } while (sources[1].revents == 0 || read_settings());
  return 0;
}
