import {type AnyDatabase, addColumn, createIndex, createTable, id, number, text} from './columns.ts'

/**
 * A thing of the universe knows the one it was first copied from, the engagements outside the plan that audited it, and
 * why its last score was carried on. An item of the long-term plan may name its thing.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'auditable', 'origin_id', id({nullable: true}))
  await addColumn(db, 'auditable', 'carried_from_year', number({nullable: true}))
  await addColumn(db, 'auditable', 'carried_reason', text({nullable: true}))
  await createIndex(db, 'auditable', 'auditable_by_origin', ['origin_id'])
  await addColumn(db, 'long_term_item', 'auditable_id', id({nullable: true}))
  await createTable(
    db,
    'audit_tie',
    {
      id: id({primary: true}),
      auditable_id: id({references: 'auditable.id'}),
      engagement_id: id({references: 'engagement.id'}),
    },
    {unique: {audit_tie_once: ['auditable_id', 'engagement_id']}},
  )
  await traceCopies(db)
}

async function traceCopies(db: AnyDatabase) {
  const copies = await db
    .selectFrom('auditable')
    .select(['id', 'copied_from as source'])
    .where('copied_from', 'is not', null)
    .orderBy('fiscal_year')
    .execute()
  const origins = new Map<string, string>()
  for (const {id: copy, source} of copies) {
    const origin = origins.get(source) ?? source
    origins.set(copy, origin)
    await db.updateTable('auditable').set({origin_id: origin}).where('id', '=', copy).execute()
  }
}
