import {postName} from '#modules/personnel'
import {fullName} from '#thai'
import {pageHead, pagerOf, withQuery} from '#web'
import {formPath} from '../../appraisal/appraisal.ts'
import {appraisalsPath, bandsOf, roundName, roundPath} from '../../round/round.ts'
import {type Directory, officeNamed, scoresPath, tabsOf} from '../calibration.ts'
import type {Reading} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import {type OpinionRow, underScreening} from '../screening/index.ts'
import {score} from '../spread/index.ts'
import type {ScoredRow} from './scores.store.ts'

export const pageSize = 50

/** Where the next page of scores begins: the score in hundredths and the id of the last form shown. */
export type Cursor = {score: number; id: string}

const cursorOf = ({score, id}: {score: number | null; id: string}): string => `${score ?? 0}-${id}`

export function readCursor(text: string | undefined): Cursor | null {
  const [, score, id] = /^(\d{1,5})-([0-9A-Z]{26})$/.exec(text ?? '') ?? []
  return score === undefined || id === undefined ? null : {score: Number(score), id}
}

export type ScoresRead = {
  round: FollowedRound
  rows: readonly ScoredRow[]
  onFirst: boolean
  directory: Directory
  readable: ReadonlySet<string>
  opinions: readonly OpinionRow[]
  /** Whether the reader records the committee's opinions. */
  opines: boolean
}

/** `/appraisal/scores`: all scores of a round, for the screening committee and HR. */
export function scoresPage(read: ScoresRead, {asked: params, reader}: Reading) {
  const {round, rows, onFirst, directory, readable, opinions, opines} = read
  const {ability, t} = reader
  const {unit, grade} = params
  const fields = {round: round.id, unit, grade}
  const shown = rows.slice(0, pageSize)
  const last = shown.at(-1)
  const next = rows.length > pageSize && last ? withQuery(scoresPath, {...fields, after: cursorOf(last)}) : null
  const title = t('calibration.scores.title')
  const office = officeNamed(directory, unit)
  const payload = new Map(opinions.flatMap((each) => (each.appraisalId === null ? [] : [[each.appraisalId, each]])))
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: roundPath(round.id)},
    ),
    ...tabsOf(scoresPath, round.id, ability, {scores: true, honours: true}, t),
    lead: t('calibration.scores.lead', {round: roundName(round, reader)}),
    grades: bandsOf(round).map((band) => ({
      label: band.grade,
      href: withQuery(scoresPath, {...fields, grade: band.grade}),
    })),
    chips: [
      ...(office === null ? [] : [{label: office, href: withQuery(scoresPath, {...fields, unit: null})}]),
      ...(grade === null ? [] : [{label: grade, href: withQuery(scoresPath, {...fields, grade: null})}]),
    ],
    clear: withQuery(scoresPath, {round: round.id}),
    items: shown.map((row) => {
      const opinion = payload.get(row.id)
      return {
        id: row.id,
        href: readable.has(row.id) ? formPath(row.id) : null,
        name: fullName(row),
        position: postName(row),
        unit: officeNamed(directory, row.unitId) ?? '',
        results: row.resultsScore === null ? null : score(row.resultsScore),
        behaviour: row.behaviourScore === null ? null : score(row.behaviourScore),
        score: score(row.score ?? 0),
        grade: row.grade,
        opinion: opinion ? t(`calibration.opinion.${opinion.agrees === 1 ? 'agrees' : 'differs'}`) : null,
        opine:
          opines && !opinion && underScreening.includes(row.state)
            ? `${roundPath(round.id)}/opinions?form=${row.id}`
            : null,
      }
    }),
    next,
    total: null,
    pager: pagerOf(onFirst ? null : withQuery(scoresPath, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${scoresPath}/export.xlsx`, fields), count: null} : null,
    empty: {why: t('calibration.scores.none'), todo: null, action: null},
  }
}
