// Determines the title of the disciplinary authority over an accused, and who signs when a case involves the governor.

import type {Deps, Reader, Translate} from '#core'
import {buildNormalisedSearchText} from '#thai'
import {mentionsFullName} from '../docket/concern.ts'
import type {Dossier} from '../docket/dossier.ts'
import {listDocketOfficeHolders, listRegisteredOfficeHolders} from '../docket/guard.store.ts'
import {isBarredFromDocket} from '../docket/guard.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {type AccusedPositionRank, findDisciplinaryAuthority} from './power.ts'

/**
 * The title of the governor's own disciplinary authority: the permanent secretary of the Ministry of Interior, to which
 * the governor belongs.
 */
export const governorSuperiorTitle = 'ปลัดกระทรวงมหาดไทย'

type AccusedAffiliation = AccusedPositionRank & Pick<AccusedTable, 'ministry' | 'department'>

/**
 * Returns the title of an accused's disciplinary authority with its ministry or department, or null if the records do
 * not name that body.
 */
function findAuthorityTitle(who: AccusedAffiliation): string | null {
  const {holder} = findDisciplinaryAuthority(who)
  const ministry = who.ministry?.startsWith('กระทรวง') ? who.ministry : null
  if (holder === 'director-general') return who.department?.startsWith('กรม') ? `อธิบดี${who.department}` : null
  if (holder === 'permanent-secretary') return ministry && `ปลัด${ministry}`
  return holder === 'minister' && ministry ? `รัฐมนตรีว่าการ${ministry}` : null
}

export const formatDisciplinaryAuthority = (who: AccusedAffiliation, t: Translate): string =>
  findAuthorityTitle(who) ?? t(`power.holder.${findDisciplinaryAuthority(who).holder ?? 'unknown'}`)

type ExclusionContext = {db: Reader; deps: Deps} & Pick<Dossier, 'bars'>

/**
 * Returns the position that signs instead of the governor if the docket involves the governor, or null if it does not.
 */
export async function findGovernorSubstitute({db, deps, bars}: ExclusionContext) {
  if (bars.length === 0) return null
  // Look up who is governor or deputy governor today, even if the step being recorded has a past date. On that past
  // date, those officials may not have had Mukda accounts yet.
  const today = deps.clock.today()
  const holdersOf = async (office: 'governor' | 'deputy-governor') =>
    (await listDocketOfficeHolders(db, today, await listRegisteredOfficeHolders(db, today, [office]))).filter(
      ({holds}) => holds.includes(office),
    )
  if (!(await holdersOf('governor')).some((one) => isBarredFromDocket({bars}, one))) return null
  return (await holdersOf('deputy-governor')).some((one) => !isBarredFromDocket({bars}, one))
    ? 'deputy-governor'
    : 'head-of-office'
}

/** Returns true if the entered signer's name or title refers to a post holder who is excluded from the docket. */
export async function isSignerBarred(at: ExclusionContext, signer: string): Promise<boolean> {
  const written = buildNormalisedSearchText(signer)
  // Treat the signer as the governor only if the text starts with the governor's title. The title also appears later in
  // signatures such as 'Deputy Governor, acting for the Governor'.
  if (/^\(?(ผู้ว่า|ผวจ)/.test(written) && (await findGovernorSubstitute(at))) return true
  if (!at.bars.some((bar) => mentionsFullName(written, bar))) return false
  const named = (await listDocketOfficeHolders(at.db, at.deps.clock.today())).filter((one) =>
    mentionsFullName(written, one),
  )
  // The signer's name matches that of a barred person, but they could be two people with one name. Reject the signer
  // only if every senior official with that name is actually barred.
  return named.length > 0 && named.every((one) => isBarredFromDocket(at, one))
}
