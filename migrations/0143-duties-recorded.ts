import {type AnyDatabase, addColumn, createTable, day, id, instant, name, text, version, word} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** What an audit puts before the governor, when the centre's reports first went out, and in what capacity leave was signed. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'audit_referral',
    {
      id: id({primary: true}),
      engagement_id: id({references: 'engagement.id'}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      particulars: text(),
      arises_on: day(),
      settled_on: day(nullable),
      letter: name(nullable),
      ...recorded,
    },
    {index: {audit_referral_engagement: ['engagement_id']}},
  )
  await createTable(
    db,
    'centre_paper_report',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      period: word(),
      sent_on: day(),
      letter_number: name(),
      ...recorded,
    },
    {unique: {centre_paper_report_once: ['unit_id', 'period']}},
  )
  await addColumn(db, 'centre_report', 'first_sent_on', day(nullable))
  await addColumn(db, 'official_leave', 'signed_as', word(nullable))
}
