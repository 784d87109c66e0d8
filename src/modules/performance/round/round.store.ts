import {type Ability, can, entity, type Reader, runQueryWithCache, translator, visible} from '#core'
import {fiscalYearEndSql, unitNameOn} from '#modules/personnel'
import {listPaperEntries, parseScanIds} from '#services/signatures'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight} from '../decimal.ts'
import {formatAppraisalRoundName, parseRatingBands, parseRoundCompetencies, roundPath, roundSubject} from './round.ts'

export const appraisalRounds = entity('appraisalRound', {
  subject: roundSubject,
  event: 'performance.appraisal-round',
  name: async (db, ids, lang) => {
    const rows = await db
      .selectFrom('appraisalRound')
      .select(['id', 'staffKind', 'fiscalYear', 'number', 'startsOn'])
      .where('id', 'in', ids)
      .execute()
    return new Map(rows.map((row) => [row.id, formatAppraisalRoundName(row, {t: translator(lang)})]))
  },
  page: {
    label: 'appraisalRound.one',
    table: 'appraisal_round',
    href: roundPath,
    // Every scan except that of the announcement shows scores, and is hidden from users who may not read results.
    async hidesFiles({db}, ability, id, fileId = ''): Promise<boolean> {
      if (can(ability, 'read', 'AppraisalResult', {unitId: (await roundById(db, id))?.unitId})) return false
      const entries = await listPaperEntries(db, {subject: roundSubject, id})
      return !entries.some((entry) => entry.act === 'appraisal-announced' && parseScanIds(entry).includes(fileId))
    },
  },
  // Everyone may read an announced round, but only its HR staff may read its history and the scans of scores.
  historyReadBy: 'edit',
  as: {probationResultsWeight: 'probation'},
  say: {
    resultsWeight: formatWeight,
    behaviourWeight: formatWeight,
    probationResultsWeight: (weight, {probationBehaviourWeight: rest}) =>
      `${formatWeight(weight)} : ${formatWeight(rest)}`,
    bands: (_, round) =>
      parseRatingBands(round)
        .map(({grade, from}) => `${grade} ${formatWeight(from)}`)
        .join(', '),
    competencies: (_, round) => {
      const {forAll, byType} = parseRoundCompetencies(round)
      return [...new Set([...forAll, ...Object.values(byType).flat()])].join(', ')
    },
  },
  // These columns are left out of the audit trail's list of changed values. Most of them, such as `state` and
  // `approvedOn`, are already evident from the event's type and time.
  unlogged: ['probationBehaviourWeight', 'state', 'decisionId', 'approvedOn', 'openedAt', 'toldOn'],
})

const visibleRows = (db: Reader, ability: Ability) =>
  db
    .selectFrom('appraisalRound')
    .innerJoin('unit', 'unit.id', 'appraisalRound.unitId')
    .where(visible(ability, 'read', 'AppraisalRound', 'appraisalRound'))
    .selectAll('appraisalRound')
    .select([unitNameOn('unit', fiscalYearEndSql('appraisalRound.fiscalYear')).as('unitName'), 'unit.kind as unitKind'])

export type AppraisalRoundRow = AppraisalRoundTable & {unitName: string; unitKind: string}

/** The rounds of a fiscal year by kind of staff, the earliest first. */
export const listAppraisalRoundsOfYear = (
  db: Reader,
  ability: Ability,
  fiscalYear: number,
): Promise<AppraisalRoundRow[]> =>
  runQueryWithCache(
    db,
    visibleRows(db, ability)
      .where('appraisalRound.fiscalYear', '=', fiscalYear)
      .orderBy('appraisalRound.staffKind')
      .orderBy('appraisalRound.startsOn')
      .orderBy('appraisalRound.id'),
  )

/**
 * Lists the rounds of earlier years that are not fully released, or that have an unreleased appraisal that the user may
 * read.
 */
export function listEarlierUnfinishedRounds(
  db: Reader,
  ability: Ability,
  fiscalYear: number,
): Promise<AppraisalRoundRow[]> {
  const unreleased = db
    .selectFrom('appraisal')
    .select('appraisal.roundId')
    // Naming the rounds lets the database use its index on round and state, instead of reading every appraisal.
    .where('appraisal.roundId', 'in', db.selectFrom('appraisalRound').select('id'))
    .where('appraisal.state', 'in', ['under-way', 'scored', 'forwarded', 'reviewed'])
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
  return visibleRows(db, ability)
    .where('appraisalRound.fiscalYear', '<', fiscalYear)
    .where((is) =>
      is.or([is('appraisalRound.state', 'not in', ['told', 'destroyed']), is('appraisalRound.id', 'in', unreleased)]),
    )
    .orderBy('appraisalRound.startsOn')
    .orderBy('appraisalRound.id')
    .execute()
}

/** The fiscal years that have rounds, the latest first. */
export async function listAppraisalRoundYears(db: Reader, ability: Ability): Promise<number[]> {
  const rows = await runQueryWithCache(
    db,
    db
      .selectFrom('appraisalRound')
      .select('fiscalYear')
      .distinct()
      .where(visible(ability, 'read', 'AppraisalRound', 'appraisalRound'))
      .orderBy('fiscalYear', 'desc'),
  )
  return rows.map(({fiscalYear}) => fiscalYear)
}

export const findVisibleAppraisalRound = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<AppraisalRoundRow | undefined> =>
  visibleRows(db, ability).where('appraisalRound.id', '=', id).executeTakeFirst()

export const roundById = (db: Reader, id: string): Promise<AppraisalRoundRow | undefined> =>
  db
    .selectFrom('appraisalRound')
    .innerJoin('unit', 'unit.id', 'appraisalRound.unitId')
    .selectAll('appraisalRound')
    .select([unitNameOn('unit', fiscalYearEndSql('appraisalRound.fiscalYear')).as('unitName'), 'unit.kind as unitKind'])
    .where('appraisalRound.id', '=', id)
    .executeTakeFirst()

/** The rounds of a unit, the latest first. New rounds take over the rules of the one before. */
export const listAppraisalRoundsOfUnit = (db: Reader, unitId: string): Promise<AppraisalRoundTable[]> =>
  db
    .selectFrom('appraisalRound')
    .selectAll()
    .where('unitId', '=', unitId)
    .orderBy('startsOn', 'desc')
    .orderBy('id', 'desc')
    .execute()

/** Lists the open rounds, in which some results are not yet released. */
export const listOpenAppraisalRounds = (db: Reader): Promise<AppraisalRoundTable[]> =>
  db.selectFrom('appraisalRound').selectAll().where('state', '=', 'open').orderBy('id').execute()

/**
 * Returns the IDs of the units that have their own round for the same staff category and period, and are therefore left
 * out of this round.
 */
export async function listUnitIdsWithOwnRound(
  db: Reader,
  {id, staffKind, startsOn}: AppraisalRoundTable,
): Promise<string[]> {
  const rows = await db
    .selectFrom('appraisalRound')
    .select('unitId')
    .where('staffKind', '=', staffKind)
    .where('startsOn', '=', startsOn)
    .where('id', '<>', id)
    .execute()
  return rows.map(({unitId}) => unitId)
}

/** Lists the active units for which the user may manage appraisal rounds. */
export const listAppraisableUnits = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unit')
    .select(['unit.id', 'unit.name', 'unit.kind'])
    .where('unit.closedOn', 'is', null)
    .where(visible(ability, 'appraise', 'Unit', 'unit'))
    .orderBy('unit.id')
    .execute()
