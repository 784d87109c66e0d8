// The steps that the head of the unit takes with a date: notice, start and end of fieldwork, draft report to the
// agency, closure.

import type {Deps} from '#core'
import {showIssued} from '#services/documents'
import {addDays} from '#thai'
import {type Ctx, formRoute, type Routes} from '#web'
import {readForm} from '#web/fields'
import {approveWhereFree} from '../programme/programme-review.actions.ts'
import {changeEngagement, engagementOf, showOwnForm} from './engagement.routes.ts'
import {cancellation, draftIssued, engagementsPath, noticeIssued, stepTaken} from './engagement.ts'
import {
  cancellationForm,
  closureForm,
  draftReportForm,
  fieldworkEndForm,
  noticeForm,
  startForm,
} from './engagement-form.page.ts'
import {noticeLetter} from './notice.page.ts'
import {
  cancelEngagement,
  closeEngagement,
  endFieldwork,
  issueDraft,
  issueNotice,
  startFieldwork,
} from './step.actions.ts'

const one = `${engagementsPath}/:id`

/** How many days an agency has to answer, unless the letter names another date. The setting that rule IA-18 checks. */
const usualAnswerDays = 30

export function stepRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  const step = (place: string, form: Parameters<typeof showOwnForm>[3], flashKey: string, act: Act) =>
    formRoute(router, {
      path: `${one}${place}`,
      show: (ctx, formState) => showOwnForm(ctx, deps, 'lead', form, formState),
      submit: (ctx) => changeEngagement(ctx, deps, flashKey, (tx, id) => act(tx, id, ctx)),
    })
  step(
    '/notice',
    () => noticeForm(today()),
    'engagement.said.notified',
    async (tx, id, ctx) => {
      await issueNotice(tx, deps, id, readForm(noticeIssued, ctx.state.body))
      // a programme that was signed before the notice takes effect with it
      await approveWhereFree(tx, {id})
    },
  )
  step(
    '/start',
    () => startForm(today()),
    'engagement.said.started',
    (tx, id, ctx) => startFieldwork(tx, id, readForm(stepTaken, ctx.state.body)),
  )
  step(
    '/fieldwork-end',
    () => fieldworkEndForm(today()),
    'engagement.said.fieldworkEnded',
    (tx, id, ctx) => endFieldwork(tx, id, readForm(stepTaken, ctx.state.body)),
  )
  step(
    '/draft-report',
    () => draftReportForm(today(), addDays(today(), usualAnswerDays)),
    'engagement.said.draftIssued',
    (tx, id, ctx) => issueDraft(tx, deps, id, readForm(draftIssued, ctx.state.body)),
  )
  step(
    '/closure',
    () => closureForm(today()),
    'engagement.said.closed',
    (tx, id, ctx) => closeEngagement(tx, id, readForm(stepTaken, ctx.state.body)),
  )
  step(
    '/cancellation',
    () => cancellationForm,
    'engagement.said.cancelled',
    (tx, id, ctx) => cancelEngagement(tx, id, readForm(cancellation, ctx.state.body)),
  )
  router.get(`${one}/notice/print`, (ctx) => showNotice(ctx as Ctx, deps))
}

type Act = (tx: Parameters<Parameters<typeof changeEngagement>[3]>[0], id: string, ctx: Ctx) => Promise<unknown>

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await engagementOf(ctx, deps)
  await showIssued(ctx, deps, noticeLetter, id)
}
