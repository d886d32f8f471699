import { expect, test } from 'vitest'
import { harmlessAnnotations, isHarmlessFlag } from './harmless-keys.ts'

test('a known flag is harmless only with a value of its kind', () => {
  const harmless =
    `-v=10 --event-ttl=10h30m --profiling --profiling=false --controllers=*,-ttl --oidc-client-id=shop
    --tls-san=*.a.example,b. --cluster-cidr=10.0.0.0/16 --audit-log-path=- --audit-log-path=/var/log`.split(
      /\s+/,
    )
  const others = `--token a--v=1 --v:1 --v=a1 --v=1a --event-ttl=a1h --event-ttl=1ha --profiling=atrue
    --profiling=truea --oidc-client-id=Shop --cluster-cidr=10.0.0.0 --audit-log-path=log`.split(/\s+/)
  expect([...harmless, ...others].filter(isHarmlessFlag)).toEqual(harmless)
})

test.each([
  { key: 'service.beta.kubernetes.io/azure-load-balancer-internal', value: 'true' },
  { key: 'service.beta.kubernetes.io/aws-load-balancer-subnets', value: 'subnet-a,subnet-b' },
  { key: 'service.beta.kubernetes.io/aws-load-balancer-scheme', value: 'internal' },
  { key: 'service.beta.kubernetes.io/aws-load-balancer-type', value: 'nlb' },
  { key: 'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type', value: 'ip' },
  { key: 'nginx.ingress.kubernetes.io/proxy-read-timeout', value: '3600' },
  { key: 'nginx.ingress.kubernetes.io/proxy-body-size', value: '1.25m' },
  { key: 'nginx.ingress.kubernetes.io/whitelist-source-range', value: '10.0.0.0/8' },
  { key: 'nginx.ingress.kubernetes.io/backend-protocol', value: 'HTTPS' },
  { key: 'external-dns.alpha.kubernetes.io/hostname', value: 'shop.example' },
  { key: 'eks.amazonaws.com/role-arn', value: 'arn:aws:iam::123456789012:role/shop' },
  { key: 'prometheus.io/path', value: '/metrics' },
])('the annotation $key is harmless with $value, and not with more text', ({ key, value }) => {
  const values = [value, `Zq7 ${value}`, `${value} Zq7`]
  expect(values.filter((text) => harmlessAnnotations.get(key)?.test(text))).toEqual([value])
})
