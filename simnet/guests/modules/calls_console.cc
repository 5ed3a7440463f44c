// Standard input and output, as the C++ streams and printf use them.
#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <string_view>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_console() {}

void print(Process& process, std::string_view text) {
  if (process.host().dying()) {  // what still runs then has no effect on others
    return;
  }
  if (process.program().on_output) {
    const Thread::Outside outside;
    process.program().on_output(process.host(), text);
  }
}

namespace {

// The guest whose output this is; null: nobody's.
Process* writer(std::FILE* file) {
  return file == stdout || file == stderr ? Process::current() : nullptr;
}
Process* reader(std::FILE* file) { return file == stdin ? Process::current() : nullptr; }

int print_formatted(Process& process, const char* format, va_list arguments) {
  va_list again;
  va_copy(again, arguments);
  const int size = std::vsnprintf(nullptr, 0, format, arguments);
  std::string text(static_cast<std::size_t>(size) + 1, '\0');
  std::vsnprintf(text.data(), text.size(), format, again);
  va_end(again);
  print(process, std::string_view(text).substr(0, static_cast<std::size_t>(size)));
  return size;
}

int next_character(Process& process) {
  std::string& input = process.program().input;
  if (input.empty()) {
    if (!process.program().input_ends) {
      Thread::current()->wait_for_ever();
    }
    return EOF;
  }
  const auto next = static_cast<unsigned char>(input.front());
  input.erase(0, 1);
  return next;
}

// From the real stream, or from a copy of the guest's input.
int scan(std::FILE* file, const char* format, va_list arguments) {
  static const auto library = real<int (*)(std::FILE*, const char*, va_list)>("__isoc99_vfscanf");
  Process* process = reader(file);
  if (process == nullptr) {
    return library(file, format, arguments);
  }
  std::string& input = process->program().input;
  if (input.empty()) {
    return next_character(*process);  // EOF, or waits for ever
  }
  std::FILE* copy = ::fmemopen(input.data(), input.size(), "r");
  const int found = library(copy, format, arguments);
  input.erase(0, static_cast<std::size_t>(std::ftell(copy)));
  std::fclose(copy);
  return found;
}

}  // namespace
}  // namespace guests

using guests::Process;

extern "C" {

std::size_t fwrite(const void* from, std::size_t size, std::size_t count, std::FILE* file) {
  Process* process = guests::writer(file);
  if (process == nullptr) {
    return REAL(fwrite)(from, size, count, file);
  }
  guests::print(*process, {static_cast<const char*>(from), size * count});
  return count;
}
int fputc(int character, std::FILE* file) {
  Process* process = guests::writer(file);
  if (process == nullptr) {
    return REAL(fputc)(character, file);
  }
  const char text = static_cast<char>(character);
  guests::print(*process, {&text, 1});
  return character;
}
int putc(int character, std::FILE* file) { return fputc(character, file); }
int putchar(int character) { return fputc(character, stdout); }
int fputs(const char* text, std::FILE* file) {
  Process* process = guests::writer(file);
  if (process == nullptr) {
    return REAL(fputs)(text, file);
  }
  guests::print(*process, text);
  return 1;
}
int puts(const char* text) {
  Process* process = guests::writer(stdout);
  if (process == nullptr) {
    return REAL(puts)(text);
  }
  guests::print(*process, std::string(text) + "\n");
  return 1;
}
int vfprintf(std::FILE* file, const char* format, va_list arguments) {
  Process* process = guests::writer(file);
  return process == nullptr ? REAL(vfprintf)(file, format, arguments)
                            : guests::print_formatted(*process, format, arguments);
}
int vprintf(const char* format, va_list arguments) { return vfprintf(stdout, format, arguments); }
int printf(const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int written = vfprintf(stdout, format, arguments);
  va_end(arguments);
  return written;
}
int fprintf(std::FILE* file, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int written = vfprintf(file, format, arguments);
  va_end(arguments);
  return written;
}
int dprintf(int number, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  char* text = nullptr;
  const int size = ::vasprintf(&text, format, arguments);
  va_end(arguments);
  const auto written = static_cast<int>(::write(number, text, static_cast<std::size_t>(size)));
  std::free(text);
  return written;
}
void perror(const char* what) {
  const int error = errno;
  fprintf(stderr, "%s: %s\n", what, std::strerror(error));
}
// As programs call them that were compiled with _FORTIFY_SOURCE.
int __vfprintf_chk(std::FILE* file, int, const char* format, va_list arguments) {
  return vfprintf(file, format, arguments);
}
int __vprintf_chk(int, const char* format, va_list arguments) {
  return vfprintf(stdout, format, arguments);
}
int __printf_chk(int, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int written = vfprintf(stdout, format, arguments);
  va_end(arguments);
  return written;
}
int __fprintf_chk(std::FILE* file, int, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int written = vfprintf(file, format, arguments);
  va_end(arguments);
  return written;
}

int getc(std::FILE* file) {
  Process* process = guests::reader(file);
  return process == nullptr ? REAL(getc)(file) : guests::next_character(*process);
}
int fgetc(std::FILE* file) { return getc(file); }
int getchar() { return getc(stdin); }
char* fgets(char* into, int size, std::FILE* file) {
  Process* process = guests::reader(file);
  if (process == nullptr) {
    return REAL(fgets)(into, size, file);
  }
  int done = 0;
  for (int next = 0; done + 1 < size && next != '\n'; into[done++] = static_cast<char>(next)) {
    if ((next = guests::next_character(*process)) == EOF) {
      break;
    }
  }
  into[done] = '\0';
  return done == 0 ? nullptr : into;
}
// What scanf(3) is called in programs, by the version of C.
int __isoc99_vfscanf(std::FILE* file, const char* format, va_list arguments) {
  return guests::scan(file, format, arguments);
}
int __isoc99_scanf(const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int found = guests::scan(stdin, format, arguments);
  va_end(arguments);
  return found;
}
int __isoc99_fscanf(std::FILE* file, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int found = guests::scan(file, format, arguments);
  va_end(arguments);
  return found;
}
[[gnu::alias("__isoc99_vfscanf")]] int __isoc23_vfscanf(std::FILE*, const char*, va_list);
[[gnu::alias("__isoc99_scanf")]] int __isoc23_scanf(const char*, ...);
[[gnu::alias("__isoc99_fscanf")]] int __isoc23_fscanf(std::FILE*, const char*, ...);
int ungetc(int character, std::FILE* file) {
  Process* process = guests::reader(file);
  if (process == nullptr) {
    return REAL(ungetc)(character, file);
  }
  if (character != EOF) {
    process->program().input.insert(0, 1, static_cast<char>(character));
  }
  return character;
}
std::size_t fread(void* into, std::size_t size, std::size_t count, std::FILE* file) {
  Process* process = guests::reader(file);
  if (process == nullptr) {
    return REAL(fread)(into, size, count, file);
  }
  std::string& input = process->program().input;
  const std::size_t bytes = std::min(size * count, input.size());
  std::copy_n(input.data(), bytes, static_cast<char*>(into));
  input.erase(0, bytes);
  return size == 0 ? 0 : bytes / size;
}

}  // extern "C"
