// Shows the audit unit's readiness for assessment as a percentage on the Today page.

import {type Caller, cached, type Deps} from '#core'
import {listOwnAuditUnits} from '#modules/audit'
import type {Task} from '#services/tasks'
import {evidenceSubject} from '../evidence/evidence.ts'
import {qualityPath} from '../quality-tabs.ts'
import {readEditionChoices} from '../standard/edition-choice.store.ts'
import {findStandardsInForce} from '../standard/standard.ts'
import {readReadiness} from './read-readiness.ts'
import {meanReadinessPercent} from './readiness.ts'

const cachedChoices = cached(readEditionChoices)

export async function readinessTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const [unit] = await listOwnAuditUnits(deps.db, ability, 'read', evidenceSubject)
  if (!unit) return []
  const today = deps.clock.today()
  const readiness = (await readReadiness(deps, {unitId: unit.id, days: [today], years: 1})).get(today)
  const {standards} = findStandardsInForce(today, await cachedChoices(deps.db, unit.id))
  const percent = readiness ? meanReadinessPercent(readiness, standards) : null
  if (percent === null) return []
  return [{label: {key: 'quality.tile.ready'}, count: Math.floor(percent), href: qualityPath, tone: 'info'}]
}
