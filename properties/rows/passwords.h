// The proofs with which a client shows that it knows a password.
#pragma once

#include <string>
#include <string_view>

namespace rows {

// For PostgreSQL's AuthenticationMD5Password.
std::string md5_proof(const std::string& user, const std::string& password, std::string_view salt);

// SCRAM-SHA-256 (RFC 5802, RFC 7677), without channel binding. The password is not normalised.
std::string scram_first_message();
// Errors: Unreadable if the server's message is malformed.
std::string scram_final_message(const std::string& password, const std::string& server_first);

// For MySQL's mysql_native_password, and the fast path of caching_sha2_password.
std::string native_proof(const std::string& password, const std::string& scramble);
std::string caching_sha2_proof(const std::string& password, const std::string& scramble);

}  // namespace rows
