// The filters of the described lists accept the English label of a value, as the choices of a form do.
import type {Deps} from '#core'
import {type Ctx, type Middleware, parseQueryParams, resolveEnglishLabel, toUntranslatedOptions, wantsJson} from '#web'

async function replaceFilterLabels(deps: Deps, ctx: Ctx): Promise<void> {
  const [, segment = ''] = ctx.path.split('/', 2)
  for (const {api, pages} of deps.modules) {
    const list = pages?.under.includes(segment) ? (await api?.lists?.())?.[ctx.path] : undefined
    if (!list) continue
    const query = new URLSearchParams(ctx.querystring)
    for (const [name, text] of Object.entries(parseQueryParams(ctx))) {
      const values: string[] = Reflect.get(list.query[name] ?? {}, 'options') ?? []
      const value = resolveEnglishLabel(toUntranslatedOptions(values), text)
      if (value === text) continue
      query.set(name, value)
      ctx.querystring = String(query)
    }
  }
}

export const englishFiltersMiddleware = (deps: Deps): Middleware =>
  function acceptEnglishFilters(context, next) {
    const ctx = context as Ctx
    const mayHaveLabel = ctx.method === 'GET' && ctx.querystring !== '' && wantsJson(ctx)
    return mayHaveLabel ? replaceFilterLabels(deps, ctx).then(next) : next()
  }
