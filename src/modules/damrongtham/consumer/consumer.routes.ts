import {type Deps, type Reader, recordReadAccess, type Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {fillRestrictedPassagesInModel, showDocument, showIssuedDocument} from '#services/documents'
import {type Ctx, correctionForm, parseQueryParams, type Routes, withdrawalForm} from '#web'
import {buildFieldError} from '#web/fields'
import {dottedFillInLine, serviceCounterPrintViewName} from '../counter/paper.ts'
import {
  buildCaseStepFormOptions,
  buildCompletedStepOptions,
  buildCorrectionAndWithdrawalPaths,
  describeStepWithdrawalEffects,
  requireOwnProperty,
  stepWithdrawalFields,
  validateNotInFuture,
} from '../counter/step.ts'
import {buildCorrectionFormLabels, createMatterFormGroup} from '../desk/matter-form.ts'
import {describeMatterCorrectionEffects} from '../matter/consequences.ts'
import {requireMatter} from '../matter/load.ts'
import {loadPetitioner} from '../matter/matter.store.ts'
import {decryptPetitionerIdentity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  disputeCorrection,
  disputeCorrectionFields,
  disputeStepColumns,
  disputeSteps,
  disputeStepWithdrawal,
  executeDisputeStep,
  listTakenDisputeSteps,
  loadDisputeCase,
  mediationCorrection,
  mediationCorrectionFields,
  toNullColumns,
} from './consumer.actions.ts'
import {listDisputeDateProblems} from './consumer.invariants.ts'
import {buildConsumerReceipt, disputeTemplates} from './consumer.papers.ts'
import {disputes, findDisputeWithNumber, listMediations} from './consumer.store.ts'
import {
  type DisputeCase,
  disputeDocumentPath,
  disputePath,
  listDisputeDeadlines,
  maxMediationMeetings,
  mediationCorrectionPath,
} from './consumer.ts'
import {requireDispute} from './sheet.steps.ts'

export function consumerRoutes(router: Routes, deps: Deps): void {
  router.get(disputeDocumentPath(':id', ':paper'), (ctx) => showPrint(ctx, deps))

  const form = createMatterFormGroup(router, deps, 'consumer')
  const paths = buildCorrectionAndWithdrawalPaths(disputePath(':id'))
  async function load(ctx: Ctx) {
    const matter = await requireMatter(ctx, deps, 'edit')
    const it = await loadDisputeCase(deps, deps.db, matter)
    return {...matter, it, entry: requireDispute(it)}
  }
  async function follows(db: Reader, matter: MatterTable, t: Translate) {
    const it = await loadDisputeCase(deps, db, matter)
    return [
      ...describeStepWithdrawalEffects(listTakenDisputeSteps(it), listDisputeDeadlines(it), t),
      ...(await describeMatterCorrectionEffects(deps, db, matter.id, t)),
    ]
  }
  form('centreCorrection', {
    path: paths.withdraw,
    load,
    follows,
    ...withdrawalForm(deps, disputeStepWithdrawal),
    fields: stepWithdrawalFields,
    widgets: ({it}, t) => buildCompletedStepOptions(listTakenDisputeSteps(it), t),
    page: ({title}, t) => buildCorrectionFormLabels('withdraw', 'steps', title, t),
  })
  form('centreCorrection', {
    path: paths.correct,
    load,
    follows,
    ...correctionForm(deps, disputeCorrection),
    fields: disputeCorrectionFields,
    adapt: ({entry: dispute}) =>
      toNullColumns(Object.values(disputeStepColumns).flatMap((columns) => (dispute[columns[0]] ? [] : columns))),
    page: ({title}, t) => buildCorrectionFormLabels('correct', 'papers', title, t),
    check: (input, {it}) => [
      ...validateNotInFuture(
        input,
        ['noticesToldOn', 'evidenceAskedOn', 'settledOn', 'unsettledKnownOn', 'referredOn', 'decidedOn'],
        it.today,
      ),
      ...listDisputeDateProblems(input, it),
    ],
  })
  form('centreCorrection', {
    path: mediationCorrectionPath(':id', ':meeting'),
    async load(ctx: Ctx) {
      const loaded = await load(ctx)
      const meeting = loaded.it.meetings.find(({id}) => id === ctx.params.meeting)
      if (!meeting?.heldOn) throw notFound()
      return {...loaded, dispute: loaded.entry, entry: meeting}
    },
    follows,
    ...correctionForm(deps, mediationCorrection),
    fields: mediationCorrectionFields,
    version: ({dispute}) => dispute.version,
    values: ({entry: meeting}) => ({...meeting, mayRecord: meeting.offer !== null}),
    page: ({entry: {round}}, t) => buildCorrectionFormLabels('correct', 'meeting', t('consumer.round', {round}), t),
    check({plannedOn, heldOn, offer, mayRecord, result}, {it, entry: meeting}) {
      const {round} = meeting
      // Another result withdraws the later steps, and a failed meeting dates the finding that the dispute is unsettled.
      const isSameResult = result === meeting.result
      const later = isSameResult ? it : {...it, dispute: null, meetings: it.meetings.slice(0, round)}
      const dates = {plannedOn, heldOn, invitedOn: null, ...(result === 'failed' && {unsettledKnownOn: null})}
      return [
        ...validateNotInFuture({heldOn}, ['heldOn'], it.today),
        ...listDisputeDateProblems(dates, later, round),
        ...(offer && !mayRecord ? [buildFieldError('mayRecord', 'consumer.problem.mayRecord')] : []),
        ...(result === 'again' && round >= maxMediationMeetings(it)
          ? [buildFieldError('result', 'centreCorrection.problem.lastMeeting')]
          : []),
      ]
    },
  })
  // This route is registered last, because `:step` would also match the paths above.
  form('step', {
    path: `${disputePath(':id')}/:step`,
    async load(ctx: Ctx) {
      const matter = await requireMatter(ctx, deps, 'edit')
      const name = String(ctx.params.step)
      return {
        ...matter,
        name,
        step: requireOwnProperty(disputeSteps, name),
        it: await loadDisputeCase(deps, deps.db, matter),
      }
    },
    ...buildCaseStepFormOptions<DisputeCase>(deps, 'consumer', executeDisputeStep, ({matter}) => ({
      unitId: matter.unitId,
      matterId: matter.id,
    })),
    version: ({it}) => it.dispute?.version ?? 0,
  })
}

/**
 * Shows a dispute's document, only to the centre's staff. Showing one with the buyer's name is recorded in the audit
 * trail.
 */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, petitionerKind} = await requireMatter(ctx, deps, 'edit')
  const {db, keys} = deps
  const documentName = String(ctx.params.paper)
  const dispute = orNotFound(await findDisputeWithNumber(db, id))
  const form = documentName === 'notices' ? null : requireOwnProperty(disputeTemplates, documentName)
  const ofMeeting = documentName === 'invitation' || documentName === 'record'
  const meetings = ofMeeting ? await listMediations(db, [id]) : []
  const subjectId = ofMeeting ? meetings.find(({round}) => String(round) === parseQueryParams(ctx).round)?.id : id
  if (!subjectId) throw notFound()
  const mayName = dispute.mayName === 1 && petitionerKind !== 'secret'
  const name = mayName ? decryptPetitionerIdentity(keys, await loadPetitioner(db, id))?.name : null
  const fill = {buyer: name ?? dottedFillInLine, ...(name && {petitioner: name})}
  if (form) await showIssuedDocument(ctx, deps, form, subjectId, {fill})
  else
    await showDocument(
      ctx,
      deps,
      serviceCounterPrintViewName,
      fillRestrictedPassagesInModel((await buildConsumerReceipt(deps, dispute)).model, fill),
    )
  if (name) await recordReadAccess(deps, ctx.state.caller, async (tx) => disputes.tell(tx, dispute, 'printed'))
}
