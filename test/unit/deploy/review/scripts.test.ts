import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { edited, found, reviewOf } from './reviewing.ts'
import { SCRIPTS } from './shell-scripts.ts'

const inContainer = (script: string, more: Record<string, string> = {}) => ({
  'compose.yaml': 'services: { a: { image: "redis:7.2", command: bash /in/go.sh, volumes: [".:/in"] } }',
  'go.sh': script,
  ...more,
})
const unjudged = (folder: Record<string, string>): string[] =>
  reviewOf(folder)
    .findings.filter(({ level }) => level === 'unjudged')
    .map(({ code }) => code)

it.each(SCRIPTS)('finds the ports in %j', (script, ports) => {
  const { nodes, findings } = reviewOf(inContainer(`${script}\nwait`))
  expect([nodes.map(({ port }) => port), findings.filter(({ level }) => level !== 'warning')]).toEqual([ports, []])
})

describe('an entrypoint that may start no server is not passed', () => {
  const START = 'redis-server --appendonly yes'
  const entrypoint = (script: string, shell = 'sh', image = 'redis:7.2') => ({
    'compose.yaml': `services: { a: { image: "${image}", entrypoint: /in/go.sh, volumes: [".:/in"] } }`,
    'go.sh': `#!/bin/${shell}\n${script}\n`,
  })

  it.each([
    [`set -e; [ -n "$NAME" ] || (echo missing >&2; exit 1); exec ${START}`, 'run-time-step'],
    [`set -e; (exit 1); exec ${START}`, 'run-time-step'],
    [`set -e; true && false; exec ${START}`, 'run-time-step'],
    [`set -e; if true; then false; fi; exec ${START}`, 'run-time-step'],
    ...[
      'set -eu; [ -n "$EXTRA" ] || :',
      'set -o nounset; echo "$1"',
      ': "${NAME:?missing}"',
      'set -Ee; false',
      'set -e; shift',
      'set -e; n=0; ((n++))',
      'set -e; let n=0',
      'set -e; [[ a = b ]]',
      "set -e; read -r -d '' text <<< a",
    ].map((step) => [`${step}; exec ${START}`, 'run-time-step']),
    [`exec sh -ec 'false; exec ${START}'`, 'run-time-step'],
    [`if true; then\n# nothing\nfi; exec ${START}`, 'unread-script'],
    [`s() { exec ${START}; }; if [ "$(id -u)" = 0 ]; then s() { :; }; fi; s`, 'unread-script'],
    [`if [ "$(id -u)" = 0 ]; then s() { exec ${START}; }; fi; s`, 'unread-script'],
    ...['exec s', 'nohup s', 'command s', 'exec gosu redis s', 'unset -f s; s'].map((call) => [
      `s() { ${START}; }; ${call}`,
      'unknown-command',
    ]),
  ])('%s', (script, code) => expect(unjudged(entrypoint(script))).toContain(code))

  it.each([
    ['sh -e', ['run-time-step']],
    ['bash -eo pipefail', ['unread-script']],
    ['sh -x', []],
  ])('with a step that fails after #!/bin/%s', (shell, codes) =>
    expect(unjudged(entrypoint(`false; exec ${START}`, shell))).toEqual(codes),
  )

  it.each([
    ['start-it() { :; }', false],
    ['shopt -s nullglob', false],
    ['echo $UID', false],
    ["echo a$'b'", true],
    ['echo {1..2}', false],
    ['for n in {1,2}; do :; done', false],
    ['list=(1 2)', false],
    ['a=1; a+=2', false],
    ['((1))', false],
    ['cat <<< a', false],
    ['declare a', false],
    ['a=b; echo "$(echo ${a^^})"', false],
    ['function f { :; }', true],
    ['[[ a ]]', true],
    ['[ a == a ]', true],
    ['echo -e a', true],
    ['echo a &> /dev/null', true],
    ['a=b; echo ${a/b/c}', true],
    ['set -o pipefail', true],
    ["eval '[[ a ]]'", true],
  ])('%s, which only bash is sure to know', (line, isInBusyBox) => {
    const isNamed = (shell: string, image?: string) =>
      unjudged(entrypoint(`${line}\nexec ${START}`, shell, image)).includes('bash-syntax')
    expect([isNamed('sh'), isNamed('sh', 'redis:7.2-alpine'), isNamed('bash')]).toEqual([true, !isInBusyBox, false])
  })

  it('but one in the syntax of POSIX is', () => {
    const script = `set -eu; a=\${B:-x}; f() { echo "{1,2}" \${a#x} $((1 + 2)); }; f 2>&1; [ $a = y ] && false; exec ${START}`
    expect(unjudged(entrypoint(script))).toEqual([])
  })
})

describe('a script that would not work', () => {
  it.each([
    ['redis-server --daemonize yes', 'container-ends a'],
    ['redis-server & sleep 5', 'container-ends a'],
    ['redis-server --port 1; redis-server --port 2', 'blocks-script a'],
    ['redis-server --requirepass $NOT_SET --port 1', 'refused-setting a --requirepass: wrong number of arguments'],
    [
      "P=1; echo 'port $P' | envsubst > r.conf; redis-server r.conf",
      'refused-setting /data/r.conf line 1, port: wrong number of arguments',
    ],
    ['sed -i s/a/b/ $NOT_SET; redis-server', 'failing-command a sed -i'],
    ['redis-server --port 1 & redis-server --port 2', 'same-data-file a:1,a:2 /data/dump.rdb'],
  ])('%s', (script, finding) => expect(found(inContainer(script))).toContain(finding))

  it('with Windows line ends', () => {
    expect(
      found({
        Dockerfile: 'FROM redis\r\nCOPY go.sh /\r\nCMD ["/go.sh"]\r\n',
        'go.sh': '#!/bin/sh\r\nredis-server\r\n',
      }),
    ).toContain('crlf-script Dockerfile go.sh')
  })
})

describe('a command after a step that may fail is read', () => {
  const FLUSH = 'redis-cli -h main flushall'
  const beside = (script: string, image = 'redis:7.2') => ({
    'compose.yaml': `services: { main: { image: "redis:7.2" }, copy: { image: "redis:7.2", command: --replicaof main 6379 }, job: { image: "${image}", command: bash /in/go.sh, volumes: [".:/in"] } }`,
    'go.sh': `up() { redis-cli -h main ping; }\n${script}`,
  })

  it.each([
    `for i in {1..10}; do up; if [[ $? -eq 0 ]]; then break; fi; done; if [[ $i -eq 10 ]]; then exit 0; fi; ${FLUSH}`,
    `for i in 1 2 3; do up && break; [ $i = 3 ] && exit 0; done; ${FLUSH}`,
    `n=0; while [ $n -lt 5 ]; do up && break; n=$((n + 1)); done; [ $n -lt 5 ] || exit 0; ${FLUSH}`,
    `await() { for i in 1 2; do up && return; done; exit 0; }; await; ${FLUSH}`,
    `ok=no; check() { if up; then ok=yes; return; fi; }; check; [ $ok = no ] || ${FLUSH}`,
    `down=no; for i in 1; do up || { down=yes; continue; }; done; [ $down = no ] || ${FLUSH}`,
    `while :; do up || continue; break; done; ${FLUSH}`,
    `find /data -print0 | while read -r -d '' file; do ${FLUSH}; done`,
    `n=0; until up; do n=$((n + 1)); [ $n -lt 3 ] || ${FLUSH}; done`,
    `n=0; while :; do up && break; n=$((n + 1)); [ $n -lt 50 ] || ${FLUSH}; done`,
    `for i in {1..30}; do up; [ $i -lt 30 ] || ${FLUSH}; done`,
    `check() { if up; then if up; then return 1; fi; fi; true; }; check || ${FLUSH}`,
    `(up || exit 1; true) || ${FLUSH}`,
    `for i in 1; do up; done || ${FLUSH}`,
    `set -o pipefail; up | cat || ${FLUSH}`,
    `cat /in/marker.conf || ${FLUSH}`,
    `ls /marker && exit 0; ${FLUSH}`,
    `old=no; ls /marker && old=yes; [ $old = yes ] || ${FLUSH}`,
    `for file in $(ls /markers); do exit 0; done; ${FLUSH}`,
  ])('%s', (script) => expect(found(beside(script))).toContain('run-time-step job flushall'))

  it('also in an image without a server', () =>
    expect(found(beside(FLUSH, 'debian'))).toContain('run-time-step job flushall'))
  it('or else the script is said to fail', () =>
    expect(found(beside(`[ -n "$NOT_SET" ] || exit 1; ${FLUSH}`))).toEqual(['script-fails job']))
  it('and a value with a default stays one value', () => {
    expect(
      found(
        inContainer(
          'ls / && pw=$(cat /run/secrets/pw || echo none) && echo "requirepass $pw" > r.conf && redis-server r.conf',
        ),
      ),
    ).toEqual(['standalone a'])
  })
  it('and a wait by itself is right', () =>
    expect(found(beside('for i in {1..30}; do up && break; sleep 1; done'))).toEqual([]))
})

describe('a Dockerfile', () => {
  const built = (dockerfile: string) => ({
    'compose.yaml': 'services: { a: { build: { context: node, args: [PORT=7001] } } }',
    'node/Dockerfile': dockerfile,
    'node/redis.conf': 'port 7000\ncluster-enabled yes',
  })

  it.each([
    'FROM redis\nARG PORT\nCOPY redis.conf /etc/\nRUN sed -i "s/7000/$PORT/" \\\n # why\n /etc/redis.conf\nCMD /usr/local/bin/redis-server /etc/redis.conf',
    'ARG TAG=7\nFROM redis:${TAG} AS base\nWORKDIR /app\nADD . .\nFROM base\nENV P 7001\nENTRYPOINT redis-server redis.conf --port $P',
    'FROM alpine AS first\nCOPY *.conf /c/\nFROM valkey/valkey\nCOPY --from=first /c /c\nRUN <<END\necho >> /c/redis.conf\necho port 7001 >> /c/redis.conf\nEND\nCMD ["/c/redis.conf"]',
  ])('is followed: %j', (dockerfile) => {
    expect(reviewOf(built(dockerfile))).toMatchObject({
      nodes: [{ port: 7001, role: 'cluster' }],
      findings: [{ code: 'not-created' }],
    })
  })

  it('that copies what is not there', () =>
    expect(found(built('FROM redis\nCOPY other.conf /\nCMD ["/other.conf"]'))).toContain(
      'missing-copy a node/other.conf',
    ))
})

it('judges files as the script that makes them would write them', () => {
  const files = {
    'compose.yaml': 'services: { a: { image: redis, command: /c/redis.conf, volumes: ["./7000:/c"] } }',
    'redis.tmpl': 'port ${PORT}\ncluster-enabled yes',
    'make.sh': 'mkdir 7000; PORT=7000 envsubst < redis.tmpl > 7000/redis.conf',
  }
  expect([reviewOf(files).nodes[0]!.port, found(files)]).toEqual([7000, ['not-created', 'made-by-script a make.sh']])
})

it('follows docker run and docker exec, also in a Makefile', () => {
  const files = {
    'up.sh': 'for n in 1 2 3; do docker run -d --name n$n --net lab redis:7 --cluster-enabled yes; done',
    Makefile:
      'PORT := 6379\ncreate:\n\t@docker exec -it n1 redis-cli --cluster create n1:$(PORT) n2:$(PORT) \\\n\t  $$(docker inspect -f "{{.IPAddress}}" n3):$(PORT)\n',
  }
  expect(reviewOf(files)).toMatchObject({ findings: [], shape: { primaries: 3, replicas: 0 } })
  expect(found(edited(files, 'up.sh', 'redis:7', '-m 64m --restart allways redis:7 --maxmemory 1gb'))).toEqual([
    'over-memory-limit n1,n2,n3 64 MiB',
    'unread-part n1,n2,n3 restart: allways',
  ])
})

describe('what is not understood is never passed as right', () => {
  const GOOD =
    'for p in 1 2 3; do mkdir $p; redis-server /in/redis.conf --port $p --dir $p & done\nredis-cli --cluster create 127.0.0.1:{1..3} --cluster-yes\nwait'
  const conf = { 'redis.conf': 'cluster-enabled yes\n' }

  it('while the same files without it are', () => expect(found(inContainer(GOOD, conf))).toEqual([]))

  it.each([
    ['python3 tune.py', 'unknown-command'],
    ['perl -pi -e s/yes/no/ /in/redis.conf', 'unknown-value'],
    ['sed -i 1d /in/redis.conf', 'unknown-value'],
    ['/opt/setup.sh', 'no-such-file'],
    ['echo "hz $(nproc)" >> /in/redis.conf', 'unknown-value'],
    ['curl -s https://example.org/more >> /in/redis.conf', 'unknown-value'],
    ['if nc -z other 1; then echo "hz 5" >> /in/redis.conf; fi', 'unknown-value'],
    ['nc -z other 1 && sed -i s/yes/no/ /in/redis.conf', 'unknown-value'],
    ['echo "loadmodule /m.so" >> /in/redis.conf', 'unread-part'],
    ['redis-cli -p 1 config set hz 5', 'run-time-step'],
    ['redis-cli -p 1 cluster reset', 'run-time-step'],
    ['echo flushall | redis-cli -p 1', 'run-time-step'],
    ['nc -z other 1 || exit 1', 'run-time-step'],
    ['until [ -f /tmp/go ]; do sleep 1; done', 'run-time-step'],
    ['until redis-cli -h nobody ping; do sleep 1; done', 'run-time-step'],
    ['until redis-cli -p 1 ping; do sleep 1; done', 'run-time-step'],
    ['set -e; sed -i s/a/b/ /tmp/none.conf; :', 'run-time-step'],
    ['for a in 1; do for b in 1; do break 2; done; done', 'unread-script'],
    ['go() { nc -z other 1 || return; redis-server --port 9 --dir /tmp & }; go', 'run-time-step'],
    ['. /opt/more.sh', 'run-time-step'],
    ['pkill redis-server', 'run-time-step'],
    ['echo \'save ""\' >> /in/redis.conf', 'no-persistence'],
    ['echo cluster-node-timeout 15 >> /in/redis.conf', 'tiny-value'],
    ['rm -rf /data/*', 'removes-data'],
    ['valkey-cli -v', 'missing-program'],
    ['select x in a; do :; done', 'unread-script'],
  ])('in a script: %s', (line, code) =>
    expect(reviewOf(inContainer(`${line}\n${GOOD}`, conf)).findings.map((finding) => finding.code)).toContain(code),
  )

  it.each<[Record<string, string>, string]>([
    [{ 'old/redis.conf': 'port 1' }, 'unused-file'],
    [{ 'compose.prod.yaml': 'services:\n  a: { image: redis }' }, 'other-deployment'],
    [{ 'bare.sh': 'redis-server --port 9' }, 'other-deployment'],
    [{ 'chart/templates/a.yaml': 'apiVersion: v1\nkind: Pod\nimage: {{ .Values.redis }}' }, 'template'],
  ])('beside it: %j', (more, code) => expect(unjudged(inContainer(GOOD, { ...conf, ...more }))).toEqual([code]))

  it.each([
    ['services: { a: { image: acme/redis-ha } }', 'unknown-image'],
    ['services: { a: { image: my-own } }', 'unknown-image'],
    ['services: { a: { image: alpine, command: /own, ports: [26379] } }', 'unknown-command'],
    ['services: { a: { build: ../elsewhere } }', 'missing-file'],
    ['include: [more.yaml]\nservices: {}', 'unread-part'],
    ['apiVersion: acme/v1\nkind: RedisCluster', 'operator'],
  ])('and is no error: %j', (text, code) =>
    expect(reviewOf({ 'a.yaml': text }).findings).toMatchObject([{ code, level: 'unjudged' }]),
  )

  it.each([
    'f() { f; f; }; f',
    'x=a; while :; do x=$x$x; done',
    'echo {1..999}{1..999}',
    'all=$(seq 9999); for a in $all; do : $all; done',
    'bash /in/go.sh',
    '$('.repeat(5000),
    'echo aaaa | grep -E "(a*)*b"',
  ])('past a limit (%#)', (script) => {
    expect(unjudged(inContainer(`${script}\n${GOOD}`, conf))).toContain('unread-script')
  })
})

it.each<[string, Record<string, string>]>([
  ['a chart that a script installs', { 'up.sh': 'helm install cache bitnami/redis-cluster' }],
  ['a Dockerfile whose variables come with docker run', { Dockerfile: 'FROM redis\nCMD redis-server --port $PORT' }],
  [
    'files that a batch file starts',
    {
      'go.cmd': 'redis-server.exe a\\redis.conf',
      'a/redis.conf': 'include common.conf\nport 1',
      'common.conf': 'port 1',
    },
  ],
  [
    'a sentinel in the home folder',
    { 'go.sh': 'redis-sentinel ~/lab/s.conf', 's.conf': 'sentinel monitor m 127.0.0.1 6379 1' },
  ],
  [
    'a replica with the port of its primary on another machine',
    { 'compose.yaml': 'services: { a: { image: redis, command: --replicaof 10.0.0.1 6379, ports: ["6379:6379"] } }' },
  ],
  ['the image of the examples of Kubernetes', { 'compose.yaml': 'services: { a: { image: "k8s.gcr.io/redis:v1" } }' }],
])('leaves %s not judged, and finds no problem', (_, folder) => {
  expect(
    new Set(
      reviewOf(folder)
        .findings.map(({ level }) => level)
        .filter((level) => level !== 'warning'),
    ),
  ).toEqual(new Set(['unjudged']))
})

it("ends with a review for any mix of a shell's words", async () => {
  const word = fc.constantFrom(...SCRIPTS.flatMap(([script]) => script.split(/(?=[ ;$"(){}\n])/)))
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 25 }), (words) => reviewOf(inContainer(words.join(''))).kind === 'compose'),
    { numRuns: 500, seed: 1 },
  )
})

it('shows no password', () => {
  const review = reviewOf({
    'redis.conf': 'port 1\nrequirepass hunter2 x\nuser a on >hunter2 hunter2\nmasterauth "hunter2\n',
  })
  expect([review.findings.length, JSON.stringify(review).includes('hunter2')]).toEqual([3, false])
})

it.each<[string, string[]]>([
  ['entrypoint: /in/go.sh', ['no-interpreter a /in/go.sh', 'standalone a']],
  ['entrypoint: /in/go.sh, init: true', ['standalone a']],
  ['command: /in/go.sh', ['standalone a']],
  ['healthcheck: { test: [CMD, /in/go.sh] }', ['standalone a', 'unread-part a healthcheck: #!']],
])('a script without #! as %s', (fields, findings) => {
  const script = fields.startsWith('healthcheck') ? 'redis-cli ping' : 'exec redis-server'
  expect(
    found({
      'compose.yaml': `services: { a: { image: "redis:7.2", ${fields}, volumes: [".:/in"] } }`,
      'go.sh': script,
    }),
  ).toEqual(findings)
})

it('follows the processes of a Procfile, which share a folder', () => {
  const folder = {
    Procfile: 'main: redis-server main.conf\ncopy: redis-server --port 2 --replicaof 127.0.0.1 1\n',
    'main.conf': 'port 1',
  }
  expect(found(folder)).toEqual(['same-data-file main.conf,Procfile dump.rdb'])
})

it('does not take an image for the Dockerfile that another service builds', () => {
  expect(
    found({
      'compose.yaml':
        'main: { image: "redis:7.2" }\ncopy: { image: "redis:7.2", command: --replicaof main 6379 }\nwatch: { build: . }\ntools: { image: acme/redis, command: tail -f /dev/null }',
      Dockerfile: 'FROM redis:6.0\nCOPY sentinel.conf /\nENTRYPOINT ["redis-sentinel", "/sentinel.conf"]',
      'sentinel.conf': 'sentinel monitor m main 6379 2',
    }),
  ).toEqual(['quorum-too-high watch 2 > 1', 'old-compose compose.yaml', 'roles-not-kept main,copy,watch'])
})

it('only warns of a missing masterauth where all nodes may become primaries', () => {
  const nodes = (count: number): string[] =>
    found(
      Object.fromEntries(
        Array.from({ length: count }, (_, at) => [
          `${at}/redis.conf`,
          `port 700${at}\ncluster-enabled yes\nrequirepass x`,
        ]),
      ),
    ).map((line) => line.split(' ')[0]!)
  expect([nodes(3), nodes(6)]).toEqual([
    ['not-created', 'no-masterauth-yet'],
    ['no-masterauth', 'not-created'],
  ])
})
