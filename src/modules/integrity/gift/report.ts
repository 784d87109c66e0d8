// The form on which a gift is reported. It asks for all that the regulation wants (GF-03), and for nothing twice.
import {z} from 'zod'
import type {Reader, Translate} from '#core'
import type {Problem} from '#lib'
import {directoryOn} from '#modules/personnel'
import {type Day, formatBaht} from '#thai'
import {type FieldDefinition, type FormValues, fieldsIn, type Option, optionsOf} from '#web'
import {
  choice,
  optionalBaht,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  problemAt,
  readForm,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {dayProblems, type Sent, typedDay} from '../record-form.ts'
import {givers, type Item, itemKinds, itemsOf} from './gift.ts'
import type {GiftTable} from './tables.ts'

const places = [1, 2, 3, 4, 5]

export const agencyOptions = async (db: Reader): Promise<Option[]> =>
  [...(await directoryOn(db)).values()]
    .filter(({id, officeId, parentId}) => id === officeId && parentId !== null)
    .map(({id, label}) => ({value: id, label}))

const required = (field: string) => problemAt(field, 'form.required')

/** An item needs both its name and its value; the first is needed anyway. */
const itemProblems = (input: Record<string, unknown>): Problem[] =>
  places.flatMap((at) => {
    const both = [`what${at}`, `value${at}`]
    const empty = both.filter((name) => input[name] === null)
    return at === 1 || empty.length === 1 ? empty.map(required) : []
  })

const itemFields = Object.fromEntries(
  places.flatMap((at): [string, z.ZodType][] => [
    [`what${at}`, optionalText(240)],
    [`kind${at}`, optionalChoice(itemKinds)],
    [`value${at}`, optionalBaht()],
  ]),
)

/** @throws Refusal invalid, with all problems at once */
export async function readReport(db: Reader, body: Sent['body'], today: Day) {
  const fields = z.object({
    ...itemFields,
    giver: requiredText(240),
    giverIs: choice(givers),
    receivedOn: thaiDate(),
    occasion: requiredText(1000),
    giverAddress: optionalText(240),
    agencyId: optionalChoice((await agencyOptions(db)).map(({value}) => value)),
    receiver: optionalText(240),
    relation: optionalText(60),
    knownOn: optionalThaiDate(),
  })
  const schema = withCrossChecks(fields, (input) => {
    const {receiver, relation, knownOn, receivedOn} = input
    return [
      ...itemProblems(input),
      ...dayProblems('receivedOn', receivedOn, today),
      ...dayProblems('knownOn', knownOn, today, receivedOn),
      ...(receiver && relation === null ? [required('relation')] : []),
      ...(receiver === null && (relation || knownOn) ? [required('receiver')] : []),
    ]
  })
  const read = readForm(schema, body)
  const {giver, giverIs, receivedOn, occasion, giverAddress, agencyId, receiver, relation, knownOn} = read
  const typed: Record<string, unknown> = read
  const items = places
    .map((at) => ({what: typed[`what${at}`], kind: typed[`kind${at}`] ?? 'goods', value: typed[`value${at}`]}) as Item)
    .filter(({what}) => what !== null)
  return {
    ...{giver, giverIs, receivedOn, occasion, giverAddress, agencyId, receiver, relation, knownOn},
    items: JSON.stringify(items),
    amount: items.reduce((sum, {value}) => sum + value, 0),
  }
}

export const reportValues = (gift: GiftTable): FormValues => {
  const {giver, giverIs, occasion, giverAddress, agencyId, receiver, relation, receivedOn, knownOn} = gift
  const items = itemsOf(gift).flatMap(({what, kind, value}, at) => [
    [`what${at + 1}`, what],
    [`kind${at + 1}`, kind],
    [`value${at + 1}`, formatBaht(value)],
  ])
  return {
    ...{giver, giverIs, occasion, giverAddress, agencyId, receiver, relation},
    receivedOn: typedDay(receivedOn),
    knownOn: knownOn && typedDay(knownOn),
    ...Object.fromEntries(items),
  }
}

const field = fieldsIn('gift')
const optional = true

export const filesField = field('files', 'file', {optional, multiple: true})

/** `main` is what every report needs. The others are folded away until they are wanted. */
export function reportFields(agencies: Option[], t: Translate): Record<string, FieldDefinition[]> {
  const item = (at: number): FieldDefinition[] => {
    const words = (name: string) =>
      at === 1 ? {label: `gift.field.${name}`} : {label: `gift.further.${name}`, values: {at}, optional}
    return [
      {name: `what${at}`, kind: 'text', max: 240, ...words('what')},
      {name: `kind${at}`, kind: 'select', blank: null, options: optionsOf(itemKinds, 'gift.kind', t), ...words('kind')},
      {name: `value${at}`, kind: 'money', ...words('value')},
    ]
  }
  return {
    main: [
      ...item(1),
      field('giver', 'text', {max: 240, help: 'gift.help.giver'}),
      field('giverIs', 'radios', {options: optionsOf(givers, 'gift.giverIs', t), help: 'gift.help.giverIs'}),
      field('agencyId', 'select', {optional, options: agencies, help: 'gift.help.agencyId'}),
      field('receivedOn', 'date'),
      field('occasion', 'text', {max: 1000, suggestions: t('gift.occasions').split(', ')}),
    ],
    items: places.slice(1).flatMap(item),
    family: [
      field('receiver', 'text', {optional, max: 240}),
      field('relation', 'text', {optional, max: 60, suggestions: t('gift.relations').split(', ')}),
      field('knownOn', 'date', {optional, help: 'gift.help.knownOn'}),
    ],
    giver: [field('giverAddress', 'text', {optional, max: 240}), filesField],
  }
}
