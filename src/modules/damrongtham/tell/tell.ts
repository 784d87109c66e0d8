// What the public page asks.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {cleanText} from '#thai'
import {type FieldDefinition, optionsOf, type State} from '#web'
import {choice, flag, optionalChoice, optionalText, requiredText} from '#web/fields'
import type {Lists} from '../lists.ts'
import {placeOf} from '../matter/matter.page.ts'
import {helpedAnswers, longest} from '../telling/telling.ts'

const kinds = ['person', 'secret', 'unnamed'] as const
const replyWays = ['page', 'phone', 'letter'] as const

const rowOf = (max: number) => optionalText(max).transform((text) => text && cleanText(text))

/** One list, so that it needs no script: each district, then its subdistricts. */
const placesIn = ({places}: Lists) =>
  places.flatMap(({district, subdistricts}) =>
    [null, ...subdistricts].map((subdistrict) => ({
      value: [district, subdistrict ?? []].flat().join(' '),
      district,
      subdistrict,
    })),
  )

export const tellInput = (lists: Lists) =>
  z.object({
    title: requiredText(200).transform(cleanText),
    what: requiredText(longest),
    place: optionalChoice(placesIn(lists).map(({value}) => value)).transform((chosen) =>
      placesIn(lists).find(({value}) => value === chosen),
    ),
    spot: rowOf(200),
    petitionerKind: choice(kinds),
    name: rowOf(200),
    phone: rowOf(60),
    address: rowOf(400),
    replyWay: optionalChoice(replyWays).transform((way) => way ?? 'page'),
    mayShare: flag(),
  })

export type TellInput = z.output<ReturnType<typeof tellInput>>

export const textInput = z.object({words: requiredText(longest)})
export const answerInput = z.object({helped: choice(helpedAnswers), comment: optionalText(longest)})

/** What was typed is never dropped or kept against what was chosen. */
export function petitionerProblems(body: State['body']): Problem[] {
  const has = (name: string) => cleanText(String(body[name] ?? '')) !== ''
  const isUnnamed = body.petitionerKind === 'unnamed'
  const shares = flag().safeParse(body.mayShare).data === true
  const isNamed = body.petitionerKind === 'person' || body.petitionerKind === 'secret'
  const wrong: [field: string, key: string, isSo: boolean][] = [
    ...['name', 'phone', 'address'].map((name): [string, string, boolean] => [name, 'unnamed', isUnnamed && has(name)]),
    ['name', 'name', isNamed && !has('name')],
    ['phone', 'phone', isNamed && body.replyWay === 'phone' && !has('phone')],
    ['address', 'address', isNamed && body.replyWay === 'letter' && !has('address')],
    ['replyWay', 'onlyPage', isUnnamed && (body.replyWay === 'phone' || body.replyWay === 'letter')],
    ['mayShare', 'share', shares && (isUnnamed || body.petitionerKind === 'secret')],
  ]
  return wrong.filter(([, , isSo]) => isSo).map(([field, key]) => ({field, message: {key: `tell.problem.${key}`}}))
}

export function tellFields(lists: Lists, t: Translate): FieldDefinition[] {
  const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}) => ({
    name,
    kind,
    label: `tell.field.${name}`,
    optional: true,
    ...more,
  })
  const places = placesIn(lists).map((place) => ({value: place.value, label: placeOf({...place, spot: null})}))
  const who = kinds.map((value) => ({value, label: t(`tell.kind.${value}`), help: t(`tell.kindHelp.${value}`)}))
  return [
    field('title', 'text', {max: 200, optional: false, autocomplete: 'off'}),
    field('what', 'textarea', {max: longest, optional: false, rows: 6, help: 'tell.whatHelp'}),
    field('place', 'select', {options: places}),
    field('spot', 'text', {max: 200, autocomplete: 'off'}),
    field('petitionerKind', 'radios', {options: who, optional: false}),
    field('name', 'text', {max: 200, autocomplete: 'off'}),
    field('phone', 'tel', {max: 60, autocomplete: 'off', width: 'medium'}),
    field('address', 'text', {max: 400, autocomplete: 'off'}),
    field('replyWay', 'radios', {options: optionsOf(replyWays, 'tell.way', t), optional: false}),
    field('mayShare', 'checkbox'),
  ]
}
