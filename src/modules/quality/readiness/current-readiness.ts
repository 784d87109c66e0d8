import {type Ability, cached, type Deps} from '#core'
import {listOwnAuditUnits} from '#modules/audit'
import {evidenceSubject} from '../evidence/evidence.ts'
import {readEditionChoices} from '../standard/edition-choice.store.ts'
import {findStandardsInForce} from '../standard/standard.ts'
import {readReadiness} from './read-readiness.ts'
import {meanReadinessPercent} from './readiness.ts'

const cachedChoices = cached(readEditionChoices)

/** Reads how ready the user's audit unit is for assessment today, in whole percent. Returns null if that is unknown. */
export async function readCurrentReadinessPercent(deps: Deps, ability: Ability): Promise<number | null> {
  const [unit] = await listOwnAuditUnits(deps.db, ability, 'read', evidenceSubject)
  if (!unit) return null
  const today = deps.clock.today()
  const readiness = (await readReadiness(deps, {unitId: unit.id, days: [today], years: 1})).get(today)
  const {standards} = findStandardsInForce(today, await cachedChoices(deps.db, unit.id))
  const percent = readiness ? meanReadinessPercent(readiness, standards) : null
  return percent === null ? null : Math.floor(percent)
}
