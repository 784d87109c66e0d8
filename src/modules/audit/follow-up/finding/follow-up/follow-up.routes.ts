import {type Action, can, type Deps, type Reader} from '#core'
import {conflict, forbidden, orNotFound, Refusal} from '#lib'
import {buildUnfulfilledDutyRoundDropdown, preselectDutyRoundFromQuery} from '#modules/compliance'
import {formatBaht} from '#thai'
import {
  type Ctx,
  correctionReason,
  createChildEntryLoader,
  createRecordByIdLoader,
  type FormViewContext,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  type PageViewerContext,
  type Routes,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {buildMistakenFileRemovalForm} from '../../../wrong-files-form.ts'
import {isClosedWithOutstandingDebt} from '../balance.ts'
import {listFindingProblems} from '../finding.invariants.ts'
import {findingById, findings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {buildFindingFormCrumbs} from '../finding-forms.ts'
import {reopenedDemandReplyDueDate} from '../others/others.demand.ts'
import {receiptRoutes} from '../receipt/receipt.routes.ts'
import {loadFindingDutyPeriods} from '../rule-subject/rule-subject.rounds.ts'
import type {FindingTable} from '../tables.ts'
import {
  loadExtensionRequestSummary,
  loadFindingClosureSummary,
  loadFindingVerificationSummary,
} from './decision.page.ts'
import {
  assertFindingInFollowUp,
  closeFinding,
  decideFindingExtension,
  recordFollowUp,
  reopenFinding,
  verifyFinding,
} from './follow-up.actions.ts'
import {
  buildUnpaidClosureReasonWidget,
  extensionFields,
  followUpFields,
  followUpTextField,
  type StepReceipt,
  unpaidClosureReasonField,
  verificationFields,
} from './follow-up.fields.ts'
import {
  type FollowUpFindingRow,
  findPermittedFinding,
  hasAgencyEvidence,
  listEffectiveFollowUps,
  listFindingFollowUps,
} from './follow-up.store.ts'
import {awaitingResponseMessage, findLatestDueDateEntry, followUpWithdrawalPermissions} from './follow-up.ts'
import {followUpWithdrawal, listFindingFilesFromAgency, removeAgencyFiles} from './follow-up.withdrawal.actions.ts'

const buildReceiptWidgets = ({toReturn, returned}: FollowUpFindingRow) =>
  toReturn === null
    ? {returned: null, receiptOn: null}
    : {returned: {help: 'followUp.form.returnedSoFar', values: {amount: returned ?? 0}}}

/** What auditors can do about an issued finding, each on its own page. */
export function followUpRoutes(router: Routes, deps: Deps): void {
  followUpWithdrawalRoutes(router, deps)
  receiptRoutes(router, deps)
  const form = formGroup<FollowUpFindingRow>(router, deps, {messages: 'followUp', above: buildFindingFormCrumbs})
  const step = (name: string, action: Action<'Finding'>) => ({
    path: `${findingPath(':id')}/${name}`,
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      const row = orNotFound(await findPermittedFinding(deps.db, ability, 'inspect', idParam(ctx)))
      if (!can(ability, action, 'Finding', row)) throw forbidden()
      return row
    },
    values: () => ({onDay: deps.clock.today()}),
    version: (row: FollowUpFindingRow) => row.version,
    lead: ({title, agencyName}: FollowUpFindingRow) => ({title, agency: agencyName}),
  })
  /** Returns form options that show a summary of the matter to decide above the form. */
  const withSummary = (
    summaryOf: (deps: Deps, row: FollowUpFindingRow, reader: PageViewerContext) => Promise<object>,
  ) => ({
    view: 'audit/follow-up/decision',
    model: async (row: FollowUpFindingRow, {page}: FormViewContext, ctx: Ctx) => ({
      ...(await page()),
      summary: await summaryOf(deps, row, getPageViewerContext(ctx, deps)),
    }),
  })
  const check = ({onDay, returned, receiptOn}: Partial<StepReceipt & {onDay: string}>, {id}: FollowUpFindingRow) =>
    listFindingProblems({db: deps.db, today: deps.clock.today()}, id, (stored) => ({
      acts: [...stored.acts, ...(onDay ? [{id: '', day: onDay, field: 'onDay'}] : [])],
      returned: (stored.returned ?? 0) + (returned ?? 0),
      receipts: [
        ...stored.receipts,
        {id: '', receivedOn: receiptOn ?? deps.clock.today(), amount: returned ?? 0, reference: null},
      ],
    }))
  function requireHeard(row: FollowUpFindingRow): void {
    assertFindingInFollowUp(row)
    const waiting = awaitingResponseMessage(row, deps.clock.today())
    if (waiting) throw new Refusal('conflict', waiting)
  }
  form('follow-ups', {
    ...step('follow-ups', 'follow-up'),
    requireOpen(row) {
      if (!isClosedWithOutstandingDebt(row)) assertFindingInFollowUp(row)
    },
    fields: followUpFields,
    adapt: ({toReturn}, {state}) =>
      toReturn === null || state.body.repaidTotal === undefined ? {repaidTotal: null} : {},
    check,
    widgets: async (row, t) => ({
      ...buildReceiptWidgets(row),
      ...buildUnfulfilledDutyRoundDropdown(await loadFindingDutyPeriods(deps, row, 'followUp'), t),
    }),
    suggest: async (row, ctx) => preselectDutyRoundFromQuery(await loadFindingDutyPeriods(deps, row, 'followUp'), ctx),
    run: (tx, {id}, input, {version}) => recordFollowUp(tx, id, {...input, version}),
  })
  form('extension', {
    ...step('extension', 'extend'),
    ...withSummary(loadExtensionRequestSummary),
    requireOpen(row) {
      assertFindingInFollowUp(row)
      if (row.extensionAskedOn === null) throw conflict('followUp.problem.noExtensionAsked')
    },
    fields: extensionFields,
    async values({id}) {
      const request = (await listFindingFollowUps(deps.db, id)).findLast(({kind}) => kind === 'extension-asked')
      return {newDueOn: request?.newDueOn}
    },
    check: ({outcome, newDueOn}) =>
      outcome === 'grant' && newDueOn === null ? [buildFieldError('newDueOn', 'form.required')] : [],
    run: (tx, {id}, input, {version}) => decideFindingExtension(tx, id, {...input, version}),
  })
  form('verification', {
    ...step('verification', 'verify'),
    ...withSummary(loadFindingVerificationSummary),
    requireOpen: requireHeard,
    fields: verificationFields,
    check,
    widgets: async (row) => ({
      ...buildReceiptWidgets(row),
      files: (await hasAgencyEvidence(deps.db, row.id))
        ? {}
        : {optional: false, help: 'followUp.form.verification.filesNeeded'},
    }),
    run: (tx, {id}, {files, ...input}, {version}) => verifyFinding(tx, id, {...input, version}, files),
  })
  form('closure', {
    ...step('closure', 'close'),
    ...withSummary(loadFindingClosureSummary),
    requireOpen(row) {
      requireHeard(row)
      if (row.verifiedOn === null) throw conflict('followUp.problem.notVerified')
    },
    fields: {
      onDay: field.actDay({label: 'followUp.form.onDay', optional: true}),
      words: followUpTextField('closure'),
      unreturnedReason: unpaidClosureReasonField,
    },
    widgets: (row) => ({unreturnedReason: buildUnpaidClosureReasonWidget(row)}),
    run: (tx, {id}, input, {version}) => closeFinding(tx, id, {...input, version}),
  })
  form('reopening', {
    ...step('reopening', 'close'),
    requireOpen({state, engagementState}) {
      if (state !== 'closed') throw conflict('followUp.problem.notClosed')
      if (engagementState === 'closed') throw conflict('followUp.problem.engagementClosed')
    },
    fields: {words: followUpTextField('reopening')},
    run: async (tx, row, input, {version}) =>
      reopenFinding(tx, row.id, {...input, version}, await reopenedDemandReplyDueDate(deps, tx.db, row, tx.today)),
  })
}

const fields = {
  dueOn: field.asRemovableField(field.plannedDay({help: true})),
  reason: correctionReason,
}

const withdrawableSteps = async (db: Reader, findingId: string) =>
  (await listEffectiveFollowUps(db, findingId)).filter(({kind}) => kind in followUpWithdrawalPermissions)

function followUpWithdrawalRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<FindingTable>(router, deps, {messages: 'auditCorrection', above: buildFindingFormCrumbs})
  const followable = createRecordByIdLoader(deps, findings, 'follow-up')
  form('files', {
    path: `${findingPath(':id')}/agency-files/removal`,
    load: followable,
    ...buildMistakenFileRemovalForm(({id}: FindingTable) => listFindingFilesFromAgency(deps.db, id)),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => removeAgencyFiles(tx, id, input, version),
  })
  const loadStep = createChildEntryLoader(deps, followable, withdrawableSteps, 'step')
  form('withdrawal', {
    path: `${findingPath(':id')}/follow-ups/:step/mistake`,
    load: loadStep,
    ...withdrawalForm(deps, followUpWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`followUp.kind.${entry.kind}`), day: entry.onDay}),
    }),
    fields,
    async adapt({id, entry}) {
      return findLatestDueDateEntry(await listEffectiveFollowUps(deps.db, id))?.id === entry.id ? {} : {dueOn: null}
    },
    async suggest({id, entry}) {
      const others = (await listEffectiveFollowUps(deps.db, id)).filter((step) => step.id !== entry.id)
      return {dueOn: findLatestDueDateEntry(others)?.newDueOn ?? entry.wasDueOn}
    },
    async follows(db, {id}, t) {
      const row = await findingById(db, id)
      const dates = (['lastFollowedUpOn', 'verifiedOn', 'extensionAskedOn', 'dueOn'] as const).map((name) => ({
        label: t(`auditCorrection.follows.${name}`),
        value: row?.[name] ? t('auditCorrection.day', {day: row[name]}) : null,
      }))
      const repaid = t('audit.baht', {amount: formatBaht(row?.returned ?? 0)})
      return [...dates, {label: t('finding.field.returned'), value: repaid}]
    },
  })
}
