import type {Reader} from '../../platform/db/database.ts'

/** Of all units, since a proposal follows somebody who moves: show only those of officials whom the reader keeps. */
export const proposalsOfYear = (db: Reader, year: number) =>
  db.selectFrom('decorationProposal').selectAll().where('year', '=', year).execute()

export const yearsProposed = async (db: Reader): Promise<number[]> =>
  (await db.selectFrom('decorationProposal').select('year').distinct().execute()).map(({year}) => year)
