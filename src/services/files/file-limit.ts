// Middleware that inserts the office's maximum upload size next to each file field of a rendered page. It reads that
// setting only if the page has a file field.

import type {Deps} from '#core'
import {readSetting} from '#services/settings'
import type {Middleware} from '#web'

/**
 * The placeholder for the size limit that `partials/form/file` renders. User input cannot imitate it, because input is
 * escaped.
 */
const limitPlaceholder = '<span data-megabytes>'

export const fileLimitMiddleware = ({db, clock}: Deps): Middleware =>
  async function fillInLimit(ctx, next) {
    await next()
    const page = ctx.body
    if (typeof page !== 'string' || !page.includes(limitPlaceholder) || !ctx.response.is('html')) return
    ctx.body = page.replaceAll(
      limitPlaceholder,
      limitPlaceholder + (await readSetting(db, 'files.megabytes', clock.today())),
    )
  }
