import {type Ability, cached, cachedRows, type Reader, visible} from '#core'

/**
 * Those of a year, and earlier ones that are still under way. Of all units, since a proposal follows somebody who moves:
 * show only those of officials whom the reader keeps.
 */
export const proposalsUpTo = (db: Reader, year: number) =>
  db
    .selectFrom('decorationProposal')
    .selectAll()
    .where('year', '<=', year)
    .where((is) => is.or([is('year', '=', year), is('state', 'in', ['proposed', 'sent'])]))
    .execute()

export const yearsProposed = cached(
  async (db: Reader): Promise<number[]> =>
    (await db.selectFrom('decorationProposal').select('year').distinct().execute()).map(({year}) => year),
)

/** How many proposals of earlier years are under way for the officials whom the reader keeps, by year and state. */
export const countOpenBefore = (db: Reader, ability: Ability, year: number) =>
  cachedRows(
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
export const listedProposals = (db: Reader, provinceId: string, year: number) =>
  db
    .selectFrom('decorationProposal')
    .selectAll()
    .where('year', '=', year)
    .where('unitId', 'in', db.selectFrom('unit').select('id').where('provinceId', '=', provinceId))
    .where((where) => where('state', '!=', 'dropped').or('sentOn', 'is not', null))
    .orderBy('id')
    .execute()

export const readAppointmentDay = async (db: Reader, officialId: string) =>
  (await db.selectFrom('official').select('enteredOn').where('id', '=', officialId).executeTakeFirstOrThrow()).enteredOn
