import type {Deps} from '#core'
import {field, formGroup, formModel, getPageViewerContext, parseQueryParams, type Routes, withQuery} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema, requiredText} from '#web/fields'
import {createHasAuditorsCheck} from '../../../set-up.ts'
import {scheduleCrumbs} from '../schedule-forms.ts'
import {scheduleYearPath} from '../slot.ts'
import {parseTimelineView} from '../timeline/timeline.ts'
import {acceptScheduleProposal, hashScheduleProposal} from './proposal.actions.ts'
import {scheduleProposalPage} from './proposal.page.ts'
import {loadScheduleProposal} from './proposal.read.ts'
import {scheduleProposalPath} from './proposal.ts'

const fromField = {name: 'from', kind: 'date', label: 'proposal.field.from', help: 'proposal.help.from'} as const

export function scheduleProposalRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'proposal', above: (_, t) => scheduleCrumbs(t)})('accept', {
    path: scheduleProposalPath,
    load: (ctx) => loadScheduleProposal(ctx, deps),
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
