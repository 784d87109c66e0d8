// Reads the duties of a year for their overview and for the API.
import {type Ability, type Reader, runQueryWithCache} from '#core'
import {orNotFound} from '#lib'
import {duties, findDutyProvinceId} from './duty.store.ts'
import {dutyKinds} from './duty.ts'
import {listDutyItemSummaries} from './item/summary.store.ts'

/**
 * Loads the duties that were opened for a year, and those of earlier years that are not closed. A destroyed duty has
 * null for `items`.
 * @throws Refusal not-found if the user may not read the province's duties
 */
export async function loadDutiesOfYear(db: Reader, ability: Ability, year: number) {
  const unitId = orNotFound(await findDutyProvinceId(db, ability))
  const all = await runQueryWithCache(db, duties.all(db, ability).where('unitId', '=', unitId).orderBy('fiscalYear'))
  const opened = dutyKinds
    .flatMap((kind) => all.filter((duty) => duty.kind === kind && duty.fiscalYear === year))
    .map(async (duty) => ({...duty, items: duty.destroyedOn ? null : await listDutyItemSummaries(db, duty.id)}))
  return {
    unitId,
    opened: await Promise.all(opened),
    earlier: all.filter(({fiscalYear, closedOn}) => fiscalYear < year && !closedOn),
  }
}
