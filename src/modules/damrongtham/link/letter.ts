// What the officer writes in a letter, and to whom it can go.
import {z} from 'zod'
import type {Deps, Reader} from '#core'
import type {Problem} from '#lib'
import {directoryOn} from '#modules/personnel'
import {officeNames, postOf} from '#services/approvals'
import type {Day} from '#thai'
import type {FieldDefinition} from '#web'
import {choice, flag, optionalText, requiredText} from '#web/fields'

export const soFars = ['not-yet', 'told', 'advised'] as const
export const maxTextLength = 20_000

export const bodyInput = {agencyId: optionalText(26), outside: optionalText(200)}

export const letterInput = z.object({
  ...bodyInput,
  addressee: optionalText(240),
  asked: flag(),
  title: requiredText(240),
  what: requiredText(maxTextLength),
  spot: optionalText(500),
  /** A part of a petitioner's name in the text means somebody else, or is an everyday word. */
  namesake: flag().optional(),
  soFar: choice(soFars),
  needed: optionalText(2000),
})
export type Letter = z.output<typeof letterInput>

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

export const bodyFields = (agencies: readonly Agency[], keyPrefix: string): FieldDefinition[] => [
  {
    name: 'agencyId',
    kind: 'select',
    label: `${keyPrefix}.agencyId`,
    options: agencies.map(({id, name}) => ({value: id, label: name})),
  },
  {name: 'outside', kind: 'text', label: 'link.form.outside', help: 'link.form.outsideHelp', max: 200, optional: true},
]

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
