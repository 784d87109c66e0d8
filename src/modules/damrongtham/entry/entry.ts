// The form with which the centre takes a matter: what is asked, and what follows where nothing was typed.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {addDays, arabicDigits, bangkokDay, cleanText, type Day, daysBetween} from '#thai'
import type {FieldDefinition} from '#web'
import {choice, flag, optionalChoice, optionalText, optionalThaiDate, problemAt, requiredText} from '#web/fields'
import type {Lists} from '../lists.ts'
import {placeOf} from '../matter/matter.page.ts'
import {mattersPath, natures, type PetitionerKind, petitionerKinds, type ReplyWay, replyWays} from '../matter/matter.ts'
import type {Identity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'

export const entryPath = `${mattersPath}/new`
export const alikePath = `${mattersPath}/alike`

type Place = Pick<MatterTable, 'district' | 'subdistrict'>

export const placeKey = ({district, subdistrict}: Place): string => [district, subdistrict].filter(Boolean).join(' ')

export function placeIn(key: string | null): Place {
  const [district = null, subdistrict = null] = key ? key.split(' ') : []
  return {district, subdistrict}
}

/** What can be chosen: the office's lists, and what a matter has already though it has left them since. */
export function choicesOf({channels, topics, importances, places}: Lists, matter?: MatterTable) {
  const and = (list: readonly string[], own?: string | null) => [...new Set([...list, ...(own ? [own] : [])])]
  const keys = places.flatMap(({district, subdistricts}) =>
    [...subdistricts, null].map((subdistrict) => placeKey({district, subdistrict})),
  )
  return {
    channel: and(channels, matter?.channel),
    topic: and(topics, matter?.topic),
    importance: and(importances, matter?.importance),
    place: and(keys, matter && placeKey(matter)),
  }
}
export type Choices = ReturnType<typeof choicesOf>

const longest = {title: 240, what: 16_000, spot: 240, name: 240, phone: 60, address: 500, email: 240}

export const matterInput = (choices: Choices) =>
  z.object({
    what: requiredText(longest.what),
    title: optionalText(longest.title),
    place: optionalChoice(choices.place),
    spot: optionalText(longest.spot),
    topic: optionalChoice(choices.topic),
    urgent: flag(),
    channel: choice(choices.channel),
    nature: choice(natures),
    importance: optionalChoice(choices.importance),
    receivedOn: optionalThaiDate(),
    about: optionalText(30),
  })
export type MatterInput = z.output<ReturnType<typeof matterInput>>

export const petitionerInput = z.object({
  name: optionalText(longest.name),
  phone: optionalText(longest.phone).refine((text) => !text || /\d{3}/.test(digitsIn(text)), 'desk.problem.phone'),
  address: optionalText(longest.address),
  email: optionalText(longest.email).refine((text) => !text || /^\S+@\S+$/.test(text), 'desk.problem.email'),
  petitionerKind: choice(petitionerKinds),
  replyWay: optionalChoice(replyWays),
  mayShare: flag(),
})

const digitsIn = (text: string) => arabicDigits(text).replace(/\D/g, '')

type Petitioner = Identity & {petitionerKind: PetitionerKind; replyWay: ReplyWay | null; mayShare: boolean}

/** What contradicts itself in what is known of him. A field that could not be read is undefined. */
export function petitionerProblems({petitionerKind, replyWay, mayShare, ...is}: Partial<Petitioner>): Problem[] {
  const when = (wrong: unknown, field: string, key: string) => (wrong ? [problemAt(field, `desk.problem.${key}`)] : [])
  return [
    ...when(petitionerKind === 'unnamed' && is.name, 'petitionerKind', 'named'),
    ...when(petitionerKind === 'secret' && mayShare, 'mayShare', 'secret'),
    ...when(replyWay === 'phone' && is.phone === null, 'phone', 'noPhone'),
    ...when(replyWay === 'letter' && is.address === null, 'address', 'noAddress'),
  ]
}

/** Who leaves nothing by which to know him is unnamed; who chooses no way is told by the best one he left. */
export function petitionerFrom({name, phone, address, email, petitionerKind, replyWay, mayShare}: Petitioner) {
  const isKnown = Boolean(name || phone || address || email)
  const columns: Pick<MatterTable, 'petitionerKind' | 'replyWay' | 'mayShare'> = {
    petitionerKind: !isKnown && petitionerKind === 'person' ? 'unnamed' : petitionerKind,
    replyWay: replyWay ?? (phone ? 'phone' : address ? 'letter' : 'page'),
    mayShare: Number(mayShare && isKnown),
  }
  return {identity: isKnown ? {name, phone, address, email} : null, columns}
}

const titleLength = 80

/** The first line of the text, cut between two words. */
function titleFrom(what: string): string {
  const line = what.split('\n', 1)[0] ?? ''
  if (line.length <= titleLength) return line
  const cut = new Intl.Segmenter('th', {granularity: 'word'}).segment(line).containing(titleLength)?.index
  return `${line.slice(0, cut || titleLength).trim()}…`
}

export function columnsFrom({what, title, place, spot, topic, urgent, channel, nature, importance}: MatterInput) {
  const told = {title: title ? cleanText(title) : titleFrom(what), what, spot, ...placeIn(place)}
  return {...told, topic, urgent: Number(urgent), channel, nature, importance}
}

/** The day of a matter that has waited on a phone. Only the difference of its clock is used, which may be set wrongly. */
export function takenOn({now, today}: {now: string; today: Day}, waitedSeconds: number): Day {
  const then = new Date(Date.parse(now) - waitedSeconds * 1000).toISOString()
  return addDays(today, -daysBetween(bangkokDay(then), bangkokDay(now)))
}

type More = Partial<FieldDefinition>
const field = (name: string, kind: FieldDefinition['kind'], more: More = {}): FieldDefinition => ({
  name,
  kind,
  label: `matter.field.${name}`,
  optional: true,
  ...(name in longest && {max: longest[name as keyof typeof longest]}),
  ...more,
})
const own = (name: string) => ({label: `desk.field.${name}`})
const helped = (name: string) => ({help: `desk.help.${name}`})
const plain = (words: readonly string[]) => words.map((value) => ({value, label: value}))
const worded = (name: string, values: readonly string[], t: Translate) =>
  values.map((value) => ({value, label: t(`matter.${name}.${value}`)}))
const always = {optional: false, blank: null}

export function matterFields(choices: Choices, t: Translate) {
  const places = choices.place.map((value) => ({value, label: placeOf({...placeIn(value), spot: null})}))
  return {
    what: field('what', 'textarea', {optional: false, rows: 5, ...helped('what')}),
    title: field('title', 'text', helped('title')),
    place: field('place', 'select', {...own('place'), options: places, blank: 'desk.unknown'}),
    topic: field('topic', 'select', {options: plain(choices.topic)}),
    urgent: field('urgent', 'checkbox'),
    spot: field('spot', 'text', helped('spot')),
    channel: field('channel', 'select', {options: plain(choices.channel), ...always}),
    nature: field('nature', 'select', {options: worded('nature', natures, t), ...always}),
    importance: field('importance', 'select', {options: plain(choices.importance)}),
    receivedOn: field('receivedOn', 'date', helped('receivedOn')),
    about: field('about', 'text', {...own('about'), ...helped('about'), width: 'medium', max: 30}),
  }
}

export const petitionerFields = (t: Translate) => ({
  name: field('name', 'text', {...own('name'), autocomplete: 'off'}),
  phone: field('phone', 'tel', {...own('phone'), width: 'medium', autocomplete: 'off'}),
  petitionerKind: field('petitionerKind', 'radios', {options: worded('petitionerKind', petitionerKinds, t), ...always}),
  mayShare: field('mayShare', 'checkbox'),
  address: field('address', 'text', {...own('address'), autocomplete: 'off'}),
  email: field('email', 'email', {...own('email'), autocomplete: 'off'}),
  replyWay: field('replyWay', 'select', {options: worded('replyWay', replyWays, t), blank: 'desk.bestWay'}),
})
