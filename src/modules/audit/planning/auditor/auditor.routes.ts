import {type Action, can, canSome, type Deps, hasRole, type Translate} from '#core'
import {forbidden, idsOf, notFound, orNotFound} from '#lib'
import {deadlines} from '#modules/compliance'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  idParam,
  loadEntry,
  panelsOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  withdrawalButton,
  withdrawalForm,
} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {staffOf} from '../../fieldwork/paper/signer.store.ts'
import {standings} from '../../standing.ts'
import {correctedYearField, suggestCountedYear} from '../../yearly-act.ts'
import {
  acknowledgeEthics,
  acknowledgementCorrection,
  acknowledgementWithdrawal,
  confirmationCorrection,
  confirmationWithdrawal,
  confirmIndependence,
  dutyWithdrawal,
  finishDuty,
  recordDuty,
  recordTraining,
  trainingCorrection,
  trainingWithdrawal,
} from './auditor.actions.ts'
import {acknowledgementFields, checkPeriod, confirmationFields, dutyFields, trainingFields} from './auditor.fields.ts'
import {auditorPage, auditorsPage} from './auditor.page.ts'
import {
  type AuditorRow,
  type AuditUnit,
  auditUnits,
  confirmationsOf,
  recordsOf,
  visibleAuditor,
  visibleAuditors,
} from './auditor.store.ts'
import {auditorPath, auditorsPath, confirmationPath, ethicsRule, independenceRule} from './auditor.ts'

const one = `${auditorsPath}/:id`

const group = {messages: 'audit', keyOf: (name: string) => `audit.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.auditors.title'), href: auditorsPath})
const correctionFields = {fiscalYear: correctedYearField, reason: correctionReason}

/**
 * Builds the help text for the date field of a yearly duty. The text states how many months the rule allows until the
 * duty is due again.
 */
async function nextDueHelp(deps: Deps, rule: string, help: string) {
  const law = await deadlines(deps, deps.db, {}, {months: {rule, name: 'months'}})
  return {help, values: {months: law.number('months', deps.clock.today())}}
}

/** Registers the pages and forms on the independence of the audit unit and its auditors. */
export function auditorRoutes(router: Routes, deps: Deps): void {
  const auditorFor = (action: Action<'Auditor'>) => async (ctx: Ctx) => {
    const row = await auditorOf(ctx, deps)
    if (!can(ctx.state.caller.ability, action, 'Auditor', row)) throw forbidden()
    return row
  }
  const form = formGroup<AuditorRow>(router, deps, {
    ...group,
    load: (ctx) => auditorOf(ctx, deps),
    above: (row, t) => [listCrumb(t), {label: fullName(row), href: auditorPath(row.id)}],
  })
  listRoutes(router, deps, {path: auditorsPath, view: 'audit/auditor/index', page: (ctx) => loadAuditors(ctx, deps)})
  router.get(one, (ctx) => showAuditor(ctx, deps))
  form('dutyForm', {
    path: `${one}/duties/new`,
    postTo: `${one}/duties`,
    load: auditorFor('record'),
    fields: dutyFields,
    widgets: async () => ({
      agencyId: {options: agencyOptions(await agencies(deps.db))},
    }),
    check: checkPeriod,
    run: (tx, {id}, input) => recordDuty(tx, id, input),
    flash: 'audit.said.dutyRecorded',
  })
  form('dutyEnd', {
    path: `${one}/duties/:duty/end`,
    async load(ctx: Ctx) {
      const row = await auditorFor('record')(ctx)
      const duty = (await recordsOf(deps.db, [row.id])).duties.find(({id}) => id === ctx.params.duty)
      if (!duty) throw notFound()
      return {...row, duty}
    },
    fields: {toDay: field.date({label: 'audit.duty.lastDay'})},
    version: ({duty}) => duty.version,
    page: ({duty}, t) => ({lead: `${duty.what} · ${t('audit.dutyEnd.lead')}`}),
    run: (tx, {id, duty}, {toDay}, {version}) => finishDuty(tx, id, duty.id, {toDay, version}),
    flash: 'audit.said.dutyEnded',
  })
  const loadDuty = loadEntry(deps, auditorFor('record'), async (db, id) => (await recordsOf(db, [id])).duties, 'duty')
  form('withdrawal', {
    path: `${one}/duties/:duty/mistake`,
    load: loadDuty,
    ...withdrawalForm(deps, dutyWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}) => ({what: entry.what}),
  })
  form('trainingForm', {
    path: `${one}/trainings/new`,
    postTo: `${one}/trainings`,
    load: auditorFor('train'),
    fields: trainingFields,
    suggest: (_, ctx) => suggestCountedYear(deps, null, queryOf(ctx)),
    run: (tx, {id}, input) => recordTraining(tx, id, input),
    flash: 'audit.said.trainingRecorded',
  })
  form('removeTraining', {
    postTo: `${one}/trainings/:training/removal`,
    ...withdrawalButton(deps, trainingWithdrawal, 'training'),
    flash: 'audit.said.trainingRemoved',
  })
  const loadTraining = loadEntry(
    deps,
    auditorFor('train'),
    async (db, id) => (await recordsOf(db, [id])).trainings,
    'training',
  )
  form('correctTraining', {
    path: `${one}/trainings/:training/edit`,
    load: loadTraining,
    ...correctionForm(deps, trainingCorrection),
    fields: {heldOn: trainingFields.heldOn, ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('acknowledgement', {
    path: `${one}/acknowledgement`,
    load: auditorFor('acknowledge'),
    fields: acknowledgementFields,
    widgets: async () => ({acknowledgedOn: await nextDueHelp(deps, ethicsRule, 'audit.acknowledgement.dayHelp')}),
    suggest: ({id}, ctx) => suggestCountedYear(deps, {rule: ethicsRule, ownerId: id}, queryOf(ctx)),
    run: (tx, {id}, input) => acknowledgeEthics(tx, deps, id, input),
    flash: 'audit.said.acknowledged',
  })
  const loadAcknowledgement = loadEntry(
    deps,
    auditorFor('acknowledge'),
    async (db, id) => (await recordsOf(db, [id])).acknowledgements,
    'entry',
  )
  form('correctAcknowledgement', {
    path: `${one}/acknowledgement/:entry/edit`,
    load: loadAcknowledgement,
    ...correctionForm(deps, acknowledgementCorrection),
    fields: {acknowledgedOn: field.actDay({label: 'audit.acknowledgement.day'}), ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawAcknowledgement', {
    path: `${one}/acknowledgement/:entry/mistake`,
    load: loadAcknowledgement,
    ...withdrawalForm(deps, acknowledgementWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t('audit.auditor.acknowledgedOn'), day: entry.acknowledgedOn}),
    }),
  })
  confirmationRoutes(router, deps)
}

function confirmationRoutes(router: Routes, deps: Deps): void {
  async function load({state, params}: Ctx) {
    const unit = (await auditUnits(deps.db)).find(({id}) => id === params.id)
    if (!unit || !can(state.caller.ability, 'read', 'AuditUnit', unit)) throw notFound()
    if (!can(state.caller.ability, 'confirm', 'AuditUnit', unit)) throw forbidden()
    return unit
  }
  const path = confirmationPath(':id')
  const form = formGroup<AuditUnit>(router, deps, {...group, load, above: (_, t) => [listCrumb(t)]})
  form('confirmation', {
    path,
    fields: confirmationFields,
    widgets: async () => ({confirmedOn: await nextDueHelp(deps, independenceRule, 'audit.confirmation.dayHelp')}),
    suggest: ({id}, ctx) => suggestCountedYear(deps, {rule: independenceRule, ownerId: id}, queryOf(ctx)),
    run: (tx, {id}, input) => confirmIndependence(tx, deps, id, input),
    flash: 'audit.said.confirmed',
  })
  const loadConfirmation = loadEntry(deps, load, confirmationsOf, 'entry')
  form('correctConfirmation', {
    path: `${path}/:entry/edit`,
    load: loadConfirmation,
    ...correctionForm(deps, confirmationCorrection),
    fields: {confirmedOn: field.actDay({label: 'audit.unit.confirmedOn'}), ...correctionFields},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawConfirmation', {
    path: `${path}/:entry/mistake`,
    load: loadConfirmation,
    ...withdrawalForm(deps, confirmationWithdrawal),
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
  const ids = idsOf(rows)
  const reached = (await auditUnits(deps.db)).filter((unit) => can(caller.ability, 'read', 'AuditUnit', unit))
  const units = []
  for (const unit of reached)
    units.push({
      unit,
      withoutAccount: (await staffOf(deps.db, unit.id, deps.clock.today())).withoutAccount,
      confirmations: await confirmationsOf(deps.db, unit.id),
      panels: await panelsOf(deps, caller, {subject: 'AuditUnit', id: unit.id}, lang),
    })
  const found = standings(ids, await recordsOf(deps.db, ids), deps.clock.today())
  const {actor} = caller
  const isUnlisted = hasRole(actor, 'chief-auditor', 'auditor') && !ids.includes(actor.officialId ?? '')
  return auditorsPage({rows, standings: found, units, isUnlisted}, readerOf(ctx, deps))
}

/** Loads the auditor whose ID is in the URL, if the user may see that auditor. */
async function auditorOf(ctx: Ctx, deps: Deps): Promise<AuditorRow> {
  return orNotFound(await visibleAuditor(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showAuditor(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await auditorOf(ctx, deps)
  const records = await recordsOf(deps.db, [row.id])
  const data = {
    row,
    records,
    standing: standings([row.id], records, deps.clock.today()).get(row.id),
    panels: await panelsOf(deps, caller, {subject: 'Auditor', id: row.id}, lang),
    history: await timelineFor(deps, caller, 'Auditor', row.id, lang),
  }
  show(ctx, deps, 'audit/auditor/show', auditorPage(data, readerOf(ctx, deps)))
}
