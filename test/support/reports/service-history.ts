// Reads where officials served, for the calculations of expected reports.
import type {Database, Deps} from '#core'
import {leftServiceStatus} from '#modules/personnel'
import type {Day} from '#thai'
import {readOfficeIds} from './offices.ts'

const findInForce = <Row extends {validFrom: Day | null}>(rows: readonly Row[], day: Day) =>
  rows.findLast(({validFrom}) => (validFrom ?? '') <= day)

/** `agenciesOn` is the date on which work groups are assigned to their agencies. The default is the day in question. */
export async function readServiceHistories(db: Deps['db'], agenciesOn?: Day) {
  const read = <Table extends 'officialPosting' | 'officialStatus'>(table: Table) =>
    db
      .selectFrom(table as 'officialPosting')
      .selectAll()
      .where('supersededAt', 'is', null)
      .where('pending', '<>', 1)
      .orderBy('validFrom')
      .orderBy('id')
      .execute() as unknown as Promise<Database[Table][]>
  const postings = Map.groupBy(await read('officialPosting'), ({officialId}) => officialId)
  const statuses = Map.groupBy(await read('officialStatus'), ({officialId}) => officialId)
  const officeOf = await readOfficeIds(db)
  const officials = await db.selectFrom('official').selectAll().execute()
  return new Map(
    officials.map((official) => {
      const [posted, stated] = [postings.get(official.id) ?? [], statuses.get(official.id) ?? []]
      const postingOn = (day: Day) => findInForce(posted, day) ?? posted[0]
      const history = {
        ...official,
        /** The days on which the posting or the status changed. */
        changes: [...posted, ...stated].flatMap(({validFrom}) => validFrom ?? []),
        postingOn,
        statusOn: (day: Day) => findInForce(stated, day),
        hasLeftOn: (day: Day) => findInForce(stated, day)?.status === leftServiceStatus,
        agencyOn: (day: Day) => officeOf(postingOn(day)?.unitId ?? official.unitId, agenciesOn ?? day),
      }
      return [official.id, history]
    }),
  )
}
