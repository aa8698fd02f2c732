import { defineMessages } from '../shared/message.ts'

export const labMessages = defineMessages('lab', {
  noKeyColumn:
    'This table has several columns, and none is called "key". Rename the column with the keys to "key", or remove the others.',
  slotNotServed: (slot: number) => `nobody serves slot ${slot}`,
  ownsSlotAlready: (node: string, slot: number) => `${node} owns slot ${slot} already: choose another shard`,
  slotOpen: (slot: number) => `slot ${slot} is open already; finish or fix that first`,
  wrongPhase: (phase: string) => `this step is not possible while the slot is ${phase}`,
  tooManyKeys: (slot: number, keys: number, maxKeys: number) =>
    `slot ${slot} holds ${keys} keys; this is for slots of up to ${maxKeys}. \`slotscope trib reshard\` moves any`,
  epochUnknown: (to: string, from: string) => `${to} has not heard of the epoch of ${from} yet: try again in a moment`,
  noPrimary: 'that node is no primary of this cluster',
})
