import {z} from 'zod'
import type {Deps} from '#core'
import {loadListPage, serveList} from '#services/lists'
import {field, formGroup, type Routes, show} from '#web'
import {penaltyList} from '../../penalty/penalty.list.ts'
import {complaintsPath} from '../docket.ts'
import {complaintList, defineDocketSearchList, disciplinaryCaseList, docketListView} from './list.declarations.ts'

export function docketListRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, complaintList)
  serveList(router, deps, disciplinaryCaseList)
  serveList(router, deps, penaltyList)
  // The search uses POST, so that no accused person's name appears in an address.
  formGroup(router, deps, {messages: 'dockets'})('search', {
    postTo: complaintsPath,
    fields: {words: field.hidden(z.unknown().transform((typed) => String(typed ?? '')))},
    handle: async (_, {words}) => words,
    async respond(words, _, ctx) {
      const {model} = await loadListPage(ctx, deps, defineDocketSearchList(words))
      show(ctx, deps, docketListView, {...model, hasTools: true, print: null})
    },
  })
}
