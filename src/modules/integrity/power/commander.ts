// Those who have the power, by their titles.
import type {Deps, Reader, Translate} from '#core'
import type {Dossier} from '../docket/dossier.ts'
import {watchersOn} from '../docket/guard.store.ts'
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

/** Who signs in the governor's place where the docket concerns him; null where it does not. */
export async function pastGovernor({db, deps, bars}: {db: Reader; deps: Deps} & Pick<Dossier, 'bars'>) {
  if (bars.length === 0) return null
  // also for a step of an earlier day, on which nobody may have had an account
  const watchers = await watchersOn(db, deps.clock.today())
  const barred = watchers.filter((one) => isBarred({bars}, one))
  const free = watchers.filter((one) => !barred.includes(one))
  if (!barred.some(({holds}) => holds.includes('governor'))) return null
  return free.some(({holds}) => holds.includes('deputy-governor')) ? 'deputy-governor' : 'head-of-office'
}
