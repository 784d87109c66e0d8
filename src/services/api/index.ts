// The API for other programs: bearer tokens and the OpenAPI description.

import type {Module} from '#core'
import {once} from '#lib'
import {allUsersAudience, buildSummaryTask, type TaskLoader} from '#services/tasks'
import {revokeTokensMissingRequiredMfa, revokeTokensOnAccessChange} from './token.actions.ts'
import {listUnacknowledgedTokens} from './token.store.ts'
import {apiTokens, tokensPath} from './token.ts'
import {openApiPath} from './token-access.ts'

export {bearerTokenMiddleware} from './bearer.ts'
export type {ApiListDescription} from './module-api.ts'
export {
  anyObjectSchema,
  apiDateSchema,
  badge,
  buildOptionalPathSchema,
  href,
  id,
  nullableText,
  opaqueObjects,
  pickListFields,
  sortAndCountQueryParams,
  text,
  year,
} from './shapes.ts'
export {createApiToken} from './token.actions.ts'
export {tokenFields} from './token.fields.ts'
export {allTokensPath, defaultTokenExpiryDate} from './token.ts'
export {listTokenAreas} from './token-access.ts'

const tokenTasks: TaskLoader = async ({db}, {actor}) =>
  buildSummaryTask('token.unknown.check', (await listUnacknowledgedTokens(db, actor.accountId)).length, tokensPath)

export const api: Module = {
  name: 'api',
  publicRoutes(router, deps) {
    const describe = (isForTokens: boolean) =>
      once(async () =>
        JSON.stringify(await (await import('./description.ts')).buildOpenApiDocument(deps, {isForTokens})),
      )
    const whole = describe(false)
    const forTokens = describe(true)
    router.get(openApiPath, async (ctx) => {
      ctx.body = await (ctx.query.for === 'tokens' ? forTokens() : whole())
      ctx.type = 'json'
    })
  },
  pages: {under: ['account', 'api'], read: async () => (await import('./token.routes.ts')).tokenRoutes},
  records: apiTokens.record,
  listeners: [
    {hears: ['Account'], listen: revokeTokensOnAccessChange},
    {hears: ['RoleGrant', 'Setting'], listen: revokeTokensMissingRequiredMfa},
  ],
  tasks: [{concerns: allUsersAudience, read: tokenTasks}],
}
