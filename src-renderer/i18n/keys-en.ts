export const keysEn = {
  keys: { pages: { browse: 'Browse', sizes: 'Big and hot keys', bulk: 'Bulk work' } },
}
