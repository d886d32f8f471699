name: Daily charts

# Not a part of deploy.yml: after 60 days without activity, GitHub disables a workflow that has a schedule, also for pushes.
on:
  schedule:
    - cron: '17 3 * * *'

permissions: {}

jobs:
  # A called workflow sees the event `schedule`. A dispatched one would count as manual, and may lose published charts.
  deploy:
    uses: ./.github/workflows/deploy.yml
    # The upper limit for its jobs, each of which takes only what it needs.
    permissions:
      actions: write
      contents: write
      id-token: write
      pages: write
      pull-requests: write
      statuses: write
