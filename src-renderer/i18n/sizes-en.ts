export const sizesEn = {
  sizes: {},
}
