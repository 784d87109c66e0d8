import {createRequire} from 'node:module'
import type * as koaRouter from '@koa/router'
import type {RequestState} from './context.ts'

export type Router = koaRouter.Router<RequestState>

const required = createRequire(import.meta.url)('@koa/router') as typeof koaRouter

/**
 * Koa's router class, loaded with `require`. An ES import would also load fetch and WebSocket, 8 MB that nothing here
 * uses.
 */
export const Router = required.Router as unknown as new () => Router

/** The Koa router on which a module registers its routes. */
export type Routes = Router
