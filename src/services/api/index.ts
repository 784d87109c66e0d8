// The API for other programs: bearer tokens, the kinds of operation, and the OpenAPI description.

import type {Module} from '#core'
import {once} from '#lib'
import {allUsersAudience, buildSummaryTask, type TaskLoader} from '#services/tasks'
import {openApiPath} from './find-operation.ts'
import {revokeTokensMissingRequiredMfa, revokeTokensOnAccessChange} from './token.actions.ts'
import {listUnacknowledgedTokens} from './token.store.ts'
import {apiTokens, tokensPath} from './token.ts'

export {bearerTokenMiddleware, operationsMiddleware} from './bearer.ts'
export {listChangedRecords} from './changes.store.ts'
export {listTokenAreas} from './find-operation.ts'
export {formOperation, formReadOperation} from './form-operation.ts'
export * as input from './input.ts'
export {apiPageSize, listOperation, openDeclaredList} from './list-operation.ts'
export {type ApiRequest, fileOperation, type Operation, readOperation} from './operation.ts'
export {describeUnknown} from './read-request.ts'
export * as output from './shapes.ts'
export {createApiToken} from './token.actions.ts'
export {tokenFields} from './token.fields.ts'
export {allTokensPath, defaultTokenExpiryDate} from './token.ts'

const tokenTasks: TaskLoader = async ({db}, {actor}) =>
  buildSummaryTask('token.unknown.check', (await listUnacknowledgedTokens(db, actor.accountId)).length, tokensPath)

export const api: Module = {
  name: 'api',
  publicRoutes(router, deps) {
    const describe = once(async () => (await import('./description.ts')).buildOpenApiDocument(deps))
    router.get(openApiPath, async (ctx) => {
      ctx.body = await describe()
      ctx.type = 'json'
    })
  },
  pages: {under: ['account', 'api'], read: async () => (await import('./token.routes.ts')).tokenRoutes},
  lists: async () => (await import('./token.list.ts')).lists,
  records: apiTokens.record,
  listeners: [
    {hears: ['Account'], listen: revokeTokensOnAccessChange},
    {hears: ['RoleGrant', 'Setting'], listen: revokeTokensMissingRequiredMfa},
  ],
  tasks: [{concerns: allUsersAudience, read: tokenTasks}],
}
