name: vCluster Wizard
description: Checks vCluster configurations, and comments on pull requests with what a change does to the running clusters.
branding: { icon: check-circle, color: blue }

inputs:
  files:
    description: Files and folders to check, separated by spaces. With spaces in their paths, write each on a line of its own
    default: .
  options:
    description: 'Options for lint, such as --platform eks --nodes 3. Quotes work like in a shell'
    default: ''
  chart:
    description: Chart version of values files, which do not name one
    default: ''
  charts:
    description: Folder with chart packages as "helm pull" saves them, for versions that are not built in
    default: ''
  fail-on:
    description: 'Least severe finding that makes the check fail: error, warning, info or never (from vcluster-wizard.yaml, else error)'
    default: ''
  comment:
    description: 'Whether to plan the change of a pull request, and comment with it. Needs the event "pull_request", the permission "pull-requests: write", and a checkout with "fetch-depth: 2" and no "ref"'
    default: 'true'
  accept-label:
    description: 'Label that accepts the harmful or unknown effect that the comment shows, only in the run that adding it starts. Needs the event type "labeled"'
    default: ''

runs:
  using: composite
  steps:
    - name: Lint
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        OPTIONS: ${{ inputs.options }}
        CHART: ${{ inputs.chart }}
        CHARTS: ${{ inputs.charts }}
        FAIL_ON: ${{ inputs.fail-on }}
        COMMENT: ${{ inputs.comment }}
        EVENT_NAME: ${{ github.event_name }}
        EVENT_COMMIT: ${{ github.event.pull_request.head.sha }}
        EVENT_BASE: ${{ github.event.pull_request.base.sha }}
      # The matcher turns the lines of lint into annotations.
      run: |
        echo "::add-matcher::$GITHUB_ACTION_PATH/.github/lint-matcher.json"
        bash "$GITHUB_ACTION_PATH/scripts/action/action.sh" lint
    - name: Plan and render
      # pull_request_target would give the files of a fork to a step with a token that can write.
      if: always() && github.event_name == 'pull_request' && inputs.comment == 'true'
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        CHART: ${{ inputs.chart }}
        CHARTS: ${{ inputs.charts }}
        ACCEPT_LABEL: ${{ inputs.accept-label }}
        EVENT_TYPE: ${{ github.event.action }}
        EVENT_LABEL: ${{ github.event.label.name }}
        EVENT_SENDER: ${{ github.event.sender.login }}
        EVENT_COMMIT: ${{ github.event.pull_request.head.sha }}
        EVENT_BASE: ${{ github.event.pull_request.base.sha }}
        EVENT_TIME: ${{ github.event.pull_request.updated_at }}
        PULL_REQUEST: ${{ github.event.number }}
        GH_REPO: ${{ github.repository }}
        SERVER_URL: ${{ github.server_url }}
        TOKEN: ${{ github.token }}
      run: bash "$GITHUB_ACTION_PATH/scripts/action/action.sh" describe
