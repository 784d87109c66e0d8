// The operations that random sequences may try on an engagement's reports.
import * as steps from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {distribute} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import * as reports from '#modules/audit/fieldwork/report/report.actions.ts'
import {sign} from '#services/approvals'
import {recallRequest} from '#services/approvals/decision.actions.ts'
import {addDays} from '#thai'
import {type Deed, one, text} from './deed.ts'

export const reportDeeds = {
  'draft issued':
    ({id, today, engagement}) =>
    (tx, deps) =>
      steps.issueDraft(tx, deps, id, {
        ...{onDay: today, letter: text, responseDueOn: addDays(today, 5)},
        version: engagement.version,
      }),
  report:
    ({id, report}) =>
    (tx) =>
      reports.writeReport(tx, id, {summary: text, rating: null, version: report?.version ?? 0}),
  'report sent up':
    ({id}) =>
    (tx, deps) =>
      reports.proposeReport(tx, deps, id, {route: 'governor', note: null}),
  'report decided':
    ({decisions}, {pick, much}) =>
    (tx, deps) => {
      const row = decisions.at(-1) ?? one(decisions, pick)
      const outcome = (['note', 'order', 'note', 'return', 'approve'] as const)[much % 5] ?? 'note'
      return sign(tx, deps, row.id, {
        outcome,
        words: text,
        returnTo: outcome === 'return' ? 0 : null,
        version: row.version,
      } as never)
    },
  'report recalled':
    ({decisions}, {pick}) =>
    (tx, deps) =>
      recallRequest(tx, deps, one(decisions, pick).id, {reason: text, version: one(decisions, pick).version}),
  distribute:
    ({id, today}) =>
    (tx, deps) =>
      distribute(tx, deps, id, 'report', {
        recipients: [text],
        others: null,
        letter: text,
        sentOn: today,
        way: 'letter',
      }),
} satisfies Record<string, Deed>
