name: Weekly

on:
  workflow_dispatch:
  schedule:
    - cron: '43 1 * * 0'

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # Other generated cases every week. To repeat a failure, set SEED to the number of the run.
    env:
      SEED: ${{ github.run_number }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: bash scripts/test/tools/install-other-browsers.sh
      - run: npm run test:exhaustive
      - run: npm run fuzz -- --seed "$SEED"
      - run: npm audit --audit-level=high
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - name: npm start serves the page
        shell: bash
        # The runner ends the server with the job.
        run: |
          npm start -- --port 5173 --strictPort > "$RUNNER_TEMP/start.log" 2>&1 &
          trap 'cat "$RUNNER_TEMP/start.log"' EXIT
          for _ in $(seq 60); do
            curl --silent http://localhost:5173/ | grep '<title>vCluster Wizard' && exit 0
            sleep 2
          done
          exit 1
      - run: npm test
      - run: npm run test:rest
  drills:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - name: Install Kubernetes and Helm
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/kubernetes" --override-channels --channel conda-forge \
            kubernetes-server=1.34 kubernetes-client=1.34 kubernetes-helm=4 etcd
          echo "$RUNNER_TEMP/kubernetes/bin" >> "$GITHUB_PATH"
      - run: bash scripts/test/drills/lab.sh start "$RUNNER_TEMP/lab"
      - run: npm run test:drills -- --kubeconfig "$RUNNER_TEMP/lab/kubeconfig"
      - run: npm run test:sign-in
      - if: always()
        run: bash scripts/test/drills/lab.sh stop "$RUNNER_TEMP/lab"
  rehearsal:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - name: Install Kubernetes, Helm and the stores
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/kubernetes" --override-channels --channel conda-forge \
            kubernetes-server=1.34 kubernetes-client=1.34 kubernetes-helm=4 etcd minio-server rclone
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/helm-3" --override-channels --channel conda-forge kubernetes-helm=3
          echo "$RUNNER_TEMP/kubernetes/bin" >> "$GITHUB_PATH"
          sudo apt-get update
          sudo apt-get install --yes busybox mariadb-server postgresql zsh
          pg_config --bindir >> "$GITHUB_PATH"
          bash scripts/test/rehearsal/get-etcd.sh "$RUNNER_TEMP/etcd"
      - name: Allow user namespaces
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash scripts/test/drills/lab.sh start "$RUNNER_TEMP/lab"
      - run: |
          npm run test:rehearsal -- --kubeconfig "$RUNNER_TEMP/lab/kubeconfig" --etcd "$RUNNER_TEMP/etcd" \
            --helm "$RUNNER_TEMP/helm-3/bin/helm" --helm "$RUNNER_TEMP/kubernetes/bin/helm"
      - if: always()
        run: bash scripts/test/drills/lab.sh stop "$RUNNER_TEMP/lab"
  installers:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - name: Install Kubernetes and the installers
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/kubernetes" --override-channels --channel conda-forge \
            kubernetes-server=1.34 kubernetes-client=1.34 kubernetes-helm=4 etcd terraform opentofu terraform-provider-helm flux
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/argo" --override-channels --channel conda-forge \
            argocd-cli=3.4 kubernetes-helm=3 kustomize redis-server
          echo "$RUNNER_TEMP/kubernetes/bin" >> "$GITHUB_PATH"
          sudo apt-get update
          sudo apt-get install --yes busybox
          bash scripts/test/rehearsal/get-etcd.sh "$RUNNER_TEMP/etcd"
      - name: Rehearse in a network namespace with only loopback
        run: |
          sudo unshare --net env "PATH=$PATH" "WORK=$RUNNER_TEMP" bash -e <<'SCRIPT'
          ip link set lo up
          trap 'bash scripts/test/drills/lab.sh stop "$WORK/lab"' EXIT
          bash scripts/test/drills/lab.sh start "$WORK/lab"
          npm run test:installers -- --kubeconfig "$WORK/lab/kubeconfig" --plugins "$WORK/kubernetes/plugins" --argo "$WORK/argo/bin"
          npm run test:rehearsal -- --kubeconfig "$WORK/lab/kubeconfig" --etcd "$WORK/etcd" --argo "$WORK/argo/bin" --only argo-cd
          SCRIPT
  mutation:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm run test:mutation
  coverage:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm run test:coverage
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: coverage
          path: coverage
