import type {Reader} from '#core'
import {docketStates} from '../docket/docket.ts'

const statesBeforeReport = docketStates.slice(0, docketStates.indexOf('report'))

/**
 * Returns the IDs of the dockets in which an investigation or inquiry may be under way, or in which someone is still
 * assigned as an investigator.
 */
export async function listDocketIdsWithInvestigators(db: Reader): Promise<string[]> {
  const ordered = db
    .selectFrom('docketStep')
    .innerJoin('docket', 'docket.id', 'docketStep.docketId')
    .where('docket.state', 'in', statesBeforeReport)
    .where('docketStep.kind', 'in', ['fact-finding-ordered', 'inquiry-ordered'])
    .where('docketStep.state', '=', 'done')
    .select('docketStep.docketId')
  const openDuties = db.selectFrom('docketDuty').where('duty', '=', 'investigator').where('endedOn', 'is', null)
  return (await ordered.union(openDuties.select('docketId')).execute()).map(({docketId}) => docketId)
}
