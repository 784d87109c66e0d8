// The operations that random sequences may try on an engagement's findings, from the first draft to verified closure.

import * as responses from '#modules/audit/follow-up/auditee/response.actions.ts'
import {
  confirmCorrectiveActionComplete,
  rejectReportedCompletion,
  reportFindingProgress,
  requestFindingExtension,
} from '#modules/audit/follow-up/auditee/response.actions.ts'
import * as findings from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import * as followUp from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import type {EngagementSnapshot} from './office.ts'
import {fillerText, pickRow, type SequenceOperation, uniqueEvidenceUpload} from './operation.ts'

const finding = ({engagement}: EngagementSnapshot, much: number) => ({
  title: fillerText,
  severity: 'สูง',
  seriousNotedOn: null,
  agencyId: engagement.agencyId,
  ...{
    criteria: fillerText,
    conditionFound: fillerText,
    cause: fillerText,
    effect: fillerText,
    owner: fillerText,
    dueOn: '2027-12-31',
  },
  recommendation: much % 4 === 0 ? null : fillerText,
  ...{damage: null, wronglyPaid: null, toReturn: null, returned: null},
  papers: [],
})

export const findingOperations = {
  finding:
    (scene, {much}) =>
    (tx) =>
      findings.addFinding(tx, scene.id, {...finding(scene, much), version: 0} as never),
  'finding changed':
    (scene, {pick}) =>
    (tx) =>
      findings.changeFinding(tx, pickRow(scene.findings, pick).id, {
        ...finding(scene, 1),
        version: pickRow(scene.findings, pick).version,
      } as never),
  'finding withdrawn':
    ({findings: all}, {pick}) =>
    (tx, deps) =>
      findings.draftFindingWithdrawal.run(tx, deps, pickRow(all, pick), {reason: fillerText}),
  answer:
    ({findings: all, responses: given}, {pick, much}) =>
    (tx) => {
      const row = all.find(({state}) => state === 'issued') ?? pickRow(all, pick)
      const waiting = given.find(({findingId, confirmedOn}) => findingId === row.id && confirmedOn === null)
      return responses.saveFindingResponse(tx, row.id, {
        ...{stance: 'agree', reasons: null, action: fillerText, owner: fillerText, actionDueOn: '2028-12-31'},
        confirm: much % 4 === 0,
        version: waiting?.version ?? 0,
      })
    },
  'answer confirmed':
    ({responses: given}, {pick}) =>
    (tx) => {
      const row = given.find(({confirmedOn}) => confirmedOn === null) ?? pickRow(given, pick)
      return responses.confirmResponse(tx, row.findingId, {version: row.version})
    },
  'answer returned':
    ({responses: given}, {pick}) =>
    (tx) =>
      responses.returnResponse(tx, pickRow(given, pick).findingId, {
        words: fillerText,
        version: pickRow(given, pick).version,
      }),
  progress:
    ({findings: all}, {pick, much}) =>
    (tx) =>
      reportFindingProgress(tx, pickRow(all, pick).id, {words: fillerText, percent: much % 2 === 0 ? 100 : 40}, [
        uniqueEvidenceUpload(),
      ]),
  'completion confirmed':
    ({findings: all}, {pick}) =>
    (tx) => {
      const row = all.find(({doneAwaitsHeadOn}) => doneAwaitsHeadOn !== null) ?? pickRow(all, pick)
      return confirmCorrectiveActionComplete(tx, row.id, {version: row.version})
    },
  'completion returned':
    ({findings: all}, {pick}) =>
    (tx) =>
      rejectReportedCompletion(tx, pickRow(all, pick).id, {words: fillerText, version: pickRow(all, pick).version}),
  'extension asked':
    ({findings: all}, {pick}) =>
    (tx) =>
      requestFindingExtension(tx, pickRow(all, pick).id, {newDueOn: '2028-12-31', words: fillerText}),
  'extension decided':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.decideFindingExtension(tx, pickRow(all, pick).id, {
        ...{outcome: 'refuse', newDueOn: null, words: fillerText},
        version: pickRow(all, pick).version,
      }),
  'followed up':
    ({today, findings: all}, {pick}) =>
    (tx) =>
      followUp.recordFollowUp(tx, pickRow(all, pick).id, {
        ...{onDay: today, words: fillerText, returned: null},
        version: pickRow(all, pick).version,
      }),
  verify:
    ({today, findings: all}, {pick, much}) =>
    (tx) =>
      followUp.verifyFinding(
        tx,
        pickRow(all, pick).id,
        {
          ...{outcome: much % 4 === 0 ? 'not-verified' : 'verified', onDay: today, words: fillerText, returned: null},
          version: pickRow(all, pick).version,
        },
        [uniqueEvidenceUpload()],
      ),
  'finding closed':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.closeFinding(tx, pickRow(all, pick).id, {words: fillerText, version: pickRow(all, pick).version}),
  'finding reopened':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.reopenFinding(tx, pickRow(all, pick).id, {words: fillerText, version: pickRow(all, pick).version}),
} satisfies Record<string, SequenceOperation>
