// The operations that random sequences may try on an engagement's reports.
import * as steps from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {recordDistribution} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import * as reports from '#modules/audit/fieldwork/report/report.actions.ts'
import {signApprovalRequest} from '#services/approvals'
import {recallRequest} from '#services/approvals/decision.actions.ts'
import {addDays} from '#thai'
import {fillerText, pickRow, type SequenceOperation} from './operation.ts'

export const reportOperations = {
  'draft issued':
    ({id, today, engagement}) =>
    (tx, deps) =>
      steps.issueDraftReport(tx, deps, id, {
        ...{onDay: today, letter: fillerText, responseDueOn: addDays(today, 5)},
        version: engagement.version,
      }),
  report:
    ({id, report}) =>
    (tx) =>
      reports.saveEngagementReport(tx, id, {summary: fillerText, rating: null, version: report?.version ?? 0}),
  'report sent up':
    ({id}) =>
    (tx, deps) =>
      reports.proposeEngagementReport(tx, deps, id, {route: 'governor', note: null}),
  'report decided':
    ({decisions}, {pick, much}) =>
    (tx, deps) => {
      const row = decisions.at(-1) ?? pickRow(decisions, pick)
      const outcome = (['note', 'order', 'note', 'return', 'approve'] as const)[much % 5] ?? 'note'
      return signApprovalRequest(tx, deps, row.id, {
        outcome,
        words: fillerText,
        returnTo: outcome === 'return' ? 0 : null,
        version: row.version,
      } as never)
    },
  'report recalled':
    ({decisions}, {pick}) =>
    (tx, deps) =>
      recallRequest(tx, deps, pickRow(decisions, pick).id, {
        reason: fillerText,
        version: pickRow(decisions, pick).version,
      }),
  distribute:
    ({id, today}) =>
    (tx, deps) =>
      recordDistribution(tx, deps, id, 'report', {
        recipients: [fillerText],
        others: null,
        letter: fillerText,
        sentOn: today,
        way: 'letter',
      }),
} satisfies Record<string, SequenceOperation>
