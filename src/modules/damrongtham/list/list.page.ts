import {type Translate, translator} from '#core'
import type {ListFilter} from '#services/lists'
import {formatDay, type Lang} from '#thai'
import {toFiscalYearOptions} from '#web'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterNatures, matterNumber, matterPath, matterStateBadge, matterStates} from '../matter/matter.ts'
import type {CentreLists} from '../option-lists.ts'
import type {MatterListRow} from './list.store.ts'
import {matterFilterNames, noDistrictFilter} from './list.ts'

/** Summarises a matter for the centre's desk and for programs. A matter that was handed over to HR shows only its number, dates and state. */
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

export function buildMatterFilters(
  {places, topics, channels}: CentreLists,
  thisYear: number,
  t: Translate,
): ListFilter[] {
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
    label: `matter.field.${name === 'year' ? 'fiscalYear' : name}`,
    options: options[name],
  }))
}
