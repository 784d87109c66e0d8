import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import type {Day} from '#thai'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {requireAuditors} from '../../set-up.ts'
import {checkPeriod} from '../auditor/auditor.fields.ts'
import {visibleAuditor, visibleAuditors} from '../auditor/auditor.store.ts'
import {changeLeave, recordLeave, removeLeave} from './leave.actions.ts'
import {leaveById} from './leave.store.ts'
import {type Absence, leaveKinds, leavesPath, seesNote} from './leave.ts'
import {aboveSchedule, auditorChoice, auditorField, onlyAuditor, spanFields} from './schedule-forms.ts'
import {scheduleOf} from './slot.ts'

const one = `${leavesPath}/:leave`

const leaveFields = {
  kind: field.radios(leaveKinds, 'schedule.leave.kind', {label: 'schedule.leave.kindLabel'}),
  ...spanFields,
  note: field.text(240, {label: 'schedule.leave.note', help: 'schedule.leave.noteHelp', optional: true}),
}

const scheduleOn = (day: Day) => scheduleOf(fiscalYearOf(day))

export function leaveRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'schedule', above: (_, t) => aboveSchedule(t)})
  const load = (ctx: Ctx) => leaveOf(ctx, deps)
  form('leave', {
    path: `${leavesPath}/new`,
    postTo: leavesPath,
    async load(ctx) {
      const {ability} = ctx.state.caller
      if (!canSome(ability, 'leave', 'Auditor')) throw forbidden()
      return (await visibleAuditors(deps.db, ability)).filter((row) => can(ability, 'leave', 'Auditor', row))
    },
    requireOpen: requireAuditors(deps),
    fields: {...auditorField, ...leaveFields},
    widgets: auditorChoice,
    values: onlyAuditor,
    check: checkPeriod,
    run: (tx, _, input) => recordLeave(tx, input).then(() => input.fromDay),
    redirect: scheduleOn,
    flash: 'schedule.said.leaveRecorded',
    created: true,
  })
  form('leaveChange', {
    path: `${one}/edit`,
    postTo: one,
    load,
    fields: leaveFields,
    values: (leave) => leave,
    version: (leave) => leave.version,
    check: checkPeriod,
    run: (tx, {id}, input, {version}) => changeLeave(tx, id, {...input, version}).then(() => input.fromDay),
    redirect: scheduleOn,
    flash: 'schedule.said.leaveChanged',
  })
  form('leaveRemoval', {
    postTo: `${one}/removal`,
    load,
    run: (tx, {id}, _, {version}) => removeLeave(tx, id, version),
    redirect: (_, {fromDay}) => scheduleOn(fromDay),
    flash: 'schedule.said.leaveRemoved',
  })
}

/** @throws Refusal not-found; forbidden: another auditor's, and the reader does not head the unit */
async function leaveOf(ctx: Ctx, {db}: Deps): Promise<Absence> {
  const {leave: id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const leave = idPattern.test(id) ? await leaveById(db, id) : undefined
  const auditor = leave && (await visibleAuditor(db, ability, leave.officialId))
  if (!leave || !auditor) throw notFound()
  if (!can(ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  return seesNote(ability, leave) ? leave : {...leave, note: null}
}
