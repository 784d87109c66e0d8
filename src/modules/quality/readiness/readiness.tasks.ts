// The unit's readiness, as a number on the first page.

import type {Caller, Deps, Reader} from '#core'
import {cacheFor} from '#lib'
import {ownAuditUnits} from '#modules/audit'
import type {Task} from '#services/tasks'
import type {Day} from '#thai'
import {evidenceSubject} from '../evidence/evidence.ts'
import {qualityPath} from '../quality-tabs.ts'
import {standardsOn} from '../standard/standard.ts'
import {cachedPercent} from './cached-percent.ts'
import {readReadiness} from './read-readiness.ts'
import {percentOfAll} from './readiness.ts'

async function readPercent(deps: Deps, unitId: string, today: Day): Promise<number | null> {
  const readiness = (await readReadiness(deps, {unitId, days: [today], years: 1})).get(today)
  return readiness ? percentOfAll(readiness, standardsOn(today).standards) : null
}

/** One for each database, and a new one each day. */
const readers = cacheFor<Reader, (db: Reader, unitId: string) => Promise<number | null>>(1)

export async function readinessTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const [unit] = await ownAuditUnits(deps.db, ability, 'read', evidenceSubject)
  if (!unit) return []
  const today = deps.clock.today()
  const percentOf = readers(deps.db, today, () =>
    cachedPercent.cached((_db: Reader, id) => readPercent(deps, id, today)),
  )
  const percent = await percentOf(deps.db, unit.id)
  if (percent === null) return []
  return [{label: {key: 'quality.tile.ready'}, count: Math.floor(percent), href: qualityPath, tone: 'info'}]
}
