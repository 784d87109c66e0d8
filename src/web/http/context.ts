// What every middleware and route finds in `ctx.state`.

import type {RouterContext} from '@koa/router'
import type {Middleware as KoaMiddleware} from 'koa'
import type {Caller} from '#core'
import {type FileContent, idPattern, type Message, notFound, type Refusal} from '#lib'
import type {Lang} from '#thai'

/**
 * An uploaded file. The name is only what the sender says; the kind is found from the content. The content lies in the
 * request's temporary file, and can be read until the request ends.
 */
export type Upload = {field: string; name: string; content: FileContent}

export type SignedInAccount = {id: string; name: string; lang: Lang; sessionId: string; officialId: string | null}

export type RequestState = {
  requestId: string
  address: string
  lang: Lang
  caller: Caller
  account: SignedInAccount | null
  /** The id of a session that has yet to pass the second factor. Until then nobody is signed in. */
  sessionAtGate?: string
  /** The fields that were sent; a field sent several times is a list. */
  body: Record<string, string | string[]>
  /** The body as it was sent, if it was JSON. Unlike `body`, it tells null and an empty list from a missing field. */
  json?: object
  uploads: Upload[]
  /**
   * The reason why the uploaded files or the whole body were rejected. After rejected files, the other fields were still
   * read, so that the form can be shown again with them.
   */
  unread?: Refusal
  /** The number of the user's pending tasks, keyed by the path of a navigation entry. */
  navCounts?: ReadonlyMap<string, number>
  /** The paths of the menu entries that lead to an inbox that is empty for this user (see `NavEntry.isEmptyInbox`). */
  emptyInboxes?: ReadonlySet<string>
  /** The next step of the record that was just saved. */
  nextStep?: {label: Message; href: string}
  /** The request has an API token, valid or not. */
  byProgram?: true
  /**
   * Runs the route for the method and URL now set on `ctx`, without a new HTTP request. After a POST, it is used to
   * answer a request for JSON with the page that a browser would be redirected to.
   */
  dispatch(ctx: Ctx): Promise<void>
}

export type Ctx = RouterContext<RequestState>

export type Middleware = KoaMiddleware<RequestState>

/**
 * Returns the ID in a path parameter.
 * @throws Refusal not-found if the value is not a well-formed ID
 */
export function idParam(ctx: Ctx, name = 'id'): string {
  const id = ctx.params[name] ?? ''
  if (!idPattern.test(id)) throw notFound()
  return id
}
