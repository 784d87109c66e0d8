import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {visibleAuditor, visibleAuditors} from '../auditor/auditor.store.ts'
import type {AuditorLeaveTable} from '../engagement/tables.ts'
import {changeLeave, recordLeave, removeLeave} from './leave.actions.ts'
import {leaveById} from './leave.store.ts'
import {leaveChange, leavesPath, newLeave} from './leave.ts'
import {scheduleOf} from './slot.ts'
import {leaveForm, newLeaveForm} from './slot-form.page.ts'

const one = `${leavesPath}/:leave`

export function leaveRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${leavesPath}/new`,
    action: leavesPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: async (ctx, formState) => {
      const leave = await leaveOf(ctx, deps)
      show(ctx, deps, 'form', leaveForm(leave, formState, translatorFor(ctx)), formState.status)
    },
    submit: (ctx) => submitChange(ctx, deps),
  })
  actionRoute(router, `${one}/removal`, (ctx) => submitRemoval(ctx, deps))
}

/** @throws Refusal not-found; forbidden: another auditor's, and the reader does not head the unit */
async function leaveOf(ctx: Ctx, {db}: Deps): Promise<AuditorLeaveTable> {
  const {leave: id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const leave = idPattern.test(id) ? await leaveById(db, id) : undefined
  const auditor = leave && (await visibleAuditor(db, ability, leave.officialId))
  if (!leave || !auditor) throw notFound()
  if (!can(ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  return leave
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'leave', 'Auditor')) throw forbidden()
  const all = await visibleAuditors(deps.db, ability)
  const own = all.filter((row) => can(ability, 'leave', 'Auditor', row))
  show(ctx, deps, 'form', newLeaveForm(own, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'leave', 'Auditor')) throw forbidden()
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(newLeave, ctx.state.body)
    await recordLeave(tx, input)
    return scheduleOf(fiscalYearOf(input.fromDay))
  })
  return {location, flash: {key: 'schedule.said.leaveRecorded'}, created: true}
}

async function submitChange(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await leaveOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(leaveChange, ctx.state.body)
    await changeLeave(tx, id, input)
    return scheduleOf(fiscalYearOf(input.fromDay))
  })
  return {location, flash: {key: 'schedule.said.leaveChanged'}}
}

async function submitRemoval(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id, fromDay} = await leaveOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await removeLeave(tx, id, Number(ctx.state.body.version))
    return scheduleOf(fiscalYearOf(fromDay))
  })
  return {location, flash: {key: 'schedule.said.leaveRemoved'}}
}
