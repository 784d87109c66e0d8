import {z} from 'zod'
import type {Deps} from '#core'
import {loadListPage, serveList} from '#services/lists'
import {cleanText} from '#thai'
import {field, formGroup, type Routes, show} from '#web'
import {mattersPath} from '../matter/matter.ts'
import {definePetitionerMatterList, matterList} from './matter.list.ts'

export function matterListRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, matterList)
  // The search uses POST, so that no petitioner's name appears in a URL.
  formGroup(router, deps, {messages: 'desk'})('search', {
    postTo: mattersPath,
    fields: {person: field.hidden(z.unknown().transform((typed) => cleanText(String(typed ?? '')).slice(0, 240)))},
    handle: async (_, {person}) => person,
    async respond(person, _, ctx) {
      const {model} = await loadListPage(ctx, deps, definePetitionerMatterList(person))
      show(ctx, deps, 'damrongtham/list/index', {...model, print: null})
    },
  })
}
