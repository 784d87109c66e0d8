import {type Action, can, canSome, type Deps, hasRole, type Translate} from '#core'
import {forbidden, notFound, orNotFound, pluckIds} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {loadTimeline} from '#services/history'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  createChildEntryLoader,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  withdrawalButton,
  withdrawalForm,
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {buildAuditorStatuses} from '../../auditor-status.ts'
import {listAuditUnitSigners} from '../../fieldwork/paper/signer.store.ts'
import {correctedYearField, suggestDutyFiscalYear} from '../../yearly-act.ts'
import {
  acknowledgeEthics,
  auditorDutyWithdrawal,
  confirmIndependence,
  endAuditorDuty,
  ethicsAcknowledgementCorrection,
  ethicsAcknowledgementWithdrawal,
  independenceConfirmationCorrection,
  independenceConfirmationWithdrawal,
  recordAuditorDuty,
  recordAuditorTraining,
  trainingCorrection,
  trainingWithdrawal,
} from './auditor.actions.ts'
import {
  auditorDutyFields,
  ethicsAcknowledgementFields,
  independenceConfirmationFields,
  trainingFields,
  validateDateRangeOrder,
} from './auditor.fields.ts'
import {auditorPage, auditorsPage} from './auditor.page.ts'
import {
  type AuditorRow,
  type AuditUnit,
  listIndependenceConfirmations,
  listOpenAuditUnits,
  loadAuditorRecords,
  visibleAuditor,
  visibleAuditors,
} from './auditor.store.ts'
import {
  auditorPath,
  auditorsPath,
  ethicsAcknowledgementRuleId,
  independenceConfirmationPath,
  independenceConfirmationRuleId,
} from './auditor.ts'

const auditorRoute = `${auditorsPath}/:id`

const group = {messages: 'audit', keyOf: (name: string) => `audit.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.auditors.title'), href: auditorsPath})
const correctionFields = {fiscalYear: correctedYearField, reason: correctionReason}

/**
 * Builds the help text for the date field of a yearly duty. The text states how many months the rule allows until the
 * duty is due again.
 */
async function nextDueHelp(deps: Deps, rule: string, help: string) {
  const law = await loadRuleDeadlines(deps, deps.db, {}, {months: {rule, name: 'months'}})
  return {help, values: {months: law.number('months', deps.clock.today())}}
}

/** Registers the pages and forms on the independence of the audit unit and its auditors. */
export function auditorRoutes(router: Routes, deps: Deps): void {
  const auditorFor = (action: Action<'Auditor'>) => async (ctx: Ctx) => {
    const row = await loadRequestedAuditor(ctx, deps)
    if (!can(ctx.state.caller.ability, action, 'Auditor', row)) throw forbidden()
    return row
  }
  const form = formGroup<AuditorRow>(router, deps, {
    ...group,
    load: (ctx) => loadRequestedAuditor(ctx, deps),
    above: (row, t) => [listCrumb(t), {label: fullName(row), href: auditorPath(row.id)}],
  })
  router.get(auditorsPath, async (ctx) => show(ctx, deps, 'audit/auditor/index', await loadAuditors(ctx, deps)))
  router.get(auditorRoute, (ctx) => showAuditor(ctx, deps))
  form('dutyForm', {
    path: `${auditorRoute}/duties/new`,
    postTo: `${auditorRoute}/duties`,
    load: auditorFor('record'),
    fields: auditorDutyFields,
    widgets: async () => ({
      agencyId: {options: agencyOptions(await listAuditableAgencies(deps.db))},
    }),
    check: validateDateRangeOrder,
    run: (tx, {id}, input) => recordAuditorDuty(tx, id, input),
    flash: 'audit.said.dutyRecorded',
  })
  form('dutyEnd', {
    path: `${auditorRoute}/duties/:duty/end`,
    async load(ctx: Ctx) {
      const row = await auditorFor('record')(ctx)
      const duty = (await loadAuditorRecords(deps.db, [row.id])).duties.find(({id}) => id === ctx.params.duty)
      if (!duty) throw notFound()
      return {...row, duty}
    },
    fields: {toDay: field.date({label: 'audit.duty.lastDay'})},
    version: ({duty}) => duty.version,
    page: ({duty}, t) => ({lead: `${duty.what} · ${t('audit.dutyEnd.lead')}`}),
    run: (tx, {id, duty}, {toDay}, {version}) => endAuditorDuty(tx, id, duty.id, {toDay, version}),
    flash: 'audit.said.dutyEnded',
  })
  const loadDuty = createChildEntryLoader(
    deps,
    auditorFor('record'),
    async (db, id) => (await loadAuditorRecords(db, [id])).duties,
    'duty',
  )
  form('withdrawal', {
    path: `${auditorRoute}/duties/:duty/mistake`,
    load: loadDuty,
    ...withdrawalForm(deps, auditorDutyWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.what}),
  })
  form('trainingForm', {
    path: `${auditorRoute}/trainings/new`,
    postTo: `${auditorRoute}/trainings`,
    load: auditorFor('train'),
    fields: trainingFields,
    suggest: (_, ctx) => suggestDutyFiscalYear(deps, null, parseQueryParams(ctx)),
    run: (tx, {id}, input) => recordAuditorTraining(tx, id, input),
    flash: 'audit.said.trainingRecorded',
  })
  form('removeTraining', {
    postTo: `${auditorRoute}/trainings/:training/removal`,
    ...withdrawalButton(deps, trainingWithdrawal, 'training'),
    flash: 'audit.said.trainingRemoved',
  })
  const loadTraining = createChildEntryLoader(
    deps,
    auditorFor('train'),
    async (db, id) => (await loadAuditorRecords(db, [id])).trainings,
    'training',
  )
  form('correctTraining', {
    path: `${auditorRoute}/trainings/:training/edit`,
    load: loadTraining,
    ...correctionForm(deps, trainingCorrection),
    fields: {heldOn: trainingFields.heldOn, ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('acknowledgement', {
    path: `${auditorRoute}/acknowledgement`,
    load: auditorFor('acknowledge'),
    fields: ethicsAcknowledgementFields,
    widgets: async () => ({
      acknowledgedOn: await nextDueHelp(deps, ethicsAcknowledgementRuleId, 'audit.acknowledgement.dayHelp'),
    }),
    suggest: ({id}, ctx) =>
      suggestDutyFiscalYear(deps, {rule: ethicsAcknowledgementRuleId, ownerId: id}, parseQueryParams(ctx)),
    run: (tx, {id}, input) => acknowledgeEthics(tx, deps, id, input),
    flash: 'audit.said.acknowledged',
  })
  const loadAcknowledgement = createChildEntryLoader(
    deps,
    auditorFor('acknowledge'),
    async (db, id) => (await loadAuditorRecords(db, [id])).acknowledgements,
    'entry',
  )
  form('correctAcknowledgement', {
    path: `${auditorRoute}/acknowledgement/:entry/edit`,
    load: loadAcknowledgement,
    ...correctionForm(deps, ethicsAcknowledgementCorrection),
    fields: {acknowledgedOn: field.actDay({label: 'audit.acknowledgement.day'}), ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawAcknowledgement', {
    path: `${auditorRoute}/acknowledgement/:entry/mistake`,
    load: loadAcknowledgement,
    ...withdrawalForm(deps, ethicsAcknowledgementWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t('audit.auditor.acknowledgedOn'), day: entry.acknowledgedOn}),
    }),
  })
  confirmationRoutes(router, deps)
}

function confirmationRoutes(router: Routes, deps: Deps): void {
  async function load({state, params}: Ctx) {
    const unit = (await listOpenAuditUnits(deps.db)).find(({id}) => id === params.id)
    if (!unit || !can(state.caller.ability, 'read', 'AuditUnit', unit)) throw notFound()
    if (!can(state.caller.ability, 'confirm', 'AuditUnit', unit)) throw forbidden()
    return unit
  }
  const path = independenceConfirmationPath(':id')
  const form = formGroup<AuditUnit>(router, deps, {...group, load, above: (_, t) => [listCrumb(t)]})
  form('confirmation', {
    path,
    fields: independenceConfirmationFields,
    widgets: async () => ({
      confirmedOn: await nextDueHelp(deps, independenceConfirmationRuleId, 'audit.confirmation.dayHelp'),
    }),
    suggest: ({id}, ctx) =>
      suggestDutyFiscalYear(deps, {rule: independenceConfirmationRuleId, ownerId: id}, parseQueryParams(ctx)),
    run: (tx, {id}, input) => confirmIndependence(tx, deps, id, input),
    flash: 'audit.said.confirmed',
  })
  const loadConfirmation = createChildEntryLoader(deps, load, listIndependenceConfirmations, 'entry')
  form('correctConfirmation', {
    path: `${path}/:entry/edit`,
    load: loadConfirmation,
    ...correctionForm(deps, independenceConfirmationCorrection),
    fields: {confirmedOn: field.actDay({label: 'audit.unit.confirmedOn'}), ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawConfirmation', {
    path: `${path}/:entry/mistake`,
    load: loadConfirmation,
    ...withdrawalForm(deps, independenceConfirmationWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t('audit.yearlyAct.confirmation'), day: entry.confirmedOn}),
    }),
  })
}

async function loadAuditors(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  if (!canSome(caller.ability, 'read', 'AuditUnit')) throw notFound()
  const rows = await visibleAuditors(deps.db, caller.ability)
  const ids = pluckIds(rows)
  const reached = (await listOpenAuditUnits(deps.db)).filter((unit) => can(caller.ability, 'read', 'AuditUnit', unit))
  const units = []
  for (const unit of reached)
    units.push({
      unit,
      withoutAccount: (await listAuditUnitSigners(deps.db, unit.id, deps.clock.today())).withoutAccount,
      confirmations: await listIndependenceConfirmations(deps.db, unit.id),
      panels: await loadRecordPanels(deps, caller, {subject: 'AuditUnit', id: unit.id}, lang),
    })
  const found = buildAuditorStatuses(ids, await loadAuditorRecords(deps.db, ids), deps.clock.today())
  const {actor} = caller
  const isUnlisted = hasRole(actor, 'chief-auditor', 'auditor') && !ids.includes(actor.officialId ?? '')
  return auditorsPage({rows, standings: found, units, isUnlisted}, getPageViewerContext(ctx, deps))
}

/** Loads the auditor whose ID is in the URL, if the user may see that auditor. */
async function loadRequestedAuditor(ctx: Ctx, deps: Deps): Promise<AuditorRow> {
  return orNotFound(await visibleAuditor(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showAuditor(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadRequestedAuditor(ctx, deps)
  const records = await loadAuditorRecords(deps.db, [row.id])
  const data = {
    row,
    records,
    standing: buildAuditorStatuses([row.id], records, deps.clock.today()).get(row.id),
    panels: await loadRecordPanels(deps, caller, {subject: 'Auditor', id: row.id}, lang),
    history: await loadTimeline(deps, caller, 'Auditor', row.id, lang),
  }
  show(ctx, deps, 'audit/auditor/show', auditorPage(data, getPageViewerContext(ctx, deps)))
}
