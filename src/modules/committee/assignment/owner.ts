// Finds the unit or the official behind the name that a task was given to.
import type {Reader} from '#core'
import type {Problem} from '#lib'
import {directoryOn, officialsCalled, provinceOfUnit, unitsFor, unitVocabularies} from '#modules/personnel'
import {problemAt} from '#web/fields'
import type {Owner} from './assignment.ts'

/** The open units in the province of this one, without the province itself. */
export async function unitsAround(db: Reader, unitId: string) {
  const provinceId = await provinceOfUnit(db, unitId)
  const directory = await directoryOn(db)
  return [...directory.values()].filter(
    (unit) => unit.provinceId === provinceId && unit.id !== provinceId && unit.closedOn === null,
  )
}

/** `problems`: several officials have the name. Paper cannot be asked which was meant, so there it has no owner. */
type Found = {owner: Owner & {who: string}; problems: Problem[]}

export type FindOwner = (who: string) => Promise<Found>

/** Names are read as in tables, so abbreviations count. A name that is not known stays text, as for an outside body. */
export async function ownerFinder(db: Reader, unitId: string): Promise<FindOwner> {
  const provinceId = await provinceOfUnit(db, unitId)
  const units = [...(await directoryOn(db)).values()].filter((unit) => unit.provinceId === provinceId)
  const {unit} = unitVocabularies(unitsFor(units, (id) => id !== provinceId))
  return async (who) => {
    const nobody = {who, ownerUnitId: null, ownerOfficialId: null}
    const ownerUnitId = unit.read(who, null)
    if (typeof ownerUnitId === 'string') return {owner: {...nobody, ownerUnitId}, problems: []}
    const namesakes = (await officialsCalled(db, provinceId, [who])).get(who) ?? []
    const [official, other] = namesakes
    if (!official) return {owner: nobody, problems: []}
    if (!other) return {owner: {...nobody, who: official.name, ownerOfficialId: official.id}, problems: []}
    const posts = namesakes.map((each) => `${each.name} (${each.positionNumber ?? '-'})`).join(', ')
    return {owner: nobody, problems: [problemAt('who', 'agenda.problem.severalCalled', {name: who, posts})]}
  }
}

/** For the field `who`, which offers the units while it is typed. */
export const ownerWidget = async (db: Reader, unitId: string) => ({
  who: {suggestions: (await unitsAround(db, unitId)).map(({label}) => label)},
})
