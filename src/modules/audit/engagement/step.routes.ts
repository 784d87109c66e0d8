// The steps that the head of the unit takes with a date: notice, start and end of fieldwork, draft report to the
// agency, closure.

import type {Deps} from '#core'
import {deadlines} from '#modules/compliance'
import {showIssued} from '#services/documents'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {engagementOf} from '../programme/programme-reading.ts'
import {approveWhereFree} from '../programme/programme-review.actions.ts'
import {engagementCrumbs, loadEngagement} from './engagement.routes.ts'
import type {EngagementRow} from './engagement.store.ts'
import {engagementsPath} from './engagement.ts'
import {noticeLetter, noticeQuestions} from './notice.page.ts'
import {readEngagementFile} from './read-engagement.ts'
import {
  cancelEngagement,
  closeEngagement,
  endFieldwork,
  issueDraft,
  issueNotice,
  startFieldwork,
} from './step.actions.ts'

const one = `${engagementsPath}/:id`

const answer = 'comptroller-general/finding-responded'
const law = (deps: Deps) => deadlines(deps, deps.db, {answer}, {days: {rule: answer, name: 'days'}})

/** The last day for a response to a draft that goes out today. */
export const usualResponseDay = async (deps: Deps) => (await law(deps)).dueOn('answer', {issuedOn: deps.clock.today()})

const dayOf = (step: string) => field.actDay({label: `engagement.form.${step}.day`})
const letter = field.text(120, {label: 'engagement.form.letter'})

export function stepRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    load: loadEngagement(deps, 'lead'),
    above: engagementCrumbs,
  })
  const today = () => deps.clock.today()
  const step = {values: () => ({onDay: today()}), version: (row: EngagementRow) => row.version}
  form('notice', {
    path: `${one}/notice`,
    ...step,
    fields: {onDay: dayOf('notice'), letter},
    questions: async (row, {onDay}) =>
      noticeQuestions((await readEngagementFile(deps.db, row, today())).small.slot, onDay),
    async run(tx, {id}, input, {version}) {
      await issueNotice(tx, deps, id, {...input, version})
      // a programme that was signed before the notice takes effect with it
      await approveWhereFree(tx, {id})
    },
    flash: 'engagement.said.notified',
  })
  for (const [name, path, action, flash] of [
    ['start', 'start', startFieldwork, 'engagement.said.started'],
    ['fieldworkEnd', 'fieldwork-end', endFieldwork, 'engagement.said.fieldworkEnded'],
    ['closure', 'closure', closeEngagement, 'engagement.said.closed'],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      ...step,
      fields: {onDay: dayOf(name)},
      run: (tx, {id}, {onDay}, {version}) => action(tx, id, {onDay, version}),
      flash,
    })
  form('draftReport', {
    path: `${one}/draft-report`,
    ...step,
    fields: {
      onDay: dayOf('draftReport'),
      letter,
      responseDueOn: field.plannedDay({
        label: 'engagement.form.draftReport.due',
        help: 'engagement.form.draftReport.dueHelp',
      }),
    },
    widgets: async () => ({responseDueOn: {values: {days: (await law(deps)).number('days', today())}}}),
    values: async () => ({onDay: today(), responseDueOn: await usualResponseDay(deps)}),
    run: (tx, {id}, input, {version}) => issueDraft(tx, deps, id, {...input, version}),
    flash: 'engagement.said.draftIssued',
  })
  form('cancellation', {
    path: `${one}/cancellation`,
    ...step,
    fields: {reason: field.textarea(4000, {label: 'engagement.form.cancellation.reason'})},
    run: (tx, {id}, {reason}, {version}) => cancelEngagement(tx, id, {reason, version}),
    flash: 'engagement.said.cancelled',
  })
  router.get(`${one}/notice/print`, (ctx) => showNotice(ctx, deps))
}

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await engagementOf(ctx, deps)
  await showIssued(ctx, deps, noticeLetter, id)
}
