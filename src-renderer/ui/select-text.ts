/** An attachment for a field that opens with a text, so that typing replaces it. */
export function selectText(field: HTMLInputElement): void {
  field.select()
}
