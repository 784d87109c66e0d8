import {type PageReader, pageHead, withQuery} from '#web'
import {formatDecimal} from '../../decimal.ts'
import {appraisalsPath, bandsOf, roundName, roundPath, schemeOf} from '../../round/round.ts'
import type {Band} from '../../round/scheme.ts'
import {type Directory, type Grouping, groupings, scoresPath, spreadPath, tabsOf} from '../calibration.ts'
import type {Reading} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import type {ScreeningShown} from '../screening/index.ts'
import {columnsOf, columnWidth, type ScoreCount, type Spread, segmentsOf, spreadOf} from './spread.ts'

/** The dimensions of the score histogram, in SVG units. */
const width = 640
const top = 28
const floor = 168
const height = 196

/** Builds the histogram of scores. A column's `band` is the index of its rating band, counted from the highest. */
function spreadChart(counts: readonly Pick<ScoreCount, 'from' | 'count'>[], bands: readonly Band[]) {
  const columns = columnsOf(counts)
  const [first] = columns
  if (!first) return null
  const most = Math.max(...columns.map(({count}) => count))
  const step = width / columns.length
  const xOf = (score: number) => Math.round(((score - first.from) / columnWidth) * step)
  const end = first.from + columns.length * columnWidth
  const within = bands.filter(({from}) => from > first.from && from < end)
  return {
    box: `0 0 ${width} ${height}`,
    columns: columns.map(({from, count}) => {
      const tall = Math.round((count / most) * (floor - top))
      const x = xOf(from)
      return {
        x: x + 1,
        y: floor - tall,
        width: Math.max(1, xOf(from + columnWidth) - x - 2),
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
    numbers: columns.map(({from, count}) => ({from: from / 100, to: (from + columnWidth) / 100, count})),
  }
}

/** The maximum number of appraisers on the page. Those furthest from the overall mean come first. */
export const mostAssessors = 100

export type SpreadRead = {
  round: FollowedRound
  counts: readonly ScoreCount[]
  forms: number
  directory: Directory
  /** The names of assessors, by id. */
  names: ReadonlyMap<string, string>
  screening: ScreeningShown
}

export const score = (hundredths: number): string => formatDecimal(hundredths, 2, {least: 2})

type Grouped = Pick<SpreadRead, 'round' | 'counts' | 'directory' | 'names'>
type Group = Spread & {id: string; name: string; href: string | null}

/** The difference between a group's mean and the mean of all, with its sign. */
const differenceOf = (mean: number, all: number): string =>
  `${mean > all ? '+' : mean < all ? '−' : ''}${score(Math.abs(mean - all))}`

/** The scores of each office, in the order of the directory. */
function unitGroups({counts, directory, round}: Grouped, bands: readonly Band[]): Group[] {
  const byOffice = Map.groupBy(counts, ({who}) => directory.get(who ?? '')?.officeId ?? '')
  return [...directory.values()].flatMap(({id, label}) => {
    const own = byOffice.get(id)
    return own
      ? [{id, name: label, href: withQuery(scoresPath, {round: round.id, unit: id}), ...spreadOf(own, bands)}]
      : []
  })
}

type Who = Pick<ScoreCount, 'who' | 'office'>

/** The scores given by each assessor, those furthest from the mean of all first. */
export function assessorGroups(counts: readonly ScoreCount[], bands: readonly Band[]): (Spread & Who)[] {
  const all = spreadOf(counts, bands).mean
  return [...Map.groupBy(counts, ({who, office}) => `${who ?? ''} ${office ?? ''}`).values()]
    .map((own) => ({who: own[0]?.who ?? null, office: own[0]?.office ?? null, ...spreadOf(own, bands)}))
    .sort((a, b) => Math.abs(b.mean - all) - Math.abs(a.mean - all) || (a.who ?? '').localeCompare(b.who ?? ''))
}

const assessorName = ({who, office}: Who, names: ReadonlyMap<string, string>, {t}: Pick<PageReader, 't'>) =>
  who === null ? t(office === null ? 'calibration.spread.nobody' : `role.${office}`) : (names.get(who) ?? '')

export function groupsOf(
  read: Grouped,
  by: Grouping,
  reader: Pick<PageReader, 't'>,
  most = Number.POSITIVE_INFINITY,
): Group[] {
  const bands = bandsOf(read.round)
  if (by === 'unit') return unitGroups(read, bands)
  return assessorGroups(read.counts, bands)
    .slice(0, most)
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
export function spreadPage(read: SpreadRead, {asked: params, reader, rounds}: Reading) {
  const {round, counts, forms} = read
  const {ability, t} = reader
  const bands = bandsOf(round)
  const all = spreadOf(counts, bands)
  const title = t('calibration.spread.title')
  const groups = groupsOf(read, params.by, reader, mostAssessors)
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: roundPath(round.id)},
    ),
    ...tabsOf(spreadPath, round.id, ability, {scores: true, honours: true}, t),
    rounds: rounds.map((each) => ({
      label: roundName(each, reader),
      href: withQuery(spreadPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: t(all.count === 0 ? 'calibration.spread.leadNone' : 'calibration.spread.lead', {
      round: roundName(round, reader),
      scored: all.count,
      count: forms,
      mean: score(all.mean),
    }),
    chart: spreadChart(counts, bands),
    bandsNote: t(
      schemeOf(round).citation.certainty === 'office'
        ? 'calibration.spread.bandsOffice'
        : 'calibration.spread.bandsSet',
    ),
    grades: bands.map(({grade, from}, at) => ({
      band: at,
      grade,
      from: score(from),
      count: all.grades[at] ?? 0,
      percent:
        all.count === 0 ? '0' : formatDecimal(Math.round(((all.grades[at] ?? 0) * 1000) / all.count), 1, {least: 1}),
      href: withQuery(scoresPath, {round: round.id, grade}),
    })),
    by: groupings.map((by) => ({
      label: t(`calibration.spread.by.${by}`),
      href: withQuery(spreadPath, {round: round.id, by}),
      current: by === params.by,
    })),
    byLabel: t('calibration.spread.byLabel'),
    who: t(`calibration.spread.who.${params.by}`),
    items: groups.map(({id, name, href, count, mean, grades}) => ({
      id,
      name,
      href,
      count,
      mean: score(mean),
      difference: differenceOf(mean, all.mean),
      parts: segmentsOf(grades).map((part, band) => ({...part, band})),
      grades: grades.flatMap((of, at) => (of > 0 ? `${bands[at]?.grade} ${of}` : [])).join(' · '),
    })),
    more:
      params.by === 'assessor' && groups.length === mostAssessors
        ? t('calibration.spread.most', {count: mostAssessors})
        : null,
    export: {href: withQuery(`${spreadPath}/export.xlsx`, {round: round.id, by: params.by}), count: null},
    next: null,
    total: groups.length,
    screening: read.screening,
  }
}
