export const bulkEn = {
  bulk: {},
}
