import {ruleOutcomes, ruleSeverities} from '#core/rules'
import {toDisplayedOutcome} from '#core/rules/engine'
import {buildPager, type FormModel, formModel, pageHead, withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {canListExceptions} from './follow-up/exception-list.ts'
import {findingFromResultsHref} from './follow-up/finding.store.ts'
import type {FollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {exceptionsPath} from './follow-up/follow-up.ts'
import {noUnitFilterValue} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import {
  encodeResultCursor,
  followUpProgressFilterValues,
  getRuleIssuingAuthority,
  isCountLimited,
  maxCountedResults,
  practiceDepartureFilterValues,
  type ResultFilter,
  resultsPageSize,
  toFilterParams,
} from './result-list.ts'
import {buildResultItem, groupBreachesByRecord, type ResultViewContext} from './result-view.ts'

type ResultListPageData = {
  /** The page's rows, plus one extra row if there is a next page. */
  rows: ResultRow[]
  marks: FollowUpStatusLookup
  filter: ResultFilter
  /** The total number of rows. For a search, counting stops at `maxCountedResults` plus one. */
  counted: number
  onFirst: boolean
  unitName: string | null
}

export function resultsPage(
  reading: ResultViewContext,
  {rows, marks, filter, counted, onFirst, unitName}: ResultListPageData,
) {
  const {t} = reading
  const shown = rows.slice(0, resultsPageSize)
  const items = shown.map((row) => ({...buildResultItem(reading, row), ...marks(row)}))
  const last = shown.at(-1)
  const fields = toFilterParams(filter)
  const next =
    rows.length > resultsPageSize && last
      ? withQuery(compliancePaths.results, [...fields, ['after', encodeResultCursor(last)]])
      : null
  const total = isCountLimited(filter) && counted > maxCountedResults ? null : counted
  return {
    ...pageHead(t('compliance.result.list.title'), {label: t('compliance.title'), href: compliancePaths.overview}),
    sentence: buildSummary(reading, filter, total, unitName),
    search: {
      action: compliancePaths.results,
      q: filter.text ?? '',
      label: t('compliance.result.list.search'),
      placeholder: t('compliance.result.list.search'),
      keep: toFilterParams(filter, 'text').map(([name, value]) => ({name, value})),
    },
    filters: buildFilterForm(reading, filter),
    chips: buildFilterChips(reading, filter, unitName),
    clear: withQuery(compliancePaths.results, filter.text ? [['q', filter.text]] : []),
    items,
    records: groupBreachesByRecord(items),
    exceptions: canListExceptions(reading.ability) ? exceptionsPath : null,
    makeFinding: shown.some(({outcome}) => outcome === 'breached')
      ? findingFromResultsHref(reading.ability, fields)
      : null,
    next,
    total,
    pager: buildPager(onFirst ? null : withQuery(compliancePaths.results, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${compliancePaths.results}/export.xlsx`, fields), count: total} : null,
    empty: shown.length > 0 ? null : buildEmptyState(reading, fields.length > 0),
  }
}

/**
 * Returns the label for the selected outcome filter. The outcome `breached` covers both breaches of law and departures
 * from good practice. The label names both, unless the `missed` filter selects one of them.
 */
function outcomeText({outcome, missed}: ResultFilter, t: ResultViewContext['t']): string | null {
  if (outcome === 'breached' && missed === undefined) return t('compliance.result.list.breachedOrMissed')
  return outcome ? t(`outcome.${toDisplayedOutcome(outcome, missed === 'yes')}`) : null
}

function buildSummary(
  {catalogue, lang, t}: ResultViewContext,
  filter: ResultFilter,
  total: number | null,
  unitName: string | null,
) {
  const what = filter.excepted
    ? t('resultFollowUp.excepted')
    : (outcomeText(filter, t) ?? t('compliance.result.list.every'))
  const count =
    total === null
      ? t('compliance.result.list.moreThan', {count: maxCountedResults})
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

/** Labels the results that have no unit, or whose unit is not in the register. */
export const describeUnnamedUnit = (unitId: string, t: ResultViewContext['t']): string =>
  t(unitId === noUnitFilterValue ? 'statement.noUnit' : 'compliance.result.list.unknownUnit')

function buildFilterChips(reading: ResultViewContext, filter: ResultFilter, unitName: string | null) {
  const {catalogue, lang, t} = reading
  const labels: Partial<Record<keyof ResultFilter, string>> = {
    ...(filter.outcome ? {outcome: outcomeText(filter, t) ?? ''} : {}),
    ...(filter.missed ? {missed: t(`compliance.missed.${filter.missed}`)} : {}),
    ...(filter.progress ? {progress: t(`compliance.progress.${filter.progress}`)} : {}),
    ...(filter.excepted ? {excepted: t('resultFollowUp.excepted')} : {}),
    ...(filter.rule ? {rule: catalogue.rules.get(filter.rule)?.title[lang] ?? filter.rule} : {}),
    ...(filter.authority ? {authority: t(`compliance.authority.${filter.authority}`)} : {}),
    ...(filter.severity
      ? {severity: t('compliance.rule.severityOf', {severity: t(`rules.severity.${filter.severity}`)})}
      : {}),
    ...(filter.rounds ? {rounds: t('compliance.result.list.roundsOnce')} : {}),
    ...(filter.unit ? {unit: unitName ?? describeUnnamedUnit(filter.unit, t)} : {}),
    ...(filter.subject ? {subject: catalogue.subjects.get(filter.subject)?.label[lang] ?? filter.subject} : {}),
  }
  return Object.entries(labels).map(([key, label]) => ({
    label,
    href: withQuery(compliancePaths.results, toFilterParams(filter, key as keyof ResultFilter)),
  }))
}

/** Lists the options of the filters whose labels are not simply the messages of their values. */
export function listResultFilterOptions({catalogue, lang, t, judged}: ResultViewContext) {
  // A yearly duty's deadline borrows the label of another subject, so the title of its rule tells the two apart.
  const subjects = [...judged.values()].map(({subject: {name, label}, borrows, duty}) => {
    const title = duty && borrows && catalogue.rules.get(duty.rule)?.title[lang]
    return {value: name, label: title ? `${label[lang]} · ${title}` : label[lang]}
  })
  return {
    outcome: ruleOutcomes.map((value) => ({value, label: outcomeText({outcome: value}, t) ?? ''})),
    excepted: [{value: 'yes', label: t('resultFollowUp.excepted')}],
    rule: [...catalogue.rules.values()].map(({id, title}) => ({value: id, label: title[lang]})),
    subject: subjects,
  }
}

/** Builds the filter form. The search text, the unit and `rounds` are carried along as hidden fields. */
function buildFilterForm(reading: ResultViewContext, filter: ResultFilter) {
  const {catalogue, t} = reading
  const {outcome, excepted, rule, subject} = listResultFilterOptions(reading)
  const authorities = [...new Set([...catalogue.rules.values()].map(getRuleIssuingAuthority))]
  const select = (name: string, label: string, options: {value: string; label: string}[]) =>
    ({name, kind: 'select', label, options, optional: true, blank: 'list.all'}) as const
  const form: FormModel = formModel(
    {
      submission: null,
      fields: [
        select('outcome', 'compliance.outcome', outcome),
        select(
          'missed',
          'compliance.missed.label',
          practiceDepartureFilterValues.map((value) => ({value, label: t(`compliance.missed.${value}`)})),
        ),
        select(
          'progress',
          'compliance.progress.label',
          followUpProgressFilterValues.map((value) => ({value, label: t(`compliance.progress.${value}`)})),
        ),
        select('excepted', 'resultFollowUp.exception', excepted),
        select('rule', 'compliance.rule.one', rule),
        select(
          'authority',
          'compliance.source',
          authorities.map((value) => ({value, label: t(`compliance.authority.${value}`)})),
        ),
        select(
          'severity',
          'compliance.severity',
          ruleSeverities.map((value) => ({value, label: t(`rules.severity.${value}`)})),
        ),
        ...(subject.length > 1 ? [select('subject', 'compliance.subject', subject)] : []),
      ],
    },
    filter,
    [],
    t,
  )
  const carried = toFilterParams(filter).filter(([name]) => ['q', 'unit', 'rounds'].includes(name))
  return {
    action: compliancePaths.results,
    count: toFilterParams(filter, 'text').length,
    keep: carried.map(([name, value]) => ({name, value})),
    fields: form.list,
  }
}

const buildEmptyState = ({t}: ResultViewContext, narrowed: boolean) => ({
  why: t(narrowed ? 'compliance.result.list.noneFound' : 'compliance.result.list.noneYet'),
  todo: t(narrowed ? 'compliance.result.list.searchOtherwise' : 'compliance.result.list.whenChecked'),
  action: narrowed ? {label: t('list.clear'), href: compliancePaths.results} : null,
})
