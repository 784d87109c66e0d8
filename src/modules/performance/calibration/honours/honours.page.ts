import {can, translator} from '#core'
import {sumCounts} from '#lib'
import {formatPositionName} from '#modules/personnel'
import {fullName} from '#thai'
import {buildPager, fact, pageHead, withQuery} from '#web'
import {formatWeight} from '../../decimal.ts'
import type {AppraisalRoundRow} from '../../round/round.store.ts'
import {appraisalsPath, formatAppraisalRoundName, getRoundScheme, roundPath, roundSubject} from '../../round/round.ts'
import {buildCalibrationTabs, type CalibrationUnitDirectory, findOfficeLabel, honoursPath} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import {type CalibrationContext, canSeeRoundScores} from '../round-selection.ts'
import type {TopRatingsAnnouncementTable} from '../tables.ts'
import type {TopRatedOfficialRow} from './honours.store.ts'
import {honoursPrintPath, honoursPublicationPath, parseAnnouncedRaisePercents, publishedGrades} from './honours.ts'

export const honoursPageSize = 50

export type HonoursPageData = {
  round: CalibrationRound
  /** The announcement of top ratings, or null until it is published. Before that, only HR sees the number of names. */
  honours: TopRatingsAnnouncementTable | null
  counts: ReadonlyMap<string, number>
  grade: string
  rows: readonly TopRatedOfficialRow[]
  directory: CalibrationUnitDirectory
}

const describeOfficial = (row: TopRatedOfficialRow, directory: CalibrationUnitDirectory) => ({
  name: fullName(row),
  position: formatPositionName(row),
  unit: findOfficeLabel(directory, row.unitId) ?? '',
})

/** Builds the page `/appraisal/honours`, which shows everyone the published top ratings of a round. */
export function honoursPage(read: HonoursPageData, reading: CalibrationContext) {
  const {round, honours, counts, grade, rows, directory} = read
  const {asked: params, reader, rounds} = reading
  const {ability, t} = reader
  const title = t('calibration.honours.title')
  const canEdit = can(ability, 'edit', roundSubject, round) && round.toldOn !== null
  const shown = rows.slice(0, honoursPageSize)
  const next =
    rows.length > honoursPageSize
      ? withQuery(honoursPath, {round: round.id, grade, after: shown.at(-1)?.id ?? null})
      : null
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: formatAppraisalRoundName(round, reader), href: roundPath(round.id)},
    ),
    ...buildCalibrationTabs(
      honoursPath,
      round.id,
      ability,
      {scores: canSeeRoundScores(ability, reading), honours: true},
      t,
    ),
    rounds: rounds.map((each) => ({
      label: formatAppraisalRoundName(each, reader),
      href: withQuery(honoursPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: honours
      ? t('calibration.honours.lead', {
          round: formatAppraisalRoundName(round, reader),
          number: honours.number,
          day: honours.publishedOn,
        })
      : t(canEdit ? 'calibration.honours.toPublish' : 'calibration.honours.notYet', {
          round: formatAppraisalRoundName(round, reader),
          count: sumCounts([...counts.values()]),
        }),
    publish: canEdit
      ? {href: honoursPublicationPath(round.id), label: t(`calibration.honours.${honours ? 'correct' : 'publish'}`)}
      : null,
    print: honours || canEdit ? honoursPrintPath(round.id) : null,
    percents: honours
      ? parseAnnouncedRaisePercents(honours).map((each) =>
          fact(each.grade, t('calibration.honours.percent', {percent: formatWeight(each.percent)})),
        )
      : [],
    grades: honours
      ? publishedGrades.map((each) => ({
          label: t('calibration.honours.grade', {grade: each, count: counts.get(each) ?? 0}),
          href: withQuery(honoursPath, {round: round.id, grade: each}),
          current: each === grade,
        }))
      : [],
    gradesLabel: t('calibration.honours.grades'),
    items: shown.map((row) => ({id: row.id, ...describeOfficial(row, directory)})),
    next,
    total: honours ? (counts.get(grade) ?? 0) : 0,
    pager: buildPager(params.after === null ? null : withQuery(honoursPath, {round: round.id, grade}), next),
  }
}

const thai = translator('th')

/** Builds the list of top ratings that is printed and posted in the office, always in Thai. */
export function buildTopRatingsPrintout(
  {
    round,
    honours,
    directory,
  }: {round: AppraisalRoundRow; honours: TopRatingsAnnouncementTable | undefined; directory: CalibrationUnitDirectory},
  names: ReadonlyMap<string, readonly TopRatedOfficialRow[]>,
) {
  const reader = {t: thai}
  const about = getRoundScheme(round).about.th
  return {
    title: thai('calibration.paper.title', {about, round: formatAppraisalRoundName(round, reader)}),
    crumbs: [],
    back: withQuery(honoursPath, {round: round.id}),
    announcement: honours
      ? thai('calibration.paper.announcement', {number: honours.number, day: honours.publishedOn})
      : null,
    percents: (honours ? parseAnnouncedRaisePercents(honours) : []).map(({grade, percent}) =>
      thai('calibration.paper.percent', {grade, percent: formatWeight(percent)}),
    ),
    grades: publishedGrades.map((grade) => ({
      grade: thai('calibration.honours.grade', {grade, count: names.get(grade)?.length ?? 0}),
      rows: (names.get(grade) ?? []).map((row, at) => ({at: at + 1, ...describeOfficial(row, directory)})),
    })),
  }
}
