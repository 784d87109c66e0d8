import type {Reader} from '#core'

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

export const yearsProposed = async (db: Reader): Promise<number[]> =>
  (await db.selectFrom('decorationProposal').select('year').distinct().execute()).map(({year}) => year)
