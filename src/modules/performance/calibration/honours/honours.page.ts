import {can, translator} from '#core'
import {sum} from '#lib'
import {postName} from '#modules/personnel'
import {fullName} from '#thai'
import {fact, pageHead, pagerOf, withQuery} from '#web'
import {formatWeight} from '../../decimal.ts'
import type {RoundRow} from '../../round/round.store.ts'
import {appraisalsPath, roundName, roundPath, roundSubject, schemeOf} from '../../round/round.ts'
import {type Directory, honoursPath, officeNamed, tabsOf} from '../calibration.ts'
import {knowsScores, type Reading} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import type {AppraisalHonoursTable} from '../tables.ts'
import type {HonouredRow} from './honours.store.ts'
import {honoursPrintPath, percentsOf, publicationPath, publishedGrades} from './honours.ts'

export const pageSize = 50

export type HonoursRead = {
  round: FollowedRound
  /** The announcement of top ratings, or null until it is published. Before that, only HR sees the number of names. */
  honours: AppraisalHonoursTable | null
  counts: ReadonlyMap<string, number>
  grade: string
  rows: readonly HonouredRow[]
  directory: Directory
}

const personOf = (row: HonouredRow, directory: Directory) => ({
  name: fullName(row),
  position: postName(row),
  unit: officeNamed(directory, row.unitId) ?? '',
})

/** Builds the page `/appraisal/honours`, which shows everyone the published top ratings of a round. */
export function honoursPage(read: HonoursRead, reading: Reading) {
  const {round, honours, counts, grade, rows, directory} = read
  const {asked: params, reader, rounds} = reading
  const {ability, t} = reader
  const title = t('calibration.honours.title')
  const canEdit = can(ability, 'edit', roundSubject, round) && round.toldOn !== null
  const shown = rows.slice(0, pageSize)
  const next =
    rows.length > pageSize ? withQuery(honoursPath, {round: round.id, grade, after: shown.at(-1)?.id ?? null}) : null
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: roundPath(round.id)},
    ),
    ...tabsOf(honoursPath, round.id, ability, {scores: knowsScores(ability, reading), honours: true}, t),
    rounds: rounds.map((each) => ({
      label: roundName(each, reader),
      href: withQuery(honoursPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: honours
      ? t('calibration.honours.lead', {
          round: roundName(round, reader),
          number: honours.number,
          day: honours.publishedOn,
        })
      : t(canEdit ? 'calibration.honours.toPublish' : 'calibration.honours.notYet', {
          round: roundName(round, reader),
          count: sum([...counts.values()]),
        }),
    publish: canEdit
      ? {href: publicationPath(round.id), label: t(`calibration.honours.${honours ? 'correct' : 'publish'}`)}
      : null,
    print: honours || canEdit ? honoursPrintPath(round.id) : null,
    percents: honours
      ? percentsOf(honours).map((each) =>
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
    items: shown.map((row) => ({id: row.id, ...personOf(row, directory)})),
    next,
    total: honours ? (counts.get(grade) ?? 0) : 0,
    pager: pagerOf(params.after === null ? null : withQuery(honoursPath, {round: round.id, grade}), next),
  }
}

const thai = translator('th')

/** Builds the list of top ratings that is printed and posted in the office, always in Thai. */
export function honoursSheet(
  {round, honours, directory}: {round: RoundRow; honours: AppraisalHonoursTable | undefined; directory: Directory},
  names: ReadonlyMap<string, readonly HonouredRow[]>,
) {
  const reader = {t: thai}
  const about = schemeOf(round).about.th
  return {
    title: thai('calibration.paper.title', {about, round: roundName(round, reader)}),
    crumbs: [],
    back: withQuery(honoursPath, {round: round.id}),
    announcement: honours
      ? thai('calibration.paper.announcement', {number: honours.number, day: honours.publishedOn})
      : null,
    percents: (honours ? percentsOf(honours) : []).map(({grade, percent}) =>
      thai('calibration.paper.percent', {grade, percent: formatWeight(percent)}),
    ),
    grades: publishedGrades.map((grade) => ({
      grade: thai('calibration.honours.grade', {grade, count: names.get(grade)?.length ?? 0}),
      rows: (names.get(grade) ?? []).map((row, at) => ({at: at + 1, ...personOf(row, directory)})),
    })),
  }
}
