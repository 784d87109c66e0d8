import {outcomes, severities} from '#core/rules'
import {outcomeName} from '#core/rules/engine'
import {type FormModel, formModel, pageHead, pagerOf, withQuery} from '#web'
import {paths} from './addresses.ts'
import {overseesExceptions} from './follow-up/exception-list.ts'
import {findingHref} from './follow-up/finding.store.ts'
import type {Marks} from './follow-up/follow-up.store.ts'
import {exceptionsPath} from './follow-up/follow-up.ts'
import {byRecord, type Reading, resultItem} from './reading.ts'
import type {ResultRow} from './result-list.store.ts'
import {
  authorityOf,
  cursorOf,
  type Filter,
  fieldsOf,
  missedAnswers,
  mostCounted,
  pageSize,
  progressAnswers,
} from './result-list.ts'

type ResultListPageData = {
  /** The page's rows, plus one extra row if there is a next page. */
  rows: ResultRow[]
  marks: Marks
  filter: Filter
  /** The total number of rows. For a search, counting stops at `maxCountedResults` plus one. */
  counted: number
  onFirst: boolean
  unitName: string | null
}

export function resultsPage(reading: Reading, {rows, marks, filter, counted, onFirst, unitName}: ResultListPageData) {
  const {t} = reading
  const shown = rows.slice(0, pageSize)
  const items = shown.map((row) => ({...resultItem(reading, row), ...marks(row)}))
  const last = shown.at(-1)
  const fields = fieldsOf(filter)
  const next = rows.length > pageSize && last ? withQuery(paths.results, [...fields, ['after', cursorOf(last)]]) : null
  const total = (filter.text || filter.excepted || filter.progress) && counted > mostCounted ? null : counted
  return {
    ...pageHead(t('compliance.result.list.title'), {label: t('compliance.title'), href: paths.overview}),
    sentence: sentenceOf(reading, filter, total, unitName),
    search: {
      action: paths.results,
      q: filter.text ?? '',
      label: t('compliance.result.list.search'),
      placeholder: t('compliance.result.list.search'),
      keep: fieldsOf(filter, 'text').map(([name, value]) => ({name, value})),
    },
    filters: filtersOf(reading, filter),
    chips: chipsOf(reading, filter, unitName),
    clear: withQuery(paths.results, filter.text ? [['q', filter.text]] : []),
    items,
    records: byRecord(items),
    exceptions: overseesExceptions(reading.ability) ? exceptionsPath : null,
    makeFinding: shown.some(({outcome}) => outcome === 'breached') ? findingHref(reading.ability, fields) : null,
    next,
    total,
    pager: pagerOf(onFirst ? null : withQuery(paths.results, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${paths.results}/export.xlsx`, fields), count: total} : null,
    empty: shown.length > 0 ? null : emptyOf(reading, fields.length > 0),
  }
}

/**
 * Returns the label of the outcome filter. `breached` without a `missed` filter matches both breaches and missed
 * practices, so its label names both.
 */
function outcomeText({outcome, missed}: Filter, t: Reading['t']): string | null {
  if (outcome === 'breached' && missed === undefined) return t('compliance.result.list.breachedOrMissed')
  return outcome ? t(`outcome.${outcomeName(outcome, missed === 'yes')}`) : null
}

function sentenceOf({catalogue, lang, t}: Reading, filter: Filter, total: number | null, unitName: string | null) {
  const what = filter.excepted
    ? t('resultFollowUp.excepted')
    : (outcomeText(filter, t) ?? t('compliance.result.list.every'))
  const count =
    total === null
      ? t('compliance.result.list.moreThan', {count: mostCounted})
      : t('compliance.result.list.count', {count: total})
  const of = [
    ...(filter.rule
      ? [t('compliance.result.list.ofRule', {rule: catalogue.rules.get(filter.rule)?.title[lang] ?? ''})]
      : []),
    ...(filter.authority
      ? [t('compliance.result.list.ofAuthority', {authority: t(`compliance.authority.${filter.authority}`)})]
      : []),
    ...(filter.severity
      ? [t('compliance.result.list.ofSeverity', {severity: t(`rules.severity.${filter.severity}`)})]
      : []),
  ].join(' ')
  const where = unitName ? t('compliance.result.list.inUnit', {unit: unitName}) : ''
  return t('compliance.result.list.sentence', {what, count, of, where}).replace(/\s+/g, ' ').trim()
}

function chipsOf(reading: Reading, filter: Filter, unitName: string | null) {
  const {catalogue, lang, t} = reading
  const labels: Partial<Record<keyof Filter, string>> = {
    ...(filter.outcome ? {outcome: outcomeText(filter, t) ?? ''} : {}),
    ...(filter.missed ? {missed: t(`compliance.missed.${filter.missed}`)} : {}),
    ...(filter.progress ? {progress: t(`compliance.progress.${filter.progress}`)} : {}),
    ...(filter.excepted ? {excepted: t('resultFollowUp.excepted')} : {}),
    ...(filter.rule ? {rule: catalogue.rules.get(filter.rule)?.title[lang] ?? filter.rule} : {}),
    ...(filter.authority ? {authority: t(`compliance.authority.${filter.authority}`)} : {}),
    ...(filter.severity
      ? {severity: t('compliance.rule.severityOf', {severity: t(`rules.severity.${filter.severity}`)})}
      : {}),
    ...(filter.unit ? {unit: unitName ?? t('compliance.result.list.unknownUnit')} : {}),
    ...(filter.subject ? {subject: catalogue.subjects.get(filter.subject)?.label[lang] ?? filter.subject} : {}),
  }
  return Object.entries(labels).map(([key, label]) => ({
    label,
    href: withQuery(paths.results, fieldsOf(filter, key as keyof Filter)),
  }))
}

/** Builds the filter form. The search text and the unit are carried along as hidden fields. */
function filtersOf({catalogue, lang, t, judged}: Reading, filter: Filter) {
  const rules = [...catalogue.rules.values()].map(({id, title}) => ({value: id, label: title[lang]}))
  const authorities = [...new Set([...catalogue.rules.values()].map(authorityOf))]
  const subjects = [...judged.values()].map(({subject: {name, label}}) => ({value: name, label: label[lang]}))
  const select = (name: string, label: string, options: {value: string; label: string}[]) =>
    ({name, kind: 'select', label, options, optional: true, blank: 'list.all'}) as const
  const form: FormModel = formModel(
    {
      submission: null,
      fields: [
        select(
          'outcome',
          'compliance.outcome',
          outcomes.map((value) => ({value, label: outcomeText({outcome: value}, t) ?? ''})),
        ),
        select(
          'missed',
          'compliance.missed.label',
          missedAnswers.map((value) => ({value, label: t(`compliance.missed.${value}`)})),
        ),
        select(
          'progress',
          'compliance.progress.label',
          progressAnswers.map((value) => ({value, label: t(`compliance.progress.${value}`)})),
        ),
        select('excepted', 'resultFollowUp.exception', [{value: 'yes', label: t('resultFollowUp.excepted')}]),
        select('rule', 'compliance.rule.one', rules),
        select(
          'authority',
          'compliance.source',
          authorities.map((value) => ({value, label: t(`compliance.authority.${value}`)})),
        ),
        select(
          'severity',
          'compliance.severity',
          severities.map((value) => ({value, label: t(`rules.severity.${value}`)})),
        ),
        ...(subjects.length > 1 ? [select('subject', 'compliance.subject', subjects)] : []),
      ],
    },
    filter,
    [],
    t,
  )
  const carried = fieldsOf(filter).filter(([name]) => name === 'q' || name === 'unit')
  return {
    action: paths.results,
    count: fieldsOf(filter, 'text').length,
    keep: carried.map(([name, value]) => ({name, value})),
    fields: form.list,
  }
}

const emptyOf = ({t}: Reading, narrowed: boolean) => ({
  why: t(narrowed ? 'compliance.result.list.noneFound' : 'compliance.result.list.noneYet'),
  todo: t(narrowed ? 'compliance.result.list.searchOtherwise' : 'compliance.result.list.whenChecked'),
  action: narrowed ? {label: t('list.clear'), href: paths.results} : null,
})
