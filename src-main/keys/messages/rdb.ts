import { defineMessages } from '../../shared/message.ts'

const afterKey = (key: string | undefined): string => (key === undefined ? '' : `, after the key ${key}`)

export const rdbMessages = defineMessages('rdb', {
  unreadable: (path: string, reason: string) => `Cannot read ${path}: ${reason}.`,
  notAbsolute: (path: string) => `${path} is no full path.`,
  noFile: (path: string) => `${path} is no regular file or folder.`,
  noFiles: (folder: string) => `${folder} has no files named *.rdb.`,
  noRdb: (path: string) =>
    `${path} is no RDB file: at offset 0 it lacks the header REDIS or VALKEY with a version. If it is compressed, unpack it first.`,
  newerVersion: (path: string, version: number) =>
    `${path} has RDB version ${version} in its header at offset 0. Slotscope reads versions 1 to 14 (up to Redis 8.8) and 80 (Valkey 9.0 and 9.1).`,
  cutShort: (path: string, endOffset: number, offset: number, key: string | undefined) =>
    `${path} is cut short or damaged: it ends at offset ${endOffset}, before the end of the record at offset ${offset}${afterKey(key)}.`,
  damaged: (path: string, offset: number, key: string | undefined, cause: string) =>
    `${path} is damaged in the record at offset ${offset}${afterKey(key)}: ${cause}.`,
  wrongChecksum: (path: string, offset: number) =>
    `${path} is damaged: the checksum at offset ${offset} doesn't match the bytes before it.`,
  noChecksum: (path: string) => `${path} has no checksum, so damage may go unnoticed.`,
  goesOn: (path: string, offset: number) =>
    `${path} goes on after its snapshot, at offset ${offset}, as an append-only file does. That part was not read.`,
  appendOnlyLeftOut: (folder: string) => `${folder} also has append-only files, with later writes. They were not read.`,
  overlap: 'Several files have keys in the same slot. A key that is in more than one of them counts each time.',
  otherDatabases:
    'The shards and slots include the keys of all databases. A cluster has only database 0, except with cluster-databases in Valkey 9.',
})
