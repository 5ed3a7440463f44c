#include "system/serve/origin.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/support/folder.h"

namespace serve {
namespace {

TEST(Origin, TellsCopiesFromTheFolderThatWasUsedLast) {
  namespace fs = std::filesystem;
  const support::Folder folder;
  const Secrets secrets = new_secrets(300);
  const std::string own = folder.file("ledger-1");
  const auto copied = [&] { return is_copy(folder.path(), "ledger-1", secrets); };
  fs::create_directory(own);
  EXPECT_FALSE(copied());
  adopt(folder.path(), "ledger-1", secrets);
  EXPECT_FALSE(copied());
  fs::copy(own, folder.file("kept"));
  adopt(folder.path(), "ledger-1", secrets);
  fs::copy(folder.file("kept"), own,
           fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  EXPECT_TRUE(copied()) << "written over its files";
  adopt(folder.path(), "ledger-1", secrets);
  fs::rename(own, folder.file("ledger-2"));
  EXPECT_TRUE(is_copy(folder.path(), "ledger-2", secrets));
  fs::copy(folder.file("ledger-2"), own);
  EXPECT_TRUE(copied());
  EXPECT_THROW(is_copy(folder.path(), "ledger-1", new_secrets(300)), StartError);
}

}  // namespace
}  // namespace serve
