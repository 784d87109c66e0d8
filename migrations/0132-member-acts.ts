import {
  type AnyDatabase,
  addColumn,
  createIndex,
  createTable,
  day,
  id,
  instant,
  name,
  text,
  version,
} from './columns.ts'

const optional = {nullable: true} as const

/** What members of a committee do themselves: questions, proposed items, declared interests and remarks on visits. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'item_question',
    {
      id: id({primary: true}),
      item_id: id({references: 'agenda_item.id'}),
      member_name: name(),
      account_id: id(optional),
      asked_on: day(),
      text: text(),
      answer: text(optional),
      answered_on: day(optional),
      answered_by_name: name(optional),
      seen_at: instant(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {item_question_by_item: ['item_id'], item_question_by_account: ['account_id']}},
  )
  await createTable(
    db,
    'visit_remark',
    {
      id: id({primary: true}),
      visit_id: id({references: 'oversight_visit.id'}),
      project_id: id({references: 'oversight_project.id'}),
      member_name: name(),
      account_id: id(optional),
      text: text(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {visit_remark_by_project: ['project_id']}},
  )
  await addColumn(db, 'agenda_offer', 'member_name', name(optional))
  await addColumn(db, 'agenda_offer', 'account_id', id(optional))
  await addColumn(db, 'agenda_offer', 'proposed_on', day(optional))
  await addColumn(db, 'agenda_offer', 'seen_at', instant(optional))
  await createIndex(db, 'agenda_offer', 'agenda_offer_by_account', ['account_id'])
  await addColumn(db, 'recusal', 'declared_by', id(optional))
}
