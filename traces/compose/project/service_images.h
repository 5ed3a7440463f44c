// Finds the image of each service (traces/images), and says how to get one that is missing.
// Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"
#include "traces/images/store.h"

namespace compose {

class ServiceImages {
 public:
  // `places`: the key `images` of x-drawproof. Ownership: `options` outlives it.
  ServiceImages(const Value& places, const Variables::Lookup& outside, const ReadOptions& options);

  // Sets Service::image if it is there. False: it is missing, and the service cannot run without
  // it.
  bool find(const Value& keys, Service& service);

 private:
  Words names_of(const Value& keys) const;
  std::string advice_for(const Value& keys, const std::string& name) const;

  Reading& reading_;
  const ReadOptions& options_;
  const std::string usual_folder_;
  images::Store store_;
};

// Lets each service see the owners and permissions of all images, since volumes may pass files on.
void share_attributes(Project& project);

}  // namespace compose
