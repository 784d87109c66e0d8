// Provides the appraisal results of a period to the salary increase that is based on them.
import {type Ability, can, type Reader} from '#core'
import {committeesOfKind} from '#modules/committee'
import type {Day} from '#thai'
import {appraisalSubject, isImportedAppraisal, isScoredAndReleased} from '../appraisal/appraisal.ts'
import {screeningCommitteeKind} from '../calibration/screening/index.ts'
import {parseRatingBands, roundPath} from './round.ts'
import {getAppraisalScheme} from './scheme.ts'

/**
 * Loads the appraisal rounds of a staff category that end on a date, including agencies' own rounds. The province's
 * round is preferred as `main`.
 */
export async function loadAppraisalRoundsEndingOn(db: Reader, provinceId: string, staffKind: string, endsOn: Day) {
  const rounds = await db
    .selectFrom('appraisalRound as round')
    .innerJoin('unit', 'unit.id', 'round.unitId')
    .leftJoin('appraisalHonours as honours', 'honours.roundId', 'round.id')
    .leftJoin('appraisalScreening as screening', 'screening.roundId', 'round.id')
    .select(['round.id', 'round.unitId', 'round.bands', 'round.lateLimit', 'round.announcedOn', 'round.destroyedOn'])
    .select(['round.toldOn', 'honours.publishedOn as namesPublishedOn', 'screening.committeeId'])
    .select(['round.screenedOn', 'round.screening'])
    .where('unit.provinceId', '=', provinceId)
    .where('round.staffKind', '=', staffKind)
    .where('round.endsOn', '=', endsOn)
    .orderBy('round.id')
    .execute()
  const main = rounds.find(({unitId}) => unitId === provinceId) ?? rounds[0]
  const bands = [
    ...(main ? [] : getAppraisalScheme(staffKind, endsOn).bands),
    ...[main ?? [], rounds].flat().flatMap(parseRatingBands),
  ]
  return {
    ids: rounds.map(({id}) => id),
    main: main && {...main, href: roundPath(main.id)},
    grades: bands.filter(({grade}, at) => bands.findIndex((band) => band.grade === grade) === at),
  }
}

/**
 * Loads the appraisal scores on which salary increases are based: released results, and totals imported from signed
 * paper lists that await the screening committee. Scores still under review are excluded, because they may change.
 */
export async function loadScoresForSalaryIncrease(
  db: Reader,
  roundIds: readonly string[],
  officialIds: string[] | null = null,
) {
  const rows = await db
    .selectFrom('appraisal')
    .select(['officialId', 'score', 'grade', 'state', 'acknowledgedOn', 'resultsScore', 'behaviourScore'])
    .where('roundId', 'in', ['', ...roundIds])
    .$if(officialIds !== null, (query) => query.where('officialId', 'in', ['', ...(officialIds ?? [])]))
    .where('state', 'in', ['reviewed', 'told', 'acknowledged'])
    .execute()
  return new Map(
    rows.filter((row) => row.state !== 'reviewed' || isImportedAppraisal(row)).map((row) => [row.officialId, row]),
  )
}

/**
 * Returns an official's total appraisal score in these rounds, if the user may overwrite it with a score from a signed
 * paper list.
 */
export async function findScoreOverwritableByImport(
  db: Reader,
  ability: Ability,
  roundIds: readonly string[],
  officialId: string,
) {
  const form = await db
    .selectFrom('appraisal')
    .selectAll()
    .where('roundId', 'in', ['', ...roundIds])
    .where('officialId', '=', officialId)
    .executeTakeFirst()
  if (!form || form.score === null || isScoredAndReleased(form) || !can(ability, 'edit', appraisalSubject, form))
    return null
  return {score: form.score, isFromPaper: isImportedAppraisal(form)}
}

/**
 * Returns the IDs of the officials who have an appraisal in these rounds. If such an official has a top rating, the
 * appraisal round's own announcement publishes their name.
 */
export async function listAppraisedOfficialIds(db: Reader, roundIds: readonly string[]): Promise<Set<string>> {
  const rows = await db
    .selectFrom('appraisal')
    .select('officialId')
    .where('roundId', 'in', ['', ...roundIds])
    .execute()
  return new Set(rows.map(({officialId}) => officialId))
}

export const listScreeningCommittees = (db: Reader, ability: Ability) =>
  committeesOfKind(db, ability, screeningCommitteeKind)
