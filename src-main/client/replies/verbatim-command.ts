import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'

/**
 * Whether a command replies with text for people, such as INFO or CLUSTER NODES. redis-cli prints it unchanged, without quotes or an
 * added newline. Source: redis-cli.c, cliSendCommand (output_raw).
 */
export function repliesWithText(args: readonly Bytes[]): boolean {
  const [command, sub] = args.map((argument) => asciiLower(argument))
  const count = args.length
  switch (command) {
    case 'info':
    case 'lolwut':
      return true
    case 'debug':
      return sub === 'htstats' || sub === 'htstats-key' || sub === 'client-eviction'
    case 'memory':
      return sub === 'malloc-stats' || sub === 'doctor'
    case 'cluster':
      return count === 2 && (sub === 'nodes' || sub === 'info')
    case 'client':
      return sub === 'list' || sub === 'info'
    case 'latency':
      return (count === 3 && sub === 'graph') || (count === 2 && sub === 'doctor')
    case 'proxy':
      return sub === 'info'
    default:
      return false
  }
}
