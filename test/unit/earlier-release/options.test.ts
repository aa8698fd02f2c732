import { describe, expect, it } from 'vitest'
import { parseCliOptions } from '../../../src-main/cli/cli-options.ts'
import { parseTribArguments } from '../../../src-main/trib/command-line/arguments.ts'
import { SUBCOMMANDS } from '../../../src-main/trib/command-line/subcommands.ts'

/* What programs and scripts were written with, word for word: it has to be taken for ever. */

const CLI = `-h host|-p 7000|-s /tmp/socket|-u redis://ada:secret@host:7000/1|-a secret|--pass secret|--user ada|--askpass|--no-auth-warning|-n 1|-2|-3|-c|--trace
  |-r 2|-i 0.1|-x|-X tag|--quoted-input|-e|--raw|--no-raw|--csv|--json|--quoted-json|--table|-d ,|-D ;|--show-pushes no
  |--tls|--sni host|--cacert ca.pem|--cert cert.pem|--key key.pem|--insecure`

describe('slotscope cli takes', () => {
  it.each(CLI.split('|').map((words) => words.trim().split(' ')))('%s %s', (...words) => {
    const given = words.filter((word) => word !== undefined)
    expect(parseCliOptions([...given, 'ping'], {})).toMatchObject({ kind: 'options', options: { command: ['ping'] } })
  })
})

const CHANGING = '--yes|--cluster-yes --dry-run --plan-out= --plan= --journal-dir='
const MOVING = `${CHANGING} --timeout|--cluster-timeout= --pipeline|--cluster-pipeline= --replace|--cluster-replace --move-big-keys --throttle= --migration=`
const RESUMING =
  '--journal-dir= --throttle= --pipeline|--cluster-pipeline= --timeout|--cluster-timeout= --replace|--cluster-replace --move-big-keys --migration='
const COMMON = '--pass|-a= --user= --json --tls --cacert= --cert= --key= --sni= --insecure --no-auth-warning'

/** Each subcommand with its options. `|` stands between the spellings of one, and `=` after those that take a value. */
const TRIB: readonly (readonly [string, string])[] = [
  ['create', `--replicas|--cluster-replicas= --wait ${CHANGING}`],
  ['check', '--search-multiple-owners|--cluster-search-multiple-owners'],
  ['info', ''],
  [
    'fix',
    `--search-multiple-owners|--cluster-search-multiple-owners --fix-with-unreachable-masters|--cluster-fix-with-unreachable-masters ${MOVING}`,
  ],
  ['reshard', `--from|--cluster-from= --to|--cluster-to= --slots|--cluster-slots= ${MOVING}`],
  [
    'rebalance',
    `--weight|--cluster-weight= --auto-weights|--cluster-auto-weights --use-empty-masters|--cluster-use-empty-masters --simulate|--cluster-simulate --threshold|--cluster-threshold= --by= ${MOVING}`,
  ],
  ['add-node', `--slave|--cluster-slave|--replica --master-id|--cluster-master-id= ${CHANGING}`],
  ['del-node', `--drain --shutdown ${MOVING}`],
  ['set-timeout', ''],
  ['call', '--only-masters|--cluster-only-masters --only-replicas|--cluster-only-replicas'],
  [
    'import',
    `--from|--cluster-from= --from-user|--cluster-from-user= --from-pass|--cluster-from-pass= --from-db= --copy|--cluster-copy ${MOVING}`,
  ],
  ['backup', ''],
  ['restore', '--replace|--cluster-replace --yes|--cluster-yes --dry-run'],
  ['failover', `--force --takeover ${CHANGING}`],
  ['replicate', CHANGING],
  ['forget', CHANGING],
  ['grow', `--replicas|--cluster-replicas= ${MOVING}`],
  ['shrink', `--shutdown ${MOVING}`],
  ['resume', RESUMING],
  ['rollback', RESUMING],
]

describe('slotscope trib takes', () => {
  it.each(TRIB)('%s with its options', (name, options) => {
    const subcommand = SUBCOMMANDS.find((one) => one.name === name)!
    for (const option of `${options} ${COMMON}`.trim().split(/ +/)) {
      const takesValue = option.endsWith('=')
      for (const spelling of option.replace('=', '').split('|')) {
        const parsed = parseTribArguments(subcommand, [spelling, ...(takesValue ? ['value'] : []), 'operand'])
        expect([[...parsed.options.values()], parsed.operands], spelling).toEqual([
          [takesValue ? 'value' : ''],
          ['operand'],
        ])
      }
    }
  })
})
