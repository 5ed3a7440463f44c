// Finding and unpacking images.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include "simnet/containers/images/image_name.h"
#include "simnet/containers/images/store.h"
#include "tests/support/folder.h"
#include "tests/traces/compose/image_maker.h"

namespace image_store_test {
namespace {

namespace fs = std::filesystem;
using image_maker::Layer;
using image_maker::Member;
using image_maker::Recipe;
using image_maker::tar_of;

Member link_to(const std::string& path, const std::string& target) {
  return {.path = path, .content = target, .kind = 'l'};
}

class ImageStore : public testing::Test {
 protected:
  std::optional<images::FoundImage> find(const std::string& name = "shop:1") {
    options_.cache = folder_.file("cache");
    options_.places = {folder_.path()};
    options_.before_unpacking = [this](const std::string&) { ++unpacked_; };
    return images::Store(options_).find({name});
  }
  images::Image image_in(const std::string& archive) {
    folder_.write("a.tar", archive);
    const std::optional<images::FoundImage> found = find();
    return found ? *found->image : throw faults::InputError("it is not found");
  }
  images::Image image_of(const std::vector<Layer>& layers) {
    return image_in(tar_of(Recipe{.layers = layers}.saved()));
  }
  // Each path, with "=CONTENT", "->TARGET" or "/".
  static std::set<std::string> files_of(const images::Image& image) {
    std::set<std::string> files;
    for (const fs::directory_entry& it : fs::recursive_directory_iterator(image.root)) {
      const std::string path = it.path().lexically_relative(image.root);
      if (it.is_symlink()) {
        files.insert(path + "->" + fs::read_symlink(it).string());
      } else {
        files.insert(path + (it.is_directory() ? "/" : "=" + input::read_text_file(it.path(), 99)));
      }
    }
    return files;
  }
  void expect_refused(const std::string& archive, const std::string& expected) {
    try {
      image_in(archive);
      ADD_FAILURE() << "it is accepted; expected " << expected;
    } catch (const faults::InputError& error) {
      EXPECT_TRUE(std::string(error.what()).starts_with(folder_.file("a.tar"))) << error.what();
      EXPECT_NE(std::string(error.what()).find(expected), std::string::npos) << error.what();
    }
    EXPECT_TRUE(fs::is_empty(folder_.file("cache/unfinished")));
  }

  support::Folder folder_;
  images::StoreOptions options_;
  int unpacked_ = 0;
};

TEST_F(ImageStore, LaterLayersReplaceAndHideEarlierOnes) {
  const images::Image image = image_of({{{"./kept", "1"},
                                         {"gone/a", "2"},
                                         {"old/a", "3"},
                                         {"old/deep/b", "4"},
                                         {"turns/a", "5"},
                                         {"é", "6"}},
                                        {{".wh.gone"},
                                         {"old/new", "7"},
                                         {"old/.wh..wh..opq"},
                                         {"turns", "8"},
                                         {"own", "9"},
                                         {".wh.own"}},
                                        {}});
  EXPECT_EQ(files_of(image),
            (std::set<std::string>{"kept=1", "old/", "old/new=7", "turns=8", "own=9", "é=6"}));
}

TEST_F(ImageStore, LinksAreFollowedWithinTheImage) {
  const images::Image image =
      image_of({{{"usr/lib/a", "1"}, link_to("lib", "/usr/lib"), {"twin", "lib/a", 'h'}},
                {{"lib/b", "2"}, {"lib/a", "3"}}});
  EXPECT_EQ(files_of(image), (std::set<std::string>{"lib->/usr/lib", "twin=1", "usr/", "usr/lib/",
                                                    "usr/lib/a=3", "usr/lib/b=2"}));
}

TEST_F(ImageStore, OwnersAndPermissionsAreKeptBesideTheFiles) {
  const images::Image image = image_of(
      {{{"data", "", 'd', 0, 999}, {"data/a", "1", 'f', 04755}, {"plain", "2", 'f', 0644}}});
  const auto attributes = [&](const std::string& path) {
    const auto it =
        image.attributes_of(image.root + path).value_or(guests::FileAttributes{.user = 1});
    return std::pair(it.user, it.permissions.value_or(1));
  };
  EXPECT_EQ(attributes("/data"), std::pair(999U, 0U));
  EXPECT_EQ(attributes("/data/a"), std::pair(0U, 04755U));
  EXPECT_EQ(attributes("/plain"), std::pair(0U, 1U));
  EXPECT_EQ(fs::status(image.root + "/data/a").permissions(), fs::perms{0755});
  EXPECT_FALSE(image.attributes_of(image.root + "2/plain"));
}

TEST_F(ImageStore, EachFormGivesOneImageThatIsUnpackedOnce) {
  const Recipe recipe{.layers = {{{"a", "1"}}, {{"b", "2"}}},
                      .name = "host.example/library/shop:1"};
  const std::set<std::string> files{"a=1", "b=2"};
  for (const std::string& archive : {tar_of(recipe.layout()), tar_of(recipe.saved(), true)}) {
    fs::remove_all(folder_.file("cache"));
    EXPECT_EQ(files_of(image_in(archive)), files);
  }
  EXPECT_EQ(image_in(tar_of(recipe.saved())).digest,
            "sha256:" + image_maker::hex_digest(recipe.configuration()));
  EXPECT_EQ(unpacked_, 2);
  fs::remove_all(folder_.file("cache"));
  fs::remove(folder_.file("a.tar"));
  fs::create_directories(folder_.file("layout/blobs/sha256"));
  for (const Member& member : recipe.layout()) {
    folder_.write("layout/" + member.path, member.content);
  }
  EXPECT_TRUE(find());
  EXPECT_FALSE(find("shop"));
  EXPECT_FALSE(find("other.example/shop:1"));
}

TEST_F(ImageStore, AnEngineIsAskedForItsIdAndSavesOnce) {
  const std::string saved =
      folder_.write("saved", tar_of(Recipe{.layers = {{{"a", "1"}}}}.saved()));
  const std::string engine =
      folder_.write("engine",
                    "#!/bin/sh\necho \"$1\" >>\"$0.log\"\ncase \"$*\" in\n"
                    "'image inspect --format {{.Id}} shop:1') echo sha256:1 ;;\n"
                    "'save --output '*' shop:1') cp " +
                        saved + " \"$3\" ;;\n*) exit 1 ;;\nesac\n");
  fs::permissions(engine, fs::perms::owner_all);
  options_.engines = {folder_.file("not-installed"), engine};
  EXPECT_TRUE(find());
  EXPECT_TRUE(find());
  EXPECT_FALSE(find("shop:2"));
  EXPECT_EQ(input::read_text_file(engine + ".log", 99), "image\nsave\nimage\nimage\n");
}

TEST_F(ImageStore, WhatCannotRunIsRefused) {
  const Recipe recipe{.layers = {{{"a", std::string(2000, 'x')}, {"b", "2"}}}};
  expect_refused("some text", "expected a whole tar archive");
  expect_refused(tar_of(recipe.layers.front()), "expected what `docker save` writes");
  expect_refused(tar_of(recipe.saved()).substr(0, 3000), "expected a whole tar archive");
  std::string flipped = tar_of(recipe.saved());
  flipped[flipped.find("xxx")] = 'y';
  expect_refused(flipped, "layer 1 is damaged");
  Recipe of_arm = recipe;
  of_arm.architecture = "arm64";
  expect_refused(tar_of(of_arm.saved()), "shop:1 is for linux/arm64");
  expect_refused(tar_of(of_arm.layout()), "--platform linux/amd64");
  expect_refused(tar_of(Recipe{.layers = {{{"../a", "1"}}}}.saved()), "a path within the image");
  expect_refused(tar_of(Recipe{.layers = {{{"a", "/etc/passwd", 'h'}}}}.saved()),
                 "a link to a file of the image");
  expect_refused(tar_of(Recipe{.layers = {{link_to("a", "a"), {"a/b", "1"}}}}.saved()), "40 links");
  options_.limits = {.unpacked_bytes = 1000};
  expect_refused(tar_of(recipe.saved()), "MiB in an image");
  options_.limits = {.files = 1};
  expect_refused(tar_of(recipe.saved()), "at most 1 files");
  EXPECT_TRUE(fs::is_empty(folder_.file("cache/images")));
}

TEST_F(ImageStore, TwoImagesOfOneNameAreRefused) {
  folder_.write("b.tar", tar_of(Recipe{.layers = {{{"a", "1"}}}}.saved()));
  expect_refused(tar_of(Recipe{.layers = {{{"a", "2"}}}}.saved()), "different images");
}

TEST_F(ImageStore, NoPathOrLinkWritesOutside) {
  const support::Folder outside;
  outside.write("a", "kept");
  const std::vector<std::string> paths{"a",
                                       "b",
                                       "a/a",
                                       "a/b/a",
                                       "b/.wh.a",
                                       "a/.wh..wh..opq",
                                       "/",
                                       "..",
                                       "a/../b",
                                       "../../../../..",
                                       "a/.wh...",
                                       outside.path(),
                                       outside.file("a")};
  const auto member = rc::gen::build<Member>(
      rc::gen::set(&Member::path, rc::gen::elementOf(paths)),
      rc::gen::set(&Member::content, rc::gen::elementOf(paths)),
      rc::gen::set(&Member::kind, rc::gen::element('f', 'd', 'l', 'l', 'h')));
  EXPECT_TRUE(rc::check([&] {
    try {
      image_of({*rc::gen::container<Layer>(2, member), *rc::gen::container<Layer>(2, member)});
    } catch (const faults::InputError& error) {
      RC_ASSERT(std::string(error.what()).starts_with(folder_.file("a.tar")));
    }
    RC_ASSERT(outside.list() == std::vector<std::string>{"a"});
    RC_ASSERT(input::read_text_file(outside.file("a"), 99) == "kept");
    RC_ASSERT(fs::hard_link_count(outside.file("a")) == 1U);
    RC_ASSERT((folder_.list() == std::vector<std::string>{"a.tar", "cache"}));
  }));
}

TEST_F(ImageStore, AFileBehindALinkToTheOutsideStaysInside) {
  const support::Folder outside;
  const images::Image image = image_of({{link_to("out", outside.path()), {"out/a", "1"}}});
  EXPECT_TRUE(outside.list().empty());
  EXPECT_TRUE(fs::exists(image.root + outside.file("a")));
}

TEST_F(ImageStore, ADamagedArchiveIsReadOrRefused) {
  const Recipe recipe{.layers = {{{"a", "1"}}}, .config = {{"Env", {"A=1"}}}};
  EXPECT_TRUE(rc::check([&] {
    Layer members = *rc::gen::element(recipe.saved(), recipe.layout());
    const auto below = [](std::size_t end) {
      return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
    };
    std::string& content = members[below(members.size())].content;
    content.replace(below(content.size()), below(12),
                    *rc::gen::element<std::string>("", "[]", "{}", "1", "\"", "null", "\xFF"));
    try {
      RC_ASSERT(files_of(image_in(tar_of(members))) == std::set<std::string>{"a=1"});
    } catch (const faults::InputError&) {
      RC_ASSERT(fs::is_empty(folder_.file("cache/unfinished")));
    }
  }));
}

TEST(ImageNames, AreComparedAsEnginesDo) {
  EXPECT_TRUE(images::is_same_image("redis", "localhost/redis:latest"));
  EXPECT_TRUE(images::is_same_image("host.example:5000/a/b", "a/b:latest"));
  EXPECT_FALSE(images::is_same_image("a/b", "b"));
  EXPECT_FALSE(images::is_same_image("a:1@sha256:2", "a:1"));
  EXPECT_TRUE(images::is_same_image("a:1@sha256:2", "@sha256:2"));
}

TEST_F(ImageStore, AnEarlierPlaceHidesALaterOne) {
  const std::string first =
      folder_.write("z.tar", tar_of(Recipe{.layers = {{{"a", "1"}}}}.saved()));
  const std::string second =
      folder_.write("a.tar", tar_of(Recipe{.layers = {{{"a", "2"}}}}.saved()));
  images::Store store({.cache = folder_.file("cache"), .places = {first, second}, .engines = {}});
  EXPECT_EQ(store.find({"shop:1"}).value_or(images::FoundImage()).source, first);
}

TEST_F(ImageStore, ABareTagIsNoNameOfAnImage) {
  folder_.write("redis.tar", tar_of(Recipe{.layers = {{{"a", "1"}}}, .name = "alpine"}.layout()));
  EXPECT_TRUE(find("redis:alpine"));
  EXPECT_FALSE(find("alpine"));
}

TEST_F(ImageStore, ALargeDocumentThatManyManifestsNameIsRefused) {
  Layer members = Recipe{.layers = {}, .config = {{"Cmd", {std::string(3 << 20, 'a')}}}}.saved();
  const faults::Json manifest = faults::Json::parse(members.back().content).at(0);
  members.back().content = faults::Json(std::vector(1000, manifest)).dump();
  expect_refused(tar_of(members), "64 MiB of manifests");
}

}  // namespace
}  // namespace image_store_test
