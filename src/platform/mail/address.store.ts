// The addresses that people have confirmed, and those they have asked for.
import {inBatches} from '../db/batches.ts'
import type {Reader} from '../db/database.ts'

const confirmed = (db: Reader) =>
  db
    .selectFrom('mailAddress')
    .innerJoin('account', 'account.id', 'mailAddress.accountId')
    .select(['accountId', 'address'])
    .where('closedAt', 'is', null)

/** By account, for those of the open accounts that have one; for all of them where none are named. */
export async function addressesOf(db: Reader, accountIds?: readonly string[]): Promise<Map<string, string>> {
  const rows = accountIds ? [] : await confirmed(db).execute()
  await inBatches([...(accountIds ?? [])], async (some) =>
    rows.push(...(await confirmed(db).where('accountId', 'in', some).execute())),
  )
  return new Map(rows.map(({accountId, address}) => [accountId, address]))
}

/** The id of the open account that has confirmed this address; null when none has, or several share it. */
export async function accountOfConfirmedAddress(db: Reader, address: string): Promise<string | null> {
  // only ASCII is folded: the Kelvin sign must not become somebody's k
  const folded = address.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  const [one, other] = await confirmed(db).where('address', '=', folded).limit(2).execute()
  return one && !other ? one.accountId : null
}
