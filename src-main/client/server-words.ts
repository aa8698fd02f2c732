/** A server's message without the arguments that it repeats after an unknown command. They may be users' data, or a password. */
export function serverWords(message: string): string {
  return message.replace(/,? with args beginning with:.*$/s, '')
}
