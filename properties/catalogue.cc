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
      {"S1", "no-oversell", "More tickets were sold than exist",
       "tickets sold and held never exceed tickets minted", make_property<Oversell>},
      {"S2", "one-owner", "Two people own the same copy of a number",
       "each copy of a number is sold once, and a ticket never changes its owner",
       make_property<OneOwner>},
      {"S3", "no-double-charge", "A user was charged more than once",
       "the bank never captures more than the price of a user intent, refunds not netted",
       make_property<DoubleCharge>},
      {"S32", "excess-credited",
       "Money that the bank owes a user is not on their balance, or is there twice",
       "what a bank takes twice or fails to refund is put on the user's balance, and nothing else "
       "is",
       make_property<TakenAgain>},
      {"S4", "paid-iff-confirmed", "A purchase and its payment do not match",
       "a finished purchase is CONFIRMED, paid its price and has its tickets, or none of the three",
       make_property<SettlementOfPurchases>},
      {"S5", "balanced-ledger", "The ledger's accounts are wrong",
       "debits equal credits, posted sums only grow, and the database equals the fold of the log",
       make_property<Conservation>},
      {"S6", "no-overdraft", "An account went below zero",
       "limited accounts never go below zero, pending included", make_property<NoOverdraft>},
      {"S7", "idempotency", "The ledger gave a wrong answer",
       "terminal replies to one (user, key) are identical; another request under it is refused",
       make_property<Idempotency>},
      {"S9", "acknowledged-stays", "Acknowledged data were lost",
       "every acknowledged operation is in the final log, and committed entries never change",
       make_property<Acknowledged>},
      {"S53", "durability", "A server relied on data that a power loss could have taken",
       "what is acknowledged, or whose older copy is dropped, would survive a power loss",
       make_property<Durability>},
      {"S8", "fresh-reads", "A read returned wrong or outdated data",
       "reads are the log's state at their index, linear and session reads new enough",
       make_property<FreshReads>},
      {"S10", "replicas-agree", "Two replicas have different databases",
       "replicas that have applied the same entries hold the same state",
       make_property<ReplicaAgreement>},
      {"S11", "sale-ends", "A ticket was issued after the close",
       "no ticket is issued after the close, and a draw never goes back", make_property<SaleEnds>},
      {"S34", "log-time", "The lottery's time ran ahead of the clocks",
       "log time is not ahead of the clocks of most ledgers", make_property<LogTime>},
      {"S12", "drawn-numbers", "The numbers are not those that were drawn",
       "the numbers follow from seed, tickets and beacon, and each seed serves one draw",
       make_property<DrawnNumbers>},
      {"S36", "no-early-numbers", "The numbers were drawn, or could be known, before their time",
       "no numbers are drawn, or can be known, before the moment that was announced for them",
       make_property<NotYet>},
      {"S13", "prizes-paid-once", "A prize is missing, wrong or paid twice",
       "each prize is credited once, to the owner of the ticket, and nobody else gets anything",
       make_property<PrizesPaid>},
      {"S14", "lock-fencing", "A lock did not protect its resource",
       "one live holder per lock, and accepted writes carry the holder's token",
       make_property<LockDiscipline>},
      {"S15", "holds-respected", "A hold was not respected",
       "purchases are confirmed only from a live hold and never expire while charging",
       make_property<HoldDiscipline>},
      {"S20", "raft-safety", "The replicas violated a guarantee of Raft",
       "one leader per term, logs match, leaders hold what is committed, votes are kept",
       make_property<RaftSafety>},
      {"S38", "quorums", "A replica led or committed without a majority of the voters",
       "each leader and each commit has a majority of those whom the log names as voters",
       make_property<Majorities>},
      {"S16", "true-results", "A page showed a result that is not the ledger's",
       "every result on a page is the ledger's, and none is shown before it is published",
       make_property<ShownResults>},
      {"S17", "ordered-push", "A page left out a message, or showed one twice",
       "a page shows the messages of a topic in order, and leaves none out unannounced",
       make_property<InOrder>},
      {"S18", "own-data-only", "A user saw what belongs to another one",
       "nobody sees what belongs to another user", make_property<OwnDataOnly>},
      {"S37", "access-control", "Somebody got what should have been refused",
       "nobody gets anything with the ids of others, with forged headers, or by a back door",
       make_property<Refusals>},
      {"S19", "honest-page", "A page showed or asked for something wrong",
       "a page calls nothing done before the ledger does, and asks for one thing under one key",
       make_property<PageHonesty>},
      {"S35", "page-matches-ledger", "A page says something other than the ledger",
       "what a page says of orders, carts and balances is what the ledger holds",
       make_property<PageAgreement>},
      {"S33", "reconnect-jitter", "Phones came back all at once",
       "phones that lost their edge come back little by little", make_property<ReturnSpread>},
      {"S21", "one-payment-at-a-time", "Two payments or jobs of one account ran at once",
       "one bank key or intent per purchase at a time, and one job per lane",
       make_property<OneAtATime>},
      {"S22", "load-balancing",
       "A server left out too many others, or asked one that it should have spared",
       "no call goes to a server that fails or is swamped, and few are repeated",
       make_property<SpreadsLoad>},
      {"S39", "session-affinity", "A user has the wrong home server",
       "each user has one home server, which is near, and all servers are homes alike",
       make_property<Homes>},
      {"S23", "graceful-shutdown", "A server ended without answering what it had accepted",
       "a server that is asked to end answers what it has accepted first", make_property<Drains>},
      {"S24", "safe-scale-down", "App servers were given up although they were needed",
       "app servers are given up only when the others can carry the load",
       make_property<FleetDiscipline>},
      {"S25", "user-count", "The number of users who are here is wrong",
       "the number of users who are here is known, but for those who just came or went",
       make_property<UsersCounted>},
      {"S26", "sessions-survive", "A stored session was lost",
       "session versions grow one by one, and an acknowledged session write survives",
       make_property<SessionSurvival>},
      {"S27", "admission-limit", "More users were let into the sale than it can take",
       "no more users are let into the sale than it can take, and nobody gets in on another's pass",
       make_property<AdmitsInTime>},
      {"S28", "admission-stays", "A user who was in the sale was sent to the queue",
       "who has been let into the sale is never sent to the queue", make_property<NeverSentBack>},
      {"S29", "shown-price", "A buyer pays another price than the one that was shown",
       "a buyer is sold tickets at the price that was shown, or not at all",
       make_property<ShownPrice>},
      {"S30", "audit-trail", "The auditor's journal is not what the ledger announced",
       "the auditor's records equal the ledger's outbox, and have all that the auditor "
       "acknowledged",
       make_property<AuditJournal>},
      {"S31", "no-double-payout", "More was paid out than a user asked for",
       "the bank never pays out more than a user asked for", make_property<PayoutOnce>},
      {"S47", "dispute-blocks-payouts", "A dispute did not block the payouts of its buyer",
       "each disputed charge blocks the payouts of its buyer until staff have decided",
       make_property<DisputesBlock>},
      {"S83", "lost-payments-settled", "A payment that a restore had lost was settled wrongly",
       "each payment that a restore has lost is booked or refunded, once",
       make_property<LossesSettled>},
      {"S48", "player-limits", "Somebody bought what a limit, a break or staff forbid",
       "nobody buys beyond their limits, during their break, or while staff forbid it",
       make_property<WithinLimits>},
      {"S49", "page-keeps-state", "A page forgot what it knew because a server was busy",
       "a page keeps what it knows until a server tells it something newer",
       make_property<PageMemory>},
      {"S50", "true-offer", "The first page did not tell truly what is on offer",
       "the first page tells price and odds truly, and never hides that a draw is on sale",
       make_property<OfferShown>},
      {"S51", "tickets-shown", "A page lost a ticket, or said something untrue of it",
       "players find each of their tickets, with its true state and result",
       make_property<TicketsShown>},
      {"S52", "true-messages", "A message did not fit what had happened",
       "messages fit what the ledger has done, and good news is no alert",
       make_property<MessagesShown>},
      {"S54", "revocation", "A revoked sign-in, password or code was accepted",
       "a sign-in, password or recovery code that was revoked is refused",
       make_property<RevokedIsRefused>},
      {"S55", "one-time-codes", "A one-time code worked twice", "a one-time code works once",
       make_property<CodeWorksOnce>},
      {"S56", "one-order", "The ledger got an order that its user had not given",
       "one order of a user is one order in the ledger, whoever repeats it",
       make_property<OneOrder>},
      {"S57", "valid-credentials", "A valid sign-in, password or code was refused",
       "a valid sign-in, password or code is never called wrong", make_property<ValidIsAccepted>},
      {"S58", "staff-roles", "The back office did not keep to a role",
       "staff do what their present role allows, and nothing about themselves",
       make_property<StaffRights>},
      {"S59", "documented-answers", "A request did not get its documented answer",
       "a mistyped, forged or rare request gets its documented answer",
       make_property<RightAnswers>},
      {"S60", "garbled-commands", "The ledger mishandled a garbled command",
       "garbled commands get the replies and have the effects that the rules specify",
       make_property<GarbledCommands>},
      {"S40", "fair-queue", "The waiting room is unfair, or keeps somebody waiting without need",
       "until a fault strikes, users get into the sale in turn, once, and as soon as there is room",
       make_property<Turns>},
      {"S42", "outlier-ejection",
       "An edge used a server that fails, or kept away from one that is well",
       "an edge leaves out the servers that fail, for the stated time, and then uses them again",
       make_property<Rotation>},
      {"S43", "load-shedding",
       "Requests were held back without an overload, or not held back in one",
       "edges and workers hold requests back when servers are overloaded, and only then",
       make_property<Shedding>},
      {"S44", "scaling-rules", "The planner did not follow its rules",
       "app servers are added at once when the load needs them, and given back one by one",
       make_property<Scaling>},
      {"S45", "page-feedback", "A page does not say what is going on",
       "a page says what is under way and who waits, and repeats requests at a measured pace",
       make_property<Manners>},
      {"S46", "request-log", "The log of an edge lacks an answer",
       "each answer to an order is in the log of an edge, as the user has received it",
       make_property<RequestLog>},
      {"S41", "faults-explain-errors", "Something went wrong that no fault explains",
       "nothing is excused unless a fault has struck that explains it", make_property<Excuses>},
      {"S61", "raft-steps", "A Raft node broke a rule of the protocol",
       "every step of a Raft node follows the protocol", make_property<RaftProtocol>},
      {"S62", "replica-driver", "A replica did not carry out what Raft had decided",
       "a replica saves, reports and compacts what Raft decides, without delay",
       make_property<ReplicaDriver>},
      {"S63", "log-files", "The files of a log lacked a copy or a record",
       "the files of a replica's log have their redundancy, and drop records only into the history",
       make_property<LogFiles>},
      {"S64", "peer-links", "A link between replicas dropped or delayed messages",
       "a link between replicas sends its queue at once, keeps it bounded, and reconnects with "
       "backoff",
       make_property<PeerLinks>},
      {"S65", "snapshot-transfer", "A snapshot transfer went wrong",
       "a snapshot is sent when Raft asks, resumes where it broke off, and leaves no files behind",
       make_property<SnapshotTransfers>},
      {"S66", "vote-recovery", "A replica misjudged whether it may vote",
       "a replica that cannot trust its disk asks the voters before it votes, and no other one "
       "does",
       make_property<VoteRecovery>},
      {"S67", "ledger-reads", "A read of the ledger was wrong, or waited for the wrong time",
       "every read of the ledger is right, and waits exactly as long as its freshness needs",
       make_property<LedgerReads>},
      {"S68", "group-commit", "Commands were batched wrongly",
       "commands enter the log in order, within the limits and delays of group commit",
       make_property<GroupCommit>},
      {"S69", "membership-changes", "A change of members or of the leader was handled wrongly",
       "the leader changes members and hands over safely, and other replicas point to it",
       make_property<LeaderCalls>},
      {"S70", "ledger-callers", "A service called the wrong replica, or for nothing",
       "services send the ledger well-formed calls for work that is due, and follow its leader",
       make_property<LedgerCallers>},
      {"S71", "archiving", "Old rows were archived wrongly",
       "old rows move to the archive on time, and a purchase takes all its rows along",
       make_property<Archiving>},
      {"S72", "call-slots", "A worker miscounted its calls to the bank",
       "workers and cashiers count their free call slots correctly", make_property<CallSlots>},
      {"S73", "website-matches-api", "The website did not pass on what it had been told",
       "the website shows what the API told it, and is unavailable only if that was",
       make_property<SiteRequests>},
      {"S74", "leader-clock", "A leader mishandled its clock",
       "a leader compares its clock when it has a reason, and stamps entries with the voters' "
       "median",
       make_property<LeaderClock>},
      {"S75", "ledger-retries", "A call to the ledger was repeated wrongly",
       "a client repeats exactly the commands that cannot have been appended, until their deadline",
       make_property<LedgerRetries>},
      {"S76", "payment-steps", "A payment took a wrong step",
       "a cashier takes each payment to its next step, and records what it learns",
       make_property<PaymentSteps>},
      {"S77", "polling-rate", "A worker polled at the wrong rate",
       "workers and cashiers poll sooner while work waits, and otherwise at their usual rate",
       make_property<Polling>},
      {"S78", "rate-limits", "A rate limit or a lockout was wrong",
       "an address or a name is refused when it has used up its tries, and only then",
       make_property<RateLimits>},
      {"S79", "sign-in-cache", "A sign-in was cached wrongly",
       "a sign-in is cached for two seconds, and longer only while the ledger is silent",
       make_property<LoginCache>},
      {"S80", "durable-recovery", "A replica built on a log that was not durable",
       "a replica makes the log that it finds durable before it adds to it",
       make_property<LogWrites>},
      {"S81", "bootstrap", "A cluster was bootstrapped wrongly",
       "bootstrap needs every initial voter, and a replica with a replaced disk does not count as "
       "one",
       make_property<Bootstrap>},
      {"S82", "worker-retries", "A worker retried wrongly",
       "workers and cashiers retry a few times, with pauses, and only what has failed",
       make_property<WorkerRetries>},
      {"L1", "purchases-finish", "A purchase never came to an end",
       "after healing every purchase is terminal, SUSPENSE = CLEARING = 0, every user has answers",
       make_property<PurchasesTerminate>},
      {"L2", "stock-returns", "Stock never came back",
       "after healing no stock is pending and sold + free = minted", make_property<StockReturns>},
      {"L3", "replicas-converge", "A replica never caught up",
       "after healing every replica has applied the whole committed log",
       make_property<ReplicasConverge>},
      {"L4", "results-delivered", "Somebody with the page open did not learn the result in time",
       "whoever has the page open learns what is new; without faults, all within a second",
       make_property<EverybodyLearns>},
      {"L8", "page-resolves", "A page shows for ever that something is under way",
       "whatever a page shows as under way comes to an end", make_property<PageResolves>},
      {"L5", "winners-paid", "Winners wait for their money",
       "after healing every draw has its numbers, and all winners have their money",
       make_property<WinnersWait>},
      {"L10", "buyers-learn", "A user never learned what became of their purchase or payout",
       "users learn that a purchase is confirmed or a payout is over, also after a restart",
       make_property<BuyersLearn>},
      {"L6", "recovery", "A failure outlived its cause: users were not served again",
       "soon after a failure, or the loss of one region, nine of ten requests are answered",
       make_property<Recovers>},
      {"L7", "capacity-in-time", "A rush began before the servers for it were ready",
       "the app servers that a rush needs are ready when it begins", make_property<ReadyInTime>},
      {"L9", "queue-admits", "A user waits for the sale and is never let in",
       "who waits for the sale and stays gets in", make_property<WaitersGetIn>},
      {"L11", "votes-kept", "A voter lost its vote",
       "no restart costs a replica its vote, and after healing all vote whose disks are sound",
       make_property<VotersVote>},
      {"L12", "service-without-faults", "Somebody was not served although nothing was broken",
       "without faults each request is answered at the first try, and holds end in time",
       make_property<Service>},
      {"L13", "steady-sales", "Buyers wait because prizes are being paid",
       "without faults, buyers wait at most twice as long while prizes are paid",
       make_property<SteadySales>},
      {"L14", "timely-work", "Work was late or was done twice although nothing was broken",
       "until a fault strikes, workers and auditor do each piece of work soon, and once",
       make_property<Diligence>},
      {"L15", "timely-plans", "The planner did not know the load, or its plan was not carried out",
       "until a fault strikes, a planner knows the load, and its plans are carried out soon",
       make_property<Planning>},
      {"L16", "edge-caching", "An edge asked for what it should have known",
       "until a fault strikes, edges answer themselves what is the same for everybody",
       make_property<Shielding>},
      {"L17", "live-pages",
       "A page lost its connection, or stayed empty, although nothing was broken",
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
