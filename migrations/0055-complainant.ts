import {type AnyDatabase, createTable, flag, hash, id, instant, name, text} from './columns.ts'

const nullable = {nullable: true} as const
const inDocket = {id: id({primary: true}), docket_id: id({references: 'docket.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name()}

/** Who sent a complaint, sealed apart from its docket; who may open that, and each time he did. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'complainant',
    {
      ...inDocket,
      identity_sealed: text(nullable),
      wants_secrecy: flag(),
      names_governor: flag(),
      receipt_hash: hash(nullable),
      letter_hash: hash(),
      ...recorded,
    },
    {
      unique: {complainant_by_receipt: ['receipt_hash']},
      index: {complainant_by_docket: ['docket_id', 'id'], complainant_by_letter: ['letter_hash']},
    },
  )
  await createTable(
    db,
    'custodian',
    {...inDocket, account_id: id(), name: name(), ...recorded},
    {unique: {custodian_by_docket: ['docket_id']}},
  )
  await createTable(
    db,
    'unsealing',
    {...inDocket, account_id: id(), reason: text(), noted_by_name: name(nullable), ...recorded},
    {index: {unsealing_by_docket: ['docket_id', 'id'], unsealing_by_noted: ['noted_by_name', 'docket_id']}},
  )
}
