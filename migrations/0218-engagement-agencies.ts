import {type AnyDatabase, addColumn, createTable, day, flag, id, json, number, text, version} from './columns.ts'

/**
 * Gives each engagement a row for each agency that takes part. An agency that only received findings or orders gets a
 * row too, but was neither audited nor notified.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'plan_item', 'other_agency_ids', json({nullable: true}))
  await addColumn(db, 'working_paper', 'agency_results', json({nullable: true}))
  await addColumn(db, 'finding', 'common_id', id({nullable: true}))
  await addColumn(db, 'finding', 'own_condition', text({nullable: true}))
  await createTable(
    db,
    'engagement_agency',
    {
      id: id({primary: true}),
      engagement_id: id({references: 'engagement.id'}),
      agency_id: id({references: 'unit.id'}),
      position: number(),
      is_audited: flag(),
      from_day: day({nullable: true}),
      to_day: day({nullable: true}),
      withdrawn_on: day({nullable: true}),
      withdrawn_reason: text({nullable: true}),
      version: version(),
    },
    {index: {engagement_agency_engagement: ['engagement_id'], engagement_agency_agency: ['agency_id']}},
  )
  const engagements = await db.selectFrom('engagement').select(['id', 'agency_id as agency']).execute()
  const findings = await db
    .selectFrom('finding')
    .select(['id', 'engagement_id as engagement', 'agency_id as agency'])
    .where('issued_on', 'is not', null)
    .orderBy('id')
    .execute()
  const orders = await db
    .selectFrom('distribution')
    .innerJoin('report_order', 'report_order.id', 'distribution.letter_id')
    .select(['report_order.id', 'engagement_id as engagement', 'report_order.agency_id as agency'])
    .execute()
  const groups = await db.selectFrom('unit').select(['id', 'parent_id as parent']).where('kind', '=', 'group').execute()
  const parentOfGroup = new Map(groups.map((group) => [group.id, group.parent]))
  const concerned = Map.groupBy([...findings, ...orders], ({engagement}) => engagement)
  await db.deleteFrom('engagement_agency').execute()
  for (const audited of engagements) {
    const others = (concerned.get(audited.id) ?? []).filter(({agency}) => parentOfGroup.get(agency) !== audited.agency)
    const rows = [...Map.groupBy([audited, ...others], ({agency}) => agency)].map(([agency, [first]], position) => ({
      id: first?.id,
      engagement_id: audited.id,
      agency_id: agency,
      position,
      is_audited: position === 0 ? 1 : 0,
      version: 1,
    }))
    await db.insertInto('engagement_agency').values(rows).execute()
  }
}
