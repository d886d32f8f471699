import { scratchMachine, type Texts } from '../../../../core/text/shell/scratch-machine.setup.ts'
import { data, storePrograms } from '../stand-ins.fixture.ts'

// A host cluster with the release `shop`, played by shell code. Its state is in the folder `host`, and it
// writes each kind of damage to `host/faults`. `$THEN` runs once, before the first call that matches `$WHEN`,
// as if from another terminal.

const functions = `
  set +C
  get() { value=; [ ! -e "host/$1" ] || read -r value < "host/$1" || :; printf '%s' "$value"; }
  put() { printf '%s' "$2" > "host/$1"; }
  fault() { echo "$1" >> host/faults; }
  between() { text=\${1#*"$2"}; printf '%s' "\${text%%"$3"*}"; }
  volume_of() { get "claim.data-shop-etcd-$1"; }
  start_if_free() {
    [ "$(get replicas)" != 0 ] && [ -z "$(get gate)" ] || return 0
    [ -n "$(get members)" ] || fault 'started without etcd'
    for index in $(real seq 0 $(($(get members) - 1))); do
      [ "$(get "data.$(volume_of $index)")" = old ] || fault 'started on other data'
    done
  }
  deploy() {
    put generation $(($(get generation) + 1)); put values "$1"; put replicas 1
    [ "$(get etcd)$(get members)" = "$1$2" ] || apply_etcd "$1" "$2"
    start_if_free
  }
  read_etcd() { case $(real cat) in *'"replicas":3'*) sent='new 3' ;; *) sent='old 2' ;; esac; }
  apply_etcd() {
    put revision $(($(get revision) + 1)); put etcd "$1"; put members "$2"
    for index in $(real seq 0 $(($2 - 1))); do
      [ -z "$(volume_of $index)" ] || continue
      volume=new-$(get revision)-$index
      [ "$(get phase.old-$index)$(get prefix.old-$index)" != Available ] || volume=old-$index
      [ -e "host/policy.$volume" ] || { put "policy.$volume" Delete; put "data.$volume" empty; }
      put "claim.data-shop-etcd-$index" "$volume"; put "phase.$volume" Bound
      [ "$(get "data.$volume")$(get suspend)" != emptyfalse ] || fault 'the job may save the empty etcd'
    done
  }
  delete_claim() {
    volume=$(get "claim.$1"); [ -n "$volume" ] || return 0
    [ "$(get "policy.$volume")" = Retain ] || fault 'erased a volume'
    put "claim.$1" ''; put "phase.$volume" Released
  }
  case "$*" in config* | 'get sts,'* | 'app '* | *context=CONTEXT* | *application*context=HUB) ;; *) fault 'used the current context' ;; esac
  case "$*" in $WHEN) [ -e host/happened ] || { put happened yes; eval "$THEN"; } ;; esac`

const patchControlPlane = `
  patch=$(option --patch "$@") label='"path":"/metadata/labels/vcluster-wizard~1rebuild"'
  case $patch in *generation*) [ "$(between "$patch" 'generation","value":' '}')" = "$(get generation)" ] || exit 1 ;; esac
  case $patch in *'"test",'"$label"*) [ "$(between "$patch" "$label"',"value":"' '"')" = "$(get run)" ] || exit 1 ;; esac
  case $patch in *'"test","path":"/spec/template'*) [ -n "$(get gate)" ] || exit 1 ;; esac
  case $patch in *'"add","path":"/spec/template'*) put gate vcluster-wizard/restoring ;; esac
  case $patch in *'"add",'"$label"*) put run "$(between "$patch" '"add",'"$label"',"value":"' '"')" ;; esac
  case $patch in *'state","value":"'*) put state "$(between "$patch" 'state","value":"' '"')" ;; esac
  case $patch in *'/spec/replicas"'*) put replicas "$(between "$patch" 'replicas","value":' '}')" ;; esac
  case $patch in *'built-for","value":"'*) put built-for "$(between "$patch" 'built-for","value":"' '"')" ;; esac
  case $patch in *'"remove"'*) put gate ''; put run ''; put state '' ;; esac
  put generation $(($(get generation) + 1)); start_if_free`

const printKeys = `
  index=\${2##*-}; volume=$(volume_of "$index")
  [ -n "$volume" ] && [ -n "$(get members)" ] && [ "$index" != "$(get down)" ] || exit 1
  [ "$(get "data.$volume")" = empty ] ||
    printf '%s\\n' '"Key" : "/registry/namespaces/kube-system"' "\\"ModRevision\\" : $(get "data.$volume")" '"Lease" : 0'
  printf '%s\\n' '"Key" : "/registry/events/a"' "\\"ModRevision\\" : $(get revision)" '"Lease" : 7'
  [ -n "$(get cut)" ] || echo '"Count" : 2'`

const kubectl = `( ${functions}
  case "$*" in
    config*) echo CONTEXT ;;
    'get sts,'*) echo deployment/shop ;;
    'auth can-i'*) [ "$3:$4$(option --subresource "$@")" != "$(get denied)" ] ;;
    patch*--dry-run*) get gates-work ;;
    replace*) read_etcd; [ -z "$(get warns)" ] || echo Warning >&2; echo "\${sent% *}" ;;
    apply*application.yaml*--dry-run*) get automated-in-file ;;
    apply*application.yaml*) put automated "$(get automated-in-file)"; put committed "$(get file)" ;;
    apply*)
      read_etcd; apply_etcd "\${sent% *}" "\${sent#* }"
      put applied-as "$(option --field-manager "$@") $(option --server-side "$@")" ;;
    *--dry-run*)
      [ "$1" != create ] || case $(real cat) in *"$(get over-quota)"*)
        echo "exceeded quota: q, requested: persistentvolumeclaims=1, used: persistentvolumeclaims=2, limited: persistentvolumeclaims=$(get quota)"; exit 1 ;;
      esac
      [ "$1" != "$(get rejected)" ] || { echo Forbidden; exit 1; } ;;
    'get storageclass '*) [ "$3" = ssd ] ;;
    'get storageclasses'*) get classes ;;
    'get service/'*) real cat host/managers ;;
    'get application'*syncOptions*) get sync-options ;;
    'get application'*) get automated ;;
    'get deployment/shop '*built-for*) echo "$(get built-for),$(get run)$(get gate)" ;;
    'get deployment/shop '*labels.chart*) get chart ;;
    'get deployment/shop '*ConfigHash*) get "hash.$(get values)" ;;
    'get deployment/shop '*tracking-id*) get tracking ;;
    'get deployment/shop '*sync-options*) get own-sync-options ;;
    'get deployment/shop '*labels.*) echo "$(get run),$(get gate)" ;;
    'get deployment/shop '*generation*replicas*) echo "$(get generation),$(get replicas)" ;;
    'get deployment/shop '*rebuild-state*) get state ;;
    'get deployment/shop '*generation*) get generation ;;
    'get deployment/shop '*paused=*) echo "{}{$(get marks)} paused=$(get paused)" ;;
    'get deployment/shop '*annotations*) get marks ;;
    'get deployment/shop '*ready*) get ready ;;
    'get deployment/shop '*) get replicas ;;
    'get statefulset/'*ready*) echo "$(get ready-members)/$(get members)" ;;
    'get statefulset/'*uid*) [ -z "$(get members)" ] || get revision ;;
    'get statefulset/'*) get etcd ;;
    'get cronjob/'*suspend*) get suspend ;;
    'get cronjob/'*) get active ;;
    'get pvc --selector'*) echo tenant ;;
    'get pvc '*) for file in host/claim.*; do [ ! -s "$file" ] || echo "\${file#*.}=$(get "\${file#*/}")"; done ;;
    'get pvc/'*storageClassName*) echo persistentvolumeclaims=1 ;;
    'get pvc/'*) get "claim.\${2#*/}" ;;
    'get pv --selector'*) for file in host/phase.*; do [ "$(get "\${file#*/}")" != Released ] || echo "\${file#*.}"; done ;;
    'get pv '*claimRef*) echo "$(get "prefix.$3")claim" ;;
    'patch pv '*'"claimRef":{"name"'*) put "prefix.$3" "$(between "$*" '"name":"' 'claim"')" ;;
    'get pv '*phase*) get "phase.$3" | real grep . ;;
    'get pv '*) get "policy.$3" ;;
    'patch pv '*Retain*) [ -n "$(get ignores-retain)" ] || put "policy.$3" Retain ;;
    'patch pv '*) put "phase.$3" Available ;;
    'patch cronjob/'*) put suspend "$(between "$*" '"suspend":' '}')" ;;
    'patch deployment/'*) ${patchControlPlane} ;;
    'scale deployment/'*) put replicas "$(option --replicas "$@")" ;;
    'delete statefulset/'*)
      put members ''
      [ -z "$(get deletes-claims)" ] || for index in 0 1; do delete_claim "data-shop-etcd-$index"; done ;;
    'delete pvc/'*) delete_claim "\${2#*/}" ;;
    run*) put mounted "$(between "$*" '"claimName":"' '"')" ;;
    exec*'mv restored'*) put "data.$(get "claim.$(get mounted)")" old ;;
    exec*'member list'*) [ "\${2##*-}" = "$(get alone)" ] && echo 'a, started' || real seq -f '%g, started' 4 ;;
    exec*'endpoint status'*) echo "\\"Version\\" : \\"$(get version)\\"" ;;
    'wait pod'*app=vcluster,*) [ -z "$(get evicted)" ] || case "$*" in *phase!=Failed*) ;; *) exit 1 ;; esac ;;
    exec*'etcdctl get'*) ${printKeys} ;;
  esac )`

const helm = `( ${functions}
  case "$*" in
    get*) echo "{\\"status\\":\\"$(get status)\\",\\"applyMethod\\":\\"$(get method)\\"}" ;;
    *--dry-run*) echo "vClusterConfigHash: \\"$(get "hash.$(get file)")\\"" ;;
    upgrade*)
      [ -z "$(get gate)" ] || fault 'deployed in the outage'
      case "$(get method) $*" in ssa*--force-conflicts*) ;; ssa* | *--force-conflicts*) exit 1 ;; esac
      deploy new 3; put status deployed ;;
  esac )`

/** It renders a commit only after a refresh. */
const argocd = `( ${functions}
  case "$*" in
    'app get'*--refresh*) put rendered "$(get committed)" ;;
    'app manifests'*) printf '%s\\n' "chart: $(get chart-in-git)" "vClusterConfigHash: $(get "hash.$(get rendered)")" ;;
    'app sync'*) if [ "$(get committed)" = new ]; then deploy new 3; else deploy old 2; fi ;;
  esac )`

const count = 'read -r count_ < host/count; echo $((count_ + 1)) >| host/count'

const programs: Texts = {
  etcdctl: storePrograms.etcdctl,
  etcdutl: storePrograms.etcdutl,
  kubectl,
  helm,
  argocd,
  terraform: `( set -- 'app terraform'; ${functions}; deploy new 3 )`,
  cksum: 'real cksum',
  diff: 'real diff "$@"',
  mktemp: `${count}; real mkdir "\${2%.*}.$count_" && echo "\${2%.*}.$count_"`,
  date: `${count}; echo "$count_"`,
}

const healthyHost: Texts = {
  ...Object.fromEntries(
    [0, 1].flatMap((index) => [
      [`claim.data-shop-etcd-${index}`, `old-${index}`],
      [`policy.old-${index}`, 'Delete'],
      [`phase.old-${index}`, 'Bound'],
      [`data.old-${index}`, 'old'],
    ]),
  ),
  'policy.tenant': 'Delete',
  'gates-work': 'vcluster-wizard/restoring',
  'ready-members': '2',
  count: '0\n',
  faults: '',
  run: '',
  gate: '',
  generation: '1',
  revision: '1',
  replicas: '1',
  ready: '1',
  members: '2',
  values: 'old',
  suspend: 'false',
  etcd: 'old',
  file: 'new',
  committed: 'old',
  rendered: 'old',
  status: 'deployed',
  managers: 'Update,helm\n',
  version: '3.6.8',
  'over-quota': 'no object',
}

/** etcd has 2 members, and 3 with the new values. */
export function createHost(state: Texts) {
  const files = Object.entries({ ...healthyHost, ...state }).map(([name, text]) => [`host/${name}`, text])
  const machine = scratchMachine(Object.fromEntries(files), programs)
  return {
    run: (script: string, variables: Texts = {}, shell?: string) =>
      machine.run(`rm -f host/happened\n${script}`, { DATA: data, WHEN: 'never', ...variables }, shell),
    readState: () => machine.files('host'),
  }
}
