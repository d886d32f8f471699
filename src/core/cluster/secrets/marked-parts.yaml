# Texts with their secrets between « and », for each search by itself. In a whole text, one search often hides the fault of another.

address:
  users: ['postgres://bob@db', 'bob@db', 'postgres://a%40b:«c»@db', 'postgres://«a b:c»@db', 'postgres://«a!:c»@db', '«a.b/c:d»@db', 'https://$TOKEN@a']
  tokens as users: ['https://«abc»@a', 'https://«abc:x-oauth-basic»@a', 'https://bob:«x-oauth-basic2»@a', 'https://bob:«ax-oauth-basic»@a']
  a path before the sign:
    - https://cdn.example/a@1
    - https://my.cdn.example?a@1
    - https://${HOST}/a@1
    - https:///a@1
    - http://[fe80::1]/a@b
    - http://[fe80::1]:8080/a@b
    - http://localhost:8080/a@b
    - http://127.0.0.1:8080/a@b
    - https://example.org and me@a
    - mytls://a.b/c@d
    - nats://«a.b/c»@db
    - https://bob:«a.b/c»@db
    - https://bob:«a.bc d»@db
  no logins: ['mailto:a@b', 'git@github.com:a/b@v1', 'arn:aws:iam::1:user/a@b', 'system:node:ab@cd.ef', 'oci://registry:5000/a@sha256:12', 'http://a/b@.cd', 'http://a/b@.']
  similar logins: ['mymailto:«a»@b', 'system:«abc»@db:5432', 'http://system:«abc»@db', 'http://owner:«jane»@corp.example', 'postgres://bob:«a@.b»@db']
  mail:
    - owner:j@corp.example
    - owners:jane@corp.example
    - email:jane@corp.example
    - created_by:jane@corp.example
    - env:prod,tier:web team:jane@corp.example and others
    - coowner:«jane»@corp.example
    - owner:«jane»@corp.example:5432
    - owner:«j4ne»@corp.example
  Azure DevOps: ['https://acme@dev.azure.com/acme/', 'https://acme@dev.azure.com/acme/a/b', 'https://bob:«acme»@dev.azure.com/acme/a', 'https://«acme»@dev.azure.com/acme/a!']
  ports: ['http://db:8080', 'http://db:${PORT_NUMBER}', 'http://db:%d', 'http://db:port/a', 'http://db:*', 'http://db:/a', 'http://db:80..', 'http://db:80,a', 'http://db:80 a']
  cut off: ['postgres://bob:«abc»', 'redis://:«abc»', 'http://bob:«123456»', 'http://bob:«80.a»', 'http://bob:«a/»', 'mydocker://a:«b»']
  no password: ['docker://nginx:latest', 'bob:abc', 'http://db/a:b', 'http://bob:true']
  parameters: ['https://a/?b=c', 'ws://a/?b=c', 'postgres://a/?b=«c»', 'git+https://a/?b=«c»']

query:
  harmless: ['?a="true"', "?a='***'", '?SSL_MODE=abc', '?lockTimeout=300000', '?a=12', '?a=/b', '?a= true ']
  unknown: ['?a=«"true"b»', '?a=«b"true"»', '?a=«"true''»', '?timeouts=«300000»', '?lockTimeout=«a300000»', '?lockTimeout=«300000a»']
  named: ['?password=«12»', '?tokenTime=«300000»', '#token=«/a»']
  ends: ['?a=«b&c=d»&sslmode=e&f=«g»', '?a=«b»; ', '?a=«b;c»', '?a=«b»&user=c']

web:
  names: ['?p=«a»&code=«a»&my_key=«a»&X-Sig=«a»', '?page=a&xp=a&codec=a&keys=a']
  ends: ['?password=«a&b=c»&user=d', '?key=«a»&b=c']
  UUIDs: ['?a=«123e4567-e89b-12d3-a456-426614174000»', '?a=x123e4567-e89b-12d3-a456-426614174000', '?a=123e4567-e89b-12d3-a456-426614174000x']
  random runs: ['?a=«x-1a2bcccccccc»', '?a=1a2bccccccc', '?a=1abccccccccc', '?a=%2Fa1bccccccccc', '?a=%2F1a2bccccccc', '?a=1a2bcc-cccccc']
  encoded addresses:
    - ?a=http%3A%2F%2F1a2bcccccccc.example%2Fa
    - ?a=https%3A%2F%2F1a2bcccccccc.example%2Fa
    - ?a=«x-http%3A%2F%2F1a2bcccccccc.example%2Fa»
    - ?a=«http%3A%2F%2F1a2bcccccccc»
    - ?a=«bob%3Aabc%40db»
  IDs:
    - ?a_id=1a2bcccccccc&a-uid=1a2bcccccccc&pageId=1a2bcccccccc&commit=1a2bcccccccc&sha=1a2bcccccccc&v=1a2bcccccccc
    - ?a_idx=«1a2bcccccccc»&recommit=«1a2bcccccccc»&asha=«1a2bcccccccc»&av=«1a2bcccccccc»

keywords:
  semicolons:
    - Server=db;Pwd=«a»
    - Data Source=my db;Magic=«a»
    - Encrypt=yes; User_Id =bob;Magic=«a»
    - Encrypt=yes;User=bob;Magic=«a»
    - Encrypt=yes;Pwd=«a»
    - Encrypt=yes; Pwd =«a»
    - jdbc:sqlserver://db:1433;magic=«a»
    - jdbc:sqlserver://;magic=«a»
    - Server=db;   Pwd=   «a»
    - Server=db;P=«a»
    - Server=a=b;Magic=«c»
  quotes:
    - Server=db;Pwd="«a;host=""b»";User=c
    - Server=db;Pwd='«a;host=\'b''c»';User=d
    - Server=db;Pwd=«{a;host=}}b}»;User=c
    - Server=db;Pwd=«"a"b»
    - Server=db;Pwd={{ .a }}
    - host=db password='«a host=b»' user=c
  spaces: ['host=db password=«a»', 'port =5432 password =«a»', 'user=bob host=db password  =  «a»', 'level=info user=bob my_key=«a»', 'password=«a b» host=db', 'host=db msg=abc key_name=abc']
  other texts:
    - a=b;c=d
    - ghost=db;c=d
    - a=b;c=xy://db;d=e
    - https://a;user=b;c=d
    - 'see: host=db password=a'
    - 'see: sqlserver://db;user=a;b=c'
    - level=info password=a
    - ghost=db password=a
    - user=bob a=b;c=d

value:
  whole: ['  bob:«a b»@db  ', ':«a b»@db', 'http://a:«b c»@d,postgres://e:«f g»@h', 'postgres://db/a?sslpassword=«b c»', 'postgres://db/a?pwd=«b c»']
  after a name: ['export URL = bob:«a b»@db', 'DB_URL=bob:«a b»@db', 'DB_URL=:«a b»@db', 'DSN=Data Source=db;Pwd=«a»', 'pwd=«a=b»;Server=db']
  locations:
    - bob:«a»@tcp(db:3306)/shop?ssl.mode=true
    - bob:«a»@()
    - bob:«a»@db1:15432,db2:15432,[fe80::1]:5432/shop
    - bob:«a»@db/
    - bob:«a»@db?ssl=
    - bob:«a»@/shop
    - bob:«a»@db:${PORT}
  prose: ['a b:c@db', 'bob: a@db', 'bob:a@not a host', 'bob:a@db?b=c d', 'see URL=bob:a b@db', 'postgres://db/a b?password=c', 'a:b?password=c', 'postgres://bob:abc']
  pgpass and proxies: ['db:5432:shop:«bob:abc»', '10.0.0.1:3128:bob:«abc»', '*:*:*:«bob:abc»', 'a:80:b:«xy»', 'db:5432:ab:«cdx»', 'fe80:12:ab:cd', 'a b:3128:bob:abc', 'db:1:bob:abc']
  Oracle: ['bob/«abc»@db.example:1521/shop', 'bob/«abc»@db:1521:shop', 'bob/«a:b»@ORCL', 'bob/a:b@ORCL now', 'a.b/c:d@//db', 'bob/$PASSWORD@db:1521/shop']
  mymysql: ['unix:/run/db*shop/bob/«abc»', 'tcp:*//«abc»', 'mytcp:db*a/b/c']

text with addresses:
  lines: ["first\n  bob:«a b»@db\nlast"]
  quotes: ['use "bob:«a b»@db" now', "use 'bob:«a b»@db' now", 'use "bob:«a\" b»@db" now', "it's:a b@db' now", "use 'http://bob:«abc»')", "use http://bob:«a'b»", "use 'a'http://bob:«abc» now"]
  words:
    - use sqlserver://db;pwd=«abc» now
    - use (h://bob:«abc»@db) now
    - use --to=Server=db;Pwd=«abc» now
    - use to='Server=db;Pwd=«abc»' now
    - use --to=proxy:3128:bob:«abc» now
    - use (b:«abc»@db) now
    - use first\nbob:«abc»@db\nnow
    - use /bob:abc@db now
    - use http%3A%2F%2F«bob%3Aabc»%40db now
    - use a.http%3A%2F%2Fb%40c now
    - use http://bob:«abc»@{{ .host }}/a now
  broken: ['use postgres://first.last:«a b»@db now', 'use h://:«a b»@db now', 'use http://bob:«80a b»@db now', 'use http://db:8080 a@b', 'use http://a:80 http://b.example c@d']

data source:
  known hosts: ['postgres://db.example:15432', 'postgres://db:5432', 'postgres://db', 'postgres://bob:«a»@db.example', 'bob:«a»@tcp(db:3306)', '  postgres://bob:«a»@db/shop ']
  unfinished: ['«postgres://db:54321»', '«postgres://a.b,c:1234»', '«postgres://db:5432,c:1»', '«db»', '«a.b/c»', '«/a?b=c d»', '«http://a:2379,http://bob:1234»']
  libpq: ["host=db password='«a b»'", "host  =  db   password='«a\\' b»' user=''", '«see host=db»', '«host=db now»', '«host=db;a=b»']
  placeholders: ['${SOURCE}', 'TO FILL IN', "TO FILL IN,\n  a value from the second file", '«abc TO FILL IN»']

argument:
  users: ['--user=bob:«abc»', '--user=system:abc', '--user=mysystem:«a»', '--user=1000:1000', '--user=1000:«1000a»', '--user=a1:«1»', '--user=a b:c', '--user=bob:$A']
  values: ['-token=«a b»', '--token=/a', '--password=1h', '--size=a', '--dsn=«a:b»', '--dsn=postgres://bob:«abc»@db/a', 'a --token=b']

text:
  formats:
    - 'parse "http://bob:«12,a»": invalid port'
    - 'parse \"http://:«12,a»\": invalid port'
    - authorization:basic+«abc»
    - login -p«abc»
    - mysql -p«abc»
    - "  api_key \t«abc»\nsharedkey «/abc»\nFTP_Password «a»\nclient_secret /etc/a\nsee api_key abc\napi_key abc def"
    - «eyJaaaaaaaa.eyJaaaaaaaa.»
    - «LS0tLS1CRUdJTiBQUklWQVRF»
  names: ['ETCD_USER=«root:abc»', 'oauth=abcdefgh', 'authx=abcdefgh', 'routing_key=«9f2c41d07be84a35»', 'pw=«ab»', 'token  =  abc def', 'the token is: «abc123»']
  last on its line: ['a token = «abc», b', 'a token = «abc»   # c', "a token = «abc»\nb", 'a token = abc b, c', 'a {token = «abc»} b']
  prose: ['tokens abc123', 'token a=b123', 'my_secret «1a2b3c4d5e6f7g8h»', 'my_secret 1a2b3c4d5e6f7g8h now', 'secret 1a2b3c4d5e6f7g8h', 'secrets2: «config1» now']
  templates: ['token=$(cat a', 'token=${{ a }}', 'token=«a$(b»', 'token=<a b>', 'token=>', 'token=[', 'token=«a[»', 'token=«a{"b»']
