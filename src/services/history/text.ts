// Turns the trail into readable text. A field or value without a translation is hidden rather than shown raw.
import {type RecordKind, readMessageAreas, type Translate, translator} from '#core'
import {idPattern, once} from '#lib'
import {mediaTypeLabel} from '#lib/file-kinds'
import {formatBaht, formatDay, formatFiscalYear, formatInstant, formatYear, isDay, type Lang} from '#thai'

const listKeyPaths = (labels: unknown, before = ''): string[] =>
  typeof labels === 'object' && labels !== null
    ? Object.entries(labels).flatMap(([name, more]) => listKeyPaths(more, before ? `${before}.${name}` : name))
    : [before]

type TrailLabels = {field?: object; fieldOf?: object; value?: object}

/** All event types, fields and values that have a translation. */
const translatedKeys = once(() => {
  const areas = readMessageAreas('th')
  const {event, trail} = areas
  const {field, fieldOf, value} = (trail ?? {}) as TrailLabels
  const fields = new Set([
    ...listKeyPaths(field).map((path) => `field.${path}`),
    ...listKeyPaths(fieldOf).map((path) => `fieldOf.${path}`),
  ])
  return {areas, types: new Set(listKeyPaths(event)), fields, values: new Set(listKeyPaths(value))}
})

/**
 * Lists the event types that users can choose in the audit trail's filter. Events of record types marked as `personal`
 * are not offered.
 */
export function listFilterableEventTypes(kinds: Iterable<Pick<RecordKind, 'personal' | 'event'>>): string[] {
  const all = [...kinds]
  const personal = new Set(all.map((kind) => kind.personal))
  const types = [...translatedKeys().types]
  const described = types.filter((type) => type.split('.').length === 3 && !personal.has(type.split('.')[1]))
  const untranslated = all.flatMap(({event}) =>
    event && !types.some((type) => type.startsWith(`${event}.`)) ? [event] : [],
  )
  return [...described, ...untranslated.flatMap((event) => genericVerbs.map((verb) => `${event}.${verb}`))]
}

const accessVerbPattern =
  /[.-](viewed|revealed|downloaded|exported|printed|found-by-person|complainant-opened)$|(paper\.|answers-|file-)read$/

/** The event types that record someone viewing or copying data. */
export const accessEventTypes = once(() => [...translatedKeys().types].filter((type) => accessVerbPattern.test(type)))

/**
 * Event verbs that apply to any record type. Such events need no translation of their own: their description is built
 * from the verb and the record type's singular name (the message `one`).
 */
const genericVerbs = ['added', 'changed', 'removed']

/** Returns the translated description of an event type. */
export function describeEventType(type: string, t: Translate): string {
  if (translatedKeys().types.has(type)) return t(`event.${type}`)
  const [, noun = '', verb = ''] = type.split('.')
  const named = typeof (translatedKeys().areas[noun] as Tree | undefined)?.one === 'string'
  return named && [...genericVerbs, 'exported'].includes(verb)
    ? t(`trail.everyday.${verb}`, {what: t(`${noun}.one`)})
    : t('event.other')
}

/** Returns whether a field is stored encrypted: its name ends in `Sealed`, or it is the national ID. */
const isSealed = (field: string) => field.endsWith('Sealed') || field === 'nationalId'

const stripSealedSuffix = (field: string) => field.replace(/Sealed$/, '')

/**
 * Whether the translations of a record type contain the key `<group>.<name>`, such as `field.title` or `state.open`.
 */
function hasOwnLabel({messages: text}: KindMessages, group: string, name: unknown): boolean {
  const own = text === undefined ? undefined : (translatedKeys().areas[text] as Tree | undefined)?.[group]
  return typeof own === 'object' && typeof (own as Tree)[String(name)] === 'string'
}

type Tree = Record<string, unknown>
type KindMessages = Pick<RecordKind, 'messages'>

/**
 * Returns a field's label for the trail. Tries the trail label specific to the subject, then the label on the record's
 * pages, then the shared trail label.
 */
export function findTrailFieldLabel(
  subject: string,
  field: string,
  t: Translate,
  kind: KindMessages = {},
): string | null {
  const stem = stripSealedSuffix(field)
  if (translatedKeys().fields.has(`fieldOf.${subject}.${stem}`)) return t(`trail.fieldOf.${subject}.${stem}`)
  if (hasOwnLabel(kind, 'field', stem)) return t(`${kind.messages}.field.${stem}`)
  return translatedKeys().fields.has(`field.${stem}`) ? t(`trail.field.${stem}`) : null
}

const moneyFields =
  /(^|[a-z])(salary|amount|amountLimit|budget|ceiling|cost|returned|disbursed)$|^(base|calculated|raised|specialPay)$/i
/** Boolean fields, which the database stores as 1 and 0. */
const booleanFields = new Set([
  'closureVerified',
  'coversAllStandards',
  'assessorsConfirmed',
  'staysAuthor',
  'isListed',
  'awaitsSecond',
  'carried',
  'localExecutive',
  'isNoticeComplete',
  'withoutRiskAssessment',
  'electronic',
  'announcedBefore',
  'recallStated',
  'withSalary',
  'frozen',
  'secret',
  'delegationCited',
  'consent',
  'lowerLevel',
  'politicalOrElection',
])
const plainNumbers = /years?$/i
/** Fields that hold a year of document numbers or of the calendar. The other fields of years hold fiscal years. */
const calendarYearFields = new Set(['year', 'numberYear'])
/** Tells a year from a number of years, because a field named `years` can hold either. */
const minBuddhistYear = 2400
const instantForm = /^\d{4}-\d\d-\d\dT/

/** Fields that hold a unit's id although they are not named `unitId`. */
const unitFields = new Set(['agencyId', 'otherAgencyIds', 'parentId', 'reportsToId', 'mergedIntoId'])
const matterFields = new Set(['joinedToId', 'aboutId'])

/** Looks up a record's name by subject and id. Used to display fields that hold an id, such as `unitId`. */
export type RecordNameLookup = (subject: string, id: string) => string | null

export const getReferencedRecordType = (field: string): string | null => {
  if (unitFields.has(field)) return 'Unit'
  if (matterFields.has(field)) return 'Matter'
  return field.endsWith('Id') ? field.charAt(0).toUpperCase() + field.slice(1, -2) : null
}

/** Lists the records that an audit event's fields refer to, as pairs of record type and id. */
export function listReferencedIds(fields: Record<string, unknown>): [subject: string, id: string][] {
  return Object.entries(fields).flatMap(([field, value]): [string, string][] => {
    const subject = getReferencedRecordType(field)
    const ids = [value].flat().filter((each) => typeof each === 'string' && idPattern.test(each))
    return subject ? ids.map((id) => [subject, String(id)]) : []
  })
}

/**
 * Returns whether a value is empty. This includes the text `[]`, because some stored events hold an empty list as JSON.
 */
const isEmptyValue = (value: unknown): boolean =>
  Array.isArray(value) ? value.length === 0 : value === null || value === undefined || value === '' || value === '[]'

/**
 * Formats an event's field value for display. Returns undefined if the value cannot be shown as text, and null if it is
 * empty.
 */
export function formatAuditFieldValue(
  field: string,
  value: unknown,
  lang: Lang,
  names: RecordNameLookup,
  kind: KindMessages = {},
): string | null | undefined {
  const t = translator(lang)
  if (isEmptyValue(value)) return null
  if (hasOwnLabel(kind, field, value)) return t(`${kind.messages}.${field}.${value}`)
  if (isSealed(field)) return t('trail.sealed')
  if (Array.isArray(value)) return describeList(field, value, lang, names, kind)
  if (typeof value === 'boolean' || booleanFields.has(field)) return t(value ? 'layout.yes' : 'layout.no')
  if (typeof value === 'number') return describeNumber(field, value, lang)
  return typeof value === 'string' ? describeText(field, value, lang, names) : undefined
}

function describeList(
  field: string,
  values: unknown[],
  lang: Lang,
  names: RecordNameLookup,
  kind: KindMessages,
): string | undefined {
  const texts = values
    .map((value) => formatAuditFieldValue(field, value, lang, names, kind))
    .filter((each) => typeof each === 'string')
  return texts.length === values.length ? texts.join(', ') : undefined
}

function describeNumber(field: string, value: number, lang: Lang): string {
  if (moneyFields.test(field)) return `${formatBaht(value)} ${translator(lang)('form.moneyUnit')}`
  if (!plainNumbers.test(field)) return value.toLocaleString('en')
  if (value < minBuddhistYear) return String(value)
  return calendarYearFields.has(field) ? formatYear(value, lang, 'long') : formatFiscalYear(value, lang)
}

function describeText(field: string, value: string, lang: Lang, names: RecordNameLookup): string | undefined {
  if (isDay(value)) return formatDay(value, lang, 'long')
  if (instantForm.test(value) && !Number.isNaN(Date.parse(value))) return formatInstant(value, lang)
  if (idPattern.test(value)) return names(getReferencedRecordType(field) ?? '', value) ?? undefined
  if (plainNumbers.test(field) && /^\d{4}$/.test(value)) return describeNumber(field, Number(value), lang)
  if (field === 'mediaType') return mediaTypeLabel(value)
  const key = `${field}.${value}`
  return translatedKeys().values.has(key) ? translator(lang)(`trail.value.${key}`) : value
}
