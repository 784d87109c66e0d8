import {type Caller, type Deps, hasRole} from '#core'
import {settingRows} from '#services/settings'
import type {Tile} from '#services/tasks'
import {addDays, bangkokDay} from '#thai'

const shownDays = 30

/**
 * The administrator alone can switch a module off or move the day records begin, and either can hide something. Those
 * who oversee him are told, apart from what was said when the office was set up.
 */
export async function narrowedTiles({db, clock}: Deps, {actor}: Caller): Promise<Tile[]> {
  if (!hasRole(actor, 'governor', 'head-of-office', 'chief-auditor', 'hr-head')) return []
  const since = addDays(clock.today(), -shownDays)
  const rows = await settingRows(db)
  const setUpAt = rows.findLast(({settingKey}) => settingKey === 'office.name')?.setAt
  return (['modules.off', 'records.office'] as const).flatMap((key) => {
    const [now, before] = rows.filter(({settingKey}) => settingKey === key)
    if (!now || now.setAt === setUpAt || bangkokDay(now.setAt) < since) return []
    const value: string | string[] = JSON.parse(now.value)
    const earlier: string | string[] = before ? JSON.parse(before.value) : ''
    const isNarrower = Array.isArray(value) ? value.some((name) => !earlier.includes(name)) : value > earlier
    if (!isNarrower) return []
    const label = {key: `start.narrowed.${Array.isArray(value) ? 'modules' : 'records'}`, values: {day: String(value)}}
    const about = {key: 'start.narrowed.by', values: {name: now.setByName, day: bangkokDay(now.setAt)}}
    return [{label, about, count: null, href: '/compliance', tone: 'due', isReminder: true, latest: now.setAt}]
  })
}
