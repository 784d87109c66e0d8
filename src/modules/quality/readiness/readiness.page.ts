import type {Translate} from '#core'
import type {Day, Lang} from '#thai'
import type {PageViewerContext} from '#web'
import {assessmentPath, assessmentsPath} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {calculateAssessmentResult} from '../assessment/practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from '../assessment/tables.ts'
import {getManuallyEnteredVerdict} from '../assessment/verdict.ts'
import {qualityPath, qualityTabs} from '../quality-tabs.ts'
import {listStandardsEditions, requireStandardsEdition, type Standard, standardPath} from '../standard/standard.ts'
import {type ReadinessParams, readinessLookbackYearOptions, readinessPath} from './params.ts'
import {
  mapStandardToBaseEditionCodes,
  meanReadinessPercent,
  type ReadinessByStandard,
  type ScoredConformanceCheck,
  type StandardReadiness,
  standardReadinessPercent,
} from './readiness.ts'

type ReadinessPageData = {
  asked: ReadinessParams
  readiness: ReadinessByStandard
  before: {day: Day; readiness: ReadinessByStandard}
}

/** Whole percents, rounded down, so that 99.9 does not appear as 100. */
export const formatReadinessPercent = (percent: number | null, t: Translate): string =>
  percent === null ? '–' : t('readiness.percent', {percent: Math.floor(percent)})

const barWidth = (percent: number | null): string => String(Math.floor(percent ?? 0))

/** Builds the readiness page `/audit/quality`. */
export function readinessPage(
  {asked: params, readiness, before}: ReadinessPageData,
  {ability, lang, t, today}: PageViewerContext,
) {
  const {edition, day, years} = params
  const {standards} = edition
  const of = (some: readonly Standard[]) =>
    buildPercentBar(meanReadinessPercent(readiness, [...some]), meanReadinessPercent(before.readiness, [...some]), t)
  const rows = standards.map((standard) =>
    buildStandardRow(standard, {asked: params, readiness, before, today, lang, t}),
  )
  const all = of(standards)
  const count = (holds: (row: (typeof rows)[number]) => boolean) => String(rows.filter(holds).length)
  const since = t('readiness.since', {day: before.day})
  return {
    title: t('quality.nav'),
    lead: t(years === 1 ? 'readiness.leadYear' : 'readiness.lead', {day, years}),
    ...qualityTabs('readiness', ability, t),
    day: {
      typed: params.typed,
      problem: params.problem && t(params.problem.key, params.problem.values),
      action: qualityPath,
      keep: hiddenFields(params),
      past: day === today ? null : {on: day, back: readinessPath(qualityPath, {...params, day: today}, today)},
    },
    periods: readinessLookbackYearOptions.map((choice) => ({
      label: choice === 1 ? t('readiness.oneYear') : t('readiness.years', {years: choice}),
      href: readinessPath(qualityPath, params, today, {years: choice}),
      current: choice === years,
    })),
    arranged: listStandardsEditions()
      .filter(({from, to}) => from <= day && (to === null || day <= to))
      .map((other) => ({
        label: other.name[lang],
        href: readinessPath(qualityPath, params, today, {edition: other.edition}),
        current: other === edition,
      })),
    tiles: [
      {label: t('readiness.tile.all'), value: all.text, note: `${all.change.label} ${since}`, href: null, tone: 'info'},
      {
        label: t('readiness.tile.whole'),
        value: count(({percent}) => percent === 100),
        note: t('readiness.tile.wholeNote', {count: rows.length}),
        href: null,
        tone: 'good',
      },
      {
        label: t('readiness.tile.partly'),
        value: count(({percent, asks}) => percent !== null && percent < 100 && !asks),
        note: null,
        href: null,
        tone: 'attention',
      },
      {label: t('readiness.tile.asks'), value: count(({asks}) => asks), note: null, href: null, tone: 'neutral'},
    ],
    since,
    groups: edition.groups.map((group) => {
      const own = standards.filter((standard) => standard.group === group.code)
      return {
        code: group.code,
        name: group[lang],
        ...of(own),
        standards: rows.filter((row) => row.group === group.code),
      }
    }),
  }
}

const hiddenFields = ({years, edition}: ReadinessParams) => [
  {name: 'years', value: String(years)},
  {name: 'edition', value: edition.edition},
]

/**
 * Builds the view model of a readiness percentage: its text, the width of its bar, and its rise or fall from the
 * percentage `earlier`.
 */
function buildPercentBar(percent: number | null, earlier: number | null, t: Translate) {
  const points = Math.floor(percent ?? 0) - Math.floor(earlier ?? 0)
  const direction = percent === null || earlier === null || points === 0 ? 'same' : points > 0 ? 'up' : 'down'
  return {
    percent,
    text: formatReadinessPercent(percent, t),
    width: barWidth(percent),
    change: {
      label: t(`readiness.${direction}`, {points: Math.abs(points)}),
      way: direction,
      changed: direction !== 'same',
    },
  }
}

type RowContext = ReadinessPageData & {today: Day; lang: Lang; t: Translate}

function buildStandardRow(standard: Standard, {asked: params, readiness, before, today, lang, t}: RowContext) {
  const behind = listEquivalentStandardsReadiness(readiness, standard)
  const asks = behind.length > 0 && behind.every((each) => each.asks)
  const percent = standardReadinessPercent(readiness, standard)
  const lacking = listUnmetChecks(behind, t)
  return {
    code: standard.code,
    group: standard.group,
    name: standard[lang],
    href: readinessPath(standardPath(standard.code), params, today),
    ...buildPercentBar(percent, standardReadinessPercent(before.readiness, standard), t),
    asks,
    lacking: percent === null ? t('readiness.nothingYet') : (lacking[0] ?? null),
    others: lacking.length > 1 ? t('readiness.others', {count: lacking.length - 1}) : null,
  }
}

export const listEquivalentStandardsReadiness = (
  readiness: ReadinessByStandard,
  standard: Standard,
): StandardReadiness[] => mapStandardToBaseEditionCodes(standard).flatMap((code) => readiness.get(code) ?? [])

/** Lists the labels of the checks that are not fully met and of the evidence that is still required. */
function listUnmetChecks(behind: readonly StandardReadiness[], t: Translate): string[] {
  const collected = behind.flatMap(({seen}) => seen.filter(({percent}) => percent !== null && percent < 100))
  const names = new Set(collected.map(({collector}) => t(`readiness.collector.${collector}`)))
  const questions = behind.filter(({asks}) => asks).map(({code}) => requiredEvidenceText(code, t))
  return [...names, ...questions]
}

export const requiredEvidenceText = (code: string, t: Translate): string =>
  t(`readiness.asks.${code.replace('.', '-')}`)

type ToDoParams = {asked: ReadinessParams; readiness: ReadinessByStandard; today: Day}
type ToDoItem = {label: string; href: string; tone: string; lacks: string | null; standards: Set<string>}

/**
 * Lists what would improve the unit's readiness. Each item appears once, and items that affect the most standards come
 * first.
 */
export function listReadinessToDos(
  standards: readonly Standard[],
  {asked: params, readiness, today}: ToDoParams,
  t: Translate,
) {
  const items = new Map<string, ToDoItem>()
  const add = (key: string, standard: string, item: () => Omit<ToDoItem, 'standards'>) => {
    const known = items.get(key) ?? {...item(), standards: new Set<string>()}
    items.set(key, known)
    known.standards.add(standard)
  }
  for (const standard of standards)
    for (const {code, seen, asks} of listEquivalentStandardsReadiness(readiness, standard)) {
      // Links use the standard codes of the edition that the user chose, not those of `conformanceChecksStandardsEdition`.
      const href = readinessPath(standardPath(standard.code), params, today)
      if (asks)
        add(code, standard.code, () => ({label: requiredEvidenceText(code, t), href, tone: 'neutral', lacks: null}))
      for (const each of seen.filter(({percent}) => percent !== null && percent < 100))
        add(each.collector, standard.code, () => ({
          label: t(`readiness.collector.${each.collector}`),
          href,
          tone: 'attention',
          lacks: describeShortfall(each, t),
        }))
    }
  return [...items.values()]
    .sort((one, other) => other.standards.size - one.standards.size)
    .map(({standards: asking, lacks, ...item}) => {
      const concerns = t('readiness.concerns', {count: asking.size})
      return {...item, note: lacks ? `${lacks} · ${concerns}` : concerns}
    })
}

const describeShortfall = ({sight: {shows, against}}: ScoredConformanceCheck, t: Translate): string =>
  against.length === 0
    ? t('readiness.missing')
    : t('readiness.lacks', {count: against.length, of: shows.length + against.length})

/** How many of the largest differences between readiness and the self-assessment are listed. */
const maxGaps = 3

/**
 * Compares readiness with `self`, the last self-assessment concluded by the date shown. The percentages differ because
 * readiness counts evidence, while a self-assessment is a judgement.
 */
export function compareWithSelfAssessment(
  {asked: params, readiness}: ReadinessPageData,
  self: QualityAssessmentTable | undefined,
  scores: readonly PracticeScoreTable[],
  {lang, t, today}: PageViewerContext,
) {
  const ready = formatReadinessPercent(meanReadinessPercent(readiness, params.edition.standards), t)
  if (!self)
    return {ready, result: t('readiness.self.none'), href: assessmentsPath, name: t('assessment.many'), gaps: []}
  const by = requireStandardsEdition(self.edition)
  const formatScore = (percent: number) => t('readiness.percent', {percent: percent.toFixed(1)})
  const byStandard = Map.groupBy(scores, ({standard}) => standard)
  const gaps = by.standards.flatMap((standard) => {
    const scored = calculateAssessmentResult(byStandard.get(standard.code) ?? [], by.scale)?.percent ?? null
    const shown = standardReadinessPercent(readiness, standard)
    if (scored === null || shown === null || Math.floor(scored) === Math.floor(shown)) return []
    const [lacking = t('readiness.evidence.title')] = listUnmetChecks(
      listEquivalentStandardsReadiness(readiness, standard),
      t,
    )
    return {
      label: `${standard.code} ${standard[lang]}`,
      href: readinessPath(standardPath(standard.code), params, today),
      ready: formatReadinessPercent(shown, t),
      scored: formatScore(scored),
      why: shown < scored ? t('readiness.self.lacks', {lacking}) : t('readiness.self.ahead'),
      points: Math.abs(scored - shown),
    }
  })
  // An assessment entered from paper may have a verdict but no scores.
  const overall = calculateAssessmentResult(scores, by.scale)
  return {
    ready,
    result: [overall && formatScore(overall.percent), getManuallyEnteredVerdict(self, scores)]
      .filter(Boolean)
      .join(' · '),
    href: assessmentPath(self.id),
    name: t('readiness.self.concluded', {name: assessmentName(self, lang, t), day: self.completedOn ?? ''}),
    gaps: gaps.sort((one, other) => other.points - one.points).slice(0, maxGaps),
  }
}
