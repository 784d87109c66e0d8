import test from 'ava'
import {modules} from '#app/modules.ts'
import {expectedSchemaLines} from '#core'
import {snakeCase} from '#core/db/camel-case.ts'
import {columnsReferencingOfficials} from '#modules/personnel/duplicate/references.ts'

/**
 * Database columns that name a person but need no handover when that person leaves, grouped by the reason. `*` matches
 * any table or any column.
 */
const reasons: Record<string, string> = {
  'names the author of a past act':
    '*.recorded_by *.confirmed_by *.created_by *.approved_by *.ordered_by *.set_by alert.caused_by ' +
    'agenda_item.presider_id assessor_note.* attendance.* ballot.* audit_procedure.drafted_by ' +
    'audit_procedure.redrafted_by decision_reading.* decision_step.signed_by dispatch.* engagement.asked_by ' +
    'engagement_step.* ethics_year.named_by event.* file.stored_by finding_edition.proposed_by finding_response.* ' +
    'follow_up.* import.* individual_plan.superior_agreed_by item_question.* leave_statement.* legal_hold.placed_by ' +
    'link_entry.* meeting_reply.* minutes.* minutes_comment.* late_entry.* plan_edition.earlier_by position_import.* ' +
    'removed_breach.* review_note.* risk_opinion.* role_grant.granted_by role_grant.revoked_by sign_off.* signature.* ' +
    'traffic_line.* unsealing.* visit_remark.* work_hours.* working_paper.* agenda_offer.account_id ' +
    'document_draft.* docket_step.details meeting.presider_id paper_comparison.signer register_number.reserved_by resolution_letter.signer',
  'names the person whom the record is about':
    'accused.* agenda_offer.concerned appraisal.official_id appraisal_grievance.* appraisal_share.official_id assessor.* ' +
    'auditor_acknowledgement.* auditor_duty.* auditor_kin.* auditor_leave.* auditor_training.* certificate.* ' +
    'correction_request.* course_participant.* data_request.official_id decision.facts decision.names decoration_proposal.* ' +
    'difference.* ethics_breach.* ethics_question.* file.subject_id former_file.* gift.* handover_notice.* import_row.* ' +
    'individual_plan.official_id interest.* item_party.* keyed_line.* legal_hold.person official_certification.* ' +
    'probation_evaluation.* ' +
    'official_circumstance_past.* official_entry.* official_leave.* official_leave_total.* official_posting.* ' +
    'official_salary.* official_status.* personnel_order_line.official_id post_change.* salary_line.* succession.*',
  'repeats the account beside it': 'assessment_assessor.assessor_id',
  'keeps a person away from a matter': 'docket_bar.* impairment.* keeper_recusal.* matter_bar.* recusal.*',
  'is for its owner alone':
    'account.* account_factor.* account_factor_reset.* account_link.* agenda_change_seen.* api_token.* calendar_feed.* ' +
    'item_copy.* item_note.* job.* mail.* mail_address.* mail_confirmation.* monday_wish.* notice_choice.* notice_told.* ' +
    'proceedings_draft.* reminder.* saved_list.* sent_table.* session.* sign_on_link.* submission.*',
  'is free text, which gives nobody a task or a permission':
    '*.control_owner control_row.owner ethics_year.responsible finding.owner integrity_measure.owner outing.officers ' +
    'planned_risk.owner',
  'names no person, but a day, a number, a way, a record or an office':
    '*.register_keeper *.to_register_keeper appraisal_round.* check_pending.* consumer_dispute.paid_by ' +
    'data_request.identified_by duty_item.done_by file.replaced_by mail_lease.* permission_request.supply_by ' +
    'evidence.replaced_by_id rule_change.keeper docket.sender ledger_row.account plan_edition.auditors',
}

const people =
  'official account member person owner assessor reviewer preparer presider auditor assignee superior upper sender ' +
  'signer maker successor keeper holder officer leader responsible by'
const personal = new RegExp(`(^|_)(${people.replaceAll(' ', '|')})(_ids?)?$|^(auditors|officers)$`)

const columns = expectedSchemaLines()
  .map((line) => line.split(' '))
  .flatMap(([table, ...names]) =>
    names.map((name) => ({name, whole: `${table}.${name}`, as: [`${table}.*`, `*.${name}`]})),
  )

const declared = async () =>
  (await Promise.all(modules.map((module) => module.responsibilities?.()))).flatMap((kinds) =>
    kinds ? Object.entries(kinds) : [],
  )

const excused = Object.values(reasons).flatMap((list) => list.split(' '))

test('every database column that may name a responsible person is either covered by handovers or listed as exempt with a reason', async (t) => {
  const listed = new Set([...excused, ...(await declared()).flatMap(([, kind]) => kind.columns)])
  const ofOfficials = columnsReferencingOfficials.map(({table, column}) => `${snakeCase(table)}.${snakeCase(column)}`)
  const naming = columns.filter(({name, whole}) => personal.test(name) || ofOfficials.includes(whole))
  t.true(naming.length > 100)
  t.deepEqual(
    naming.flatMap(({whole, as}) => ([whole, ...as].some((each) => listed.has(each)) ? [] : whole)),
    [],
  )
})

test('kinds of responsibility have different names, and all listed columns exist', async (t) => {
  const kinds = await declared()
  t.is(new Map(kinds).size, kinds.length)
  const known = new Set(columns.flatMap(({whole, as}) => [whole, ...as]))
  t.deepEqual(
    [...excused, ...kinds.flatMap(([, kind]) => kind.columns)].filter((name) => !known.has(name)),
    [],
  )
})
