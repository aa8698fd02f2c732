/*
 * A web page can make a browser POST to a port on localhost, where the request line would run as an inline command (networking.c,
 * securityWarningCommand). It is recognised by its "HTTP/1.x" ending, because GET is a Redis command too.
 */
import { asciiLower } from '../../shared/ascii.ts'

const HTTP_REQUEST_LINE = /^[A-Za-z]{3,10} [^ ]+ HTTP\/\d(\.\d)?\r?\n/
const TLS_CLIENT_HELLO = 0x16
const LETTER_O = 0x6f

export type ForeignProtocol = 'http' | 'tls'

/** The protocol that a connection's first bytes belong to; undefined if it isn't a foreign one. */
export function foreignProtocol(chunk: Buffer): ForeignProtocol | undefined {
  if (chunk.length >= 3 && chunk[0] === TLS_CLIENT_HELLO && chunk[1] === 3 && chunk[2]! <= 4) return 'tls'
  if (HTTP_REQUEST_LINE.test(chunk.latin1Slice(0, Math.min(chunk.length, 8192)))) return 'http'
  return undefined
}

/** Whether a command name is one of the two words by which Redis recognises an HTTP request in inline commands. */
export function isHttpHeaderCommand(name: string): boolean {
  // Runs for every request. Hardly any command has this length and second letter, so the others are not even lower-cased.
  if ((name.length !== 4 && name.length !== 5) || (name.charCodeAt(1) | 32) !== LETTER_O) return false
  const word = asciiLower(name)
  return word === 'post' || word === 'host:'
}

const HTTP_ANSWER_TEXT =
  'This port speaks the Redis protocol, not HTTP. Connect with redis-cli or a Redis client library.\n'

/** What somebody sees who opens the port in a browser. */
export const HTTP_ANSWER = `HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nContent-Length: ${HTTP_ANSWER_TEXT.length}\r\nConnection: close\r\n\r\n${HTTP_ANSWER_TEXT}`
