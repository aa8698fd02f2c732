import { describe, expect, it } from 'vitest'
import { type Folder, found } from './reviewing.ts'

const CREATE = 'redis-cli --cluster create 127.0.0.1:700{1..3} --cluster-yes'
const START =
  'for p in 700{1..3}; do mkdir -p $p; redis-server --port $p --dir $p --cluster-enabled yes & done\nuntil redis-cli -p 7003 ping; do sleep 1; done\n'

describe('a create command beside the servers', () => {
  const running = (script: string): Folder => ({
    'compose.yaml': 'services: { a: { image: "redis:7.2", command: bash /in/go.sh, volumes: [".:/in"] } }',
    'go.sh': script.replace('START;', START).replace('CREATE', CREATE),
  })

  it.each<[string, string[]]>([
    ['START; CREATE; wait', []],
    ['START; CREATE', ['container-ends a']],
    ['START; CREATE && wait', ['create-ends-container a']],
    ['set -e; START; CREATE; wait', ['create-ends-container a']],
    ['set -e; START; sleep 1 && CREATE; tail -f /dev/null', ['create-ends-container a']],
    ['set -e; START; echo yes | CREATE; wait', ['create-ends-container a']],
    ['set -eo pipefail; START; CREATE | tee log; wait', ['create-ends-container a']],
    ['set -e; START; CREATE | tee log; wait', []],
    ['set -e; START; CREATE || true; wait', []],
    ['set -e; START; form() { CREATE; echo done; }; form || true; wait', []],
    ['set -e; START; (CREATE; echo done) & wait', []],
    ['START; bash -c "set -e; CREATE; echo done"; wait', []],
    ['START; CREATE || exit 1; wait', ['create-ends-container a']],
    ['set -e; START; if [ ! -f /tmp/formed ]; then CREATE; touch /tmp/formed; fi; wait', []],
    ['set -e; rm -rf /data/700*; START; CREATE; wait', ['removes-data a /data/7001/nodes.conf']],
    ['START; until CREATE; do sleep 1; done; wait', ['create-repeats a']],
    ['START; for i in 1 2 3; do CREATE && break; done; wait', ['run-time-step a go.sh']],
  ])('%s', (script, findings) => expect(found(running(script))).toEqual(findings))
})

it.each<[string, string, string[]]>([
  ['restart: "no"', '', []],
  ['restart: always', '', ['create-repeats create']],
  ['restart: unless-stopped', ' || true', ['create-repeats create']],
  ['restart: always', '; sleep infinity', []],
  ['restart: on-failure', '', ['create-repeats create']],
  ['restart: on-failure', ' || true', []],
  ['restart: "on-failure:3"', '', []],
  ['deploy: { restart_policy: { condition: any } }', '', ['create-repeats create']],
])('a service that creates the cluster, with %s and %j', (field, rest, findings) => {
  const nodes = ['a', 'b', 'c']
    .map((name) => `${name}: { image: "redis:7.2", command: --cluster-enabled yes }`)
    .join(', ')
  expect(
    found({
      'compose.yaml': `services: { ${nodes}, create: { image: "redis:7.2", ${field}, command: "sh -c 'redis-cli --cluster create a:6379 b:6379 c:6379 --cluster-yes${rest}'" } }`,
    }),
  ).toEqual(findings)
})

describe('a start script that changes files', () => {
  const SERVER = 'exec redis-server /etc/r.conf'
  const running = (script: string, mode = '', field = ''): string[] =>
    found({
      'compose.yaml': `services: { a: { image: "redis:7.4", ${field} command: sh /go.sh, volumes: ["./go.sh:/go.sh", "./r.conf:/etc/r.conf${mode}", "keys:/data"] } }\nvolumes: { keys: {} }`,
      'go.sh': script,
      'r.conf': 'appendonly yes\nport 6379\n',
    }).filter((line) => line !== 'standalone a')

  it.each<[string, string, boolean]>([
    ['sed -i s/x/y/ /etc/r.conf', '', true],
    ['cp /etc/r.conf /tmp/a && mv /tmp/a /etc/r.conf', '', true],
    ['cp /etc/r.conf /tmp/a && cp /tmp/a /etc/r.conf', '', false],
    ['cp /etc/r.conf /tmp/a && cp /tmp/a /etc/r.conf', ':ro', true],
    ['cp /etc/r.conf /tmp/a && sed -i s/x/y/ /tmp/a', ':ro', false],
    ['echo "hz 20" >> /etc/r.conf', ':ro', true],
    ['chown redis /etc/r.conf', ':ro', true],
    ['chmod -R a+r /etc', ':ro', true],
    ['chown redis /etc/r.conf', '', false],
  ])('%s, mounted %j', (script, mode, fails) =>
    expect(running(`${script} && ${SERVER}`, mode)).toEqual(fails ? ['mount-refuses a /etc/r.conf'] : []),
  )

  it.each<[string, string[]]>([
    [`mv /data/appendonlydir /tmp/; ${SERVER}`, ['removes-data a /data/appendonlydir/appendonly.aof']],
    [`rm -f /data/appendonlydir/*.manifest; ${SERVER}`, ['removes-data a /data/appendonlydir/appendonly.aof']],
    [
      `: > /data/appendonlydir/appendonly.aof.1.incr.aof; ${SERVER}`,
      ['second-start-differs a /data/appendonlydir/appendonly.aof'],
    ],
    [
      `sed s/6379/16379/ /etc/r.conf > /tmp/a; cat /tmp/a > /etc/r.conf; ${SERVER}`,
      [
        'refused-setting r.conf line 2, port: argument must be between 0 and 65535 inclusive',
        'second-start-differs a port',
      ],
    ],
    [`echo "hz 20" >> /etc/r.conf; ${SERVER}`, []],
    [
      `mkdir -p /data/$HOSTNAME; ${SERVER} --dir /data/$HOSTNAME`,
      ['named-after-container a /data/a/appendonlydir/appendonly.aof'],
    ],
    [`${SERVER} --appenddirname $(hostname -i)`, ['named-after-container a /data/?/appendonly.aof']],
    [`mkdir -p /data/a; ${SERVER} --dir /data/a`, []],
  ])('%s', (script, findings) => expect(running(script)).toEqual(findings))

  it('may name a folder after a fixed host name', () => {
    expect(running(`mkdir -p /data/$HOSTNAME; ${SERVER} --dir /data/$HOSTNAME`, '', 'hostname: a,')).toEqual([])
  })
})
