// An operation is an address that tokens can call. Its schemas validate the request, type the answer and make the
// OpenAPI description.
import type {z} from 'zod'
import type {Deps} from '#core'
import {invalid} from '#lib'
import {type Ctx, getPageViewerContext, type PageViewerContextWithActor} from '#web'
import {type ChoiceLoader, readQuery, type Shape, type ValuesOf} from './read-request.ts'

declare module '#core' {
  interface Module {
    /**
     * What tokens can call, under the first path segments of the module's `pages`. `area` is the part of a token's scope
     * that they need, with the label `token.areas.<area>`.
     */
    api?: {area: string; operations(): Promise<readonly Operation[]>}
  }
}

export type NoFields = Record<never, never>

export type ApiRequest<Query extends Shape = NoFields> = PageViewerContextWithActor & {
  ctx: Ctx
  deps: Deps
  /** Returns a parameter of the path. */
  param(name: string): string
  query: ValuesOf<Query>
}

/** What every kind of operation declares. */
export type OperationHead<Query extends Shape> = {
  path: string
  summary: string
  /** The patterns of the path's parameters that are not IDs. */
  params?: Record<string, RegExp>
  query?: Query
  /** Loads the values of the query parameters whose choices are records, such as units, with their English labels. */
  choices?: {[Name in keyof NoInfer<Query>]?: ChoiceLoader<ApiRequest>}
}

export type Operation = Omit<OperationHead<Shape>, 'choices'> & {
  method: 'GET' | 'POST'
  body?: Shape
  /** The schema of the JSON answer, or the media type of a file. */
  answer: z.ZodType | string
  /** The status of a successful answer. The default is 200. */
  status?: number
  /** Validates the request and sets the response. */
  serve(ctx: Ctx, deps: Deps): Promise<void>
}

/** Reads a request's path and query. The query is complete only if `problems` is empty. */
export async function readApiRequest<Query extends Shape>(ctx: Ctx, deps: Deps, head: OperationHead<Query>) {
  const base = {...getPageViewerContext(ctx, deps), ctx, deps, param: (name: string) => String(ctx.params[name])}
  const {values, problems} = await readQuery(ctx, head.query ?? {}, head.choices ?? {}, {...base, query: {}})
  return {request: {...base, query: values} as ApiRequest<Query>, problems}
}

/** @throws Refusal invalid, with every wrong parameter */
async function requireValidRequest<Query extends Shape>(ctx: Ctx, deps: Deps, head: OperationHead<Query>) {
  const {request, problems} = await readApiRequest(ctx, deps, head)
  if (problems.length > 0) throw invalid(problems)
  return request
}

/** Declares a GET that answers with JSON. `read` checks the caller's permission. */
export const readOperation = <Answer extends z.ZodType, Query extends Shape = NoFields>(
  declared: OperationHead<Query> & {
    answer: Answer
    read(request: ApiRequest<Query>): Promise<z.output<NoInfer<Answer>>> | z.output<NoInfer<Answer>>
  },
): Operation => ({
  ...declared,
  method: 'GET',
  async serve(ctx, deps) {
    ctx.body = await declared.read(await requireValidRequest(ctx, deps, declared))
  },
})

/** Declares a GET that answers with a file. `send` checks the caller's permission and sets the response. */
export const fileOperation = <Query extends Shape = NoFields>(
  declared: OperationHead<Query> & {mediaType: string; send(request: ApiRequest<Query>): Promise<void>},
): Operation => ({
  ...declared,
  method: 'GET',
  answer: declared.mediaType,
  serve: async (ctx, deps) => declared.send(await requireValidRequest(ctx, deps, declared)),
})
