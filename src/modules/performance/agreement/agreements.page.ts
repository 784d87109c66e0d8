import {canSome} from '#core'
import {fiscalYearOf} from '#thai'
import {buildPager, formModel, type PageViewerContext, type PageViewerContextWithActor, pageHead, withQuery} from '#web'
import {listAgreementScoreNotes} from '../dashboard/indicator-row.ts'
import type {ScoredAgreement} from '../dashboard/scoring.ts'
import {buildAgreementYearTabs} from '../dashboard/year-context.ts'
import {formatScore} from '../decimal.ts'
import {agreementFrameworks, frameworkName} from '../framework/framework.ts'
import {formatOutdatedReportWarning} from '../report/outdated.ts'
import {formatIndicatorWeightNotDue} from '../report/report.ts'
import type {AgreementState} from '../tables.ts'
import type {AgreementFilter, AgreementWithUnitName} from './agreement.store.ts'
import {agreementPath, agreementRenewalPath, agreementStatusBadge, agreementsPath} from './agreement.ts'

export const agreementFilterStates = [
  'draft',
  'proposed',
  'half-signed',
  'signed',
  'cancelled',
] as const satisfies AgreementState[]

/** Builds the URL of the agreement list with these filters. */
const buildListUrl = ({fiscalYear, framework, state, text}: AgreementFilter, after = ''): string =>
  withQuery(agreementsPath, {year: fiscalYear, framework, state, q: text, after})

type AgreementsPageData = {
  rows: readonly AgreementWithUnitName[]
  scored: readonly ScoredAgreement[]
  years: readonly number[]
  filter: AgreementFilter
  after: string | null
  more: boolean
  total: number
}

/** Builds the model of the agreement list page, `/agreements`. */
export function agreementsPage(
  {rows, scored, years, filter, after, more, total}: AgreementsPageData,
  reader: PageViewerContextWithActor,
) {
  const {ability, lang, t} = reader
  const {fiscalYear, framework, state, text} = filter
  const next = more ? buildListUrl(filter, rows.at(-1)?.id) : null
  const add = canSome(ability, 'draft', 'Agreement') ? `${agreementsPath}/new?year=${fiscalYear}` : null
  const isNarrowed = framework !== null || state !== null || text !== ''
  const scoreCell = (found: ScoredAgreement | undefined) => ({
    score: formatOptionalScore(found?.score),
    period: formatReportingPeriod(found?.scorePeriod ?? undefined, t),
    notDue: formatIndicatorWeightNotDue(found?.notDue ?? 0, t),
    outdated: found?.outdated ? formatOutdatedReportWarning(found.outdated, t) : null,
    scoreNotes: found ? listAgreementScoreNotes(found, t) : [],
  })
  const hiddenFields = (names: Record<string, string>) =>
    Object.entries({year: String(fiscalYear), ...names}).flatMap(([name, value]) => (value ? [{name, value}] : []))
  return {
    ...pageHead(t('agreement.many')),
    lead: t('agreement.list.lead', {count: total, year: fiscalYear}),
    add,
    renewal:
      add &&
      (fiscalYear === fiscalYearOf(reader.today) + 1
        ? `${agreementRenewalPath}?year=${fiscalYear}`
        : agreementRenewalPath),
    ...buildAgreementYearTabs('agreements', {...reader, year: fiscalYear}),
    years: years.map((year) => ({
      label: String(year),
      href: buildListUrl({...filter, fiscalYear: year}),
      current: year === fiscalYear,
    })),
    search: {
      action: agreementsPath,
      q: text,
      label: t('agreement.list.search'),
      placeholder: t('agreement.list.search'),
      keep: hiddenFields({framework: framework ?? '', state: state ?? ''}),
    },
    filters: {
      action: agreementsPath,
      count: [framework, state].filter(Boolean).length,
      keep: hiddenFields({q: text}),
      fields: filterFields(filter, reader),
    },
    chips: [
      ...(framework ? [{label: frameworkName(framework, lang), href: buildListUrl({...filter, framework: null})}] : []),
      ...(state ? [{label: t(`agreement.state.${state}`), href: buildListUrl({...filter, state: null})}] : []),
    ],
    clear: buildListUrl({fiscalYear, framework: null, state: null, text: ''}),
    items: rows.map((row) => ({
      id: row.id,
      href: agreementPath(row.id),
      name: row.officialId === null ? row.unitName : row.makerName,
      under: row.officialId === null ? null : row.unitName,
      framework: frameworkName(row.framework, lang),
      signedOn: row.signedOn,
      ...scoreCell(scored.find(({agreement}) => agreement.id === row.id)),
      badge: agreementStatusBadge(row.state, t),
    })),
    next,
    total,
    pager: buildPager(after === null ? null : buildListUrl(filter), next),
    empty: {
      why: t(isNarrowed ? 'agreement.list.noneFound' : 'agreement.list.none', {year: fiscalYear}),
      todo: add && !isNarrowed ? t('agreement.list.noneTodo') : null,
      action: null,
    },
  }
}

export const formatOptionalScore = (score: number | null | undefined): string | null =>
  score === null || score === undefined ? null : formatScore(score)

export const formatReportingPeriod = (months: number | undefined, t: PageViewerContext['t']): string | null =>
  months === undefined ? null : t('agreement.months', {months})

const filterFields = ({framework, state}: AgreementFilter, {lang, t}: PageViewerContext) => {
  const one = {kind: 'select', blank: 'list.all', optional: true} as const
  const ofFramework = agreementFrameworks.map(({framework: value}) => ({value, label: frameworkName(value, lang)}))
  const ofState = agreementFilterStates.map((value) => ({value, label: t(`agreement.state.${value}`)}))
  const fields = [
    {...one, name: 'framework', label: 'agreement.field.framework', options: ofFramework},
    {...one, name: 'state', label: 'agreement.field.state', options: ofState},
  ]
  return formModel({fields, submission: null}, {framework, state}, [], t).list
}
