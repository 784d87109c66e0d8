import {can, canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {fiscalYearEnd} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  formModel,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  withQuery,
} from '#web'
import {
  buildFieldError,
  optionalCheckboxValuesSchema,
  optionalThaiDate,
  requiredText,
  zodErrorToFieldErrors,
} from '#web/fields'
import {createHasAuditorsCheck} from '../../../set-up.ts'
import {readSchedule} from '../read-schedule.ts'
import {scheduleCrumbs} from '../schedule-forms.ts'
import {scheduleYearPath} from '../slot.ts'
import {parseTimelineView} from '../timeline/timeline.ts'
import {acceptScheduleProposal, hashScheduleProposal} from './proposal.actions.ts'
import {scheduleProposalPage} from './proposal.page.ts'
import {scheduleProposalPath} from './proposal.ts'
import {proposeSchedule} from './proposer.ts'
import {loadSchedulingInput} from './scheduling-input.ts'

const fromField = {name: 'from', kind: 'date', label: 'proposal.field.from', help: 'proposal.help.from'} as const

export function scheduleProposalRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'proposal', above: (_, t) => scheduleCrumbs(t)})('accept', {
    path: scheduleProposalPath,
    load: (ctx) => loadProposal(ctx, deps),
    requireOpen: createHasAuditorsCheck(deps),
    fields: {
      items: field.custom({kind: 'checkboxes'}, optionalCheckboxValuesSchema()),
      fingerprint: field.hidden(requiredText(64)),
    },
    widgets: ({proposal}) => ({
      items: {options: proposal.items.map(({work}) => ({value: work.what, label: work.title}))},
    }),
    values: ({proposal}) => ({items: proposal.items.map(({work}) => work.what)}),
    lead: ({read, span}) => ({year: read.year, from: span.fromDay}),
    page: ({read: {year}, from, proposal}) => ({
      action: withQuery(scheduleProposalPath, {year, from}),
      back: scheduleYearPath(year),
      // When the form is shown again after a rejected submission, it displays a recalculated proposal. It must
      // therefore carry the hash of that proposal, not the hash that was submitted.
      hidden: [{name: 'fingerprint', value: hashScheduleProposal(proposal.items)}],
    }),
    view: 'audit/schedule/proposal',
    async model({read, proposal, from, problems}, {page, form}, ctx) {
      const reader = getPageViewerContext(ctx, deps)
      const view = {...parseTimelineView(parseQueryParams(ctx), read.year), path: scheduleProposalPath, from}
      return {
        ...(await page()),
        ...scheduleProposalPage(read, proposal, form, view, reader),
        anew: {
          action: scheduleProposalPath,
          year: read.year,
          form: formModel({fields: [fromField], submission: null}, {from}, problems, reader.t),
        },
      }
    },
    check: ({items}) => (items?.length === 0 ? [buildFieldError('items', 'proposal.problem.noneTicked')] : []),
    run: (tx, {proposal}, input) => acceptScheduleProposal(tx, proposal.items, input),
    redirect: (_, {read}) => scheduleYearPath(read.year),
    flash: (count) => ({key: 'proposal.form.accept.said', values: {count}}),
  })
}

/**
 * Calculates a proposed audit schedule. Only the chief audit executive may see the proposal, because its explanations
 * reveal other auditors' conflicts of interest.
 */
async function loadProposal(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'lead', 'Engagement')) throw forbidden()
  const read = await readSchedule(ctx, deps)
  if (!can(ability, 'lead', 'Engagement', {unitId: read.unitId})) throw forbidden()
  const {from = ''} = parseQueryParams(ctx)
  const {data: day = null, error} = optionalThaiDate().safeParse(from)
  const problems = error ? zodErrorToFieldErrors(error).map(({message}) => ({field: 'from', message})) : []
  const last = fiscalYearEnd(read.year)
  if (day && day > last) problems.push(buildFieldError('from', 'proposal.problem.afterYear', {day: last}))
  const situation = await loadSchedulingInput(deps, ability, read, problems.length > 0 ? null : day)
  return {read, from, problems, span: situation.span, proposal: proposeSchedule(situation)}
}
