// The names of the office and of units on documents.
import type {Deps, Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {Names} from './signature.ts'

export async function officeNames(
  {modules, clock}: Pick<Deps, 'modules' | 'clock'>,
  db: Reader,
  unitId: string,
): Promise<Names> {
  const unit = (await unitRecord(modules)?.names?.(db, [unitId], 'th'))?.get(unitId) ?? ''
  const unitHead = await unitRecord(modules)?.headTitle?.(db, unitId, unit)
  return {office: await readSetting(db, 'office.name', clock.today()), unit, ...(unitHead && {unitHead})}
}

/** ส่วนราชการ: the unit whose letter it is, a group with the office it belongs to. */
export async function letterheadOf(
  {modules}: Pick<Deps, 'modules'>,
  db: Reader,
  unitId: string,
  on?: Day,
): Promise<string> {
  return (await unitRecord(modules)?.letterheads?.(db, [unitId], on))?.get(unitId) ?? ''
}

/** The office and unit names in a document's head. They are frozen together with the names in its text. */
export const headNames = async (deps: Pick<Deps, 'modules' | 'clock'>, db: Reader, unitId: string) => ({
  ...(await officeNames(deps, db, unitId)),
  letterhead: await letterheadOf(deps, db, unitId),
})

const unitRecord = (modules: Deps['modules']) =>
  modules.map((module) => module.records?.Unit).find((record) => record?.names)
