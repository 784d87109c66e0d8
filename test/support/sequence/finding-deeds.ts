// The operations that random sequences may try on an engagement's findings, from the first draft to verified closure.

import * as responses from '#modules/audit/follow-up/auditee/response.actions.ts'
import {
  askExtension,
  confirmCompletion,
  reportProgress,
  returnCompletion,
} from '#modules/audit/follow-up/auditee/response.actions.ts'
import * as findings from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import * as followUp from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import {type Deed, one, text, upload} from './deed.ts'
import type {Scene} from './office.ts'

const finding = ({engagement}: Scene, much: number) => ({
  title: text,
  severity: 'สูง',
  seriousNotedOn: null,
  agencyId: engagement.agencyId,
  ...{criteria: text, conditionFound: text, cause: text, effect: text, owner: text, dueOn: '2027-12-31'},
  recommendation: much % 4 === 0 ? null : text,
  ...{damage: null, wronglyPaid: null, toReturn: null, returned: null},
  papers: [],
})

export const findingDeeds = {
  finding:
    (scene, {much}) =>
    (tx) =>
      findings.addFinding(tx, scene.id, {...finding(scene, much), version: 0} as never),
  'finding changed':
    (scene, {pick}) =>
    (tx) =>
      findings.changeFinding(tx, one(scene.findings, pick).id, {
        ...finding(scene, 1),
        version: one(scene.findings, pick).version,
      } as never),
  'finding withdrawn':
    ({findings: all}, {pick}) =>
    (tx, deps) =>
      findings.draftWithdrawal.run(tx, deps, one(all, pick), {reason: text}),
  answer:
    ({findings: all, responses: given}, {pick, much}) =>
    (tx) => {
      const row = all.find(({state}) => state === 'issued') ?? one(all, pick)
      const waiting = given.find(({findingId, confirmedOn}) => findingId === row.id && confirmedOn === null)
      return responses.giveResponse(tx, row.id, {
        ...{stance: 'agree', reasons: null, action: text, owner: text, actionDueOn: '2028-12-31'},
        confirm: much % 4 === 0,
        version: waiting?.version ?? 0,
      })
    },
  'answer confirmed':
    ({responses: given}, {pick}) =>
    (tx) => {
      const row = given.find(({confirmedOn}) => confirmedOn === null) ?? one(given, pick)
      return responses.confirmResponse(tx, row.findingId, {version: row.version})
    },
  'answer returned':
    ({responses: given}, {pick}) =>
    (tx) =>
      responses.returnResponse(tx, one(given, pick).findingId, {words: text, version: one(given, pick).version}),
  progress:
    ({findings: all}, {pick, much}) =>
    (tx) =>
      reportProgress(tx, one(all, pick).id, {words: text, percent: much % 2 === 0 ? 100 : 40}, [upload()]),
  'completion confirmed':
    ({findings: all}, {pick}) =>
    (tx) => {
      const row = all.find(({doneAwaitsHeadOn}) => doneAwaitsHeadOn !== null) ?? one(all, pick)
      return confirmCompletion(tx, row.id, {version: row.version})
    },
  'completion returned':
    ({findings: all}, {pick}) =>
    (tx) =>
      returnCompletion(tx, one(all, pick).id, {words: text, version: one(all, pick).version}),
  'extension asked':
    ({findings: all}, {pick}) =>
    (tx) =>
      askExtension(tx, one(all, pick).id, {newDueOn: '2028-12-31', words: text}),
  'extension decided':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.decideExtension(tx, one(all, pick).id, {
        ...{outcome: 'refuse', newDueOn: null, words: text},
        version: one(all, pick).version,
      }),
  'followed up':
    ({today, findings: all}, {pick}) =>
    (tx) =>
      followUp.recordFollowUp(tx, one(all, pick).id, {
        ...{onDay: today, words: text, returned: null},
        version: one(all, pick).version,
      }),
  verify:
    ({today, findings: all}, {pick, much}) =>
    (tx) =>
      followUp.verifyFinding(
        tx,
        one(all, pick).id,
        {
          ...{outcome: much % 4 === 0 ? 'not-verified' : 'verified', onDay: today, words: text, returned: null},
          version: one(all, pick).version,
        },
        [upload()],
      ),
  'finding closed':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.closeFinding(tx, one(all, pick).id, {words: text, version: one(all, pick).version}),
  'finding reopened':
    ({findings: all}, {pick}) =>
    (tx) =>
      followUp.reopenFinding(tx, one(all, pick).id, {words: text, version: one(all, pick).version}),
} satisfies Record<string, Deed>
