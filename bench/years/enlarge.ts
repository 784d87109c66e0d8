// Enlarges the simulation's small office to the size of a province, by copying its records with their whole history.
import {DatabaseSync} from 'node:sqlite'
import {type Database, eventMac, serialiseEvent} from '#core'
import type {Keys} from '#lib'
import {copyRecords, type OwnedTable, type RecordKind} from './copy-records.ts'

const ownedBy = (column: string, tables: string): OwnedTable[] => tables.split(' ').map((table) => [table, column])

/**
 * Everybody except auditors and heads, of whom a province has few. Those who have left are included, and an order about
 * one person is copied too.
 */
const officials: RecordKind = {
  table: 'official',
  where: `unit_id not in (select id from unit where kind in ('audit-unit', 'province'))
    and id not in (select official_id from account join role_grant on account_id = account.id
      where official_id is not null and role in ('governor', 'head-of-office', 'unit-head'))`,
  owns: [
    ...ownedBy('official_id', 'official_posting official_salary official_status official_entry official_leave'),
    ...ownedBy('official_id', 'official_leave_total appraisal salary_line personnel_order_line decoration_proposal'),
    ...ownedBy('official_id', 'course_participant individual_plan handover_notice'),
    [
      'personnel_order',
      '(select official_id from personnel_order_line where order_id = personnel_order.id and salary_round_id is null)',
    ],
    ...ownedBy('appraisal_id', 'appraisal_share appraisal_review appraisal_development'),
    ['appraisal_item', 'share_id'],
    ['plan_activity', 'plan_id'],
  ],
}

const meetings: RecordKind = {
  table: 'meeting',
  where: 'true',
  owns: [
    ...ownedBy('meeting_id', 'agenda_item attendance resolution minutes pack_section'),
    ['resolution_task', 'resolution_id'],
  ],
}

const audits: RecordKind = {
  table: 'engagement',
  where: 'true',
  owns: [
    ...ownedBy('engagement_id', 'engagement_step engagement_objective engagement_member engagement_slot distribution'),
    ...ownedBy('engagement_id', 'audit_procedure working_paper sign_off cross_reference audit_meeting finding'),
    ['engagement_report', 'engagement_id'],
    ['report_order', 'report_id'],
    ...ownedBy('finding_id', 'finding_response follow_up'),
  ],
}

const complaintCases: RecordKind = {
  table: 'docket',
  where: 'true',
  owns: ownedBy('docket_id', 'accused docket_bar docket_duty docket_step complainant'),
}

const publicMatters: RecordKind = {
  table: 'matter',
  where: 'true',
  owns: [...ownedBy('matter_id', 'petitioner matter_note telling link matter_standing'), ['link_entry', 'link_id']],
}

/** The copies of each kind give about 20 meetings, 20 audits, 60 complaint cases and 1,300 matters a year. */
const copiesByKind: [RecordKind, number][] = [
  [meetings, 9],
  [audits, 9],
  [complaintCases, 9],
  [publicMatters, 199],
]

/** Copies the records of the database `file` until `inService` officials are in service. The trail is left unsealed. */
export function enlargeOffice(file: string, keys: Keys, inService: number): void {
  using db = new DatabaseSync(file, {enableForeignKeyConstraints: false})
  db.exec('pragma journal_mode = off; pragma synchronous = off; pragma cache_size = -1000000')
  // The triggers protect the trail from the changes below. Indexes are built faster after the rows than with them.
  const dropped = db
    .prepare(`select type, name, sql from sqlite_schema where type = 'trigger' or sql like 'create index%'`)
    .all()
  for (const {type, name} of dropped) db.exec(`drop ${type} "${name}"`)
  const models = db.prepare(`select count(*) as count from official where ${officials.where} and status = 'ปฏิบัติราชการ'`)
  copyRecords(db, officials, Math.ceil(inService / Number(models.get()?.count)) - 1)
  for (const [kind, copies] of copiesByKind) copyRecords(db, kind, copies)
  authenticateEvents(db, keys)
  db.exec('delete from trail_seal; delete from search_entry; delete from search_trigram')
  for (const {sql} of dropped) db.exec(String(sql))
}

/** Gives every event the message authentication code that Mukda would have written, so that the trail verifies. */
function authenticateEvents(db: DatabaseSync, keys: Keys): void {
  db.function('event_mac', (json) => {
    const event: Database['event'] = JSON.parse(String(json))
    return eventMac(keys, event.id, serialiseEvent(event))
  })
  db.exec(`update event set mac = event_mac(json_object('id', id, 'at', at, 'accountId', account_id, 'actor', actor,
    'actingFor', acting_for, 'type', type, 'subject', subject, 'subjectId', subject_id, 'unitId', unit_id,
    'address', address, 'requestId', request_id, 'payloadHash', payload_hash))`)
}
