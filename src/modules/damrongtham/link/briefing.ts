import {canSome, type Module} from '#core'
import {lateByAgency} from '#services/briefing'
import {overdueByAgency} from './link.store.ts'
import {linkSubject, linksPath} from './link.ts'

/** Which agencies are late with their answers; nothing of what the matters are about. */
export const briefingNews: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'open', linkSubject)) return []
  const href = `${linksPath}?show=overdue`
  const late = (await overdueByAgency(db, ability, from)).map(({agency, late}) => ({agency, count: Number(late), href}))
  return [lateByAgency('monday.list.links', href, late)]
}
