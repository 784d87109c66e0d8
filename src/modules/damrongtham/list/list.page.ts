import {type Translate, translator} from '#core'
import {formatDay, type Lang} from '#thai'
import {buildPager, type FieldDefinition, formModel, pageHead, toFiscalYearOptions} from '#web'
import type {CentreLists} from '../lists.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterNatures, matterNumber, matterPath, matterStateBadge, matterStates, mattersPath} from '../matter/matter.ts'
import type {MatterListRow} from './list.store.ts'
import {type MatterListQuery, matterFilterNames, matterListPath, matterPageSize, noDistrictFilter} from './list.ts'

/** Builds a row of the matter list. A matter that was handed over to HR shows only its number, dates and state. */
export function buildMatterListItem(row: MatterListRow, t: Translate) {
  const {id, state, receivedOn, toldOn} = row
  const known = {id, state, number: matterNumber(row), receivedOn, toldOn}
  if (state === 'handed-over') {
    const badge = matterStateBadge({state, outcome: null}, t)
    return {...known, href: matterPath(id), title: null, urgent: false, topic: null, place: null, badge}
  }
  const {title, topic} = row
  const place = formatMatterLocation({...row, spot: null}) || null
  return {
    ...known,
    href: matterPath(id),
    title,
    urgent: row.urgent === 1,
    topic,
    place,
    badge: matterStateBadge(row, t),
  }
}

/** Returns a function that summarises a matter in two lines for the partial `awaits`. */
export const createMatterSummariser = (lang: Lang) => (row: MatterListRow) => {
  const {id, href, number, title, place, badge} = buildMatterListItem(row, translator(lang))
  const note = [formatDay(row.receivedOn, lang, 'short'), place, badge.label].filter(Boolean).join(' · ')
  return {id, href, number, label: title ? `${number} ${title}` : number, note, tone: badge.tone}
}

const yearsOffered = 10

export function buildMatterFilterFields(
  {places, topics, channels}: CentreLists,
  thisYear: number,
  t: Translate,
): FieldDefinition[] {
  const plain = (values: readonly (string | number)[]) => values.map((word) => ({value: `${word}`, label: `${word}`}))
  const worded = (name: string, values: readonly string[]) =>
    values.map((value) => ({value, label: t(`matter.${name}.${value}`)}))
  const options = {
    state: [{value: 'open', label: t('desk.list.open')}, ...worded('state', matterStates)],
    year: toFiscalYearOptions(
      Array.from({length: yearsOffered}, (_, back) => thisYear - back),
      t,
    ),
    district: [...plain(places.map(({district}) => district)), {value: noDistrictFilter, label: t('desk.nowhere')}],
    topic: plain(topics),
    channel: plain(channels),
    nature: worded('nature', matterNatures),
    concern: [{value: 'unasked', label: t('matter.unasked')}],
  }
  return matterFilterNames.map((name) => ({
    name,
    kind: 'select',
    label: `matter.field.${name === 'year' ? 'fiscalYear' : name}`,
    options: options[name],
    blank: 'list.all',
  }))
}

type MattersPageData = {
  asked: MatterListQuery
  rows: MatterListRow[]
  person: string | null
  lists: CentreLists
  thisYear: number
}

export function mattersPage(
  {asked: {before, ...params}, rows, person, lists, thisYear}: MattersPageData,
  t: Translate,
) {
  const fields = buildMatterFilterFields(lists, thisYear, t)
  const used = fields.flatMap(({name, label, options = []}) => {
    const value = params[name as (typeof matterFilterNames)[number]]
    const word = options.find((option) => option.value === value)?.label ?? value
    return value ? [{name, value, label: `${t(label)}${t('layout.colon')}${word}`}] : []
  })
  const {q = ''} = params
  const items = rows.slice(0, person === null ? matterPageSize : undefined).map((row) => buildMatterListItem(row, t))
  const next = items.length < rows.length ? matterListPath({...params, before: items.at(-1)?.id}) : null
  const isNarrowed = q !== '' || used.length > 0 || person !== null
  const lead = person !== null ? 'ofPerson' : next || before ? 'some' : 'all'
  return {
    ...pageHead(t('matter.many')),
    lead: t(`desk.list.${lead}`, {count: items.length}),
    search: {action: mattersPath, q, label: t('desk.list.search'), placeholder: t('desk.list.search'), keep: used},
    person: {action: mattersPath, value: person ?? ''},
    filters: {
      action: mattersPath,
      count: used.length,
      keep: q ? [{name: 'q', value: q}] : [],
      fields: formModel({fields, submission: null}, params, [], t).list,
    },
    chips: used.map(({name, label}) => ({label, href: matterListPath({...params, [name]: undefined})})),
    clear: matterListPath({q}),
    items,
    next,
    pager: buildPager(before ? matterListPath(params) : null, next),
    empty: {
      why: t(isNarrowed ? 'desk.list.nothingFound' : 'desk.list.none'),
      todo: isNarrowed ? t(person === null ? 'desk.list.tryLess' : 'desk.list.tryExact') : null,
      action: isNarrowed ? {label: t('desk.list.showAll'), href: mattersPath} : null,
    },
  }
}
