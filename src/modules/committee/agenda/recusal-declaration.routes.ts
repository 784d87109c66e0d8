import type {Deps} from '#core'
import {conflict} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {actingAmong, requireActing} from '../committee/acting-member.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import {grounds} from '../meeting/procedure.ts'
import {itemPath} from './agenda-item.ts'
import {isAhead, membersFor} from './item-members.ts'
import {itemOf} from './item-reading.ts'
import {declarationPath} from './recusal.ts'
import {declareInterest, retractDeclaration} from './recusal-declaration.actions.ts'

const path = declarationPath({meetingId: ':id', id: ':item'})

export function declarationRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'declaredInterest',
    // he who has declared an interest no longer sees the item
    load: async (ctx) => ({row: await meetingOf(ctx, deps)}),
    above: ({row}, t) => meetingCrumbs(row, t),
  })
  form('declare', {
    path,
    async load(ctx) {
      const of = await itemOf(ctx, deps)
      requireActing(actingAmong(await membersFor(deps.db, of), ctx.state.caller.actor, false))
      return of
    },
    requireOpen(of) {
      if (!isAhead(of)) throw conflict('declaredInterest.problem.closed')
    },
    fields: {
      ground: field.radios(grounds, 'meeting.ground'),
      note: field.textarea(2000, {optional: true, help: true}),
    },
    check: ({ground, note}) =>
      ground === 'other' && note === null ? [{field: 'note', message: {key: 'room.problem.whyOut'}}] : [],
    lead: ({item}) => ({title: item.title}),
    page: ({item}) => ({back: itemPath(item)}),
    run: (tx, {item}, input) => declareInterest(tx, item, input),
    redirect: (_, {row}) => meetingPath(row.id),
  })
  form('retraction', {
    postTo: `${path}/:recusal/retraction`,
    run: (tx, {row}, _, {param}) => retractDeclaration(tx, {meetingId: row.id, id: param('item')}, param('recusal')),
  })
}
