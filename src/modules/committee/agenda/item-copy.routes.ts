import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {showDocument} from '#services/documents'
import type {Ctx, Routes} from '#web'
import {enclosureSheet} from '../meeting/agenda.paper.ts'
import {isOver} from '../meeting/meeting.ts'
import {seatOptions} from '../meeting/meeting-reading.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {copyCorrectionFields, givingFields, returnFields} from './agenda-item.fields.ts'
import {itemPlaces} from './agenda-item.store.ts'
import {itemNumbers} from './agenda-item.ts'
import {secretTitleOf} from './download-name.ts'
import {correctItemCopy, giveCopies, takeBackCopies} from './item-copy.actions.ts'
import {copiesOf} from './item-copy.store.ts'
import {copiesPath, isCopyOut, withoutCopy} from './item-copy.ts'
import {editableItemOf, itemForms} from './item-reading.ts'
import {recusalsOf} from './recusal.store.ts'

const path = copiesPath({meetingId: ':id', id: ':item'})

export function copyRoutes(router: Routes, deps: Deps): void {
  const form = itemForms(router, deps, 'agenda.copy')
  form('give', {
    path,
    requireOpen({row, item}) {
      if (isOver(row)) throw conflict('meeting.problem.over')
      if (item.secrecy === 'open') throw conflict('agenda.copy.notSecret')
    },
    fields: givingFields,
    async widgets({row, item}) {
      const seats = await seatsOn(deps.db, row.committeeId, row.heldOn)
      const eligible = withoutCopy(seats, await copiesOf(deps.db, item.id), await recusalsOf(deps.db, [item.id]))
      return {memberIds: {options: seatOptions(eligible)}}
    },
    values: () => ({givenOn: deps.clock.today()}),
    run: (tx, {row, item}, input) => giveCopies(tx, row.id, item.id, input),
    flash: 'agenda.copy.saidGiven',
  })
  router.get(`${path}/print`, async (ctx) => {
    const {row, item, copies} = await itemWithCopiesOut(ctx, deps)
    if (copies.length === 0) throw conflict('agenda.copy.notGiven')
    const number = itemNumbers(await itemPlaces(deps.db, row.id)).get(item.id) ?? ''
    const sheet = enclosureSheet({row, item, number, copies})
    const secretTitle = secretTitleOf(number, sheet.secrecy, row)
    await showDocument(ctx, deps, 'committee/agenda/enclosure', {...sheet, secretTitle})
  })
  form('takeBack', {
    path: `${path}/returns`,
    load: (ctx) => itemWithCopiesOut(ctx, deps),
    requireOpen({copies}) {
      if (copies.length === 0) throw conflict('agenda.copy.notOut')
    },
    fields: returnFields,
    widgets: ({copies}, t) => ({
      copyIds: {
        options: copies.map(({id, number, memberName: name}) => ({
          value: id,
          label: t('agenda.copy.with', {number, name}),
        })),
      },
    }),
    values: () => ({returnedOn: deps.clock.today()}),
    run: (tx, {row, item}, input) => takeBackCopies(tx, row.id, item.id, input),
    flash: 'agenda.copy.saidReturned',
  })
  form('correction', {
    path: `${path}/:copy/correction`,
    async load(ctx: Ctx) {
      const {row, item} = await editableItemOf(ctx, deps)
      const copy = (await copiesOf(deps.db, item.id)).find(({id}) => id === ctx.params.copy)
      if (!copy) throw notFound()
      return {row, item, copy}
    },
    fields: copyCorrectionFields,
    values: ({copy}) => copy,
    lead: ({copy}) => ({number: copy.number, name: copy.memberName}),
    run: (tx, {copy}, input) => correctItemCopy(tx, copy, input),
  })
}

async function itemWithCopiesOut(ctx: Ctx, deps: Deps) {
  const {row, item} = await editableItemOf(ctx, deps)
  return {row, item, copies: (await copiesOf(deps.db, item.id)).filter(isCopyOut)}
}
