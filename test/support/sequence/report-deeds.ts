// What people may try with the reports of an engagement.
import * as steps from '#modules/audit/engagement/step.actions.ts'
import {distribute} from '#modules/audit/report/distribution.actions.ts'
import * as reports from '#modules/audit/report/report.actions.ts'
import {sign} from '#services/approvals'
import {recallPaper} from '#services/approvals/decision.actions.ts'
import {addDays} from '#thai'
import {type Deed, one, words} from './deed.ts'

export const reportDeeds = {
  'draft issued':
    ({id, today, engagement}) =>
    (work, deps) =>
      steps.issueDraft(work, deps, id, {
        ...{onDay: today, letter: words, responseDueOn: addDays(today, 5)},
        version: engagement.version,
      }),
  report:
    ({id, report}) =>
    (work) =>
      reports.writeReport(work, id, {summary: words, rating: null, version: report?.version ?? 0}),
  'report sent up':
    ({id}) =>
    (work, deps) =>
      reports.proposeReport(work, deps, id, {route: 'governor', note: null}),
  'report decided':
    ({decisions}, {pick, much}) =>
    (work, deps) => {
      const row = decisions.at(-1) ?? one(decisions, pick)
      const outcome = (['note', 'order', 'note', 'return', 'approve'] as const)[much % 5] ?? 'note'
      return sign(work, deps, row.id, {
        outcome,
        words,
        returnTo: outcome === 'return' ? 0 : null,
        version: row.version,
      } as never)
    },
  'report recalled':
    ({decisions}, {pick}) =>
    (work, deps) =>
      recallPaper(work, deps, one(decisions, pick).id, {reason: words, version: one(decisions, pick).version}),
  distribute:
    ({id, today}) =>
    (work) =>
      distribute(work, id, 'report', {recipients: [words], others: null, letter: words, sentOn: today, way: 'letter'}),
} satisfies Record<string, Deed>
