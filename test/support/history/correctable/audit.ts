import type {TableCorrectionMethod} from './corrected-by.ts'

const engagement = '/audit/engagements/:id'
const finding = '/audit/findings/:id'

export const auditCorrections: Record<string, TableCorrectionMethod> = {
  annual_audit_plan: [
    '/audit/plans/:id/removal',
    '/audit/plans/:id/publication',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  annual_audit_report: [
    '/audit/annual-reports/:id/edit',
    '/audit/annual-reports/:id/revision',
    '/audit/annual-reports/:id/removal',
  ],
  audit_charter: [
    '/audit/charter/:id',
    '/audit/charter/:id/removal',
    '/audit/charter/:id/publication',
    '/audit/charter',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  audit_charter_review: ['/audit/charter/:id/reviews/:review/edit', '/audit/charter/:id/reviews/:review/mistake'],
  audit_meeting: [`${engagement}/meetings/:meeting/edit`, `${engagement}/meetings/:meeting/removal`],
  audit_procedure: [
    `${engagement}/programme/procedures/:procedure/edit`,
    `${engagement}/programme/procedures/:procedure/removal`,
    `${engagement}/programme/procedures/:procedure/not-done/removal`,
  ],
  audit_tie: ['/audit/universe/:id/audits'],
  audit_referral: [`${engagement}/referrals/:referral/edit`, `${engagement}/referrals/:referral/mistake`],
  auditable: ['/audit/universe/:id', '/audit/universe/:id/removal', '/audit/risk/correction'],
  auditor_acknowledgement: [
    '/audit/auditors/:id/acknowledgement/:entry/edit',
    '/audit/auditors/:id/acknowledgement/:entry/mistake',
  ],
  auditor_duty: ['/audit/auditors/:id/duties/:duty/mistake'],
  auditor_kin: ['/audit/auditors/:id/kin/:kin/mistake'],
  auditor_leave: ['/audit/schedule/leaves/:leave', '/audit/schedule/leaves/:leave/removal'],
  auditor_training: ['/audit/auditors/:id/trainings/:training/edit', '/audit/auditors/:id/trainings/:training/removal'],
  cross_reference: [`${engagement}/references/:fromId/:toId/removal`],
  distribution: [
    `${engagement}/distribution/:paper/:entry/mistake`,
    `${engagement}/correction`,
    `${engagement}/report/draft-letter/correction`,
    `${engagement}/agencies/:agency/notice-correction`,
  ],
  document_request: [
    `${engagement}/requests/:request/files/removal`,
    `${engagement}/requests/:request/withdrawal`,
    `${engagement}/requests/:request/delivery/mistake`,
  ],
  engagement: [
    `${engagement}/plan`,
    `${engagement}/correction`,
    `${engagement}/mistake`,
    `${engagement}/cancellation`,
    '/signatures/:id/correction',
  ],
  engagement_agency: [`${engagement}/agencies`, `${engagement}/agencies/:agency/withdrawal`],
  engagement_member: [`${engagement}/team/members/:member/correction`, `${engagement}/team/members/:member/mistake`],
  engagement_objective: [
    `${engagement}/objectives/:objective/edit`,
    `${engagement}/objectives/:objective/conclusion`,
    `${engagement}/objectives/:objective/removal`,
  ],
  engagement_peer: [`${engagement}/team/peers/:peer/mistake`],
  engagement_report: [
    `${engagement}/report/edit`,
    `${engagement}/report/revision`,
    `${engagement}/report/revision/removal`,
  ],
  engagement_slot: ['/audit/schedule/slots/:slot', '/audit/schedule/slots/:slot/removal'],
  engagement_step: [`${engagement}/correction`, `${engagement}/mistake`],
  evidence: [
    `${engagement}/papers/:paperId/evidence/:evidenceId/replacement`,
    `${engagement}/papers/:paperId/evidence/:evidenceId/removal`,
  ],
  finding: [
    finding,
    `${finding}/withdrawal`,
    `${finding}/editions/amendment`,
    `${finding}/editions/withdrawal`,
    `${finding}/urgent-report`,
    `${finding}/correction`,
    `${finding}/mistake`,
  ],
  finding_edition: [
    '/audit/findings/editions/:id/drop',
    '/audit/findings/editions/:id/letter',
    `${finding}/editions/amendment`,
  ],
  finding_response: ['/audits/findings/:id/response', `${finding}/reply`, '/signatures/:id/withdrawal'],
  finding_receipt: [`${finding}/receipts/:receipt`, `${finding}/receipts/:receipt/withdrawal`],
  follow_up_round: ['/audit/findings/rounds/:id/edit', '/audit/findings/rounds/:id/discard'],
  follow_up_letter: [
    '/audit/findings/rounds/:id/letters/:letter/correction',
    '/audit/findings/rounds/:id/letters/:letter/discard',
    '/audit/findings/rounds/:id/letters/:letter/withdrawal',
  ],
  // An agency corrects a progress report by sending a new report, which replaces it.
  follow_up: [
    `${finding}/follow-ups/:step/mistake`,
    `${finding}/agency-files/removal`,
    `${finding}/reopening`,
    '/audits/findings/:id/progress',
    '/signatures/:id/withdrawal',
  ],
  hit_explanation: [`${engagement}/ledgers/:ledgerId/explanations/:explanationId/revocation`],
  impairment: [`${engagement}/team/impairments/:impairment/mistake`],
  // The audit unit's confirmation of its independence is signed in Mukda. A later confirmation supersedes it, and both
  // are kept.
  independence_confirmation: [
    '/audit/units/:id/confirmation/:entry/edit',
    '/audit/units/:id/confirmation/:entry/mistake',
  ],
  ledger: [`${engagement}/ledgers/:ledgerId/removal`, `${engagement}/ledgers/:ledgerId/withdrawal`],
  ledger_finding: {derived: 'ties the hits of a test to the finding that was drafted from them'},
  ledger_result: {derived: 'computed from a ledger; a test with other parameters gives another result'},
  ledger_row: {derived: 'read from the file of a ledger, and removed with it'},
  long_term_audit_plan: [
    '/audit/long-term-plans/:id',
    '/audit/long-term-plans/:id/removal',
    '/audit/long-term-plans/:id/editions',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  long_term_item: [
    '/audit/long-term-plans/:id/items/:item',
    '/audit/long-term-plans/:id/items/:item/removal',
    '/audit/long-term-plans/:id/editions',
  ],
  matrix_link: [`${engagement}/matrix/rows/:row/edit`, `${engagement}/matrix/rows/:row/findings/:finding/removal`],
  matrix_row: [
    `${engagement}/matrix/rows/:row/edit`,
    `${engagement}/matrix/rows/:row/result`,
    `${engagement}/matrix/rows/:row/removal`,
  ],
  matrix_template: ['/audit/matrix-library/:id', '/audit/matrix-library/:id/withdrawal'],
  plan_drop: ['/audit/plans/carry-over'],
  plan_edition: [
    '/audit/plans/:id/foundation',
    '/audit/plans/:id/removal',
    '/audit/plans/:id/editions',
    '/signatures/:id/withdrawal',
  ],
  plan_item: ['/audit/plans/:id/items/:item/edit', '/audit/plans/:id/items/:item/removal', '/audit/plans/:id/editions'],
  plan_omission: ['/audit/plans/:id/omissions/:thing', '/audit/plans/:id/editions'],
  planning_basis: ['/audit/risk/basis', '/audit/risk/correction'],
  procedure_template: ['/audit/procedures/:id', '/audit/procedures/:id/withdrawal'],
  report_order: [
    `${engagement}/report/orders/:order/day`,
    `${engagement}/report/orders/:order/edit`,
    `${engagement}/report/orders/:order/removal`,
    `${engagement}/report/revision`,
  ],
  review_note: [
    `${engagement}/papers/:paperId/notes/:noteId/mistake`,
    `${engagement}/papers/:paperId/notes/:noteId/answer`,
  ],
  risk_assessment: ['/audit/risk/reopening/:year', '/audit/risk/correction', '/signatures/:id/correction'],
  risk_opinion: ['/audit/universe/:id/risk', '/audit/risk/grid', '/audit/risk/correction'],
  // A sign-off has no correction form of its own. Editing the working paper or audit procedure invalidates its
  // sign-offs, which stay on record. An approval that was signed on paper is corrected with the engagement's correction
  // form.
  sign_off: [
    `${engagement}/papers/:paperId/edit`,
    `${engagement}/programme/procedures/:procedure/edit`,
    `${engagement}/correction`,
  ],
  source_reply: [`${finding}/source-reply/withdrawal`],
  tort_case: [`${finding}/tort/handover`, `${finding}/tort/withdrawal`],
  tort_step: [`${finding}/tort/steps/:step`, `${finding}/tort/withdrawal`],
  universe_import: ['/audit/universe/imports/:import/removal', '/audit/universe/:id/removal'],
  work_hours: [`${engagement}/hours/:hours/removal`, `${engagement}/hours/team`],
  working_paper: [
    `${engagement}/papers/:paperId/edit`,
    `${engagement}/papers/:paperId/removal`,
    `${engagement}/papers/:paperId/addendum`,
  ],
}
