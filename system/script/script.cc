#include "system/script/script.h"

#include <cstring>
#include <stdexcept>

namespace script {

namespace {

// Duktape's sort draws its pivots from an address, so equal elements would come in any order. This
// one is stable, as in browsers.
constexpr const char* kPrelude = R"js(
delete Date;
delete Math.random;
Array.prototype.sort = (function (sort) {
  function as_texts(a, b) { return String(a) < String(b) ? -1 : String(a) > String(b) ? 1 : 0; }
  return function (compare) {
    var order = compare || as_texts;
    var pairs = [];
    for (var i = 0; i < this.length; i++) pairs.push([this[i], i]);
    sort.call(pairs, function (a, b) {
      var missing = (a[0] === undefined) - (b[0] === undefined);
      return missing || (a[0] !== undefined && order(a[0], b[0])) || a[1] - b[1];
    });
    for (i = 0; i < pairs.length; i++) this[i] = pairs[i][0];
    return this;
  };
})(Array.prototype.sort);
)js";

using Heap = std::unique_ptr<duk_context, decltype(&duk_destroy_heap)>;

Heap new_heap() {
  Heap heap(duk_create_heap_default(), &duk_destroy_heap);
  if (heap == nullptr) {
    throw std::runtime_error("there is no memory for a JavaScript engine");
  }
  return heap;
}

}  // namespace

struct Script::Engine {
  const Heap heap = new_heap();
};

Program::Program(std::string name, std::string_view text) : name_(std::move(name)) {
  const Heap heap = new_heap();
  push(heap.get(), name_);
  if (duk_pcompile_lstring_filename(heap.get(), 0, text.data(), text.size()) != 0) {
    throw std::runtime_error(name_ + ": " + duk_safe_to_stacktrace(heap.get(), -1));
  }
  duk_dump_function(heap.get());
  duk_size_t size = 0;
  const void* const bytes = duk_get_buffer(heap.get(), -1, &size);
  bytecode_.assign(static_cast<const char*>(bytes), size);
}

Script::Script(std::string name, std::string_view text) : Script(Program(std::move(name), text)) {}

Script::Script(const Program& program)
    : name_(program.name()), engine_(std::make_unique<Engine>()) {
  duk_eval_string_noresult(engine(), kPrelude);
  const std::string& bytecode = program.bytecode();
  std::memcpy(duk_push_fixed_buffer(engine(), bytecode.size()), bytecode.data(), bytecode.size());
  duk_load_function(engine());
  run(0);
  duk_pop(engine());
}

Script::~Script() = default;

duk_context* Script::engine() const { return engine_->heap.get(); }

void Script::run(std::size_t count) {
  if (duk_pcall(engine(), static_cast<duk_idx_t>(count)) != DUK_EXEC_SUCCESS) {
    fail(duk_safe_to_stacktrace(engine(), -1));
  }
}

void Script::fail(const std::string& what) {
  duk_set_top(engine(), 0);
  throw std::runtime_error(name_ + ": " + what);
}

}  // namespace script
