// The informant's encrypted details, which are inserted into a referral letter only when it is displayed.
import {type Caller, can, type Deps} from '#core'
import {loadPetitioner} from '../matter/matter.store.ts'
import {decryptPetitionerIdentity} from '../matter/petitioner.ts'
import {listReferralEntries, loadReferralOriginalMatter} from './link.store.ts'
import {disclosesInformant, referralSubject} from './link.ts'
import type {ReferralTable} from './tables.ts'

export const informantFieldNames = ['name', 'address', 'phone', 'email'] as const

/**
 * Whether the caller, an officer of the centre, has recorded a reason today for printing this letter with the
 * informant's details.
 */
export async function hasRevealedInformant({db, clock}: Deps, {ability, actor}: Caller, link: ReferralTable) {
  if (!can(ability, 'edit', referralSubject, link)) return false
  if (!disclosesInformant(link, await loadReferralOriginalMatter(db, link))) return false
  return (await listReferralEntries(db, [link.id])).some(
    ({kind, accountId, onDay}) => kind === 'revealed' && accountId === actor.accountId && onDay === clock.today(),
  )
}

/**
 * Returns the informant's decrypted details, keyed by the letter's placeholder names. The caller must have checked that
 * the user may see them.
 */
export async function loadInformantDetails(
  {db, keys}: Deps,
  {originId}: ReferralTable,
): Promise<Record<string, string>> {
  const identity = decryptPetitionerIdentity(keys, await loadPetitioner(db, originId))
  return Object.fromEntries(identity ? informantFieldNames.map((part) => [part, identity[part] ?? '-']) : [])
}
