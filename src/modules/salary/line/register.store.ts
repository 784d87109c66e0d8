// Loads the personnel files that a salary round needs: those of one staff category in one province. The number of
// queries does not grow with the number of officials.

import type {Reader} from '#core'
import {readJson} from '#lib'
import {listPendingOrderedDepartures, resolveOfficialStatus} from '#modules/personnel'
import type {Day} from '#thai'

/**
 * Selects the personnel files to read. If `officialIds` is set, these officials are read whatever their current staff
 * category. The histories of posting, salary and status are read as far as they apply between `from` and `until`.
 */
type RegisterQuery = {provinceId: string; staffKind: string; officialIds: string[] | null; from: Day; until: Day}

const byOfficial = <Row extends {officialId: string}>(rows: Row[]) => Map.groupBy(rows, ({officialId}) => officialId)

/** Reads the personnel data for a salary round. Rows and entries are in date order, with undated ones first. */
export async function loadPersonnelDataForSalaryRound(
  db: Reader,
  {provinceId, staffKind, officialIds, from, until}: RegisterQuery,
) {
  const units = await db.selectFrom('unit').selectAll().where('provinceId', '=', provinceId).orderBy('id').execute()
  const people = db
    .selectFrom('official')
    .$if(officialIds === null, (query) => query.where('personnelType', '=', staffKind))
    .$if(officialIds !== null, (query) => query.where('id', 'in', officialIds ?? []))
  const dated = <Table extends 'officialPosting' | 'officialSalary' | 'officialStatus' | 'officialEntry'>(
    table: Table,
  ) =>
    db
      .selectFrom(table as 'officialStatus')
      .where('officialId', 'in', people.select('id'))
      .where('supersededAt', 'is', null)
      .where((where) => where.or([where('validFrom', 'is', null), where('validFrom', '<=', until)]))
      .orderBy('validFrom')
      .orderBy('id') as unknown as ReturnType<typeof db.selectFrom<Table>>
  /** Leaves out the rows that another row had replaced by the date `from`. */
  function inPeriod<Table extends 'officialPosting' | 'officialSalary' | 'officialStatus'>(table: Table) {
    const atStart = db
      .selectFrom(table as 'officialStatus')
      .select(({fn}) => ['officialId as ownerId', fn.max('validFrom').as('beganOn')])
      .where('officialId', 'in', people.select('id'))
      .where('supersededAt', 'is', null)
      .where('validFrom', '<=', from)
      .groupBy('officialId')
    return dated(table as 'officialStatus')
      .leftJoin(atStart.as('atStart'), 'ownerId', 'officialId')
      .where(({eb, ref}) => eb('beganOn', 'is', null).or('validFrom', '>=', ref('beganOn'))) as unknown as ReturnType<
      typeof db.selectFrom<Table>
    >
  }
  const postings = await inPeriod('officialPosting')
    .select(['officialId', 'validFrom', 'unitId', 'positionId', 'positionNumber'])
    .select(['positionTitle', 'positionType', 'positionLevel'])
    .execute()
  const statuses = await inPeriod('officialStatus')
    .select(['officialId', 'validFrom', 'status', 'isElsewhere'])
    .execute()
  const entries = await dated('officialEntry')
    .select(['officialId', 'validFrom', 'kind', 'details'])
    .where('kind', 'in', ['belonging', 'penalty', 'contract'])
    .execute()
  const posts = await db
    .selectFrom('position')
    .select(['id', 'department', 'administration', 'payer'])
    .where('id', 'in', dated('officialPosting').clearOrderBy().select('positionId'))
    .execute()
  return {
    units,
    people: await people.select(['id', 'enteredOn', 'retiresOn', 'absentSince', 'absenceExcused']).execute(),
    postings: byOfficial(postings),
    salaries: byOfficial(await inPeriod('officialSalary').select(['officialId', 'validFrom', 'salary']).execute()),
    statuses: byOfficial(
      [
        ...statuses.map((row) => ({...row, status: resolveOfficialStatus(row)})),
        ...(await listPendingOrderedDepartures(db, until)),
      ].sort((one, other) => (one.validFrom ?? '').localeCompare(other.validFrom ?? '')),
    ),
    entries: byOfficial(entries.map((row) => ({...row, details: readJson<Record<string, string>>(row.details)}))),
    posts: new Map(posts.map((post) => [post.id, post])),
  }
}

export type SalaryRoundPersonnelData = Awaited<ReturnType<typeof loadPersonnelDataForSalaryRound>>
