// Finds the rows about one person by inspecting the columns of the database's tables.

import {type Expression, sql} from 'kysely'
import {type Ability, asUntypedDatabase, type Deps, type Reader, readSchemaLines, recordKinds} from '#core'
import {selectReadableIds} from '#services/history'
import {findProcessingActivityForTable, type PersonalDataCopyPermission} from '../activity/activity.tables.ts'

export type PersonalDataRow = Record<string, unknown>

/**
 * The official whose data is copied. `his` holds the official's permissions without any role. `bearer` holds the
 * permissions of the user who collects the copy on the official's behalf, or null if the official collects it.
 */
export type DataSubject = {officialId: string; accountIds: string[]; his: Ability; bearer: Ability | null}

const toCamelCase = (name: string) => name.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase())

/**
 * Lists the tables whose rows may be included when an official requests a copy of their personal data. A table comes
 * before any whose name extends its own, such as `official` before `officialEntry`.
 */
export async function listPersonalDataExportTables(db: Reader) {
  return (await readSchemaLines(db)).flatMap((line) => {
    const [name = '', ...columns] = line.split(' ')
    const place = findProcessingActivityForTable(name)
    const isCopied = place?.copied === 'himself' || typeof place?.copied === 'object'
    return place && isCopied ? [{...place, table: toCamelCase(name), columns: columns.map(toCamelCase)}] : []
  })
}

export type TableInPersonalDataCopy = Awaited<ReturnType<typeof listPersonalDataExportTables>>[number]

export const listDataSubjectAccountIds = async (db: Reader, officialId: string): Promise<string[]> =>
  (await db.selectFrom('account').select('id').where('officialId', '=', officialId).execute()).map(({id}) => id)

/**
 * Selects the entries of non-confidential orders that have taken effect. Reading an order normally requires a role, but
 * officials are entitled to their own entries in such orders.
 */
const selectDisclosableOrderLines = (db: Reader) =>
  db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
    .select('personnelOrderLine.id')
    .where('personnelOrder.secret', '=', 0)
    .where('personnelOrder.issued', '=', 1)
    .where('personnelOrderLine.appliedAt', 'is not', null)

/**
 * Builds the SQL condition that `column` refers to a record which both the official and the user collecting the copy
 * may read.
 */
function buildReadableCondition(
  deps: Deps,
  column: string,
  {subjects, isHis}: Omit<PersonalDataCopyPermission, 'by'>,
  {his, bearer}: DataSubject,
) {
  const all = subjects.map((subject) => {
    const readable = (ability: Ability) => selectReadableIds(deps.db, ability, recordKinds(deps).get(subject))
    const own = isHis ? [] : [subject === 'OrderLine' ? selectDisclosableOrderLines(deps.db) : readable(his)]
    const among = [...own, ...(bearer ? [readable(bearer)] : [])]
    return sql.join(
      [sql`1 = 1`, ...among.map((ids) => (ids ? sql`${sql.ref(column)} in ${ids}` : sql`1 = 0`))],
      sql` and `,
    )
  })
  return sql<boolean>`(${sql.join(all, sql` or `)})`
}

/**
 * Returns the column that identifies a row's owner, with the person's IDs for that column. Returns null if the table
 * has no such column.
 */
function findOwnerColumn(
  {table, columns}: TableInPersonalDataCopy,
  {officialId, accountIds}: DataSubject,
): [string, string[]] | null {
  if (table === 'official') return ['id', [officialId]]
  if (columns.includes('officialId')) return ['officialId', [officialId]]
  return columns.includes('accountId') ? ['accountId', accountIds] : null
}

async function loadCurrentRows(
  deps: Deps,
  it: TableInPersonalDataCopy,
  among: [string, string[]][],
  gate?: Expression<boolean>,
) {
  if (among.every(([, ids]) => ids.length === 0)) return []
  const rows: PersonalDataRow[] = await asUntypedDatabase(deps.db)
    .selectFrom(it.table as 'any')
    .selectAll()
    .where((where) => where.or(among.map(([column, ids]) => where(column, 'in', ids))))
    .where(gate ?? sql<boolean>`1 = 1`)
    .$if(it.columns.includes('id'), (all) => all.orderBy('id'))
    .execute()
  // Leave corrected and removed rows out of the person's copy, because they may hold someone else's data. Also leave
  // out pending changes, because the official has not yet been notified of them.
  return rows.filter((row) => !row.supersededAt && !row.removed && !row.pending)
}

const byId = (row: PersonalDataRow) => [String(row.id), row] as const

/**
 * Picks a parent row's appraisal round or fiscal year. Child rows of several forms or plans share one table, so each
 * needs its period as a label.
 */
const pickPeriod = ({roundId, fiscalYear}: PersonalDataRow = {}): PersonalDataRow =>
  roundId ? {roundId} : fiscalYear ? {fiscalYear} : {}

/**
 * Loads a person's data, grouped by database table. Tables with a column that identifies the person are read first.
 * Rows in the other tables are then found through those parent rows.
 */
export async function loadPersonalDataRows(
  deps: Deps,
  person: DataSubject,
): Promise<(TableInPersonalDataCopy & {rows: PersonalDataRow[]})[]> {
  const tables = await listPersonalDataExportTables(deps.db)
  const found = new Map<TableInPersonalDataCopy, PersonalDataRow[]>()
  for (const it of tables) {
    const owner = findOwnerColumn(it, person)
    const {copied} = it
    if (!owner) continue
    if (typeof copied === 'object') {
      const column = `${it.table}.${it.columns.includes(copied.by) ? copied.by : 'id'}`
      found.set(it, await loadCurrentRows(deps, it, [owner], buildReadableCondition(deps, column, copied, person)))
    } else if (!person.bearer) found.set(it, await loadCurrentRows(deps, it, [owner]))
  }
  for (const it of tables.filter((each) => findOwnerColumn(each, person) === null)) {
    const parents = new Map([...found].flatMap(([{code}, rows]) => (code === it.code ? rows : [])).map(byId))
    const links = it.columns.filter((column) => column.endsWith('Id'))
    const among = links.map((column): [string, string[]] => [column, [...parents.keys()]])
    const parentOf = (row: PersonalDataRow) => links.map((column) => parents.get(String(row[column]))).find(Boolean)
    const rows = (await loadCurrentRows(deps, it, among)).map((row) => ({...pickPeriod(parentOf(row)), ...row}))
    found.set(it, rows)
  }
  const rowsByTable = new Map([...found].map(([{table}, rows]) => [table, rows]))
  for (const kind of recordKinds(deps).values()) kind.removeDraftValues?.(rowsByTable)
  return tables.map((it) => ({...it, rows: rowsByTable.get(it.table) ?? []})).filter(({rows}) => rows.length > 0)
}

/** Lists the attachments of `rows` that both the official and the user collecting the copy may open. */
export async function listPersonalDataFiles(deps: Deps, person: DataSubject, rows: readonly PersonalDataRow[]) {
  const ids = [...new Set(rows.map(({id, entryId}) => String(entryId ?? id)).concat(rows.map(({id}) => String(id))))]
  const ofRows = deps.db.selectFrom('file').where('subjectId', 'in', ['', ...ids])
  const found = []
  for (const {subject} of await ofRows.select('subject').distinct().orderBy('subject').execute()) {
    const open = buildReadableCondition(deps, 'file.subjectId', {subjects: [subject]}, person)
    found.push(...(await ofRows.selectAll().where('subject', '=', subject).where(open).orderBy('id').execute()))
  }
  return found
}
