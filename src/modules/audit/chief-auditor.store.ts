// Finds who signs as the head of the audit unit.
import type {Reader} from '#core'
import {
  isAfterLastServiceDay,
  loadFormerOfficialNames,
  loadLastServiceDayLookup,
  loadServiceTimelines,
} from '#modules/personnel'
import {listGrantsHeldOn, listRoleStartDates} from '#services/accounts'
import type {Day} from '#thai'

/**
 * Returns the officials who have left the unit by `day`. An official who was never posted to the unit counts as having
 * left only on leaving the province.
 */
async function listDepartedOfficials(db: Reader, officialIds: string[], unitId: string, day: Day): Promise<string[]> {
  if (officialIds.length === 0) return []
  const lastDayOf = await loadLastServiceDayLookup(db, officialIds)
  const postings = await db
    .selectFrom('officialPosting')
    .select('officialId')
    .where('officialId', 'in', officialIds)
    .where('unitId', '=', unitId)
    .execute()
  const posted = new Set(postings.map(({officialId}) => officialId))
  return officialIds.filter((id) => isAfterLastServiceDay(lastDayOf(id, posted.has(id) ? unitId : null), day))
}

/**
 * Lists the grants of the first recorded head, if they start after `day` and the head already served in the unit on
 * that day. A role usually starts on the day of installation, although its holder signed documents before.
 */
async function listFirstHeadGrants(db: Reader, unitId: string, day: Day) {
  for (const start of (await listRoleStartDates(db, 'chief-auditor', '', '9999-12-31')).sort()) {
    const grants = await listGrantsHeldOn(db, 'chief-auditor', start)
    if (grants.length === 0) continue
    if (start <= day) return []
    const timelineOf = await loadServiceTimelines(
      db,
      grants.map(({officialId}) => officialId),
      'recorded',
    )
    return grants.filter(
      ({officialId}) => timelineOf(officialId).postings.findLast((it) => (it.day ?? '') <= day)?.unitId === unitId,
    )
  }
  return []
}

/**
 * Returns the name of the audit unit's head on a date, for the signature block. Returns null if there is no head or
 * more than one. An account often keeps the role for a while after its owner has retired or moved, so the personnel
 * file is checked too.
 */
export async function findChiefAuditorName(db: Reader, unitId: string, day: Day): Promise<string | null> {
  const grantsOnDay = await listGrantsHeldOn(db, 'chief-auditor', day)
  const grants = grantsOnDay.length > 0 ? grantsOnDay : await listFirstHeadGrants(db, unitId, day)
  const officialIds = grants.flatMap(({officialId}) => officialId ?? [])
  const gone = await listDepartedOfficials(db, officialIds, unitId, day)
  const [chief, ...others] = grants.filter(({officialId}) => !officialId || !gone.includes(officialId))
  if (!chief || others.some(({accountId}) => accountId !== chief.accountId)) return null
  const [former] = chief.officialId ? (await loadFormerOfficialNames(db, [chief.officialId], day)).values() : []
  return former ?? chief.name
}
