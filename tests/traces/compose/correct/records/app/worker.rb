# A job is deleted only when it is done, so each may run more than once.
require_relative "models"

def perform(job)
  case job.kind
  when "purge" then Pages.purge(job.subject)
  when "expire" then Order.find(job.subject).expire
  when "ship" then Order.find(job.subject).ship
  when "refund" then Refund.find(job.subject).pay_out
  when "release"
    Order.joins(:lines).where(state: "preordered", lines: { record_id: job.subject }).each(&:dispatch_preorder)
  end
  job.delete
rescue Wire::Unknown, Redis::BaseError => e
  warn "#{job.kind} #{job.subject}: #{e.message}"
  job.postpone
end

stopping = false
trap("TERM") { stopping = true }
until stopping
  begin
    job = Job.claim
    job ? perform(job) : sleep(0.5)
  rescue StandardError => e
    warn "#{e.class}: #{e.message}"
    ActiveRecord::Base.clear_active_connections!
    sleep 1
  end
end
