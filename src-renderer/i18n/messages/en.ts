import type { Translations } from '../../../src-main/contract/messages.ts'
import type { Message } from '../../../src-main/shared/message.ts'
import { plural } from '../../../src-main/shared/plural.ts'
import { renderMessage } from './render.ts'

/** Where trib names options of the command line or uses redis-trib's words, the page has sentences of its own. */
const REWORDED = {
  trib: {
    replicasWithPrimary: 'Some replicas are on the same machine as their primary.',
    replicasTogether: 'Some replicas of one primary share a machine.',
    tooFewForFailover: (_count, minCount) =>
      `With fewer than ${minCount} primaries, no replica takes over by itself when one fails.`,
    tooFewNodes: (_count, _replicas, needed) => `That many replicas need at least ${needed} servers.`,
  },
  import: {
    sourceNeedsPassword: 'It is the server that keys are imported from. Its password is missing or wrong.',
    sentinelNeedsPassword: 'It is a sentinel. Its password is missing or wrong.',
    watchesSeveral: (sentinel, names) =>
      `Sentinel ${sentinel} watches several primaries: ${names}. Type one of these names.`,
  },
  backup: {
    unfinished: (folder) => `The backup in ${folder} was not finished: keys are missing.`,
    notWhole: (folder, lack) => `The backup in ${folder} is not whole: ${lack}.`,
    unfinishedLeftOut: (folder, count, suffix) =>
      `A backup into ${folder} was not finished: what it holds in ${count} file(s) named *${suffix} is left out.`,
    newerFile: (file, advice) =>
      `${file} has newer writes than the files beside it, and restore does not read it. ${advice}`,
    expiredKeys: (count) => `Left out: ${plural(count, 'key')} that expired since the backup.`,
    restored: (count, kept) => `Keys restored: ${count}. Already there and left alone: ${kept}.`,
    incomplete: (folder) => `The backup in ${folder} is incomplete.`,
  },
} satisfies { [Area in keyof Translations]?: Partial<Translations[Area]> }

export function renderEn(message: Message): string {
  return renderMessage(message, REWORDED, (parts, separator) => parts.join(separator))
}
