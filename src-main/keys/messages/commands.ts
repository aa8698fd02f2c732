import { defineMessages } from '../../shared/message.ts'

export const commandsMessages = defineMessages('commands', {
  badQuotes: 'A quote is not closed, or a word follows it without a blank.',
  straySyntax: (sign: string) =>
    `The ${sign} and what follows would be sent as arguments. Give a comment or a command its own line, or put the word in quotes.`,
  commaInKeys: 'Separate keys by blanks, not commas. Put a name that ends with a comma in quotes.',
  zeroByte: 'The line has a zero byte. Write it as "\\x00".',
  unknown: (name: string) => `The server has no command ${name}.`,
  noReadOnlyScripts: 'This server can’t keep a script from writing. That needs EVAL_RO, from Redis 7.0 on.',
  badArguments: (name: string) => `${name} doesn’t take this subcommand or this number of arguments.`,
  crossSlot: 'These keys are in different slots. Give them the same hash tag, such as {user1}.',
  needsTerminal: (name: string) => `${name} is about the connection itself, so it only works in the terminal.`,
  otherDatabase: 'Choose the database in the menu above, and run the commands for each database apart.',
  noExec: 'This MULTI has no EXEC.',
  noMulti: 'This EXEC has no MULTI.',
  nestedMulti: 'A transaction is open already.',
  transactionCrossSlot: 'The keys of this transaction are in different slots.',
  keylessInTransaction:
    'It has no key, but would run at the node of this transaction’s keys. Move it out of the transaction.',
  protocolFile: 'This is in the Redis protocol, not one command a line. Send it with: slotscope cli -n DATABASE --pipe',
  tooLarge: (megabytes: number) =>
    `The editor takes up to ${megabytes} MB. Send a larger file, without comments, with: slotscope cli -c -n DATABASE < FILE`,
  noSuchPrimary: (node: string) => `${node} is no primary any more. Choose another one for commands without keys.`,
  primaryReplaced: (node: string) =>
    `${node} was replaced as the primary since the check, so nothing was sent. Run the commands again.`,
  partlySent: (first: number, last: number) =>
    `Of lines ${first} to ${last}, only those for the nodes that could be reached were sent, and no later line was.`,
  planGone: 'These commands were run or replaced already. Run them again.',
  stillRunning: 'Other commands of this window are still running.',
  mayBeLost: (node: string) =>
    `${node} was replaced as the primary, or could not be confirmed as one. It may lose these writes.`,
})
