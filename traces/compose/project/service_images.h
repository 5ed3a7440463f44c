// Finds the image of each service (simnet/containers/images), and says how to get one that is
// missing. Errors everywhere: faults::InputError.
#pragma once

#include "simnet/containers/images/store.h"
#include "traces/compose/project/value.h"

namespace compose {

class ServiceImages {
 public:
  // `places`: the key `images` of x-drawproof. Ownership: `options` outlives it.
  ServiceImages(const Value& places, const Variables::Lookup& outside, const ReadOptions& options);

  // Sets Service::image. False: it is missing, and the service cannot run.
  bool find(const Value& keys, Service& service);
  // Releases up to 0.5.0 ran this machine's programs in place of a missing or unfit image. The
  // traces of such runs have no digest for the service, and replay in the same way.
  bool has_run_without_image(const Service& service) const {
    return options_.is_for_trace && !options_.image_digests.contains(service.name);
  }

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
