import {gateOf} from '../../platform/door/gate.ts'
import {visitsAt} from '../../platform/door/visit.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {formRoute} from '../../platform/http/form-route.ts'
import {show, wantsJson, wordsFor} from '../../platform/http/page.ts'
import {readForm} from '../../platform/http/read-form.ts'
import {notFound} from '../../platform/refusal.ts'
import {readSetting} from '../../platform/settings/index.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {inWork} from '../../platform/work.ts'
import {reportAddress} from '../complainant/complainant.ts'
import {letterInput, signatureProblems} from '../complaint/letter.ts'
import {followRoutes, letIn} from './follow.routes.ts'
import {asComplainant, sendLetter} from './report.actions.ts'
import {reportDoor} from './report.door.ts'
import {reportPage} from './report.page.ts'

export function reportRoutes(router: Routes, parts: Parts): void {
  const [gate, visits] = [gateOf(parts), visitsAt(parts, reportAddress)]
  router.use(async (context, next) => {
    const ctx = context as Ctx
    const wait = ctx.method === 'POST' && ctx.path === reportAddress ? gate.turnsAway(ctx) : 0
    if (wait > 0) return turnAway(ctx, wait)
    if (!(await reportDoor.isOpen(parts))) throw notFound()
    return next()
  })
  formRoute(router, {
    path: reportAddress,
    async show(ctx, given) {
      const office = await readSetting(parts.db, 'office.name', parts.clock.today())
      const page = reportPage(office, gate.ticketFor(ctx), given, wordsFor(ctx))
      show(ctx, parts, 'integrity/report/form', page, given.status)
    },
    async submit(ctx) {
      const letter = readForm(letterInput, ctx.state.body, signatureProblems(ctx.state.body))
      const {code} = await gate.pass(ctx, () =>
        inWork(parts, asComplainant(ctx.state.caller), (work) => sendLetter(work, parts, letter)),
      )
      return letIn(ctx, parts, visits, {code, isNew: true})
    },
  })
  followRoutes(router, parts, visits)
}

/** The answer to a flood asks no database and draws no page. */
function turnAway(ctx: Ctx, seconds: number): void {
  const message = wordsFor(ctx)('door.turnedAway')
  ctx.status = 429
  ctx.set('Retry-After', String(seconds))
  ctx.body = wantsJson(ctx) ? {error: {kind: 'too-many', message, fields: {}}} : message
}
