# Rules for Prometheus. Scrape /metrics of each process that has --operators, under the job drawproof.
groups:
  - name: drawproof
    rules:
      - alert: PeopleCannotBuy
        expr: max(drawproof_can_buy) == 0
        for: 30s
        labels: {severity: page}
        annotations: {summary: "People cannot buy. The operators' page says why, and what to do."}
      - alert: NobodyWatches
        expr: absent(drawproof_can_buy)
        for: 2m
        labels: {severity: page}
        annotations: {summary: "No process says whether people can buy."}
      - alert: SomethingIsWrong
        expr: max by (kind) (drawproof_problems) > 0
        for: 2m
        labels: {severity: ticket}
        annotations: {summary: "The operators' page complains of {{ $labels.kind }}."}
      - alert: OrdersFail
        expr: sum(rate(drawproof_requests_total{kind="order",status=~"5.."}[5m])) / sum(rate(drawproof_requests_total{kind="order"}[5m])) > 0.05
        for: 5m
        labels: {severity: page}
        annotations: {summary: "More than 5 % of orders get an error. Look at the app servers and the ledger."}
      - alert: PagesAreSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(drawproof_request_seconds_bucket{kind="page"}[5m]))) > 2
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "One page in 100 takes more than two seconds. Add an edge or an app server."}
      - alert: DiskFillsUp
        expr: predict_linear(drawproof_free_bytes[6h], 86400) < 0
        for: 30m
        labels: {severity: ticket}
        annotations: {summary: "At this pace the disk of {{ $labels.instance }} is full within a day."}
