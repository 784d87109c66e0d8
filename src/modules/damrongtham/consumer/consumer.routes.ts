import {type Deps, type Reader, recordSeen, type Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {filledIn, showDocument, showIssued} from '#services/documents'
import {type Ctx, correctionForm, queryOf, type Routes, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {blank, documentView} from '../counter/paper.ts'
import {
  correctionPaths,
  named,
  orderProblems,
  stepChoice,
  stepConsequences,
  stepForm,
  stepWithdrawalFields,
} from '../counter/step.ts'
import {correctionPage, matterForms} from '../desk/matter-form.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  caseOf,
  disputeCorrection,
  disputeCorrectionFields,
  disputeSteps,
  disputeStepWithdrawal,
  emptied,
  meetingCorrection,
  meetingCorrectionFields,
  stepColumns,
  stepsTaken,
  takeDisputeStep,
} from './consumer.actions.ts'
import {disputeTemplates, noticesDocument} from './consumer.papers.ts'
import {disputes, meetingsOf, numberedDispute} from './consumer.store.ts'
import {type Case, disputePath, documentPath, duesOfDispute, meetingCorrectionPath, mostMeetings} from './consumer.ts'
import {lastDay} from './mediation.steps.ts'
import {sheetOf} from './sheet.steps.ts'

export function consumerRoutes(router: Routes, deps: Deps): void {
  router.get(documentPath(':id', ':paper'), (ctx) => showPrint(ctx, deps))

  const form = matterForms(router, deps, 'consumer')
  const paths = correctionPaths(disputePath(':id'))
  async function load(ctx: Ctx) {
    const matter = await openMatter(ctx, deps, 'edit')
    const it = await caseOf(deps, deps.db, matter)
    return {...matter, it, entry: sheetOf(it)}
  }
  async function follows(db: Reader, matter: MatterTable, t: Translate) {
    const it = await caseOf(deps, db, matter)
    return [
      ...stepConsequences(stepsTaken(it), duesOfDispute(it), t),
      ...(await matterConsequences(deps, db, matter.id, t)),
    ]
  }
  form('centreCorrection', {
    path: paths.withdraw,
    load,
    follows,
    ...withdrawalForm(deps, disputeStepWithdrawal),
    fields: stepWithdrawalFields,
    widgets: ({it}, t) => stepChoice(stepsTaken(it), t),
    page: ({title}, t) => correctionPage('withdraw', 'steps', title, t),
  })
  form('centreCorrection', {
    path: paths.correct,
    load,
    follows,
    ...correctionForm(deps, disputeCorrection),
    fields: disputeCorrectionFields,
    adapt: ({entry: dispute}) =>
      emptied(Object.values(stepColumns).flatMap((columns) => (dispute[columns[0]] ? [] : columns))),
    page: ({title}, t) => correctionPage('correct', 'papers', title, t),
    check: (input, {it, receivedOn}) => [
      ...orderProblems([receivedOn, ['noticesToldOn', input.noticesToldOn], it.today]),
      ...orderProblems([receivedOn, ['evidenceAskedOn', input.evidenceAskedOn], it.today]),
      ...orderProblems([
        lastDay(it),
        ['settledOn', input.settledOn],
        ['unsettledKnownOn', input.unsettledKnownOn],
        ['referredOn', input.referredOn],
        ['decidedOn', input.decidedOn],
        it.today,
      ]),
    ],
  })
  form('centreCorrection', {
    path: meetingCorrectionPath(':id', ':meeting'),
    async load(ctx: Ctx) {
      const loaded = await load(ctx)
      const meeting = loaded.it.meetings.find(({id}) => id === ctx.params.meeting)
      if (!meeting?.heldOn) throw notFound()
      return {...loaded, dispute: loaded.entry, entry: meeting}
    },
    follows,
    ...correctionForm(deps, meetingCorrection),
    fields: meetingCorrectionFields,
    version: ({dispute}) => dispute.version,
    values: ({entry: meeting}) => ({...meeting, mayRecord: meeting.offer !== null}),
    page: ({entry: {round}}, t) => correctionPage('correct', 'meeting', t('consumer.round', {round}), t),
    check({plannedOn, heldOn, offer, mayRecord, result}, {it, dispute, entry: meeting, receivedOn}) {
      const {round} = meeting
      const earliest = it.meetings[round - 2]?.heldOn ?? receivedOn
      const endedOn = dispute.settledOn ?? (result === 'failed' ? dispute.referredOn : dispute.unsettledKnownOn)
      const next = result === meeting.result ? (it.meetings[round]?.heldOn ?? endedOn) : null
      return [
        ...orderProblems([earliest, ['plannedOn', plannedOn]]),
        ...orderProblems([earliest, ['heldOn', heldOn], next, it.today]),
        ...(offer && !mayRecord ? [problemAt('mayRecord', 'consumer.problem.mayRecord')] : []),
        ...(result === 'again' && round >= mostMeetings(it)
          ? [problemAt('result', 'centreCorrection.problem.lastMeeting')]
          : []),
      ]
    },
  })
  // This route is registered last, because `:step` would also match the paths above.
  form('step', {
    path: `${disputePath(':id')}/:step`,
    async load(ctx: Ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const name = String(ctx.params.step)
      return {...matter, name, step: named(disputeSteps, name), it: await caseOf(deps, deps.db, matter)}
    },
    ...stepForm<Case>(deps, 'consumer', takeDisputeStep),
    version: ({it}) => it.dispute?.version ?? 0,
  })
}

/**
 * Shows a dispute's document, only to the centre's staff. Showing one with the buyer's name is recorded in the audit
 * trail.
 */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, petitionerKind} = await openMatter(ctx, deps, 'edit')
  const {db, keys} = deps
  const documentName = String(ctx.params.paper)
  const dispute = orNotFound(await numberedDispute(db, id))
  const form = documentName === 'notices' ? null : named(disputeTemplates, documentName)
  const ofMeeting = documentName === 'invitation' || documentName === 'record'
  const meetings = ofMeeting ? await meetingsOf(db, [id]) : []
  const subjectId = ofMeeting ? meetings.find(({round}) => String(round) === queryOf(ctx).round)?.id : id
  if (!subjectId) throw notFound()
  const mayName = dispute.mayName === 1 && petitionerKind !== 'secret' && !ctx.state.caller.actor.token
  const name = mayName ? identityOf(keys, await petitionerOf(db, id))?.name : null
  const fill = {buyer: name ?? blank, ...(name && {petitioner: name})}
  if (form) await showIssued(ctx, deps, form, subjectId, {fill})
  else await showDocument(ctx, deps, documentView, filledIn((await noticesDocument(deps, dispute)).model, fill))
  if (name) await recordSeen(deps, ctx.state.caller, async (tx) => disputes.tell(tx, dispute, 'printed'))
}
