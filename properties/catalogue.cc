#include "properties/catalogue.h"

#include <algorithm>
#include <type_traits>

#include "properties/accounts/credentials.h"
#include "properties/accounts/staff_rights.h"
#include "properties/draws/drawn_numbers.h"
#include "properties/draws/not_yet.h"
#include "properties/draws/prizes_paid.h"
#include "properties/draws/steady_sales.h"
#include "properties/draws/winners_wait.h"
#include "properties/evidence/excuses.h"
#include "properties/monitors/archiving.h"
#include "properties/monitors/bootstrap.h"
#include "properties/monitors/call_slots.h"
#include "properties/monitors/group_commit.h"
#include "properties/monitors/leader_calls.h"
#include "properties/monitors/leader_clock.h"
#include "properties/monitors/ledger_callers.h"
#include "properties/monitors/ledger_reads.h"
#include "properties/monitors/ledger_retries.h"
#include "properties/monitors/log_files.h"
#include "properties/monitors/log_writes.h"
#include "properties/monitors/login_cache.h"
#include "properties/monitors/payment_steps.h"
#include "properties/monitors/peer_links.h"
#include "properties/monitors/polling.h"
#include "properties/monitors/raft/raft_protocol.h"
#include "properties/monitors/rate_limits.h"
#include "properties/monitors/replica_driver.h"
#include "properties/monitors/site_requests.h"
#include "properties/monitors/snapshot_transfers.h"
#include "properties/monitors/vote_recovery.h"
#include "properties/monitors/worker_retries.h"
#include "properties/pages/buyers_learn.h"
#include "properties/pages/everybody_learns.h"
#include "properties/pages/live_pages.h"
#include "properties/pages/manners.h"
#include "properties/pages/messages_shown.h"
#include "properties/pages/offer_shown.h"
#include "properties/pages/one_order.h"
#include "properties/pages/page_agreement.h"
#include "properties/pages/page_honesty.h"
#include "properties/pages/page_memory.h"
#include "properties/pages/right_answers.h"
#include "properties/pages/shown_results.h"
#include "properties/pages/tickets_shown.h"
#include "properties/replication/durability.h"
#include "properties/replication/fresh_reads.h"
#include "properties/replication/log_time.h"
#include "properties/replication/majorities.h"
#include "properties/replication/raft_safety.h"
#include "properties/replication/replica_agreement.h"
#include "properties/replication/replicas_converge.h"
#include "properties/replication/session_survival.h"
#include "properties/replication/voters_vote.h"
#include "properties/sales/acknowledged.h"
#include "properties/sales/audit_journal.h"
#include "properties/sales/conservation.h"
#include "properties/sales/diligence.h"
#include "properties/sales/disputes_block.h"
#include "properties/sales/double_charge.h"
#include "properties/sales/garbled_commands.h"
#include "properties/sales/hold_discipline.h"
#include "properties/sales/idempotency.h"
#include "properties/sales/lock_discipline.h"
#include "properties/sales/losses_settled.h"
#include "properties/sales/no_overdraft.h"
#include "properties/sales/one_at_a_time.h"
#include "properties/sales/one_owner.h"
#include "properties/sales/oversell.h"
#include "properties/sales/payout_once.h"
#include "properties/sales/purchases_terminate.h"
#include "properties/sales/refusals.h"
#include "properties/sales/sale_ends.h"
#include "properties/sales/settlement_of_purchases.h"
#include "properties/sales/shown_price.h"
#include "properties/sales/stock_returns.h"
#include "properties/sales/taken_again.h"
#include "properties/sales/within_limits.h"
#include "properties/traffic/admission.h"
#include "properties/traffic/drains.h"
#include "properties/traffic/fleet_discipline.h"
#include "properties/traffic/homes.h"
#include "properties/traffic/planning.h"
#include "properties/traffic/ready_in_time.h"
#include "properties/traffic/recovers.h"
#include "properties/traffic/request_log.h"
#include "properties/traffic/return_spread.h"
#include "properties/traffic/rotation.h"
#include "properties/traffic/scaling.h"
#include "properties/traffic/service.h"
#include "properties/traffic/shedding.h"
#include "properties/traffic/shielding.h"
#include "properties/traffic/spreads_load.h"
#include "properties/traffic/turns.h"
#include "properties/traffic/users_counted.h"

namespace properties {
namespace {

template <class Checker>
std::unique_ptr<Property> make_property(const SharedEvidence& shared) {
  if constexpr (std::is_same_v<Checker, Excuses>) {
    return std::move(shared.excuses_owner);
  } else if constexpr (std::is_constructible_v<Checker, Excuses&>) {
    return std::make_unique<Checker>(shared.excuses);
  } else if constexpr (std::is_constructible_v<Checker, Past&>) {
    return std::make_unique<Checker>(shared.past);
  } else if constexpr (std::is_constructible_v<Checker, Audience&>) {
    return std::make_unique<Checker>(shared.audience);
  } else if constexpr (std::is_constructible_v<Checker, Pulse&>) {
    return std::make_unique<Checker>(shared.pulse);
  } else {
    return std::make_unique<Checker>();
  }
}

}  // namespace

std::span<const PropertyRow> property_rows() {
  static constexpr PropertyRow kRows[]{
      {"S1", "no-oversell", "tickets sold and held never exceed tickets minted",
       make_property<Oversell>},
      {"S2", "one-owner",
       "each copy of a number is sold once, and a ticket never changes its owner",
       make_property<OneOwner>},
      {"S3", "no-double-charge",
       "the bank never captures more than the price of a user intent, refunds not netted",
       make_property<DoubleCharge>},
      {"S32", "excess-credited",
       "what a bank takes twice or fails to refund is put on the user's balance, and nothing else "
       "is",
       make_property<TakenAgain>},
      {"S4", "paid-iff-confirmed",
       "a finished purchase is CONFIRMED, paid its price and has its tickets, or none of the three",
       make_property<SettlementOfPurchases>},
      {"S5", "balanced-ledger",
       "debits equal credits, posted sums only grow, and the books equal the fold of the log",
       make_property<Conservation>},
      {"S6", "no-overdraft", "limited accounts never go below zero, pending included",
       make_property<NoOverdraft>},
      {"S7", "idempotency",
       "terminal replies to one (user, key) are identical; another request under it is refused",
       make_property<Idempotency>},
      {"S9", "acknowledged-stays",
       "every acknowledged operation is in the final log, and committed entries never change",
       make_property<Acknowledged>},
      {"S53", "durability",
       "what is acknowledged, or whose older copy is dropped, would survive a power loss",
       make_property<Durability>},
      {"S8", "fresh-reads",
       "reads are the log's state at their index, linear and session reads new enough",
       make_property<FreshReads>},
      {"S10", "replicas-agree", "replicas that have applied the same entries hold the same state",
       make_property<ReplicaAgreement>},
      {"S11", "sale-ends", "no ticket is issued after the close, and a draw never goes back",
       make_property<SaleEnds>},
      {"S34", "log-time", "log time is not ahead of the clocks of most ledgers",
       make_property<LogTime>},
      {"S12", "drawn-numbers",
       "the numbers follow from seed, tickets and beacon, and each seed serves one draw",
       make_property<DrawnNumbers>},
      {"S36", "no-early-numbers",
       "no numbers are drawn, or can be known, before the moment that was announced for them",
       make_property<NotYet>},
      {"S13", "prizes-paid-once",
       "each prize is credited once, to the owner of the ticket, and nobody else gets anything",
       make_property<PrizesPaid>},
      {"S14", "lock-fencing",
       "one live holder per lock, and accepted writes carry the holder's token",
       make_property<LockDiscipline>},
      {"S15", "holds-respected",
       "purchases are confirmed only from a live hold and never expire while charging",
       make_property<HoldDiscipline>},
      {"S20", "raft-safety",
       "one leader per term, logs match, leaders hold what is committed, votes are kept",
       make_property<RaftSafety>},
      {"S38", "quorums",
       "each leader and each commit has a majority of those whom the log names as voters",
       make_property<Majorities>},
      {"S16", "true-results",
       "every result on a page is the ledger's, and none is shown before it is published",
       make_property<ShownResults>},
      {"S17", "ordered-push",
       "a page shows the messages of a topic in order, and leaves none out unannounced",
       make_property<InOrder>},
      {"S18", "own-data-only", "nobody sees what belongs to another user",
       make_property<OwnDataOnly>},
      {"S37", "access-control",
       "nobody gets anything with the ids of others, with forged headers, or by a back door",
       make_property<Refusals>},
      {"S19", "honest-page",
       "a page calls nothing done before the ledger does, and asks for one thing under one key",
       make_property<PageHonesty>},
      {"S35", "page-matches-ledger",
       "what a page says of orders, carts and balances is what the ledger holds",
       make_property<PageAgreement>},
      {"S33", "reconnect-jitter", "phones that lost their edge come back little by little",
       make_property<ReturnSpread>},
      {"S21", "one-payment-at-a-time",
       "one bank key or intent per purchase at a time, and one job per lane",
       make_property<OneAtATime>},
      {"S22", "load-balancing",
       "no call goes to a server that fails or is swamped, and few are repeated",
       make_property<SpreadsLoad>},
      {"S39", "session-affinity",
       "each user has one home server, which is near, and all servers are homes alike",
       make_property<Homes>},
      {"S23", "graceful-shutdown",
       "a server that is asked to end answers what it has accepted first", make_property<Drains>},
      {"S24", "safe-scale-down", "app servers are given up only when the others can carry the load",
       make_property<FleetDiscipline>},
      {"S25", "user-count",
       "the number of users who are here is known, but for those who just came or went",
       make_property<UsersCounted>},
      {"S26", "sessions-survive",
       "session versions grow one by one, and an acknowledged session write survives",
       make_property<SessionSurvival>},
      {"S27", "admission-limit",
       "no more users are let into the sale than it can take, and nobody gets in on another's pass",
       make_property<AdmitsInTime>},
      {"S28", "admission-stays", "who has been let into the sale is never sent to the queue",
       make_property<NeverSentBack>},
      {"S29", "shown-price",
       "a buyer is sold tickets at the price that he was shown, or not at all",
       make_property<ShownPrice>},
      {"S30", "audit-trail",
       "the auditor's records equal the ledger's outbox, and have all that the auditor "
       "acknowledged",
       make_property<AuditJournal>},
      {"S31", "no-double-payout", "the bank never pays out more than a user asked for",
       make_property<PayoutOnce>},
      {"S47", "dispute-blocks-payouts",
       "each disputed charge blocks the payouts of its buyer until staff have decided",
       make_property<DisputesBlock>},
      {"S83", "lost-payments-settled",
       "each payment that a restore has lost is booked or refunded, once",
       make_property<LossesSettled>},
      {"S48", "player-limits",
       "nobody buys beyond their limits, during their break, or while staff forbid it",
       make_property<WithinLimits>},
      {"S49", "page-keeps-state",
       "a page keeps what it knows until a server tells it something newer",
       make_property<PageMemory>},
      {"S50", "true-offer",
       "the first page tells price and odds truly, and never hides that a draw is on sale",
       make_property<OfferShown>},
      {"S51", "tickets-shown", "players find each of their tickets, with its true state and result",
       make_property<TicketsShown>},
      {"S52", "true-messages", "messages fit what the ledger has done, and good news is no alert",
       make_property<MessagesShown>},
      {"S54", "revocation", "a sign-in, password or recovery code that was revoked is refused",
       make_property<RevokedIsRefused>},
      {"S55", "one-time-codes", "a one-time code works once", make_property<CodeWorksOnce>},
      {"S56", "one-order", "one order of a user is one order in the ledger, whoever repeats it",
       make_property<OneOrder>},
      {"S57", "valid-credentials", "a valid sign-in, password or code is never called wrong",
       make_property<ValidIsAccepted>},
      {"S58", "staff-roles",
       "staff do what their present role allows, and nothing about themselves",
       make_property<StaffRights>},
      {"S59", "documented-answers", "a mistyped, forged or rare request gets its documented answer",
       make_property<RightAnswers>},
      {"S60", "garbled-commands",
       "garbled commands get the replies and have the effects that the rules specify",
       make_property<GarbledCommands>},
      {"S40", "fair-queue",
       "until a fault strikes, users get into the sale in turn, once, and as soon as there is room",
       make_property<Turns>},
      {"S42", "outlier-ejection",
       "an edge leaves out the servers that fail, for the stated time, and then uses them again",
       make_property<Rotation>},
      {"S43", "load-shedding",
       "edges and workers hold requests back when servers are overloaded, and only then",
       make_property<Shedding>},
      {"S44", "scaling-rules",
       "app servers are added at once when the load needs them, and given back one by one",
       make_property<Scaling>},
      {"S45", "page-feedback",
       "a page says what is under way and who waits, and repeats requests at a measured pace",
       make_property<Manners>},
      {"S46", "request-log",
       "each answer to an order is in the log of an edge, as the user has received it",
       make_property<RequestLog>},
      {"S41", "faults-explain-errors",
       "nothing is excused unless a fault has struck that explains it", make_property<Excuses>},
      {"S61", "raft-steps", "every step of a Raft node follows the protocol",
       make_property<RaftProtocol>},
      {"S62", "replica-driver",
       "a replica saves, reports and compacts what Raft decides, without delay",
       make_property<ReplicaDriver>},
      {"S63", "log-files",
       "the files of a replica's log have their redundancy, and drop records only into the history",
       make_property<LogFiles>},
      {"S64", "peer-links",
       "a link between replicas sends its queue at once, keeps it bounded, and reconnects with "
       "backoff",
       make_property<PeerLinks>},
      {"S65", "snapshot-transfer",
       "a snapshot is sent when Raft asks, resumes where it broke off, and leaves no files behind",
       make_property<SnapshotTransfers>},
      {"S66", "vote-recovery",
       "a replica that cannot trust its disk asks the voters before it votes, and no other one "
       "does",
       make_property<VoteRecovery>},
      {"S67", "ledger-reads",
       "every read of the ledger is right, and waits exactly as long as its freshness needs",
       make_property<LedgerReads>},
      {"S68", "group-commit",
       "commands enter the log in order, within the limits and delays of group commit",
       make_property<GroupCommit>},
      {"S69", "membership-changes",
       "the leader changes members and hands over safely, and other replicas point to it",
       make_property<LeaderCalls>},
      {"S70", "ledger-callers",
       "services send the ledger well-formed calls for work that is due, and follow its leader",
       make_property<LedgerCallers>},
      {"S71", "archiving",
       "old rows move to the archive on time, and a purchase takes all its rows along",
       make_property<Archiving>},
      {"S72", "call-slots", "workers and cashiers count their free call slots correctly",
       make_property<CallSlots>},
      {"S73", "website-matches-api",
       "the website shows what the API told it, and is unavailable only if that was",
       make_property<SiteRequests>},
      {"S74", "leader-clock",
       "a leader compares its clock when it has a reason, and stamps entries with the voters' "
       "median",
       make_property<LeaderClock>},
      {"S75", "ledger-retries",
       "a client repeats exactly the commands that cannot have been appended, until their deadline",
       make_property<LedgerRetries>},
      {"S76", "payment-steps",
       "a cashier takes each payment to its next step, and records what it learns",
       make_property<PaymentSteps>},
      {"S77", "polling-rate",
       "workers and cashiers poll sooner while work waits, and otherwise at their usual rate",
       make_property<Polling>},
      {"S78", "rate-limits",
       "an address or a name is refused when it has used up its tries, and only then",
       make_property<RateLimits>},
      {"S79", "sign-in-cache",
       "a sign-in is cached for two seconds, and longer only while the ledger is silent",
       make_property<LoginCache>},
      {"S80", "durable-recovery",
       "a replica makes the log that it finds durable before it adds to it",
       make_property<LogWrites>},
      {"S81", "bootstrap",
       "bootstrap needs every initial voter, and a replica with a replaced disk does not count as "
       "one",
       make_property<Bootstrap>},
      {"S82", "worker-retries",
       "workers and cashiers retry a few times, with pauses, and only what has failed",
       make_property<WorkerRetries>},
      {"L1", "purchases-finish",
       "after healing every purchase is terminal, SUSPENSE = CLEARING = 0, every user has answers",
       make_property<PurchasesTerminate>},
      {"L2", "stock-returns", "after healing no stock is pending and sold + free = minted",
       make_property<StockReturns>},
      {"L3", "replicas-converge", "after healing every replica has applied the whole committed log",
       make_property<ReplicasConverge>},
      {"L4", "results-delivered",
       "whoever has the page open learns what is new; without faults, all within a second",
       make_property<EverybodyLearns>},
      {"L8", "page-resolves", "whatever a page shows as under way comes to an end",
       make_property<PageResolves>},
      {"L5", "winners-paid",
       "after healing every draw has its numbers, and all winners have their money",
       make_property<WinnersWait>},
      {"L10", "buyers-learn",
       "users learn that a purchase is confirmed or a payout is over, also after a restart",
       make_property<BuyersLearn>},
      {"L6", "recovery",
       "soon after a failure, or the loss of one region, nine of ten requests are answered",
       make_property<Recovers>},
      {"L7", "capacity-in-time", "the app servers that a rush needs are ready when it begins",
       make_property<ReadyInTime>},
      {"L9", "queue-admits", "who waits for the sale and stays gets in",
       make_property<WaitersGetIn>},
      {"L11", "votes-kept",
       "no restart costs a replica its vote, and after healing all vote whose disks are sound",
       make_property<VotersVote>},
      {"L12", "service-without-faults",
       "without faults each request is answered at the first try, and holds end in time",
       make_property<Service>},
      {"L13", "steady-sales",
       "without faults, buyers wait at most twice as long while prizes are paid",
       make_property<SteadySales>},
      {"L14", "timely-work",
       "until a fault strikes, workers and auditor do each piece of work soon, and once",
       make_property<Diligence>},
      {"L15", "timely-plans",
       "until a fault strikes, a planner knows the load, and its plans are carried out soon",
       make_property<Planning>},
      {"L16", "edge-caching",
       "until a fault strikes, edges answer themselves what is the same for everybody",
       make_property<Shielding>},
      {"L17", "live-pages",
       "until a fault strikes, pages stay connected, fill soon, and show how many are here",
       make_property<LivePages>},
  };
  return kRows;
}

const PropertyRow* find_property(std::string_view id) {
  const std::span<const PropertyRow> rows = property_rows();
  const auto found = std::ranges::find(rows, id, &PropertyRow::id);
  return found == rows.end() ? nullptr : &*found;
}

std::string label_of(std::string_view id) {
  const PropertyRow* const row = find_property(id);
  return row == nullptr ? std::string(id) : std::string(id).append(" ").append(row->name);
}

}  // namespace properties
