// Makes a large office of the example province by copying its rows, on the embedded database.
import {type RawBuilder, sql} from 'kysely'
import type {Deps} from '#core'

/** The columns in which a copy differs from its model. `nth` is its number. */
type OwnColumns = Record<string, RawBuilder<unknown>>

/** Adds `count` copies of the rows that meet a condition, taking these in turn. */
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
  await sql`insert into ${sql.table(table)} (${sql.join(names)})
    with recursive copies (nth) as (select 1 union all select nth + 1 from copies where nth < ${count}),
    model as materialized (select *, row_number() over (order by id) - 1 as place from ${sql.table(table)} where ${where})
    select ${sql.join(values)} from copies
    cross join model on model.place = nth % (select count(*) from model)`.execute(db)
}

export const copyId = (letter: string) => sql`${letter} || printf('%025d', nth)`

/** Adds officials, each with a contract and a result of a rule. */
export async function copyOfficials(deps: Deps, count: number): Promise<void> {
  const others = sql`unit_id not in (select id from unit where kind = 'audit-unit')`
  // one in 35 retires each year
  const retiresOn = sql`date('2026-10-01', '+' || (nth % 35) || ' years')`
  const own = {id: copyId('C'), national_id_index: sql`printf('%064d', nth)`, retires_on: retiresOn}
  await copyRows(deps, 'official', count, own, others)
  const contract = {id: copyId('E'), entry_id: copyId('E'), official_id: copyId('C')}
  await copyRows(deps, 'official_entry', count, contract, sql`kind = 'contract' and superseded_at is null`)
  const result = {id: copyId('R'), subject_id: copyId('C')}
  await copyRows(deps, 'rule_result', count, result, sql`subject = 'official' and ${others}`)
}
