export const figuresEn = {
  figures: {},
}
