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
  const step = await db
    .selectFrom('decisionStep')
    .select('id')
    .where((where) => where.and(mandateId ? {mandateId} : {mandateId, office, signedBy: accountId}))
    .where('signedOn', '>', lastDay)
    .where('signedOn', '<=', toDay)
    .executeTakeFirst()
  const officialId = (await rowById(db, 'account', accountId))?.officialId ?? ''
  const paper = await db
    .selectFrom('paperRecord')
    .select('id')
    .where('signerId', 'in', [accountId, officialId])
    .where('signerOffice', '=', office)
    .where('withdrawnOn', 'is', null)
    .where('doneOn', '>', lastDay)
    .where('doneOn', '<=', toDay)
    .executeTakeFirst()
  return step || paper ? [{key: 'identity.grant.signedAfter', values: {day: lastDay}}] : []
}
