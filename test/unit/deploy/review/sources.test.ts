import { describe, expect, it } from 'vitest'
import { found, reviewOf } from './reviewing.ts'

it.each([
  'wget https://example.com/redis-trib.rb && ./redis-trib.rb',
  'curl -o redis-trib.rb https://example.com/x && ruby redis-trib.rb',
  'curl https://example.com/x > /usr/bin/redis-trib.rb && redis-trib.rb',
])('does not trust a download by its name: %s', (start) => {
  expect(
    found({
      'compose.yaml': `services: { a: { image: "redis:7.2", command: "sh -c '${start} create a:1 a:2 a:3'" } }`,
    }).join(),
  ).toMatch(/^unknown-command a (redis-trib.rb|ruby)$/)
})

it.each(['ADD https://example.com/redis-trib.rb /data/', 'RUN wget https://example.com/redis-trib.rb'])(
  'does not trust a download of an image by its name: %s',
  (line) => {
    expect(found({ Dockerfile: `FROM redis:7.2\n${line}\nCMD ./redis-trib.rb create a:1 a:2 a:3` })).toEqual([
      'unknown-command Dockerfile redis-trib.rb',
    ])
  },
)

describe('a Makefile', () => {
  const two = 'one:\n\tredis-server --port 7000\ntwo:\n\tdocker run -p 7000:6379 redis:7.2\n'

  it('has its variables put in as text', () => {
    expect(
      found({
        Makefile:
          "SECRET='two words'\nPORT := $(FIRST)\nFIRST = 7000\nup:\n\t@redis-server --port $(PORT) --requirepass ${SECRET} --pidfile ${shell echo a}.pid\n",
      }),
    ).toEqual(['standalone Makefile'])
  })

  it('may start servers in two ways, unless a target makes both', () => {
    expect(found({ Makefile: two })).toEqual(['standalone Makefile', 'unread-part Makefile make two'])
    expect(found({ Makefile: `all: one two\n${two}` }).join()).toContain('same-port')
  })

  it('is not judged where it has a function of make', () => {
    expect(found({ Makefile: 'up:\n\tredis-server --port $(word 1,$(PORTS))\n' })).toEqual([
      'unread-part Makefile: up $(word)',
    ])
  })
})

it('reads the example of a missing .env, and says so', () => {
  const files = {
    'compose.yaml': 'services: { a: { image: "redis:7.2", command: "--port ${PORT}" } }',
    '.env.example': 'PORT=7000',
  }
  expect([reviewOf(files).nodes[0]!.port, found(files)]).toEqual([
    7000,
    ['standalone a', 'taken-variables compose.yaml .env.example'],
  ])
  expect(reviewOf({ ...files, '.env': 'PORT=7001' }).nodes[0]!.port).toBe(7001)
})

it('takes an image for the Dockerfile that is named after it', () => {
  const files = {
    'compose.yaml': 'services: { a: { image: shop/redis-copy } }',
    'main/Dockerfile': 'FROM redis:7.2',
    'copy/Dockerfile': 'FROM redis:7.2',
  }
  expect(found(files)).toContain('taken-dockerfile a shop/redis-copy → copy/Dockerfile')
})

it('takes a cluster setting of a primary with a replica for a leftover', () => {
  expect(
    found({
      'compose.yaml':
        'services: { a: { image: "redis:7.2", command: --cluster-announce-port 1 }, b: { image: "redis:7.2", command: --replicaof a 6379 } }',
    }),
  ).toEqual([])
})

it('does not judge the values of a chart', () =>
  expect(found({ 'values.yaml': 'cluster:\n  nodes: 6\n' })).toEqual(['no-server-found values.yaml']))
