import {sql} from 'kysely'
import {
  type AnyDatabase,
  addColumn,
  createTable,
  day,
  id,
  instant,
  name,
  number,
  onServer,
  text,
  version,
  word,
} from './columns.ts'

const inUnit = {id: id({primary: true}), unit_id: id({references: 'unit.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** How long records are kept, lists of those to destroy, holds, and the traffic log. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'retention_period',
    {...inUnit, kind: word(), years: number(), reason: text(), ...recorded},
    {unique: {retention_period_of_kind: ['unit_id', 'kind']}},
  )
  await createTable(db, 'disposal', {
    ...inUnit,
    kind: word(),
    year: number(),
    number: number(),
    years: number(),
    state: word(),
    approved_on: day({nullable: true}),
    archives: text({nullable: true}),
    destroyed_on: day({nullable: true}),
    ...recorded,
  })
  await createTable(
    db,
    'disposal_line',
    {
      id: id({primary: true}),
      disposal_id: id({references: 'disposal.id'}),
      record_id: id(),
      reference: text(),
      ended_on: day(),
      fate: word(),
      settled_on: day({nullable: true}),
    },
    {index: {disposal_line_of_list: ['disposal_id']}},
  )
  await createTable(db, 'legal_hold', {
    ...inUnit,
    scope: word(),
    kind: word({nullable: true}),
    record_id: id({nullable: true}),
    reference: name({nullable: true}),
    person: name({nullable: true}),
    reason: text(),
    placed_by: id({nullable: true}),
    released_on: day({nullable: true}),
    release_reason: text({nullable: true}),
    ...recorded,
  })
  await createTable(db, 'traffic_log', {
    ...inUnit,
    began_on: day(),
    whole_from: day(),
    oldest_on: day({nullable: true}),
  })
  await createTable(
    db,
    'traffic_line',
    {
      id: id({primary: true}),
      at: instant(),
      account_id: id({nullable: true}),
      actor: name({nullable: true}),
      address: word(),
      method: word(),
      page: name(),
      status: number(),
    },
    {clustered: true, index: {traffic_line_at: ['at', 'id']}},
  )
  for (const table of ['matter', 'permission_request', 'data_request'])
    await addColumn(db, table, 'destroyed_on', day({nullable: true}))
  await letToldPapersGo(db)
}

/** A paper that went out can be deleted only after the trail says so. */
async function letToldPapersGo(db: AnyDatabase) {
  const untold = `not exists (select 1 from event
    where subject = 'IssuedPaper' and subject_id = old.id and type = 'trail.paper.disposed')`
  const refuse = onServer(db)
    ? `if ${untold} then signal sqlstate '45000' set message_text = 'issued_paper is append-only'; end if`
    : `when ${untold} begin select raise(abort, 'issued_paper is append-only'); end`
  const trigger = `create trigger if not exists issued_paper_told_delete before delete on issued_paper for each row`
  await sql.raw(`${trigger} ${refuse}`).execute(db)
  await sql.raw('drop trigger if exists issued_paper_no_delete').execute(db)
}
