// A library for LD_PRELOAD that gives one process a wrong clock, or a slow, hung or full disk.
// The test changes the faults by writing to the file that MACHINE_FAULTS names.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

struct faults {
  int64_t clock_ahead_s;
  int64_t sync_delay_ms;
  int64_t is_full;
};

static struct faults none;
static volatile struct faults *faults = &none;

__attribute__((constructor)) static void map_faults(void) {
  int file = open(getenv("MACHINE_FAULTS"), O_RDONLY);
  faults = mmap(NULL, sizeof none, PROT_READ, MAP_SHARED, file, 0);
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  int result = syscall(SYS_clock_gettime, clock, time);
  if (clock == CLOCK_REALTIME) time->tv_sec += faults->clock_ahead_s;
  return result;
}

static int sync_slowly(long call, int file) {
  for (int64_t waited_ms = 0; waited_ms < faults->sync_delay_ms; waited_ms += 50) usleep(50000);
  return syscall(call, file);
}

int fsync(int file) { return sync_slowly(SYS_fsync, file); }

int fdatasync(int file) { return sync_slowly(SYS_fdatasync, file); }

int statfs64(const char *path, struct statfs64 *disk) {
  int result = syscall(SYS_statfs, path, disk);
  if (faults->is_full) disk->f_bavail = 1024;
  return result;
}

int statfs(const char *path, struct statfs *disk) { return statfs64(path, (void *)disk); }
