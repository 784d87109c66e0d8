// Those who have the power, by their titles.

import type {Deps, Reader, Translate} from '#core'
import {searchText} from '#thai'
import {standsIn} from '../docket/concern.ts'
import type {Dossier} from '../docket/dossier.ts'
import {registeredOn, watchersOn} from '../docket/guard.store.ts'
import {isBarred} from '../docket/guard.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {type Placed, powerOver} from './power.ts'

/** The governor holds a post of this ministry, whose permanent secretary has the power over him. */
export const aboveGovernor = 'ปลัดกระทรวงมหาดไทย'

type Serving = Placed & Pick<AccusedTable, 'ministry' | 'department'>

/** The title with its ministry or department, where the records name it. */
function titleOf(who: Serving): string | null {
  const {holder} = powerOver(who)
  const ministry = who.ministry?.startsWith('กระทรวง') ? who.ministry : null
  if (holder === 'director-general') return who.department?.startsWith('กรม') ? `อธิบดี${who.department}` : null
  if (holder === 'permanent-secretary') return ministry && `ปลัด${ministry}`
  return holder === 'minister' && ministry ? `รัฐมนตรีว่าการ${ministry}` : null
}

export const commanderOf = (who: Serving, t: Translate): string =>
  titleOf(who) ?? t(`power.holder.${powerOver(who).holder ?? 'unknown'}`)

type Barring = {db: Reader; deps: Deps} & Pick<Dossier, 'bars'>

/** Who signs in the governor's place where the docket concerns him; null where it does not. */
export async function pastGovernor({db, deps, bars}: Barring) {
  if (bars.length === 0) return null
  // also for a step of an earlier day, on which nobody may have had an account
  const today = deps.clock.today()
  const holdersOf = async (office: 'governor' | 'deputy-governor') =>
    (await watchersOn(db, today, await registeredOn(db, today, [office]))).filter(({holds}) => holds.includes(office))
  if (!(await holdersOf('governor')).some((one) => isBarred({bars}, one))) return null
  return (await holdersOf('deputy-governor')).some((one) => !isBarred({bars}, one))
    ? 'deputy-governor'
    : 'head-of-office'
}

/** Whether a signer, as typed, is the holder of an office whom the docket concerns. */
export async function isSignerBarred(at: Barring, signer: string): Promise<boolean> {
  const written = searchText(signer)
  // further on, the post may be the one for which a deputy acts
  if (/^\(?(ผู้ว่า|ผวจ)/.test(written) && (await pastGovernor(at))) return true
  if (!at.bars.some((bar) => standsIn(written, bar))) return false
  const named = (await watchersOn(at.db, at.deps.clock.today())).filter((one) => standsIn(written, one))
  // an office holder may be a namesake of the accused
  return named.length > 0 && named.every((one) => isBarred(at, one))
}
