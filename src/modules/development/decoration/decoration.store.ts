import {type Ability, cached, type Reader, runQueryWithCache, visible} from '#core'
import {fullName} from '#thai'
import {officialNameColumns} from '../names.store.ts'

/**
 * Lists a year's nominations and earlier nominations that are still pending. All units are included, because a
 * nomination follows an official who moves, so the caller must filter by the officials that the user may see.
 */
export const listYearAndPendingNominations = (db: Reader, year: number) =>
  db
    .selectFrom('decorationProposal')
    .selectAll()
    .where('year', '<=', year)
    .where((is) => is.or([is('year', '=', year), is('state', 'in', ['proposed', 'sent'])]))
    .execute()

export const listDecorationYears = cached(
  async (db: Reader): Promise<number[]> =>
    (await db.selectFrom('decorationProposal').select('year').distinct().execute()).map(({year}) => year),
)

/**
 * Counts the pending nominations of earlier years, by year and state, for the officials whose files the user may
 * export.
 */
export const countEarlierPendingProposals = (db: Reader, ability: Ability, year: number) =>
  runQueryWithCache(
    db,
    db
      .selectFrom('decorationProposal as proposal')
      .innerJoin('official', 'official.id', 'proposal.officialId')
      .select(({fn}) => ['proposal.year', 'proposal.state', fn.countAll().as('count')])
      .where('proposal.year', '<', year)
      .where('proposal.state', 'in', ['proposed', 'sent'])
      .where(visible(ability, 'export', 'Official', 'official'))
      .groupBy(['proposal.year', 'proposal.state'])
      .orderBy('proposal.year')
      .orderBy('proposal.state'),
  )

/** The proposals on a province's list, in the order of entry. A proposal that was sent stays listed even if it is not granted. */
export const listProvinceDecorationProposals = (db: Reader, provinceId: string, year: number) =>
  db
    .selectFrom('decorationProposal')
    .selectAll()
    .where('year', '=', year)
    .where('unitId', 'in', db.selectFrom('unit').select('id').where('provinceId', '=', provinceId))
    .where((where) => where('state', '!=', 'dropped').or('sentOn', 'is not', null))
    .orderBy('id')
    .execute()

export const loadFirstAppointmentDate = async (db: Reader, officialId: string) =>
  (await db.selectFrom('official').select('enteredOn').where('id', '=', officialId).executeTakeFirstOrThrow()).enteredOn

export async function loadAnnouncedProposals(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('decorationProposal as proposal')
    .innerJoin('official', 'official.id', 'proposal.officialId')
    .select(['proposal.id', 'proposal.sentOn', 'proposal.grantedOn', ...officialNameColumns])
    .where('proposal.id', 'in', ids)
    .where('proposal.state', '=', 'announced')
    .execute()
  return rows.map((row) => ({...row, name: fullName(row)}))
}
