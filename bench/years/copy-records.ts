// Copies records together with the rows that belong to them, in an embedded database that no program has open.
import type {DatabaseSync} from 'node:sqlite'

/** A table whose rows belong to a record, and the column that names the record or another of its rows. */
export type OwnedTable = [table: string, ownerColumn: string]

/** A kind of record. `where` selects the records that are copied, and `owns` lists the tables that are copied too. */
export type RecordKind = {table: string; where: string; owns: OwnedTable[]}

/** The rows that any kind of record can have: its documents, its rule results and its history. */
const ownedByAnyRecord: OwnedTable[] = [
  ['decision', 'subject_id'],
  ['decision_step', 'decision_id'],
  ['signature', 'subject_id'],
  ['late_entry', 'subject_id'],
  ['issued_paper', 'subject_id'],
  ['rule_result', 'subject_id'],
  ['rule_result_past', 'subject_id'],
  ['event', 'subject_id'],
  ['event_payload', 'event_id'],
]

/** The columns that identify a row. `entry_id` is shared by the versions of an entry in a personnel file. */
const ownIdColumns = ['id', 'entry_id']

const nextNumber = 'model.number + copy_number * 1000'
const withSuffix = (column: string) => `model.${column} || '-' || copy_number`
const asOtherHash = (column: string) => `printf('x%04d', copy_number) || substr(model.${column}, 6)`

/** SQL for the columns in which a copy differs from its original, apart from IDs. `copy_number` is the copy's number. */
const distinctColumns: Record<string, string> = {
  'official.national_id_index': asOtherHash('national_id_index'),
  'official.sort_key': withSuffix('sort_key'),
  'official.first_name': 'model.first_name || char(0x0e01 + copy_number / 35, 0x0e01 + copy_number % 35)',
  // A copied official has no account, and so has no work to hand over.
  'handover_notice.is_open': '0',
  'handover_notice.item_keys': `'[]'`,
  'handover_notice.steps': `'{}'`,
  'meeting.number': nextNumber,
  'engagement.number': nextNumber,
  'matter.number': nextNumber,
  'link.number': nextNumber,
  'docket.reference': withSuffix('reference'),
  'complainant.receipt_hash': asOtherHash('receipt_hash'),
  'petitioner.receipt_hash': asOtherHash('receipt_hash'),
}

/**
 * A copy's ID keeps the time and the order of the original's ID, and contains the copy's number. Its last character
 * differs from copy to copy, because the nightly rotation chooses records by that character.
 */
const copiedId = (column: string) =>
  `substr(${column}, 1, 10) || printf('%04d', copy_number) || substr(${column}, 16)
    || substr('0123456789ABCDEFGHJKMNPQRSTVWXYZ', (copy_number + unicode(substr(${column}, 26))) % 32 + 1, 1)`

/** Adds `copies` copies of every selected record. References between the copied rows lead to the same copy. */
export function copyRecords(db: DatabaseSync, {table, where, owns}: RecordKind, copies: number): void {
  db.exec(`create temp table original (id text primary key); insert into original select id from ${table} where ${where};
    create temp table copies as with recursive numbers (copy_number) as
      (select 1 union all select copy_number + 1 from numbers where copy_number < ${copies}) select copy_number from numbers`)
  const tables: OwnedTable[] = [[table, 'id'], ...owns, ...ownedByAnyRecord]
  const listColumns = (name: string) =>
    db
      .prepare('select name from pragma_table_info(?)')
      .all(name)
      .map((column) => String(column.name))
  for (const [name, owner] of tables)
    for (const column of listColumns(name).filter((each) => ownIdColumns.includes(each)))
      db.exec(
        `insert or ignore into original select ${column} from ${name} where ${owner} in (select id from original)`,
      )
  for (const [name, owner] of tables) {
    db.exec(`create temp table model as select * from ${name} where ${owner} in (select id from original)`)
    const values = listColumns(name).map((column) => {
      const value = `model."${column}"`
      const isCopied = `${value} in (select id from original)`
      const holdsIds = db.prepare(`select 1 from model where ${isCopied}`).get()
      return (
        distinctColumns[`${name}.${column}`] ?? (holdsIds ? `iif(${isCopied}, ${copiedId(value)}, ${value})` : value)
      )
    })
    db.exec(`insert into ${name} select ${values.join(', ')} from model cross join copies; drop table model`)
  }
  db.exec('drop table original; drop table copies')
}
