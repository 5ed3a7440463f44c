#include "system/serve/shop_file.h"

#include <filesystem>

#include "system/rpc/codec.h"
#include "system/rpc/parse.h"
#include "system/serve/secrets.h"

namespace serve {

lottery::Shop read_shop(const std::string& file) {
  if (std::error_code unknown; std::filesystem::file_size(file, unknown) > 16'384 && !unknown) {
    throw StartError(file + ": expected at most 16 KiB");
  }
  rpc::Json whole = rpc::to_json(lottery::Shop());
  lottery::Shop shop;
  try {
    const rpc::Json given = rpc::parse(read_file(file));
    if (!given.is_object()) {
      throw StartError(file + ": expected an object such as " + whole.dump());
    }
    for (const auto& [member, value] : given.items()) {
      if (!whole.contains(member)) {
        throw StartError(file + ": " + member +
                         ": expected one of run_by, address, contact, licence, help, least_age");
      }
      whole[member] = value;
    }
    shop = rpc::decode<lottery::Shop>(whole.dump(), "file");
  } catch (const rpc::Json::exception& error) {
    const std::string what = error.what();
    throw StartError(file + ": expected JSON in UTF-8:" + what.substr(what.find(']') + 1));
  } catch (const rpc::CodecError& error) {
    throw StartError(file + ": " + error.what());
  }
  if (shop.least_age < 16 || shop.least_age > 99) {
    throw StartError(file + ": least_age: expected 16 to 99");
  }
  return shop;
}

}  // namespace serve
