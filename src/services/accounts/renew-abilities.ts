import type {Tx} from '#core'

/**
 * Makes every running program build all abilities anew at the next request. Call it in the transaction that changes
 * what scopes reach, such as the trees of units.
 */
export async function renewAbilities({db}: Pick<Tx, 'db'>): Promise<void> {
  await db
    .updateTable('account')
    .set((account) => ({accessVersion: account('accessVersion', '+', 1)}))
    .where('closedAt', 'is', null)
    .execute()
}
