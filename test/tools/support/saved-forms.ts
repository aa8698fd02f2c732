const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')

/** The ways in which editors save a text whose lines end in LF. */
export const SAVED_FORMS: readonly { readonly form: string; readonly save: (text: string) => Buffer }[] = [
  { form: 'UTF-8', save: (text) => Buffer.from(text) },
  {
    form: 'UTF-8 with a byte-order mark and CRLF',
    save: (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
  },
  { form: 'UTF-16, little end first', save: utf16 },
  { form: 'UTF-16, big end first', save: (text) => utf16(text).swap16() },
  { form: 'lines that end in CR alone', save: (text) => Buffer.from(text.replaceAll('\n', '\r')) },
]
