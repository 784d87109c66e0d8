// Makes a large office of the example province by copying its rows.
import {type RawBuilder, sql} from 'kysely'
import {type Deps, isDatabaseServer} from '#core'

/**
 * SQL expressions for the columns in which a copy differs from its source row. They can use `nth`, the number of the
 * copy.
 */
type OwnColumns = Record<string, RawBuilder<unknown>>

/**
 * Inserts `count` new rows into a table by copying the rows that match `where`, cycling through them as often as
 * needed.
 */
export async function copyRows(
  {db}: Deps,
  table: string,
  count: number,
  own: OwnColumns,
  where: RawBuilder<unknown>,
): Promise<void> {
  const columns = (await db.introspection.getTables()).find(({name}) => name === table)?.columns ?? []
  const names = columns.map(({name}) => sql.ref(name))
  const values = columns.map(({name}) => own[name] ?? sql.ref(`model.${name}`))
  const models = sql`select *, row_number() over (order by id) - 1 as place from ${sql.table(table)} where ${where}`
  const sources = isDatabaseServer(db)
    ? sql`copies as (select seq as nth from ${sql.raw(`seq_1_to_${count}`)}), model as (${models})`
    : sql`recursive copies (nth) as (select 1 union all select nth + 1 from copies where nth < ${count}),
      model as materialized (${models})`
  await sql`insert into ${sql.table(table)} (${sql.join(names)}) with ${sources}
    select ${sql.join(values)} from copies
    cross join model on model.place = nth % (select count(*) from model)`.execute(db)
  await updateStatistics(db, table)
}

/**
 * Updates the query planner's statistics. A database server does this automatically, but only some time after a bulk
 * insert.
 */
export async function updateStatistics(db: Deps['db'], ...tables: string[]): Promise<void> {
  if (isDatabaseServer(db)) for (const table of tables) await sql`analyze table ${sql.table(table)}`.execute(db)
}

const padded = (digits: number) => sql`substr(concat(${'0'.repeat(digits)}, nth), ${sql.lit(-digits)})`

export const copiedRowIdSql = (letter: string) => sql`concat(${letter}, ${padded(25)})`

/** Adds `count` copies of existing officials, each with an employment contract and one compliance check result. */
export async function copyOfficials(deps: Deps, count: number): Promise<void> {
  const others = sql`unit_id not in (select id from unit where kind = 'audit-unit')`
  // one in 35 retires each year
  const retiresOn = sql`concat(2026 + nth % 35, '-10-01')`
  const own = {id: copiedRowIdSql('C'), national_id_index: padded(64), retires_on: retiresOn}
  await copyRows(deps, 'official', count, own, others)
  const contract = {id: copiedRowIdSql('E'), entry_id: copiedRowIdSql('E'), official_id: copiedRowIdSql('C')}
  await copyRows(deps, 'official_entry', count, contract, sql`kind = 'contract' and superseded_at is null`)
  const result = {id: copiedRowIdSql('R'), subject_id: copiedRowIdSql('C')}
  await copyRows(deps, 'rule_result', count, result, sql`subject = 'official' and ${others}`)
}

/** Adds officials with their positions, histories and leave, and a fifth as many findings. */
export async function enlargeOffice(deps: Deps, count: number): Promise<void> {
  await copyOfficials(deps, count)
  await copyRows(deps, 'position', count, {id: copiedRowIdSql('P'), number: sql`100000 + nth`}, sql`1 = 1`)
  await sql`update official set position_id = concat('P', substr(id, 2)) where id like 'C%'`.execute(deps.db)
  const copyToOfficials = (table: string, letter: string, own: OwnColumns, where: RawBuilder<unknown>) =>
    copyRows(deps, table, count, {id: copiedRowIdSql(letter), official_id: copiedRowIdSql('C'), ...own}, where)
  const current = sql`superseded_at is null and pending = 0 and official_id not like 'C%'`
  const unit = sql`(select unit_id from official where id = ${copiedRowIdSql('C')})`
  for (const [letter, from] of Object.entries({G: '2015-10-01', H: '2023-10-01'})) {
    const posting = {valid_from: sql.lit(from), unit_id: unit, position_id: copiedRowIdSql('P')}
    await copyToOfficials('official_posting', letter, posting, current)
  }
  await copyToOfficials('official_status', 'S', {}, sql`${current} and valid_from is null`)
  await copyToOfficials('official_salary', 'S', {}, current)
  for (const [letter, from] of Object.entries({J: '2024-10-01', K: '2025-04-01', M: '2025-10-01', N: '2026-04-01'}))
    await copyToOfficials('official_leave_total', letter, {half_year_from: sql.lit(from)}, sql`1 = 1`)
  await copyToOfficials('official_leave', 'V', {}, sql`state = 'approved'`)
  await copyRows(deps, 'finding', count / 5, {id: copiedRowIdSql('F')}, sql`state = 'closed'`)
}
