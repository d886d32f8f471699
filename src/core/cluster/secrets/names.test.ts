import { expect, test } from 'vitest'
import {
  isFilePath,
  looksLikeEncodedBytes,
  isSmallNumberOrDuration,
  isObjectNameField,
  doNameAndValueSuggestSecret,
  isUnreadValuePlaceholder,
  doesNameSuggestPassword,
  doesNameSuggestSecret,
  couldBeLiteralSecret,
  looksLikeObjectName,
  looksLikeRandomPassword,
  mayNameHoldGeneratedKey,
} from './names.ts'
import { isDatabaseConnectionString } from './addresses/data-sources.ts'

/** Words are separated by spaces; `␣` is a space within one. */
const wordsOf = (text: string): readonly string[] =>
  text.split(/\s+/).map((word) => word.replaceAll('␣', ' '))
const under = (name: string) => (value: string) => doNameAndValueSuggestSecret(name, value)

test.each<[string, (word: string) => boolean, string, string]>([
  [
    'the name of a secret',
    doesNameSuggestSecret,
    `passcode ssh.key key_data pass my.pw db_pat s3Pass .dockercfg tls.key certificate_key accessKeyId vaultSecretId secretKey
     my-agent-inject-token mytls.keytoken a.yaml.token tlsSecretValue passwordKeyValue ${'a'.repeat(300)}Token`,
    `key_data_size bypass pat mypgpass tokenAlgorithm tokenUri existingToken envvars_secret tokenkey agent-inject-token checksumToken
     token.yaml token.yml token.example/size checksum/token token${'a'.repeat(300)}`,
  ],
  [
    'the name of a password',
    doesNameSuggestPassword,
    'dbPass password passwort PW my_pwd',
    'passenger pwdx token',
  ],
  [
    'a secret value',
    couldBeLiteralSecret,
    'a$(b) $(b)a a${b} ${a:-bc} a<B> <B>a a{{b}} $oidc.tokens $a1.token true1',
    '␣ ** $() $(cat␣a) ${} ${ab:-} $AB <> <a␣b> <A␣B> {{}} ${{␣a␣}} $oidc.token $dex.github.clientSecret REPLACE-ME ␣true␣',
  ],
  [
    'a reference to an object',
    isUnreadValuePlaceholder,
    '${Secret␣db} ${ConfigMap␣a/b,␣key␣c}',
    'a${Secret␣db} ${Secret␣db}a ${db}',
  ],
  [
    'a random word',
    looksLikeRandomPassword,
    'abcde1 abc!de abCDef',
    'abcd1 123456 abcdef abcde! abc␣123 abcDef ABCDef abcdEF',
  ],
  [
    'a licence',
    under('LICENSE'),
    'xKqPzLmW abcdefghijklm new-w0rd ABCD-1234',
    'platinum accept Y MIT Apache-2.0 /etc/licence $LICENSE',
  ],
  [
    'a licence that is no key',
    under('APP_LICENSE'),
    'accept-9f8e7d6c https://a.example/l?k=1 -----BEGIN␣LICENSE␣KEY-----',
    'agree accept-silent enterprise developer eval GPLv3 license.key file:///etc/key license.txt https://a.example/LICENSE MIT␣License␣Copyright␣(c)␣2020',
  ],
  ['the name of an object', looksLikeObjectName, 'a my-app.1 team/my-app', 'A -a a/ a/b/c a_b'],
  [
    'a key for a name',
    (key) => isObjectNameField(key, 'a'),
    'name namespace releaseName className storageClassName secretName accountName serviceName clusterName claimName hostNamespace',
    'username names secretNameToken hostNamespaces',
  ],
  [
    'the value of a name',
    (value) => isObjectNameField('name', value),
    'my-app okta:admins@corp.example',
    'My␣app a␣b:cd@e.fg ab:cd@e.fg:5432 ab:cd@db',
  ],
  ['a file path', isFilePath, '/ /etc/a.b ./a ~/a', 'a/b /A /a␣b'],
  ['a measure', isSmallNumberOrDuration, '1 3600 100ms 86400s 1h30m', '12345 a1 1x 1h2'],
  [
    'a name that may be that of a key',
    mayNameHoldGeneratedKey,
    'routing_key routingKey erlangCookie seed',
    'monkey Key routingKeys seeds routingKeyA pub_key cacheKey',
  ],
  [
    'a generated value',
    looksLikeEncodedBytes,
    'ABCDEFGHIJKLMNOP a1b2c3dddddddddd 1a-2b-3c-ddddddd== a1-b2-c3-ddddddd=',
    'ABCDEFGHIJKLMNO aBCDEFGHIJKLMNOP ABCDEFGHIJKLMNOp a1-b2-dddddddddd .a1b2c3dddddddddd a1b2c3dddddddddd. 1111111111111111',
  ],
  [
    'a password, and not its method',
    under('password'),
    'xmd5 md5x 1h',
    'RS256 sha1 hmac-sha-256 bcrypt argon2 argon2i argon2id aesgcm aes-256-gcm aes128cbc',
  ],
  [
    'a password, and not its file',
    under('password'),
    '/Zq7/hunter a/etc/b /etc/a! /a/etc/b /a.pemx a.pem',
    '/etc/A /run/a/bc /secret/a /secrets/a ./ab.json ~/a.yml /a.yaml',
  ],
  [
    'a login under auth',
    under('auth'),
    'abcdefgh abcdefghijk= abcdefghij== bob:abcd bob:a1b2c',
    'abcdefghi disabled a␣abcdefghij abcdefghij␣a bob:a/bc',
  ],
  ['a login for etcdctl', under('ETCDCTL_USER'), 'root:abc :abc', 'root root: root:$PASSWORD'],
  [
    'a name for a login',
    (name) => doNameAndValueSuggestSecret(name, 'root:abc'),
    'proxy-user etcd_user',
    'etcd_username user',
  ],
  [
    'a secret under a name for a method',
    under('MY_AUTH'),
    'abc 12 xoidc oidcx',
    'oauth oauth2 1 http://a https://ab',
  ],
  [
    'a name whose value may be a method',
    (name) => !doNameAndValueSuggestSecret(name, 'basic'),
    'MY_AUTH',
    'authToken',
  ],
  ['a key, and not its name or file', under('tls.key'), 'Abc abC', 'server.key /a1'],
  [
    'a name whose value may be a folder',
    (name) => !doNameAndValueSuggestSecret(name, '/a'),
    'PWD',
    'MYSQL_PWD',
  ],
  [
    'a name whose value may be an address',
    (name) => !doNameAndValueSuggestSecret(name, 'http://a'),
    'proxy_pass',
    'my_proxy_pass proxy_password',
  ],
  [
    'a secret key, and not the name of one',
    under('secretKey'),
    `1abc abc1 ${'a'.repeat(20)} ${'a'.repeat(20)}Keys`,
    `a tls.key ${'a'.repeat(19)} ${'a'.repeat(20)}Key`,
  ],
  [
    'a name whose value may name a key',
    (name) => !doNameAndValueSuggestSecret(name, 'abc'),
    'secretKey mySecretKey',
    'secret_key secretKeyBase',
  ],
  ['a token, and not its lifetime', under('token'), '12 abc', '1h 1h30m'],
  [
    'the name of a data source',
    (name) => isDatabaseConnectionString(name, 'a:b'),
    'dataSource datasource DATA_SOURCE_NAME datasourcename dburl DATABASE_URI my_dsn datastore-endpoint',
    'dsnKind url',
  ],
  ['the value of a data source', (value) => isDatabaseConnectionString('dsn', value), 'a:b a=b', 'main'],
])('%s is told from similar words', (_, isOne, yes, no) => {
  expect([...wordsOf(yes), ...wordsOf(no)].filter((word) => isOne(word))).toEqual(wordsOf(yes))
})
