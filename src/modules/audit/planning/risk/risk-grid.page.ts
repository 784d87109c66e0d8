import {can, type Translate} from '#core'
import {formatBaht} from '#thai'
import {buildPager, type FormState, formModel, type PageViewerContext, pageHead} from '#web'
import type {Agency} from '../../agencies.ts'
import type {RiskAssessmentTable, RiskOpinionTable} from '../../tables.ts'
import {type PlanningBasis, type RiskFactorKey, riskFactorKeys} from '../plan/planning-basis.ts'
import {riskBadge} from '../universe/auditable.page.ts'
import {auditablePath, universePath} from '../universe/auditable.ts'
import {formatAuditHistorySummary} from '../universe/track-record.ts'
import {buildFiscalYearTabs} from '../universe/universe.page.ts'
import {riskChangeBadge} from './risk-assessment.page.ts'
import {formatRiskScore, isRiskAssessmentConcluded, parseRiskScores, riskGridPath, riskPath} from './risk-assessment.ts'
import {
  filteredRiskGridPath,
  hashRiskOpinion,
  listDifferentlyScoredRiskFactors,
  type RiskGridFilter,
  riskGridViews,
} from './risk-grid.ts'
import type {RiskScoringContext} from './risk-grounds.store.ts'

type GridPageData = {
  assessment: RiskAssessmentTable
  years: number[]
  basis: PlanningBasis
  filter: RiskGridFilter
  rows: RiskScoringContext[]
  more: boolean
  countOf(view: RiskGridFilter['show']): number
  opinions: ReadonlyMap<string, RiskOpinionTable[]>
  agencies: ReadonlyMap<string, Agency>
  /** The user's account ID, or null if the user may not score. */
  scorer: string | null
}

export function riskGridPage(read: GridPageData, formState: FormState, {ability, t}: PageViewerContext) {
  const {assessment, basis, filter, rows, scorer} = read
  const {fiscalYear: year, things, assessed, frozenAt} = assessment
  const closed = frozenAt
    ? t('audit.risk.frozen')
    : isRiskAssessmentConcluded(assessment)
      ? t('audit.problem.concluded')
      : null
  // A rejected submission keeps its inputs and the entered values, even if the year has been closed meanwhile.
  const edits = scorer !== null && (!closed || formState.values !== null)
  const last = read.more ? (rows.at(-1)?.thing.id ?? null) : null
  const concludes =
    !closed && things > 0 && assessed === things && can(ability, 'conclude', 'RiskAssessment', assessment)
  return {
    ...pageHead(t('risk.grid.title'), {label: t('audit.risk.title'), href: `${riskPath}?year=${year}`}),
    lead: t('audit.risk.lead', {year, count: assessed, of: things}),
    year,
    years: buildFiscalYearTabs(riskGridPath, year, read.years),
    views: riskGridViews
      .filter((show) => show !== 'mine' || edits)
      .map((show) => ({
        label: t(`risk.grid.show.${show}`, {count: read.countOf(show)}),
        href: filteredRiskGridPath(year, {show, q: filter.q}),
        current: show === filter.show,
      })),
    search: {action: riskGridPath, q: filter.q, show: filter.show},
    closed: formState.refused ? t(formState.refused.key, formState.refused.values) : closed,
    conclude: concludes ? `${riskPath}/conclusion?year=${year}` : null,
    edits,
    scale: basis.scale,
    action: filteredRiskGridPath(year, filter),
    factors: basis.factors.map(({key, weight}) => ({
      short: t(`risk.factor.${key}`),
      label: t(`audit.factor.${key}`),
      help: t(`audit.factorHelp.${key}`),
      suggested: t(`risk.suggested.${key}`),
      weight,
    })),
    items: rows.map((row) => buildGridItem(row, read, edits ? formState : null, t)),
    errors: buildErrorSummary(rows, formState, t),
    last,
    pager: buildPager(
      filter.after === '' ? null : filteredRiskGridPath(year, {...filter, after: ''}),
      last && filteredRiskGridPath(year, {...filter, after: last}),
    ),
    empty: {
      why: things === 0 ? t('audit.universe.none', {year}) : t('risk.grid.noneFound'),
      todo: null,
      action: things === 0 ? {label: t('audit.universe.title'), href: `${universePath}?year=${year}`} : null,
    },
  }
}

/** Builds the error summary of a rejected grid, naming the auditable area and column of each error. */
function buildErrorSummary(rows: readonly RiskScoringContext[], {problems}: FormState, t: Translate) {
  const fields = problems.flatMap(({field}) => {
    const [id, key = ''] = field.split('.')
    const name = rows.find(({thing}) => thing.id === id)?.thing.name
    const column = key === 'was' ? '' : t(key === 'reason' ? 'audit.risk.reason' : `audit.factor.${key || 'title'}`)
    return name
      ? [{name: field, kind: 'text' as const, label: 'risk.grid.at', values: {name: `${name} ${column}`.trim()}}]
      : []
  })
  return {summary: formModel({fields, submission: null}, {}, problems, t).summary}
}

/**
 * Builds the grid rows of one auditable area. `formState` is null for a user who cannot score, and all auditors' scores
 * are then read-only.
 */
function buildGridItem(row: RiskScoringContext, read: GridPageData, formState: FormState | null, t: Translate) {
  const {thing, track, last, suggested} = row
  const opinions = read.opinions.get(thing.id) ?? []
  const own = formState ? opinions.find(({accountId}) => accountId === read.scorer) : undefined
  const differs = listDifferentlyScoredRiskFactors(opinions)
  const cells = (scores: Record<RiskFactorKey, number | null> | null, marked: readonly RiskFactorKey[] = []) =>
    riskFactorKeys.map((key) => ({text: formatScore(scores?.[key] ?? null), differs: marked.includes(key)}))
  const rowOf = (label: string, kind: string, risk: number | null, of: ReturnType<typeof cells>) => ({
    label,
    kind,
    cells: of,
    risk: risk === null ? '' : formatRiskScore(risk),
  })
  const rows = [
    ...opinions
      .filter((opinion) => opinion !== own)
      .sort((a, b) => (a.accountId < b.accountId ? -1 : 1))
      .map((opinion) =>
        rowOf(opinion.accountName, 'colleague', opinion.risk, cells(parseRiskScores(opinion), differs)),
      ),
    ...(last ? [rowOf(t('risk.grid.lastYear', {year: last.fiscalYear}), 'last', last.risk, cells(last.means))] : []),
    // Suggested scores appear only while editing, because they use today's records, which were not available when a
    // closed year was scored.
    ...(formState ? [rowOf(t('risk.grid.suggested'), 'suggested', null, cells(suggested))] : []),
  ]
  return {
    id: thing.id,
    href: auditablePath(thing.id),
    name: thing.name,
    agency: read.agencies.get(thing.agencyId)?.name ?? '',
    outside: thing.withinRemit === 1 ? null : t('audit.universe.outside'),
    budget: thing.budget === null ? null : t('audit.baht', {amount: formatBaht(thing.budget)}),
    track: formatAuditHistorySummary(track, t),
    risk: riskBadge(thing.risk, read.basis, t),
    notes: [
      ...(thing.carriedFromYear ? [t('risk.carried', {year: thing.carriedFromYear})] : []),
      ...[riskChangeBadge({risk: thing.risk, lastRisk: last?.risk ?? null}, t)?.label ?? []].flat(),
      ...(differs.length > 0 ? [t('risk.grid.differs', {count: differs.length})] : []),
    ].join(' · '),
    own: formState && buildOwnScoreInputs(row, own, formState, t),
    lines: rows,
    span: rows.length + 1,
  }
}

const formatScore = (score: number | null): string => (score === null ? '–' : String(Math.round(score * 10) / 10))

/**
 * Builds the inputs for the user's own risk scores. Each row carries a hash of the stored scores, to detect changes
 * made in another browser tab. A row that was rejected for such a change is shown with the new hash, so that submitting
 * it again overwrites the stored scores.
 */
function buildOwnScoreInputs(
  {thing, suggested}: RiskScoringContext,
  own: RiskOpinionTable | undefined,
  formState: FormState,
  t: Translate,
) {
  const stored: Record<string, unknown> = own
    ? {...parseRiskScores(own), reason: own.reason, was: hashRiskOpinion(own)}
    : {}
  const problems = formState.problems.filter(({field}) => field.startsWith(`${thing.id}.`))
  const field = (key: string) => {
    const name = `${thing.id}.${key}`
    const wrong = problems.some((problem) => problem.field === name)
    const typed = formState.values && !(wrong && key === 'was') ? formState.values[name] : stored[key]
    return {id: `f-${thing.id}-${key}`, name, value: String(typed ?? ''), wrong}
  }
  return {
    scores: riskFactorKeys.map((key) => ({...field(key), label: t(`audit.factor.${key}`), suggested: suggested[key]})),
    reason: field('reason'),
    was: field('was'),
    risk: own ? formatRiskScore(own.risk) : '',
    error: [...new Set(problems.map(({message}) => t(message.key, message.values)))].join(' '),
    unsaved:
      formState.values !== null &&
      [...riskFactorKeys, 'reason'].some((key) => field(key).value !== String(stored[key] ?? '')),
  }
}
