// Sends a page as HTML to browsers, or its view model as JSON to scripts and tests. Also sends the response that
// follows a change.
import {type Deps, translator} from '#core'
import type {Message} from '#lib'
import type {Ctx} from '../http/context.ts'
import {setFlash} from './flash.ts'
import {layoutModel} from './layout.ts'

export type Crumb = {label: string; href: string | null}

/** The fields that every page's view model has. */
export type Page = {title: string; crumbs: Crumb[]}

/**
 * A quick test of whether an Accept header could ask for JSON. Browsers send neither type, so their header need not be
 * parsed.
 */
const mayBeJson = /json|application\/\*/i

export const wantsJson = (ctx: Pick<Ctx, 'accepts' | 'get'>): boolean =>
  mayBeJson.test(ctx.get('Accept')) && ctx.accepts('html', 'json') === 'json'

/** Answers with the view, or with its model when JSON is asked for. */
export function show<Model extends Page>(ctx: Ctx, deps: Deps, view: string, model: Model, status = 200): void {
  ctx.status = status
  if (wantsJson(ctx)) {
    ctx.body = model
    return
  }
  const layout = layoutModel(ctx, deps)
  ctx.type = 'html'
  ctx.body = deps.render(view, {...model, layout}, ctx.state.lang)
}

/** Returns the translate function for the request's language. */
export const translatorFor = (ctx: Ctx) => translator(ctx.state.lang)

/**
 * Responds after a successful change. Browsers are redirected to `location`, where `message` is shown once. A request for
 * JSON gets that page's view model, with status 201 if a record was created.
 */
export async function redirectAfterChange(
  ctx: Ctx,
  location: string,
  message?: Message,
  created = false,
): Promise<void> {
  if (wantsJson(ctx)) {
    const {routerPath} = ctx
    ctx.method = 'GET'
    ctx.url = location
    await ctx.state.dispatch(ctx)
    Object.assign(ctx, {routerPath})
    ctx.set('Location', location)
    if (ctx.status === 200 && created) ctx.status = 201
    return
  }
  setFlash(ctx, message)
  ctx.status = 303
  ctx.redirect(location)
}
