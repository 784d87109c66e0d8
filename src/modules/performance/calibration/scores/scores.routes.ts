import {can, type Deps} from '#core'
import {pluckIds} from '#lib'
import {formatPositionName} from '#modules/personnel'
import {exportRoutes} from '#services/exports'
import {applyListSortAndGrouping, listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {buildPager, type Ctx, pageHead, parseQueryParams, type Routes, withQuery} from '#web'
import {appraisalFormPath} from '../../appraisal/appraisal.ts'
import {appraisalsPath, formatAppraisalRoundName, parseRatingBands, roundPath} from '../../round/round.ts'
import {
  appraisalScoresPath,
  buildCalibrationTabs,
  type CalibrationUnitDirectory,
  exportScoresJob,
  findOfficeLabel,
  listOfficeUnitIds,
  screeningSubject,
} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import {loadRoundUnitDirectory, withRoundNames} from '../round-names.ts'
import {buildEmptyCalibrationPage, type CalibrationContext, loadScorePageContext} from '../round-selection.ts'
import {
  findVisibleScreening,
  listScreeningOpinions,
  type ScreeningOpinionRow,
  screenableAppraisalStates,
} from '../screening/index.ts'
import {formatScoreHundredths, visibleScoresCondition} from '../spread/index.ts'
import {appraisalScoresListSource} from './scores.source.ts'
import {type AppraisalScoreRow, findReadableAppraisalIds, listAppraisalScores} from './scores.store.ts'
import {appraisalScoresSheet} from './scores-sheet.ts'

const pageSize = 50

/** The pagination cursor of the score list: the score (in hundredths) and the ID of the last appraisal shown. */
type Cursor = {score: number; id: string}

const formatCursor = ({score, id}: {score: number | null; id: string}): string => `${score ?? 0}-${id}`

function readCursor(text: string | undefined): Cursor | null {
  const [, score, id] = /^(\d{1,5})-([0-9A-Z]{26})$/.exec(text ?? '') ?? []
  return score === undefined || id === undefined ? null : {score: Number(score), id}
}

type ScoresPageData = {
  round: CalibrationRound
  rows: readonly AppraisalScoreRow[]
  onFirst: boolean
  directory: CalibrationUnitDirectory
  readable: ReadonlySet<string>
  opinions: readonly ScreeningOpinionRow[]
  /** True if the user may record the screening committee's opinions. */
  opines: boolean
}

/** `/appraisal/scores`: all scores of a round, for the screening committee and HR. */
function scoresPage(read: ScoresPageData, {asked: params, reader}: CalibrationContext) {
  const {round, rows, onFirst, directory, readable, opinions, opines} = read
  const {ability, t} = reader
  const {unit, grade} = params
  const fields = {round: round.id, unit, grade}
  const shown = rows.slice(0, pageSize)
  const last = shown.at(-1)
  const next =
    rows.length > pageSize && last ? withQuery(appraisalScoresPath, {...fields, after: formatCursor(last)}) : null
  const title = t('calibration.scores.title')
  const office = findOfficeLabel(directory, unit)
  const payload = new Map(opinions.flatMap((each) => (each.appraisalId === null ? [] : [[each.appraisalId, each]])))
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: formatAppraisalRoundName(round, reader), href: roundPath(round.id)},
    ),
    ...buildCalibrationTabs(appraisalScoresPath, round.id, ability, {scores: true, honours: true}, t),
    lead: t('calibration.scores.lead', {round: formatAppraisalRoundName(round, reader)}),
    grades: parseRatingBands(round).map((band) => ({
      label: band.grade,
      href: withQuery(appraisalScoresPath, {...fields, grade: band.grade}),
    })),
    chips: [
      ...(office === null ? [] : [{label: office, href: withQuery(appraisalScoresPath, {...fields, unit: null})}]),
      ...(grade === null ? [] : [{label: grade, href: withQuery(appraisalScoresPath, {...fields, grade: null})}]),
    ],
    clear: withQuery(appraisalScoresPath, {round: round.id}),
    items: shown.map((row) => {
      const opinion = payload.get(row.id)
      return {
        id: row.id,
        href: readable.has(row.id) ? appraisalFormPath(row.id) : null,
        name: fullName(row),
        position: formatPositionName(row),
        unit: findOfficeLabel(directory, row.unitId) ?? '',
        results: row.resultsScore === null ? null : formatScoreHundredths(row.resultsScore),
        behaviour: row.behaviourScore === null ? null : formatScoreHundredths(row.behaviourScore),
        score: formatScoreHundredths(row.score ?? 0),
        grade: row.grade,
        opinion: opinion ? t(`calibration.opinion.${opinion.agrees === 1 ? 'agrees' : 'differs'}`) : null,
        opine:
          opines && !opinion && screenableAppraisalStates.includes(row.state)
            ? `${roundPath(round.id)}/opinions?form=${row.id}`
            : null,
      }
    }),
    next,
    total: null,
    pager: buildPager(onFirst ? null : withQuery(appraisalScoresPath, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${appraisalScoresPath}/export.xlsx`, fields), count: null} : null,
    empty: {why: t('calibration.scores.none'), todo: null, action: null},
  }
}

/**
 * Registers the page and export of a round's scores. Call it before registering the round routes, whose `:id` pattern
 * would match these URLs.
 */
export function appraisalScoresRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: appraisalScoresPath,
    view: 'performance/calibration/scores',
    page: (ctx) => loadScores(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: appraisalScoresPath,
    title: 'calibration.scores.title',
    forms: ['xlsx'],
    job: exportScoresJob,
    sheetOf: appraisalScoresSheet,
  })
}

async function loadScores(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const reading = await loadScorePageContext(ctx, deps)
  const {round, asked: params, screens} = reading
  if (!round) return {view: 'performance/calibration/none', model: buildEmptyCalibrationPage('scores', reading.reader)}
  const directory = await loadRoundUnitDirectory(db, round)
  const after = readCursor(parseQueryParams(ctx).after)
  const {unit, grade} = params
  const units = unit === null ? null : listOfficeUnitIds(directory, unit)
  const query = {roundId: round.id, units, grade, officialId: actor.officialId}
  const readRows = async (limit: number, after: Cursor | null = null) =>
    withRoundNames(
      db,
      round,
      await listAppraisalScores(db, visibleScoresCondition(ability, screens), {...query, after, limit}),
    )
  const list = await applyListSortAndGrouping(
    ctx,
    appraisalScoresListSource({round, directory, readRows}, reading.reader.t),
    {
      pageSize,
    },
  )
  const rows = list.rows ?? (await readRows(pageSize + 1, after))
  const screening = await findVisibleScreening(db, ability, round.id)
  const read = {
    round,
    rows,
    onFirst: after === null,
    directory,
    readable: await findReadableAppraisalIds(db, ability, pluckIds(rows)),
    opinions: await listScreeningOpinions(db, round.id),
    opines: screening !== undefined && can(ability, 'opine', screeningSubject, screening),
  }
  const page = scoresPage(read, reading)
  return list.complete({...page, grades: list.keptIn(page.grades)})
}
