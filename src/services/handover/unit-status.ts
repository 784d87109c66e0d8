// Where a unit's duties of several years stand. Handovers and annual reports state this.
import type {Deps, Reader, Translate} from '#core'
import type {Day} from '#thai'

export type UnitStatus = {title: string; text: string}

type Question = {unitId: string; day: Day; t: Translate}

declare module '#core' {
  interface Module {
    /** Describes the unit at the end of the day. It checks no permission, so it gives only dates and counts. */
    unitStatus?(deps: Deps, db: Reader, question: Question): Promise<UnitStatus[]>
  }
}

export async function readUnitStatus(deps: Deps, db: Reader, question: Question): Promise<UnitStatus[]> {
  const off = await deps.modulesOff(db)
  const used = deps.modules.filter(({name}) => !off.includes(name))
  return (await Array.fromAsync(used, (module) => module.unitStatus?.(deps, db, question) ?? [])).flat()
}
