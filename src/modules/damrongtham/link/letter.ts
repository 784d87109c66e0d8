// What the officer writes in a letter, and to whom it can go.

import type {Deps, Reader} from '#core'
import type {Problem} from '#lib'
import {directoryOn} from '#modules/personnel'
import {officeNames, postOf} from '#services/approvals'
import type {Day} from '#thai'
import type {Letter} from './link.fields.ts'

export const agencyKinds = ['provincial-office', 'agency', 'district-office']

export const agenciesOf = async (db: Reader, provinceId: string, today: Day) =>
  [...(await directoryOn(db)).values()].filter(
    (unit) =>
      unit.provinceId === provinceId &&
      agencyKinds.includes(unit.kind) &&
      (unit.closedOn === null || unit.closedOn > today),
  )
type Agency = Awaited<ReturnType<typeof agenciesOf>>[number]

/** To whom a letter to an agency is addressed. */
export async function headOf(deps: Deps, db: Reader, agencyId: string): Promise<string> {
  const names = await officeNames(deps, db, agencyId)
  const district = /^ที่(?:ทำการปกครอง|ว่าการ)(อำเภอ.+)$/.exec(names.unit)?.[1]
  return district ? `นาย${district}` : postOf('unit-head', names)
}

/** The chosen agency, or the body that was named; a name that stands in the register is that agency. */
export function bodyOf(agencies: readonly Agency[], {agencyId, outside}: Pick<Letter, 'agencyId' | 'outside'>) {
  const agency = agencies.find(({id, name}) => (agencyId === null ? name === outside : id === agencyId))
  const problem = (field: string, key: string): Problem[] => [{field, message: {key}}]
  const problems = [
    ...(agencyId !== null && !agency ? problem('agencyId', 'link.problem.agencyGone') : []),
    ...(agencyId !== null && outside !== null ? problem('outside', 'link.problem.both') : []),
  ]
  const agencyName = agency?.name ?? outside
  return {agency, body: agencyName === null ? null : {agencyId: agency?.id ?? null, agencyName}, problems}
}

/** Each line of the setting is one kind of body: words that stand in such names, with commas between them. */
export const isExempt = (kinds: readonly string[], name: string): boolean =>
  kinds.flatMap((line) => line.split(',')).some((word) => word.trim() !== '' && name.includes(word.trim()))
