// Where a docket concerns every secretary, its keeper puts the matter on an agenda himself.

import type {Deps, Reader} from '#core'
import {conflict, notFound} from '#lib'
import {mattersOf, meetingsAhead, placePastSecretary} from '#modules/committee'
import type {Day} from '#thai'
import {field, type Routes} from '#web'
import {stepPath, stepSubject} from '../docket/docket.ts'
import {docketForms} from '../docket/docket-form.ts'
import type {Dossier} from '../docket/dossier.ts'
import {lockDocketFor, openDocket} from '../docket/lock.ts'
import {coverRoutes} from './cover.routes.ts'
import {itemFileRoutes} from './item-file.routes.ts'
import {isUnattended} from './resolution.panel.ts'

export function resolutionRoutes(router: Routes, deps: Deps): void {
  itemFileRoutes(router, deps)
  coverRoutes(router, deps)
  const {db, clock} = deps
  docketForms(
    router,
    deps,
    'verdict',
  )('placing', {
    path: `${stepPath(':id', ':step')}/placing`,
    async load(ctx) {
      const opened = await openDocket(ctx, deps, 'edit')
      const {offer} = await matterOf(db, opened, ctx.params.step)
      return {...opened, meetings: await meetingsAhead(db, offer.committeeId, clock.today())}
    },
    async requireOpen(opened, {params}) {
      await unattendedOffer({db, today: clock.today()}, opened, params.step)
      if (opened.meetings.length === 0) throw conflict('verdict.problem.noMeeting')
    },
    fields: {meetingId: field.reference({kind: 'radios', label: 'offer.field.meeting'})},
    widgets: ({meetings}, t) => ({
      meetingId: {
        options: meetings.map(({id, number, year, heldOn: day}) => ({
          value: id,
          label: t('verdict.meeting', {number, year, day}),
        })),
      },
    }),
    values: ({meetings}) => ({meetingId: meetings[0]?.id}),
    page: (_, t) => ({title: t('verdict.place'), lead: t('verdict.unattended'), verb: t('verdict.place')}),
    async run(tx, {docket}, {meetingId}, {param}) {
      const offer = await unattendedOffer(tx, await lockDocketFor(tx, docket.id, 'edit'), param('step'))
      await placePastSecretary(tx, offer.id, meetingId)
    },
    flash: 'verdict.said.placed',
  })
}

/** @throws Refusal not-found */
async function matterOf(db: Reader, {steps}: Dossier, stepId: string | undefined) {
  const ids = steps.flatMap(({id}) => (id === stepId ? id : []))
  const [matter] = await mattersOf(db, stepSubject, ids)
  if (!matter) throw notFound()
  return matter
}

/** @throws Refusal not-found; conflict: it is placed, or a secretary can place it */
async function unattendedOffer(now: {db: Reader; today: Day}, dossier: Dossier, stepId: string | undefined) {
  const matter = await matterOf(now.db, dossier, stepId)
  if (!(await isUnattended(now, dossier, matter))) throw conflict('docket.problem.notNow')
  return matter.offer
}
