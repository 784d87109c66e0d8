// With his receipt code a complainant reads how far the matter is, and adds to it.
import {z} from 'zod'
import {allowance, limit} from '../../platform/door/allowance.ts'
import {refuseFor} from '../../platform/door/gate.ts'
import {receiptHash} from '../../platform/door/receipt-code.ts'
import {strangersFiles} from '../../platform/door/strangers-files.ts'
import type {Visit, visitsAt} from '../../platform/door/visit.ts'
import {cleanUploads, fileProblems} from '../../platform/files/clean/index.ts'
import {uploadsOf} from '../../platform/files/index.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {flag, requiredText} from '../../platform/http/fields.ts'
import {actionRoute, callerOf, type Done, formRoute, fresh, type Given} from '../../platform/http/form-route.ts'
import {show, wantsJson, wordsFor} from '../../platform/http/page.ts'
import {readForm} from '../../platform/http/read-form.ts'
import {conflict, invalid, invalidField, type Message} from '../../platform/refusal.ts'
import {readSetting} from '../../platform/settings/index.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {inWork} from '../../platform/work.ts'
import {complainantByReceipt} from '../complainant/complainant.store.ts'
import {followAddress} from '../complainant/complainant.ts'
import {letterInput, longest} from '../complaint/letter.ts'
import {docketById} from '../docket/docket.store.ts'
import {addToComplaint, asComplainant} from './report.actions.ts'
import {codePage, type Following, progressPage} from './report.page.ts'

type Visits = ReturnType<typeof visitsAt>

const codeInput = z.object({code: requiredText(60)})
const wordsInput = z.object({words: requiredText(longest), named: letterInput.shape.named})
const filesInput = z.object({showsWriter: flag()})

export function followRoutes(router: Routes, parts: Parts, visits: Visits): void {
  const guesses = allowance({most: 10, seconds: 30})
  const additions = limit({most: 30, seconds: 600}, {most: 600, seconds: 2})
  const takeFiles = strangersFiles(parts)
  const now = () => Date.parse(parts.clock.now())
  const showing = (form: 'words' | 'files' | null) => (ctx: Ctx, given: Given) =>
    showVisit(ctx, parts, visits, visits.of(ctx), {form, given})

  formRoute(router, {
    path: followAddress,
    show: (ctx, given) => showVisit(ctx, parts, visits, given.values ? null : visits.of(ctx), {form: null, given}),
    async submit(ctx) {
      const visit = {code: readForm(codeInput, ctx.state.body).code, isNew: false}
      refuseFor(ctx, guesses.wait(ctx.state.address, now()))
      guesses.take(ctx.state.address, now())
      if (!(await following(parts, visit))) throw invalidField('code', 'publicReport.problem.code')
      guesses.take(ctx.state.address, now(), -1)
      return letIn(ctx, parts, visits, visit)
    },
  })

  /** Whoever has a code may add, so often. */
  async function adder(ctx: Ctx): Promise<Following> {
    const found = await following(parts, visits.of(ctx))
    if (!found) throw conflict('publicReport.problem.left')
    refuseFor(ctx, additions.wait(found.sender.id, now()))
    additions.take(found.sender.id, now())
    return found
  }

  async function add(
    ctx: Ctx,
    {sender, visit}: Following,
    addition: Parameters<typeof addToComplaint>[3],
    said: Message,
  ) {
    // another tab may have given another code since this page was shown
    if (ctx.state.body.reference !== (await docketById(parts.db, sender.docketId)).reference)
      throw conflict('publicReport.problem.other')
    await inWork(parts, asComplainant(callerOf(ctx)), async (work) => {
      await addToComplaint(work, parts, sender, addition)
      return followAddress
    })
    return letIn(ctx, parts, visits, visit, said)
  }

  formRoute(router, {
    path: `${followAddress}/words`,
    show: showing('words'),
    submit: async (ctx) =>
      add(ctx, await adder(ctx), readForm(wordsInput, ctx.state.body), {key: 'publicReport.said.words'}),
  })
  formRoute(router, {
    path: `${followAddress}/files`,
    show: showing('files'),
    async submit(ctx) {
      const found = await adder(ctx)
      return takeFiles(ctx, found.sender.id, found.megabytes, async () => {
        const files = await filesIn(ctx, found.megabytes)
        const values = {count: files.length, sealed: files.filter(({isClean}) => !isClean).length}
        return add(ctx, found, {files}, {key: `publicReport.said.${values.sealed > 0 ? 'sealed' : 'files'}`, values})
      })
    },
  })
  actionRoute(router, `${followAddress}/end`, async (ctx) => {
    visits.end(ctx)
    return {location: followAddress, said: {key: 'publicReport.said.left'}}
  })
}

/** @throws Refusal invalid */
async function filesIn({state}: Ctx, megabytes: number) {
  const uploads = uploadsOf(state.uploads)
  if (uploads.length === 0) throw invalid([{field: 'files', message: {key: 'docket.problem.noFile'}}])
  const {showsWriter} = readForm(filesInput, state.body, await fileProblems(uploads, megabytes))
  return (await cleanUploads(uploads)).map((file) => ({...file, isClean: file.isClean && !showsWriter}))
}

async function following({db, keys, clock}: Parts, visit: Visit | null): Promise<Following | null> {
  const sender = visit && (await complainantByReceipt(db, receiptHash(keys, visit.code)))
  return sender ? {sender, visit, megabytes: await readSetting(db, 'files.megabytes', clock.today())} : null
}

/** The progress, or else the question for the code. */
async function showVisit(
  ctx: Ctx,
  parts: Parts,
  visits: Visits,
  visit: Visit | null,
  sent: Parameters<typeof progressPage>[2],
) {
  const [found, t, {values, status}] = [await following(parts, visit), wordsFor(ctx), sent.given]
  if (!found) {
    const unsent = typeof values?.words === 'string' ? values.words : null
    return show(ctx, parts, 'integrity/report/code', {...codePage(sent.given, t), unsent}, status)
  }
  visits.keep(ctx, found.visit)
  show(ctx, parts, 'integrity/report/progress', await progressPage(parts.db, found, sent, t), status)
}

/** Leads to the progress. A program gets it at once. */
export async function letIn(
  ctx: Ctx,
  parts: Parts,
  visits: Visits,
  visit: Visit,
  said?: Message,
): Promise<Done | null> {
  if (wantsJson(ctx)) {
    await showVisit(ctx, parts, visits, visit, {form: null, given: fresh})
    return null
  }
  visits.keep(ctx, visit)
  return {location: followAddress, ...(said && {said})}
}
