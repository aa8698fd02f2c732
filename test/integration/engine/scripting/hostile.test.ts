import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { EmbeddedServer } from './embedded-server.ts'

const TIME_LIMIT_MS = 300

/** Each must end by itself or by SCRIPT KILL, in bounded time, with the node as good as before. */
const hostile: Readonly<Record<string, string>> = {
  'an endless loop': 'while true do end',
  'an endless loop behind pcall': 'while true do pcall(function() while true do end end) end',
  'an endless loop in a coroutine': 'coroutine.wrap(function() while true do end end)()',
  'an endless error handler': 'xpcall(function() error("x") end, function() while true do end end)',
  'a growing table': 'local t={} while true do t[#t+1]=("x"):rep(1000)..#t end',
  'a growing string': 'local s="x" while true do s=s..s end',
  'a huge repetition': 'return #string.rep("x",2^30)',
  'deep recursion': 'local function f() return 1+f() end return f()',
  'deep recursion through pcall': 'local function f() return pcall(f) end return f()',
  'recursion through metamethods': 'local t=setmetatable({},{__index=function(t,k) return t[k] end}) return t.x',
  'a pattern that recurses deeply': 'return (("a"):rep(400000)):find((("a?"):rep(400000)))',
  'a JSON text of exponential size': 'local t={1} for i=1,60 do t={t,t} end return cjson.encode(t)',
  'a MessagePack text of exponential size':
    'local t={1,2,3,4,5,6,7,8} for i=1,15 do t={t,t,t,t,t,t,t,t} end return cmsgpack.pack(t)',
  'a reply of exponential size': 'local t={1} for i=1,60 do t={t,t} end return t',
  'a reply that holds itself': 'local t={} t[1]=t return t',
  'an endless piece of code': 'load(function() return "x=1 " end)',
  'deeply nested code': 'return loadstring(("("):rep(100000))',
  'endless calls of commands': 'while true do redis.call("ping") end',
  'a huge list of results': 'return unpack({},1,1e8)',
  'broken bytecode': 'return loadstring("\\27Lua"..("\\255"):rep(1000))()',
}

describe('hostile scripts', () => {
  let server: EmbeddedServer
  beforeEach(async () => {
    server = await EmbeddedServer.start('--busy-reply-threshold', String(TIME_LIMIT_MS))
  })
  afterEach(() => server.stop())

  for (const [what, script] of Object.entries(hostile)) {
    it(`${what} ends by itself or can be killed, and the next script runs`, async () => {
      await server.evalOrKill(script)
      expect(await server.eval("return {redis.call('ping'), cjson.encode({1})}")).toBe('*2\r\n+PONG\r\n$3\r\n[1]\r\n')
    })
  }

  it('one whose single steps are slow makes way, so that it can be killed', async () => {
    const reply = await server.evalOrKill('local s=("x"):rep(2^21) while true do s:find("y",1,true) end')
    expect(reply).toMatch(/^-ERR Script killed by user with SCRIPT KILL/)
  })

  it('one that cannot make way is ended, and told why', async () => {
    const reply = await server.eval('table.sort({1,2,3}, function() while true do end end)')
    expect(reply).toMatch(/^-ERR Script ran for 5000 milliseconds past the 300 of busy-reply-threshold/)
  })

  it('one that has written is not ended halfway, and sees the time go on', async () => {
    const wait = "local t = redis.call('time')[1] + 7 while redis.call('time')[1] + 0 < t do end"
    const reply = await server.eval(
      `redis.call('set','n',1) table.sort({1,2}, function() ${wait} end) return redis.call('incr','n')`,
    )
    expect(reply).toBe(':2\r\n')
  })

  it('leaves nothing behind for the next script', async () => {
    await server.eval(
      "pcall(function() getmetatable('').__index = nil end) pcall(function() string.upper = nil end) pcall(function() leak = 1 end) KEYS.x = 1",
    )
    expect(await server.eval("return ('a'):upper() .. tostring(rawget(_G, 'leak')) .. tostring(KEYS.x)")).toBe(
      '$7\r\nAnilnil\r\n',
    )
  })

  it('one whose arguments take more memory than it may use is refused, and keys still run out', async () => {
    expect(await server.eval('return #ARGV[1]', 'x'.repeat(140 * 1024 * 1024))).toMatch(
      /^-ERR The arguments of the script take more memory than it may use\. script: /,
    )
    await server.call('SET', 'brief', 'v', 'PX', '1')
    await until('the key has run out', async () => (await server.call('EXISTS', 'brief')) === ':0\r\n')
  })

  it('functions survive the loss of their machine', async () => {
    await server.call(
      'FUNCTION',
      'LOAD',
      "#!lua name=l\nredis.register_function('loop', function() while true do end end)\nredis.register_function('one', function() return 1 end)",
    )
    expect(await server.killed('FUNCTION', ['FCALL', 'loop', '0'])).toMatch(
      /^-ERR Script killed by user with FUNCTION KILL/,
    )
    expect(await server.call('FCALL', 'one', '0')).toBe(':1\r\n')
  })
})
