import type {TableCorrectionMethod} from './corrected-by.ts'

export const complianceCorrections: Record<string, TableCorrectionMethod> = {
  office_parameter: ['/compliance/rules/:authority/:rule/numbers'],
  rule_result: {derived: 'It is worked out from its record, and anew when that is corrected.'},
  rule_result_past: {derived: 'It keeps what a result was before the check changed it.'},
  rule_result_of_day: {derived: 'It is worked out from the records as they were on a day.'},
  result_follow_up: ['/compliance/results/:id/assignment', '/compliance/results/:id/explanation'],
  result_exception: ['/compliance/results/:id/exception/end', '/signatures/:id/withdrawal'],
  result_finding: {derived: 'It says what a finding was made of, and is no longer shown when that is withdrawn.'},
  rule_change: ['/compliance/rule-changes/:id/withdrawal', '/compliance/rule-changes/:id/revocation'],
  compliance_statement: [
    '/compliance/statements/:id/edit',
    '/compliance/statements/:id/withdrawal',
    '/compliance/years/:year/statement/new',
  ],
  statement_secret_result: {derived: 'It is frozen with a statement, and counted again for each new edition.'},
  rule_impact: {derived: 'It is worked out from a change and the records.'},
  removed_breach: {derived: 'It keeps why a breach ceased to count, and is marked when that counts again.'},
  rule_forecast: {derived: 'It is worked out from its record, and anew when that is corrected.'},
  check_cursor: {derived: 'It notes where an interrupted check goes on.'},
  checked_day: {derived: 'It notes that the results of a day were worked out.'},
  check_pending: {derived: 'It marks a changed record for the next check.'},
  check_state: {derived: 'It notes how far the check has come.'},
}
