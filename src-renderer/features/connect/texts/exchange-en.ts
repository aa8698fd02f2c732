import { plural } from '../../../../src-main/shared/plural.ts'

export const exchangeEn = {
  importing: {
    lead: 'From Slotscope, RedisInsight, Another Redis Desktop Manager, Tiny RDM, or a list of URLs. You see a preview before anything is saved.',
    hint: 'Paste an export or URLs, or choose a file.',
    preview: 'Preview',
    title: 'Import connections',
    from: (source: string) => `From ${source}. Nothing is saved yet, and no saved connection is replaced.`,
    verdicts: { new: 'New', duplicate: 'Duplicate', refused: 'Refused' },
    tally: (added: number, duplicates: number, refused: number) =>
      `${added} new, ${duplicates} saved already, ${refused} refused`,
    submit: (count: number) => `Import ${count}`,
    nextFile: 'Skip this file',
    tooLarge: (megabytes: number) => `This is larger than ${megabytes} MB, too large for a list of connections.`,
    unreadable: 'This file could not be read.',
    imported: (count: number, skipped: number) =>
      `${plural(count, 'connection')} imported${skipped === 0 ? '' : `, ${skipped} left out`}.`,
  },
  acceptance: {
    awaits: 'awaits acceptance',
    title: 'Imported: read this before you connect',
    sentTo: (hosts: string) => `Sent to ${hosts}, and to the nodes that are named there.`,
    route: (ways: string) => `By way of: ${ways}`,
    edited: 'This is the saved connection. Save your changes to see them here.',
    submit: 'I have read this and accept it',
  },
  groups: {
    field: 'Listed under',
    placeholder: 'no group',
    label: (name: string, count: number) => `${name}, ${plural(count, 'connection')}`,
  },
}
