// The scores of a round, the highest first, for HR, the governor and the screening committee.
import {type Ability, can, canSome, type Reader, type Translate} from '#core'
import {forbidden, notFound, pluckIds} from '#lib'
import {buildPeriodImportTarget, periodSheetName} from '#lib/tables'
import {
  agencyColumn,
  formatPositionLevel,
  formatPositionName,
  rankedPositionLevels,
  type UnitDirectory,
} from '#modules/personnel'
import {
  defineList,
  type ListColumn,
  type ListQuery,
  type ListRequest,
  notApplicable,
  shareOfRecords,
  translatedCodes,
} from '#services/lists'
import {toUntranslatedOptions} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {appraisalFormPath} from '../../appraisal/appraisal.ts'
import {fromHundredths, personColumn, pointsColumn} from '../../list-parts.ts'
import {appraisalsCrumb, formatAppraisalRoundName, parseRatingBands, roundPath} from '../../round/round.ts'
import {
  appraisalScoresPath,
  buildCalibrationTabs,
  exportScoresJob,
  findOfficeLabel,
  listOfficeUnitIds,
  screeningSubject,
} from '../calibration.ts'
import {type CalibrationRound, listCalibrationRounds} from '../calibration-rounds.store.ts'
import {buildRoundFilters} from '../round-filters.ts'
import {loadRoundUnitDirectory, withRoundNames} from '../round-names.ts'
import {buildNoRoundState, canSeeRoundScores, selectCalibrationRound} from '../round-selection.ts'
import {buildRoundExportEvent} from '../round-sheet.ts'
import {findVisibleScreening, listScreeningOpinions, screenableAppraisalStates} from '../screening/index.ts'
import {visibleScoresCondition} from '../spread/index.ts'
import {type AppraisalScoreRow, findReadableAppraisalIds, listAppraisalScores} from './scores.store.ts'

/** `isReadable` says whether the reader may open the form, and is loaded only for the rows of a page. */
type Row = AppraisalScoreRow & {isReadable?: boolean}

/** A cursor holds the score (in hundredths) and the ID of the last appraisal on the previous page. */
function parseCursor(text = '') {
  const [, score, id] = /^(\d{1,5})-([0-9A-Z]{26})$/.exec(text) ?? []
  return score === undefined || id === undefined ? null : {score: Number(score), id}
}

type ColumnContext = {directory: UnitDirectory; grades: string[]; opinions: ReadonlyMap<string | null, string>}

const buildColumns = ({directory, grades, opinions}: ColumnContext, t: Translate): ListColumn<Row>[] => [
  personColumn(t('calibration.column.name')),
  {
    name: 'position',
    label: t('calibration.column.position'),
    value: ({positionTitle, positionLevel}) => formatPositionName({positionTitle, positionLevel}),
    sortOnly: true,
    under: 'name',
  },
  {
    name: 'unit',
    label: t('calibration.column.unit'),
    value: (row) => findOfficeLabel(directory, row.unitId),
    sortOnly: true,
    width: 'wide',
    isSelfExplanatory: true,
  },
  pointsColumn<Row>('results', t('calibration.column.results'), (row) => fromHundredths(row.resultsScore)),
  pointsColumn<Row>('behaviour', t('calibration.column.behaviour'), (row) => fromHundredths(row.behaviourScore)),
  {
    ...pointsColumn<Row>('score', t('calibration.column.score'), (row) => fromHundredths(row.score)),
    bands: [60, 70, 80, 90],
  },
  {name: 'grade', label: t('calibration.column.grade'), value: (row) => row.grade, order: grades, width: 'nowrap'},
  {
    name: 'opinion',
    label: t('calibration.column.opinion'),
    value: (row) => opinions.get(row.id) ?? notApplicable,
    ...translatedCodes(['agrees', 'differs'], 'calibration.opinion', t),
  },
  agencyColumn<Row>(directory, (row) => row.unitId, t),
  {
    name: 'level',
    label: t('calibration.column.level'),
    value: ({positionType, positionLevel}) => positionLevel && formatPositionLevel(positionType, positionLevel),
    order: rankedPositionLevels.map(([type, level]) => formatPositionLevel(type, level) ?? level),
  },
]

/**
 * A committee sees scores only while it screens a round. Otherwise its page is empty, and a named round is refused.
 * @throws Refusal not-found, forbidden
 */
async function selectScoredRound(request: ListRequest) {
  const {deps, ability, query, purpose} = request
  const selection = await selectCalibrationRound(deps, request, query, 'results')
  if (canSeeRoundScores(ability, selection)) return selection
  if (purpose === 'export') throw forbidden()
  if (query.round) throw notFound()
  return {...selection, round: null}
}

/** Finds the round before this one, of the same unit and staff category. */
async function findPreviousRound({deps, ability}: ListRequest, round: CalibrationRound) {
  const rounds = await listCalibrationRounds(deps.db, ability, null, {provincial: round.unitId === round.provinceId})
  return rounds.find(
    ({unitId, staffKind, startsOn}) =>
      unitId === round.unitId && staffKind === round.staffKind && startsOn < round.startsOn,
  )
}

function roundColumn(rounds: readonly CalibrationRound[], t: Translate): ListColumn<Row> {
  const names = new Map(rounds.map((round) => [round.id, formatAppraisalRoundName(round, {t})]))
  return {
    name: 'round',
    label: t('appraisalRound.one'),
    value: (row) => row.roundId,
    valueLabel: (id) => names.get(id) ?? id,
    order: pluckIds(rounds).toReversed(),
  }
}

/** Builds a column of 100 or 0 for each rating, the highest first, so that a group's average is the rating's share. */
function gradeShareColumns(rounds: readonly CalibrationRound[], t: Translate): ListColumn<Row>[] {
  const grades = new Set(rounds.flatMap((round) => parseRatingBands(round).map(({grade}) => grade)))
  // The report names the first column, so it must exist before there is any round.
  return (grades.size > 0 ? [...grades] : [t('calibration.column.grade')]).map((grade, at) => ({
    name: `gradeShare${at + 1}`,
    label: t('calibration.column.gradeShare', {grade}),
    ...shareOfRecords,
    value: (row) => (row.grade === grade ? 100 : 0),
    compared: true,
    ...(at > 0 && {beside: 'avg:gradeShare1'}),
  }))
}

/** Builds an event for each round of an export. */
async function buildExportEvents(db: Reader, rounds: readonly CalibrationRound[], grade: string | null) {
  const details = {list: 'scores', ...(grade !== null && {grade})}
  const build = (round: CalibrationRound | null) => buildRoundExportEvent(db, round, details)
  if (rounds.length < 2) return {exportEventOf: await build(rounds[0] ?? null)}
  const builders = await Array.fromAsync(rounds, async (round) => ({id: round.id, eventOf: await build(round)}))
  return {
    exportEvents: ({rows}: {rows: readonly Row[]}) =>
      builders.map(({id, eventOf}) => eventOf(rows.filter(({roundId}) => roundId === id).length)),
  }
}

function buildPageParts(round: CalibrationRound | null, {ability, t}: ListRequest) {
  if (!round)
    return {
      above: [appraisalsCrumb(t)],
      empty: canCalibrate(ability) ? buildNoRoundState(t) : {why: t('calibration.scores.notScreened')},
    }
  const name = formatAppraisalRoundName(round, {t})
  return {
    above: [appraisalsCrumb(t), {label: name, href: roundPath(round.id)}],
    tabs: buildCalibrationTabs(appraisalScoresPath, round.id, ability, {scores: true, honours: true}, t).tabs,
    lead: t('calibration.scores.lead', {round: name}),
    empty: {why: t('calibration.scores.none')},
  }
}

const canCalibrate = (ability: Ability) => canSome(ability, 'calibrate', 'Appraisal')

export const appraisalScoreList = defineList<Row>({
  path: appraisalScoresPath,
  title: 'calibration.scores.title',
  allows: (ability) => canCalibrate(ability) || canSome(ability, 'read', screeningSubject),
  isGrouped: true,
  exports: {job: exportScoresJob},
  area: 'performance',
  coverage: {
    wholeFor: ['governor', 'deputy-governor', 'hr-head', 'hr-officer', 'committee-secretary', 'committee-member'],
    note: 'list.covers.units',
  },
  reports: [
    {
      title: 'calibration.reports.grades',
      query: {countBy: 'agency,grade'},
      keywords: 'ผลการประเมิน ดีเด่น ดีมาก ต้องปรับปรุง grades',
      allows: canCalibrate,
    },
    {
      title: 'calibration.reports.gradesCompared',
      query: {compare: 'previous', countBy: 'round', measure: 'avg:gradeShare1'},
      keywords: 'ผลการประเมิน สัดส่วน ร้อยละ เทียบรอบก่อน ดีเด่น grades share previous round',
      allows: canCalibrate,
    },
    {
      title: 'calibration.reports.averages',
      query: {countBy: 'agency,level', measure: 'avg:score'},
      keywords: 'คะแนนเฉลี่ย ผลการประเมิน mean',
      allows: canCalibrate,
    },
  ],
  async open(request) {
    const {deps, ability, actor, query, purpose, t} = request
    const {db} = deps
    const selection = await selectScoredRound(request)
    const {round, screens} = selection
    const {unit, grade} = selection.asked
    const roundId = round?.id ?? ''
    const directory = await loadRoundUnitDirectory(db, round)
    const units = unit === null ? null : listOfficeUnitIds(directory, unit)
    const grades = round ? parseRatingBands(round).map((band) => band.grade) : []
    const opinions = new Map(
      (await listScreeningOpinions(db, roundId)).map((it) => [it.appraisalId, it.agrees === 1 ? 'agrees' : 'differs']),
    )
    const screening = await findVisibleScreening(db, ability, roundId)
    const canOpine = screening !== undefined && can(ability, 'opine', screeningSubject, screening)
    const {compare} = readFilters(query, {compare: choiceFilter(['previous'])})
    const previous = compare && round && canCalibrate(ability) ? await findPreviousRound(request, round) : undefined
    const rounds = [round ?? [], previous ?? []].flat()
    const name = rounds.map((each) => formatAppraisalRoundName(each, request)).join(' · ')
    const roundNames = previous ? ['round'] : []
    // An import reads the period from the sheet's name, and must not take the scores of two rounds for one.
    const sheetName = previous ? null : round && periodSheetName(buildPeriodImportTarget(round.startsOn, round.endsOn))
    async function read(after: ReturnType<typeof parseCursor>, limit: number, of = round) {
      const filter = {roundId: of?.id ?? '', units, grade, after, limit, officialId: actor.officialId}
      const within = visibleScoresCondition(ability, screens && of === round)
      return withRoundNames(db, of, await listAppraisalScores(db, within, filter))
    }
    async function readPage({after}: ListQuery, limit: number) {
      const found = await read(parseCursor(after), limit + 1)
      const last = found.length > limit && found[limit - 1]
      return {rows: found.slice(0, limit), next: last ? {after: `${last.score ?? 0}-${last.id}`} : null}
    }
    return {
      ...(name && {title: `${t('calibration.scores.title')} ${name}`}),
      columns: [
        ...buildColumns({directory, grades, opinions}, t),
        ...(compare ? [roundColumn(rounds, t), ...gradeShareColumns(rounds, t)] : []),
      ],
      shown: [
        'name',
        'position',
        'unit',
        'results',
        'behaviour',
        'score',
        'grade',
        ...(screening && !previous ? ['opinion'] : roundNames),
      ],
      // The imports of scores read this workbook.
      exported: ['name', 'position', 'unit', 'results', 'behaviour', 'score', 'grade', ...roundNames],
      sheetName: sheetName ?? t('calibration.scores.tab'),
      readAll: async () => (await Array.fromAsync(rounds, (each) => read(null, Number.MAX_SAFE_INTEGER, each))).flat(),
      readPage: previous ? undefined : readPage,
      async withDetails(rows) {
        const readable = await findReadableAppraisalIds(db, ability, purpose === 'page' ? pluckIds(rows) : [])
        return rows.map((row) => ({...row, isReadable: readable.has(row.id)}))
      },
      ticks: {kind: 'Official', idOf: ({officialId}) => officialId},
      href: ({id, isReadable}) => (isReadable ? appraisalFormPath(id) : null),
      rowActions: ({id, state}) => [
        canOpine &&
          !previous &&
          !opinions.has(id) &&
          screenableAppraisalStates.includes(state) && {
            label: t('calibration.opine.row'),
            href: `${roundPath(roundId)}/opinions?form=${id}`,
          },
      ],
      ...(round && {
        filters: () => [
          ...buildRoundFilters(selection, directory, 'calibration.scores.latestRound', t),
          {name: 'grade', label: 'calibration.column.grade', options: toUntranslatedOptions(grades)},
          canCalibrate(ability) && {
            name: 'compare',
            label: 'calibration.scores.compare',
            options: [{value: 'previous', label: t('calibration.scores.previous')}],
          },
        ],
      }),
      notes: [
        ...(name && query.countBy ? [t('calibration.scores.note', {round: name})] : []),
        ...(compare && !previous ? [t('calibration.scores.noPrevious')] : []),
      ],
      page: () => ({...buildPageParts(round, request), ...(previous && {lead: null})}),
      ...(purpose === 'export' && (await buildExportEvents(db, rounds, grade))),
    }
  },
})
