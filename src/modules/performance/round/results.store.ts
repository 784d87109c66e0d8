// The results of the rounds of a period, for the salary increase that rests on them.
import type {Ability, Reader} from '#core'
import {committeesOfKind} from '#modules/committee'
import type {Day} from '#thai'
import {screeningKind} from '../calibration/screening/index.ts'
import {bandsOf, roundPath} from './round.ts'
import {schemeOn} from './scheme.ts'

/** Also the rounds of agencies that appraise by themselves. The province's own comes first. */
export async function appraisalsEndingOn(db: Reader, provinceId: string, staffKind: string, endsOn: Day) {
  const rounds = await db
    .selectFrom('appraisalRound as round')
    .innerJoin('unit', 'unit.id', 'round.unitId')
    .leftJoin('appraisalHonours as honours', 'honours.roundId', 'round.id')
    .leftJoin('appraisalScreening as screening', 'screening.roundId', 'round.id')
    .select(['round.id', 'round.unitId', 'round.bands', 'round.lateLimit', 'round.announcedOn', 'round.destroyedOn'])
    .select(['round.toldOn', 'honours.publishedOn as namesPublishedOn', 'screening.committeeId'])
    .where('unit.provinceId', '=', provinceId)
    .where('round.staffKind', '=', staffKind)
    .where('round.endsOn', '=', endsOn)
    .orderBy('round.id')
    .execute()
  const main = rounds.find(({unitId}) => unitId === provinceId) ?? rounds[0]
  const bands = [...(main ? [] : schemeOn(staffKind, endsOn).bands), ...[main ?? [], rounds].flat().flatMap(bandsOf)]
  return {
    ids: rounds.map(({id}) => id),
    main: main && {...main, href: roundPath(main.id)},
    grades: bands.filter(({grade}, at) => bands.findIndex((band) => band.grade === grade) === at),
  }
}

/** Only results that their officials were told: before that a score may change, and nobody may learn his own. */
export async function toldScores(db: Reader, roundIds: readonly string[], officialIds: string[] | null = null) {
  const rows = await db
    .selectFrom('appraisal')
    .select(['officialId', 'score', 'grade'])
    .where('roundId', 'in', ['', ...roundIds])
    .$if(officialIds !== null, (query) => query.where('officialId', 'in', ['', ...(officialIds ?? [])]))
    .where('state', 'in', ['told', 'acknowledged'])
    .execute()
  return new Map(rows.map((row) => [row.officialId, row]))
}

export const screeningCommittees = (db: Reader, ability: Ability) => committeesOfKind(db, ability, screeningKind)
