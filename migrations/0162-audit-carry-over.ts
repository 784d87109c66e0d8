import {type AnyDatabase, addColumn, createTable, id, name, number, text} from './columns.ts'

/** What a plan does with the audits that earlier years left unfinished, and the finding that a finding repeats. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'plan_item', 'carried_from_year', number({nullable: true}))
  await createTable(db, 'plan_drop', {
    id: id({primary: true}),
    edition_id: id({references: 'plan_edition.id'}),
    lineage_id: id(),
    from_year: number(),
    what: name(),
    agency_id: id({references: 'unit.id'}),
    reason: text(),
  })
  await addColumn(db, 'finding', 'repeat_of', text({nullable: true}))
}
