import type {Parts} from '#core'
import {conflict} from '#lib'
import {showDocument} from '#services/documents'
import {type Ctx, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {enclosureSheet} from '../meeting/agenda.paper.ts'
import {isOver} from '../meeting/meeting.ts'
import {isFirstShown, keptMeetingOf, meetingReader} from '../meeting/meeting-reading.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {changeOfItem, itemOf} from './agenda-item.routes.ts'
import {itemPlaces} from './agenda-item.store.ts'
import {itemNumbers} from './agenda-item.ts'
import {giveCopies, takeBackCopies} from './item-copy.actions.ts'
import {givingPage, returnPage} from './item-copy.page.ts'
import {copiesOf} from './item-copy.store.ts'
import {copiesAddress, givingForm, returnForm, withoutCopy} from './item-copy.ts'
import {recusalsOf} from './recusal.store.ts'

const path = copiesAddress({meetingId: ':id', id: ':item'})

export function copyRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path,
    show: async (ctx, given) => {
      const {row, item, copies} = await copiesFor(ctx, parts)
      if (isFirstShown(given) && isOver(row)) throw conflict('meeting.problem.over')
      if (isFirstShown(given) && item.secrecy === 'open') throw conflict('agenda.copy.notSecret')
      const seats = await seatsOn(parts.db, row.committeeId, row.heldOn)
      const may = withoutCopy(seats, copies, await recusalsOf(parts.db, [item.id]))
      show(ctx, parts, 'form', givingPage({row, item}, may, given, meetingReader(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, parts, 'agenda.copy.saidGiven', (work, id, item) =>
        giveCopies(work, id, item, readForm(givingForm, ctx.state.body)),
      ),
  })
  router.get(`${path}/print`, async (ctx) => {
    const {row, item, copies} = await copiesFor(ctx as Ctx, parts)
    const out = copies.filter(({returnedOn}) => returnedOn === null)
    if (out.length === 0) throw conflict('agenda.copy.notGiven')
    const number = itemNumbers(await itemPlaces(parts.db, row.id)).get(item.id) ?? ''
    const page = enclosureSheet({row, item, number, copies: out})
    await showDocument(ctx as Ctx, parts, 'committee/agenda/enclosure', page)
  })
  formRoute(router, {
    path: `${path}/returns`,
    show: async (ctx, given) => {
      const {row, item, copies} = await copiesFor(ctx, parts)
      const out = copies.filter(({returnedOn}) => returnedOn === null)
      if (isFirstShown(given) && out.length === 0) throw conflict('agenda.copy.notOut')
      show(ctx, parts, 'form', returnPage({row, item}, out, given, meetingReader(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, parts, 'agenda.copy.saidReturned', (work, id, item) =>
        takeBackCopies(work, id, item, readForm(returnForm, ctx.state.body)),
      ),
  })
}

async function copiesFor(ctx: Ctx, parts: Parts) {
  await keptMeetingOf(ctx, parts)
  const {row, item} = await itemOf(ctx, parts)
  return {row, item, copies: await copiesOf(parts.db, item.id)}
}
