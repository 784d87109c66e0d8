import {type Office, type Reader, rowById} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'

/**
 * A user's authority to sign documents in a position, such as governor. `mandateId` identifies the delegation or acting
 * order that gives the authority, and is null if the user holds the position personally.
 */
type SigningAuthority = {accountId: string; office: string; mandateId: string | null; toDay: Day | null}

/**
 * Returns a warning if a document was signed under this role or mandate after the proposed end date. The warning names
 * no document, because the document may be confidential.
 */
export async function checkSignaturesAfterEndDate(
  db: Reader,
  power: SigningAuthority,
  lastDay: Day | null,
): Promise<Message[]> {
  if (!lastDay) return []
  const {accountId, mandateId} = power
  const office = power.office as Office
  const toDay = power.toDay ?? '9999-12-31'
  const officialId = (await rowById(db, 'account', accountId))?.officialId ?? ''
  const signature = await db
    .selectFrom('signature')
    .select('id')
    .where('signerId', 'in', [accountId, officialId])
    .where('signerOffice', '=', office)
    // An earlier release did not always store under which authority a paper was signed.
    .where((where) => where('capacity', 'is', null).or(where.and({mandateId})))
    .where('withdrawnOn', 'is', null)
    .where('doneOn', '>', lastDay)
    .where('doneOn', '<=', toDay)
    .executeTakeFirst()
  return signature ? [{key: 'identity.grant.signedAfter', values: {day: lastDay}}] : []
}
