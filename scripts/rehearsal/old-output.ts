/**
 * Does what a reader of version 1.0.0 did by hand: a second terminal for the port-forward, the fixed name of the backup, and the ID of the
 * lost member. It also runs etcdctl in a healthy member. Newer blocks stay as they are.
 */
export function adaptOldBlock(block: string): string {
  if (block.includes('set -eu')) return block
  if (block.startsWith('kubectl port-forward')) return `${block} & forward=$!; sleep 3`
  const [, file] = /(?:snapshot save |--file=|> )(etcd-snapshot\.db|database\.\w+)/.exec(block) ?? []
  if (file) return `${block} && echo 'Backup: ${file}'; test -z "$forward" || kill "$forward"`
  const healthy = block.replace('kubectl exec v-etcd-2 ', 'kubectl exec v-etcd-0 ')
  const list = healthy.replace(/remove[\s\\]+MEMBER_ID/, 'list')
  return healthy.replace('MEMBER_ID', () => `"$(${list} | grep v-etcd-2 | cut -d, -f1)"`)
}
