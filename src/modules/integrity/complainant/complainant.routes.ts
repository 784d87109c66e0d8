import {z} from 'zod'
import {inWork, type Parts} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {fileById, sendFile} from '#services/files'
import {longestPhrases} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  formPage,
  formRoute,
  type Given,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {docketCrumbs} from '../docket/docket.page.ts'
import {dockets} from '../docket/docket.store.ts'
import {docketAddress} from '../docket/docket.ts'
import {type Opened, openDocket} from '../docket/held.ts'
import * as act from './complainant.actions.ts'
import {receiptPage, unsealedPage} from './complainant.page.ts'
import {complainantsOf, custodianOf} from './complainant.store.ts'
import {complainantKeys, complainantSubject, sealedAddress} from './complainant.ts'
import {maskInDocket} from './masking.actions.ts'

const change = changing(async (ctx, parts) => (await openDocket(ctx, parts)).docket, docketAddress, 'complainant.said.')
const at = (below: string) => sealedAddress(':id', below)
const reasonInput = z.object({reason: requiredText(1000)})
const maskingFields: FieldDefinition[] = [
  {
    name: 'phrases',
    kind: 'textarea',
    label: 'desk.field.phrases',
    help: 'complainant.masking.help',
    max: longestPhrases,
  },
  {name: 'reason', kind: 'text', label: 'desk.field.reason', help: 'desk.help.reason', max: 500},
]

export function complainantRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: at('custodian'),
    show: (ctx, given) => showNaming(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'named', (work, id) => act.nameCustodian(work, id, String(ctx.state.body.accountId))),
  })
  formRoute(router, {
    path: at('opening'),
    async show(ctx, given) {
      const opened = await openDocket(ctx, parts)
      await act.assertCustodian({db: parts.db, actor: ctx.state.caller.actor}, opened.docket.id)
      const reason = {name: 'reason', kind: 'textarea', label: 'docket.field.unsealedFor', max: 1000} as const
      showForm(ctx, parts, opened, 'opening', [reason], given)
    },
    async submit(ctx) {
      await change(ctx, parts, '', (work, id) =>
        act.unsealComplainant(work, id, readForm(reasonInput, ctx.state.body).reason),
      )
      const page = await unsealedPage(parts, await openDocket(ctx, parts), wordsFor(ctx))
      show(ctx, parts, 'integrity/complainant/unsealed', page)
      return null
    },
  })
  formRoute(router, {
    path: at('masking'),
    show: async (ctx, given) =>
      showForm(ctx, parts, await openDocket(ctx, parts, 'keep'), 'masking', maskingFields, given),
    submit: (ctx) => change(ctx, parts, 'masked', (work, id) => maskInDocket(work, parts.keys, id, ctx.state.body)),
  })
  actionRoute(router, at('noted'), (ctx) =>
    change(ctx, parts, 'noted', (work, id) => act.noteUnsealings(work, id, String(ctx.state.body.latest ?? ''))),
  )
  router.get(at('files/:file'), (ctx) => sendSealed(ctx as Ctx, parts))
  for (const [below, make] of [
    ['receipt', act.giveCode],
    ['code', act.replaceCode],
  ] as const)
    actionRoute(router, at(`:complainant/${below}`), async (ctx) => {
      const {docket} = await openDocket(ctx, parts)
      // not as a string: that would be kept as the address to which the form led
      const {code} = await inWork(parts, callerOf(ctx), async (work) => ({
        code: await make(work, parts.keys, docket.id, String(ctx.params.complainant)),
      }))
      const page = await receiptPage(parts, docket, code, `${ctx.protocol}://${ctx.host}`)
      await showDocument(ctx, parts, 'integrity/complainant/receipt', page, [
        {text: wordsFor(ctx)('complainant.receipt.once'), href: null},
      ])
      return null
    })
}

function showForm(
  ctx: Ctx,
  parts: Parts,
  {docket}: Opened,
  name: string,
  fields: FieldDefinition[],
  given: Given,
  first = {},
) {
  const t = wordsFor(ctx)
  const place = {
    title: t(`complainant.${name}.title`),
    above: docketCrumbs(docket, t),
    lead: t(`complainant.${name}.${fields[0]?.options?.length === 0 ? 'nobody' : 'lead'}`),
    verb: t(`complainant.${name}.title`),
    action: sealedAddress(docket.id, name),
    back: docketAddress(docket.id),
  }
  show(ctx, parts, 'form', formPage(place, fields, given, t, first), given.status)
}

async function showNaming(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const opened = await openDocket(ctx, parts, 'assign')
  const options = act.mayGuard(opened, ctx.state.caller.actor.accountId).map(([value, label]) => ({value, label}))
  const field = {name: 'accountId', kind: 'radios', label: 'complainant.custodian.who', options} as const
  const accountId = (await custodianOf(parts.db, opened.docket.id))?.accountId ?? ''
  showForm(ctx, parts, opened, 'custodian', [field], given, {accountId})
}

async function sendSealed(ctx: Ctx, parts: Parts): Promise<void> {
  const {docket} = await openDocket(ctx, parts)
  const [file, rows] = [await fileById(parts.db, String(ctx.params.file)), await complainantsOf(parts.db, docket.id)]
  if (file?.subject !== complainantSubject || !rows.some(({id}) => id === file.subjectId)) throw notFound()
  await inWork(parts, ctx.state.caller, async (work) => {
    await act.assertUnsealed(work, docket.id)
    dockets.tell(work, docket, 'sealed-file-read', {after: {fileId: file.id}})
  })
  await sendFile(ctx, {...parts, keys: complainantKeys(parts.keys)}, file, true)
}
