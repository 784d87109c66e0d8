import type {Deps} from '#core'
import {conflict} from '#lib'
import {showDocument} from '#services/documents'
import {type Ctx, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {enclosureSheet} from '../meeting/agenda.paper.ts'
import {isOver} from '../meeting/meeting.ts'
import {editableMeetingOf, isFirstShown, meetingReader} from '../meeting/meeting-reading.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {changeOfItem, itemOf} from './agenda-item.routes.ts'
import {itemPlaces} from './agenda-item.store.ts'
import {itemNumbers} from './agenda-item.ts'
import {giveCopies, takeBackCopies} from './item-copy.actions.ts'
import {givingPage, returnPage} from './item-copy.page.ts'
import {copiesOf} from './item-copy.store.ts'
import {copiesPath, givingForm, returnForm, withoutCopy} from './item-copy.ts'
import {recusalsOf} from './recusal.store.ts'

const path = copiesPath({meetingId: ':id', id: ':item'})

export function copyRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path,
    show: async (ctx, formState) => {
      const {row, item, copies} = await copiesFor(ctx, deps)
      if (isFirstShown(formState) && isOver(row)) throw conflict('meeting.problem.over')
      if (isFirstShown(formState) && item.secrecy === 'open') throw conflict('agenda.copy.notSecret')
      const seats = await seatsOn(deps.db, row.committeeId, row.heldOn)
      const may = withoutCopy(seats, copies, await recusalsOf(deps.db, [item.id]))
      show(ctx, deps, 'form', givingPage({row, item}, may, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'agenda.copy.saidGiven', (tx, id, item) =>
        giveCopies(tx, id, item, readForm(givingForm, ctx.state.body)),
      ),
  })
  router.get(`${path}/print`, async (ctx) => {
    const {row, item, copies} = await copiesFor(ctx as Ctx, deps)
    const out = copies.filter(({returnedOn}) => returnedOn === null)
    if (out.length === 0) throw conflict('agenda.copy.notGiven')
    const number = itemNumbers(await itemPlaces(deps.db, row.id)).get(item.id) ?? ''
    const page = enclosureSheet({row, item, number, copies: out})
    await showDocument(ctx as Ctx, deps, 'committee/agenda/enclosure', page)
  })
  formRoute(router, {
    path: `${path}/returns`,
    show: async (ctx, formState) => {
      const {row, item, copies} = await copiesFor(ctx, deps)
      const out = copies.filter(({returnedOn}) => returnedOn === null)
      if (isFirstShown(formState) && out.length === 0) throw conflict('agenda.copy.notOut')
      show(ctx, deps, 'form', returnPage({row, item}, out, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'agenda.copy.saidReturned', (tx, id, item) =>
        takeBackCopies(tx, id, item, readForm(returnForm, ctx.state.body)),
      ),
  })
}

async function copiesFor(ctx: Ctx, deps: Deps) {
  await editableMeetingOf(ctx, deps)
  const {row, item} = await itemOf(ctx, deps)
  return {row, item, copies: await copiesOf(deps.db, item.id)}
}
