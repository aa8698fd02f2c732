import { Refusal } from '../contract/errors.ts'
import type { Edit, EditorText, EditOutcome, ValueAnswers } from '../contract/values.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { bytesFromExact, exactText } from '../shared/quoting/exact-text.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { MAX_NAME_BYTES } from '../keys/browse/key-rows.ts'
import type { EditedAs } from '../keys/formats/editable.ts'
import { Formatter } from '../keys/formats/formatter.ts'
import { valueMessages } from '../keys/messages/value.ts'
import { asCommands } from '../keys/values/as-commands.ts'
import { readHead } from '../keys/values/key-head.ts'
import { KeyLine, ValueRefusal } from '../keys/values/key-line.ts'
import { applyLastingEdit } from '../keys/values/lasting-edit.ts'
import { readMembers } from '../keys/values/member-pages.ts'
import { openValue, readPiece, readWhole } from '../keys/values/open-value.ts'
import { readGroup, readGroups } from '../keys/values/stream-groups.ts'
import { readVector } from '../keys/values/vector-set.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'
import type { Transfers } from './transfers.ts'

interface KeyAddress {
  readonly connectionId: string
  readonly keyspace?: Keyspace | undefined
  readonly key: string
}

export async function refusingValues<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (failure) {
    // The page takes UNREACHABLE and TIMEOUT to mean that its own call was lost, so that an edit may have run.
    throw failure instanceof ValueRefusal || failure instanceof ConnectFailure
      ? new Refusal('REFUSED', failure.text)
      : failure
  }
}

function exactName(typed: string): string {
  const name = bytesFromExact(typed)
  if (name.length > MAX_NAME_BYTES) throw new Refusal('REFUSED', valueMessages.newNameTooLong(MAX_NAME_BYTES))
  return exactText(name)
}

export function valueCalls({ connections }: ServiceContext, transfers: Transfers): CallTable<keyof ValueAnswers> {
  const formatter = new Formatter()

  function withKey<T>({ connectionId, keyspace, key }: KeyAddress, work: (line: KeyLine) => Promise<T>): Promise<T> {
    return refusingValues(() => work(new KeyLine(connections.get(connectionId).reachOf(keyspace), bytesFromExact(key))))
  }

  function edit(address: KeyAddress, wanted: Edit): Promise<EditOutcome> {
    connections.reachForChange(address.connectionId, address.keyspace)
    return withKey(address, (line) => applyLastingEdit(line, wanted))
  }

  async function editorText(bytes: Buffer, as: EditedAs, isGzip: boolean): Promise<EditorText> {
    const editable = await formatter.forEditing(bytes, as, isGzip)
    if ('refusal' in editable) throw new Refusal('REFUSED', editable.refusal)
    const { text, ...form } = editable
    return { form, transfer: transfers.offer(text) }
  }

  return {
    'values.head': (arg) => withKey(arg, readHead),
    'values.exactName': ({ typed }) => exactName(typed),
    'values.members': (arg) => withKey(arg, (line) => readMembers(line, arg)),
    'values.open': (arg) =>
      withKey(arg, (line) => openValue(line, formatter, arg.place, arg.format ?? 'auto', arg.part ?? 0)),
    'values.piece': (arg) => withKey(arg, (line) => readPiece(line, arg.place, arg.startByte)),
    'values.vector': (arg) => withKey(arg, (line) => readVector(line, arg.name)),
    'values.asCommands': async (arg) => {
      const { text, isLacking } = await withKey(arg, asCommands)
      return { ...transfers.offer(text), isLacking }
    },
    'values.groups': (arg) => withKey(arg, readGroups),
    'values.group': (arg) => withKey(arg, (line) => readGroup(line, arg.group, arg.cursor)),
    'values.edit': (arg) => edit(arg, arg.edit),
    'values.beginEdit': async (arg) => {
      const found = await withKey(arg, (line) => readWhole(line, arg.place))
      return found === undefined
        ? null
        : { ...(await editorText(found.bytes, arg.as, arg.isGzip)), version: found.version }
    },
    'values.readFile': async ({ transfer, isGzip }) => {
      const bytes = transfers.take(transfer.transferId, transfer.sizeBytes)
      // A value in gzip stays so, and a file that is compressed already is not compressed twice.
      const read = await editorText(bytes, 'any', isGzip && bytes[0] === 0x1f && bytes[1] === 0x8b)
      return { ...read, form: { ...read.form, isGzip } }
    },
    'values.receive': ({ transferId, startByte }) => transfers.pieceOf(transferId, startByte).toString('base64'),
    'values.send': ({ transferId, base64 }) => transfers.append(Buffer.from(base64, 'base64'), transferId),
    'values.save': ({ place, version, form, transfer, ...address }) => {
      const text = transfers.take(transfer.transferId, transfer.sizeBytes).toString()
      return edit(address, { kind: 'change', place, version, value: { ...form, text } })
    },
  }
}
