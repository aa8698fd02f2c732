import { Refusal } from '../contract/errors.ts'
import type { ValueAnswers } from '../contract/values.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { bytesFromExact } from '../shared/quoting/exact-text.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { Formatter } from '../keys/formats/formatter.ts'
import { readHead } from '../keys/values/key-head.ts'
import { KeyLine, ValueRefusal } from '../keys/values/key-line.ts'
import { applyLastingEdit } from '../keys/values/lasting-edit.ts'
import { readMembers } from '../keys/values/member-pages.ts'
import { openValue, readPiece } from '../keys/values/open-value.ts'
import { readGroup, readGroups } from '../keys/values/stream-groups.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'

interface KeyAddress {
  readonly connectionId: string
  readonly keyspace?: Keyspace | undefined
  readonly key: string
}

export function valueCalls({ connections }: ServiceContext): CallTable<keyof ValueAnswers> {
  const formatter = new Formatter()

  async function withKey<T>(
    { connectionId, keyspace, key }: KeyAddress,
    work: (line: KeyLine) => Promise<T>,
  ): Promise<T> {
    try {
      return await work(new KeyLine(connections.get(connectionId).reachOf(keyspace), bytesFromExact(key)))
    } catch (failure) {
      // The page takes UNREACHABLE and TIMEOUT to mean that its own call was lost, so that an edit may have run.
      throw failure instanceof ValueRefusal || failure instanceof ConnectFailure
        ? new Refusal('REFUSED', failure.text)
        : failure
    }
  }

  return {
    'values.head': (arg) => withKey(arg, readHead),
    'values.members': (arg) => withKey(arg, (line) => readMembers(line, arg)),
    'values.open': (arg) =>
      withKey(arg, (line) => openValue(line, formatter, arg.place, arg.format ?? 'auto', arg.part ?? 0)),
    'values.piece': (arg) => withKey(arg, (line) => readPiece(line, arg.place, arg.startByte)),
    'values.groups': (arg) => withKey(arg, readGroups),
    'values.group': (arg) => withKey(arg, (line) => readGroup(line, arg.group, arg.cursor)),
    'values.edit': (arg) => {
      const { connectionId, keyspace }: KeyAddress = arg
      connections.reachForChange(connectionId, keyspace)
      return withKey(arg, (line) => applyLastingEdit(line, arg.edit))
    },
  }
}
