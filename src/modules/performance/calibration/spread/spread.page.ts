import {type PageViewerContext, pageHead, withQuery} from '#web'
import {formatDecimal} from '../../decimal.ts'
import {
  appraisalsPath,
  formatAppraisalRoundName,
  getRoundScheme,
  parseRatingBands,
  roundPath,
} from '../../round/round.ts'
import type {RatingBand} from '../../round/scheme.ts'
import {
  appraisalScoresPath,
  buildCalibrationTabs,
  type CalibrationGrouping,
  type CalibrationUnitDirectory,
  calibrationGroupings,
  scoreDistributionPath,
} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import type {CalibrationContext} from '../round-selection.ts'
import type {ScreeningView} from '../screening/index.ts'
import {
  buildHistogramColumns,
  buildStackedBarSegments,
  calculateScoreDistribution,
  histogramColumnWidth,
  type ScoreCount,
  type ScoreDistribution,
} from './spread.ts'

/** The dimensions of the score histogram, in SVG units. */
const width = 640
const top = 28
const floor = 168
const height = 196

/** Builds the histogram of scores. A column's `band` is the index of its rating band, counted from the highest. */
function buildHistogram(counts: readonly Pick<ScoreCount, 'from' | 'count'>[], bands: readonly RatingBand[]) {
  const columns = buildHistogramColumns(counts)
  const [first] = columns
  if (!first) return null
  const max = Math.max(...columns.map(({count}) => count))
  const step = width / columns.length
  const xOf = (score: number) => Math.round(((score - first.from) / histogramColumnWidth) * step)
  const end = first.from + columns.length * histogramColumnWidth
  const within = bands.filter(({from}) => from > first.from && from < end)
  return {
    box: `0 0 ${width} ${height}`,
    columns: columns.map(({from, count}) => {
      const tall = Math.round((count / max) * (floor - top))
      const x = xOf(from)
      return {
        x: x + 1,
        y: floor - tall,
        width: Math.max(1, xOf(from + histogramColumnWidth) - x - 2),
        height: tall,
        band: Math.max(
          0,
          bands.findIndex((band) => from >= band.from),
        ),
      }
    }),
    marks: within.map(({grade, from}) => ({x: xOf(from), textX: xOf(from) + 4, label: grade, score: from / 100})),
    floor,
    top: 4,
    scoreY: height - 8,
    labelY: 18,
    numbers: columns.map(({from, count}) => ({from: from / 100, to: (from + histogramColumnWidth) / 100, count})),
  }
}

/** The maximum number of appraisers on the page. Those furthest from the overall mean come first. */
export const maxAssessorsShown = 100

export type ScoreDistributionPageData = {
  round: CalibrationRound
  counts: readonly ScoreCount[]
  forms: number
  directory: CalibrationUnitDirectory
  /** The names of assessors, by id. */
  names: ReadonlyMap<string, string>
  screening: ScreeningView
}

const formatScoreHundredths = (hundredths: number): string => formatDecimal(hundredths, 2, {least: 2})

type GroupingInput = Pick<ScoreDistributionPageData, 'round' | 'counts' | 'directory' | 'names'>
type Group = ScoreDistribution & {id: string; name: string; href: string | null}

/** Formats how far a group's mean score is above or below the overall mean, such as `+1.25` or `−0.50`. */
const formatMeanDifference = (mean: number, all: number): string =>
  `${mean > all ? '+' : mean < all ? '−' : ''}${formatScoreHundredths(Math.abs(mean - all))}`

/**
 * Calculates each office's distribution of appraisal scores. The offices are listed in the order of the unit directory.
 */
function unitGroups({counts, directory, round}: GroupingInput, bands: readonly RatingBand[]): Group[] {
  const byOffice = Map.groupBy(counts, ({who}) => directory.get(who ?? '')?.officeId ?? '')
  return [...directory.values()].flatMap(({id, label}) => {
    const own = byOffice.get(id)
    return own
      ? [
          {
            id,
            name: label,
            href: withQuery(appraisalScoresPath, {round: round.id, unit: id}),
            ...calculateScoreDistribution(own, bands),
          },
        ]
      : []
  })
}

type AssessorRef = Pick<ScoreCount, 'who' | 'office'>

/** The scores given by each assessor, those furthest from the mean of all first. */
export function groupScoresByAssessor(
  counts: readonly ScoreCount[],
  bands: readonly RatingBand[],
): (ScoreDistribution & AssessorRef)[] {
  const all = calculateScoreDistribution(counts, bands).mean
  return [...Map.groupBy(counts, ({who, office}) => `${who ?? ''} ${office ?? ''}`).values()]
    .map((own) => ({
      who: own[0]?.who ?? null,
      office: own[0]?.office ?? null,
      ...calculateScoreDistribution(own, bands),
    }))
    .sort((a, b) => Math.abs(b.mean - all) - Math.abs(a.mean - all) || (a.who ?? '').localeCompare(b.who ?? ''))
}

const assessorName = (
  {who, office}: AssessorRef,
  names: ReadonlyMap<string, string>,
  {t}: Pick<PageViewerContext, 't'>,
) => (who === null ? t(office === null ? 'calibration.spread.nobody' : `role.${office}`) : (names.get(who) ?? ''))

export function buildScoreGroups(
  read: GroupingInput,
  by: CalibrationGrouping,
  reader: Pick<PageViewerContext, 't'>,
  max = Number.POSITIVE_INFINITY,
): Group[] {
  const bands = parseRatingBands(read.round)
  if (by === 'unit') return unitGroups(read, bands)
  return groupScoresByAssessor(read.counts, bands)
    .slice(0, max)
    .map((group) => ({
      ...group,
      id: group.who ?? group.office ?? '',
      name: assessorName(group, read.names, reader),
      href: null,
    }))
}

/**
 * Builds the page `/appraisal/calibration`, which shows the distribution of a round's scores over the ratings, by
 * office or by appraiser.
 */
export function scoreDistributionPage(
  read: ScoreDistributionPageData,
  {asked: params, reader, rounds}: CalibrationContext,
) {
  const {round, counts, forms} = read
  const {ability, t} = reader
  const bands = parseRatingBands(round)
  const all = calculateScoreDistribution(counts, bands)
  const title = t('calibration.spread.title')
  const groups = buildScoreGroups(read, params.by, reader, maxAssessorsShown)
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: formatAppraisalRoundName(round, reader), href: roundPath(round.id)},
    ),
    ...buildCalibrationTabs(scoreDistributionPath, round.id, ability, {scores: true, honours: true}, t),
    rounds: rounds.map((each) => ({
      label: formatAppraisalRoundName(each, reader),
      href: withQuery(scoreDistributionPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: t(all.count === 0 ? 'calibration.spread.leadNone' : 'calibration.spread.lead', {
      round: formatAppraisalRoundName(round, reader),
      scored: all.count,
      count: forms,
      mean: formatScoreHundredths(all.mean),
    }),
    chart: buildHistogram(counts, bands),
    bandsNote: t(
      getRoundScheme(round).citation.certainty === 'office'
        ? 'calibration.spread.bandsOffice'
        : 'calibration.spread.bandsSet',
    ),
    grades: bands.map(({grade, from}, at) => ({
      band: at,
      grade,
      from: formatScoreHundredths(from),
      count: all.grades[at] ?? 0,
      percent:
        all.count === 0 ? '0' : formatDecimal(Math.round(((all.grades[at] ?? 0) * 1000) / all.count), 1, {least: 1}),
      href: withQuery(appraisalScoresPath, {round: round.id, grade}),
    })),
    by: calibrationGroupings.map((by) => ({
      label: t(`calibration.spread.by.${by}`),
      href: withQuery(scoreDistributionPath, {round: round.id, by}),
      current: by === params.by,
    })),
    byLabel: t('calibration.spread.byLabel'),
    who: t(`calibration.spread.who.${params.by}`),
    items: groups.map(({id, name, href, count, mean, grades}) => ({
      id,
      name,
      href,
      count,
      mean: formatScoreHundredths(mean),
      difference: formatMeanDifference(mean, all.mean),
      parts: buildStackedBarSegments(grades).map((part, band) => ({...part, band})),
      grades: grades.flatMap((of, at) => (of > 0 ? `${bands[at]?.grade} ${of}` : [])).join(' · '),
    })),
    more:
      params.by === 'assessor' && groups.length === maxAssessorsShown
        ? t('calibration.spread.most', {count: maxAssessorsShown})
        : null,
    export: {href: withQuery(`${scoreDistributionPath}/export.xlsx`, {round: round.id, by: params.by}), count: null},
    next: null,
    total: groups.length,
    screening: read.screening,
  }
}
