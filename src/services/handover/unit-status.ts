// The status of a unit's multi-year duties, as stated in handovers and annual reports.
import type {Deps, Reader, Translate} from '#core'
import type {Day} from '#thai'

export type UnitStatus = {title: string; text: string}

type UnitStatusQuery = {unitId: string; day: Day; t: Translate}

declare module '#core' {
  interface Module {
    /**
     * Describes the status of the unit's duties at the end of the given date. Checks no permission, so it returns only
     * dates and counts.
     */
    unitStatus?(deps: Deps, db: Reader, question: UnitStatusQuery): Promise<UnitStatus[]>
  }
}

export async function readUnitStatus(deps: Deps, db: Reader, question: UnitStatusQuery): Promise<UnitStatus[]> {
  const off = await deps.modulesOff(db)
  const used = deps.modules.filter(({name}) => !off.includes(name))
  return (await Array.fromAsync(used, (module) => module.unitStatus?.(deps, db, question) ?? [])).flat()
}
