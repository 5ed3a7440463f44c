// The correct shop of the tests as a program, whose runs take milliseconds.
#include "tests/traces/trial/shop.h"
#include "traces/trial/program.h"

int main(int count, char** arguments) {
  return trial::run_program(count, arguments, trial_test::shop(trial_test::Bug::none));
}
