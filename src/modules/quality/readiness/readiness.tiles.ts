// The unit's readiness, as a number on the first page.

import type {Module} from '#core'
import {ownAuditUnits} from '#modules/audit'
import {evidenceSubject} from '../evidence/evidence.ts'
import {qualityPath} from '../quality-tabs.ts'
import {standardsOn} from '../standard/standard.ts'
import {readReadiness} from './read-readiness.ts'
import {percentOfAll} from './readiness.ts'

export const readinessTiles: NonNullable<Module['tiles']> = async (deps, {ability, actor}) => {
  if (actor.kind !== 'account') return []
  const [unit] = await ownAuditUnits(deps.db, ability, 'read', evidenceSubject)
  if (!unit) return []
  const today = deps.clock.today()
  const readiness = (await readReadiness(deps, {unitId: unit.id, days: [today], years: 1})).get(today)
  const percent = readiness ? percentOfAll(readiness, standardsOn(today).standards) : null
  if (percent === null) return []
  return [{label: {key: 'quality.tile.ready'}, count: Math.floor(percent), href: qualityPath, tone: 'info'}]
}
