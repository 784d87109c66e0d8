// The API for other programs: bearer tokens and the OpenAPI description.

import type {Module} from '#core'
import {once} from '#lib'
import {countTask, everybody, type ReadTasks} from '#services/tasks'
import {descriptionPath} from './reach.ts'
import {endWithAccount, endWithoutFactor} from './token.actions.ts'
import {unknownTokensOf} from './token.store.ts'
import {tokens, tokensPath} from './token.ts'

export {bearer} from './bearer.ts'
export type {DescribedList} from './programs.ts'
export {areasOf} from './reach.ts'
export {
  arrangementQuery,
  badge,
  day,
  href,
  id,
  linkTo,
  maybeText,
  part,
  parts,
  text,
  usualFields,
  year,
} from './shapes.ts'
export {makeToken} from './token.actions.ts'
export {tokenFields} from './token.fields.ts'
export {usualLastDay} from './token.ts'

const tokenTasks: ReadTasks = async ({db}, {actor}) =>
  countTask('token.unknown.check', (await unknownTokensOf(db, actor.accountId)).length, tokensPath)

export const api: Module = {
  name: 'api',
  publicRoutes(router, deps) {
    const description = once(async () => JSON.stringify(await (await import('./description.ts')).describe(deps)))
    router.get(descriptionPath, async (ctx) => {
      ctx.body = await description()
      ctx.type = 'json'
    })
  },
  pages: {under: ['account', 'api'], read: async () => (await import('./token.routes.ts')).tokenRoutes},
  records: tokens.record,
  listeners: [
    {hears: ['Account'], listen: endWithAccount},
    {hears: ['RoleGrant', 'Setting'], listen: endWithoutFactor},
  ],
  tasks: [{concerns: everybody, read: tokenTasks}],
}
