// Where a docket concerns every secretary, its keeper puts the matter on an agenda himself.
import {z} from 'zod'
import type {Deps, Reader} from '#core'
import {conflict, notFound} from '#lib'
import {mattersOf, meetingsAhead, placePastSecretary} from '#modules/committee'
import type {Day} from '#thai'
import {type Ctx, changing, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm, requiredText} from '#web/fields'
import {docketCrumbs} from '../docket/docket.page.ts'
import {docketPath, stepPath, stepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {lockDocketFor, openDocket} from '../docket/lock.ts'
import {coverRoutes} from './cover.routes.ts'
import {itemFileRoutes} from './item-file.routes.ts'
import {isUnattended} from './resolution.panel.ts'

const change = changing(async (ctx, deps) => (await openDocket(ctx, deps)).docket, docketPath, 'verdict.said.')

export function resolutionRoutes(router: Routes, deps: Deps): void {
  itemFileRoutes(router, deps)
  coverRoutes(router, deps)
  formRoute(router, {
    path: `${stepPath(':id', ':step')}/placing`,
    show: (ctx, formState) => showPlacing(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'placed', async (tx, id) => {
        const offer = await unattendedOffer(tx, await lockDocketFor(tx, id, 'edit'), ctx.params.step)
        const {meetingId} = readForm(z.object({meetingId: requiredText(26)}), ctx.state.body)
        await placePastSecretary(tx, offer.id, meetingId)
      }),
  })
}

/** @throws Refusal not-found; conflict: it is placed, or a secretary can place it */
async function unattendedOffer(of: {db: Reader; today: Day}, dossier: Dossier, stepId: string | undefined) {
  const ids = dossier.steps.flatMap(({id}) => (id === stepId ? id : []))
  const [matter] = await mattersOf(of.db, stepSubject, ids)
  if (!matter) throw notFound()
  if (!(await isUnattended(of, dossier, matter))) throw conflict('docket.problem.notNow')
  return matter.offer
}

async function showPlacing(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const opened = await openDocket(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const offer = await unattendedOffer({db: deps.db, today}, opened, ctx.params.step)
  const meetings = await meetingsAhead(deps.db, offer.committeeId, today)
  if (meetings.length === 0) throw conflict('verdict.problem.noMeeting')
  const options = meetings.map(({id, number, year, heldOn: day}) => ({
    value: id,
    label: t('verdict.meeting', {number, year, day}),
  }))
  const place = {
    title: t('verdict.place'),
    above: docketCrumbs(opened.docket, t),
    lead: t('verdict.unattended'),
    verb: t('verdict.place'),
    action: `${stepPath(opened.docket.id, offer.subjectId)}/placing`,
    back: docketPath(opened.docket.id),
  }
  const field = {name: 'meetingId', kind: 'radios', label: 'offer.field.meeting', options} as const
  show(ctx, deps, 'form', formPage(place, [field], formState, t, {meetingId: meetings[0]?.id ?? ''}), formState.status)
}
