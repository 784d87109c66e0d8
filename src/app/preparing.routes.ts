// The progress page that the demo serves for every URL until the example province is ready. It needs no database or
// modules.
import Koa from 'koa'
import {type Config, translator} from '#core'
import {Refusal, refusalHttpStatus} from '#lib'
import {
  assetsMiddleware,
  createRenderer,
  getRequestedLanguage,
  localhostOnly,
  type RequestState,
  requestStateMiddleware,
  securityHeaders,
  wantsJson,
} from '#web'

/** The progress of preparing the demo. `step` is the current step, labelled by the message `preparing.step.<step>`. */
export type DemoProgress = {step: string; percent: number}

const retrySeconds = '1'

export function createDemoProgressApp(config: Config, progress: () => DemoProgress): Koa<RequestState> {
  const render = createRenderer()
  const app = new Koa<RequestState>()
  app.use(requestStateMiddleware(config))
  app.use(securityHeaders(config))
  app.use(assetsMiddleware())
  app.use((ctx, next) =>
    next().catch((error) => {
      if (!(error instanceof Refusal)) throw error
      ctx.status = refusalHttpStatus[error.kind]
      ctx.body = {error: {kind: error.kind, message: translator(ctx.state.lang)(error.reason.key), fields: {}}}
    }),
  )
  app.use(localhostOnly())
  app.use((ctx) => {
    const lang = getRequestedLanguage(ctx) ?? (ctx.acceptsLanguages('th', 'en') === 'en' ? 'en' : config.demoLang)
    const t = translator(lang)
    const title = t('preparing.title')
    const {step, percent} = progress()
    ctx.status = 503
    // The `Refresh` header makes the browser reload until the application has started. It needs an explicit `url`.
    // Otherwise, if the address has a `#fragment`, the browser would only scroll there instead of reloading.
    ctx.set({'Retry-After': retrySeconds, Refresh: `${retrySeconds}; url=${ctx.href}`})
    if (ctx.path === '/health') ctx.body = {status: 'preparing'}
    else if (wantsJson(ctx)) ctx.body = {error: {kind: 'unavailable', message: title, fields: {}}, step, percent}
    else {
      const other = lang === 'th' ? 'en' : 'th'
      const query = new URLSearchParams(ctx.querystring)
      query.set('lang', other)
      const otherLang = {label: t(`layout.language.${other}`), href: `?${query}`}
      const layout = {
        lang,
        otherLang,
        product: t('layout.product'),
        banner: null,
        clockLeap: null,
        flash: null,
        saved: false,
        formPage: null,
        maxTextMegabytes: 1,
      }
      const bar = {id: 'preparing', label: t(`preparing.step.${step}`), percent, note: t('preparing.note')}
      ctx.body = render('preparing', {title, layout, bar}, lang)
    }
  })
  return app
}
