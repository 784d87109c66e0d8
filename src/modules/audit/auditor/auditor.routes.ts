import {type Action, can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {fullName} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agencyOptions} from '../agencies.ts'
import {readerOf} from '../reader.ts'
import {standings} from '../standing.ts'
import {
  acknowledgeEthics,
  confirmIndependence,
  finishDuty,
  recordDuty,
  recordTraining,
  removeTraining,
} from './auditor.actions.ts'
import {auditorPage, auditorsPage} from './auditor.page.ts'
import {
  type AuditorRow,
  auditUnits,
  confirmationsOf,
  recordsOf,
  visibleAuditor,
  visibleAuditors,
} from './auditor.store.ts'
import {auditorPath, auditorsPath, dutyEnd, newConfirmation, newDuty, newTraining} from './auditor.ts'
import {confirmationForm, dutyEndForm, dutyForm, trainingForm} from './auditor-form.page.ts'

/** Runs a change on the record named by the address. */
const change = changing(auditorOf, auditorPath)

const one = `${auditorsPath}/:id`

/** The independence of the audit unit and of each of its auditors. */
export function auditorRoutes(router: Routes, deps: Deps): void {
  router.get(auditorsPath, (ctx) => showAuditors(ctx as Ctx, deps))
  router.get(one, (ctx) => showAuditor(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/duties/new`,
    action: `${one}/duties`,
    show: async (ctx, formState) => {
      const form = dutyForm(agencyOptions(await agencies(deps.db, ctx.state.caller.ability)))
      await showForm(ctx, deps, {action: 'record', resource: 'duties', form}, formState)
    },
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.dutyRecorded', (tx, id) => recordDuty(tx, id, readForm(newDuty, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/duties/:duty/end`,
    show: (ctx, formState) => showDutyEnd(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.dutyEnded', (tx, id) =>
        finishDuty(tx, id, String(ctx.params.duty), readForm(dutyEnd, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/trainings/new`,
    action: `${one}/trainings`,
    show: (ctx, formState) =>
      showForm(ctx, deps, {action: 'train', resource: 'trainings', form: trainingForm}, formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.trainingRecorded', (tx, id) =>
        recordTraining(tx, id, readForm(newTraining, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/trainings/:training/removal`, (ctx) =>
    change(ctx, deps, 'audit.said.trainingRemoved', (tx, id) => removeTraining(tx, id, String(ctx.params.training))),
  )
  actionRoute(router, `${one}/acknowledgement`, (ctx) =>
    change(ctx, deps, 'audit.said.acknowledged', (tx, id) => acknowledgeEthics(tx, id)),
  )
  formRoute(router, {
    path: '/audit/units/:id/confirmation',
    show: (ctx, formState) => showConfirmation(ctx, deps, formState),
    submit: (ctx) => submitConfirmation(ctx, deps),
  })
}

async function showAuditors(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  if (!canSome(caller.ability, 'read', 'AuditUnit')) throw notFound()
  const rows = await visibleAuditors(deps.db, caller.ability)
  const ids = rows.map(({id}) => id)
  const reached = (await auditUnits(deps.db)).filter((unit) => can(caller.ability, 'read', 'AuditUnit', unit))
  const units = []
  for (const unit of reached)
    units.push({
      unit,
      confirmations: await confirmationsOf(deps.db, unit.id),
      panels: await panelsOf(deps, caller, {subject: 'AuditUnit', id: unit.id}, lang),
    })
  const found = standings(ids, await recordsOf(deps.db, ids), deps.clock.today())
  show(ctx, deps, 'audit/auditor/index', auditorsPage({rows, standings: found, units}, readerOf(ctx, deps)))
}

/** The auditor named by the address, if this reader may see it. */
async function auditorOf(ctx: Ctx, deps: Deps): Promise<AuditorRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleAuditor(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showAuditor(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await auditorOf(ctx, deps)
  const records = await recordsOf(deps.db, [row.id])
  const read = {
    row,
    records,
    standing: standings([row.id], records, deps.clock.today()).get(row.id),
    panels: await panelsOf(deps, caller, {subject: 'Auditor', id: row.id}, lang),
    history: await timelineFor(deps, caller, 'Auditor', row.id, lang),
  }
  show(ctx, deps, 'audit/auditor/show', auditorPage(read, readerOf(ctx, deps)))
}

type NewForm = {action: Action<'Auditor'>; resource: string; form: typeof trainingForm}

/** Forms are shown only to those who may submit them. */
async function showForm(ctx: Ctx, deps: Deps, {action, resource, form}: NewForm, formState: FormState): Promise<void> {
  const row = await auditorOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Auditor', row)) throw forbidden()
  const back = auditorPath(row.id)
  const place = {action: `${back}/${resource}`, back, whose: fullName(row)}
  show(ctx, deps, 'form', form(place, formState, translatorFor(ctx)), formState.status)
}

async function showDutyEnd(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await auditorOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'record', 'Auditor', row)) throw forbidden()
  const {duties} = await recordsOf(deps.db, [row.id])
  const duty = duties.find(({id}) => id === ctx.params.duty)
  if (!duty) throw notFound()
  const back = auditorPath(row.id)
  const place = {action: `${back}/duties/${duty.id}/end`, back, whose: fullName(row), version: duty.version}
  const page = dutyEndForm(place, formState, translatorFor(ctx))
  show(ctx, deps, 'form', {...page, lead: `${duty.what} · ${page.lead}`}, formState.status)
}

async function showConfirmation(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const unit = (await auditUnits(deps.db)).find(({id}) => id === ctx.params.id)
  if (!unit || !can(ability, 'read', 'AuditUnit', unit)) throw notFound()
  if (!can(ability, 'confirm', 'AuditUnit', unit)) throw forbidden()
  const place = {action: `/audit/units/${unit.id}/confirmation`, back: auditorsPath, whose: null}
  show(ctx, deps, 'form', confirmationForm(place, formState, translatorFor(ctx)), formState.status)
}

async function submitConfirmation(ctx: Ctx, deps: Deps): Promise<Done> {
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await confirmIndependence(tx, String(ctx.params.id), readForm(newConfirmation, ctx.state.body))
    return auditorsPath
  })
  return {location, flash: {key: 'audit.said.confirmed'}}
}
