import { expect, it } from 'vitest'
import { straySyntaxIn } from '../../../../src-main/keys/commands/stray-syntax.ts'

it.each([
  ['DEL session:9 # old session', '#'],
  ['DEL session:9 #old session', '#'],
  ['DEL session:9# old session', '#'],
  ['DEL "a b"\t#\r', '#'],
  ['SORT a GET # # sorted', '#'],
  ['SREM s a // and b', '//'],
  ['SADD admins alice #admin', '#'],
  ['RPUSH jobs a //todo', '//'],
  ['DEL tmp&&GET keep', '&&'],
  ['DEL tmp// see keep', '//'],
  ['hdel h tmp#see keep', '#'],
  ['SET a 1\xef\xbc\x9bGET b', '\xef\xbc\x9b'],
  ['DEL a -- old', '--'],
  ['DEL a /* old */', '/*'],
  ['DEL a; GET b', ';'],
  ['DEL a;GET b', ';'],
  ['SET a 1;\r', ';'],
  ['DEL a && GET b', '&&'],
  ['DEL a | grep b', '|'],
])('finds a comment or a second command in %j', (line, sign) => expect(straySyntaxIn(line)).toBe(sign))

it.each([
  'SET color "#fff"',
  'SET url http://example.com/a#b EX 5',
  'HSET USER#1 language C# level 2',
  'DEL USER#1',
  'SET accept text/html;q=1',
  'DEL a "#" \'//\' "b;" c',
  'SET a "1 # \\" ; 2"',
  'sort a BY w get # GET o_*',
  'ACL SETUSER u +client|list ~a/* -del',
  'ZRANGE z -inf -1 BYSCORE',
  'XREADGROUP GROUP g c STREAMS s >',
])('takes %j as it is', (line) => expect(straySyntaxIn(line)).toBeUndefined())
